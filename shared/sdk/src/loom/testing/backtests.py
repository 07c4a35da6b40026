"""Regression tests from recorded executions: the calls that today's code makes on the recorded inputs and results."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from loom.client.values import Codec
from loom.errors import NonDeterminism, NotReplaySafe, UnsupportedValue
from loom.kernel.model.command_ids import name_in
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.testing.histories import read_history
from loom.testing.virtual_time import leave_running_loop
from loom.worker.commands.bugs import locate_bug
from loom.worker.commands.commands import Command
from loom.worker.commands.snapshots import Snapshot
from loom.worker.earlier.instances import make_instance
from loom.worker.mistakes.findings import warn
from loom.worker.registry import Workflow, order_naturally, register
from loom.worker.replay.calls import feed_events
from loom.worker.replay.differences import Comparison, Difference
from loom.worker.replay.frames import Frames


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A call that the workflow function has made: `assert call.arguments["cents"] == 1194`.

    `name`: that of a step or child, or else with a verb, as in `undo refund` and `send paid`. `arguments`: by the names
    of their parameters, and as they were at the call. A child has its arguments in `input`.
    """

    name: str
    arguments: dict[str, Any]


def backtest(path: str | os.PathLike[str], *workflows: Workflow[..., Any], codec: Codec | None = None) -> list[Call]:
    """Run today's code on a recorded execution's input, messages and results, and return the calls in their order.

        [charge] = [call for call in backtest("order-17.json", order) if call.name == "charge"]
        assert charge.arguments["cents"] == 1194

    Record the log with `loom show ID --all --json > order-17.json`. No step runs. The code takes the new branch of each
    patch, in the highest version among `workflows`. `codec`: the codec of your workers. A child's code doesn't run:
    the child has an event log of its own.

    Arguments and the result may differ from the recording. Raises AssertionError if the code adds or leaves out a call,
    or raises a new exception, because the recording has no results for what would follow. Raises ValueError as `replay`
    does.
    """
    head, events = read_history(Path(path), codec)
    versions = [each for each in register(workflows).values() if each.name == head.workflow]
    if not versions:
        raise ValueError(f"{path} is an event log of {head.workflow}: pass this workflow")
    workflow = max(versions, key=lambda each: order_naturally(each.key))
    with leave_running_loop():
        calls, difference, raised = _follow(workflow, head, events)
    if difference is not None:
        location = f", at {difference.place}" if difference.place else ""
        raise AssertionError(f"on {path}, the code {difference.change}{location}") from raised
    if not head.ended and head.display_status != "blocked":
        warn(f"{path} was recorded before its execution ended, so `backtest` lacks the calls after its wait")
    return calls


def _follow(
    workflow: Workflow[..., Any], head: Head, events: tuple[Event, ...]
) -> tuple[list[Call], Difference | None, BaseException | None]:
    """Return the calls, the first difference that isn't only of values, and any exception that has ended the code."""
    calls: list[Call] = []

    def track_call(command: Command, arguments: dict[str, Any]) -> None:
        copies = Snapshot((), arguments, shared=None).kwargs  # the function may change its objects later
        calls.append(Call(name=name_in(command.id), arguments=dict(copies)))

    instance = make_instance(workflow, head)
    instance.watch_for_mistakes()
    comparison = Comparison(instance, Frames(instance), head, None, on_call=track_call)
    stopped_by: BaseException | None = None
    try:
        try:
            feed_events(instance, events, comparison.apply)
        except (NonDeterminism, NotReplaySafe, UnsupportedValue) as error:
            stopped_by = error
        differences = [each for each in comparison.conclude(stopped_by) if not each.is_of_values]
        outcome = instance.outcome if instance.done else None
        if not head.ended and (bug := locate_bug(outcome)):
            # An open log has no end to compare with, and a blocked one would pass with its bug.
            differences.append(Difference(f"would raise {type(bug).__name__}"))
    finally:
        instance.close()
    raised = outcome if isinstance(outcome, Exception) else stopped_by
    return calls, next(iter(differences), None), raised
