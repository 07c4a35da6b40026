"""Bugs: exceptions that show a mistake in the code. They block an execution, which continues once the code is fixed."""

from __future__ import annotations

import traceback

import pydantic

from loom.client.values.failures import describe_exception
from loom.errors import ChildFailed, Invalid, LoopRunning, NotReplaySafe, StepFailed, TooLarge, UnsupportedValue
from loom.kernel.text.tracebacks import locate_frame
from loom.misuse import as_misuse, is_misuse
from loom.worker.commands.outcomes import ResultTooLarge

MESSAGE_CHARS_MAX = 400  # of the reason for a block, which also has to hold the place and some advice

_BUILT_IN = (TypeError, AttributeError, NameError, LookupError, ImportError, AssertionError, RecursionError)
_OF_LOOM = (pydantic.ValidationError, ResultTooLarge, TooLarge, LoopRunning, NotReplaySafe, UnsupportedValue)


def is_bug(error: BaseException) -> bool:
    """Return whether the exception shows a mistake in the code, or a value that doesn't fit its type or is too large.

    An exception class of the user's own is raised deliberately, even if it derives from LookupError.
    """
    if isinstance(error, StepFailed | ChildFailed):
        return error.is_bug
    is_built_in = isinstance(error, _BUILT_IN) and type(error).__module__ == "builtins"
    return is_built_in or isinstance(error, _OF_LOOM) or is_misuse(error)


def blame_arguments(error: BaseException) -> BaseException:
    """Return a store's error, marked as a misuse if it has found the workflow's call malformed."""
    return as_misuse(error) if type(error) is Invalid else error


def locate_bug(error: object) -> BaseException | None:
    """Return the bug with which a workflow function ended, or the first one in its exception group, or None."""
    if isinstance(error, BaseExceptionGroup):
        return next((bug for each in error.exceptions if (bug := locate_bug(each)) is not None), None)
    return error if isinstance(error, BaseException) and is_bug(error) else None


def has_workflow_bug(error: BaseException) -> bool:
    """Return whether the exception or its group has a bug of the workflow function itself, not of a step or child.

    A misuse doesn't count, because the data of one item may cause it.
    """
    if isinstance(error, BaseExceptionGroup):
        return any(map(has_workflow_bug, error.exceptions))
    return is_bug(error) and not isinstance(error, StepFailed | ChildFailed) and not is_misuse(error)


def outline_error(error: BaseException, *, with_source: bool = True) -> str:
    """Return the exception's type and the user's line of code in one line. Leaves out the message, which may have data.

    For a failed step or child, these are the type and line of its own exception. If that has no line of the user's, as
    in an agent's call of its model, the line that awaited it counts.
    """
    text = "".join(traceback.format_tb(error.__traceback__))
    if not isinstance(error, StepFailed | ChildFailed):
        return type(error).__name__ + _format_place([text], with_source)
    return f"{error.name}: {error.type_name}{_format_place([error.traceback, text], with_source)}"


def explain_error(error: BaseException) -> str:
    """Return the same with the exception's message."""
    message = error.message if isinstance(error, StepFailed | ChildFailed) else describe_exception(error)["message"]
    words = " ".join((*getattr(error, "__notes__", ()), message)).split()
    return f"{outline_error(error)}: {' '.join(words)[:MESSAGE_CHARS_MAX]}"


def _format_place(tracebacks: list[str], with_source: bool) -> str:
    """Return the place in the user's code from the first traceback that has one."""
    for file, line, function, source in filter(None, map(locate_frame, tracebacks)):
        return f" at {file}:{line} in {function}" + (f" `{source}`" if source and with_source else "")
    return ""
