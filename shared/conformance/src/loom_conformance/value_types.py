"""The member `types`, which goes wherever its value goes, and data that only looks like a reference."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import Invalid, NotFound, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import NULL, RawJson, encode
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint
from loom_conformance.large_values import forget_unused_values, read_value, store_value
from loom_conformance.waits import child, message

SUITE = Suite("types")

TYPES = RawJson(r'{"b": "Décimal",  "payload": ["\u0000", 1.50]}')
"""Notes that a parser would change, with the name of a member that stores carry."""
OTHER = RawJson('"other"')


@SUITE.case
async def the_first_event_has_the_types_of_the_start(harness: Harness) -> None:
    """I4: whichever call starts the execution. The next link has those of its own input."""
    started, receiver = await harness.start_owned(types=TYPES), harness.unknown_execution()
    await receiver.send(chain="*", types=OTHER, start=c.StartIfAbsent(workflow=WORKFLOW, types=TYPES))
    claimed, absent = harness.unknown_execution(), c.StartIfAbsent(workflow=WORKFLOW, types=TYPES)
    await harness.store.ask(claimed.claim_call(token=None, incarnation="*", start=absent))
    children = [await started.start_child("exact", types=TYPES, code_version="0")]
    children.append(await started.start_child("newest", types=TYPES))
    together = await harness.store.ask(started.children_call("a", "b", types=TYPES, code_version="0"))
    children += [await started.read_execution(item.child) for item in together.items if item]

    for execution in (receiver, claimed, *children):
        check_equal(await _list_types(execution), [TYPES])
    check_equal(await _list_types(started), [TYPES, None, None, None, None])

    following = await started.continue_as_new(types=OTHER)
    check_equal(await _list_types(following), [OTHER])
    await following.claim()
    check_equal(await _list_types(await following.continue_as_new()), [None])


@SUITE.case
async def appended_events_keep_their_types(harness: Harness) -> None:
    """I4: each has its own, also the last one when it is read as the end."""
    for end in ("EXECUTION_COMPLETED", "EXECUTION_FAILED", "EXECUTION_CANCELLED"):
        execution = await harness.start_owned()
        await execution.append(NewEvent(kind="STEP_COMPLETED", types=TYPES), "A", NewEvent(kind="B", types=OTHER))
        await execution.cancel()
        await execution.append(NewEvent(kind=end, types=TYPES))

        check_equal(await _list_types(execution), [None, TYPES, None, OTHER, None, TYPES])
        last = (await harness.store.ask(c.ReadEvents(**execution.at, from_seq=c.END))).end
        check_equal(last and last.types, TYPES)


@SUITE.case
async def a_consumed_message_has_the_types_of_its_send(harness: Harness) -> None:
    """I17: whether it answers a park, is found by a park, or is consumed by the owner."""
    parked = await harness.start_parked(message("mail"))
    parking, running = await harness.start_owned(), await harness.start_owned()
    for execution in (parked, parking, running):
        await execution.send(message_id="m", types=TYPES)
    for limit in (1, 10):
        inbox = await harness.store.ask(c.ReadInbox(**running.at, limit=limit))
        check_equal([each.types for each in inbox.items], [TYPES])

    await parking.park(message("mail"))
    await check_refused(Invalid, running.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m", types=OTHER)))
    await running.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))

    check_equal(await _list_types(parked), [None, None, TYPES, None])
    check_equal(await _list_types(parking), [None, None, TYPES, None])
    check_equal(await _list_types(running), [None, TYPES])


@SUITE.case
async def an_outcome_has_the_types_of_the_end_of_its_child(harness: Harness) -> None:
    """I17: whether a resume or the owner copies it, and also if the child had ended before it was attached."""
    resumed, attaching = await harness.start_owned(), await harness.start_owned()
    kid = await resumed.start_child("kid", types=OTHER)
    await _complete(kid, types=TYPES)
    await attaching.attach("kid", kid)
    check_equal((await resumed.edges())["kid"].types, TYPES)

    await resumed.park(child("kid"))
    check_equal([edge.types for edge in (await resumed.read_park()).edges], [None], "a park's edges, without outcomes")
    await resumed.resume("kid", "kid")
    await attaching.append(NewEvent(kind="CHILD_OUTCOME", child_key="kid"))

    check_equal(await _list_types(resumed), [None, None, None, TYPES, None])
    check_equal(await _list_types(attaching), [None, None, TYPES])


@SUITE.case
async def the_next_link_gets_the_types_of_messages_and_outcomes(harness: Harness) -> None:
    """I58: they move with the inbox and the edges."""
    first = await harness.start_owned()
    await first.send(message_id="m", types=TYPES)
    await _complete(await first.start_child("kid"), types=OTHER)

    following = await first.continue_as_new()
    await following.claim()
    await following.append(
        NewEvent(kind="MESSAGE_CONSUMED", message_id="m"), NewEvent(kind="CHILD_OUTCOME", child_key="kid")
    )

    check_equal(await _list_types(following), [None, TYPES, OTHER])


@SUITE.case
async def a_retry_is_recognised_whatever_its_types_are(harness: Harness) -> None:
    """I3: an upgraded worker or client may add them when it repeats a call. The first try counts."""
    start = harness.start_call()
    execution = harness.wrap_started(await harness.store.ask(start))
    await execution.claim()
    begin, sent = execution.child_call("kid"), await execution.send(message_id="m")
    begun = await harness.store.ask(begin)
    appended = await execution.append(NewEvent(kind="A"), batch_id="same")

    async with harness.check_unchanged(execution):
        check((await harness.store.ask(replace(start, types=TYPES))).created, "the start is a retry")
        check_equal(await harness.store.ask(replace(begin, types=TYPES)), begun)
        check_equal((await harness.store.ask(execution.child_call("kid", types=TYPES))).child, begun.child)
        check_equal(await execution.send(message_id="m", types=TYPES), sent)
        check_equal(await execution.append(NewEvent(kind="A", types=TYPES), batch_id="same"), appended)


@SUITE.case
async def types_count_towards_the_size_of_their_value(harness: Harness) -> None:
    """A value of the greatest size has no room for them."""
    limits, execution = await harness.limits(), await harness.start_owned()
    full, result = _text_of(limits.event_bytes), _text_of(limits.result_bytes)
    absent = c.StartIfAbsent(workflow=WORKFLOW, input=full, types=OTHER)
    many = [NewEvent(kind="A", types=_text_of(limits.event_bytes - len(NULL)))]
    many *= limits.append_bytes // limits.event_bytes + 1

    async with harness.check_unchanged(execution):
        await check_refused(TooLarge, harness.start(input=full, types=OTHER))
        await check_refused(TooLarge, harness.unknown_execution().send(chain="*", start=absent))
        claim = harness.unknown_execution().claim_call(token=None, incarnation="*", start=absent)
        await check_refused(TooLarge, harness.store.ask(claim))
        await check_refused(TooLarge, execution.start_child("kid", input=full, types=OTHER, code_version="0"))
        await check_refused(TooLarge, execution.continue_as_new(input=full, types=OTHER))
        await check_refused(TooLarge, execution.send(types=full))
        await check_refused(TooLarge, execution.append(NewEvent(kind="A", payload=full, types=OTHER)))
        await check_refused(TooLarge, execution.append(*many))
        end = NewEvent(kind="EXECUTION_COMPLETED", payload=result, types=OTHER)
        await check_refused(TooLarge, execution.append(end))


@SUITE.case
async def types_count_towards_the_size_of_the_log(harness: Harness) -> None:
    """Polls choose by `log_bytes` which logs they return."""
    parent = await harness.start_owned(types=TYPES)
    kid = await parent.start_child("kid", types=TYPES, code_version="0")
    await _complete(kid, types=TYPES)
    await parent.send(message_id="m", types=TYPES)
    await parent.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
    await parent.park(child("kid"))
    await parent.resume("kid", "kid")
    await parent.claim()
    await parent.park(message("mail"))
    await parent.send(types=TYPES)

    for execution in (parent, kid):
        texts = [event.payload + (event.types or "") for event in await execution.log()]
        check_equal((await execution.head()).log_bytes, len("".join(texts).encode()))


@SUITE.case
async def types_keep_the_large_value_that_they_refer_to(harness: Harness) -> None:
    """I63: also in the next link and in the parent, after the executions that got them first are deleted."""
    stored = [await store_value(harness, mint().encode()) for _ in range(5)]
    given, written, begun, sent, returned = [payload for payload, _ in stored]
    parent, chain = await harness.start_owned(types=given), await harness.start_owned()
    await parent.append(NewEvent(kind="A", types=written))
    await parent.start_child("other", types=begun, code_version="0")
    kid = await parent.start_child("kid")
    await _complete(kid, types=returned)
    await parent.park(child("kid"))
    await parent.resume("kid", "kid")
    await kid.delete()
    await chain.send(types=sent)
    await chain.continue_as_new()
    await chain.ended_link.delete()

    await forget_unused_values(harness)

    for _, digest in stored:
        await read_value(harness, digest)


@SUITE.case
async def responses_without_types_have_no_such_member(harness: Harness) -> None:
    """Null would be a value, as it is for payloads."""
    execution = await harness.start_owned()
    await execution.send()
    await _complete(await execution.start_child("kid"))

    for call in (c.ReadEvents(**execution.at), c.ReadInbox(**execution.at), c.ReadChildren(**execution.at)):
        check('"types"' not in encode(await harness.store.ask(call)), "the response has no `types`")


# --- data that looks like a reference ---------------------------------------------------------------------------------


@SUITE.case
async def data_that_looks_like_a_marker_comes_back_as_it_was_sent(harness: Harness) -> None:
    """I4: as an input, a message and a result. A reference to a value that isn't stored is no error."""
    for key in ("loom.value", r"loom\u002evalue", "loom.coded", r"loom\u002ecoded"):
        data = RawJson(f'{{"body":{{"{key}":"{"0" * 64}","bytes":5}}}}')
        parent = await harness.start_owned(input=data)
        kid = await parent.start_child("kid", input=data, code_version="0")
        await _complete(kid, payload=data)
        await harness.store.ask(c.Send(**parent.at, chain="*", message_id="m", name="mail", payload=data))
        await parent.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
        await parent.park(child("kid"))
        await parent.resume("kid", "kid")

        kinds = [event.kind for event in (*await parent.log(), *await kid.log()) if data in event.payload]
        copies = ["EXECUTION_STARTED", "MESSAGE_CONSUMED", "CHILD_OUTCOME", "EXECUTION_STARTED", "EXECUTION_COMPLETED"]
        check_equal(kinds, copies, f"the events with {data}")


@SUITE.case
async def an_escaped_reference_keeps_no_large_value(harness: Harness) -> None:
    """I63: it is data, also in a message that moves on from a link that uses the value."""
    payload, digest = await store_value(harness, mint().encode())
    data = RawJson(payload.replace("loom.value", r"loom\u002evalue"))
    first = await harness.start_owned(input=payload)
    await harness.store.ask(c.Send(**first.at, chain="*", message_id="m", name="mail", payload=data))
    await first.continue_as_new(input=data)
    await first.ended_link.delete()

    await forget_unused_values(harness)

    await check_refused(NotFound, read_value(harness, digest))


async def _list_types(execution: Execution) -> list[RawJson | None]:
    return [event.types for event in await execution.log()]


async def _complete(execution: Execution, payload: RawJson = NULL, types: RawJson | None = None) -> None:
    await execution.claim()
    await execution.append(NewEvent(kind="EXECUTION_COMPLETED", payload=payload, types=types))


def _text_of(size: int) -> RawJson:
    return RawJson.of("x" * (size - 2))
