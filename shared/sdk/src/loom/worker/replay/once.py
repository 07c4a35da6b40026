"""The steps with `once` that an operator must look at: in a rerun, or after the workflow has given them up.

An operator's *verdict* ends such a question. It can also end the wait of any step for its retry, or for a pause.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

from loom.ids import Instant
from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import is_named, name_in
from loom.kernel.model.events import Event
from loom.worker.commands.commands import StepCommand
from loom.worker.commands.debts import Debts

UNANSWERED = "the workflow gave it up while it waited for a verdict"


def keep_question(debts: Debts, step: StepCommand, key: str) -> None:
    """List a step that waits for its verdict if a cancel or a timeout ends that wait."""
    step.future.add_done_callback(lambda _: None if step.ended else debts.list_step(step, UNANSWERED, key))


def apply_verdict(
    commands: Mapping[str, StepCommand],
    verdicts: dict[StepCommand, p.Verdict],
    event: Event,
    payload: p.ExecutionResumed,
) -> None:
    """Allow another attempt, or add the verdict to those that the run must record."""
    step = commands.get(payload["step"])
    is_for_waiting_step = payload["wait"] is None  # otherwise the park has asked about a step with `once`
    if is_for_waiting_step and payload["verdict"] == "repeat":
        return _repeat_now(commands.values(), payload["step"], event.recorded_at)
    if step is None and payload["verdict"] == "repeat":
        return _trust_keys(commands.values(), payload["step"])
    if step is None or not (step.needs_verdict or is_for_waiting_step):
        return
    if payload["verdict"] == "repeat":
        step.needs_verdict, step.key_used_at = False, None
    else:
        # The effect has happened. So a result that doesn't fit must ask again, and no attempt may follow.
        step.needs_verdict = step.needs_verdict or not step.has_transaction
        verdicts[step] = payload


def _trust_keys(commands: Iterable[StepCommand], name: str) -> None:
    """Allow the next attempt at all steps with this name whose keys may have expired."""
    for step in commands:
        if step.key_used_at is not None and not step.is_once and name_in(step.id) == name:
            step.needs_verdict, step.key_used_at = False, None


def _repeat_now(commands: Iterable[StepCommand], step: str, now: Instant) -> None:
    """End the waits for retries of the step with this id, or of all steps with this name."""
    for command in commands:
        waits_for_retry = command.open and command.delayed_by is None and (command.retry_at or 0) > now
        if waits_for_retry and is_named(command.id, step):
            command.retry_at = now
            command.extra_attempts += 1


class EarlierCalls:
    """The calls that the runs before a rerun have begun. New code may move a call, or change its arguments."""

    def __init__(self, payload: p.ExecutionRerun) -> None:
        self._ids = {id for id, _ in payload["begun"]}
        self._alike = Counter((name_in(id), digest) for id, digest in payload["begun"])

    def take(self, start: p.StepStarted, *, by_id: bool) -> bool:
        """Count this start, and return whether it has an unmatched earlier call's arguments or, if `by_id`, its id."""
        likeness = name_in(start["command"]), start.get("digest", "")
        self._alike[likeness] -= 1
        return self._alike[likeness] >= 0 or (by_id and start["command"] in self._ids)
