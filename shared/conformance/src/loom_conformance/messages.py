"""Messages: their order, how they end a park, how they are consumed once, limits, and starts by a message."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from loom.errors import Deleted, Gone, IllegalTransition, InboxFull, Invalid, KeyReused, NotFound, Stale, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.debts import DebtCounts
from loom.kernel.model.events import Event, NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.rules.polls import encode_log
from loom.wire.codec import decode_answer
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused, drop_caller, run_concurrently
from loom_conformance.debts import pay
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint
from loom_conformance.subject import NotReachable
from loom_conformance.waits import message, timer

SUITE = Suite("messages")
FILLABLE = 1_000
FAR_MS = 3_600_000


def _read_consumed(log: Iterable[Event]) -> list[dict[str, object]]:
    return [json.loads(event.payload) for event in log if event.kind == "MESSAGE_CONSUMED"]


@SUITE.case
async def messages_are_received_in_order(harness: Harness) -> None:
    """I16: messages are numbered from 1 and read in the order in which they were sent."""
    execution = await harness.start_owned()

    seqs = [(await execution.send("mail", number, message_id=f"m{number}")).inbox_seq for number in range(3)]

    check_equal(seqs, [1, 2, 3])
    check_equal(await execution.inbox(), ["m0", "m1", "m2"])
    check_equal(await execution.kinds(), ["EXECUTION_STARTED"], "the log, which messages don't change")


@SUITE.case
async def an_inbox_is_read_by_name_and_key(harness: Harness) -> None:
    """Reading an inbox with a name or key returns only the messages that match."""
    execution = await harness.start_owned()
    for name, key in (("a", None), ("b", "x"), ("b", "y")):
        await execution.send(name, key=key, message_id=f"{name}{key}")

    check_equal(await execution.inbox("b"), ["bx", "by"])
    check_equal(await execution.inbox("b", "y"), ["by"])
    inbox = await harness.store.ask(c.ReadInbox(**execution.at, limit=2))
    check_equal([(item.name, item.key) for item in inbox.items], [("a", None), ("b", "x")])


@SUITE.case
async def an_inbox_is_read_in_pages(harness: Harness) -> None:
    """The next page of an inbox begins after the given `inbox_seq`, also with a name or key."""
    execution = await harness.start_owned()
    for name, key in (("a", None), ("b", "x"), ("a", None), ("b", "y")):
        await execution.send(name, key=key)

    first = c.ReadInbox(**execution.at, after=1)
    for call, seqs in (
        (replace(first, limit=2), [2, 3]),
        (replace(first, name="a"), [3]),
        (replace(first, name="b", key="y"), [4]),
        (replace(first, after=4), []),
    ):
        inbox = await harness.store.ask(call)
        check_equal([item.inbox_seq for item in inbox.items], seqs, str(call))


@SUITE.case
async def a_message_resumes_the_park_that_waits_for_it(harness: Harness) -> None:
    """I16: a message that the park waits for is consumed and resumes the execution, in one transaction."""
    execution = await harness.start_parked(message("mail", id="w"))

    sent = await execution.send("mail", {"n": 1}, message_id="m1")

    consumed, resumed = (await execution.log())[-2:]
    check_equal((consumed.kind, resumed.kind), ("MESSAGE_CONSUMED", "EXECUTION_RESUMED"))
    check_equal(
        drop_caller(json.loads(consumed.payload)),
        {"message_id": "m1", "name": "mail", "key": None, "payload": {"n": 1}, "wait": "w"},
    )
    check_equal(json.loads(resumed.payload), {"wait": "w", "keys": None, "by": "send"})
    check_equal(resumed.answers_park, execution.park_seq)
    check_equal((sent.resumed, await execution.inbox()), (True, []))
    head = await execution.head()
    check_equal((head.display_status, head.token.counter), ("runnable", execution.held_credential.token.counter + 1))


@SUITE.case
async def a_park_finds_a_message_that_came_earlier(harness: Harness) -> None:
    """I16: if a matching message is already there, the park consumes the oldest one and is resumed at once."""
    execution = await harness.start_owned()
    for number in range(3):
        await execution.send("mail", number, message_id=f"m{number}")

    parked = await execution.park(message("mail"))

    log = await execution.log()
    check_equal([e.kind for e in log[-3:]], ["EXECUTION_SUSPENDED", "MESSAGE_CONSUMED", "EXECUTION_RESUMED"])
    check_equal(_read_consumed(log)[0]["message_id"], "m0")
    check_equal((parked.park_seq, parked.answered_seq), (log[-3].seq, log[-1].seq))
    check_equal(await execution.inbox(), ["m1", "m2"])
    await check_refused(Stale, execution.append("A"))


@SUITE.case
async def a_wait_with_a_key_ignores_other_keys(harness: Harness) -> None:
    """A wait with a key ignores messages with another key or none. A wait without a key accepts any."""
    keyed, loose = await harness.start_parked(message("mail", "k1")), await harness.start_parked(message("mail"))

    check_equal((await keyed.send("mail", key="k2")).resumed, False)
    check_equal((await keyed.send("mail")).resumed, False)
    check_equal((await keyed.send("mail", key="k1")).resumed, True)
    check_equal((await loose.send("mail", key="k2")).resumed, True)


@SUITE.case
async def a_message_with_another_name_stays_in_the_inbox(harness: Harness) -> None:
    """A message that the park doesn't wait for stays in the inbox, and the park stays open."""
    execution = await harness.start_parked(message("mail"), timer(FAR_MS))
    log = await execution.log()

    sent = await execution.send("post")

    check_equal((sent.resumed, await execution.log()), (False, log))
    check_equal((await execution.head()).park_seq, execution.park_seq)


@SUITE.case
async def a_park_with_several_waits_gets_the_oldest_message(harness: Harness) -> None:
    """I16: a park with several message waits gets the message that was sent first."""
    execution = await harness.start_owned()
    await execution.send("second-wait", message_id="older")
    await execution.send("first-wait", message_id="newer")

    await execution.park(message("first-wait"), message("second-wait"))

    check_equal(_read_consumed(await execution.log())[0]["message_id"], "older")


@SUITE.case
async def each_message_is_consumed_once(harness: Harness) -> None:
    """I16: an execution that parks again and again gets each message once."""
    execution = await harness.start()
    for number in range(4):
        await execution.send("mail", number, message_id=f"m{number}")

    for _ in range(4):
        await execution.claim()
        await execution.park(message("mail"))

    check_equal([item["message_id"] for item in _read_consumed(await execution.log())], ["m0", "m1", "m2", "m3"])
    check_equal(await execution.inbox(), [])


@SUITE.case
async def of_concurrent_messages_one_resumes_the_park(harness: Harness) -> None:
    """I9: of eight messages sent at the same time one resumes the execution. The others stay in the inbox."""
    execution = await harness.start_parked(message("mail"))

    answers = await run_concurrently(execution.send("mail", number) for number in range(8))

    check_equal(sorted(getattr(answer, "resumed", None) for answer in answers), [False] * 7 + [True])
    check_equal((await execution.kinds()).count("EXECUTION_RESUMED"), 1)
    check_equal(len(await execution.inbox()), 7)


@SUITE.case
async def a_concurrent_message_and_park_end_in_a_resume(harness: Harness) -> None:
    """I16: a message and a park that meet always end in a resume, whichever comes first."""
    for order in (0, 1):
        execution = await harness.start_owned()
        calls = [execution.send("mail"), execution.park(message("mail"))]
        await run_concurrently(calls[::-1] if order else calls)

        check_equal((await execution.kinds())[-3:], ["EXECUTION_SUSPENDED", "MESSAGE_CONSUMED", "EXECUTION_RESUMED"])


@SUITE.case
async def a_running_owner_sees_and_consumes_messages(harness: Harness) -> None:
    """H14: appends and renewals report waiting messages. The owner consumes each once, with MESSAGE_CONSUMED."""
    execution = await harness.start_owned()
    check_equal((await execution.append("A")).pending.messages, False)
    await execution.send("mail", 7, message_id="m1")
    check_equal((await execution.append("A")).pending.messages, True)
    check_equal((await execution.renew()).pending.messages, True)

    answer = await execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m1", wait="w"))

    check_equal((answer.pending.messages, await execution.inbox()), (False, []))
    check_equal(
        list(map(drop_caller, _read_consumed(await execution.log()))),
        [{"message_id": "m1", "name": "mail", "key": None, "payload": 7, "wait": "w"}],
    )
    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m1")))
        await check_refused(
            IllegalTransition, execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="never sent"))
        )


@SUITE.case
async def an_append_cannot_consume_a_message_twice(harness: Harness) -> None:
    """I16: an append that consumes the same message twice is refused."""
    execution = await harness.start_owned()
    await execution.send("mail", message_id="m1")
    twice = [NewEvent(kind="MESSAGE_CONSUMED", message_id="m1")] * 2

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(*twice))


@SUITE.case
async def a_message_to_an_ended_execution_is_refused(harness: Harness) -> None:
    """An ended execution refuses messages. Unknown ids get `not-found`, deleted ones `deleted`, other chains `gone`."""
    ended, deleted, living = await harness.start_ended(), await harness.start_deleted(), await harness.start_owned()

    async with harness.check_unchanged(ended, deleted, living):
        await check_refused(NotFound, harness.unknown_execution().send())
        await check_refused(IllegalTransition, ended.send())
        await check_refused(Deleted, deleted.send())
        await check_refused(Gone, living.send(chain=harness.unknown_execution().chain.chain))
    await living.send(chain="*")


@SUITE.case
async def a_pending_execution_accepts_messages(harness: Harness) -> None:
    """I16: a pending execution accepts messages, and its first park gets them."""
    execution = await harness.start()

    await execution.send("mail")
    await execution.claim()

    check_equal((await execution.park(message("mail"))).answered_seq, 4)


@SUITE.case
async def a_message_keeps_the_token_in_unfenced_mode(harness: Harness) -> None:
    """In unfenced mode a message resumes the execution but keeps its token, as no credential has to be invalidated."""
    execution = await harness.start_unfenced()
    await execution.park(message("mail"))

    await execution.send("mail")

    check_equal(((await execution.head()).token, (await execution.kinds())[-1]), (0, "EXECUTION_RESUMED"))
    await execution.append("A")


@SUITE.case
async def a_message_names_its_sender(harness: Harness) -> None:
    """I30: a message sent with a credential names its sender, but not the secret. The sender doesn't change."""
    sender, receiver = await harness.start_owned(), await harness.start_owned()

    async with harness.check_unchanged(sender):
        await receiver.send("mail", sender=sender.held_credential)

    (received,) = (await harness.store.ask(c.ReadInbox(**receiver.at))).items
    check(sender.ref.execution_id in (received.sender or ""), "the sender is named")
    check(sender.held_credential.grant_secret not in (received.sender or ""), "the grant secret is not shown")


@SUITE.case
async def a_full_inbox_refuses_messages(harness: Harness) -> None:
    """A full inbox refuses messages, except one that ends a park. Consuming a message makes room."""
    execution, limits = await harness.start_owned(), await harness.limits()
    if limits.inbox_waiting > FILLABLE:
        raise NotReachable("this store's inbox limit is too large to be reached by sending")
    for number in range(limits.inbox_waiting):
        await execution.send("mail", message_id=f"m{number}")

    async with harness.check_unchanged(execution):
        await check_refused(InboxFull, execution.send("mail"))
    await execution.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m0"))
    await execution.send("mail")
    await execution.park(message("other"))
    check_equal((await execution.send("other")).resumed, True)


@SUITE.case
async def a_message_over_the_limit_is_too_large(harness: Harness) -> None:
    """A message larger than an event may be is refused, as it becomes the payload of one."""
    execution, limits = await harness.start_owned(), await harness.limits()

    async with harness.check_unchanged(execution):
        await check_refused(TooLarge, execution.send("mail", "x" * limits.event_bytes))


@SUITE.case
async def a_resume_with_null_consumes_no_message(harness: Harness) -> None:
    """H55: a resume with `null` consumes no message. The next park still gets one."""
    execution = await harness.start_parked(message("mail"))
    await execution.resume(None)
    await execution.send("mail", message_id="m1")
    await execution.claim()

    await execution.park(message("mail"))

    check_equal([item["message_id"] for item in _read_consumed(await execution.log())], ["m1"])


@SUITE.case
async def an_unseen_cancel_request_comes_before_a_message(harness: Harness) -> None:
    """I57: if a park finds a message and an unseen cancel request, the request resumes it and the message stays."""
    execution = await harness.start_owned()
    await execution.send("mail", message_id="m1")
    await execution.cancel()

    await execution.park(message("mail"))

    check_equal(
        ((await execution.kinds())[-2:], await execution.inbox()),
        (["EXECUTION_SUSPENDED", "EXECUTION_RESUMED"], ["m1"]),
    )


@SUITE.case
async def messages_of_many_senders_are_consumed_exactly_once(harness: Harness) -> None:
    """I16: with many concurrent senders, a receiver that parks again and again consumes each message exactly once."""
    receiver = await harness.start()
    ids = [mint("message") for _ in range(24)]

    async def receive() -> c.Parked:
        await receiver.claim_when_due()
        return await receiver.park(message("mail"))

    for start in range(0, len(ids), 4):
        sends = [receiver.send("mail", message_id=each) for each in ids[start : start + 4]]
        await run_concurrently([*sends, receive()])
    await _drain(receiver)

    check_equal(sorted(str(item["message_id"]) for item in _read_consumed(await receiver.log())), sorted(ids))


async def _drain(receiver: Execution) -> None:
    while await receiver.inbox():
        if (await receiver.head()).status == "running":
            await receiver.claim_when_due()
            await receiver.park(message("mail"))


# --- messages that start their receiver -------------------------------------------------------------------------------


def _start(harness: Harness, **members: Any) -> c.StartIfAbsent:
    return c.StartIfAbsent(**({"workflow": WORKFLOW, "queue": harness.queue, "input": RawJson('{"n":1}')} | members))


@SUITE.case
async def a_message_can_start_its_receiver(harness: Harness) -> None:
    """A message can start its receiver, in one transaction. If the receiver exists, it just gets the message."""
    receiver = harness.unknown_execution()
    first = await receiver.send("mail", 1, chain="*", message_id="m1", start=_start(harness))

    head = await receiver.head()
    body = json.loads((await receiver.log())[0].payload)
    check_equal((first.inbox_seq, first.resumed, head.status), (1, False, "pending"))
    check_equal((head.workflow, head.queue, int(head.chain)), (WORKFLOW, harness.queue, int(head.incarnation)))
    check_equal((body["input"], await receiver.inbox()), ({"n": 1}, ["m1"]))
    second = await receiver.send("mail", 2, chain="*", message_id="m2", start=_start(harness, workflow="other"))

    check_equal((second.inbox_seq, (await receiver.head()).incarnation), (2, head.incarnation))
    check_equal((await receiver.kinds(), await receiver.inbox()), (["EXECUTION_STARTED"], ["m1", "m2"]))


@SUITE.case
async def a_receiver_started_by_a_message_gets_it(harness: Harness) -> None:
    """I16: a receiver that was started by a message gets it at its first park."""
    receiver = harness.unknown_execution()
    await receiver.send("mail", chain="*", start=_start(harness))
    receiver.ref = (await receiver.head()).ref
    await receiver.claim()

    parked = await receiver.park(message("mail"))

    check(parked.answered_seq is not None, "the park answered itself")


@SUITE.case
async def a_retried_message_with_a_start_has_one_effect(harness: Harness) -> None:
    """I3, I16: a retried message with a start has one effect, even after the message was consumed."""
    receiver = harness.unknown_execution()
    facts: dict[str, Any] = {"chain": "*", "message_id": "m", "start": _start(harness)}
    answers = await run_concurrently(receiver.send("mail", 1, **facts) for _ in range(8))
    first = answers[0]
    check_equal({repr(answer) for answer in answers}, {repr(first)})
    check_equal((await receiver.kinds(), await receiver.inbox()), (["EXECUTION_STARTED"], ["m"]))
    receiver.ref = (await receiver.head()).ref
    await receiver.claim()
    await receiver.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
    await receiver.end()

    async with harness.check_unchanged(receiver):
        check_equal(await receiver.send("mail", 1, **facts), first)
        await check_refused(KeyReused, receiver.send("mail", 2, **facts))
        await check_refused(IllegalTransition, receiver.send("mail", 1, chain="*", start=_start(harness)))


@SUITE.case
async def a_message_does_not_restart_a_deleted_execution(harness: Harness) -> None:
    """I5, H48: a message never starts a deleted execution again, nor a chain that it names and that doesn't exist."""
    deleted, nobody = await harness.start_deleted(), harness.unknown_execution()

    async with harness.check_unchanged(deleted):
        await check_refused(Deleted, deleted.send(chain="*", start=_start(harness)))
        await check_refused(Deleted, deleted.send(start=_start(harness)))
    await check_refused(NotFound, nobody.send(start=_start(harness)))
    check_equal(await nobody.log(), ())


@SUITE.case
async def a_message_cannot_start_a_reserved_id(harness: Harness) -> None:
    """A message can't start an execution whose id contains `~`. Such ids are reserved for children and ended links."""
    receiver = harness.unknown_execution().ended_link

    await check_refused(Invalid, receiver.send(chain="*", start=_start(harness)))
    check_equal(await receiver.log(), ())


@SUITE.case
async def a_start_by_a_message_has_size_limits(harness: Harness) -> None:
    """Message and input are each checked against the size limit. If one is too large, nothing is started."""
    receiver, limits = harness.unknown_execution(), await harness.limits()
    large = RawJson.of("x" * limits.event_bytes)

    await check_refused(TooLarge, receiver.send(chain="*", start=_start(harness, input=large)))
    await check_refused(TooLarge, receiver.send("mail", "x" * limits.event_bytes, chain="*", start=_start(harness)))
    check_equal(await receiver.log(), ())


@SUITE.case
async def a_stale_sender_starts_nothing(harness: Harness) -> None:
    """I30, H15: a message with a stale sender is refused and starts nothing."""
    sender, receiver = await harness.start_owned(), harness.unknown_execution()
    was = sender.held_credential
    await sender.release()

    await check_refused(Stale, receiver.send(chain="*", start=_start(harness), sender=was))
    check_equal(await receiver.log(), ())


@SUITE.case
async def no_start_has_a_delay_that_uses_up_its_timeout(harness: Harness) -> None:
    """The execution would never run. That goes for a start, a child and a start by a message."""
    never = {"delay_ms": FAR_MS, "timeout_ms": FAR_MS}
    parent = await harness.start_owned()

    await check_refused(Invalid, harness.start(**never))
    await check_refused(Invalid, harness.start(begins_at=await harness.now() + 2 * FAR_MS, timeout_ms=FAR_MS))
    await check_refused(Invalid, parent.start_child("late", code_version="0", **never))
    await check_refused(Invalid, harness.unknown_execution().send(chain="*", start=_start(harness, **never)))


@SUITE.case
async def a_start_by_a_message_can_have_a_delay_and_a_timeout(harness: Harness) -> None:
    """A start by a message accepts `delay_ms` and `timeout_ms`, as a normal start does."""
    receiver = harness.unknown_execution()
    await receiver.send(chain="*", start=_start(harness, delay_ms=FAR_MS, timeout_ms=2 * FAR_MS))

    head = await receiver.head()

    check_equal((head.not_before, head.deadline_at), (head.created_at + FAR_MS, head.created_at + 2 * FAR_MS))


@SUITE.case
async def an_append_of_a_message_returns_it(harness: Harness) -> None:
    """I3, I16: so the owner needn't read the event. A retry gets the same."""
    execution = await harness.start_owned()
    await execution.send("mail", "dear", message_id="m")
    call = execution.append_call(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))

    taken = await harness.store.ask(call)

    check_equal(taken.log, encode_log((await execution.log())[-1:]))
    check_equal(await harness.store.ask(call), taken)


@SUITE.case
async def a_result_travels_with_the_next_message(harness: Harness) -> None:
    """I3, I16: both are written or neither. The response has the message alone, also that to a retry."""
    execution = await harness.start_owned()
    await execution.send(value="é", message_id="m")
    begun, completed = pay()
    await execution.append(begun)
    async with harness.check_unchanged(execution):
        await check_refused(
            IllegalTransition, execution.append(completed, NewEvent(kind="MESSAGE_CONSUMED", message_id="x"))
        )

    taken = await harness.store.ask(
        call := execution.append_call(completed, NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
    )

    log, head = await execution.log(), await execution.head()
    check_equal([each.kind for each in log[2:]], ["STEP_COMPLETED", "MESSAGE_CONSUMED"])
    check_equal(taken, c.Appended(first_seq=log[2].seq, last_seq=log[3].seq, pending=c.PendingWork(), log=taken.log))
    check_equal(decode_answer(c.Log, (taken.log or "").encode()).events, log[3:])
    check_equal(head.log_bytes, sum(len(each.payload.encode()) for each in log))
    check_equal(head.debts, DebtCounts(owed=1))
    check_equal(await execution.inbox(), [])
    check_equal(await harness.store.ask(call), taken)
