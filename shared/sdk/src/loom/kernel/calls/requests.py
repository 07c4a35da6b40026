"""Calls for requests, which are messages whose sender waits for a reply. An owner replies with an event."""

from __future__ import annotations

from typing import Literal

from loom.ids import ANY, ExecutionId, Namespace, SeenChain, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.raw_json import RawJson


@lenient_dataclass
class Reply:
    """The state of a request."""

    status: Literal["waiting", "received", "replied", "rejected", "withdrawn", "unanswered"]
    """`waiting` in the inbox, or `received` by the workflow.

    The others are final: `replied`, `rejected`, `withdrawn` before the workflow received it, or `unanswered` because
    the run ended without a reply.
    """
    payload: RawJson | None = None
    """The reply, or the reason of a rejection."""
    types: RawJson | None = None
    """Notes on the types of the values in the payload."""

    @property
    def is_final(self) -> bool:
        return self.status not in ("waiting", "received")


@strict_dataclass
class ReadReply(Query[Reply]):
    """Read the reply to a message, or wait for it."""

    namespace: Namespace
    execution_id: ExecutionId
    message_id: str
    """The id with which the message was sent."""
    chain: SeenChain = ANY
    """The incarnation of the first run, which stays the same after `continue_as_new`.

    Where a call allows `*`, any will do.
    """
    wait_ms: int = 0
    """How long the service may wait for something new, in milliseconds. It waits at most 10 seconds."""


@strict_dataclass
class WithdrawMessage(Call[Reply]):
    """Take a message out of the inbox, unless the workflow has received it. The response says which was first.

    It only has the `status`, because reading a reply needs the scope `read`. A withdrawal also counts after the end
    of the execution, so that no rerun delivers the message.
    """

    namespace: Namespace
    execution_id: ExecutionId
    message_id: str
    """The id with which the message was sent."""
    chain: SeenChain = ANY
    """The incarnation of the first run, which stays the same after `continue_as_new`.

    Where a call allows `*`, any will do.
    """
