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
    resumed: bool


@strict_dataclass
class Send(Call[Sent]):
    """Send a message to an execution. Resending the same `message_id` has no effect.

    `chain`: the receiver's chain, or `*` for any. `start`: how to start the receiver if it doesn't exist. `sender`: the
    credential of the execution that sends the message, if one does. It is checked in the same transaction (I30).

    `types`: notes on the types of the values in `payload`. The store only keeps them, and copies them with it.
    """

    namespace: Namespace
    execution_id: ExecutionId
    chain: SeenChain
    message_id: str
    name: str
    key: str | None = None
    payload: RawJson = NULL
    types: RawJson | None = None
    sender: Credential | None = None
    start: StartIfAbsent | None = None
