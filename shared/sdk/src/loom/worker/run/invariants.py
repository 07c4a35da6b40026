"""The worker's invariants. A run checks them before each action that changes its state or the outside world.

A broken invariant is a fault in Loom, so the execution blocks: a failure would run undos on a state that is wrong. The
checks never run in a workflow's task, which could catch the error, or in a replay, which must accept every old log.
"""

from __future__ import annotations

from loom.kernel.model.debts import RUNNING, DebtState
from loom.worker.commands.commands import Command, StepCommand
from loom.worker.commands.debts import Debt
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.replay.unwindings import Unwinding


class BrokenInvariant(Exception):
    """The worker was about to break one of its own rules. Users see this name in the reason of the block."""

    def __init__(self, rule: str, command: Command | None = None) -> None:
        at = f" at {command.label}" if command else ""
        super().__init__(
            f'the worker has stopped{at} before breaking the rule "{rule}". This is a fault in Loom: '
            "report it, and resume the execution"
        )


def check_attempt(instance: WorkflowInstance, step: StepCommand, *, has_unwritten: bool, is_running: bool) -> None:
    """Check a step whose function is about to run."""
    if step.started_seq is None:
        raise BrokenInvariant("a step's key is in the log before its effect", step)
    if has_unwritten:
        raise BrokenInvariant("all events that have led to an effect are in the log", step)
    if step.ended:
        raise BrokenInvariant("a step with a recorded end never runs again", step)
    if is_running:
        raise BrokenInvariant("a step has one attempt at a time", step)
    if step.needs_verdict:
        raise BrokenInvariant("a step with `once` only begins again after a verdict", step)
    debts = instance.debts
    if not debts.is_logged:
        return
    if (undone := step.request.undoes) is not None:
        if debts.by_step[undone].state is not DebtState.OWED:
            raise BrokenInvariant("an undo only runs for a result, and once", step)
        if debts.is_left_to_operator(undone):
            raise BrokenInvariant("a dismissed undo never runs", step)
    elif step.request.step.undo is not None and step.id not in debts.book:
        raise BrokenInvariant("a debt is in the log before its effect", step)


def check_result(command: Command) -> None:
    """Check a command whose attempt or end is about to be recorded."""
    if command.ended:
        raise BrokenInvariant("a command ends once", command)


def check_repeat(instance: WorkflowInstance, debt: Debt) -> None:
    """Check a step that is about to be repeated for its undo."""
    if debt.state is not DebtState.BEGUN:
        raise BrokenInvariant("only a step in doubt is repeated", debt.step)
    if instance.debts.is_final(debt):
        raise BrokenInvariant("a step is only repeated if its undo is due", debt.step)
    if isinstance(debt.step, StepCommand) and debt.step.is_once:
        raise BrokenInvariant("a step with `once` is never repeated unasked", debt.step)


def check_undo(instance: WorkflowInstance, unwinding: Unwinding, debt: Debt) -> None:
    """Check a debt whose undo is about to start."""
    if instance.debts.state_of(debt) != DebtState.OWED:
        raise BrokenInvariant("only an owed undo starts", debt.step)
    if instance.debts.is_final(debt):
        raise BrokenInvariant("a final step is never undone", debt.step)
    if unwinding.work:
        raise BrokenInvariant("an undo waits for the work under way", debt.step)


def check_park(instance: WorkflowInstance, *, has_attempts: bool) -> None:
    """Check a run that is about to park."""
    if has_attempts:
        raise BrokenInvariant("a park leaves no attempt unrecorded")
    if instance.debts.changed:
        raise BrokenInvariant("a park leaves no debt unrecorded")


def check_end(instance: WorkflowInstance, *, has_failed: bool) -> None:
    """Check a run that is about to write its last event."""
    if not instance.done:
        raise BrokenInvariant("a run ends after its function")
    for step in instance.unwindings.awaited:
        if step.open:
            raise BrokenInvariant("a run ends after the steps that it awaits", step)
    if instance.debts.is_used:
        unsettled = RUNNING if has_failed else {DebtState.BEGUN}
        states = {debt["state"] for debt in instance.debts.book.values()}
        if not states.isdisjoint(unsettled):
            raise BrokenInvariant("each debt ends as final, undone or listed")
