"""The things that new code would have done differently in an ended execution."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any

from loom.client.values.failures import RAISED_BY_USERS, as_plain
from loom.client.values.plain import dump_sorted
from loom.errors import NonDeterminism
from loom.kernel.model.command_ids import FIRST_BRANCH, branch_in, branch_in_label, name_in
from loom.kernel.model.debts import DebtState
from loom.kernel.model.events import REPLY_KINDS, TERMINAL_KINDS, Event, EventKind
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import RawJson
from loom.worker.commands.commands import Announce, Command, RunStep
from loom.worker.commands.outcomes import continuation_in
from loom.worker.replay.calls import Call, Calls, OnCall
from loom.worker.replay.frames import Frames, SourceLine
from loom.worker.replay.instance import WorkflowInstance

_DECIDERS = ("by", "groups", "not_by")
_ID = re.compile(r"\b\d[^ /]*/(.+)/\d\S*")  # of a command, with its name


@dataclass(frozen=True, slots=True)
class Difference:
    """`change` is the same text for all executions that differ alike. `values`: the new ones, as parsed JSON."""

    change: str
    values: dict[str, Any] = field(default_factory=dict)
    call: str | None = None  # the name of the step, child or message
    arguments: tuple[str, ...] = ()  # those that differ
    branch: str | None = FIRST_BRANCH  # that still stands at the difference; None if the function has gone on
    place: SourceLine | None = None  # of that branch
    is_conditional: bool = False  # it rests on the recorded outcome of a call that differs
    is_of_values: bool = False  # the code makes the same calls, with other arguments or another result


class Comparison:
    """Follows a replay, and also finds what a worker tolerates: further calls, other undos and another end.

    The function takes the new branch of each patch, as a new execution would.
    """

    def __init__(
        self,
        instance: WorkflowInstance,
        frames: Frames,
        head: Head,
        next_start: Event | None,
        on_call: OnCall | None = None,
    ) -> None:
        self._instance = instance
        self._head = head
        self._next_start = next_start
        self._frames = frames
        self._calls = Calls(instance, takes_patches=True, on_call=on_call, on_difference=self._track_arguments)
        self._marked = 0  # how many calls `_mark_due` has seen
        self._due: list[Command] = []  # calls that a worker would have recorded by now
        self._found: list[Difference] = []
        self._other_model: Difference | None = None  # may be harmless, so only the first is listed
        self._previous: Event | None = None
        self._cancels: list[object] = []
        self._end: Event | None = None
        self._is_over = False  # the rest of the log is the work of `loom undo`

    def apply(self, event: Event) -> None:
        """Pass the event to the workflow function. Raises the errors of `WorkflowInstance.apply`."""
        self._is_over |= event.kind == EventKind.EXECUTION_RERUN and "undo" in event.payload.parse()
        if self._is_over:
            return
        self._instance.debts.is_undo_run = False  # which would ignore the differences in its copy of the old log
        if event.kind == EventKind.STEP_STARTED or (event.kind == EventKind.EXECUTION_SUSPENDED and not _blocks(event)):
            self._mark_due()
        elif event.kind == EventKind.EXECUTION_CANCEL_REQUESTED:
            self._cancels.append(_read_cause(event))
        elif event.kind in TERMINAL_KINDS:
            self._end = event
        self._calls.apply(event)
        if event.kind in (EventKind.STEP_STARTED, EventKind.STEP_COMPLETED):
            self._compare_call(event.payload.parse())
        self._previous = event

    def conclude(self, error: BaseException | None) -> list[Difference]:
        """Return all differences. `error` has stopped the replay."""
        last: Difference | None
        if isinstance(error, NonDeterminism):
            last = self._explain(error)
        elif error is not None:
            last = Difference(f"would block with {type(error).__name__}", {"message": str(error)})
        elif self._end is None or self._is_imposed(self._end):
            last = None
        else:
            last = self._locate_added(self._end) or self._compare_end(self._end) or self._locate_undo()
        for difference in filter(None, (last, self._other_model)):
            self._add(difference, is_conditional=self._calls.is_conditional)
        return self._found

    def list_defaults(self) -> set[tuple[str, str]]:
        """Return the step and the parameter of each default that a call has used."""
        return {(name_in(id), name) for id, call in self._calls.by_id.items() for name in call.defaults}

    def _add(self, difference: Difference, *, is_conditional: bool) -> None:
        location = self._frames.locate(difference.branch) if difference.branch else None
        self._found.append(replace(difference, place=location, is_conditional=is_conditional))

    def _track_arguments(self, call: Call) -> None:
        command = call.command
        names = call.differing or ()
        if names:
            change = f"would call {name_call(command)} with another {' and '.join(names)}"
            values = {name: each for name, each in call.arguments.items() if name in names}
        else:
            change = f"would call {name_call(command)} with other arguments"
            values = call.arguments
        difference = Difference(change, values, name_in(command.id), names, branch_in(command.id), is_of_values=True)
        self._add(difference, is_conditional=call.is_conditional)

    def _compare_call(self, payload: dict[str, Any]) -> None:
        if "digest" not in payload or (command := self._instance.commands.by_id.get(payload["command"])) is None:
            return
        if tolerated := self._compare_undo(command) or _compare_announcement(command, self._previous):
            self._add(replace(tolerated, branch=None), is_conditional=self._calls.is_conditional)
        if command.id in self._calls.by_id and self._calls.by_id[command.id].differing is not None:
            return
        if command.fingerprint and _list_fields(command.fingerprint.details) != _list_fields(
            payload.get("arguments", {})
        ):
            change = f"would call {name_call(command)} with another class or further fields"
            difference = replace(self._describe(command, change), branch=None, is_of_values=True)
            self._other_model = self._other_model or difference

    def _compare_undo(self, command: Command) -> Difference | None:
        if not isinstance(undo := command.request, RunStep) or undo.undoes is None:
            return None
        step, name = self._instance.commands.by_id[undo.undoes], undo.step.name
        if step.is_final:
            return Difference(f"would leave out the undo of {name_call(step)}", call=name)
        return None if name_in(command.id) == f"undo {name}" else _describe_undo(step, name)

    def _is_imposed(self, end: Event) -> bool:
        """Return whether an operator, a parent or a deadline has ended the run, wherever its function stood."""
        if end.kind == EventKind.EXECUTION_CANCELLED:
            return self._instance.seen_cancel_seq is None or _read_cause(end) not in self._cancels
        return end.kind == EventKind.EXECUTION_FAILED and not end.payload.parse().get("traceback")

    def _mark_due(self) -> None:
        calls = self._calls.by_id
        fresh = [call.command for call in islice(reversed(calls.values()), len(calls) - self._marked)]
        self._due += (each for each in reversed(fresh) if each.open and not self._instance.cancels.is_deferred(each))
        self._marked = len(calls)

    def _explain(self, error: NonDeterminism) -> Difference:
        commands, branch = self._instance.commands.by_id, branch_in_label(error.expected)
        logged = _ID.sub(r"\1", error.expected).removeprefix(f"{Announce.TYPE} ")
        others = (each for each in reversed(commands.values()) if each.open and branch_in(each.id) == branch)
        if other := _locate_unlogged(others):
            return self._describe(other, f"would reach {name_call(other)} instead of {logged}")
        if self._instance.done and isinstance(self._instance.outcome, Exception) and "undo of" not in logged:
            failure = self._describe_end()
            return Difference(f"{failure.change} without {logged}", failure.values)
        return Difference(f"would leave out {logged}", branch=branch)

    def _locate_added(self, end: Event) -> Difference | None:
        if end.kind == EventKind.EXECUTION_COMPLETED:
            self._mark_due()
        awaited = (each for each in self._instance.commands.by_id.values() if each.open and not self._instance.done)
        added = _locate_unlogged(self._due) or _locate_unlogged(awaited)
        return self._describe(added, f"would add {name_call(added)}") if added else None

    def _describe(self, command: Command, change: str) -> Difference:
        call = self._calls.by_id.get(command.id)
        return Difference(change, call.arguments if call else {}, name_in(command.id), branch=command.branch)

    def _locate_undo(self) -> Difference | None:
        """Return an undo that would have been due, but that the old code didn't have."""
        debts, outcome = self._instance.debts, self._instance.outcome
        has_failed = isinstance(outcome, BaseException) and continuation_in(outcome) is None
        for debt in debts.by_step.values():
            was_final = debts.state_of(debt) == DebtState.FINAL and debt.step.key is None  # a key is an earlier run's
            is_owed = (was_final or debts.state_of(debt) == DebtState.OWED) and not debt.step.is_final
            if debt.call and debt.call.step.undo and is_owed and (has_failed or debt.step.is_of_failed_saga):
                return _describe_undo(debt.step, debt.call.step.undo.name)
        return None

    def _compare_end(self, end: Event) -> Difference | None:
        if not self._instance.done:
            return Difference("would still wait")
        new, payload = self._describe_end(), end.payload.parse()
        match end.kind:
            case EventKind.EXECUTION_COMPLETED:
                old = _describe_return(payload)
            case EventKind.EXECUTION_FAILED:
                old = Difference(f"would raise {payload['type']}", new.values)  # a message may have an address
            case EventKind.EXECUTION_CONTINUED:
                if self._next_start is None:
                    return None if continuation_in(self._instance.outcome) else new
                start = self._next_start.payload.parse()
                old = _describe_continuation(start["workflow"], start["input"])
            case _:
                old = Difference(f"would raise {asyncio.CancelledError.__name__}", new.values)
        if new.change != old.change:
            return new
        if dump_sorted(new.values) != dump_sorted(old.values):
            return replace(new, is_of_values=True)
        return None

    def _describe_end(self) -> Difference:
        outcome = self._instance.outcome
        if continuation := continuation_in(outcome):
            return _describe_continuation(
                continuation.workflow or self._head.workflow, RawJson(continuation.input).parse()
            )
        try:
            if not isinstance(outcome, BaseException):
                return _describe_return(self._instance.pack_result(outcome).json.parse())
        except RAISED_BY_USERS as error:
            outcome = error
        return Difference(f"would raise {type(as_plain(outcome)).__name__}", {"message": str(outcome)})


def name_call(command: Command) -> str:
    """Return the kind and the name of a command, such as `step notify`."""
    kind, name = command.request.TYPE, name_in(command.id)
    return name if kind == Announce.TYPE or f"{name} ".startswith(f"{kind} ") else f"{kind} {name}"


def _describe_return(result: Any) -> Difference:
    return Difference("would return another result", {"result": result}, is_of_values=True)


def _describe_continuation(workflow: str, input: Any) -> Difference:
    return Difference(f"would continue as {workflow} with another input", {"input": input})


def _describe_undo(step: Command, undo: str) -> Difference:
    return Difference(f"would undo {name_call(step)} with {undo}", call=undo)


def _compare_announcement(command: Command, logged: Event | None) -> Difference | None:
    """Compare a reply, or the deciders of an approval, with the event before the command's end."""
    if not isinstance(command.request, Announce) or logged is None or logged.kind != command.request.event.kind:
        return None
    new, old = command.request.event.payload.parse(), logged.payload.parse()
    if logged.kind in REPLY_KINDS:
        values = {"value": new} if dump_sorted(new) != dump_sorted(old["payload"]) else {}
    else:
        values = {each: new.get(each) for each in _DECIDERS if (new.get(each) or []) != (old.get(each) or [])}
    change = f"would call {name_call(command)} with another {' and '.join(values)}"
    return Difference(change, values, name_in(command.id), tuple(values), is_of_values=True) if values else None


def _list_fields(details: dict[str, Any]) -> set[tuple[str, str]]:
    return {(model, name) for model, names in details.get("fields", {}).items() for name in names}


def _locate_unlogged(commands: Iterable[Command]) -> Command | None:
    return next((each for each in commands if not each.is_logged and each.wake_at is None), None)


def _read_cause(cancel: Event) -> object:
    payload = cancel.payload.parse()
    return payload["by"], payload["reason"]


def _blocks(park: Event) -> bool:
    return any("operator" in wait for wait in park.payload.parse()["waits"])
