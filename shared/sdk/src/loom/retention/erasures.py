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
    """Something that an erasure hasn't deleted.

    `name`: the item's id, digest or path. `why`: the reason, as a sentence.

    `kind`: the erasure waits for items that are `open`, `needed`, `pinned`, `delayed` or `failed`. The erasure doesn't
    delete items that are `later`, `shared`, `declared` or `unreadable`.
    """

    kind: RemnantKind
    name: str
    why: str


@lenient_dataclass
class Erasure:
    """The receipt of an erasure: what was deleted, what remains and why. A preview shows the expected receipt.

    `id`: the erasure's id, empty in a preview. `subject`: the erased subject. `execution_id`: the erased execution, if
    the request named no subject. `root`: the `root` of that execution's head. `reason`: why the erasure was requested.
    `force`: whether open executions are terminated. `requested_by`: the name of the API key. `requested_at`: the time
    of the request. Executions that were started later aren't erased. `is_repeat`: whether Loom repeated the erasure
    after a restore of the database. The counts then describe the repetition.

    `state`: `preview`, `running`, `waiting` for data that can't be deleted yet, or `done`. `done_at`: when the erasure
    finished.

    `executions`: how many executions were erased in the event store. `archived`: how many copies were erased in the
    archive. `large_values`: how many large values were erased, also in a bucket. `schedules`: how many schedules were
    deleted.

    `remaining`: the number of remnants of each kind. `remnants`: the items that weren't deleted, up to 100 of each
    kind. `beyond_reach`: what no erasure deletes or lists.

    `debt_count`: the number of doubts and owed undos that were erased with their executions. `debts`: up to 100 of the
    erased debts.
    """

    id: str
    namespace: Namespace
    subject: str | None = None
    execution_id: ExecutionId | None = None
    root: Incarnation | None = None
    reason: str | None = None
    force: bool = False
    requested_by: str | None = None
    requested_at: Instant
    is_repeat: bool = False
    state: Literal["preview", "running", "waiting", "done"]
    done_at: Instant | None = None
    executions: int = 0
    archived: int = 0
    large_values: int = 0
    schedules: int = 0
    remaining: dict[str, int] = field(default_factory=dict)
    remnants: tuple[Remnant, ...] = ()
    beyond_reach: tuple[str, ...] = ()
    debt_count: int = 0
    debts: tuple[str, ...] = ()


@strict_dataclass
class Erase(Call[Erasure]):
    """Erase a subject, or an execution with its runs and descendants. Read the receipt to see when that is done.

    `subject`: whose executions and schedules to erase. `execution_id`: instead of a subject, the execution. `reason`:
    a text for the receipt, such as the number of a ticket. `force`: terminate open executions, without their cleanup,
    and erase those that owe undos. `dry_run`: only return a preview. This is the default.
    """

    namespace: Namespace
    subject: str | None = None
    execution_id: ExecutionId | None = None
    reason: str | None = None
    force: bool = False
    dry_run: bool = True
    batch_id: str | None = None


@strict_dataclass
class ReadErasure(Query[Erasure]):
    """Read the receipt of an erasure. `erasure_id`: its `id`."""

    namespace: Namespace
    erasure_id: str


@lenient_dataclass
class Erasures:
    """A list of receipts. `items`: first those that aren't done, and then the newest, all without their `remnants`."""

    items: tuple[Erasure, ...]


@strict_dataclass
class ListErasures(Query[Erasures]):
    """List the erasures of a namespace. `subject`: list only those of this subject."""

    namespace: Namespace
    subject: str | None = None
    limit: int = 100
