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
    """The times of a schedule, and its policies. It has either `cron` or `every_ms`.

    `cron`: a cron expression of five fields, such as `0 6 * * MON-FRI`. `zone`: the time zone of the expression, such
    as `Europe/Berlin`, by default UTC. `every_ms`: an interval of whole seconds. Its multiples since 1970 are due.
    `spread_ms`: delay each start by a fixed part of this, which follows from the schedule's name.

    `overlap`: what a time does while the last execution hasn't ended. `catch_up`: which of the times start that were
    missed, for example in an outage.
    """

    cron: str | None = None
    zone: str | None = None
    every_ms: int | None = None
    spread_ms: int = 0
    overlap: Overlap = "skip"
    catch_up: CatchUp = "latest"


@lenient_dataclass
class ScheduleState(OfSchedules):
    """The stored state of a schedule. Times are milliseconds since 1970.

    `name`: the schedule's name. `incarnation`: a random number that tells it from earlier schedules with this name.
    `revision`: grows with each change and each firing. `timing`: its times and policies. `start`: the workflow and its
    options. Only `read_schedule` returns the input. `created_at`: when the schedule was first set.
    `changed_by`: the operator who last set, paused or resumed it. `start_within_ms`: how long a time may take to get a
    worker before it is dropped.

    `paused`: its times pass without a start. `note`: why it was paused. `fault`: the error that has paused it.

    `next_at`: the first time that has no firing yet, without the spread. `look_at`: when the timers service has to look
    at it. `decided_at`: the store's clock at the last change. `last_firing`: the number of the newest firing.
    `next_offset_s`: the zone's offset at `next_at` when that was chosen, which shows whether its rules have changed.

    `last_id`: the execution with which the next one must not overlap. `last_is_backfill`: a backfill has started that
    one. `held_since`: since when a time waits for it. `skips`: how many times in a row were skipped.
    `overlapped_ids`: the executions beside which a run was forced. The next one must not overlap these either.
    `catching_up_until`: the times up to this one were missed, and start one after the other.

    `backfill_at`: the next time of the backfill, if one is under way. `backfill_since`: its first time.
    `backfill_until`: its last time. `backfill_at_once`: it ignores `overlap`. `yielded_id`: an execution of a
    backfill that hadn't begun when a time came, and now waits for the end of `last_id`.

    `declared_since`: when the newest worker started that declares it. `declared_until`: when its declaration expires.
    Both are null if the schedule was set by hand.
    """

    namespace: Namespace
    name: str
    incarnation: Incarnation
    revision: int = 0
    timing: Timing
    start: StartIfAbsent
    created_at: Instant
    changed_by: str | None = None
    paused: bool = False
    note: str | None = None
    fault: str | None = None
    next_at: Instant | None = None
    look_at: Instant | None = None
    decided_at: Instant
    last_firing: int = 0
    last_id: ExecutionId | None = None
    last_is_backfill: bool = False
    held_since: Instant | None = None
    skips: int = 0
    catching_up_until: Instant | None = None
    backfill_at: Instant | None = None
    backfill_since: Instant | None = None
    backfill_until: Instant | None = None
    backfill_at_once: bool = False
    declared_since: Instant | None = None
    declared_until: Instant | None = None
    start_within_ms: int | None = None
    next_offset_s: int | None = None
    yielded_id: ExecutionId | None = None
    overlapped_ids: tuple[ExecutionId, ...] = ()


@lenient_dataclass
class Firing:
    """The fate of one time of a schedule, or of several missed ones.

    `number`: counts the firings of the schedule. `time`: the scheduled time. `last_time`: the last of the missed times.
    `at`: when this was decided. `cause`: `schedule`, `backfill`, or `run` for a start by hand.

    `outcome`: `started`, `skipped` because of an overlap, `missed`, or `exists` if the time had started before.
    `execution_id`: the execution of this time, or the one because of which it was skipped. `found`: the status of that
    execution at the time, unless this firing started it. `status`: the status now of this time's own execution.
    `text`: all this in words.

    In a missed time, `found` may be the reason: `paused`, `redefined`, or `expired` for the limit `start_within_ms`.
    """

    number: int
    time: Instant
    last_time: Instant | None = None
    at: Instant
    cause: str
    outcome: str
    execution_id: ExecutionId | None = None
    found: str | None = None
    status: str | None = None
    text: str = ""


@lenient_dataclass
class ScheduleTrouble:
    """The reason why a schedule needs action.

    `code`: `schedule-faulty`, `schedule-ahead`, `schedule-late`, `schedule-held` or `schedule-undeclared`. `text`: the
    reason in words, without its subject. `since`: when the trouble began.
    """

    code: str
    text: str
    since: Instant


@lenient_dataclass
class ShownSchedule:
    """A schedule for people.

    `now`: the store's clock. `schedule`: its stored state. `when`: its times in words. `status`: `active` or `paused`.
    `upcoming`: when its next five times start, with the spread. A list has only one. `last_status`: the status of the
    execution `last_id`. `trouble`: why it needs action, if it does.
    """

    now: Instant
    schedule: ScheduleState
    when: str
    status: str
    upcoming: tuple[Instant, ...]
    last_status: str | None = None
    trouble: ScheduleTrouble | None = None


@strict_dataclass
class SetSchedule(OfSchedules, Call[ShownSchedule]):
    """Create a schedule, or replace its definition. A pause and the firings stay. Repeating the call changes nothing.

    Workers can't replace a schedule that was set with this call.

    `name`: the schedule's name. `timing`: its times and policies. `start`: the workflow, its input and its options.
    `start_within_ms`: drop a time that has no worker so long after it was due.
    """

    namespace: Namespace
    name: str
    timing: Timing
    start: StartIfAbsent
    start_within_ms: int | None = None


@strict_dataclass
class DeclaredSchedule(OfSchedules):
    """A schedule in the code of a worker.

    `name`: the schedule's name. `timing`: its times and policies. `start`: the workflow and its options. Its
    `code_version` is the worker's. Executions get the current version. `start_within_ms`: drop a time that has no
    worker so long after it was due.
    """

    name: str
    timing: Timing
    start: StartIfAbsent
    start_within_ms: int | None = None


@lenient_dataclass
class SchedulesDeclared:
    """The response to declarations. `overruled`: the names whose schedules were set differently by hand."""

    overruled: tuple[str, ...]


@strict_dataclass
class DeclareSchedules(OfSchedules, Call[SchedulesDeclared]):
    """Declare the schedules in a worker's code. Workers repeat this every minute.

    If workers disagree, the current version of the workflow wins, and among its workers the one that started last.

    `items`: up to 100 schedules. `running_ms`: how long the worker has been running. `valid_ms`: the time after which
    the declarations expire unless they are repeated.
    """

    namespace: Namespace
    items: tuple[DeclaredSchedule, ...]
    running_ms: int = 0
    valid_ms: int = 300_000


@strict_dataclass
class PauseSchedule(OfSchedules, Call[ShownSchedule]):
    """Let the times of a schedule pass without a start. Running executions and a backfill go on.

    `name`: the schedule's name. `reason`: a note for other operators.
    """

    namespace: Namespace
    name: str
    reason: str | None = None


@strict_dataclass
class ResumeSchedule(OfSchedules, Call[ShownSchedule]):
    """Continue a paused schedule with its first time from now on. Do the same for one that is ahead of the clock.

    `name`: the schedule's name.
    """

    namespace: Namespace
    name: str


@lenient_dataclass
class ScheduleDeleted:
    """The response to the deletion of a schedule. `existed`: there was a schedule with this name."""

    existed: bool


@strict_dataclass
class DeleteSchedule(OfSchedules, Call[ScheduleDeleted]):
    """Delete a schedule and its firings, if it exists. Its executions go on. `name`: the schedule's name."""

    namespace: Namespace
    name: str


@strict_dataclass
class RunSchedule(OfSchedules, Call[Started]):
    """Start the schedule's workflow now, also if the schedule is paused. Its times don't change.

    `name`: the schedule's name. `force`: start it although the last execution hasn't ended and `overlap` isn't `allow`.
    """

    namespace: Namespace
    name: str
    force: bool = False
    batch_id: str | None = None


@strict_dataclass
class BackfillSchedule(OfSchedules, Call[ShownSchedule]):
    """Start up to 10,000 past times with a low priority, except those that have an execution.

    `name`: the schedule's name. `since`, `until`: dates or times in ISO 8601, which are both included. Without an
    offset they are in the schedule's zone. `at_once`: don't wait for each execution to end, whatever `overlap` is.
    """

    namespace: Namespace
    name: str
    since: str
    until: str
    at_once: bool = False


@strict_dataclass
class StopBackfill(OfSchedules, Call[ShownSchedule]):
    """Start no further times of the backfill. Its executions go on. `name`: the schedule's name."""

    namespace: Namespace
    name: str


@strict_dataclass
class ReadSchedule(OfSchedules, Query[ShownSchedule]):
    """Read a schedule with its input and its next five times. `name`: the schedule's name."""

    namespace: Namespace
    name: str


@lenient_dataclass
class Firings:
    """A page of firings. `items`: the firings, newest first. `now`: the store's clock."""

    now: Instant
    items: tuple[Firing, ...]
    cursor: str | None


@strict_dataclass
class ListFirings(OfSchedules, Query[Firings]):
    """List what became of the last times of a schedule. The store keeps 1,000 firings. `name`: the schedule's name."""

    namespace: Namespace
    name: str
    cursor: str | None = None
    limit: int = 20


@lenient_dataclass
class Schedules:
    """A page of schedules. `items`: the schedules, by name. `after`: pass this for the next page, if there is one."""

    items: tuple[ShownSchedule, ...]
    after: str | None


@strict_dataclass
class ListSchedules(OfSchedules, Query[Schedules]):
    """List the schedules of a namespace.

    `prefix`: list only those whose names begin with this. `after`: begin after this name.
    """

    namespace: Namespace
    prefix: str | None = None
    after: str | None = None
    limit: int = 100


@lenient_dataclass
class DueSchedules:
    """The schedules to fire.

    `now`: the store's clock. `items`: those whose `look_at` has come, the earliest first. `look_at`: that of the first
    schedule that isn't listed, unless it is further ahead than `within_ms`.
    """

    now: Instant
    items: tuple[ScheduleState, ...]
    look_at: Instant | None


@strict_dataclass
class ListDueSchedules(OfSchedules, Query[DueSchedules]):
    """List the schedules of all namespaces that the timers service has to fire.

    `within_ms`: how far to look ahead for the next one.
    """

    within_ms: int = 0
    limit: int = 100


@lenient_dataclass
class ScheduleFired:
    """The result of a firing.

    `outcome`: that of the last firing that was recorded. Otherwise `held` if the time waits, `faulty` if the schedule
    was paused, `early` if no time had come, or `outdated` if it had changed.
    """

    outcome: str


@strict_dataclass
class FireSchedule(OfSchedules, Call[ScheduleFired]):
    """Decide one time of a schedule, unless the schedule has changed since the caller saw it.

    One transaction checks for an overlap, starts the execution, records the firing and advances the schedule.

    `name`: the schedule's name. `incarnation`, `revision`: as the caller saw them. `time`: the time to start, if there
    is one. `missed_until`: the times from the schedule's `next_at` to this one don't start. `next_at`: the time that
    follows. `backfill`: these are times of the backfill. `fault`: pause the schedule, because of this error.
    """

    namespace: Namespace
    name: str
    incarnation: Incarnation
    revision: int
    time: Instant | None = None
    missed_until: Instant | None = None
    next_at: Instant | None = None
    backfill: bool = False
    fault: str | None = None
