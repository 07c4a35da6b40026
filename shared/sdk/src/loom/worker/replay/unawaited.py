"""Failures of steps and tasks that the workflow function never sees, because nothing awaits them."""

from __future__ import annotations

from typing import Any

from loom.errors import MessageTimeout
from loom.kernel.text.tracebacks import Frame
from loom.worker.commands.bugs import locate_error, name_error
from loom.worker.mistakes.findings import Findings, Mistake, warn


class UnawaitedFailure(Mistake):
    """Blocks a strict workflow once, before its end. Users see the name of this class."""


def report_unawaited(failed: list[Any], in_waits: list[Any], findings: Findings, *, may_block: bool) -> None:
    """Warn of the futures among `failed` whose error nobody has read. Raises UnawaitedFailure instead with `strict`.

    A function that has got another error may have ignored these errors on purpose, and so may a function that went on
    after a race. `in_waits`: the futures that have failed in a `ctx.wait`.
    """
    unread = [future for future in failed if future._log_traceback]  # asyncio has no public way to this
    errors = {id(future.exception()) for future in unread}  # a task passes on the error of its step
    may_block &= findings.is_strict and not findings.passed and all(id(each.exception()) in errors for each in failed)
    for future in unread:
        if isinstance(error := future.exception(), MessageTimeout) or future.has_lost:
            continue
        if future in in_waits and future.is_unchecked:
            continue
        if future in in_waits:
            text = _describe_hidden(error)
        else:
            text = f"nobody has awaited a call that failed ({name_error(error)}): await the step or its task"
        location = locate_error(error) or findings.own.locate_definition()
        if may_block and not future.is_unchecked:
            raise UnawaitedFailure(f"{text}, or resume to end the run all the same")._at(location)
        warn(text, location)


def report_hidden(hidden: list[tuple[Any, Frame]], findings: Findings) -> None:
    """Report the failed members of a `ctx.wait` that the function has no variable for, and empty the list."""
    while hidden:
        future, location = hidden.pop(0)
        if not isinstance(error := future.exception(), MessageTimeout) and not future.is_unchecked:
            findings.report(Mistake(_describe_hidden(error)), location)


def _describe_hidden(error: BaseException) -> str:
    return (
        f"a call in `ctx.wait` failed ({name_error(error)}), but `ctx.wait` never raises: use `ctx.gather`, or call "
        "`result()` or `exception()` on each finished future"
    )
