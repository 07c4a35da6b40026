"""Calls that read and set how long ended executions are kept."""

from __future__ import annotations

from dataclasses import field, fields

from loom.ids import Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Call, Query
from loom.kernel.heads import Status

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


@strict_dataclass
class OwnPolicy:
    """A namespace's times by final status: milliseconds, a duration such as `30d`, or null for forever.

    A status that is left out, or is `default`, follows the service's setting, also when that changes later.
    """

    completed: int | str | None = INHERIT
    failed: int | str | None = INHERIT
    cancelled: int | str | None = INHERIT
    continued: int | str | None = INHERIT


@lenient_dataclass
class PolicyTable:
    """All policies. `default` applies to namespaces without their own.

    `inherited`: the statuses for which each namespace follows the default. `warnings`: times of less than a minute.
    """

    default: RetentionPolicy
    namespaces: dict[str, RetentionPolicy]
    inherited: dict[str, tuple[str, ...]] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()


@strict_dataclass
class ReadPolicies(Query[PolicyTable]):
    pass


@strict_dataclass
class WritePolicy(Call[PolicyTable]):
    """Set a namespace's own policy, in place of an earlier one. It inherits what it leaves out from the default."""

    namespace: Namespace
    keep: OwnPolicy


@strict_dataclass
class RemovePolicy(Call[PolicyTable]):
    """Remove a namespace's own policy, so that the default applies again."""

    namespace: Namespace
