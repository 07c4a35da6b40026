"""The room that maps need in the event log. A map that would fail halfway blocks its execution beforehand."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from loom.kernel.model.blocks import NO_ITEM_BEGUN, BlockCode, read_code
from loom.kernel.model.parks import Operator
from loom.worker.event_loop.mapping import MapProgress

_EVENTS = {"step": 2, "send": 2, "emit": 2, "announce": 2, "child": 3, "attach": 3, "await": 0, "gather": 0, "sleep": 0}
_EVENTS["routed"] = 4  # a step with a queue
"""The fewest events of a command, by its type. Other types have one."""

EVENTS_MAX = max(_EVENTS.values())  # that `locate_overfull_calls` counts for one call

_PARK_EVENTS = 3  # the park, its answer and the map's progress
_PARKING = ("child", "attach", "routed")


class MapTooLarge(Exception):
    """The event log has no room for the items of a map. Users see this name in the reason for the block."""

    def __init__(self, map: str, problem: str) -> None:
        super().__init__(f"{map} {problem}")
        self.map = map


class Logged(Protocol):
    """A command, as far as the estimate needs to know it."""

    @property
    def is_logged(self) -> bool: ...


@dataclass(slots=True)
class _Use:
    """The events and parks that a map's items have needed so far. `first`: the map's first command with events."""

    first: Logged
    events: int = 0
    parks: int = 0
    is_allowed: bool = False  # an operator has resumed the execution after its block


class Room:
    """An estimate of the events that maps need. Each remaining item counts like the average item that has begun."""

    def __init__(self) -> None:
        self._uses: dict[MapProgress, _Use] = {}
        self._changed: dict[MapProgress, _Use] = {}

    def count(self, progress: MapProgress, type_name: str, command: Logged) -> None:
        """Count a command that an item of this map has made."""
        if events := _EVENTS.get(type_name, 1):
            use = self._changed[progress] = self._uses.setdefault(progress, _Use(command))
            use.events += events
            use.parks += type_name in _PARKING

    def forget(self, progress: MapProgress) -> None:
        """Drop a map that has ended."""
        self._uses.pop(progress, None)
        self._changed.pop(progress, None)

    def apply_block(self, block: Operator) -> None:
        """Remember a replayed block, after which the execution was resumed. Old blocks name their map in the text."""
        for progress, use in self._uses.items() if read_code(block) == BlockCode.MAP_TOO_LARGE else ():
            use.is_allowed |= _name(progress) in (block.at or block.reason)

    def locate_overfull(self, left: int) -> MapTooLarge | None:
        """Return the error for a map that needs more than `left` events."""
        changed, self._changed = self._changed, {}
        errors = (_judge(*each, left) for each in changed.items())
        return next(filter(None, errors), None)


def locate_overfull_calls(types: Sequence[str], left: int) -> MapTooLarge | None:
    """Return an error if calls of these types, which would all begin at once, need more than `left` events."""
    counts = [_EVENTS[each] for each in types if _EVENTS.get(each)]
    if len(counts) < 2 or sum(counts) <= left:
        return None
    return MapTooLarge(
        f"the group of {len(counts):,} concurrent calls",
        f"needs at least {sum(counts):,} more events, but the event log has room for {max(left, 0):,}, and "
        f"{NO_ITEM_BEGUN}: change the code, so that each of several children makes a part of the calls",
    )


def _judge(progress: MapProgress, use: _Use, left: int) -> MapTooLarge | None:
    """Return an error if the map probably needs more than `left` events, otherwise None.

    A resume overrules the estimate, unless no item has begun and even the fewest possible events are too many.
    """
    is_new, share = _is_new(progress, use), (progress.total - progress.begun) / progress.begun
    least = round(use.events * (share + is_new))
    likely = least + round(use.parks * share * _PARK_EVENTS)
    is_certain = is_new and least > left
    if likely <= left or (use.is_allowed and not is_certain):
        return None
    if is_new:
        advice = f"{NO_ITEM_BEGUN}: change the code, so that each of several children maps a part"
    else:
        # Code that divides this map would no longer match the items in the log.
        advice = f"{progress.done:,} have finished: terminate the execution, and start another for the remaining items"
    return MapTooLarge(
        _name(progress),
        f"needs about {likely:,} more events, but the event log has room for {left:,}, and {advice}"
        + ("" if is_certain else ". If you only resume the execution, the map goes on and may fail halfway"),
    )


def _is_new(progress: MapProgress, use: _Use) -> bool:
    return not progress.done and not use.first.is_logged


def _name(progress: MapProgress) -> str:
    return f"the map of {progress.name} over {progress.total:,} items"
