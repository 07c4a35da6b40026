"""The table of the routes for clients."""

from __future__ import annotations

from typing import Any

from loom_event_store.clients import results, sending, starting
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.updates import route as updates
from loom_servicekit.api.routes import Route

OPERATIONS = (
    starting.START,
    results.RESULT,
    sending.SEND,
    updates.UPDATES,
)

SCHEMAS: dict[str, Any] = {
    **results.SCHEMAS,
    **sending.SCHEMAS,
    **updates.SCHEMAS,
}
"""The OpenAPI components that the operations refer to."""


def routes(backend: Backend) -> tuple[Route, ...]:
    """Return a route for each operation."""
    return tuple(operation.make_route(backend) for operation in OPERATIONS)
