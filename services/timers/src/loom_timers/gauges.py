"""Gauges read from the timers' table: how late timers are, and how many resumes are being retried."""

from __future__ import annotations

from functools import partial

from loom import metrics
from loom.stores.event_store import EventStore
from loom_servicekit.observing.metric_export import is_read
from loom_servicekit.replicas.gauges import GaugeReader
from loom_servicekit.service import Service
from loom_timers.settings import TimersSettings
from loom_timers.store import SqlTimerStore

GAUGES = (metrics.TIMER_OLDEST_DUE, metrics.REDRIVE_PENDING)


def measure(settings: TimersSettings, store: EventStore, timers: SqlTimerStore, owner: str) -> tuple[Service, ...]:
    """Return the service that updates the gauges of these timers, or none if nobody reads this process's metrics.

    `store` keeps the leader lease that selects one replica.
    """
    if not is_read(settings.metrics):
        return ()
    survey = GaugeReader(store, "timers.gauges", owner, GAUGES, partial(_read, timers))
    return (Service(name="gauges", background=(survey,)),)


async def _read(timers: SqlTimerStore) -> None:
    levels = await timers.read_levels()
    metrics.TIMER_OLDEST_DUE.set(levels.oldest_due_ms / 1000)
    metrics.REDRIVE_PENDING.set(levels.redrives)
