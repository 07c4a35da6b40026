"""Early inputs: an owner appends a message or an outcome that its workflow has got already, with the next events."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import IllegalTransition, Invalid, SequenceConflict, Stale
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson, encode
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import Execution, Harness, event

SUITE = Suite("early-inputs")

SEEN_AT = Instant(1_700_000_000_000)
VALUE = RawJson('{"amount": 1.50, "to": "Zoë"}')
TYPES = RawJson('{"amount":"decimal"}')


async def _make_message(execution: Execution) -> NewEvent:
    """Send a message, and return it as an early input."""
    await execution.send("mail", key="k", payload=VALUE, types=TYPES)
    sent = (await execution.store.ask(c.ReadInbox(**execution.seen))).items[-1]
    copy = {"message_id": sent.message_id, "name": "mail", "key": "k", "payload": VALUE, "wait": "w"}
    callers = {"caller": sent.caller, "caller_name": sent.caller_name}
    copy |= {name: caller for name, caller in callers.items() if caller is not None}
    return _make_input("MESSAGE_CONSUMED", copy, message_id=sent.message_id)


async def _make_outcome(parent: Execution) -> NewEvent:
    """Complete a child, and return its outcome as an early input."""
    child = await parent.start_child("k")
    await child.claim()
    await child.append(event("EXECUTION_COMPLETED", VALUE, types=TYPES))
    copy = {"key": "k", "child": child.ref, "status": "completed", "outcome": VALUE, "wait": "w"}
    return _make_input("CHILD_OUTCOME", copy, child_key="k")


def _make_input(kind: str, copy: dict[str, Any], **name: str) -> NewEvent:
    return event(kind, encode({**copy, "at": SEEN_AT}), types=TYPES, wait="w", seen_at=SEEN_AT, **name)


async def _make_call(execution: Execution, *inputs: NewEvent) -> c.Append:
    last_seq = (await execution.head()).last_seq
    return execution.append_call("STEP_COMPLETED", *inputs, "STEP_STARTED", expected_seq=last_seq)


async def _check_illegal(execution: Execution, *inputs: NewEvent) -> None:
    async with execution.harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.store.ask(await _make_call(execution, *inputs)))


@SUITE.case
async def inputs_are_written_with_the_next_step(harness: Harness) -> None:
    """I3, I16: the log gets the owner's bytes, the inputs are consumed, and a retry changes nothing."""
    execution = await harness.start_owned()
    call = await _make_call(execution, await _make_message(execution), await _make_outcome(execution))

    appended = await harness.store.ask(call)

    written = [(each.kind, each.payload, each.types) for each in (await execution.log())[-4:]]
    check_equal(written, [(each.kind, each.payload, each.types) for each in call.events])
    check_equal(appended.pending, c.PendingWork())
    check_equal(await execution.inbox(), [])
    check_equal((await execution.edges())["k"].consumed_at_seq, appended.first_seq + 2)
    async with harness.check_unchanged(execution):
        check_equal(await harness.store.ask(call), appended)


@SUITE.case
async def an_input_may_stand_alone_or_before_the_end(harness: Harness) -> None:
    """The response has no copy of the input, because the owner has made it."""
    execution = await harness.start_owned()
    for before, after in (((), ()), (("STEP_COMPLETED",), ()), ((), ("EXECUTION_COMPLETED",))):
        early, last_seq = await _make_message(execution), (await execution.head()).last_seq

        appended = await execution.append(*before, early, *after, expected_seq=last_seq)

        check_equal(appended.log, None)
        check_equal(appended.pending.messages, False)
    check_equal((await execution.head()).status, "completed")


@SUITE.case
async def a_forged_input_is_refused(harness: Harness) -> None:
    """I17: the value, its types, the wait and the time must all be the store's."""
    execution = await harness.start_owned()
    for early in (await _make_message(execution), await _make_outcome(execution)):
        await _check_illegal(execution, replace(early, payload=RawJson(early.payload.replace("1.50", "1.5"))))
        await _check_illegal(execution, replace(early, types=None))
        await _check_illegal(execution, replace(early, wait="other"))
        await _check_illegal(execution, replace(early, seen_at=Instant(SEEN_AT + 1)))


@SUITE.case
async def an_input_that_has_not_come_is_refused(harness: Harness) -> None:
    """I17: an owner can't invent a message, or the outcome of a child that still runs."""
    execution = await harness.start_owned()
    child = await execution.start_child("k")
    copy = {"key": "k", "child": child.ref, "status": "open", "outcome": None, "wait": "w"}

    await _check_illegal(execution, replace(await _make_message(execution), message_id="a"))
    await _check_illegal(execution, replace(_make_input("CHILD_OUTCOME", copy, child_key="k"), types=None))


@SUITE.case
async def an_input_is_consumed_once(harness: Harness) -> None:
    """I16: neither the same append nor a later one gets it again."""
    execution = await harness.start_owned()
    for early in (await _make_message(execution), await _make_outcome(execution)):
        await _check_illegal(execution, early, early)
        await harness.store.ask(await _make_call(execution, early))
        await _check_illegal(execution, early)


@SUITE.case
async def a_withdrawn_message_is_refused(harness: Harness) -> None:
    """I16: its sender has been told that nothing will act on it."""
    execution = await harness.start_owned()
    early = await _make_message(execution)

    await harness.store.ask(c.WithdrawMessage(**execution.at, message_id=early.message_id or ""))

    await _check_illegal(execution, early)


@SUITE.case
async def the_event_of_a_rival_comes_first(harness: Harness) -> None:
    """The owner must see a cancel request before the next step. So it can't leave out the expected sequence."""
    execution = await harness.start_owned()
    call = await _make_call(execution, await _make_message(execution))

    await execution.cancel()

    async with harness.check_unchanged(execution):
        await check_refused(SequenceConflict, harness.store.ask(call))
        await check_refused(Invalid, harness.store.ask(replace(call, expected_seq=None)))


@SUITE.case
async def the_inputs_of_a_lost_owner_wait_for_the_next(harness: Harness) -> None:
    """I16, I22: an owner may crash or freeze between an input and its write."""
    execution = await harness.start_owned()
    inputs = await _make_message(execution), await _make_outcome(execution)
    lost = execution.credential
    await execution.evict()
    await execution.claim()
    call = await _make_call(execution, *inputs)

    await check_refused(Stale, harness.store.ask(replace(call, credential=lost)))

    await harness.store.ask(call)
    check_equal((await execution.kinds()).count("MESSAGE_CONSUMED"), 1)


@SUITE.case
async def a_parked_execution_takes_no_early_input(harness: Harness) -> None:
    """Only a resume passes an input to a park."""
    execution = await harness.start_parked()

    await _check_illegal(execution, await _make_message(execution))


@SUITE.case
async def other_events_are_never_early(harness: Harness) -> None:
    """The member `seen_at` lets no other kind pass its own rule, and is never dropped in silence."""
    execution = await harness.start_owned()
    step = event("STEP_COMPLETED", seen_at=SEEN_AT)
    reply = replace(await _make_message(execution), kind="EXECUTION_MESSAGE_REPLIED", wait=None)
    reply = replace(reply, payload=RawJson(reply.payload.replace('"wait":"w"', '"wait":null')))

    for other in (step, reply):
        await check_refused(Invalid, harness.store.ask(await _make_call(execution, other)))
    await check_refused(IllegalTransition, execution.park(events=(step,)))


@SUITE.case
async def a_log_with_older_rules_takes_no_early_input(harness: Harness) -> None:
    """In such a log, the place of each event counts."""
    with harness.earlier_rules(2):
        execution = await harness.start_owned()

    await _check_illegal(execution, await _make_message(execution))
