"""An orderly end for the connections of clients when a process stops."""

from __future__ import annotations

import asyncio

from uvicorn.server import ServerState

QUIET_S = 1.0  # less, and busy clients may send requests on closed connections; more, and every stop takes longer
CLIENTS_S = 10.0  # the longest wait, for a server that is so busy that its last responses are late
POLL_S = 0.02


def close_after_responses(state: ServerState) -> None:
    """Make each response close its connection from now on, also those to requests that are already under way."""
    state.default_headers.append((b"connection", b"close"))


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
