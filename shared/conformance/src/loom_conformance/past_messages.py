"""Past messages: a chain recognises what its earlier links have consumed, and keeps their replies, but no payloads."""

from __future__ import annotations

from typing import Any

from loom.errors import KeyReused, NotFound
from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.expiring import NEVER, read_logs
from loom_conformance.harness import Execution, Harness, mint
from loom_conformance.large_values import forget_unused_values, read_value, store_value
from loom_conformance.repeats import mark
from loom_conformance.requests import CONSUMED, ID, replied
from loom_conformance.reruns import make_rerun
from loom_conformance.successors import send_for_next_run

SUITE = Suite("past-messages")
FIRST = c.Sent(inbox_seq=1, resumed=False)


async def _continue_after_reply(harness: Harness, reply: Any = 7, **message: Any) -> tuple[Execution, Execution]:
    """Return an ended link that has replied to a message, and the next link with an owner."""
    first = await harness.start_owned()
    await first.send(message_id=ID, **message)
    await first.append(CONSUMED, replied(reply))
    second = await first.continue_as_new()
    await second.claim()
    return first.ended_link, second


async def _read_reply(run: Execution) -> RawJson | None:
    return (await run.store.ask(c.ReadReply(**run.at, message_id=ID))).payload


@SUITE.case
async def a_message_is_recognised_after_the_deletion_of_its_link(harness: Harness) -> None:
    """I16, I66: in any spelling, and with its reply. Later messages get later numbers."""
    ended, run = await _continue_after_reply(harness, value={"a": 1, "b": 2})

    await ended.delete()

    check_equal(await run.send(message_id=ID, value={"b": 2, "a": 1}), FIRST)
    await check_refused(KeyReused, run.send(message_id=ID, value={"a": 1}))
    await check_refused(KeyReused, run.send(message_id=ID, value={"a": 1, "b": 2}, key="other"))
    check_equal(await _read_reply(run), "7")
    check_equal(await run.store.ask(c.WithdrawMessage(**run.at, message_id=ID)), c.Reply(status="replied"))
    check_equal((await run.send(message_id="next")).inbox_seq, 2)
    check_equal(await run.inbox(), ["next"])


@SUITE.case
async def the_next_link_inherits_a_message_that_was_consumed_but_not_read(harness: Harness) -> None:
    """I16: before the newer messages, and with its large payload."""
    payload, digest = await store_value(harness, f'"{mint()}"'.encode())
    first = await harness.start_owned()
    await first.send(message_id=ID, payload=payload)
    await first.append(CONSUMED)
    await first.send(message_id="next")

    second = await first.continue_as_new(unread=(ID, "unknown"))
    await first.ended_link.delete()
    await forget_unused_values(harness)

    check_equal(await second.inbox(), [ID, "next"])
    await read_value(harness, digest)


@SUITE.case
async def an_answered_request_is_never_unread_again(harness: Harness) -> None:
    """I66: the next link would carry it out a second time."""
    first = await harness.start_owned()
    await first.send(message_id=ID)
    await first.append(CONSUMED, replied(7))

    second = await first.continue_as_new(unread=(ID,))

    check_equal(await second.inbox(), [])


@SUITE.case
async def a_deleted_coded_payload_is_recognised(harness: Harness) -> None:
    """I3: by its fingerprint, or by its bytes if it had none."""
    for first in (mark(b"one", b"f"), mark(b"two")):
        ended, run = await _continue_after_reply(harness, payload=first)

        await ended.delete()

        check_equal(await run.send(message_id=ID, payload=mark(b"two", b"f")), FIRST)
        await check_refused(KeyReused, run.send(message_id=ID, payload=mark(b"three", b"g")))


@SUITE.case
async def a_payload_is_deleted_with_its_link(harness: Harness) -> None:
    """I16: until then, even a large payload is compared. A large reply stays."""
    (payload, of_payload), (reply, of_reply) = [await store_value(harness, f'"{mint()}"'.encode()) for _ in range(2)]
    ended, run = await _continue_after_reply(harness, payload=payload)
    other_ended, other = await _continue_after_reply(harness, reply)
    await check_refused(KeyReused, run.send(message_id=ID))

    await ended.delete()
    await other_ended.delete()

    check_equal(await run.send(message_id=ID, payload=payload), FIRST)
    check_equal(await _read_reply(other), reply)
    await forget_unused_values(harness)
    await check_refused(NotFound, read_value(harness, of_payload))
    await read_value(harness, of_reply)


@SUITE.case
async def a_rerun_recognises_the_messages_of_earlier_links(harness: Harness) -> None:
    """I16: also when the failed run has been deleted."""
    _, failed = await _continue_after_reply(harness)
    await failed.end("EXECUTION_FAILED")

    rerun = await make_rerun(failed)
    await failed.ended_link.delete()

    check_equal((await rerun.send(message_id=ID), await rerun.inbox()), (FIRST, []))


@SUITE.case
async def a_successor_recognises_the_messages_of_earlier_links(harness: Harness) -> None:
    """I71."""
    _, last = await _continue_after_reply(harness)
    await last.end()

    successor = await send_for_next_run(last, "next", ID)

    check_equal((await successor.inbox(), await _read_reply(successor)), (["next"], "7"))


@SUITE.case
async def an_erasure_only_leaves_the_ids_of_past_messages(harness: Harness) -> None:
    """I74: no digest or key remains, by which a guess could be confirmed."""
    ended, last = await _continue_after_reply(harness, value="secret")
    await last.end()

    logs = await read_logs(ended, last)
    await harness.store.ask(c.EraseExecutions(namespace=harness.namespace, requested_at=NEVER, items=logs))

    check_equal(await last.send(message_id=ID, value="guess", key="guess", chain=ANY), FIRST)
