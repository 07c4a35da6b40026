"""The question of a rerun: whether to keep the outcome that the old run has for a step or child, or to repeat it."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from loom.errors import Invalid
from loom.kernel.model.blocks import read_code
from loom.kernel.model.command_ids import name_in
from loom.kernel.model.parks import OperatorWait, Wait

WAIT_ID = "question"
"""The id of the operator's wait. Its `at` is the id of the command that the run has reached."""


def locate_question(waits: Iterable[Wait]) -> str | None:
    """Return the name of the step or child about which a blocked rerun asks, or None."""
    asked = next((wait.operator.at for wait in waits if isinstance(wait, OperatorWait) and wait.id == WAIT_ID), None)
    return asked and name_in(asked)


def describe_question(waits: Iterable[Wait]) -> str | None:
    """Return why a blocked rerun asks, with the command's name and without the flags that answer it, or None."""
    for wait in waits:
        if isinstance(wait, OperatorWait) and (name := locate_question([wait])):
            return wait.operator.reason.partition(": resume with --")[0].replace(wait.operator.at or name, name, 1)
    return None


def read_block_code(waits: Iterable[Wait]) -> str | None:
    """Return the `BlockCode` of a blocked execution, or None if the execution isn't blocked."""
    return next((read_code(wait.operator) for wait in waits if isinstance(wait, OperatorWait)), None)


def check_answers(keep: Collection[str], repeat: Collection[str]) -> None:
    """Raise Invalid if a name has both answers."""
    if both := set(keep) & set(repeat):
        raise Invalid(f"{min(both)} can't be both kept and repeated: choose one")
