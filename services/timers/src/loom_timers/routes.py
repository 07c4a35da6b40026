"""The REST API of timers. The supervisor schedules and retires re-drives, `loom why` reads when the next one runs."""

from __future__ import annotations

from loom.client.http.timers import READ, RETIRE, SCHEDULE
from loom.stores.timer_store import TimerRows
from loom_servicekit.api.routes import Route, routes_of

PATHS = (SCHEDULE, RETIRE, READ)


def routes(timers: TimerRows) -> tuple[Route, ...]:
    """Return the routes of the resource `timers`."""
    return routes_of("timers", {SCHEDULE: timers.schedule, RETIRE: timers.retire, READ: timers.read})
