"""Calls that read and set how long ended executions are kept."""

from __future__ import annotations

from dataclasses import field, fields

from loom.ids import ExecutionId, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Call, Query
from loom.kernel.model.heads import Status
from loom.kernel.model.times import UNITS_MS

DAY_MS = 24 * 3600 * 1000
INHERIT = "default"

_MS = {"unit": "ms", "needs_unit": True}  # for the settings, in which a bare 365 would mean milliseconds


@strict_dataclass
class RetentionPolicy:
    """The time to keep executions after they have ended, in milliseconds, by final status. None means forever."""

    completed: int | None = field(default=30 * DAY_MS, metadata=_MS)
    """How long completed executions are kept, in milliseconds. Null means forever."""
    failed: int | None = field(default=90 * DAY_MS, metadata=_MS)
    """How long failed executions are kept, in milliseconds. Null means forever."""
    cancelled: int | None = field(default=30 * DAY_MS, metadata=_MS)
    """How long cancelled executions are kept, in milliseconds. Null means forever."""
    continued: int | None = field(default=30 * DAY_MS, metadata=_MS)
    """How long runs that have continued as new are kept, in milliseconds. Null means forever."""

    def ms_of(self, ending: Status) -> int | None:
        """Return how many milliseconds executions with this final status are kept. None means forever."""
        ms: int | None = getattr(self, ending.value)
        return ms


ENDINGS = tuple(Status(field.name) for field in fields(RetentionPolicy))


def show_time(ms: int | None) -> str:
    """Return a policy's time exactly, as users write it: `30d`, `1h30m` or `forever`."""
    if ms is None:
        return "forever"
    parts = []
    for unit, unit_ms in reversed(UNITS_MS.items()):
        number, ms = divmod(ms, unit_ms)
        parts += [f"{number}{unit}"] if number else []
    return "".join(parts) or "0s"


@strict_dataclass
class OwnPolicy:
    """A policy's own times by final status: milliseconds, a duration such as `30d`, or null for forever.

    A status that is left out, or is `default`, is inherited, also when the wider policy changes later.
    """

    completed: int | str | None = INHERIT
    """How long to keep completed executions."""
    failed: int | str | None = INHERIT
    """How long to keep failed executions."""
    cancelled: int | str | None = INHERIT
    """How long to keep cancelled executions."""
    continued: int | str | None = INHERIT
    """How long to keep runs that have continued as new."""


@lenient_dataclass
class PolicyEffect:
    """The effect of a change on the next sweep, among the executions whose time it shortens."""

    would_delete: int = 0
    """The number of executions that the sweep would delete."""
    pinned: int = 0
    """How many more have expired, but are pinned."""
    is_exact: bool = True
    """False if there are too many executions to check them all.

    Then `would_delete` includes pinned ones, and stops at a million for each workflow and status.
    """


@lenient_dataclass
class PolicyTable:
    """The policies. A workflow's time wins over that of its namespace, and that over the default."""

    default: RetentionPolicy
    """The times of namespaces without their own."""
    namespaces: dict[str, RetentionPolicy]
    """The times of the namespaces that have their own."""
    inherited: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """The statuses for which each namespace follows the default."""
    own_default: dict[str, int | None] = field(default_factory=dict)
    """The times of the default that were set in place of the service's settings."""
    workflows: dict[str, dict[str, dict[str, int | None]]] = field(default_factory=dict)
    """The own times of workflows, by namespace and name."""
    warnings: tuple[str, ...] = ()
    """Times of less than a minute."""
    effect: PolicyEffect | None = None
    """What the change would delete, in the response to a dry run."""


@strict_dataclass
class ReadPolicies(Query[PolicyTable]):
    """Read all policies."""


@strict_dataclass
class ReadNamespacePolicies(Query[PolicyTable]):
    """Read the default, and the policies of one namespace and its workflows."""

    namespace: Namespace


@strict_dataclass
class WritePolicy(Call[PolicyTable]):
    """Set a namespace's own policy, in place of an earlier one. It inherits what it leaves out from the default."""

    namespace: Namespace
    keep: OwnPolicy
    """The times."""
    dry_run: bool = False
    """Change nothing, and count what the change would delete."""


@strict_dataclass
class RemovePolicy(Call[PolicyTable]):
    """Remove a namespace's own policy, so that the default applies again."""

    namespace: Namespace
    dry_run: bool = False
    """Change nothing, and count what the change would delete."""


@strict_dataclass
class WriteWorkflowPolicy(Call[PolicyTable]):
    """Set a workflow's own policy, in place of an earlier one. It inherits what it leaves out from its namespace."""

    namespace: Namespace
    workflow: str
    keep: OwnPolicy
    """The times. Without any, the policy is removed."""
    dry_run: bool = False
    """Change nothing, and count what the change would delete."""


@strict_dataclass
class WriteDefaultPolicy(Call[PolicyTable]):
    """Set the default policy, in place of an earlier one.

    It inherits what it leaves out from the service's settings.
    """

    keep: OwnPolicy
    """The times. Without any, the settings apply again."""
    dry_run: bool = False
    """Change nothing, and count what the change would delete."""


@lenient_dataclass
class Keeping:
    """The time for which an ended execution is kept."""

    rule: str
    """The rule that applies, in words."""
    expires_at: Instant | None = None
    """The time when this rule lets the execution expire, or null for never."""
    pinned: str | None = None
    """Why the execution can't be deleted now, or null."""
    kept_until: Instant | None = None
    """The later of `expires_at` and the ends of its pins, or null if that is never or unknown."""
    text: str
    """The rule and its times as a sentence."""


@strict_dataclass
class ReadKeeping(Query[Keeping]):
    """Explain until when an execution is kept. The call fails with `illegal-transition` if it hasn't ended."""

    namespace: Namespace
    execution_id: ExecutionId
