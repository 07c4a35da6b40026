"""Requests: a message gets one reply, from the owner of the run that received it, or its sender learns of none."""

from __future__ import annotations

import hashlib
from collections.abc import Awaitable, Callable
from typing import Any

from loom.errors import IllegalTransition, NotFound, Stale
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import Execution, Harness, event, mint
from loom_conformance.waits import message

SUITE = Suite("requests")
ID = "the-request"
CONSUMED = NewEvent(kind="MESSAGE_CONSUMED", message_id=ID)


def replied(value: Any = None, **members: Any) -> NewEvent:
    """Return the event that replies to the request."""
    return event("EXECUTION_MESSAGE_REPLIED", value, **({"message_id": ID} | members))


async def start_asked(harness: Harness) -> Execution:
    """Return a running execution with a request in its inbox."""
    execution = await harness.start_owned()
    await execution.send("add", message_id=ID)
    return execution


async def _start_receiving(harness: Harness) -> Execution:
    execution = await start_asked(harness)
    await execution.append(CONSUMED)
    return execution


async def start_replied(harness: Harness, value: Any = 1) -> Execution:
    """Return a running execution that has replied to its request."""
    execution = await _start_receiving(harness)
    await execution.append(replied(value))
    return execution


async def _read(execution: Execution) -> c.Reply:
    return await execution.store.ask(c.ReadReply(**execution.at, message_id=ID))


async def _withdraw(execution: Execution) -> c.Reply:
    return await execution.store.ask(c.WithdrawMessage(**execution.at, message_id=ID))


@SUITE.case
async def a_request_waits_is_received_and_gets_its_reply(harness: Harness) -> None:
    """I66: the sender can read each state, and in the end the reply with its types, byte for byte."""
    execution = await start_asked(harness)
    states = [await _read(execution)]
    for step in (CONSUMED, replied(RawJson("12.50"), types=RawJson('"note"'))):
        await execution.append(step)
        states.append(await _read(execution))

    check_equal([state.status for state in states], ["waiting", "received", "replied"])
    check_equal((states[-1].payload, states[-1].types), ("12.50", '"note"'), "the reply")
    check_equal((await execution.log())[-1].payload, f'{{"message_id":"{ID}","name":"add","payload":12.50}}')
    await check_refused(NotFound, harness.store.ask(c.ReadReply(**execution.at, message_id="other")))


@SUITE.case
async def a_received_request_outlasts_a_park(harness: Harness) -> None:
    """I66: a workflow may wait for something else before it replies."""
    execution = await _start_receiving(harness)

    await execution.park(message("other"))

    check_equal(await _read(execution), c.Reply(status="received"))


@SUITE.case
async def a_request_can_be_consumed_and_rejected_in_one_append(harness: Harness) -> None:
    """I66: a rejection is a reply of its own kind."""
    execution = await start_asked(harness)

    await execution.append(CONSUMED, event("EXECUTION_MESSAGE_REJECTED", "sold out", message_id=ID))

    check_equal(await _read(execution), c.Reply(status="rejected", payload=RawJson('"sold out"')))


@SUITE.case
async def a_request_gets_one_reply(harness: Harness) -> None:
    """I66: a second reply is refused. A resend gets the first, also after the end. A withdrawal can't read it."""
    execution = await start_replied(harness)

    await check_refused(IllegalTransition, execution.append(replied(2)))
    await execution.end()
    await execution.send("add", message_id=ID)

    check_equal((await _read(execution)).payload, "1")
    check_equal(await _withdraw(execution), c.Reply(status="replied"))


@SUITE.case
async def an_unread_request_gets_no_reply(harness: Harness) -> None:
    """I66: a reply doesn't consume its message, and needs one."""
    execution = await start_asked(harness)

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(replied()))
        await check_refused(IllegalTransition, execution.append(replied(message_id="other")))


@SUITE.case
async def a_lost_owner_cannot_reply(harness: Harness) -> None:
    """I21, I66: the reply commits under the fence, so the sender gets that of the next owner."""
    execution = await _start_receiving(harness)
    await execution.evict()

    await check_refused(Stale, execution.append(replied("lost")))
    await execution.claim_when_due()
    await execution.append(replied("current"))

    check_equal((await _read(execution)).payload, '"current"')


@SUITE.case
async def the_end_leaves_requests_unanswered(harness: Harness) -> None:
    """I66: a sender learns that no reply can come, whether the workflow has received the request or not."""
    for start, withdrawal in ((start_asked, "withdrawn"), (_start_receiving, "unanswered")):
        execution = await start(harness)
        await execution.end()

        check_equal([(await ask(execution)).status for ask in (_read, _withdraw)], ["unanswered", withdrawal])


@SUITE.case
async def only_the_run_that_received_a_request_replies(harness: Harness) -> None:
    """I66: the next run can't reply to it, even if it has consumed another message at the same sequence."""
    execution = await (await _start_receiving(harness)).continue_as_new()
    await execution.claim()
    await execution.send("add", message_id="next")
    await execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="next"))

    await check_refused(IllegalTransition, execution.append(replied()))
    check_equal((await _read(execution)).status, "unanswered")


@SUITE.case
async def an_unread_request_moves_to_the_next_run(harness: Harness) -> None:
    """I58: its sender goes on waiting, and gets the reply of that run."""
    execution = await (await start_asked(harness)).continue_as_new()
    check_equal((await _read(execution)).status, "waiting")

    await execution.claim()
    await execution.append(CONSUMED, replied(2))

    check_equal((await _read(execution)).payload, "2")


@SUITE.case
async def a_reply_outlives_its_run(harness: Harness) -> None:
    """I63, I66: a reply and its large value move to the next run, and stay when the ended one is deleted."""
    execution, data = await _start_receiving(harness), f'"{mint()}"'.encode()
    put = c.PutValue(namespace=harness.namespace, digest=hashlib.sha256(data).hexdigest(), data=data)
    reference = (await harness.store.ask(put)).payload
    await execution.append(replied(reference))

    following = await execution.continue_as_new()
    await execution.ended_link.delete()
    if harness.subject.clock is not None:
        await harness.pass_days(30)
        await harness.send_heartbeat(mint("node"))

    check_equal((await _read(following)).payload, reference)
    check_equal((await harness.store.ask(c.ReadValue(namespace=put.namespace, digest=put.digest))).data, data)


@SUITE.case
async def a_late_reply_moves_to_the_next_run(harness: Harness) -> None:
    """I66: its sender gets it, and a resend is recognised, even if the request was received days ago."""
    execution = await _start_receiving(harness)
    await execution.release()
    await harness.pass_days(3)
    await execution.claim()
    await execution.append(replied("late"))

    following = await execution.continue_as_new()
    await following.send("add", message_id=ID)

    check_equal(await _read(following), c.Reply(status="replied", payload=RawJson('"late"')))


@SUITE.case
async def a_withdrawn_request_is_never_received(harness: Harness) -> None:
    """I66: it leaves the inbox, and neither its owner, a park nor a late resend brings it back."""
    execution = await start_asked(harness)

    check_equal([(await ask(execution)).status for ask in (_withdraw, _withdraw, _read)], ["withdrawn"] * 3)
    await check_refused(IllegalTransition, execution.append(CONSUMED))
    check((await execution.park(message("add"))).answered_seq is None, "the park stays open")
    check(not (await execution.send("add", message_id=ID)).resumed, "a resend has no effect")


@SUITE.case
async def a_withdrawal_and_a_consumption_exclude_each_other(harness: Harness) -> None:
    """I66: the sender learns exactly whether the workflow has the request."""
    for order in (1, -1):
        execution = await start_asked(harness)
        calls: list[c.Call[Any]] = [c.WithdrawMessage(**execution.at, message_id=ID), execution.append_call(CONSUMED)]

        withdrawal, _ = (await run_concurrently(map(harness.store.ask, calls[::order])))[::order]

        wanted = "received" if "MESSAGE_CONSUMED" in await execution.kinds() else "withdrawn"
        check_equal(withdrawal, c.Reply(status=wanted))  # type: ignore[arg-type]


@SUITE.case
async def a_reply_raises_the_replay_number_of_an_old_log(harness: Harness) -> None:
    """The log keeps its rules."""
    with harness.earlier_rules(4):
        execution = await _start_receiving(harness)
    before = await execution.head()

    await execution.append(replied())

    after = await execution.head()
    check_equal((after.replay, after.replay_rules), (5, before.replay_rules))


async def _read_left(execution: Execution) -> list[tuple[str, int | None, str | None]]:
    why = await execution.store.ask(c.ReadWhy(**execution.at))
    left = [reason for reason in why.reasons if reason.code in ("never-read", "unanswered")]
    check(all(reason.text in why.sentence for reason in left), f"the sentence has each reason: {why.sentence}")
    return [(reason.code, reason.count, reason.detail) for reason in left]


@SUITE.case
async def why_reports_unread_messages_after_every_end(harness: Harness) -> None:
    """I16: their senders were told that they are accepted. A withdrawn one doesn't count."""
    ends: list[Callable[[Execution], Awaitable[object]]] = [Execution.end, Execution.terminate, Execution.fail]
    cases = [(await harness.start_owned(), end) for end in ends] + [(await harness.start(), Execution.cancel)]
    for execution, end in cases:
        await execution.send("add", message_id=ID)
        await _withdraw(execution)
        for name in ("paid", "paid", "moved"):
            await execution.send(name)
        check_equal(await _read_left(execution), [])

        await end(execution)

        check_equal(await _read_left(execution), [("never-read", 3, '"paid", "moved"')])


async def _start_with_requests(harness: Harness) -> Execution:
    """Return an execution with a message, an answered and an open request, all received, and an unread message."""
    execution = await harness.start_owned()
    for name, wait in (("mail", "0/mail/0"), (ID, "0/add/0#request"), ("open", "0/open/0#request")):
        await execution.send(name, "#request", message_id=name)
        await execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id=name, wait=wait))
    await execution.append(replied())
    await execution.send("late")
    return execution


@SUITE.case
async def why_reports_requests_without_a_reply(harness: Harness) -> None:
    """I66: the id of its wait marks a request. The next link of a chain only inherits the unread messages."""
    terminated, continued = await _start_with_requests(harness), await _start_with_requests(harness)

    await terminated.terminate()
    await continued.continue_as_new()

    check_equal(await _read_left(terminated), [("never-read", 1, '"late"'), ("unanswered", 1, '"open"')])
    check_equal(await _read_left(continued.ended_link), [("unanswered", 1, '"open"')])
