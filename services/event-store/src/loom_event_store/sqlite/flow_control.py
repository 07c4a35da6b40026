"""The lanes, changes and limits of a SQLite file."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import fields
from sqlite3 import Row

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.store.flow_control import EVERY_GROUP, PRIORITY_MAX, Lane, QueueRef, Slot, WriteLimits, track_of
from loom.stores.flow_control import LaneChange
from loom_event_store.sqlite.statements import Statements
from loom_event_store.storage import rows
from loom_event_store.storage.flow_control import limit_from, name_queue

_ALL_GROUPS = {"first": "", "last": b""}  # SQLite sorts bytes after every text


class SqliteLanes:
    """`LaneTables` in one transaction."""

    def __init__(self, statements: Statements) -> None:
        self._at = statements

    def needs_lanes(self, queue_ref: QueueRef, now: Instant) -> bool:
        """Return whether the queue has a change, or a lane that is ready or due."""
        return bool(self._at.first("needs_lanes", _number_from, place=str(queue_ref), now=now))

    def has_work_for(self, call: c.ClaimRunnable, now: Instant) -> bool:
        """Return whether a poll would write lanes, or claim from one."""
        queue_ref = str(QueueRef(call.namespace, call.queue))
        return bool(self._at.first("has_stale_lanes", _number_from, place=queue_ref, now=now) or self.next_lane(call))

    def limits_of(self, queue_ref: QueueRef, group: str) -> tuple[c.GroupLimit, ...]:
        return self._at.all("limits_of", limit_from, **name_queue(queue_ref), group=group)

    def write_limits(self, write: WriteLimits) -> None:
        queue_ref = name_queue(write.queue_ref)
        self._at.run(
            "remove_declared_limits" if write.group is None else "remove_own_limits", **queue_ref, group=write.group
        )
        for limit in write.limits:
            self._at.run("add_limit", namespace=write.queue_ref.namespace, **rows.plain_row(limit))
        for group in write.changed:
            groups = _ALL_GROUPS if group == EVERY_GROUP else {"first": group, "last": group}
            self._at.run("change_held", **queue_ref, **groups, at=write.at)

    def count_slots(self, queue_ref: QueueRef, group: str, slot: Slot, limit: int) -> int:
        name = "count_running" if slot == "running" else "count_open"
        return self._at.first(name, _number_from, place=str(queue_ref), group=group, limit=limit) or 0

    def add_change(self, queue_ref: QueueRef, change: LaneChange, freed_at: Instant | None) -> None:
        self._at.run("add_change", place=str(queue_ref), **change._asdict(), freed_at=freed_at)

    def next_change(self, queue_ref: QueueRef) -> LaneChange | None:
        return self._at.first("next_change", LaneChange._make, place=str(queue_ref))

    def remove_changes(self, queue_ref: QueueRef, group: str) -> None:
        self._at.run("remove_changes", place=str(queue_ref), group=group)

    def fronts(self, queue_ref: QueueRef, group: str) -> Iterator[Head]:
        after = ""
        while front := self._at.first("next_front", rows.head_from, place=str(queue_ref), group=group, after=after):
            yield front
            after = track_of(front)

    def lanes(self, queue_ref: QueueRef, group: str) -> Iterable[Lane]:
        return self._at.all("lanes", _lane_from, place=str(queue_ref), group=group)

    def replace_lanes(self, queue_ref: QueueRef, group: str, lanes: Iterable[Lane]) -> None:
        self._at.run("remove_lanes", place=str(queue_ref), group=group)
        for lane in lanes:
            self._at.run("add_lane", place=str(queue_ref), **rows.plain_row(lane))

    def wake_lanes(self, queue_ref: QueueRef, now: Instant) -> None:
        self._at.run("wake_lanes", place=str(queue_ref), now=now)

    def next_lane(self, call: c.ClaimRunnable) -> Lane | None:
        firsts = (self._next_lane_of(call, workflow) for workflow in call.workflows)
        return min(filter(None, firsts), key=lambda lane: (-lane.priority, lane.turn), default=None)

    def _next_lane_of(self, call: c.ClaimRunnable, workflow: str) -> Lane | None:
        backlog = call.backlog or c.WorkerBacklog(priority=-PRIORITY_MAX)
        return self._at.first(
            "next_lane",
            _lane_from,
            place=str(QueueRef(call.namespace, call.queue)),
            workflow=workflow,
            quarantined=call.quarantined,
            replay=call.replay,
            priority=backlog.priority,
            groups=json.dumps([kind.group or "" for kind in backlog.kinds if kind.workflow_key == workflow]),
        )

    def turns(self, queue_ref: QueueRef) -> tuple[int, int]:
        return self._at.first("queue_state", lambda row: (row["turn"], row["last_turn"]), **name_queue(queue_ref)) or (
            0,
            0,
        )

    def mark_full(self, queue_ref: QueueRef, until: Instant) -> None:
        self._at.run("mark_full", **name_queue(queue_ref), until=until)

    def write_turns(self, queue_ref: QueueRef, plain: int, last: int) -> None:
        self._at.run("write_turns", **name_queue(queue_ref), turn=plain, last_turn=last)


def _lane_from(row: Row) -> Lane:
    return Lane(**{field.name: row[field.name] for field in fields(Lane)})


def _number_from(row: Row) -> int:
    return int(row[0])
