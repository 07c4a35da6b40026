"""Calls that request an erasure and read its receipt."""

from __future__ import annotations

from dataclasses import field
from typing import Literal

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Call, Query

RemnantKind = Literal["open", "needed", "pinned", "delayed", "failed", "later", "shared", "declared", "unreadable"]

AWAITED: frozenset[str] = frozenset({"open", "needed", "pinned", "delayed", "failed"})
"""The kinds of remnants that an erasure deletes as soon as it can."""


@lenient_dataclass
class Remnant:
    """Something that an erasure hasn't deleted."""

    kind: RemnantKind
    """The erasure waits for items that are `open`, `needed`, `pinned`, `delayed` or `failed`.

    The erasure doesn't delete items that are `later`, `shared`, `declared` or `unreadable`.
    """
    name: str
    """The item's id, digest or path."""
    why: str
    """The reason, as a sentence."""


@lenient_dataclass
class Erasure:
    """The receipt of an erasure: what was deleted, what remains and why. A preview shows the expected receipt."""

    id: str
    """The erasure's id, empty in a preview."""
    namespace: Namespace
    subject: str | None = None
    """The erased subject."""
    execution_id: ExecutionId | None = None
    """The erased execution, if the request named no subject."""
    root: Incarnation | None = None
    """The `root` in the head of the erased execution."""
    reason: str | None = None
    """Why the erasure was requested."""
    force: bool = False
    """Whether open executions are terminated."""
    requested_by: str | None = None
    """The name of the API key."""
    requested_at: Instant
    """The time of the request. Executions that were started later aren't erased."""
    is_repeat: bool = False
    """Whether Loom repeated the erasure after a restore of the database. The counts then describe the repetition."""
    state: Literal["preview", "running", "waiting", "done"]
    """`preview`, `running`, `waiting` for data that can't be deleted yet, or `done`."""
    done_at: Instant | None = None
    """When the erasure finished."""
    executions: int = 0
    """How many executions were erased in the event store."""
    archived: int = 0
    """How many copies were erased in the archive."""
    large_values: int = 0
    """How many large values were erased, also in a bucket."""
    schedules: int = 0
    """How many schedules were deleted."""
    remaining: dict[str, int] = field(default_factory=dict)
    """The number of remnants of each kind."""
    remnants: tuple[Remnant, ...] = ()
    """The items that weren't deleted, up to 100 of each kind."""
    beyond_reach: tuple[str, ...] = ()
    """What no erasure deletes or lists."""
    debt_count: int = 0
    """The number of doubts and owed undos that were erased with their executions."""
    debts: tuple[str, ...] = ()
    """Up to 100 of the erased debts."""


@strict_dataclass
class Erase(Call[Erasure]):
    """Erase a subject, or an execution with its runs and descendants. Read the receipt to see when that is done."""

    namespace: Namespace
    subject: str | None = None
    """Whose executions and schedules to erase."""
    execution_id: ExecutionId | None = None
    """Instead of a subject, the execution."""
    reason: str | None = None
    """A text for the receipt, such as the number of a ticket."""
    force: bool = False
    """Terminate open executions, without their cleanup, and erase those that owe undos."""
    dry_run: bool = True
    """Only return a preview. This is the default."""
    batch_id: str | None = None


@strict_dataclass
class ReadErasure(Query[Erasure]):
    """Read the receipt of an erasure."""

    namespace: Namespace
    erasure_id: str
    """The `id` of the erasure."""


@lenient_dataclass
class Erasures:
    """A list of receipts."""

    items: tuple[Erasure, ...]
    """First those that aren't done, and then the newest, all without their `remnants`."""


@strict_dataclass
class ListErasures(Query[Erasures]):
    """List the erasures of a namespace."""

    namespace: Namespace
    subject: str | None = None
    """List only the erasures of this subject."""
    limit: int = 100
