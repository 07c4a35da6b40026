"""The worker's invariants. A run checks them before each action that changes its state or the outside world.

A broken invariant is a fault in Loom, so the execution blocks: a failure would run undos on a state that is wrong. The
checks never run in a workflow's task, which could catch the error, or in a replay, which must accept every old log.
"""

from __future__ import annotations

from loom.kernel.model.debts import RUNNING, DebtState
from loom.worker.commands.commands import Command, RunStep
from loom.worker.commands.debts import Debt
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.replay.unwindings import Unwinding


class BrokenInvariant(Exception):
    """The worker was about to break one of its own rules. Users see this name in the reason of the block."""


def require(holds: object, rule: str, command: Command | None = None) -> None:
    """Raise BrokenInvariant unless the rule holds. Unlike `assert`, this also works under `python -O`."""
    if not holds:
        at = f" at {command.label}" if command else ""
        raise BrokenInvariant(
            f'the worker has stopped{at} before breaking the rule "{rule}". This is a fault in Loom: '
            "report it, and resume the execution"
        )


def check_attempt(instance: WorkflowInstance, step: Command, *, has_unwritten: bool, is_running: bool) -> None:
    """Check a step whose function is about to run."""
    require(step.started_seq is not None, "a step's key is in the log before its effect", step)
    require(not has_unwritten, "all events that have led to an effect are in the log", step)
    require(not step.ended, "a step with a recorded end never runs again", step)
    require(not is_running, "a step has one attempt at a time", step)
    require(not step.is_spent, "a step with `once` only begins again after a verdict", step)
    require(step not in instance.blocked_steps, "a blocked step waits for its operator", step)
    debts = instance.debts
    if not (instance.rules.keeps_debts and debts.is_logged and isinstance(step.request, RunStep)):
        return
    if (undone := step.request.undoes) is not None:
        require(debts.by_step[undone].state is DebtState.OWED, "an undo only runs for a result, and once", step)
        require(not debts.is_dismissed(undone), "a dismissed undo never runs", step)
    elif step.request.step.undo is not None:
        require(step.id in debts.book, "a debt is in the log before its effect", step)


def check_result(command: Command) -> None:
    """Check a command whose attempt or end is about to be recorded."""
    require(not command.ended, "a command ends once", command)


def check_repeat(instance: WorkflowInstance, debt: Debt) -> None:
    """Check a step that is about to be repeated for its undo."""
    require(debt.state is DebtState.BEGUN, "only a step in doubt is repeated", debt.step)
    require(not instance.debts.is_final(debt), "a step is only repeated if its undo is due", debt.step)
    require(not debt.step.is_once, "a step with `once` is never repeated unasked", debt.step)


def check_undo(instance: WorkflowInstance, unwinding: Unwinding, debt: Debt) -> None:
    """Check a debt whose undo is about to start."""
    require(instance.debts.state_of(debt) == DebtState.OWED, "only an owed undo starts", debt.step)
    require(not instance.debts.is_final(debt), "a final step is never undone", debt.step)
    require(not unwinding.work, "an undo waits for the work under way", debt.step)


def check_park(instance: WorkflowInstance, *, has_attempts: bool) -> None:
    """Check a run that is about to park."""
    require(not has_attempts, "a park leaves no attempt unrecorded")
    require(not instance.debts.changed, "a park leaves no debt unrecorded")


def check_end(instance: WorkflowInstance, *, has_failed: bool) -> None:
    """Check a run that is about to write its last event."""
    require(instance.done, "a run ends after its function")
    for step in instance.unwindings.awaited:
        require(not step.open, "a run ends after the steps that it awaits", step)
    if instance.debts.is_used:
        unsettled = RUNNING if has_failed else {DebtState.BEGUN}
        states = {debt["state"] for debt in instance.debts.book.values()}
        require(states.isdisjoint(unsettled), "each debt ends as final, undone or listed")
