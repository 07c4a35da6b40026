"""The replay of one event log against new code, and its verdict. No step runs."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any

from loom import debuggers
from loom.client.values.converter import Converter, Packed
from loom.client.values.guesses import take_guesses
from loom.errors import NonDeterminism, NotReplaySafe, UnsupportedValue
from loom.kernel.model.command_ids import branch_in_label
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, Status
from loom.worker.commands.bugs import locate_bug
from loom.worker.commands.commands import Emit, LoggedRequest
from loom.worker.earlier.instances import make_instance
from loom.worker.mistakes.findings import take_warnings
from loom.worker.registry import Workflow
from loom.worker.replay.calls import feed_events
from loom.worker.replay.differences import Comparison, Difference, name_call
from loom.worker.replay.frames import Frames, Scope, SourceLine, locate_error, shorten_path
from loom.worker.replay.instance import WorkflowInstance
from loom_cli.commands.replay.call_lists import CallList, ListedCall
from loom_cli.commands.replay.risks import list_risks

DETAIL_CHARS_MAX = 400


class Result(StrEnum):
    """The result for one execution."""

    FITS = "fits"
    DIFFERS = "differs"  # a worker with this code would block it, or in a backtest would have done something else
    HANGS = "hangs"  # the replay took too long, or ended its process
    UNCHECKED = "unchecked"  # its log can't be read, or too many others of its workflow hang
    STAYS_BLOCKED = "stays-blocked"  # it is blocked already, and the code still has a bug for it
    SKIPPED = "skipped"  # it has ended meanwhile, or its key is destroyed

    @property
    def stops_deploy(self) -> bool:
        return self in (Result.DIFFERS, Result.HANGS, Result.UNCHECKED)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplayJob:
    """A log with decoded values, to replay against `workflow`. `until`: the last event to apply."""

    workflow: str
    head: Head
    events: tuple[Event, ...]
    has_codec: bool
    until: int | None = None
    wants_scopes: bool = False
    wants_calls: bool = False
    is_backtest: bool = False
    next_start: Event | None = None  # in the backtest of a run that has continued: the first event of the next run


@dataclass(frozen=True, slots=True, kw_only=True)
class InputJob:
    """The decoded arguments of a schedule, to check against `workflow`."""

    workflow: str
    input: Packed
    has_codec: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Verdict:
    """`patches`: the branch that each patch took. `starts`: what the code would begin in a parked execution."""

    result: Result
    detail: str = ""
    place: SourceLine | None = None
    patches: dict[str, bool] = field(default_factory=dict)
    starts: tuple[str, ...] = ()
    scopes: tuple[Scope, ...] = ()
    calls: tuple[ListedCall, ...] = ()
    warnings: tuple[str, ...] = ()  # only the first replay in a process reports a mistake or a guess
    difference: Difference | None = None  # the first in a backtest
    further: tuple[Difference, ...] = ()
    defaults: frozenset[tuple[str, str]] = frozenset()  # the steps and parameters that a backtest couldn't compare


def judge(workflow: Workflow[..., Any], job: ReplayJob) -> Verdict:
    """Replay the log as a worker would, and return the verdict."""
    instance = make_instance(workflow, job.head, has_codec=job.has_codec)
    instance.loop.is_replaying = True
    instance.watch_for_mistakes()
    frames = Frames(instance)
    try:
        if job.is_backtest:
            return _backtest(instance, frames, job)
        if job.wants_calls:
            verdict = _list_calls(workflow, instance, frames, job)
        else:
            verdict = _decide(workflow, job.head, instance, frames, _replay(instance, job, instance.apply))
        scopes = frames.list_scopes() if job.wants_scopes else ()
        verdict = replace(verdict, patches=dict(instance.state.patches.decided), scopes=scopes)
        risks = set(list_risks(workflow, job.head, job.events, instance))
    finally:
        instance.close()
    return replace(verdict, warnings=(*map(shorten_path, take_warnings()), *take_guesses(), *risks))


def judge_input(workflow: Workflow[..., Any], job: InputJob) -> Verdict:
    """Return whether the arguments still have their meaning. Raises if they don't fit for another reason."""
    converter = Converter(has_codec=job.has_codec, warns=False)
    try:
        converter.unpack_input(workflow.function, converter.parse(job.input.json), job.input.types)
    except UnsupportedValue as error:
        return Verdict(result=Result.DIFFERS, detail=str(error), warnings=tuple(take_guesses()))
    return Verdict(result=Result.FITS, warnings=tuple(take_guesses()))


def _backtest(instance: WorkflowInstance, frames: Frames, job: ReplayJob) -> Verdict:
    comparison = Comparison(instance, frames, job.head, job.next_start)
    error = _replay(instance, job, comparison.apply)
    if stop := _judge_quit(instance):
        return stop
    found = comparison.conclude(error)
    return Verdict(
        result=Result.DIFFERS if found else Result.FITS,
        difference=found[0] if found else None,
        further=tuple(found[1:]),
        defaults=frozenset(comparison.list_defaults()),
        warnings=tuple(take_guesses()),
    )


def _list_calls(workflow: Workflow[..., Any], instance: WorkflowInstance, frames: Frames, job: ReplayJob) -> Verdict:
    calls = CallList(instance, frames)
    verdict = _decide(workflow, job.head, instance, frames, _replay(instance, job, calls.apply))
    if calls.difference is not None:
        # A worker would have stopped there, before any later difference.
        detail, location = calls.difference
        verdict = Verdict(result=Result.DIFFERS, detail=detail, place=location)
    return replace(verdict, calls=calls.list_calls())


def _judge_quit(instance: WorkflowInstance) -> Verdict | None:
    """Return the verdict if a debugger has ended the function, because the user has quit or there is no terminal."""
    if not instance.done or not debuggers.is_quit(instance.outcome):
        return None
    detail = "the replay ended at a breakpoint: remove it, or stop there with --id on a terminal"
    return Verdict(result=Result.UNCHECKED, detail=detail, place=locate_error(instance.outcome))


def _replay(instance: WorkflowInstance, job: ReplayJob, apply: Callable[[Event], None]) -> BaseException | None:
    """Return the error that stopped the replay, or None."""
    try:
        feed_events(instance, job.events, apply, job.until)
    except (NonDeterminism, NotReplaySafe, UnsupportedValue) as error:
        return error
    return None


def _decide(
    workflow: Workflow[..., Any], head: Head, instance: WorkflowInstance, frames: Frames, error: BaseException | None
) -> Verdict:
    if stop := _judge_quit(instance):
        return stop
    raised = instance.outcome if instance.done and isinstance(instance.outcome, Exception) else None
    if isinstance(error, NonDeterminism) and raised is None:
        return Verdict(result=Result.DIFFERS, detail=str(error), place=frames.locate(branch_in_label(error.expected)))
    if isinstance(error, NonDeterminism) and raised is not None:
        return _blame(Result.DIFFERS, locate_bug(raised) or raised, frames)
    if bug := error or (locate_bug(raised) if workflow.on_bug == "block" and not head.ended else None):
        return _blame(Result.STAYS_BLOCKED if head.display_status == "blocked" else Result.DIFFERS, bug, frames)
    return Verdict(result=Result.FITS, starts=_list_starts(instance) if head.status is Status.PARKED else ())


def _blame(result: Result, error: BaseException, frames: Frames) -> Verdict:
    detail = " ".join(f"{type(error).__name__}: {error}".split())[:DETAIL_CHARS_MAX]
    return Verdict(result=result, detail=detail, place=locate_error(error) or frames.locate("0"))


def _list_starts(instance: WorkflowInstance) -> tuple[str, ...]:
    """Return the kinds and names of the commands with effects that the log doesn't have, such as `step notify`."""
    new = (command for command in instance.take_new_commands() if not command.is_logged)
    effects = (command for command in new if isinstance(command.request, LoggedRequest | Emit))
    return tuple(dict.fromkeys(map(name_call, effects)))
