"""Clauses that miss the error which they are meant for, because the workflow gets another class.

For example, `except ConnectionError` around a step misses a StepFailed, and `except TimeoutError` a MessageTimeout.
"""

from __future__ import annotations

import ast
import traceback
from collections.abc import Iterator
from types import CodeType, FrameType
from typing import NamedTuple

from loom.errors import ChildFailed, ExecutionFailed, MessageTimeout, StepFailed
from loom.kernel.text.tracebacks import Frame
from loom.worker.mistakes.code_caches import cache_by_code
from loom.worker.mistakes.own_code import OwnCode, make_location
from loom.worker.mistakes.sources import evaluate, read_source

_PLAIN_METHODS = ("step", "run_child", "gather", "receive", "receive_many", "request", "approval", "send", "sleep")
"""The methods of `ctx` that run none of the user's code in the workflow function, and raise no TimeoutError."""


class Miss(NamedTuple):
    """A clause that an error has passed. `is_sure`: the clause can't be meant for another error."""

    text: str
    location: Frame
    is_sure: bool


class _Clause(NamedTuple):
    names: list[ast.expr]  # a bare `except` has none
    statement: ast.Try | ast.TryStar | ast.With


def list_missed(error: BaseException, own: OwnCode) -> Iterator[Miss]:
    """Yield each such clause that the error has passed so far."""
    errors = error.exceptions if isinstance(error, BaseExceptionGroup) else (error,)
    for raised in errors:
        for frame, line in traceback.walk_tb(error.__traceback__):
            if own.has(frame) and (missed := _locate_missed(raised, frame, line)):
                yield missed


def _locate_missed(failed: BaseException, frame: FrameType, line: int) -> Miss | None:
    clauses = _list_handlers(frame.f_code, line)
    for clause in clauses:
        if _catches(clause, failed, frame):
            return None
        for cls in _evaluate_classes(clause, frame):
            if reason := _why_missed(failed, cls):
                # If a later clause of the same `try` catches the error, the author has thought of it.
                is_caught = any(_catches(each, failed, frame) for each in clauses if each.statement is clause.statement)
                is_sure = not is_caught and not _may_raise(clause.statement.body, cls, frame)
                return Miss(
                    f"this clause misses {reason}", make_location(frame.f_code, clause.names[0].lineno), is_sure
                )
    return None


def _catches(clause: _Clause, error: BaseException, frame: FrameType) -> bool:
    return not clause.names or isinstance(error, _evaluate_classes(clause, frame))


def _evaluate_classes(clause: _Clause, frame: FrameType) -> tuple[type[BaseException], ...]:
    return tuple(cls for name in clause.names for cls in _list_classes(evaluate(name, frame)))


def _may_raise(body: list[ast.stmt], cls: type[BaseException], frame: FrameType) -> bool:
    """Return whether these statements may raise the class in another way than through a failed step or wait."""
    nodes = [node for statement in body for node in ast.walk(statement)]
    if any(isinstance(node, ast.Raise) for node in nodes):
        return True
    if issubclass(cls, ConnectionError):  # a workflow function makes no connections
        return False
    for node in nodes:
        match node:
            case ast.Call(function) if not _is_of_loom(function, frame):
                return True
            case ast.Await(awaited) if not isinstance(awaited, ast.Call):  # a task may run any code
                return True
            case ast.Subscript() if issubclass(cls, LookupError):
                return True
            case ast.BinOp() if issubclass(cls, ArithmeticError):
                return True
    return False


def _is_of_loom(function: ast.expr, frame: FrameType) -> bool:
    """Return whether a call of this expression only runs a step or a child, or waits."""
    match function:
        case ast.Call(ast.Attribute(step, "options")) | ast.Attribute(step, "options"):
            return _is_of_loom(step, frame)
        case ast.Attribute(owner, method) if method in _PLAIN_METHODS:
            return _is_made_by_loom(evaluate(owner, frame))
    called = evaluate(function, frame)
    return callable(called) and _is_made_by_loom(called)


def _is_made_by_loom(value: object) -> bool:
    return type(value).__module__.startswith("loom.")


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


@cache_by_code
def _list_handlers(code: CodeType, line: int) -> list[_Clause]:
    """Return the clauses around a line, the innermost first."""
    source, found = read_source(code.co_filename), []
    for parent, child in source.walk_outwards(source.locate_statement(line)):
        if isinstance(parent, ast.Try | ast.TryStar) and child in parent.body:
            found += [_Clause(_split(handler.type), parent) for handler in parent.handlers]
        elif isinstance(parent, ast.With):
            calls = (item.context_expr for item in parent.items if isinstance(item.context_expr, ast.Call))
            found += [_Clause(call.args, parent) for call in calls if ast.unparse(call.func).endswith("suppress")]
    return found


def _split(classes: ast.expr | None) -> list[ast.expr]:
    return classes.elts if isinstance(classes, ast.Tuple) else [classes] if classes else []
