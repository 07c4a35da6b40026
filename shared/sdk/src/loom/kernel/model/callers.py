"""Callers: the people and programs behind API keys and tokens."""

from __future__ import annotations

from dataclasses import KW_ONLY, dataclass

from loom.kernel.model.payloads import OfCaller


@dataclass(frozen=True, slots=True)
class Identity:
    """A caller. `name` is the name of its key, or the `sub` of its token."""

    name: str
    _: KW_ONLY
    readable_name: str | None = None  # never compared, and only stored in rows that an erasure deletes
    groups: frozenset[str] = frozenset()  # never stored


def encode_caller(caller: Identity | None) -> OfCaller:
    """Return the members by which an event or a message names its caller."""
    if caller is None:
        return {}
    if caller.readable_name is None:
        return {"caller": caller.name}
    return {"caller": caller.name, "caller_name": caller.readable_name}


def decode_caller(name: str | None, readable_name: str | None) -> Identity | None:
    """Return the caller that `encode_caller` has stored."""
    return None if name is None else Identity(name, readable_name=readable_name)


def format_caller(name: str | None, readable_name: str | None) -> str | None:
    """Return both names, because two people can choose the same readable one."""
    return f"{readable_name} ({name})" if readable_name else name
