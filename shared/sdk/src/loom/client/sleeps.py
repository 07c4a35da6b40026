"""The call that ends a sleep or timeout early, for the client and the command."""

from __future__ import annotations

import secrets

from loom.errors import NotParked
from loom.kernel import calls as c
from loom.kernel.model.sleeps import choose_sleep


def plan_wake(park: c.OpenPark, timer: str) -> c.Resume:
    """Return the call that ends the timer with this name or id. Raises NotParked, and Invalid for another name."""
    execution = park.execution
    if park.park_seq is None:
        raise NotParked(
            f"the execution is {park.status}, not parked: a sleep can only be ended while no step runs",
            execution_id=execution.execution_id,
        )
    return c.Resume(
        namespace=execution.namespace,
        execution_id=execution.execution_id,
        incarnation=execution.incarnation,
        park_seq=park.park_seq,
        wait=choose_sleep(park.waits, timer),
        verdict="completed",
        batch_id=secrets.token_hex(16),
    )
