"""The rules by which services and the outbox's relay give up a connection of asyncpg, which isn't imported (H28)."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable
from contextlib import suppress
from typing import Any, TypeVar

READ_ONLY = "25006"
"""The SQLSTATE of a write on a standby, such as the former primary after a failover."""

_LOST = ("08", READ_ONLY, "53", "55000", "57P01", "57P02", "57P03", "57P05")

_T = TypeVar("_T")


class NoResponse(TimeoutError):
    """The time for some work was up, so its connection was aborted."""


async def run_on(
    connection: Any, work: Awaitable[_T], within_s: float, faults: tuple[type[Exception], ...] = (Exception,)
) -> _T:
    """Await work that uses a pool's connection. If that is lost, abort it, so that the pool opens another one.

    `faults` are the errors that come from the driver. Raises NoResponse after `within_s`. Work that doesn't notice the
    abort is cancelled a second later.
    """
    loop, grace = asyncio.get_running_loop(), asyncio.timeout(None)

    def give_up() -> None:
        abort(connection)
        grace.reschedule(loop.time() + 1)

    timer = loop.call_later(within_s, give_up)
    try:
        async with grace:
            return await work
    except Exception as error:
        if grace.when() is not None:
            raise NoResponse("the database didn't respond in time") from None
        if isinstance(error, faults) and is_lost(error):
            abort(connection)
        raise
    finally:
        timer.cancel()


def is_lost(error: Exception) -> bool:
    """Return whether the connection can't be used any more after this error of the driver."""
    state = getattr(error, "sqlstate", None)
    return state is None or state.startswith(_LOST)


def abort(connection: Any) -> None:
    """Close the connection without waiting for its server."""
    with suppress(Exception):  # the pool has taken it back, because it was closed meanwhile
        connection.terminate()
