"""The age of idempotency keys. A service forgets a key after a day, and then treats a repeat as a new request."""

from __future__ import annotations

from loom.ids import Instant, Token
from loom.kernel.model.debts import CHANGES_MAX, KEY_LIFE_MS, DebtState, doubt_expired, has_expired
from loom.worker.commands.commands import StepCommand
from loom.worker.commands.debts import Debts, may_expire
from loom.worker.event_log import event_factory
from loom.worker.run.owned_execution import OwnedExecution

FORGOTTEN = (
    "an attempt may have had its effect more than 23 hours ago, and the service may have forgotten its idempotency key"
)


class KeyExpired(Exception):
    """Another attempt might repeat the step's effect. Users see this name in the reason of the block."""


def may_be_forgotten(step: StepCommand, now: Instant) -> bool:
    """Return whether the service may have forgotten the key of an earlier attempt, while the step was held up.

    A policy that retries for days is the user's choice. Only a further day without an attempt counts then.
    """
    if step.key_used_at is None or step.repeats_for_undo or not may_expire(step):
        return False
    planned_at = step.retry_at or step.key_used_at
    return has_expired(planned_at if has_expired(step.key_used_at, planned_at) else step.key_used_at, now)


async def ask_before_attempt(owned: OwnedExecution, step: StepCommand) -> None:
    """Block the step until an operator gives a verdict, as for a step with `once`."""
    blocked = event_factory.step_blocked(step, step.attempts, KeyExpired(FORGOTTEN), owned.now())
    await owned.log.record(event_factory.add_to_end(blocked, {"has_expired_key": True}))


async def admit_attempt(owned: OwnedExecution, step: StepCommand) -> bool:
    """Return whether an attempt may begin. If it may double an earlier effect, first record that doubt."""
    debts, own, now = owned.instance.debts, owned.log.credential, owned.now()
    if step.repeats_for_undo and debts.is_too_old(debts.by_step[step.id], now):  # the workers were away
        await owned.log.record(event_factory.add_doubt(event_factory.step_cancelled(step, "its key is too old", now)))
        return False
    since = _locate_unanswered(debts, step, own.token, now)
    if since is not None and has_expired(since, now) and isinstance(step, StepCommand):
        name, key = step.request.step.name, step.make_key(own.execution_id, own.incarnation)
        doubts = [doubt_expired(name, key, period + 1) for period in range((now - since) // KEY_LIFE_MS)]
        if not any(
            debts.book[each["step"]]["state"] == DebtState.DOUBT for each in doubts if each["step"] in debts.book
        ):
            debts.add_listed(doubts[-1])
        if changes := debts.take_changes(CHANGES_MAX):
            await owned.log.record(event_factory.debts_changed(changes))
    return True


def _locate_unanswered(debts: Debts, step: StepCommand, owner: Token, now: Instant) -> Instant | None:
    """Return when the key of an undo, or of a step with an undo, was first used.

    Return None if no earlier attempt can have had an effect, or if the age of the key doesn't matter.
    """
    if not may_expire(step):
        return None
    if undone := debts.by_step.get(step.request.undoes or ""):
        undone.undo_since = undone.undo_since or now
        return undone.undo_since if step.attempts or (step.started_by != owner and not step.delayed_by) else None
    if (debt := debts.by_step.get(step.id)) is None:
        return None
    if debts.is_untried(debt, owner, now):
        debt.since = now
        return None
    return debt.since
