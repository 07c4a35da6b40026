"""An orderly end for the connections of clients when a process stops."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from starlette.types import ASGIApp, Message, Receive, Scope, Send
from uvicorn.server import ServerState

QUIET_S = 1.0  # less, and busy clients may send requests on closed connections; more, and every stop takes longer
CLIENTS_S = 10.0  # the longest wait, for a server that is so busy that its last responses are late
POLL_S = 0.02


class ClosingResponses:
    """Pure ASGI middleware: once the process stops, each response tells the client to close the connection."""

    def __init__(self, app: ASGIApp, is_stopping: Callable[[], bool]) -> None:
        self._app = app
        self._is_stopping = is_stopping

    def __call__(self, scope: Scope, receive: Receive, send: Send) -> Awaitable[None]:
        def send_last(message: Message) -> Awaitable[None]:
            if message["type"] == "http.response.start" and self._is_stopping():
                message["headers"] = [*message.get("headers", ()), (b"connection", b"close")]
            return send(message)

        return self._app(scope, receive, send_last if scope["type"] == "http" else send)


async def wait_for_clients(state: ServerState) -> None:
    """Wait until all connections have closed after a last response, or until no client has sent more for `QUIET_S`.

    A connection that looks idle may carry a request that was sent and not yet read. If it were closed at once, its
    client could not know whether the request was carried out.
    """
    clock = asyncio.get_running_loop().time
    begun_at = changed_at = clock()
    seen = (0, 0)
    while state.connections and clock() < min(changed_at + QUIET_S, begun_at + CLIENTS_S):
        current = (state.total_requests, len(state.connections))
        if current != seen:
            seen, changed_at = current, clock()
        await asyncio.sleep(POLL_S)
