"""Calls that read and set how long ended executions are kept."""

from __future__ import annotations

from dataclasses import field, fields

from loom.ids import ExecutionId, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Call, Query
from loom.kernel.model.heads import Status
from loom.kernel.model.times import UNITS_MS

DAY_MS = 24 * 3600 * 1000
INHERIT = "default"

_MS = {"unit": "ms"}  # so that the settings accept units


@strict_dataclass
class RetentionPolicy:
    """The time to keep executions after they have ended, in milliseconds, by final status. None means forever."""

    completed: int | None = field(default=30 * DAY_MS, metadata=_MS)
    failed: int | None = field(default=90 * DAY_MS, metadata=_MS)
    cancelled: int | None = field(default=30 * DAY_MS, metadata=_MS)
    continued: int | None = field(default=30 * DAY_MS, metadata=_MS)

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
    failed: int | str | None = INHERIT
    cancelled: int | str | None = INHERIT
    continued: int | str | None = INHERIT


@lenient_dataclass
class PolicyEffect:
    """The effect of a change on the next sweep, among the executions whose time it shortens.

    `would_delete`: how many it would delete. `pinned`: how many more have expired, but are pinned. `is_exact`: false if
    there are too many to check them all. Then `would_delete` includes pinned ones, and stops at a million for each
    workflow and status.
    """

    would_delete: int = 0
    pinned: int = 0
    is_exact: bool = True


@lenient_dataclass
class PolicyTable:
    """The policies. A workflow's time wins over that of its namespace, and that over the default.

    `default`: the times of namespaces without their own. `namespaces`: the times of those with their own. `inherited`:
    the statuses for which each namespace follows the default. `own_default`: the times of the default that were set in
    place of the service's settings. `workflows`: the own times of workflows, by namespace and name. `warnings`: times
    of less than a minute. `effect`: what the change would delete, in the response to a dry run.
    """

    default: RetentionPolicy
    namespaces: dict[str, RetentionPolicy]
    inherited: dict[str, tuple[str, ...]] = field(default_factory=dict)
    own_default: dict[str, int | None] = field(default_factory=dict)
    workflows: dict[str, dict[str, dict[str, int | None]]] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    effect: PolicyEffect | None = None


@strict_dataclass
class ReadPolicies(Query[PolicyTable]):
    """Read all policies."""


@strict_dataclass
class ReadNamespacePolicies(Query[PolicyTable]):
    """Read the default, and the policies of one namespace and its workflows."""

    namespace: Namespace


@strict_dataclass
class WritePolicy(Call[PolicyTable]):
    """Set a namespace's own policy, in place of an earlier one. It inherits what it leaves out from the default.

    `keep`: the times. `dry_run`: change nothing, and count what the change would delete.
    """

    namespace: Namespace
    keep: OwnPolicy
    dry_run: bool = False


@strict_dataclass
class RemovePolicy(Call[PolicyTable]):
    """Remove a namespace's own policy, so that the default applies again.

    `dry_run`: change nothing, and count what the change would delete.
    """

    namespace: Namespace
    dry_run: bool = False


@strict_dataclass
class WriteWorkflowPolicy(Call[PolicyTable]):
    """Set a workflow's own policy, in place of an earlier one. It inherits what it leaves out from its namespace.

    `keep`: the times. Without any, the policy is removed. `dry_run`: change nothing, and count what the change would
    delete.
    """

    namespace: Namespace
    workflow: str
    keep: OwnPolicy
    dry_run: bool = False


@strict_dataclass
class WriteDefaultPolicy(Call[PolicyTable]):
    """Set the default policy, in place of an earlier one. It inherits what it leaves out from the service's settings.

    `keep`: the times. Without any, the settings apply again. `dry_run`: change nothing, and count what the change would
    delete.
    """

    keep: OwnPolicy
    dry_run: bool = False


@lenient_dataclass
class Keeping:
    """The time for which an ended execution is kept.

    `rule`: the rule that applies, in words. `expires_at`: when this rule lets it go, or null for never. `pinned`: why
    it can't be deleted now, or null. `kept_until`: the later of `expires_at` and the ends of its pins, or null if that
    is never or unknown. `text`: all this as a sentence.
    """

    rule: str
    expires_at: Instant | None = None
    pinned: str | None = None
    kept_until: Instant | None = None
    text: str


@strict_dataclass
class ReadKeeping(Query[Keeping]):
    """Explain until when an execution is kept. The call fails with `illegal-transition` if it hasn't ended."""

    namespace: Namespace
    execution_id: ExecutionId
