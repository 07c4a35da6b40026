"""The part of the store in memory that flow control reads and writes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice
from typing import Literal

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.rules.polls import place_in_queue
from loom.kernel.store.change import WriteHint
from loom.kernel.store.flow_control import (
    EVERY_GROUP,
    FREED_MS,
    READY,
    Lane,
    Place,
    Room,
    Slot,
    Waiter,
    WriteLimits,
    has_slot,
    is_laned,
    is_new,
    is_waiting,
    list_numbers,
    track_of,
)
from loom.stores.flow_control import LaneChange, fits, note_head, read_room


class LaneRows:
    """The tables of flow control as dicts, with the methods of `FlowView` and `LaneTables`. `Rows` inherits them."""

    def __init__(self) -> None:
        super().__init__()
        self.queue_rows: dict[Place, c.QueueState] = {}
        self.turn_rows: dict[Place, tuple[int, int]] = {}
        self.limit_rows: dict[Place, list[c.GroupLimit]] = defaultdict(list)
        self.lane_rows: dict[Place, dict[str, list[Lane]]] = defaultdict(dict)  # by group
        self.change_rows: dict[Place, dict[LaneChange, Instant | None]] = defaultdict(dict)  # with `freed_at`
        self._members: dict[tuple[Place, str], dict[int, Head]] = defaultdict(dict)  # an index of live heads by group

    def list_for_polls(self) -> Iterable[Head]:
        raise NotImplementedError

    # Reads of the kernel.

    def lock_queue(self, place: Place) -> None:
        pass

    def queue_state(self, place: Place) -> c.QueueState:
        return self.queue_rows.get(place) or c.QueueState(namespace=place.namespace, queue=place.queue)

    def paused_queues(self, limit: int) -> tuple[c.QueueState, ...]:
        return tuple(state for _, state in sorted(self.queue_rows.items()) if state.paused_at is not None)[:limit]

    def locate_queued(self, place: Place) -> Head | None:
        return next(iter(self._list_in_queue(place)), None)

    def rooms(self, place: Place, groups: tuple[str, ...]) -> dict[str, Room]:
        return {group: read_room(self, place, group) for group in groups}

    def holders(self, place: Place, group: str, slot: Slot, limit: int) -> tuple[Head, ...]:
        return tuple(islice((head for head in self._members[place, group].values() if has_slot(head, slot)), limit))

    def count_slots(self, place: Place, group: str, slot: Slot, limit: int) -> int:
        return len(self.holders(place, group, slot, limit))

    def limits_of(self, place: Place, group: str) -> tuple[c.GroupLimit, ...]:
        return tuple(limit for limit in self.limit_rows[place] if limit.group == group)

    def declared_limits(self, place: Place) -> tuple[c.GroupLimit, ...]:
        return tuple(limit for limit in self.limit_rows[place] if limit.workflow is not None)

    def list_limits(
        self, namespace: Namespace, queue: str | None, skipped: int, limit: int
    ) -> tuple[c.GroupLimit, ...]:
        there = (row for place, rows in self.limit_rows.items() if place.namespace == namespace for row in rows)
        found = (row for row in there if queue in (None, row.queue) and list_numbers(row))
        return tuple(sorted(found, key=lambda row: (row.queue, row.group, row.workflow or "")))[skipped:][:limit]

    def is_limited(self, head: Head, now: Instant) -> bool:
        place = Place.of(head)
        if self.queue_state(place).paused_at is not None:
            return True
        if head.group is None or head.grant_hash is not None:
            return False
        freed = (at for change, at in self.change_rows[place].items() if change.group == head.group and at is not None)
        is_held = any(lane.due_at is None and lane.is_new == is_new(head) for lane in self.lanes(place, head.group))
        return is_held and min(freed, default=now) + FREED_MS > now

    def list_limited(self, place: Place, now: Instant, limit: int) -> tuple[Waiter, ...]:
        free = (head for head in self._list_in_queue(place) if is_free(head, now))
        return tuple(Waiter.of(head) for head in islice(free, limit) if self.is_limited(head, now))

    def settled_lanes(self, heads: tuple[Head, ...]) -> dict[int, Instant | Literal["missing"] | None]:
        changed = {(place, change.group) for place, changes in self.change_rows.items() for change in changes}
        return {head.row_id: self._due_at(head) for head in heads if (Place.of(head), head.group or "") not in changed}

    def _due_at(self, head: Head) -> Instant | Literal["missing"] | None:
        lanes = self.lanes(Place.of(head), head.group or "")
        return next((lane.due_at for lane in lanes if lane.track == track_of(head)), "missing")

    def _list_in_queue(self, place: Place) -> list[Head]:
        there = (head for head in self.list_for_polls() if Place.of(head) == place)
        queued = (head for head in there if head.status in (Status.PENDING, Status.RUNNING))
        return sorted(queued, key=lambda head: (head.status_at, head.row_id))

    # Writes of the kernel.

    def note_write(self, before: Head | None, head: Head, now: Instant) -> tuple[WriteHint, ...]:
        """Keep the index and the changes up to date after a head was written. Return the hints to write."""
        if before is not None and is_laned(before):
            self._members[Place.of(before), before.group or ""].pop(before.row_id, None)
        if is_laned(head) and head.status in LIVE:
            self._members[Place.of(head), head.group or ""][head.row_id] = head
        return note_head(self, before, head, now)

    def write_limits(self, write: WriteLimits) -> None:
        kept = (row for row in self.limit_rows[write.place] if write.group != (None if row.workflow else row.group))
        self.limit_rows[write.place] = [*kept, *write.limits]
        priorities: defaultdict[str, list[int]] = defaultdict(list)
        for lane in sorted(self._list_lanes(write.place), key=lambda lane: lane.turn):
            if lane.due_at is None and {lane.group, EVERY_GROUP} & {*write.changed}:
                priorities[lane.group].append(lane.priority)
        for group, held in priorities.items():
            self.change_rows[write.place][LaneChange(group, max(held))] = write.at

    # Lanes and changes.

    def needs_lanes(self, place: Place, now: Instant) -> bool:
        """Return whether the queue has a change, or a lane that is ready or due."""
        is_due = any(lane.due_at is not None and lane.due_at <= now for lane in self._list_lanes(place))
        return is_due or bool(self.change_rows[place])

    def add_change(self, place: Place, change: LaneChange, freed_at: Instant | None) -> None:
        changes = self.change_rows[place]
        if not any(other.group == change.group and other.priority >= change.priority for other in changes):
            changes[change] = freed_at

    def next_change(self, place: Place) -> LaneChange | None:
        return max(self.change_rows[place], key=lambda change: change.priority, default=None)

    def remove_changes(self, place: Place, group: str) -> None:
        self.change_rows[place] = {each: at for each, at in self.change_rows[place].items() if each.group != group}

    def fronts(self, place: Place, group: str) -> Iterable[Head]:
        waiting = sorted(filter(is_waiting, self._members[place, group].values()), key=place_in_queue, reverse=True)
        return {track_of(head): head for head in waiting}.values()

    def lanes(self, place: Place, group: str) -> Iterable[Lane]:
        return self.lane_rows[place].get(group, ())

    def replace_lanes(self, place: Place, group: str, lanes: Iterable[Lane]) -> None:
        self.lane_rows[place][group] = list(lanes)
        if not self.lane_rows[place][group]:
            del self.lane_rows[place][group]

    def wake_lanes(self, place: Place, now: Instant) -> None:
        for lanes in self.lane_rows[place].values():
            lanes[:] = [replace(lane, due_at=READY) if lane.due_at and lane.due_at <= now else lane for lane in lanes]

    def next_lane(self, call: c.ClaimRunnable) -> Lane | None:
        lanes = self._list_lanes(Place(call.namespace, call.queue))
        ready = (lane for lane in lanes if lane.due_at == READY and fits(lane, call))
        return min(ready, key=lambda lane: (-lane.priority, lane.turn), default=None)

    def _list_lanes(self, place: Place) -> Iterator[Lane]:
        return (lane for lanes in self.lane_rows[place].values() for lane in lanes)

    def turns(self, place: Place) -> tuple[int, int]:
        return self.turn_rows.get(place, (0, 0))

    def write_turns(self, place: Place, plain: int, last: int) -> None:
        self.turn_rows[place] = plain, last


def is_free(head: Head, now: Instant) -> bool:
    """Return whether neither a lease nor a delay keeps workers from the execution."""
    return (head.lease_until is None or head.lease_until <= now) and (head.not_before is None or head.not_before <= now)
