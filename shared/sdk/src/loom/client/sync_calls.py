"""`loom.describe`, `loom.result` and `loom.cancel`: the client's methods for sync code, on the Loom of `enqueue`."""

from __future__ import annotations

import asyncio
from functools import partial
from typing import Any, TypeVar, overload

from loom.client.describe import Description
from loom.client.destinations import Work
from loom.client.enqueuing import choose_destination
from loom.client.executions import Client
from loom.client.held_starts import send_bulk
from loom.clock import Duration
from loom.errors import IllegalTransition, LoopRunning

R = TypeVar("R")


def describe(execution_id: str) -> Description:
    """Return the state, progress, error, attempt and result of a job or workflow: `loom.describe(id).state`.

    The call goes to the same Loom as `enqueue`. Raises the errors of `Client.describe`, and LoopRunning in async code.
    """
    return _call("describe", partial(Client.describe, execution_id=execution_id))


@overload
def result(execution_id: str, *, timeout: Duration | None = None, type: type[R]) -> R: ...
@overload
def result(execution_id: str, *, timeout: Duration | None = None, type: Any = Any) -> Any: ...
def result(execution_id: str, *, timeout: Duration | None = None, type: Any = Any) -> Any:
    """Wait for a job or workflow to end, and return its result: `loom.result(id, timeout=30)`.

    The call goes to the same Loom as `enqueue`. Raises the errors of `Client.result`, and LoopRunning in async code.
    """
    return _call("result", partial(Client.result, execution_id=execution_id, timeout=timeout, type=type))


def cancel(execution_id: str, *, reason: str | None = None) -> bool:
    """Ask a job or workflow to stop: `loom.cancel(id)`. Return False if it has already ended.

    The call goes to the same Loom as `enqueue`. Raises NotFound for an unknown id, and LoopRunning in async code.
    """
    return _call("cancel", partial(_cancel_unless_ended, execution_id=execution_id, reason=reason))


async def _cancel_unless_ended(client: Client, execution_id: str, reason: str | None) -> bool:
    try:
        await client.cancel(execution_id, reason=reason)
    except IllegalTransition:
        return False
    return True


def _call(name: str, work: Work[R]) -> R:
    if asyncio._get_running_loop() is not None:
        raise LoopRunning(
            f"loom.{name} would block the event loop that runs here: write `await client.{name}(...)` in async code"
        )
    send_bulk()
    return choose_destination().call(work)
