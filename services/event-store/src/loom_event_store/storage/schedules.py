"""Schedules in SQL: the part of the kernel's view that reads them, and the columns of their rows."""

from __future__ import annotations

import json
from abc import abstractmethod
from collections.abc import Callable, Iterable
from dataclasses import fields, replace
from typing import Any, TypeVar

from pydantic import ValidationError

from loom.ids import ExecutionId, Incarnation, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import NULL, RawJson, encode
from loom.kernel.schedules.rows import FIRINGS_KEPT, WriteSchedule, trouble_at
from loom.wire.shapes import parser_of
from loom_event_store.storage import rows
from loom_event_store.storage.rows import Parameters, Row

T = TypeVar("T")

_TIMING = tuple(field.name for field in fields(c.Timing))
_STATE = tuple(field.name for field in fields(c.ScheduleState) if field.name not in ("timing", "start"))
_FLAGS = ("paused", "last_is_backfill", "backfill_at_once")
_FIRING = tuple(field.name for field in fields(c.Firing) if field.name not in ("status", "text"))


class SqlScheduleView:
    """The methods of `ScheduleView`, which `SqlView` inherits."""

    @abstractmethod
    def _first(self, name: str, of: Callable[[Row], T], /, **parameters: Any) -> T | None: ...

    @abstractmethod
    def _all(self, name: str, of: Callable[[Row], T], /, **parameters: Any) -> tuple[T, ...]: ...

    def schedule(self, namespace: Namespace, name: str) -> c.ScheduleState | None:
        return self._first("schedule", whole_schedule_from, namespace=namespace, name=name)

    def schedules(self, namespace: Namespace, prefix: str, after: str, limit: int) -> tuple[c.ScheduleState, ...]:
        names = {"least": max(prefix, after + "!"), "above": prefix + "~"}  # names have neither character
        return self._all("schedules", _schedule_from, namespace=namespace, **names, limit=limit)

    def next_schedules(self, until: Instant, limit: int) -> tuple[c.ScheduleState, ...]:
        return self._all("next_schedules", _schedule_from, until=until, limit=limit)

    def troubled_schedules(
        self, namespace: Namespace | None, now: Instant, ahead_at: Instant, limit: int
    ) -> tuple[c.ScheduleState, ...]:
        troubled = self._all("troubled_schedules", _schedule_from, namespace=namespace, now=now, limit=limit)
        return troubled + self._all(
            "schedules_ahead", _schedule_from, namespace=namespace, ahead_at=ahead_at, limit=limit
        )

    def firings(self, schedule: Incarnation, before: int, limit: int) -> tuple[c.Firing, ...]:
        return self._all("firings", firing_from, schedule=int(schedule), before=before, limit=limit)

    def heads_with_ids(self, namespace: Namespace, ids: Iterable[ExecutionId]) -> dict[ExecutionId, Head]:
        found = self._all("heads_with_ids", rows.head_from, namespace=namespace, ids=json.dumps(list(ids)))
        return {head.execution_id: head for head in found}


def schedule_row(write: WriteSchedule) -> Parameters:
    """Return the columns of a schedule. `forgotten`: the number of its newest firing that isn't kept."""
    schedule, start = write.schedule, write.schedule.start
    options = {name: value for name, value in rows.plain_row(start).items() if value not in (None, ())}
    del options["follows_rollout"]  # it has no effect in a schedule
    return {
        **{name: getattr(schedule, name) for name in _STATE},
        **rows.plain_row(schedule.timing),
        "start": encode({name: value for name, value in options.items() if name not in ("input", "types")}),
        "overlapped_ids": " ".join(schedule.overlapped_ids) or None,
        "input": start.input,
        "types": start.types,
        "trouble_at": trouble_at(schedule),
        "forgotten": schedule.last_firing - FIRINGS_KEPT,
    }


def list_firing_rows(write: WriteSchedule) -> list[Parameters]:
    """Return the columns of each new firing."""
    schedule = write.schedule.incarnation
    return [{"schedule": schedule, **{name: getattr(each, name) for name in _FIRING}} for each in write.firings]


def _schedule_from(row: Row) -> c.ScheduleState:
    state = {name: row[name] for name in _STATE} | {name: bool(row[name]) for name in _FLAGS}
    state["overlapped_ids"] = tuple((row["overlapped_ids"] or "").split())
    return c.ScheduleState(
        **{**state, "incarnation": Incarnation(row["incarnation"])},
        timing=c.Timing(**{name: row[name] for name in _TIMING}),
        start=_start_in(row["start"]),
    )


def _start_in(text: str) -> c.StartIfAbsent:
    """Read the workflow and its options. Damaged ones have no queue, so that their next firing pauses the schedule."""
    try:
        start: c.StartIfAbsent = parser_of(c.StartIfAbsent)(text, strict=True)
    except ValidationError:
        return c.StartIfAbsent(workflow="unreadable")
    return start


def whole_schedule_from(row: Row) -> c.ScheduleState:
    """Read a row of `schedules`, with the input."""
    schedule, types = _schedule_from(row), None if row["types"] is None else RawJson(row["types"])
    return replace(schedule, start=replace(schedule.start, input=RawJson(row["input"] or NULL), types=types))


def firing_from(row: Row) -> c.Firing:
    """Read a row of `firings`."""
    return c.Firing(**{name: row[name] for name in _FIRING})
