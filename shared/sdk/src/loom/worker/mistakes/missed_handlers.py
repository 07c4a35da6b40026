"""Clauses that miss the error which they are meant for, because the workflow gets another class.

For example, `except ConnectionError` around a step misses a StepFailed, and `except TimeoutError` a MessageTimeout.
"""

from __future__ import annotations

import ast
import traceback
from collections.abc import Iterator
from functools import lru_cache
from types import CodeType, FrameType

from loom.errors import ChildFailed, ExecutionFailed, MessageTimeout, StepFailed
from loom.kernel.text.tracebacks import Frame
from loom.worker.mistakes.own_code import OwnCode, make_location
from loom.worker.mistakes.sources import evaluate, read_source


def list_missed(error: BaseException, own: OwnCode) -> Iterator[tuple[str, Frame]]:
    """Yield a warning and a line for each such clause that the error has passed so far."""
    errors = error.exceptions if isinstance(error, BaseExceptionGroup) else (error,)
    for raised in errors:
        for frame, line in traceback.walk_tb(error.__traceback__):
            if own.has(frame) and (missed := _locate_missed(raised, frame, line)):
                yield missed


def _locate_missed(failed: BaseException, frame: FrameType, line: int) -> tuple[str, Frame] | None:
    for names in _list_handlers(frame.f_code, line, frame.f_code.co_filename):
        classes = tuple(cls for name in names for cls in _list_classes(evaluate(name, frame)))
        if not names or isinstance(failed, classes):
            return None
        for cls in classes:
            if reason := _why_missed(failed, cls):
                return f"this clause misses {reason}", make_location(frame.f_code, names[0].lineno)
    return None


def _why_missed(error: BaseException, cls: type[BaseException]) -> str | None:
    """Return the error that a clause for `cls` seems to be meant for, with the fix. None if it is for another one."""
    if isinstance(error, StepFailed) and _covers(cls, error.type_name):
        return (
            f"the {error.type_name} of step {error.name}, which arrives as StepFailed: catch loom.StepFailed, "
            f"or write @loom.step(raises=[{error.type_name}]) if the error needs no retry and no undo"
        )
    if isinstance(error, ChildFailed) and (cls is ExecutionFailed or _covers(cls, error.type_name)):
        return f"the {error.type_name} of child {error.name}, which arrives as ChildFailed: catch loom.ChildFailed"
    if isinstance(error, ChildFailed) and cls is TimeoutError and _has_timed_out(error):
        return f"the timeout of child {error.name}, which arrives as ChildFailed: catch loom.ChildFailed"
    if isinstance(error, MessageTimeout) and cls is TimeoutError:
        return "the timeout of a message or an approval, which is no TimeoutError: catch loom.MessageTimeout"
    if isinstance(error, TimeoutError) and cls is MessageTimeout:
        return "the end of a `ctx.timeout` block, which is no MessageTimeout: catch TimeoutError"
    return None


def _has_timed_out(child: ChildFailed) -> bool:
    return child.type_name == "cancelled" and isinstance(child.details, dict) and child.details.get("by") == "deadline"


def _list_classes(named: object) -> list[type[BaseException]]:
    if isinstance(named, tuple):
        return [cls for each in named for cls in _list_classes(each)]
    return [named] if isinstance(named, type) and issubclass(named, BaseException) else []


def _covers(cls: type[BaseException], name: str) -> bool:
    """Return whether the class or a subclass has this name. The log only has the name of the original class."""
    return issubclass(cls, Exception) and (
        cls.__name__ == name or any(_covers(each, name) for each in cls.__subclasses__())
    )


@lru_cache(maxsize=4096)
def _list_handlers(code: CodeType, line: int, file: str) -> list[list[ast.expr]]:
    """Return the classes of each clause around a line, the innermost first. A bare `except` has none."""
    source, found = read_source(file), []
    for parent, child in source.walk_outwards(source.locate_statement(line)):
        if isinstance(parent, ast.Try | ast.TryStar) and child in parent.body:
            found += [_split(handler.type) for handler in parent.handlers]
        elif isinstance(parent, ast.With):
            calls = (item.context_expr for item in parent.items if isinstance(item.context_expr, ast.Call))
            found += [call.args for call in calls if ast.unparse(call.func).endswith("suppress")]
    return found


def _split(classes: ast.expr | None) -> list[ast.expr]:
    return classes.elts if isinstance(classes, ast.Tuple) else [classes] if classes else []
