"""Waits for one of several messages, or for a batch: the arguments that they take, and the message that they return."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Generic, TypeVar, cast

from loom.clock import Duration, ms_left
from loom.kernel.model.store_limits import Limits
from loom.misuse import misuse
from loom.worker.commands.commands import AwaitBatch
from loom.worker.commands.names import check_key, check_name

R_co = TypeVar("R_co", covariant=True)
Names = list[str] | tuple[str, ...]

BATCH_MAX = Limits().inbox_waiting  # a larger batch would never fill


class _WithCaller:
    """The place of a caller that is no field. A field would change the JSON and the digest of a `Received`."""

    __slots__ = ("_caller",)


@dataclass(frozen=True, slots=True)
class Received(_WithCaller, Generic[R_co]):
    """A message with one of several names: `message = await ctx.receive(["upgrade", "cancel"])`."""

    name: str
    payload: R_co

    @property
    def caller(self) -> str | None:
        """The sender's key or token, like `ctx.caller`. Copies lose the caller, so pass `message.caller` to steps."""
        return getattr(self, "_caller", None)


def make_received(name: str, payload: Any, caller: str | None) -> Received[Any]:
    """Return a message with its caller."""
    message = Received(name, payload)
    object.__setattr__(message, "_caller", caller)
    return message


def match_types(names: str | Names, type: Any) -> dict[str, Any]:
    """Return the annotation of each name's payload. `type` is one for all, or a mapping that may leave names out.

    Raises TypeError unless `names` are a text, a list or a tuple. Raises ValueError if there are none, one is invalid,
    or the mapping has another name.
    """
    listed = [names] if isinstance(names, str) else names
    if not _are_names(listed):
        raise TypeError(f"ctx.receive takes a name, or a list or tuple of names, not {names!r}")
    if not listed:
        raise misuse("ctx.receive needs at least one name, or no message could end the wait")
    by_name = cast("Mapping[str, Any]", type) if isinstance(type, Mapping) else dict.fromkeys(listed, type)
    if unknown := [name for name in by_name if name not in listed]:
        raise misuse(f"`type` has the name {unknown[0]!r}, which isn't among the names to receive: {list(listed)}")
    return {check_name(name): by_name.get(name, Any) for name in listed}


def describe_batch(name: object, most: object, within: Duration | None, key: str | None, type: Any) -> AwaitBatch:
    """Return the wait of `ctx.receive_many`. Raises TypeError or ValueError for an argument that it can't use."""
    if not isinstance(name, str):
        raise TypeError(f"ctx.receive_many takes one name, not {name!r}: put the kind of a message into its payload")
    if not isinstance(most, int) or isinstance(most, bool):
        raise TypeError(f"`most` must be a whole number, not {most!r}")
    if not 1 <= most <= BATCH_MAX:
        raise misuse(f"`most` must be 1 to {BATCH_MAX}, which is the size of an inbox, not {most}")
    if within is None:
        raise TypeError("`within` needs a duration, not None: pass 0 to take the messages that are there")
    return AwaitBatch(match_types(name, type), check_key(key), False, most, ms_left(within))


def _are_names(given: object) -> bool:
    """Return whether it is a list or tuple of texts. The order of a set would differ between replays."""
    return isinstance(given, list | tuple) and all(isinstance(name, str) for name in cast("Iterable[object]", given))
