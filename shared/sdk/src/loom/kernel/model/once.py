"""The question about a step with `once` that has begun and has no result. Only an operator's verdict ends it."""

from __future__ import annotations

from collections.abc import Iterable

from loom.kernel.model.parks import OperatorWait, Wait

WAIT_ID = "once"
"""The id of the operator's wait. Its `at` is the id of the step."""


def locate_unsettled(waits: Iterable[Wait]) -> str | None:
    """Return the id of the step for which a blocked execution needs a verdict, or None."""
    return next((wait.operator.at for wait in waits if isinstance(wait, OperatorWait) and wait.id == WAIT_ID), None)
