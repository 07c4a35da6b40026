"""The crash explorer: runs a workflow again and again, with a crash before or after one of its writes."""

from __future__ import annotations

import asyncio
import logging
import time
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from random import Random
from typing import Any

from loom.clock import Duration, ms_of
from loom.testing.crash_reports import Crash, Ending, Report
from loom.testing.crash_runs import CrashRun, Plan, Scenario
from loom.worker.process.step_workflows import Work
from loom.worker.registry import Workflow


def explore(
    workflow: Workflow[..., Any],
    /,
    *args: Any,
    kwargs: Mapping[str, Any] | None = None,
    workflows: Sequence[Work] = (),
    scenario: Scenario | None = None,
    decisions: Mapping[str, Any] | None = None,
    reset: Callable[[], Any] | None = None,
    effects: Callable[[], Any] | None = None,
    compare: Callable[[Any], Any] | None = None,
    worker: Mapping[str, Any] | None = None,
    timeout: Duration = 60,
    at: str | None = None,
    check: bool = True,
) -> Report:
    """Crash a workflow before and after each write to the store, and compare the outcomes: `explore(order, "17")`.

    - `args`, `kwargs`: the workflow's arguments. The execution's id is the workflow's name. The caller is `explorer`
    - `workflows`: the children and the steps with a queue, which are crashed, too
    - `scenario`: `async def scenario(env, execution)` runs after each start. The return value is compared
    - `decisions`: the decision for each approval, by key, also in children. Somebody who may decide makes the decision
    - `reset`: called before each run, to reset your mocks
    - `effects`: called after each run. The return value is compared, such as the payments in a mock
    - `compare`: returns the part of the workflow's result to compare
    - `worker`: options of `loom.Worker`, such as `codec`
    - `timeout`: the real time after which no further crash is tried, with a warning. The timeout also limits each run
    - `at`: try only this crash of a report, such as `before 3`, and with the worker's log
    - `check`: False returns the report even if it has differences

    Raises AssertionError with the report if a crash changes the outcome, or if two runs without a crash differ. Raises
    Deadlock if the workflow doesn't end without a crash. A workflow that fails or is cancelled has ended.
    """
    __tracebackhide__ = True  # pytest shows the test's line and the report
    if not isinstance(workflow, Workflow):
        raise TypeError(f"explore needs a function with @loom.workflow, not {workflow!r}: write explore(order, ...)")
    if asyncio._get_running_loop() is not None:
        raise RuntimeError("explore runs event loops of its own: call it in a test with `def`, without local_loom")
    plan = Plan(
        workflow=workflow,
        args=args,
        kwargs=kwargs or {},
        workflows=workflows,
        scenario=scenario,
        decisions=decisions or {},
        reset=reset,
        effects=effects,
        compare=compare,
        timeout_s=ms_of(timeout) / 1000,
        worker=worker or {},
    )
    with nullcontext() if at else _silence_worker():
        report = _try_crashes(plan, at)
    if check and report.differences:
        raise AssertionError(str(report))
    return report


def _try_crashes(plan: Plan, at: str | None) -> Report:
    ends_at = time.monotonic() + plan.timeout_s
    expected, writes = _play_without_crash(plan)
    positions = [f"{side} {nth}" for nth in range(1, writes + 1) for side in ("before", "after")]
    if at is not None and at not in positions:
        raise ValueError(f"there is no crash at {at!r}: choose one from 'before 1' to 'after {writes}'")
    chosen, crashes = (
        [at] if at else Random(0).sample(positions, len(positions)),
        {},
    )  # if time runs out, they are spread
    for tried, position in enumerate(chosen):
        if tried and time.monotonic() > ends_at:
            warnings.warn(f"explore tried only {tried} of {len(chosen)} crashes: raise timeout", stacklevel=3)
            break
        run = CrashRun(plan, position)
        ending = run.play()
        if run.write is not None:  # steps in threads may end in another order, which takes fewer writes
            crashes[position] = Crash(at=position, write=run.write, ending=ending, ran_twice=run.ran_twice)
    in_order = tuple(crashes[position] for position in positions if position in crashes)
    return Report(workflow=plan.workflow.name, expected=expected, crashes=in_order, places=len(positions))


def _play_without_crash(plan: Plan) -> tuple[Ending, int]:
    """Return the ending and the number of writes. Raises AssertionError if a second run ends differently."""
    first, second = CrashRun(plan), CrashRun(plan)
    expected = first.play()
    if lines := list(second.play().list_differences(expected)):
        advice = "reset your mocks with reset=, or leave out what varies with compare="
        raise AssertionError(
            "\n  ".join((f"two runs of {plan.workflow.name} without a crash differ: {advice}", *lines))
        )
    return expected, max(first.writes, second.writes)


@contextmanager
def _silence_worker() -> Iterator[None]:
    """Drop the worker's log records. Each crash would add a warning, which would bury the report."""
    logger = logging.getLogger("loom.worker")
    level = logger.level
    logger.setLevel(logging.CRITICAL)
    try:
        yield
    finally:
        logger.setLevel(level)
