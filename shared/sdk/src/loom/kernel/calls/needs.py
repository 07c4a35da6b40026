"""Queries for everything that needs attention, as `loom needs` and the console list it."""

from __future__ import annotations

from loom.ids import ExecutionRef, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.calls.debts import Debt
from loom.kernel.calls.failures import FailureGroup


@lenient_dataclass
class Need:
    """Executions that need the same action from you. `more`: there may be more than `count`.

    `since`: when the first of them began to wait. `oldest`: the few that have waited longest. `workflow` is set if all
    have the same, `queue` if it is paused or has no worker for them.

    `failure`: their error, if the code is `failed`, `timed-out` or `blocked`. `message`: always null, because an
    execution that listens for a message needs no action.

    `schedule`: the name of the first of `count` schedules that need action. `oldest` then has at most the execution
    that holds it up.

    `debt`: the first of the doubts that have the same step and error.

    With the code `failed-items`, `key` is the cause, and `count` is the number of executions that have such items.
    """

    code: str
    text: str
    namespace: Namespace
    workflow: str | None = None
    queue: str | None = None
    message: str | None = None
    key: str | None = None  # of the approval that the first of `oldest` waits for, or the name that a rerun asks about
    schedule: str | None = None
    count: int
    more: bool
    since: Instant
    oldest: tuple[ExecutionRef, ...]
    failure: FailureGroup | None = None
    debt: Debt | None = None


@lenient_dataclass
class PendingGate:
    """A feature gate that is still off after an upgrade. `name`: the gate. `text`: what is at risk meanwhile."""

    name: str
    text: str


@lenient_dataclass
class Needs:
    """Executions that need action. `others` is a sentence about those that continue by themselves.

    `other_failures`: the groups that need no action, because they are children whose parents got the error, or because
    their latest failure is more than three days old. `is_partial`: the store is still finding the causes of some
    failures, which are missing. Ask again. `gates`: the feature gates that you still have to turn on.
    """

    now: Instant
    items: tuple[Need, ...]
    others: str
    other_failures: tuple[FailureGroup, ...] = ()
    is_partial: bool = False
    missing_shards: tuple[str, ...] = ()
    gates: tuple[PendingGate, ...] = ()


@strict_dataclass
class ListNeeds(Query[Needs]):
    """List executions that need action, in all namespaces.

    They have a finding of the audit, are blocked, have failed or timed out, have a hung or failing step or no worker,
    are overdue, wait for an approval, have debts or failed items, or have left messages for a next run.
    Paused queues and schedules in trouble are listed, too, perhaps without executions.
    The call reads a limited number of rows, however many executions there are.
    """

    partial: bool = False


@strict_dataclass
class ListNamespaceNeeds(Query[Needs]):
    """List the executions of one namespace that need action."""

    namespace: Namespace
