"""The step in which a client is called, if any. A step may run again, and so repeat the client's calls."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

RUNNING_STEP: ContextVar[Any] = ContextVar("loom_step", default=None)
"""The `ThisStep` of the running step, or None. Only the worker sets it, whose classes a client can't import."""


def track_start_without_key(workflow: str) -> None:
    """Let the running step warn of a start that its next attempt would repeat."""
    if (step := RUNNING_STEP.get()) is not None:
        step._warn_of_start(workflow)


@contextmanager
def report_wait(execution_id: str) -> Iterator[None]:
    """Let the running step's worker know that this block waits for an execution."""
    step = RUNNING_STEP.get()
    if step is None or step._result_waits is None:
        yield
        return
    step._result_waits.begin(step, execution_id)
    try:
        yield
    finally:
        step._result_waits.end(step, execution_id)
