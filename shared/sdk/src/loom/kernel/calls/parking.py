"""Calls that park an execution, and those that answer a park, such as a message."""

from __future__ import annotations

from loom.ids import (
    Credential,
    ExecutionId,
    GrantSecret,
    Namespace,
    SeenChain,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.owning import Claimed
from loom.kernel.calls.starting import StartIfAbsent
from loom.kernel.events import NewEvent
from loom.kernel.parks import Wait
from loom.kernel.raw_json import NULL, RawJson
from loom.kernel.records import NewMeta


@lenient_dataclass
class Parked:
    """The park. `answered_seq` is set if it was answered in the same transaction: the sequence of its RESUMED event."""

    park_seq: Sequence
    token: Token
    answered_seq: Sequence | None = None


@strict_dataclass
class Park(Call[Parked]):
    """Suspend the execution until one of `waits` is answered.

    `seen_cancel_seq`: the cancel request that the workflow has seen. An open request that it hasn't seen answers the
    park at once, as does a message that is already in the inbox.

    `events`: events of steps or of the application, without positions, to append right before the park. The store
    writes both or neither.

    `take_outcomes`: if children that have already ended satisfy a wait, answer the park with their outcomes at once.
    Otherwise the supervisor does that a little later.

    `begun`: keys of children to mark as awaited, for groups without `members`. A mark lasts until the outcome is in
    the log, or the execution continues as new.

    `ceased`: keys of children whose mark to remove.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    waits: tuple[Wait, ...]
    seen_cancel_seq: Sequence | None = None
    set_meta: NewMeta | None = None
    events: tuple[NewEvent, ...] = ()
    take_outcomes: bool = False
    begun: tuple[str, ...] = ()
    ceased: tuple[str, ...] = ()


@lenient_dataclass
class Resumed:
    resumed_seq: Sequence
    token: Token


@strict_dataclass
class Resume(Call[Resumed]):
    """Answer the park at `park_seq`. `wait` is the id of the wait, `keys` are those of its ended children (I17).

    Without a `wait` the execution continues although none of its waits is satisfied. Only operators should do this.

    `credential`: the one from `acquire-if-parked`, if you have called it. The token then stays the same.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    park_seq: Sequence
    wait: str | None = None
    keys: tuple[str, ...] = ()
    credential: Credential | None = None
    batch_id: str | None = None


@strict_dataclass
class AcquireIfParked(Call[Claimed]):
    """Acquire a parked execution, to resume it with the credential returned. For engines that append events themselves.

    Fails with `stale` and the current token, if the execution is not parked there or `token` is not current.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    park_seq: Sequence
    token: Token
    grant_secret: GrantSecret
    owner: str
    ttl_ms: int


@lenient_dataclass
class AuditAppended:
    seq: Sequence


@strict_dataclass
class AppendIfUnchanged(Call[AuditAppended]):
    """Append one event of an audit kind, without a credential.

    If you send a `token` or `last_seq`, the call fails with `unchanged-mismatch` unless it is still current.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    kind: str
    payload: RawJson = NULL
    token: Token | None = None
    last_seq: Sequence | None = None
    batch_id: str | None = None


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
