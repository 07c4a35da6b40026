"""The REST API of the supervisor, which timers calls."""

from __future__ import annotations

from loom.client.http.timers import REDRIVE
from loom.stores.timer_store import Redriver
from loom_servicekit.api.routes import Route, routes_of

PATHS = (REDRIVE,)


def routes(redriver: Redriver) -> tuple[Route, ...]:
    """Return the routes of the resource `redrives`."""
    return routes_of("supervisor", {REDRIVE: redriver.redrive})
