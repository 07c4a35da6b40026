"""The messages that the log has for a batch, until its STEP_COMPLETED passes them to the workflow function together."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from loom.errors import NonDeterminism, StepFailed
from loom.worker.commands.commands import Command

Taken = dict[Command, list[Any]]
"""The payloads for each batch without an end. An error stands for one that doesn't fit its type."""


def list_unended(taken: Taken) -> list[tuple[Command, list[int]]]:
    """Return the open batches that have a message which fits, each with the places of those that don't."""
    found = (
        (command, [place for place, item in enumerate(items) if isinstance(item, StepFailed)])
        for command, items in taken.items()
        if command.open
    )
    return [(command, unfit) for command, unfit in found if len(unfit) < len(taken[command])]


def build_result(command: Command, items: list[Any], set_aside: Collection[int], at: str) -> list[Any]:
    """Return the batch as the first run got it, also if more would fit now. Raises NonDeterminism if fewer do."""
    result = [item for place, item in enumerate(items) if place not in set_aside]
    if unfit := next((item for item in result if isinstance(item, StepFailed)), None):
        actual = f"a type that one of them doesn't fit ({' '.join(unfit.message.split())})"
        raise NonDeterminism(f"{len(result)} messages for {command.label}", actual, at)
    return result
