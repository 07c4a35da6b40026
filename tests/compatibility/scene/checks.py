"""The checks with which scenes finish."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Any

import loom
from loom.errors import ExecutionFailed, LoomError
from tests.compatibility.scene.place import PATIENCE_S, Place

Checks = dict[str, tuple[Any, Any]]
"""For each thing that is checked: what was found, and what is right."""


def list_faults(place: Place, checks: Checks) -> list[str]:
    """Return a line for each check that has failed."""
    wrong = {what: (got, right) for what, (got, right) in checks.items() if got != right}
    return [f"{place.namespace}: {what}: expected {right!r}, got {got!r}" for what, (got, right) in wrong.items()]


async def read_outcome(call: Awaitable[Any]) -> Any:
    """Return the result of a client's call, or its error as a text."""
    try:
        return await call
    except ExecutionFailed as failure:
        return f"{failure.type_name}: {failure.message}"
    except LoomError as error:
        return error.code


async def read_end(client: loom.Client, id: str) -> Any:
    """Return the result of an execution, or as a text its error or the reason why it doesn't end."""
    try:
        return await read_outcome(client.result(id, timeout=PATIENCE_S))
    except TimeoutError:
        return f"no end: {(await client.why(id)).sentence}"
