"""The calls that choose the version of starts by name, and move executions to another version."""

from __future__ import annotations

from typing import Literal

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query


@lenient_dataclass
class Migrated:
    """The response to a move to another version."""

    seq: Sequence
    """The sequence of the EXECUTION_MIGRATED."""


@strict_dataclass
class Migrate(Call[Migrated]):
    """Move an open execution to another version of its workflow. Only workers with that version claim it afterwards.

    The store can't check that the new code fits the event log, so replay the log first.
    """

    namespace: Namespace
    execution_id: ExecutionId
    batch_id: str | None = None
    incarnation: Incarnation
    last_seq: Sequence
    """The last event that you have replayed.

    The call fails with `unchanged-mismatch` if the log has grown since, and with `lease-held` while a worker runs the
    execution.
    """
    code_version: str
    """The new version."""


@lenient_dataclass
class Rollout:
    """The versions that starts by name get, for one workflow and queue."""

    current: str
    """The version of all starts outside the share."""
    candidate: str | None = None
    """The version that gets a share, or null."""
    percent: int = 0
    """The candidate's share of the starts."""
    previous: str | None = None
    """The version that a rollback returns to, or null."""
    chosen_at: Instant | None = None
    """When an operator has made this choice, in milliseconds since 1970.

    Without a choice the time is null, and the newest version is current.
    """
    chosen_by: str | None = None
    """The operator who has made the choice."""

    @property
    def is_chosen(self) -> bool:
        return self.chosen_at is not None

    def percent_of(self, version: str) -> int:
        """Return the version's share of the starts."""
        return {self.current: 100 - self.percent, self.candidate: self.percent}.get(version, 0)


@strict_dataclass
class SetRollout(Call[Rollout]):
    """Give the starts without a version to one version, or a share of these starts."""

    namespace: Namespace
    queue: str
    workflow: str
    code_version: str
    """The version that gets the starts."""
    percent: int = 100
    """The version's share, which is drawn from the ids of executions. With 100 the version becomes current."""
    force: bool = False
    """Accept a version without workers, which otherwise fails with `unknown-workflow`."""


@strict_dataclass
class RollBack(Call[Rollout]):
    """End a share, or make the previous version current again. A second rollback changes nothing.

    Without an earlier choice, the call withdraws the version that appeared last.
    """

    namespace: Namespace
    queue: str
    workflow: str
    force: bool = False
    """Accept a version without workers, which otherwise fails with `unknown-workflow`."""


@lenient_dataclass
class RolloutUnset:
    """The response to the removal of a choice, which has no members."""


@strict_dataclass
class UnsetRollout(Call[RolloutUnset]):
    """Remove an operator's choice, so that starts without a version get the newest version again."""

    namespace: Namespace
    queue: str
    workflow: str


@lenient_dataclass
class VersionUse:
    """One version in a rollout."""

    code_version: str
    """The version."""
    percent: int
    """The version's share of the starts by name."""
    workers: int
    """The number of the version's workers."""
    counts: dict[str, int]
    """The version's executions that are `open`, `pending`, `blocked`, `failed` and `completed`.

    The first number includes the next two.
    """
    needed: str | None
    """Why the version can't be retired, or null if it can."""


@lenient_dataclass
class PinnedStarts:
    """Starts of the last hour whose callers keep their own version under the present choice."""

    code_version: str
    """The version that the callers have kept."""
    count: int
    """The number of starts, among a version's newest 1,000 of each status."""
    reason: str
    """The cause, in words."""
    last_ms: int
    """The time since the last start."""


@lenient_dataclass
class ShownRollout:
    """A rollout with its versions."""

    rollout: Rollout
    """The versions that starts get."""
    items: tuple[VersionUse, ...]
    """The versions that have starts, workers or executions."""
    more: tuple[str, ...]
    """The counts that may be too low, because the workflow has more executions than the call reads."""
    pinned: tuple[PinnedStarts, ...] = ()
    """The recent starts that the rollout doesn't govern."""


@strict_dataclass
class ReadRollout(Query[ShownRollout]):
    """Read the shares, workers and executions of a workflow's versions. Counts the newest 10,000 of each status."""

    namespace: Namespace
    queue: str
    workflow: str
    thorough: bool = False
    """Count up to a million of each open status instead."""


Stay = Literal["begun", "pinned", "expiring", "held", "unfit"]


@lenient_dataclass
class RolloutFollowed:
    """The outcome of a move."""

    code_version: str
    """The execution's version after the call."""
    stays: Stay | None = None
    """Null if that version gets starts.

    Otherwise the execution has `begun`, its start has `pinned` the version, it is `expiring` by the `start_within` of
    its schedule, it is `held` by a worker's lease, or its arguments may be `unfit` for the current version.
    """


@strict_dataclass
class FollowRollout(Call[RolloutFollowed]):
    """Move a start that hasn't begun to the current version, if its own version gets no starts.

    The start must be by name, or have `follows_rollout` and the same schemas as the current version.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: Incarnation
    force: bool = False
    """Move the execution even if its arguments may not fit."""
