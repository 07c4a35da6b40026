"""Calls that start executions, children and the next link of a chain."""

from __future__ import annotations

from dataclasses import fields
from typing import Literal

from loom.ids import (
    Chain,
    Credential,
    ExecutionId,
    ExecutionRef,
    Namespace,
    SeenChain,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.writing import PendingWork
from loom.kernel.events import NewEvent
from loom.kernel.heads import Status
from loom.kernel.raw_json import NULL, RawJson
from loom.kernel.records import NewMeta


@lenient_dataclass
class Started:
    execution: ExecutionRef
    chain: Chain
    token: Token
    status: Status
    created: bool


@strict_dataclass
class Start(Call[Started]):
    """Start an execution. Without a `queue` it is in unfenced mode, and workers never get it from `claims`.

    `if_exists`: if the id is taken, `raise` fails with `already-exists`. `return` returns the existing execution, which
    must be of the same workflow. To start a deleted id again, set `recreate` and use a new Idempotency-Key (I5).

    Without a `code_version`, the execution gets the newest version: the one that appeared last among the workers of
    this queue. A version for which no worker has polled for ten minutes only counts if there is no other.

    `types`: notes on the types of the values in `input`. The store only keeps them, with the first event.

    `subject`: whose data the execution holds, such as a customer. Its children and its next links inherit it.
    """

    namespace: Namespace
    execution_id: ExecutionId
    batch_id: str
    workflow: str
    code_version: str | None = None
    queue: str | None = None
    input: RawJson = NULL
    types: RawJson | None = None
    if_exists: Literal["raise", "return"] = "raise"
    recreate: bool = False
    delay_ms: int | None = None
    timeout_ms: int | None = None
    subject: str | None = None
    group: str | None = None
    priority: int | None = None


@strict_dataclass
class StartIfAbsent:
    """The start of a message's receiver or of a claimed execution, if it doesn't exist. A message needs the chain `*`.

    Without a `code_version` it gets the newest one, as with `start`. `recreate`: also start it if the execution with
    this id was deleted, unless the same message or grant secret had started that one. `subject`: whose data the
    execution holds.
    """

    workflow: str
    code_version: str | None = None
    queue: str | None = None
    input: RawJson = NULL
    types: RawJson | None = None
    recreate: bool = False
    delay_ms: int | None = None
    timeout_ms: int | None = None
    subject: str | None = None
    group: str | None = None
    priority: int | None = None


@lenient_dataclass
class ChildStarted:
    """The child under the key. `created` is false if the key already had this child."""

    child: ExecutionRef
    seq: Sequence | None  # of CHILD_STARTED in the parent's log
    created: bool


@strict_dataclass
class StartChild(Call[ChildStarted]):
    """Start a child. Its parent's credential is checked in the same transaction (I30).

    The child's id is derived from its parent and `child_key` (I39). Without a `queue` it gets its parent's.

    If the key already has a child, that child is returned. It must have been started with the same workflow and input,
    and with `exact_version` also with the same `code_version`, otherwise the call fails with `already-exists`. Without
    a `code_version` a new child gets the newest one, as with `start`. `types` aren't compared.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    child_key: str
    workflow: str
    code_version: str | None = None
    queue: str | None = None
    input: RawJson = NULL
    types: RawJson | None = None
    on_parent_close: Literal["terminate", "cancel", "abandon"] = "cancel"
    scope: Literal["run", "chain"] = "chain"
    delay_ms: int | None = None
    timeout_ms: int | None = None
    exact_version: bool = False
    group: str | None = None
    priority: int | None = None


@strict_dataclass
class NewChild:
    """A child to start together with others. Its fields are those of `StartChild`."""

    batch_id: str
    child_key: str
    workflow: str
    code_version: str | None = None
    queue: str | None = None
    input: RawJson = NULL
    types: RawJson | None = None
    on_parent_close: Literal["terminate", "cancel", "abandon"] = "cancel"
    scope: Literal["run", "chain"] = "chain"
    delay_ms: int | None = None
    timeout_ms: int | None = None
    exact_version: bool = False
    group: str | None = None
    priority: int | None = None

    def start_alone(self, namespace: Namespace, execution_id: ExecutionId, credential: Credential) -> StartChild:
        """Return the call that starts only this child. The store recognises it as a retry of the call for several."""
        members = {each.name: getattr(self, each.name) for each in fields(self)}
        return StartChild(namespace=namespace, execution_id=execution_id, credential=credential, **members)


@lenient_dataclass
class ChildrenStarted:
    """One item for each child, in the same order. It is null if this child was not started.

    `pending`: the work that waits for the parent, as after an append. It is only returned to calls with `events`.
    """

    items: tuple[ChildStarted | None, ...]
    pending: PendingWork | None = None


@strict_dataclass
class StartChildren(Call[ChildrenStarted]):
    """Start up to 100 children of one parent, each independently of the others.

    If a child was not started, send `start_child` with its `batch_id` as the Idempotency-Key to get the reason.

    `events`: events of steps or of the application, without positions, to append right before those of the children.
    The call is then all or nothing: unless every child is new and can start, nothing is written, and all items are
    null.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    children: tuple[NewChild, ...]  # each key once
    events: tuple[NewEvent, ...] = ()


@strict_dataclass
class Attach(Call[ChildStarted]):
    """Adopt an existing execution as a child, so that the parent can wait for its outcome.

    The parent's credential is checked in the same transaction (I30). `child_id` and `chain` name the execution to
    attach, which must be in the parent's namespace. If it has ended, its outcome is available at once.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    child_key: str
    child_id: ExecutionId
    chain: SeenChain
    on_parent_close: Literal["terminate", "cancel", "abandon"] = "abandon"
    scope: Literal["run", "chain"] = "chain"


@lenient_dataclass
class Continued:
    """The next link of the chain. Credentials of the ended link are not valid for it."""

    execution: ExecutionRef
    chain: Chain
    link: int
    token: Token


@strict_dataclass
class ContinueAsNew(Call[Continued]):
    """End this link of the chain and start the next one under the same id (I58).

    `workflow` and `code_version`: those of the next link. Without a `workflow` it keeps both. Without a `code_version`
    another workflow gets its newest version. `ignore_outcomes`: keys of children whose outcome is not needed any more.

    Send a credential or an incarnation, never `*`. A retry finds the ended link by it, and would otherwise continue the
    next link as well.

    The next link inherits the meta. With `set_meta`, both get the new one.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    input: RawJson = NULL
    types: RawJson | None = None
    workflow: str | None = None
    code_version: str | None = None
    ignore_outcomes: tuple[str, ...] = ()
    set_meta: NewMeta | None = None
