"""Wiring of the timers service."""

from __future__ import annotations

from collections.abc import Sequence
from random import Random

from loom.kernel.model.hints import ExecutionParked
from loom.stores.event_store import EventStore
from loom.stores.timer_store import Redriver, TimerStore
from loom_servicekit.api.schemas import schemas_of
from loom_servicekit.background.loops import Loop
from loom_servicekit.bus.consumer import Consumer
from loom_servicekit.bus.port import MessageBus
from loom_servicekit.bus.topics import group_of
from loom_servicekit.replicas.heartbeats import Heartbeats
from loom_servicekit.replicas.leadership import Leadership
from loom_servicekit.replicas.sweeps import Sweep
from loom_servicekit.service import Service
from loom_timers.consumer import TimerScheduler
from loom_timers.firing import TimerDispatcher
from loom_timers.routes import PATHS, routes
from loom_timers.schedules import ScheduleFirer
from loom_timers.settings import TimersSettings
from loom_timers.sweep import GRACE_MS, OverdueParks


def build_service(
    settings: TimersSettings,
    *,
    store: EventStore,
    timers: TimerStore,
    bus: MessageBus,
    redrivers: Sequence[Redriver],
    owner: str,
    rng: Random | None = None,
) -> Service:
    """Build the service. The caller opens and closes `store` and `timers`.

    `owner` names this process in leader leases and in the fleet.
    """
    dispatcher = TimerDispatcher(store, timers, redrivers, rng or Random(), poll_ms=settings.poll_ms)
    firing = Loop("firing", dispatcher.step, every_ms=settings.poll_ms)
    timers.on_schedule = firing.wake
    firer = ScheduleFirer(store, rng or Random(), poll_ms=settings.poll_ms)
    schedules = Loop("schedules", firer.step, every_ms=settings.poll_ms)
    scheduler = TimerScheduler(store, timers, on_schedule_change=schedules.wake)
    overdue = OverdueParks(store, timers, dispatcher)
    leadership = Leadership(store, "timers.overdue", owner)
    return Service(
        name="timers",
        routes=routes(timers),
        background=(
            Heartbeats(store, "timers", owner, requires_store=True),
            Consumer(bus, (ExecutionParked,), scheduler.handle, group=group_of("timers")),
            firing,
            schedules,
            Sweep(store, leadership, "overdue", overdue.wake, grace_ms=GRACE_MS, every_ms=settings.sweep_ms),
        ),
        build_schemas=lambda: schemas_of(PATHS),
    )
