"""The REST API of timers. The supervisor schedules and retires re-drives, `loom why` reads when the next one runs."""

from __future__ import annotations

from fastapi import APIRouter

from loom.client.timers import READ, RETIRE, SCHEDULE
from loom.stores.timer_store import TimerRows
from loom_servicekit.api.endpoints import router_of

PATHS = (SCHEDULE, RETIRE, READ)


def router(timers: TimerRows) -> APIRouter:
    """Return the routes of the resource `timers`."""
    return router_of("timers", {SCHEDULE: timers.schedule, RETIRE: timers.retire, READ: timers.read})
