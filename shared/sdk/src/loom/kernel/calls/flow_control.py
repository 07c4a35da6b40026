"""Calls that limit the groups of a queue, pause it, and list what waits in it."""

from __future__ import annotations

from loom.ids import ExecutionRef, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query


@lenient_dataclass
class GroupLimit:
    """The limits of a group. A number that is null comes from another limit, or else there is none.

    An operator's number wins over one from code, and then that of the group over that of `*`.
    """

    queue: str
    """The queue in which the limits apply."""
    group: str
    """The group, or `*` for each group of the queue."""
    running: int | None = None
    """How many of the group's executions may have a worker at once."""
    open: int | None = None
    """How many of the group's executions may have begun and not ended, parked ones too.

    A child in its parent's group and queue doesn't count.
    """
    weight: int | None = None
    """How many executions the group gets in each of its turns. The default is 1."""
    total: int | None = None
    """How many executions of the whole queue may have a worker at once. Only with the group `*`."""
    workflow: str | None = None
    """The workflow whose code declares them, or null for an operator's."""
    set_by: str | None = None
    """The operator."""
    set_at: Instant
    """The time when the limits were set, or a worker last declared them."""


@lenient_dataclass
class GroupLimits:
    """Limits of groups."""

    items: tuple[GroupLimit, ...]
    """The limits, ordered by queue and group."""
    cursor: str | None = None


@strict_dataclass
class SetLimit(Call[GroupLimits]):
    """Set limits of a group, as an operator. Numbers that you leave out keep their value. Returns the group's limits.

    A lower limit stops no execution. It holds further ones until enough have ended.
    """

    namespace: Namespace
    queue: str
    """The queue in which the limits apply."""
    group: str
    """The group, or `*` for each group of the queue."""
    running: int | None = None
    """How many of the group's executions may have a worker at once."""
    open: int | None = None
    """How many of the group's executions may have begun and not ended, parked ones too.

    A child in its parent's group and queue doesn't count.
    """
    weight: int | None = None
    """How many executions the group gets in each of its turns. The default is 1."""
    total: int | None = None
    """How many executions of the whole queue may have a worker at once. Only with the group `*`."""


@strict_dataclass
class UnsetLimit(Call[GroupLimits]):
    """Remove an operator's limits of a group, if it has any. Returns those that code declares for the group."""

    namespace: Namespace
    queue: str
    """The queue in which the limits apply."""
    group: str
    """The group, or `*` for each group of the queue."""


@strict_dataclass
class ListLimits(Query[GroupLimits]):
    """List the limits that operators have set, and those that code declares."""

    namespace: Namespace
    queue: str | None = None
    """List only the limits of this queue."""
    cursor: str | None = None
    limit: int = 100


@strict_dataclass
class DeclaredLimit:
    """The limits of a group in the code of a workflow."""

    workflow: str
    """The workflow's name."""
    group: str
    """The group, or `*` for each group of the queue."""
    running: int | None = None
    """How many of the group's executions may have a worker at once."""
    open: int | None = None
    """How many of the group's executions may have begun and not ended, parked ones too.

    A child in its parent's group and queue doesn't count.
    """
    weight: int | None = None
    """How many executions the group gets in each of its turns. The default is 1."""
    total: int | None = None
    """How many executions of the whole queue may have a worker at once. Only with the group `*`."""


@lenient_dataclass
class LimitsDeclared:
    """The response to a declaration, which has no members."""


@strict_dataclass
class DeclareLimits(Call[LimitsDeclared]):
    """Publish the limits in a worker's code. A worker does this when it starts, and then every minute."""

    namespace: Namespace
    queue: str
    """The worker's queue."""
    workflows: tuple[str, ...]
    """The names of all its workflows, also of those without limits."""
    limits: tuple[DeclaredLimit, ...] = ()
    """Up to 1,000 limits of these workflows."""
    is_first: bool = False
    """The worker has just started, so its limits replace those that other workers have declared for these workflows.

    Otherwise they only do if nobody has repeated those for three minutes.
    """


@lenient_dataclass
class QueueState:
    """The state of a queue."""

    namespace: Namespace
    queue: str
    """The queue's name."""
    paused_at: Instant | None = None
    """Since when the queue is paused, or null."""
    paused_by: str | None = None
    """The operator who has paused the queue."""
    total: int | None = None
    """How many of its executions may have a worker at once, or null."""


@strict_dataclass
class PauseQueue(Call[QueueState]):
    """Give workers no further executions of a queue. Those that have a worker go on until they park or end."""

    namespace: Namespace
    queue: str
    """The queue's name. The queue needn't have executions yet."""


@strict_dataclass
class ResumeQueue(Call[QueueState]):
    """End the pause of a queue, if it has one."""

    namespace: Namespace
    queue: str
    """The queue's name."""


@lenient_dataclass
class HeldGroup:
    """A group whose executions wait for its limits."""

    group: str
    """The group, such as a tenant.

    The groups of a queue take turns, and may have limits. Children and next runs inherit it.
    """
    count: int
    """The group's share of the queue's `limited` executions."""
    running: int | None = None
    """The group's limit of running executions, or null."""
    open: int | None = None
    """The group's limit of open executions, or null."""
    is_held_by_total: bool = False
    """The group has a free slot, so only the total of the queue holds these executions."""


@lenient_dataclass
class Backlog:
    """A queue and the number of executions that wait in it for a worker.

    `oldest` has been claimable since `since`. `text` explains why no worker has claimed it.
    """

    namespace: Namespace
    queue: str
    """The name of the queue."""
    waiting: int
    """The number of executions that wait for a worker."""
    more: bool
    """True if more executions may wait than `waiting` counts."""
    oldest: ExecutionRef | None = None
    """The execution that has waited longest."""
    since: Instant | None = None
    """Since when a worker could have claimed the oldest, in milliseconds since 1970."""
    text: str = ""
    """Why no worker has claimed the oldest execution, in words."""
    limited: int = 0
    """The number of further executions that wait for a limit, or for the end of a pause."""
    more_limited: bool = False
    """True if more executions may be held back than `limited` counts."""
    held: tuple[HeldGroup, ...] = ()
    """The ten groups that have most of the `limited` ones, unless the queue is paused."""
    paused_at: Instant | None = None
    """Since when the queue is paused, or null."""
    paused_by: str | None = None
    """The operator who has paused the queue."""
    full_total: int | None = None
    """The total of the queue, if executions only wait because all its slots are taken."""


@lenient_dataclass
class Queues:
    """The queues."""

    now: Instant
    """The store's time, in milliseconds since 1970."""
    items: tuple[Backlog, ...]
    """The queues with running or waiting executions."""
    hint_since: Instant | None
    """When the oldest hint that is still in the outbox was written."""
    missing_shards: tuple[str, ...] = ()
    """The shards that didn't respond, so that the list lacks their namespaces. Only with `partial`."""


@strict_dataclass
class ListQueues(Query[Queues]):
    """List the queues of all namespaces that are paused or have executions, and how long the oldest has waited."""

    partial: bool = False
    """If a shard doesn't respond, return the list without its namespaces, instead of the status 503."""


@lenient_dataclass
class Load:
    """The executions of a queue that need a worker."""

    places: int
    """The sum of `running` and `waiting`."""
    running: int
    """The number of executions that have a worker."""
    waiting: int
    """The number of executions that a worker could claim now, within the limits of their groups."""
    more: bool
    """The count stopped early, at about 10,000 waiting executions or 1,000 groups, so there may be more."""


@strict_dataclass
class ReadLoad(Query[Load]):
    """Count the places that the workers of a queue need, for an autoscaler. An unused queue needs none.

    Executions that are parked or delayed don't count, nor do those that a limit or a pause holds.
    """

    namespace: Namespace
    queue: str
    """The queue's name."""
