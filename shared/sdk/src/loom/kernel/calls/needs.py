"""Queries for everything that needs attention, as `loom needs` and the console list it."""

from __future__ import annotations

from loom.ids import ExecutionRef, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.calls.debts import Debt
from loom.kernel.calls.failures import FailureGroup
from loom.kernel.calls.pauses import Pause


@lenient_dataclass
class Need:
    """Executions that need the same action from you.

    `workflow` is set if all have the same, `queue` if it is paused or has no worker for them.

    `oldest` then has at most the execution that delays it.

    With the code `failed-items`, `key` is the cause, and `count` is the number of executions that have such items.
    """

    code: str
    """A stable name of the need, such as `blocked` or `no-worker`."""
    text: str
    """The need in words."""
    namespace: Namespace
    workflow: str | None = None
    """The workflow, if all these executions have the same."""
    queue: str | None = None
    """The queue, if it is paused or has no worker for them."""
    message: str | None = None
    """Always null, because an execution that listens for a message needs no action."""
    key: str | None = None  # of the approval that the first of `oldest` waits for, or the name that a rerun asks about
    """The key that the first of `oldest` waits for."""
    schedule: str | None = None
    """The name of the first of `count` schedules that need action."""
    count: int
    """The number of these executions."""
    more: bool
    """True if there may be more executions than `count`."""
    since: Instant
    """The time when the first execution began to wait."""
    oldest: tuple[ExecutionRef, ...]
    """The few that have waited longest."""
    failure: FailureGroup | None = None
    """The error of these executions, if the code is `failed`, `timed-out` or `blocked`."""
    debt: Debt | None = None
    """The first of the doubts that have the same step and error."""
    pause: Pause | None = None
    """With the code `pause`, the pause. `count` is then the number of executions that it has held."""


@lenient_dataclass
class PendingGate:
    """A feature gate that is still off after an upgrade."""

    name: str
    """The gate."""
    text: str
    """What is at risk meanwhile."""


@lenient_dataclass
class Needs:
    """Executions that need action. `others` is a sentence about those that continue by themselves."""

    now: Instant
    """The store's time, in milliseconds since 1970."""
    items: tuple[Need, ...]
    """Groups of executions that need the same action."""
    others: str
    """A sentence about the executions that continue by themselves."""
    other_failures: tuple[FailureGroup, ...] = ()
    """The groups that need no action, because they are children whose parents got the error, or because their latest
    failure is more than three days old.
    """
    is_partial: bool = False
    """The store is still finding the causes of some failures, which are missing. Ask again."""
    missing_shards: tuple[str, ...] = ()
    """The shards that didn't respond, so that the list lacks their namespaces. Only with `partial`."""
    gates: tuple[PendingGate, ...] = ()
    """The feature gates that you still have to turn on."""


@strict_dataclass
class ListNeeds(Query[Needs]):
    """List executions that need action, in all namespaces.

    They have a finding of the audit, are blocked, have failed or timed out, have a hung or failing step or no worker,
    keep losing their workers, are overdue, wait for an approval, have debts, failed items or a nearly full event log,
    or have left messages for a next run.
    Pauses, paused queues and schedules in trouble are listed, too, perhaps without executions.
    The call reads a limited number of rows, however many executions there are.
    """

    partial: bool = False
    """If a shard doesn't respond, return the list without its namespaces, instead of the status 503."""


@strict_dataclass
class ListNamespaceNeeds(Query[Needs]):
    """List the executions of one namespace that need action."""

    namespace: Namespace
