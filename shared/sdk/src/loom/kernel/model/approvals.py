"""Approvals: questions to people, which the store keeps beside the log so that it can check decisions alone."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import field
from typing import Literal

from loom.ids import Chain, ExecutionId, Incarnation, Instant, Namespace, lenient_dataclass
from loom.kernel.model.parks import Message, MessageWait, Wait
from loom.kernel.model.raw_json import RawJson

DECISION = ""
"""The name of the message that carries a decision. Nobody can send an empty name, so nobody can forge one (I65)."""

ApprovalStatus = Literal["open", "decided", "timed-out", "withdrawn", "ended"]


@lenient_dataclass
class Approval:
    """A decision that a workflow has asked people for.

    `key`: the name of the approval, which no other one in the chain has. `show`: what the workflow shows to those who
    decide. `schema`: the JSON Schema of the decision. `by`: the names of the keys or tokens that may decide, or none if
    all with the scope `decide` may. `problem`: why the workflow refused an earlier decision and asks again.

    `status`: `open`, `decided`, `timed-out`, `withdrawn` by the workflow, or `ended` with its run. `requested_at`: when
    the workflow asked. `expires_at`: when it stops waiting. `closed_at`: when the approval stopped being open.
    `decision`: the value that was decided. `decided_by`: the name of the caller who decided, if it is known.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: Incarnation
    chain: Chain
    workflow: str
    key: str
    show: RawJson
    schema: RawJson
    by: tuple[str, ...] = ()
    problem: str | None = None
    status: ApprovalStatus = "open"
    requested_at: Instant
    expires_at: Instant | None = None
    closed_at: Instant | None = None
    decision: RawJson | None = None
    decided_by: str | None = None
    head: int = field(default=0, compare=False, metadata={"hidden": True})  # the `row_id` of the run that asked
    number: int = field(default=0, compare=False, metadata={"hidden": True})  # orders all approvals; set by the store
    batch_id: str | None = field(default=None, compare=False, metadata={"hidden": True})  # of the decision

    def is_open(self, now: Instant) -> bool:
        """Return whether people can decide it. They can't after its timeout, even if no worker has noticed that."""
        return self.status == "open" and (self.expires_at is None or self.expires_at > now)


def list_wanted(waits: Iterable[Wait]) -> list[Message]:
    """Return the messages that these waits are for, without decisions."""
    return [wait.message for wait in waits if isinstance(wait, MessageWait) and wait.message.name != DECISION]
