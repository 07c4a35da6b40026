"""The timer store in SQL, with the same statements for SQLite and Postgres."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from loom.ids import ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence
from loom.kernel.model.backoff import CAP_MS
from loom.stores.timer_store import (
    ClaimDue,
    Defer,
    ReadTimers,
    Retire,
    Retired,
    RetirePassed,
    Schedule,
    Scheduled,
    TimerKey,
    TimerRow,
    Timers,
)
from loom_servicekit.database.tables import Row, Tables


@dataclass(frozen=True, slots=True, kw_only=True)
class Levels:
    """The state of the table. `oldest_due_ms`: how long the oldest due timer has waited, 0 if none is due."""

    oldest_due_ms: int
    redrives: int


class SqlTimerStore:
    """A `TimerStore` in tables that any number of processes can share."""

    def __init__(self, tables: Tables) -> None:
        self._tables = tables
        self.on_schedule: Callable[[], None] = lambda: None

    async def schedule(self, call: Schedule) -> Scheduled:
        given = {"wake_at": call.wake_at, "delay_ms": call.delay_ms or 0}
        row = {**_key(call.key), **given, "attempt": call.attempt, "traceparent": call.traceparent}
        advanced = bool(await self._tables.write(("schedule", row)))
        if advanced:
            self.on_schedule()
        return Scheduled(advanced=advanced)

    async def read_delay(self, call: ClaimDue) -> int | None:
        rows = await self._tables.read("read_delay", kinds=_list(call.kinds), ttl_ms=call.ttl_ms)
        return max(0, rows[0]["delay_ms"]) if rows else None

    async def claim_due(self, call: ClaimDue) -> Timers:
        wanted = {"kinds": _list(call.kinds), "claim": call.claim, "limit": call.limit, "ttl_ms": call.ttl_ms}
        rows = await self._tables.write(("claim_due", wanted))
        return Timers(items=tuple(sorted(map(_timer, rows), key=lambda row: row.wake_at)))

    async def defer(self, call: Defer) -> None:
        await self._tables.write(("defer", {**_key(call.key), "claim": call.claim, "delay_ms": call.delay_ms}))

    async def retire(self, call: Retire) -> Retired:
        return Retired(retired=bool(await self._tables.write(("retire", {**_key(call.key), "claim": call.claim}))))

    async def retire_passed(self, call: RetirePassed) -> int:
        passed = {**_execution(call.execution), "park_seq": call.park_seq}
        return len(await self._tables.write(("retire_passed", passed)))

    async def read(self, call: ReadTimers) -> Timers:
        rows = await self._tables.read("read_timers", namespace=call.namespace, execution_id=call.execution_id)
        return Timers(items=tuple(map(_timer, rows)))

    async def read_levels(self) -> Levels:
        """Read how long the oldest timer has been due, and count the scheduled re-drives."""
        (row,) = await self._tables.read("levels", cap_ms=CAP_MS)
        return Levels(oldest_due_ms=row["oldest_due_ms"], redrives=row["redrives"])


def _list(kinds: tuple[str, ...]) -> str:
    """Return the kinds as the statements compare them, each between commas."""
    return "".join(f",{kind}," for kind in kinds)


def _key(key: TimerKey) -> dict[str, Any]:
    return {**_execution(key.execution), "park_seq": key.park_seq, "wait_id": key.wait_id, "kind": key.kind}


def _execution(ref: ExecutionRef) -> dict[str, Any]:
    return {"namespace": ref.namespace, "execution_id": ref.execution_id, "incarnation": int(ref.incarnation)}


def _timer(row: Row) -> TimerRow:
    return TimerRow(
        key=TimerKey(
            namespace=Namespace(row["namespace"]),
            execution_id=ExecutionId(row["execution_id"]),
            incarnation=Incarnation(row["incarnation"]),
            park_seq=Sequence(row["park_seq"]),
            wait_id=row["wait_id"],
            kind=row["kind"],
        ),
        wake_at=Instant(row["wake_at"]),
        attempt=row["attempt"],
        claim=row["claim"],
        claimed_until=Instant(row["claimed_until"]) if row["claim"] else None,
        traceparent=row["traceparent"],
        made_at=Instant(row["made_at"]),
    )
