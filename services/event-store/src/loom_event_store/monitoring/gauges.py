"""Gauges read from the event store's tables: the queues, their longest waits, and whether the fence is intact."""

from __future__ import annotations

import logging
import time
from collections.abc import Awaitable, Callable
from typing import Protocol

from loom import metrics
from loom.errors import Contended
from loom.ids import Incarnation, Instant, Sequence
from loom.kernel.calls import ListDue, ListDueSchedules
from loom.kernel.store.flow_control import QueueRef
from loom.stores.event_store import EventStore, iterate_pages
from loom_event_store.monitoring.queue_gauge import LISTED_MAX, QueueGauge
from loom_event_store.settings import EventStoreSettings
from loom_event_store.storage.gauges import GaugeValues
from loom_servicekit.observing.metric_export import is_read
from loom_servicekit.replicas.gauges import GaugeReader
from loom_servicekit.service import Service

log = logging.getLogger(__name__)

SLOW_EVERY_S = 60.0
SLOW_SHARE = 0.01  # slow readings take at most this share of the time, so larger tables are read less often
UNREAD_MS = 24 * 3_600_000  # for this long after an execution's end, its unread messages count
PAGES_MAX = 10  # of satisfied parks, 500 each; enough to see that the longest wait grows

SHOWN = ("pending", "limited", "runnable", "running", "parked", "blocked")
GAUGES = (
    metrics.EXECUTIONS,
    metrics.EXECUTIONS_IN_DEBT,
    metrics.EXECUTIONS_WITHOUT_PROGRESS,
    metrics.QUEUE_EXECUTIONS,
    metrics.UNREAD_MESSAGES,
    metrics.RUNNABLE_OLDEST,
    metrics.PARKED_SATISFIED_OLDEST,
    metrics.SCHEDULE_OLDEST_DUE,
    metrics.OUTBOX_PENDING,
    metrics.OUTBOX_OLDEST,
    metrics.FENCE_CANARY_OK,
    metrics.AUDIT_FINDINGS,
    metrics.DB_SNAPSHOT_AGE,
)


class MeasuredStore(EventStore, Protocol):
    """An event store in a database, with statistics over whole tables."""

    async def read_gauge_values(self) -> GaugeValues: ...

    async def count_live(self) -> dict[str, int]:
        """Count the executions that have not ended, by the status that is displayed."""

    async def list_used_queues(self, limit: int) -> tuple[QueueRef, ...]:
        """Return the queues with pending or running executions, ordered by namespace and name."""

    async def count_never_read(self, within_ms: int) -> int:
        """Count the unread messages of the executions that have ended within this time."""

    async def read_snapshot_age(self) -> int | None:
        """Return the transactions that have written since the oldest open snapshot. None if snapshots cost nothing."""

    async def is_fence_intact(self) -> bool | None:
        """Race two writers for one row and return whether exactly one won. None if the database has only one writer."""


class Pace:
    """Runs a slow reading every `every_s`, and less often if it takes long."""

    def __init__(
        self, read: Callable[[], Awaitable[None]], monotonic: Callable[[], float], every_s: float = SLOW_EVERY_S
    ) -> None:
        self._read = read
        self._every_s = every_s
        self._monotonic = monotonic
        self._due_at = float("-inf")

    async def read_if_due(self) -> None:
        began_at = self._monotonic()
        if began_at < self._due_at:
            return
        try:
            await self._read()
        finally:
            now = self._monotonic()
            self._due_at = now + max(self._every_s, (now - began_at) / SLOW_SHARE)


class Gauges:
    """Reads a store and sets its gauges."""

    def __init__(self, store: MeasuredStore, *, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._store = store
        self._monotonic = monotonic
        self._satisfied: dict[tuple[Incarnation, Sequence | None], float] = {}  # when each was first seen
        self._slow = [Pace(read, monotonic) for read in (self._read_satisfied, self._count, self._count_never_read)]
        self._slow.append(Pace(self._read_queues, monotonic, every_s=0))
        self._queues = QueueGauge(store)

    async def read(self) -> None:
        values = await self._store.read_gauge_values()
        metrics.OUTBOX_PENDING.set(values.outbox_pending)
        metrics.OUTBOX_OLDEST.set(_age_s(values.now, values.outbox_since))
        metrics.RUNNABLE_OLDEST.set(_age_s(values.now, values.runnable_since))
        metrics.AUDIT_FINDINGS.set(values.findings)
        metrics.EXECUTIONS_WITHOUT_PROGRESS.set(values.without_progress)
        for kind, count in values.debtors.items():
            metrics.EXECUTIONS_IN_DEBT.set(count, kind=kind)
        schedules = await self._store.ask(ListDueSchedules(limit=1))
        metrics.SCHEDULE_OLDEST_DUE.set(_age_s(schedules.now, schedules.items[0].look_at if schedules.items else None))
        is_intact = await self._store.is_fence_intact()
        if is_intact is not None:
            metrics.FENCE_CANARY_OK.set(int(is_intact))
        if (age := await self._store.read_snapshot_age()) is not None:
            metrics.DB_SNAPSHOT_AGE.set(age)
        for pace in self._slow:
            await pace.read_if_due()

    async def _read_satisfied(self) -> None:
        """Measure the age from when this process first saw the park, because no row says when the last child ended."""
        found = []
        async for page in iterate_pages(self._store.ask, ListDue(kind="satisfied"), PAGES_MAX):
            found += [(due.execution.incarnation, due.park_seq) for due in page.items]
        now = self._monotonic()
        self._satisfied = {park: self._satisfied.get(park, now) for park in found}
        metrics.PARKED_SATISFIED_OLDEST.set(now - min(self._satisfied.values(), default=now))

    async def _count(self) -> None:
        """Count the executions that have not ended. Clear the gauge if the table is too large to be counted in time."""
        try:
            counts = await self._store.count_live()
        except Contended as error:
            log.warning("executions can't be counted: %s", error)
            metrics.EXECUTIONS.clear()
            return
        for shown in SHOWN:
            metrics.EXECUTIONS.set(counts.get(shown, 0), status=shown)

    async def _read_queues(self) -> None:
        try:
            await self._queues.read(await self._store.list_used_queues(LISTED_MAX), self._monotonic())
        except Contended as error:
            log.warning("the executions of queues can't be counted: %s", error)
            metrics.QUEUE_EXECUTIONS.clear()

    async def _count_never_read(self) -> None:
        try:
            metrics.UNREAD_MESSAGES.set(await self._store.count_never_read(UNREAD_MS))
        except Contended as error:
            log.warning("unread messages can't be counted: %s", error)
            metrics.UNREAD_MESSAGES.clear()


def measure(settings: EventStoreSettings, store: MeasuredStore, owner: str) -> tuple[Service, ...]:
    """Return the service that updates the gauges of this store, or none if nobody reads this process's metrics."""
    if not is_read(settings.metrics):
        return ()
    survey = GaugeReader(store, "event-store.gauges", owner, GAUGES, Gauges(store).read)
    return (Service(name="gauges", background=(survey,)),)


def _age_s(now: Instant, since: Instant | None) -> float:
    return 0.0 if since is None else max(0, now - since) / 1000
