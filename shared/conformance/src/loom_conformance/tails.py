"""Tails: a worker that keeps parked workflows gets long logs from their last answered park on."""

from __future__ import annotations

from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.rules.tails import TAIL_EVENTS, TAILS_BYTES
from loom.wire.codec import decode_answer
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint_grant_secret
from loom_conformance.waits import message

SUITE = Suite("tails")

_Events = tuple[tuple[int, str], ...]


def _outline(events: tuple[Event, ...]) -> _Events:
    return tuple((event.seq, event.payload) for event in events)


async def _read_from(execution: Execution, first_seq: int) -> _Events:
    return _outline((await execution.log())[first_seq - 1 :])


async def _poll_logs(harness: Harness, tails_from: int) -> list[_Events]:
    call = c.ClaimRunnable(
        namespace=harness.namespace,
        queue=harness.queue,
        workflows=(f"{WORKFLOW}@0",),
        max=5,
        grant_secret=mint_grant_secret(),
        owner="w",
        replay=REPLAY,
        tails_from=tails_from,
    )
    claims = await harness.store.ask(call)
    return [_outline(decode_answer(c.Log, item.log.encode()).events) if item.log else () for item in claims.items]


async def _wake(harness: Harness, times: int, payload: str = "") -> Execution:
    """Start an execution that parks and gets a message so many times. Each time adds three events."""
    execution = await harness.start()
    for _ in range(times):
        await execution.claim()
        await execution.park(message("mail"))
        await execution.send("mail", payload)
    return execution


@SUITE.case
async def a_long_log_comes_from_its_last_answered_park(harness: Harness) -> None:
    """A poll with `tails_from` gets a shorter log whole, and a log of that length from its last answered park on."""
    short, long = await _wake(harness, 1), await _wake(harness, 2)

    check_equal(await _poll_logs(harness, tails_from=7), [await _read_from(short, 1), await _read_from(long, 5)])


@SUITE.case
async def a_tail_with_many_events_is_left_out(harness: Harness) -> None:
    """A tail comes with all its events or not at all. A long log without an answered park has none."""
    await harness.start()
    fitting, longer = await _wake(harness, 1), await _wake(harness, 1)
    for _ in range(TAIL_EVENTS - 3):
        await fitting.note()
        await longer.note()
    await longer.note()

    check_equal(await _poll_logs(harness, tails_from=1), [(), await _read_from(fitting, 2), ()])


@SUITE.case
async def tails_share_the_bytes_of_a_response(harness: Harness) -> None:
    """A tail that is larger than its share is left out, so that a response with many claims stays small."""
    small, _ = await _wake(harness, 1), await _wake(harness, 1, "x" * (TAILS_BYTES // 2))

    check_equal(await _poll_logs(harness, tails_from=1), [await _read_from(small, 2), ()])
