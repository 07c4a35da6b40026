"""The steps with `once` that an operator must look at: in a rerun, or after the workflow has given them up."""

from __future__ import annotations

from collections import Counter

from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import name_in
from loom.worker.commands.commands import Command
from loom.worker.commands.debts import Debts

UNANSWERED = "the workflow gave it up while it waited for a verdict"


def keep_question(debts: Debts, step: Command, key: str) -> None:
    """List a step that waits for its verdict if a cancel or a timeout ends that wait."""
    step.future.add_done_callback(lambda _: None if step.ended else debts.list_step(step, UNANSWERED, key))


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
