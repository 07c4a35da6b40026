"""Tells Loom's own exceptions from those of a tool, which the SDK turns into text for the model."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from agents import UserError

from loom.errors import BudgetUsedUp, NotReplaySafe, RetryAfter, StepFailed, UnsupportedValue, WorkflowError
from loom.misuse import is_misuse

_MISUSES = ("NotReplaySafe", "ResultTooLarge", "TooLarge", "UnsupportedValue", "ValueError")  # if they are bugs


def is_for_loom(error: BaseException) -> bool:
    """Return whether the exception is about Loom's own rules, which the model can do nothing about."""
    if isinstance(error := _unwrap(error), StepFailed):
        return isinstance(error, BudgetUsedUp) or (error.is_bug and error.type_name in _MISUSES)
    return isinstance(error, NotReplaySafe | RetryAfter | UnsupportedValue) or is_misuse(error)


@contextmanager
def unwrap_failures() -> Iterator[None]:
    """Raise Loom's own exceptions as they are. Inside the SDK's UserError, a bug wouldn't block the execution."""
    try:
        yield
    except UserError as error:
        if (cause := _unwrap(error)) is error:
            raise
        raise cause from None


def _unwrap(error: BaseException) -> BaseException:
    cause = error.__cause__ if isinstance(error, UserError) else None
    return cause if cause is not None and (isinstance(cause, WorkflowError) or is_for_loom(cause)) else error
