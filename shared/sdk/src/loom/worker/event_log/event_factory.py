"""Builders for the events that a worker writes. `replay/instance.py` reads them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.client.values.converter import Packed
from loom.client.values.failures import describe, describe_exception
from loom.errors import BudgetUsedUp, StepFailed
from loom.ids import Instant, Sequence
from loom.kernel.model.conversations import ANSWER, UNDER
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.reruns.undos import UNDOES
from loom.kernel.store import blocked_steps, map_progress, shelves
from loom.kernel.text.events import make_line
from loom.worker.attempts.budgets import NoRoom
from loom.worker.commands.bugs import is_bug
from loom.worker.commands.commands import FIRST_BRANCH, BeginChild, ChildRequest, Command, Emit, RunStep
from loom.worker.replay import defaults, receipts
from loom.worker.step_options.labels import make_label


def step_started(command: Command, *, has_codec: bool, **more: Any) -> NewEvent:
    """Build the event that precedes the command's side effects."""
    step = command.request if isinstance(command.request, RunStep) else None
    label, undoes = (_read_label(step, has_codec), step.undoes) if step else (None, None)
    kept = command.kept.id if command.kept and command.kept.child is None else None
    texts = {"label": label, "key": command.key, UNDOES: undoes, shelves.MEMBER: kept}
    if isinstance(command.request, BeginChild) and command.request.label:
        texts |= {"label": make_line(command.request.label), "child_key": command.request.key}
    if step and step.step._input:
        texts[shelves.INPUT_DIGEST] = command.digest_input()
    given = {name: text for name, text in texts.items() if text}
    return _event(EventKind.STEP_STARTED, command, **_describe_arguments(command), **given, **_place(command), **more)


def sleep_started(command: Command, wake_at: Instant) -> NewEvent:
    """Build the event that sets the sleep's deadline, so that it is the same on every machine."""
    return _event(EventKind.STEP_STARTED, command, wake_at=wake_at)


def emitted_events(command: Command, at: Instant) -> tuple[NewEvent, NewEvent]:
    """Build the application's own event, and the one that completes its `ctx.emit`."""
    assert isinstance(command.request, Emit)
    return NewEvent(kind=command.request.kind, payload=command.request.payload), event_written(command, at)


def event_written(command: Command, at: Instant) -> NewEvent:
    """Build the event that completes a command which only writes another event, in the same append."""
    return _event(EventKind.STEP_COMPLETED, command, **_describe_arguments(command), **_place(command), at=at)


def step_completed(command: Command, at: Instant, result: Packed | None = None) -> NewEvent:
    """Build the event for a command that succeeded, with its result if it has one."""
    if result is None:
        return _event(EventKind.STEP_COMPLETED, command, at=at)
    return replace(_event(EventKind.STEP_COMPLETED, command, result=result.json, at=at), types=result.types)


def children_found(command: Command, found: object, at: Instant) -> NewEvent:
    """Build the event for a command that has cancelled or checked children. `found` is no value of the user's."""
    return _event(EventKind.STEP_COMPLETED, command, found=found, at=at)


def step_kept(command: Command, item: shelves.Item, at: Instant) -> NewEvent:
    """Build the event that gives a command the result which it had in the old run."""
    kept = {shelves.MEMBER: item.id, "result": item.result, ANSWER: item.answer}
    members = {name: value for name, value in kept.items() if value is not None}
    return replace(_event(EventKind.STEP_COMPLETED, command, **members, at=at), types=item.types)


def defaults_made(result: Packed, at: Instant) -> NewEvent:
    """Build the event that records the defaults which factories have made for omitted fields."""
    payload = {"command": f"{FIRST_BRANCH}/{defaults.TYPE}/0", "type": defaults.TYPE, "result": result.json, "at": at}
    return NewEvent(kind=EventKind.STEP_COMPLETED, payload=encode(payload), types=result.types)


def progress_made(number: int, **maps: Any) -> NewEvent:
    """Build the event that only records the progress of maps. `number` makes its id unique."""
    payload = {"command": f"{FIRST_BRANCH}/~{map_progress.TYPE}/{number}", "type": map_progress.TYPE, **maps}
    return NewEvent(kind=EventKind.STEP_COMPLETED, payload=encode(payload))


def step_failed(command: Command, error: BaseException, at: Instant) -> NewEvent:
    """Build the event for a command that failed and has no attempts left."""
    bug = {"bug": True} if is_bug(error) else {}
    return _event(EventKind.STEP_FAILED, command, failure=describe_exception(error), **bug, at=at)


def step_cancelled(command: Command, reason: str, at: Instant) -> NewEvent:
    """Build the event for a step that was cancelled while it ran."""
    failure = describe("Cancelled", f"the step was cancelled: {reason}")
    return _event(EventKind.STEP_FAILED, command, failure=failure, at=at)


def step_failed_elsewhere(command: Command, failure: object, at: Instant, *, is_bug: bool) -> NewEvent:
    """Build the event for a routed step whose child has ended with this failure. An undo waits for an operator."""
    if command.is_undo:
        members = {"attempt": command.attempts + 1, "failure": failure, blocked_steps.MEMBER: True}
        return _event(EventKind.STEP_RETRIED, command, **members, at=at, retry_at=at)
    return _event(EventKind.STEP_FAILED, command, failure=failure, **({"bug": True} if is_bug else {}), at=at)


def step_retried(command: Command, attempt: int, error: BaseException, at: Instant, retry_at: Instant) -> NewEvent:
    """Build the event for a failed attempt, number `attempt`, after which another follows at `retry_at`."""
    failure = describe_exception(error)
    return _event(EventKind.STEP_RETRIED, command, attempt=attempt, failure=failure, at=at, retry_at=retry_at)


def step_delayed(command: Command, rate: str, at: Instant, until: Instant) -> NewEvent:
    """Build the event for a step that got no permit of its rate, but a turn at `until`."""
    return _event(EventKind.EXECUTION_STEP_DELAYED, command, rate=rate, at=at, until=until)


def step_refused(command: Command, refusal: NoRoom, at: Instant) -> NewEvent:
    """Build the event for a step that doesn't fit into a budget: it fails, or begins to wait."""
    if refusal.is_final:
        failure = describe(BudgetUsedUp.__name__, f"the step {refusal}: raise that with `loom budget` before a rerun")
        return _event(EventKind.STEP_FAILED, command, failure=failure, at=at)
    return _event(EventKind.EXECUTION_STEP_DELAYED, command, budget=refusal.demand.wait.id, at=at, until=at)


def step_admitted(command: Command, at: Instant) -> NewEvent:
    """Build the event for a step whose wait for a budget is over, so that an attempt may follow."""
    return _event(EventKind.EXECUTION_STEP_DELAYED, command, budget=None, at=at, until=at)


def step_blocked(command: Command, attempt: int, error: BaseException, at: Instant) -> NewEvent:
    """Build the event for a failed attempt after which an operator must decide."""
    members = {"attempt": attempt, "failure": describe_exception(error), blocked_steps.MEMBER: True}
    return _event(EventKind.STEP_RETRIED, command, **members, at=at, retry_at=at)


def add_duration(event: NewEvent, ran_ms: int) -> NewEvent:
    """Add to the end of an attempt how long it ran. The time before that, it waited for a worker or a place."""
    return replace(event, payload=RawJson(f'{event.payload[:-1]},"ran_ms":{ran_ms}}}'))


def add_doubt(event: NewEvent) -> NewEvent:
    """Add to a failed attempt that the step's transaction may have committed, or still may."""
    return replace(event, payload=RawJson(f'{event.payload[:-1]},"{receipts.IN_DOUBT}":true}}'))


def cancel_heard(request: Sequence, at: Instant, *, is_idle: bool = False) -> NewEvent:
    """Build the event that fixes the place in the log where the workflow gets this cancel request."""
    idle = {"idle": True} if is_idle else {}
    return NewEvent(kind=EventKind.CANCEL_HEARD, payload=encode({"request": request, "at": at, **idle}))


def patch_applied(name: str) -> NewEvent:
    """Build the event that makes every replay take the new branch of this patch."""
    return NewEvent(kind=EventKind.EXECUTION_PATCHED, payload=encode({"name": name}))


def message_consumed(command: Command, message_id: str) -> NewEvent:
    """Build the event that passes a message from the inbox to a wait."""
    return NewEvent(kind=EventKind.MESSAGE_CONSUMED, message_id=message_id, wait=command.name_wait())


def batch_ended(command: Command, set_aside: list[int], at: Instant) -> NewEvent:
    """Build the event that passes the consumed messages to a batch, without those at the places `set_aside`."""
    return _event(EventKind.STEP_COMPLETED, command, set_aside=set_aside, at=at)


def message_set_aside(consumed_seq: Sequence, error: StepFailed) -> NewEvent:
    """Build the event that says why a message didn't end its wait."""
    failure = describe(error.type_name, error.message)
    payload = {"event": consumed_seq, "name": error.name, "failure": failure}
    return NewEvent(kind=EventKind.MESSAGE_SET_ASIDE, payload=encode(payload))


def outcome_consumed(wait: str, child_key: str) -> NewEvent:
    """Build the event that passes a child's outcome to a wait."""
    return NewEvent(kind=EventKind.CHILD_OUTCOME, child_key=child_key, wait=wait)


def _read_label(request: RunStep, has_codec: bool) -> str | None:
    """With a codec no label is made from the arguments, because the store would get it as readable text."""
    step = request.step
    if not callable(step.label):
        return step.label and make_line(step.label)
    return None if has_codec else make_label(step.name, step.label, step.plain, request.copy_arguments)


def _describe_arguments(command: Command) -> dict[str, Any]:
    details = command.fingerprint and command.fingerprint.details
    return {"digest": command.digest, "arguments": details} if details else {"digest": command.digest}


def _place(command: Command) -> dict[str, Any]:
    """Return the member that places a command inside tool calls. A model has chosen their ids."""
    if not command.under:
        return {}
    child = {"key": command.request.key} if isinstance(command.request, ChildRequest) else {}
    return {UNDER: {"calls": [make_line(str(id)) for id in command.under], **child}}


def _event(kind: EventKind, command: Command, **members: Any) -> NewEvent:
    return NewEvent(kind=kind, payload=encode({"command": command.id, "type": command.request.TYPE, **members}))
