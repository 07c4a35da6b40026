"""Legality: who may append which kind of event in which status. One generated case per combination."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from loom.errors import IllegalTransition, Invalid, LoomError, NotParked, ResumeContended, Stale
from loom.kernel.model.events import AUDIT_KINDS, REPLY_KINDS, TERMINAL_KINDS, EventKind, NewEvent
from loom.kernel.model.heads import Status
from loom.kernel.model.legality import CALL_OF, LEGAL, Writer, is_legal
from loom.kernel.model.parks import locate_park
from loom_conformance.approvals import requested, timed_out
from loom_conformance.case import Suite
from loom_conformance.checks import attempt, check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import Execution, Harness, event
from loom_conformance.waits import message, timer

SUITE = Suite("legality")
APPLICATION = "OrderPlaced"
KIND_NAMES = tuple(APPLICATION if kind is None else kind.value for kind in LEGAL)
TERMINAL_OF = {
    Status.COMPLETED: EventKind.EXECUTION_COMPLETED,
    Status.FAILED: EventKind.EXECUTION_FAILED,
    Status.CANCELLED: EventKind.EXECUTION_CANCELLED,
    Status.CONTINUED: EventKind.EXECUTION_CONTINUED,
}
MAIL = "the-message"
FAR_MS = 3_600_000
WHILE_ENDED = (Status.COMPLETED, Status.FAILED, Status.CANCELLED, Status.CONTINUED)
REACHABLE: tuple[tuple[Writer, tuple[Status, ...]], ...] = (
    (Writer.OWNER, (Status.RUNNING,)),
    (Writer.PARKER, (Status.PARKED,)),
    (Writer.ACQUIRER, (Status.PARKED,)),
    (Writer.UNFENCED, (Status.PENDING, Status.RUNNING, Status.PARKED, *WHILE_ENDED)),
    (Writer.AUDITOR, (Status.PENDING, Status.RUNNING, Status.PARKED, *WHILE_ENDED)),
    (Writer.OPERATOR, (Status.PENDING, Status.RUNNING, Status.PARKED, *WHILE_ENDED)),
)
"""Statuses in which each writer can write. A lease ends with its execution, so no owner writes to an ended one."""


async def _start_in_status(harness: Harness, writer: Writer, status: Status, kind: str) -> Execution:
    """Return an execution in `status`, with the credential of `writer`, an ended child and a waiting message."""
    fenced = writer in (Writer.OWNER, Writer.PARKER, Writer.ACQUIRER)
    execution = await (harness.start_owned() if fenced else harness.start_unfenced())
    await execution.send("mail", message_id=MAIL)
    if status is Status.PENDING:
        return execution
    kid = await execution.start_child("kid")
    await kid.end()
    if kind in REPLY_KINDS:
        await execution.append(_new_event(EventKind.MESSAGE_CONSUMED))
    if kind == EventKind.EXECUTION_APPROVAL_CLOSED:
        await execution.append(requested())
    if status is Status.PARKED:
        await execution.park(timer(0), timer(FAR_MS, id="far"))
    if status is Status.CONTINUED:
        await execution.continue_as_new()
        return execution.ended_link
    if status in TERMINAL_OF:
        await execution.end(TERMINAL_OF[status].value)
    if status is Status.RUNNING and kind == EventKind.EXECUTION_CANCELLED:
        await execution.cancel()
    if writer is Writer.ACQUIRER:
        execution.credential = await execution.acquire()
    return execution


def _new_event(kind: str) -> NewEvent:
    match kind:
        case EventKind.MESSAGE_CONSUMED:
            return NewEvent(kind=kind, message_id=MAIL)
        case EventKind.CHILD_OUTCOME:
            return NewEvent(kind=kind, child_key="kid")
        case EventKind.EXECUTION_APPROVAL_REQUESTED:
            return requested()
        case EventKind.EXECUTION_APPROVAL_CLOSED:
            return timed_out()
        case EventKind.EXECUTION_ITEMS_COUNTED:
            return event(kind, {"tally": [0, 1, 0, 1, []], "items": {}})
        case EventKind.EXECUTION_PATCHED:
            return event(kind, {"name": "fix"})
    return event(kind, message_id=MAIL if kind in REPLY_KINDS else None)


def _write(execution: Execution, writer: Writer, kind: str) -> Awaitable[object]:
    """Make the call with which `writer` appends an event of this kind."""
    if writer is Writer.AUDITOR:
        return execution.note(kind)
    if writer is Writer.OPERATOR:
        return execution.fail() if kind == EventKind.EXECUTION_FAILED else execution.terminate()
    match kind:
        case EventKind.EXECUTION_SUSPENDED:
            return execution.park()
        case EventKind.CHILD_STARTED:
            return execution.start_child("another")
        case EventKind.EXECUTION_CONTINUED:
            return execution.continue_as_new()
        case EventKind.EXECUTION_RESUMED if execution.credential:
            return execution.resume(credential=execution.credential, park_seq=execution.park_seq or 2)
    return execution.append(_new_event(kind))


def _cell(writer: Writer, status: Status, kind: str) -> Callable[[Harness], Awaitable[None]]:
    async def run(harness: Harness) -> None:
        execution = await _start_in_status(harness, writer, status, kind)
        if is_legal(kind, writer, status):
            await _write(execution, writer, kind)
            log = await (execution.ended_link if kind == EventKind.EXECUTION_CONTINUED else execution).kinds()
            check(kind in log[1:], f"{kind} is in the log")
        else:
            async with harness.check_unchanged(execution):
                refusal = await attempt(_write(execution, writer, kind))
            check(
                isinstance(refusal, IllegalTransition | NotParked | Stale | Invalid),
                f"the call is refused, not {refusal!r}",
            )

    return run


def _has_cell(writer: Writer, status: Status, kind: str) -> bool:
    """Return whether the combination exists. Operators have two calls; a pending execution has no child or request."""
    if writer is Writer.OPERATOR:
        return kind in (EventKind.EXECUTION_FAILED, EventKind.EXECUTION_CANCELLED)
    pending = (
        EventKind.CHILD_OUTCOME,
        EventKind.EXECUTION_CANCELLED,
        EventKind.EXECUTION_APPROVAL_CLOSED,
        *REPLY_KINDS,
    )
    return status is not Status.PENDING or writer is not Writer.UNFENCED or kind not in pending


for _writer, _statuses in REACHABLE:
    for _status in _statuses:
        for _kind in filter(lambda kind: _has_cell(_writer, _status, kind), KIND_NAMES):
            _verdict = "legal" if is_legal(_kind, _writer, _status) else "refused"
            SUITE.add(
                f"{_writer}-{_status}-{_kind.lower().replace('_', '-')}",
                f"I7: {_kind}, written by the {_writer} of a {_status} execution, is {_verdict}.",
                _cell(_writer, _status, _kind),
            )


def _not_appendable(kind: str) -> Callable[[Harness], Awaitable[None]]:
    async def run(harness: Harness) -> None:
        owned, single, parked = (
            await harness.start_owned(),
            await harness.start_unfenced(),
            await harness.start_parked(),
        )
        async with harness.check_unchanged(owned, single, parked):
            for execution in (owned, single, parked):
                await check_refused(IllegalTransition, execution.append(kind))

    return run


for _known, _call in CALL_OF.items():
    SUITE.add(
        f"append-refuses-{_known.lower().replace('_', '-')}",
        f"I7: {_known} can't be appended. Only the call `{_call}` writes it.",
        _not_appendable(_known.value),
    )


# --- events that end a park -------------------------------------------------------------------------------------------

ANSWERS: dict[EventKind, Callable[[Execution], Awaitable[object]]] = {
    EventKind.EXECUTION_RESUMED: lambda execution: execution.resume(),
    EventKind.EXECUTION_FAILED: lambda execution: execution.fail(),
    EventKind.EXECUTION_CANCELLED: lambda execution: execution.terminate(),
    EventKind.EXECUTION_COMPLETED: lambda execution: _resume_and_end(execution),
    EventKind.EXECUTION_SUSPENDED: lambda execution: _resume_and_park(execution),
}
"""How an event of each kind comes to follow an open park. For CONTINUED see the suite `chains`."""


async def _resume_and_end(execution: Execution) -> None:
    await execution.resume()
    await execution.end()


async def _resume_and_park(execution: Execution) -> None:
    seen = execution.park_seq
    await execution.resume()
    await execution.claim()
    await execution.park()
    execution.park_seq = seen


def _answering(kind: EventKind) -> Callable[[Harness], Awaitable[None]]:
    async def run(harness: Harness) -> None:
        execution = await harness.start_parked()
        await ANSWERS[kind](execution)
        check(kind.value in await execution.kinds(), f"{kind} is in the log")
        async with harness.check_unchanged(execution):
            await check_refused(NotParked, execution.resume())
            await check_refused((Stale,), execution.acquire())

    return run


for _answering_kind in ANSWERS:
    SUITE.add(
        f"answering-{_answering_kind.lower().replace('_', '-')}",
        f"I15: after {_answering_kind} the park before it can't be resumed or acquired.",
        _answering(_answering_kind),
    )


def _ignorable(kind: str) -> Callable[[Harness], Awaitable[None]]:
    async def run(harness: Harness) -> None:
        execution = await harness.start_parked()
        await (execution.note(kind) if kind in AUDIT_KINDS else execution.append(kind))
        check_equal(getattr(locate_park(await execution.log()), "seq", None), execution.park_seq, "the open park")
        await execution.resume()

    return run


LATE = tuple(
    APPLICATION if kind is None else kind.value
    for kind in LEGAL
    if is_legal(APPLICATION if kind is None else kind.value, Writer.PARKER, Status.PARKED)
)
"""Events that the last owner may still append after its park."""

for _late in (*LATE, *sorted(AUDIT_KINDS - {EventKind.OUTCOME_RECORDED})):
    SUITE.add(
        f"ignorable-{_late.lower().replace('_', '-')}",
        f"I14: {_late} after a park doesn't hide the park, and it can still be resumed.",
        _ignorable(_late),
    )


@SUITE.case
async def an_unknown_kernel_event_makes_a_resume_contended(harness: Harness) -> None:
    """I15: an unknown kernel event after a park makes a resume contended, never refused for good."""
    hook = harness.hook
    execution = await harness.start_parked()

    seq = await hook.append_stamped(execution.ref, "EXECUTION_FROM_THE_FUTURE")

    last = (await execution.log())[-1]
    check_equal((last.seq, last.kind, last.kernel), (seq, "EXECUTION_FROM_THE_FUTURE", True))
    check_equal(locate_park(await execution.log()), None)
    await check_refused(ResumeContended, execution.resume())


@SUITE.case
async def of_two_concurrent_ends_one_is_recorded(harness: Harness) -> None:
    """I6: of any two concurrent ends exactly one is recorded."""
    ends: tuple[Callable[[Execution], Awaitable[object]], ...] = (
        lambda execution: execution.append(event("EXECUTION_COMPLETED", 1)),
        lambda execution: execution.append(event("EXECUTION_FAILED", 1)),
        lambda execution: execution.append(event("EXECUTION_CANCELLED", 1)),
        lambda execution: execution.terminate(),
        lambda execution: execution.fail(),
    )
    for first in ends:
        for second in ends:
            execution = await harness.start_owned()
            await execution.cancel()
            answers = await run_concurrently([first(execution), second(execution)])
            check_equal(sum(isinstance(answer, LoomError) for answer in answers), 1, "refusals")
            terminal = [kind for kind in await execution.kinds() if kind in TERMINAL_KINDS]
            check_equal(len(terminal), 1, "terminal events")


@SUITE.case
async def an_append_cannot_continue_after_an_end(harness: Harness) -> None:
    """I6: a call that ends the execution and appends another event is refused as a whole."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(event("EXECUTION_COMPLETED"), event("A")))
        await check_refused(
            IllegalTransition, execution.append(event("EXECUTION_COMPLETED"), event("EXECUTION_FAILED"))
        )


@SUITE.case
async def an_ended_execution_accepts_only_audit_events(harness: Harness) -> None:
    """I6, I28: an ended execution accepts only audit events. OUTCOME_RECORDED is only for ended ones."""
    living, ended = await harness.start_owned(), await harness.start_ended()

    await check_refused(IllegalTransition, living.note("OUTCOME_RECORDED"))
    for kind in sorted(AUDIT_KINDS):
        await ended.note(kind)

    check_equal((await ended.kinds())[-4:], sorted(AUDIT_KINDS))


@SUITE.case
async def the_payload_of_a_consuming_event_comes_from_the_store(harness: Harness) -> None:
    """I17: the store writes the payload of MESSAGE_CONSUMED and CHILD_OUTCOME. A caller's own payload is refused."""
    execution = await harness.start_owned()
    kid = await execution.start_child("kid")
    await kid.end(value="true")
    await execution.send("mail", "true", message_id=MAIL)

    async with harness.check_unchanged(execution):
        for forged in (
            event("CHILD_OUTCOME", {"key": "kid", "outcome": "forged"}, child_key="kid"),
            event("CHILD_OUTCOME", {"key": "kid", "outcome": "forged"}),
            event("MESSAGE_CONSUMED", {"message_id": MAIL, "payload": "forged"}, message_id=MAIL),
            event("MESSAGE_CONSUMED"),
        ):
            await check_refused((Invalid, IllegalTransition), execution.append(forged))
    await execution.append(
        NewEvent(kind="CHILD_OUTCOME", child_key="kid", wait="w1"),
        NewEvent(kind="MESSAGE_CONSUMED", message_id=MAIL, wait="w2"),
    )

    outcome, consumed = (await execution.log())[-2:]
    check('"outcome":"true"' in outcome.payload and '"wait":"w1"' in outcome.payload, "the outcome is the child's")
    check('"payload":"true"' in consumed.payload and '"wait":"w2"' in consumed.payload, "the payload is the sender's")


@SUITE.case
async def a_parked_execution_cannot_consume_a_message_alone(harness: Harness) -> None:
    """MESSAGE_CONSUMED can't be appended alone while parked: it would use up the message that should end the park."""
    execution = await harness.start_owned()
    await execution.send("post", message_id=MAIL)
    await execution.park(message("mail"))

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id=MAIL)))
