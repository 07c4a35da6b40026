"""The messages that the log has for a batch, until its STEP_COMPLETED passes them to the workflow function together."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from loom.errors import NonDeterminism, StepFailed
from loom.worker.commands.commands import Command

Taken = dict[Command, list[Any]]
"""The payloads of each batch that hasn't ended. A payload that doesn't fit its type is replaced by an error."""


def list_unended(taken: Taken) -> list[tuple[Command, list[int]]]:
    """Return the open batches with at least one valid message, each with the indexes of its invalid messages."""
    found = (
        (command, [position for position, item in enumerate(items) if isinstance(item, StepFailed)])
        for command, items in taken.items()
        if command.open
    )
    return [(command, unfit) for command, unfit in found if len(unfit) < len(taken[command])]


def build_result(command: Command, items: list[Any], set_aside: Collection[int], at: str) -> list[Any]:
    """Return the batch with the same messages as in the first run. Raises NonDeterminism if one no longer fits."""
    result = [item for position, item in enumerate(items) if position not in set_aside]
    if unfit := next((item for item in result if isinstance(item, StepFailed)), None):
        actual = f"a type that one of them doesn't fit ({' '.join(unfit.message.split())})"
        raise NonDeterminism(f"{len(result)} messages for {command.label}", actual, at)
    return result
