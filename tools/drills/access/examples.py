"""Example calls: one of each kind that is valid, and one for each place where it can name a foreign execution."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import MISSING, fields, is_dataclass
from enum import Enum
from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin

from loom.kernel.model.raw_json import RawJson
from loom.wire.members import dataclasses_within, fields_of

OWN, FOREIGN = "orders", "payroll"
TEXTS = {"grant_secret": "n" * 22, "workflows": "order@0", "incarnation": "1", "chain": "1"}


def calls_of(kind: type[Any]) -> Iterator[tuple[str, Any]]:
    """Yield the call without a foreign execution, with an empty place. Then yield one for each place."""
    yield "", example(kind, "")
    for place in _places(kind):
        yield place, example(kind, place)


def _places(kind: type[Any], above: str = "") -> Iterator[str]:
    """List where an execution is named besides the path: `credential`, `items.credential`."""
    for name, hint in fields_of(kind).items():
        for noun in dataclasses_within([hint]):
            if "namespace" in fields_of(noun):
                yield f"{above}{name}" if _is_direct(hint, noun) else f"{above}{name}.{_member_with(hint, noun)}"


def _is_direct(hint: Any, noun: type[Any]) -> bool:
    return hint is noun or noun in get_args(hint)


def _member_with(hint: Any, noun: type[Any]) -> str:
    (outer,) = (part for part in dataclasses_within([hint]) if part is not noun and noun in dataclasses_within([part]))
    return next(name for name, inner in fields_of(outer).items() if noun in dataclasses_within([inner]))


def example(kind: Any, foreign: str, above: str = "") -> Any:
    """Return an object in which the execution at the place `foreign` belongs to another namespace."""
    made = {}
    for member in fields(kind):
        place, hint = f"{above}{member.name}", fields_of(kind)[member.name]
        if member.name == "namespace":
            made[member.name] = FOREIGN if foreign and above == f"{foreign}." else OWN
        elif member.default is MISSING and member.default_factory is MISSING:
            made[member.name] = _value(hint, member.name, foreign, place)
        elif foreign == place or foreign.startswith(f"{place}."):
            made[member.name] = _value(_present(hint), member.name, foreign, place)
    return kind(**made)


def _present(hint: Any) -> Any:
    """Return the type hint without None."""
    if get_origin(hint) in (Union, UnionType):
        return next(part for part in get_args(hint) if part is not type(None))
    return hint


def _value(hint: Any, name: str, foreign: str, place: str) -> Any:
    hint = _present(hint)
    if get_origin(hint) is tuple:
        return (_value(get_args(hint)[0], name, foreign, place),)
    if get_origin(hint) is Literal:
        return get_args(hint)[0]
    if is_dataclass(hint):
        return example(hint, foreign, f"{place}.")
    plain = getattr(hint, "__supertype__", hint)
    if isinstance(plain, type) and issubclass(plain, Enum):
        return next(iter(plain))
    if plain is RawJson:
        return RawJson("1")
    if plain is bool:
        return False
    return plain(1) if isinstance(plain, type) and issubclass(plain, int) else TEXTS.get(name, "a")
