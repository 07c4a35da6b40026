"""Queries for the stored data of one execution."""

from __future__ import annotations

from loom.ids import (
    Chain,
    ExecutionId,
    ExecutionRef,
    Incarnation,
    Instant,
    Namespace,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Query
from loom.kernel.calls.pins import Pins
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, InboxMessage, Status
from loom.kernel.model.parks import Edge, Wait
from loom.kernel.model.records import StepReport


@strict_dataclass
class ReadHead(Query[Head]):
    namespace: Namespace
    execution_id: ExecutionId


END = Sequence(2**53 - 1)
"""As the `from_seq` of ReadEvents: only the end of the execution. Greater numbers are not exact in JavaScript."""


@lenient_dataclass
class Log:
    """Events of an execution. If the execution does not exist, there are none and `last_seq` is 0.

    `end`: the terminal event, if you have asked only for that and the execution has ended. `chain`: the execution's
    chain, if you have asked only for the end.
    """

    events: tuple[Event, ...]
    last_seq: Sequence
    incarnation: Incarnation | None = None
    status: Status | None = None
    reports: tuple[StepReport, ...] = ()
    end: Event | None = None
    chain: Chain | None = None


@strict_dataclass
class ReadEvents(Query[Log]):
    """Read up to `limit` events, starting at `from_seq`.

    To wait for the result, send 9007199254740991 as `from_seq`. The response then has no `events`, but the `end`.

    `after_report`: also read what running steps have reported after the report with this number. Begin with 0.

    `wait_ms`: how long the service may wait for something new before it returns an empty list. With the header `Accept:
    text/event-stream` you get a stream instead, with such a response in each message.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
    from_seq: Sequence = Sequence(1)
    after_report: int | None = None
    limit: int = 1000
    wait_ms: int = 0


@lenient_dataclass
class OpenPark:
    """Everything that you need to resume an execution.

    `park_seq` is null if it is not parked. It is also null with `unknown_tail`: then a newer server answered the park
    with an event that this one doesn't know.
    """

    execution: ExecutionRef
    chain: Chain
    status: Status
    token: Token
    last_seq: Sequence
    park_seq: Sequence | None
    unknown_tail: bool
    waits: tuple[Wait, ...]
    wake_at: Instant | None
    edges: tuple[Edge, ...]  # of the children that the waits name; for a group without members, those that decide it


@strict_dataclass
class ReadPark(Query[OpenPark]):
    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"


@lenient_dataclass
class Inbox:
    items: tuple[InboxMessage, ...]


@strict_dataclass
class ReadInbox(Query[Inbox]):
    """Read unread messages, oldest first. `name` and `key` filter them.

    `after`: the `inbox_seq` of the last message that you have.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
    name: str | None = None
    key: str | None = None
    after: int = 0
    limit: int = 100


@lenient_dataclass
class Children:
    items: tuple[Edge, ...]


@strict_dataclass
class ReadChildren(Query[Children]):
    """List the children of an execution, oldest first. `after`: the key of the last child that you have."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
    after: str | None = None
    limit: int = 1000


@lenient_dataclass
class Outcomes:
    """The outcomes that wait for a parent.

    `keys`: those of up to 1,000 children that have ended, sorted.
    """

    keys: tuple[str, ...]


@strict_dataclass
class ReadOutcomes(Query[Outcomes]):
    """List the children that have ended, without those whose outcome is in the log or ignored."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"


@strict_dataclass
class ReadPins(Query[Pins]):
    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
