"""Clauses such as `except ConnectionError` around a step, which never match because the workflow gets a StepFailed."""

from __future__ import annotations

import ast
import traceback
from collections.abc import Iterator
from functools import lru_cache
from types import CodeType, FrameType

from loom.errors import StepFailed
from loom.kernel.text.tracebacks import Frame
from loom.worker.mistakes.own_code import OwnCode, make_place
from loom.worker.mistakes.sources import evaluate, read_source


def list_missed(error: BaseException, own: OwnCode) -> Iterator[tuple[str, Frame]]:
    """Yield a warning and a line for each such clause that the error has passed so far."""
    errors = error.exceptions if isinstance(error, BaseExceptionGroup) else (error,)
    for failed in (each for each in errors if isinstance(each, StepFailed)):
        for frame, line in traceback.walk_tb(error.__traceback__):
            if own.has(frame) and (clause := _locate_missed(failed, frame, line)):
                yield _describe(failed), make_place(frame.f_code, clause.lineno)


def _locate_missed(failed: StepFailed, frame: FrameType, line: int) -> ast.expr | None:
    for names in _list_handlers(frame.f_code, line, frame.f_code.co_filename):
        classes = tuple(cls for name in names for cls in _list_classes(evaluate(name, frame)))
        if not names or isinstance(failed, classes):
            return None
        if any(_covers(cls, failed.type_name) for cls in classes):
            return names[0]
    return None


def _list_classes(named: object) -> list[type[BaseException]]:
    if isinstance(named, tuple):
        return [cls for each in named for cls in _list_classes(each)]
    return [named] if isinstance(named, type) and issubclass(named, BaseException) else []


def _covers(cls: type[BaseException], name: str) -> bool:
    """Return whether the class or a subclass has this name. The log only has the name of the original class."""
    return issubclass(cls, Exception) and (
        cls.__name__ == name or any(_covers(each, name) for each in cls.__subclasses__())
    )


def _describe(failed: StepFailed) -> str:
    return (
        f"this clause misses the {failed.type_name} of step {failed.name}, which arrives as StepFailed: catch "
        f"loom.StepFailed, or write @loom.step(raises=[{failed.type_name}]) if the error needs no retry and no undo"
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
