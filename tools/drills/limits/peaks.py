"""Peaks in what a drill has recorded: owners of a group at once, and permits within a second."""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import accumulate
from typing import NamedTuple

from tools.drills.interleavings.tables import Tables


class Span(NamedTuple):
    """A time in which something took a slot of a group. Another one may begin at `until`."""

    group: str
    since: float
    until: float


def find_peaks(spans: Iterable[Span]) -> dict[str, int]:
    """Return for each group the greatest number of spans that overlap."""
    changes: defaultdict[str, list[tuple[float, int]]] = defaultdict(list)
    for span in spans:
        changes[span.group] += [(span.since, 1), (span.until, -1)]
    return {group: max(accumulate(step for _, step in sorted(some))) for group, some in sorted(changes.items())}


def list_ownerships(tables: Tables) -> Iterator[Span]:
    """Yield the time from each claim in a group to the last event under its token.

    No row says when the slot of a lost owner became free, so it counts only while it has provably owned the execution.
    """
    for head in tables.heads.values():
        written_at = {event.fence: event.recorded_at for event in tables.events[head.row_id]}
        for grant in tables.grants[head.row_id] if head.group else ():
            yield Span(str(head.group), grant.at, written_at.get(grant.token, grant.at))


def list_taken_slots(tables: Tables) -> list[str]:
    """Return the executions of groups that still have a grant, or have begun and not ended."""
    grouped = (head for head in tables.heads.values() if head.group)
    return [head.execution_id for head in grouped if head.grant_hash is not None or not head.ended]


def count_busiest_second(times_ms: Iterable[int]) -> int:
    """Return the greatest number of these times within any 1,000 ms."""
    times = sorted(times_ms)
    return max((bisect_left(times, first + 1_000) - place for place, first in enumerate(times)), default=0)
