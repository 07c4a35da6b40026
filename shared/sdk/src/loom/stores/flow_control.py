"""Lanes in a store with one writer at a time: memory and SQLite. `flow_control_v1.sql` takes the same steps."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple, Protocol

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.rules import backlogs
from loom.kernel.rules.flow_control import hint_queue
from loom.kernel.rules.leases import claim
from loom.kernel.rules.polls import build_claims, claim_from, position_in_queue
from loom.kernel.store.change import Change, TxContext, Write, WriteHint
from loom.kernel.store.flow_control import (
    EVERY_GROUP,
    FULL_MS,
    READY,
    Capacity,
    Lane,
    QueueRef,
    RemoveLanes,
    Slot,
    choose_limits,
    has_slot,
    is_laned,
    is_new,
    track_of,
)
from loom.kernel.store.view import View

FREED = 1_000
"""The priority of the change for a freed slot. It may let an execution of any priority run."""

READS_MIN = 32
"""Each claim reads so many changes, so that a new group gets a turn while others have lanes."""

READS_MAX = 500
"""After so many looks at groups, a claim ends and wakes the next poll. It delays all other claims of its queue."""


class LaneChange(NamedTuple):
    """A group whose lanes may be out of date. `priority`: the highest of the executions that this may concern."""

    group: str
    priority: int


class LaneTables(Protocol):
    """The lanes and changes of a store. Writes take effect at once."""

    def limits_of(self, queue_ref: QueueRef, group: str) -> tuple[c.GroupLimit, ...]: ...

    def count_slots(self, queue_ref: QueueRef, group: str, slot: Slot, limit: int) -> int: ...

    def add_change(self, queue_ref: QueueRef, change: LaneChange, freed_at: Instant | None) -> None:
        """Add the change, unless the group has one with at least this priority."""

    def next_change(self, queue_ref: QueueRef) -> LaneChange | None:
        """Return the oldest change of the highest priority."""

    def remove_changes(self, queue_ref: QueueRef, group: str) -> None: ...

    def fronts(self, queue_ref: QueueRef, group: str) -> Iterable[Head]:
        """Return the first waiting execution of each of the group's tracks."""

    def lanes(self, queue_ref: QueueRef, group: str) -> Iterable[Lane]: ...

    def replace_lanes(self, queue_ref: QueueRef, group: str, lanes: Iterable[Lane]) -> None: ...

    def wake_lanes(self, queue_ref: QueueRef, now: Instant) -> None:
        """Make the lanes ready whose delay is over."""

    def next_lane(self, call: c.ClaimRunnable) -> Lane | None:
        """Return the first ready lane that fits the poll, by priority and then by turn."""

    def turns(self, queue_ref: QueueRef) -> tuple[int, int]:
        """Return the turn of the plain executions, and the last turn that was given out."""

    def mark_full(self, queue_ref: QueueRef, until: Instant) -> None:
        """Record until when the queue's waiting executions count as held by its total."""

    def write_turns(self, queue_ref: QueueRef, plain: int, last: int) -> None: ...


def read_capacity(tables: LaneTables, queue_ref: QueueRef, group: str) -> Capacity:
    """Return the group's limits, and count its slots. Executions without a group have no limits."""
    capacity = choose_limits(
        (*tables.limits_of(queue_ref, group), *tables.limits_of(queue_ref, EVERY_GROUP)) if group else ()
    )
    return replace(
        capacity,
        running_taken=tables.count_slots(queue_ref, group, "running", capacity.running) if capacity.running else 0,
        open_taken=tables.count_slots(queue_ref, group, "open", capacity.open) if capacity.open else 0,
    )


def track_head(tables: LaneTables, before: Head | None, head: Head, now: Instant) -> tuple[WriteHint, ...]:
    """Add the change that a write of this head needs. Return the hint if it frees a slot that a limit counts."""
    if not (is_laned(head) or head.has_total) or has_slot(head, "running"):
        return ()
    queue_ref, group = QueueRef.of(head), head.group or ""
    frees = before is not None and (has_slot(before, "running") or (has_slot(before, "open") and head.ended))
    if is_laned(head):  # a plain head is only here for its queue's total
        if frees:
            tables.add_change(queue_ref, LaneChange(group, FREED), now)
        elif any(each.status in (Status.PENDING, Status.RUNNING) for each in (before or head, head)):
            tables.add_change(queue_ref, LaneChange(group, head.priority or 0), None)

    if not frees or head.status is Status.RUNNING:  # a runnable one has its own hint
        return ()
    capacity = read_capacity(tables, queue_ref, group)
    if head.has_total or (capacity.running, capacity.open) != (None, None):
        return hint_queue(head, "admitted", now)
    return ()


def remove_lanes(tables: LaneTables, write: RemoveLanes) -> None:
    """Remove the lanes and changes of the write's groups in which no execution waits."""
    for group in write.groups:
        if not any(tables.fronts(write.queue_ref, group)):
            tables.remove_changes(write.queue_ref, group)
            tables.replace_lanes(write.queue_ref, group, ())


def fits(lane: Lane, call: c.ClaimRunnable) -> bool:
    """Return whether the poll can run the lane's executions, and wants them."""
    is_known = lane.workflow in call.workflows and (call.replay is None or lane.replay <= call.replay)
    is_left = call.backlog and backlogs.covers(call.backlog, lane.workflow, lane.group or None, lane.priority)
    return is_known and lane.quarantined == call.quarantined and not is_left


class LanedClaim:
    """One poll of a queue with lanes, changes or a total. It writes as it goes, because each claim counts the others.

    `plain` yields the plain executions that the poll can claim, oldest first.
    """

    def __init__(
        self,
        view: View,
        tables: LaneTables,
        apply: Callable[[Write], None],
        call: c.ClaimRunnable,
        plain: Iterator[Head],
        tx: TxContext,
    ) -> None:
        self._view = view
        self._tables = tables
        self._apply = apply
        self._call = call
        self._plain = plain
        self._tx = tx
        self._queue_ref = QueueRef(call.namespace, call.queue)
        self._plain_turn, self._last_turn = tables.turns(self._queue_ref)
        self._has_plain = True
        self._reads = 0
        self._claimed: list[c.Claimed] = []

    def run(self, total: int | None) -> Change:
        """Claim up to `max` executions within the queue's total, and return the response."""
        most = self._call.max
        room = None
        if total is not None:
            # A total holds no lane, so that a freed slot goes to whichever group is next. It only shortens the claim.
            room = max(0, total - self._view.count_owned(self._queue_ref))
            most = min(most, room)

        self._tables.wake_lanes(self._queue_ref, self._tx.now)
        while most and self._reads < READS_MIN and (change := self._tables.next_change(self._queue_ref)):
            self._read(change)
        while len(self._claimed) < most and self._reads < READS_MAX and self._step():
            pass
        if len(self._claimed) == room:
            self._tables.mark_full(self._queue_ref, Instant(self._tx.now + FULL_MS))
        self._tables.write_turns(self._queue_ref, self._plain_turn, self._last_turn)
        is_cut = self._reads >= READS_MAX
        hints = hint_queue(self._view.locate_queued(self._queue_ref), "admitted", self._tx.now) if is_cut else ()
        return Change(hints, build_claims(self._view, self._call, self._claimed))

    def _step(self) -> bool:
        """Serve whoever is next, unless an unread change may be more urgent. Return False if nothing is left."""
        lane, change = self._tables.next_lane(self._call), self._tables.next_change(self._queue_ref)
        is_plain = self._has_plain and (lane is None or (0, self._plain_turn) < (-lane.priority, lane.turn))
        priority: int | None = None
        if is_plain:
            priority = 0
        elif lane is not None:
            priority = lane.priority
        if change is not None and (priority is None or change.priority > priority):
            self._read(change)
        elif is_plain:
            self._serve_plain()
        elif lane is not None:
            self._serve(lane)
        return is_plain or lane is not None or change is not None

    def _read(self, change: LaneChange) -> None:
        self._reads += 1
        self._tables.remove_changes(self._queue_ref, change.group)
        self._tables.replace_lanes(self._queue_ref, change.group, self._derive(change.group))

    def _serve_plain(self) -> None:
        if (head := next(self._plain, None)) is None:
            self._has_plain = False
        else:
            self._claim(head)
            self._plain_turn = self._take_turn()

    def _serve(self, lane: Lane) -> None:
        """Claim the group's oldest execution of the lane's priority, and end its turn if it has had its weight."""
        capacity = self._read_capacity(lane.group)
        fronts = ((self._describe(head, capacity), head) for head in self._tables.fronts(self._queue_ref, lane.group))
        ready = [head for own, head in fronts if own.due_at == READY and self._is_beside(own, lane)]
        if not ready:
            self._reads += 1
            self._tables.replace_lanes(self._queue_ref, lane.group, self._derive(lane.group))
            return
        self._claim(min(ready, key=position_in_queue))
        lanes = self._derive(lane.group)
        turn, served = (lane.turn, lane.served + 1) if lane.served + 1 < capacity.weight else (self._take_turn(), 0)
        moved = [replace(each, turn=turn, served=served) if self._is_beside(each, lane) else each for each in lanes]
        self._tables.replace_lanes(self._queue_ref, lane.group, moved)

    def _is_beside(self, other: Lane, lane: Lane) -> bool:
        """Return whether they share the turn. A lane of other workers keeps its own, or it might never be first."""
        return other.priority == lane.priority and fits(other, self._call)

    def _claim(self, head: Head) -> None:
        change = claim(self._view, claim_from(self._call, head), self._tx)
        for write in change.writes:
            self._apply(write)
        self._claimed.append(change.answer)

    def _derive(self, group: str) -> list[Lane]:
        """Return the lanes that the group's heads need. Those that exist keep their turn, new ones go to the back."""
        capacity, before = (
            self._read_capacity(group),
            {lane.track: lane for lane in self._tables.lanes(self._queue_ref, group)},
        )
        fronts = sorted(self._tables.fronts(self._queue_ref, group), key=position_in_queue)
        wanted = (self._describe(head, capacity) for head in fronts)
        return [
            replace(before[lane.track], due_at=lane.due_at)
            if lane.track in before
            else replace(lane, turn=self._take_turn())
            for lane in wanted
        ]

    def _describe(self, front: Head, capacity: Capacity) -> Lane:
        due_at = front.not_before if front.not_before and front.not_before > self._tx.now else READY
        return Lane(
            group=front.group or "",
            track=track_of(front),
            workflow=front.workflow_key,
            replay=front.replay,
            quarantined=front.quarantined_at is not None,
            priority=front.priority or 0,
            is_new=is_new(front),
            due_at=None if capacity.why_full(is_new=is_new(front)) else due_at,
            turn=0,
        )

    def _read_capacity(self, group: str) -> Capacity:
        return read_capacity(self._tables, self._queue_ref, group)

    def _take_turn(self) -> int:
        self._last_turn += 1
        return self._last_turn
