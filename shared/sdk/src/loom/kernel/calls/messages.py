"""The call that sends a message to an execution."""

from __future__ import annotations

from loom.ids import (
    Credential,
    ExecutionId,
    Namespace,
    SeenChain,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.start import StartIfAbsent
from loom.kernel.model.raw_json import NULL, RawJson


@lenient_dataclass
class Sent:
    inbox_seq: int
    """The position of the message in the inbox. It grows in the order of arrival."""
    resumed: bool
    """True if the message has resumed the execution."""


@strict_dataclass
class Send(Call[Sent]):
    """Send a message to an execution. Resending the same `message_id` has no effect."""

    namespace: Namespace
    execution_id: ExecutionId
    chain: SeenChain
    """The receiver's chain, or `*` for any."""
    message_id: str
    """The id of the message. A message with an id that the receiver already has is ignored."""
    name: str
    """The name by which the workflow receives the message."""
    key: str | None = None
    """A key, for a workflow that receives by name and key."""
    payload: RawJson = NULL
    """The data, any JSON value. It is stored as received."""
    types: RawJson | None = None
    """Notes on the types of the values in `payload`. The store only keeps them, and copies them with it."""
    sender: Credential | None = None
    """The credential of the execution that sends the message, if one does. It is checked in the same transaction (I30).
    """
    start: StartIfAbsent | None = None
    """How to start the receiver if it doesn't exist."""
