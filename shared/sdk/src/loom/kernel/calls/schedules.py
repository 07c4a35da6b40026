"""Calls about schedules, which start a workflow at the times of a cron expression or of an interval."""

from __future__ import annotations

from typing import Literal

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.calls.start import Started, StartIfAbsent

Overlap = Literal["skip", "wait", "cancel", "allow"]
CatchUp = Literal["latest", "all", "none"]

DECLARATIONS_MAX = 100  # in one call
BACKFILL_MAX = 10_000  # times
START_WITHIN_MIN_MS = 1_000


class OfSchedules:
    """A call or row about schedules. Its `name` has the form of a schedule's, and a call that writes locks that one."""

    __slots__ = ()


@strict_dataclass
class Timing:
    """The times of a schedule, and its policies. It has either `cron` or `every_ms`."""

    cron: str | None = None
    """A cron expression of five fields, such as `0 6 * * MON-FRI`."""
    zone: str | None = None
    """The time zone of the expression, such as `Europe/Berlin`, by default UTC."""
    every_ms: int | None = None
    """An interval of whole seconds. Its multiples since 1970 are due."""
    spread_ms: int = 0
    """Delay each start by a fixed part of this, which follows from the schedule's name."""
    overlap: Overlap = "skip"
    """The policy for a time that comes before the last execution has ended."""
    catch_up: CatchUp = "latest"
    """Which of the times start that were missed, for example in an outage."""


@lenient_dataclass
class ScheduleState(OfSchedules):
    """The stored state of a schedule. Times are milliseconds since 1970."""

    namespace: Namespace
    name: str
    """The schedule's name."""
    incarnation: Incarnation
    """A random number that tells it from earlier schedules with this name."""
    revision: int = 0
    """Grows with each change and each firing."""
    timing: Timing
    """The schedule's times and policies."""
    start: StartIfAbsent
    """The workflow and its options. Only `read_schedule` returns the input."""
    created_at: Instant
    """When the schedule was first set."""
    changed_by: str | None = None
    """The operator who last set, paused or resumed the schedule."""
    paused: bool = False
    """True if the schedule's times pass without a start."""
    note: str | None = None
    """Why the schedule was paused."""
    fault: str | None = None
    """The error that has paused the schedule."""
    next_at: Instant | None = None
    """The first time that has no firing yet, without the spread."""
    look_at: Instant | None = None
    """The time when the timers service has to look at the schedule."""
    decided_at: Instant
    """The store's clock at the last change."""
    last_firing: int = 0
    """The number of the newest firing."""
    last_id: ExecutionId | None = None
    """The execution with which the next one must not overlap."""
    last_is_backfill: bool = False
    """True if a backfill has started the execution `last_id`."""
    held_since: Instant | None = None
    """Since when a time waits for the end of the execution `last_id`."""
    skips: int = 0
    """How many times in a row were skipped."""
    catching_up_until: Instant | None = None
    """The times up to this one were missed, and start one after the other."""
    backfill_at: Instant | None = None
    """The next time of the backfill, if one is under way."""
    backfill_since: Instant | None = None
    """The first time of the backfill."""
    backfill_until: Instant | None = None
    """The last time of the backfill."""
    backfill_at_once: bool = False
    """True if the backfill ignores `overlap`."""
    declared_since: Instant | None = None
    """The start of the newest worker that declares the schedule."""
    declared_until: Instant | None = None
    """The time when the schedule's declaration expires. Both are null if the schedule was set by hand."""
    start_within_ms: int | None = None
    """The longest wait for a worker, after which a time is dropped."""
    next_offset_s: int | None = None
    """The zone's offset at `next_at` when that was chosen, which shows whether its rules have changed."""
    yielded_id: ExecutionId | None = None
    """An execution of a backfill that hadn't begun when a time came, and now waits for the end of `last_id`."""
    overlapped_ids: tuple[ExecutionId, ...] = ()
    """The executions beside which a run was forced. The next one must not overlap these either."""
    start_at: Instant | None = None
    """The schedule has no times before this one."""
    end_at: Instant | None = None
    """The schedule has no times after this one."""


@lenient_dataclass
class Firing:
    """The fate of one time of a schedule, or of several missed ones.

    In a missed time, `found` may be the reason: `paused`, `redefined`, or `expired` for the limit `start_within_ms`.
    """

    number: int
    """Counts the firings of the schedule."""
    time: Instant
    """The scheduled time."""
    last_time: Instant | None = None
    """The last of the missed times."""
    at: Instant
    """When this was decided."""
    cause: str
    """`schedule`, `backfill`, or `run` for a start by hand."""
    outcome: str
    """`started`, `skipped` because of an overlap, `missed`, or `exists` if the time had started before."""
    execution_id: ExecutionId | None = None
    """The execution of this time, or the one because of which it was skipped."""
    found: str | None = None
    """The status of that execution at the time, unless this firing started it."""
    status: str | None = None
    """The status now of this time's own execution."""
    text: str = ""
    """The firing in words."""


@lenient_dataclass
class ScheduleTrouble:
    """The reason why a schedule needs action."""

    code: str
    """`schedule-faulty`, `schedule-ahead`, `schedule-late`, `schedule-held` or `schedule-undeclared`."""
    text: str
    """The reason in words, without its subject."""
    since: Instant
    """When the trouble began."""


@lenient_dataclass
class ShownSchedule:
    """A schedule for people."""

    now: Instant
    """The store's clock."""
    schedule: ScheduleState
    """The schedule's stored state."""
    when: str
    """The schedule's times in words."""
    status: str
    """`active`, `paused`, or `ended` if no time is left up to its `end_at`."""
    upcoming: tuple[Instant, ...]
    """The schedule's next five start times, with the spread. A list has only one."""
    last_status: str | None = None
    """The status of the execution `last_id`."""
    trouble: ScheduleTrouble | None = None
    """Why the schedule needs action, or null."""


@strict_dataclass
class SetSchedule(OfSchedules, Call[ShownSchedule]):
    """Create a schedule, or replace its definition. A pause and the firings stay. Repeating the call changes nothing.

    Workers can't replace a schedule that was set with this call.
    """

    namespace: Namespace
    name: str
    """The schedule's name."""
    timing: Timing
    """The schedule's times and policies."""
    start: StartIfAbsent
    """The workflow, its input and its options."""
    start_within_ms: int | None = None
    """Drop a time that has no worker so long after it was due."""
    start_at: Instant | None = None
    """Leave out the times before this one."""
    end_at: Instant | None = None
    """Leave out the times after this one."""


@strict_dataclass
class DeclaredSchedule(OfSchedules):
    """A schedule in the code of a worker."""

    name: str
    """The schedule's name."""
    timing: Timing
    """The schedule's times and policies."""
    start: StartIfAbsent
    """The workflow and its options. Its `code_version` is the worker's. Executions get the current version."""
    start_within_ms: int | None = None
    """Drop a time that has no worker so long after it was due."""
    start_at: Instant | None = None
    """Leave out the times before this one."""
    end_at: Instant | None = None
    """Leave out the times after this one."""


@lenient_dataclass
class SchedulesDeclared:
    """The response to declarations."""

    overruled: tuple[str, ...]
    """The names whose schedules were set differently by hand."""


@strict_dataclass
class DeclareSchedules(OfSchedules, Call[SchedulesDeclared]):
    """Declare the schedules in a worker's code. Workers repeat this every minute.

    If workers disagree, the current version of the workflow wins, and among its workers the one that started last.
    """

    namespace: Namespace
    items: tuple[DeclaredSchedule, ...]
    """Up to 100 schedules."""
    running_ms: int = 0
    """How long the worker has been running."""
    valid_ms: int = 300_000
    """The time after which the declarations expire unless they are repeated."""


@strict_dataclass
class PauseSchedule(OfSchedules, Call[ShownSchedule]):
    """Let the times of a schedule pass without a start. Running executions and a backfill go on."""

    namespace: Namespace
    name: str
    """The schedule's name."""
    reason: str | None = None
    """A note for other operators."""


@strict_dataclass
class ResumeSchedule(OfSchedules, Call[ShownSchedule]):
    """Continue a paused schedule with its first time from now on. Do the same for one that is ahead of the clock."""

    namespace: Namespace
    name: str
    """The schedule's name."""


@lenient_dataclass
class ScheduleDeleted:
    """The response to the deletion of a schedule."""

    existed: bool
    """True if a schedule had this name."""


@strict_dataclass
class DeleteSchedule(OfSchedules, Call[ScheduleDeleted]):
    """Delete a schedule and its firings, if it exists. Its executions go on."""

    namespace: Namespace
    name: str
    """The schedule's name."""


@strict_dataclass
class RunSchedule(OfSchedules, Call[Started]):
    """Start the schedule's workflow now, also if the schedule is paused or has ended. Its times don't change."""

    namespace: Namespace
    name: str
    """The schedule's name."""
    force: bool = False
    """Start it although the last execution hasn't ended and `overlap` isn't `allow`."""
    batch_id: str | None = None


@strict_dataclass
class BackfillSchedule(OfSchedules, Call[ShownSchedule]):
    """Start up to 10,000 past times with a low priority, except those that have an execution.

    The times stay within the schedule's `start_at` and `end_at`.
    """

    namespace: Namespace
    name: str
    """The schedule's name."""
    since: str
    """Dates or times in ISO 8601, which are both included. Without an offset they are in the schedule's zone."""
    until: str
    """Dates or times in ISO 8601, which are both included. Without an offset they are in the schedule's zone."""
    at_once: bool = False
    """Don't wait for each execution to end, whatever `overlap` is."""


@strict_dataclass
class StopBackfill(OfSchedules, Call[ShownSchedule]):
    """Start no further times of the backfill. Its executions go on."""

    namespace: Namespace
    name: str
    """The schedule's name."""


@strict_dataclass
class ReadSchedule(OfSchedules, Query[ShownSchedule]):
    """Read a schedule with its input and its next five times."""

    namespace: Namespace
    name: str
    """The schedule's name."""


@lenient_dataclass
class Firings:
    """A page of firings."""

    now: Instant
    """The store's clock."""
    items: tuple[Firing, ...]
    """The firings, newest first."""
    cursor: str | None


@strict_dataclass
class ListFirings(OfSchedules, Query[Firings]):
    """List what became of the last times of a schedule. The store keeps 1,000 firings."""

    namespace: Namespace
    name: str
    """The schedule's name."""
    cursor: str | None = None
    limit: int = 20


@lenient_dataclass
class Schedules:
    """A page of schedules."""

    items: tuple[ShownSchedule, ...]
    """The schedules, by name."""
    after: str | None
    """Pass this for the next page, if there is one."""


@strict_dataclass
class ListSchedules(OfSchedules, Query[Schedules]):
    """List the schedules of a namespace."""

    namespace: Namespace
    prefix: str | None = None
    """List only the schedules whose names begin with this text."""
    after: str | None = None
    """Begin after this name."""
    limit: int = 100


@lenient_dataclass
class DueSchedules:
    """The schedules to fire."""

    now: Instant
    """The store's clock."""
    items: tuple[ScheduleState, ...]
    """The schedules whose `look_at` has come, the earliest first."""
    look_at: Instant | None
    """The `look_at` of the first schedule that isn't listed, unless that is further ahead than `within_ms`."""


@strict_dataclass
class ListDueSchedules(OfSchedules, Query[DueSchedules]):
    """List the schedules of all namespaces that the timers service has to fire."""

    within_ms: int = 0
    """The span of time in which to look for the next due schedule."""
    limit: int = 100


@lenient_dataclass
class ScheduleFired:
    """The result of a firing."""

    outcome: str
    """The outcome of the last firing that was recorded.

    Otherwise `held` if the time waits, `faulty` if the schedule was paused, `early` if no time had come, or `outdated`
    if it had changed.
    """


@strict_dataclass
class FireSchedule(OfSchedules, Call[ScheduleFired]):
    """Decide one time of a schedule, unless the schedule has changed since the caller saw it.

    One transaction checks for an overlap, starts the execution, records the firing and advances the schedule.
    """

    namespace: Namespace
    name: str
    """The schedule's name."""
    incarnation: Incarnation
    """The schedule's incarnation, as the caller saw it."""
    revision: int
    """The schedule's revision, as the caller saw it."""
    time: Instant | None = None
    """The time to start, if there is one."""
    missed_until: Instant | None = None
    """The times from the schedule's `next_at` to this one don't start."""
    next_at: Instant | None = None
    """The schedule's next time after this firing."""
    backfill: bool = False
    """True if the times of this call belong to the backfill."""
    fault: str | None = None
    """Pause the schedule, because of this error."""
