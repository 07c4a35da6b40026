"""The part of the store in memory that lists the work that waits for its time."""

from __future__ import annotations

from collections.abc import Iterable, MutableMapping

from loom.ids import Instant
from loom.kernel.explain.upcoming import RetrySearch, UpcomingFilter
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.heads import Head, Status
from loom.kernel.rules.upcoming import starts_later


class UpcomingRows:
    """The methods of `UpcomingView`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]
    log: dict[int, list[Event]]

    def delayed_heads(self, wanted: UpcomingFilter, now: Instant, limit: int) -> tuple[Head, ...]:
        delayed = (head for head in self.heads.values() if head.queue is not None and starts_later(head, now))
        return _choose(((head.not_before, head) for head in delayed), wanted, limit)

    def heads_with_timers(self, wanted: UpcomingFilter, limit: int) -> tuple[Head, ...]:
        parked = (head for head in self.heads.values() if head.status is Status.PARKED)
        return _choose(((head.wake_at, head) for head in parked), wanted, limit)

    def last_retries(self, searches: tuple[RetrySearch, ...]) -> dict[int, Event]:
        found = {}
        for head, after_seq, text in searches:
            for event in self.log[head]:
                if event.seq > after_seq and event.kind == EventKind.STEP_RETRIED and text in event.payload:
                    found[head] = event
        return found


def _choose(timed: Iterable[tuple[Instant | None, Head]], wanted: UpcomingFilter, limit: int) -> tuple[Head, ...]:
    by_position = {(at, head.row_id): head for at, head in timed if at is not None and _matches(head, wanted)}
    later = sorted(position for position in by_position if position > (wanted.after_at, wanted.after_head))
    return tuple(by_position[position] for position in later[:limit])


def _matches(head: Head, wanted: UpcomingFilter) -> bool:
    return (
        head.namespace == wanted.namespace
        and (wanted.workflow is None or head.workflow in (wanted.workflow, wanted.step_workflow))
        and head.execution_id.startswith(wanted.id_prefix or "")
    )
