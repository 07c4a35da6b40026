"""Waits for a batch of messages, which end when enough are unread and consume none."""

from __future__ import annotations

import json

from loom.errors import Stale
from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused, run_concurrently
from loom_conformance.harness import Harness
from loom_conformance.waits import batch, message

SUITE = Suite("message_batches")


@SUITE.case
async def the_last_message_of_a_batch_resumes_its_park(harness: Harness) -> None:
    """I16: the messages stay unread, and only the one that fills the batch answers the park. A retry says the same."""
    execution = await harness.start_parked(batch(3))

    sent = [await execution.send(message_id=id) for id in ("a", "a", "b", "c", "c", "d")]

    check_equal([each.resumed for each in sent], [False, False, False, True, True, False])
    check_equal(await execution.inbox(), ["a", "b", "c", "d"])
    log = await execution.log()
    check_equal([event.kind for event in log[-2:]], ["EXECUTION_SUSPENDED", "EXECUTION_RESUMED"])
    check_equal(json.loads(log[-1].payload), {"wait": batch(3).id, "keys": None, "by": "send"})
    head = await execution.head()
    check_equal((head.display_status, head.token.counter), ("runnable", execution.held_credential.token.counter + 1))


@SUITE.case
async def a_park_finds_a_full_batch(harness: Harness) -> None:
    """I16: enough unread messages answer a park at once, and fewer leave it open. Neither consumes one."""
    short, full = await harness.start_owned(), await harness.start_owned()
    for execution in (short, full):
        await execution.send(message_id="a")
        await execution.send(message_id="b")

    waiting, answered = await short.park(batch(3)), await full.park(batch(2))

    check_equal((waiting.answered_seq, answered.answered_seq), (None, answered.park_seq + 1))
    check_equal((await short.inbox(), await full.inbox()), (["a", "b"], ["a", "b"]))
    await check_refused(Stale, full.append("A"))
    check_equal((await short.send()).resumed, True)


@SUITE.case
async def only_matching_unread_messages_count(harness: Harness) -> None:
    """Messages with another name or key don't fill a batch, nor do those that another wait has consumed."""
    execution = await harness.start_parked(batch(1, key="k"), message("mail", "k"))
    await execution.send(key="k")
    check_equal(await execution.inbox(), [], "the inbox, after a wait for one message has got it first")
    await execution.claim()
    await execution.park(batch(2, key="k"))

    labels = (("post", "k"), ("mail", "other"), ("mail", None), ("mail", "k"), ("mail", "k"))
    sent = [await execution.send(name, key=key) for name, key in labels]

    check_equal([each.resumed for each in sent], [False, False, False, False, True])


@SUITE.case
async def one_of_many_senders_fills_a_batch(harness: Harness) -> None:
    """I16: of messages that are sent at the same time, exactly one answers the park."""
    execution = await harness.start_parked(batch(5))

    await run_concurrently(execution.send(message_id=f"m{number}") for number in range(8))

    inbox = await harness.store.ask(c.ReadInbox(**execution.at))
    check_equal([each.resumed for each in inbox.items], [number == 4 for number in range(8)])
    check_equal((await execution.kinds()).count("EXECUTION_RESUMED"), 1)
