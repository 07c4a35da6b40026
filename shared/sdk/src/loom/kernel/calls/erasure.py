"""Calls with which retention erases a subject, or one execution with its runs and descendants."""

from __future__ import annotations

from typing import Literal

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.calls.debts import Debt
from loom.kernel.calls.retention import KeptLog, SeenLog
from loom.kernel.model.heads import Head


@lenient_dataclass
class CopyHolder:
    """Another execution that has data of an erased one. `holds`: a `message`, its `result`, or as a fork its `log`."""

    execution_id: ExecutionId
    holds: Literal["message", "result", "log"]


@lenient_dataclass
class Erasable:
    """An execution that an erasure may concern.

    `head`: its head. `began_at`: when its root was started, or null if even the root's tombstone is gone. `pin`: the
    owner and reason of a pin in force. `needed`: why else it can't be deleted, although it has ended. `is_spared`: it
    must not be cancelled, because its parent decides about that, or a cleanup has started it. `digests`: those of its
    large values. `holders`: the executions outside the list that have some of its data. `debts`: its listed
    debts. Due undos keep it unless the erasure is forced.
    """

    head: Head
    began_at: Instant | None = None
    pin: str | None = None
    needed: str | None = None
    is_spared: bool = False
    digests: tuple[str, ...] = ()
    holders: tuple[CopyHolder, ...] = ()
    debts: tuple[Debt, ...] = ()


@lenient_dataclass
class ErasableSchedule:
    """A schedule of a subject.

    `name`: its name. `is_declared`: a worker's code declares it. `digests`: those of the large values in its input.
    """

    name: str
    is_declared: bool
    digests: tuple[str, ...] = ()


@lenient_dataclass
class Erasables:
    """A page of executions, which is shorter if their logs are long.

    `items`: the executions. `schedules`: on the first page, up to 1,000 schedules of the subject. `after`: the number
    to send for the next page, or null if this page is the last.
    """

    items: tuple[Erasable, ...]
    schedules: tuple[ErasableSchedule, ...] = ()
    after: int | None = None


@strict_dataclass
class ListErasable(Query[Erasables]):
    """List the executions of a subject, or the runs and descendants of an id with their tombstones.

    `subject`: whose executions to list. `execution_id`: without a subject, the id. `root`: the `root` of that id's
    head. `requested_at`: when the erasure was requested. Later schedules are left out. `after`: the `after` of the
    previous page.
    """

    namespace: Namespace
    requested_at: Instant
    subject: str | None = None
    execution_id: ExecutionId | None = None
    root: Incarnation | None = None
    after: int = 0
    limit: int = 500


@lenient_dataclass
class ExecutionsErased:
    """The result of erasing executions. `kept`: those that remain."""

    kept: tuple[KeptLog, ...] = ()


@strict_dataclass
class EraseExecutions(Call[ExecutionsErased]):
    """Delete ended executions that nothing pins, and leave no digest or failure in their tombstones.

    `items`: up to 1,000 executions. `tombstones`: up to 1,000 incarnations that were deleted before. `schedules`: the
    names of up to 1,000 schedules to delete. `subject`: the subject that these schedules must have. `requested_at`:
    when the erasure was requested. Later schedules stay, and so do later messages that wait for a next run.
    `force`: also delete executions that owe undos.
    """

    namespace: Namespace
    requested_at: Instant
    items: tuple[SeenLog, ...] = ()
    tombstones: tuple[Incarnation, ...] = ()
    schedules: tuple[str, ...] = ()
    subject: str | None = None
    force: bool | None = None


@lenient_dataclass
class KeptValue:
    """A large value that wasn't deleted. `digest`: its digest.

    `why`: `used` by an execution or a schedule, `stored-again` in the last day, the pointer to an `object`, or to an
    `archived-object`.
    """

    digest: str
    why: Literal["used", "stored-again", "object", "archived-object"]


@lenient_dataclass
class ValuesErased:
    """The result of erasing large values. `kept`: those that remain."""

    kept: tuple[KeptValue, ...] = ()


@strict_dataclass
class EraseValues(Call[ValuesErased]):
    """Delete large values that nothing uses, without waiting for a day.

    `digests`: those of up to 1,000 values. `with_pointers`: also delete pointers, whose objects you have deleted.
    """

    namespace: Namespace
    digests: tuple[str, ...]
    with_pointers: bool = False
