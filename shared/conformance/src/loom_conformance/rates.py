"""Rates of steps: permits, turns, and the event and wait of a step that a rate delays."""

from __future__ import annotations

import asyncio
from itertools import pairwise
from typing import Any

from loom.errors import Invalid
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.store.rates import make_wait
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Execution, Harness, event, mint, mint_grant_secret

SUITE = Suite("rates")

HOUR_MS = 3_600_000
DELAYED = event("EXECUTION_STEP_DELAYED", {"command": "0/charge/0", "type": "step", "rate": "r", "at": 1, "until": 2})


class Waitlist:
    """A rate of its own, by default with one permit an hour, and an owner that asks for its permits."""

    def __init__(self, owner: Execution, interval_ms: int = HOUR_MS) -> None:
        self.owner = owner
        self.members = {"rate": mint("rate"), "interval_us": interval_ms * 1000}

    async def ask(self, owner: Execution | None = None, **members: Any) -> c.Permit:
        """Ask for a permit, as another `owner` if you pass one."""
        return await (owner or self.owner).request_permit(**self.members | members)


async def _open_waitlist(harness: Harness, interval_ms: int = HOUR_MS) -> Waitlist:
    return Waitlist(await harness.start_owned(24 * HOUR_MS), interval_ms)


def _describe(permits: list[c.Permit], first: c.Permit) -> list[tuple[bool, float]]:
    """Return whether each was granted, and its time in hours after the first."""
    return [(permit.granted, (permit.at - first.at) / HOUR_MS) for permit in permits]


@SUITE.case
async def steps_without_a_permit_get_one_turn_each(harness: Harness) -> None:
    """I69: the first gets a permit for now. All executions share the waitlist."""
    waitlist, other = await _open_waitlist(harness), await harness.start_owned()

    async with harness.check_unchanged(waitlist.owner):
        permits = [await waitlist.ask(), await waitlist.ask(other), await waitlist.ask(), await waitlist.ask(other)]

    check_equal(_describe(permits, permits[0]), [(True, 0), (False, 1), (False, 2), (False, 3)])
    check_equal(permits[0].wait_ms, 0)
    check(HOUR_MS < permits[2].wait_ms <= 2 * HOUR_MS, "a turn says how long it is from now")


@SUITE.case
async def each_name_key_and_namespace_has_its_own_permits(harness: Harness) -> None:
    """I69: no key is a key, too."""
    waitlist, far = await _open_waitlist(harness), await harness.start_owned(namespace=mint("far"))
    others: list[dict[str, Any]] = [{}, {"key": "a"}, {"key": "b"}, {"rate": mint("rate")}, {"owner": far}]

    check_equal([(await waitlist.ask(**each)).granted for each in others * 2], [True] * 5 + [False] * 5)


@SUITE.case
async def rivals_never_get_permits_too_close_together(harness: Harness) -> None:
    """I69: after an outage, all steps in the waitlist are overdue at once."""
    waitlist = await _open_waitlist(harness, 1_000)
    owners = [await harness.start_owned() for _ in range(4)]

    permits = await asyncio.gather(*(waitlist.ask(owner, overdue_ms=HOUR_MS) for owner in owners * 3))

    times = sorted(permit.at for permit in permits if permit.granted)
    check(len(times) > 1, "steps whose turn has come get permits a few seconds ahead")
    check(all(later - earlier >= 1_000 for earlier, later in pairwise(times)), f"permits are a second apart: {times}")
    check(all(permit.wait_ms <= 5_000 for permit in permits if permit.granted), "no permit is far ahead")


@SUITE.case
async def a_step_keeps_its_turn_if_the_one_before_was_late(harness: Harness) -> None:
    """Only a step whose turn another one has used goes to the end of the waitlist."""
    waitlist = await _open_waitlist(harness)
    first, _, _ = [await waitlist.ask() for _ in range(3)]
    await harness.pass_time(2)

    permits = [await waitlist.ask(overdue_ms=0), await waitlist.ask(overdue_ms=HOUR_MS)]

    check_equal(_describe(permits, first), [(False, 1), (False, 3)])


@SUITE.case
async def a_new_step_does_not_overtake_the_line(harness: Harness) -> None:
    """The permit that has just become free is for the step that booked it."""
    waitlist = await _open_waitlist(harness)
    first, _, _ = [await waitlist.ask() for _ in range(3)]
    await harness.turn_clock(HOUR_MS)

    check_equal(_describe([await waitlist.ask(), await waitlist.ask(overdue_ms=0)], first), [(False, 3), (True, 1)])


@SUITE.case
async def nobody_waits_behind_an_abandoned_line(harness: Harness) -> None:
    """Its steps were cancelled, or have no worker."""
    waitlist = await _open_waitlist(harness)
    for _ in range(4):
        await waitlist.ask()
    await harness.turn_clock(HOUR_MS + 6_000)

    permits = [await waitlist.ask(), await waitlist.ask()]

    check_equal(_describe(permits, permits[0]), [(True, 0), (False, 1)])


async def _start_ranked(harness: Harness, *priorities: int) -> list[Execution]:
    return [await harness.start_owned(24 * HOUR_MS, priority=priority) for priority in priorities]


@SUITE.case
async def a_step_books_behind_its_own_and_higher_priorities(harness: Harness) -> None:
    """It doesn't wait for lower ones."""
    waitlist, (low, high) = await _open_waitlist(harness), await _start_ranked(harness, -100, 100)

    permits = [await waitlist.ask(owner) for owner in (low, low, low, low, high, high, waitlist.owner, high, low)]

    check_equal([hours for _, hours in _describe(permits, permits[0])], [0, 1, 2, 3, 1, 2, 3, 3, 4])


@SUITE.case
async def cleanups_go_before_every_priority(harness: Harness) -> None:
    """These are the steps of a cancelled execution, and those that say so."""
    waitlist, (low, cancelled, high) = await _open_waitlist(harness), await _start_ranked(harness, -100, -100, 100)
    first, *_ = [await waitlist.ask(high) for _ in range(5)]
    await cancelled.cancel()

    permits = [await waitlist.ask(cancelled), await waitlist.ask(low, cleanup=True), await waitlist.ask(low)]

    check_equal(_describe(permits, first), [(False, 1), (False, 2), (False, 5)])


async def _book_one_turn_twice(harness: Harness, interval_ms: int) -> tuple[Waitlist, Execution, c.Permit]:
    """Let the owner book three turns, and a higher step the first of them. Return that, and the first permit."""
    waitlist, (high,) = await _open_waitlist(harness, interval_ms), await _start_ranked(harness, 1)
    first, *_ = [await waitlist.ask(owner) for owner in (*[waitlist.owner] * 4, high)]
    return waitlist, high, first


@SUITE.case
async def a_lower_step_yields_its_turn_and_leaves_no_gap(harness: Harness) -> None:
    """Although it asks first. It gets the first turn that nobody has, even if another higher step has booked."""
    waitlist, high, first = await _book_one_turn_twice(harness, HOUR_MS)
    await waitlist.ask(high)
    await harness.turn_clock(HOUR_MS)

    yielded, taken = await waitlist.ask(overdue_ms=0), await waitlist.ask(high, overdue_ms=0)
    await harness.turn_clock(yielded.wait_ms)
    again = await waitlist.ask(overdue_ms=0)

    check_equal((yielded.granted, taken.granted), (False, True))
    check_equal(_describe([again], first), [(False, 4)])


@SUITE.case
async def a_lower_step_gets_the_permit_that_a_higher_one_leaves(harness: Harness) -> None:
    """The higher one was cancelled, or has no worker."""
    waitlist, _, _ = await _book_one_turn_twice(harness, HOUR_MS)
    await harness.turn_clock(HOUR_MS)

    yielded = await waitlist.ask(overdue_ms=0)
    check(not yielded.granted and yielded.wait_ms <= 5_001, f"it asks again within seconds: {yielded}")
    await harness.turn_clock(yielded.wait_ms)

    check((await waitlist.ask(overdue_ms=0)).granted, "the permit isn't wasted")


@SUITE.case
async def at_a_high_rate_a_lower_step_keeps_its_turn(harness: Harness) -> None:
    """The higher step gets the permit after it, which is soon enough."""
    waitlist, (high,) = await _open_waitlist(harness, 1_000), await _start_ranked(harness, 1)
    for _ in range(30):
        await waitlist.ask(high)

    permits = [await waitlist.ask(overdue_ms=0), await waitlist.ask(high, overdue_ms=0)]

    check_equal([permit.granted for permit in permits], [True, True])


@SUITE.case
async def a_step_that_is_next_is_not_overtaken_by_a_lower_one(harness: Harness) -> None:
    """Its waitlist has ended, because a step with an older turn has taken its permit."""
    waitlist, (high,) = await _open_waitlist(harness), await _start_ranked(harness, 1)
    await waitlist.ask(high)
    await harness.turn_clock(1_000)
    turn = await waitlist.ask(high, overdue_ms=0)
    await harness.turn_clock(turn.wait_ms)

    check_equal([(await waitlist.ask(owner, overdue_ms=0)).granted for owner in (waitlist.owner, high)], [False, True])


@SUITE.case
async def a_line_ends_with_its_last_permit(harness: Harness) -> None:
    """Also for a lower step with a higher rate, whose next permit is before the waitlist's end."""
    waitlist, high, _ = await _book_one_turn_twice(harness, HOUR_MS)
    await harness.turn_clock(HOUR_MS)
    await waitlist.ask(high, overdue_ms=0)

    check((await waitlist.ask(overdue_ms=0, interval_us=3_000_000)).granted, "no higher step waits any more")


def _cost(times: int, interval_ms: int = HOUR_MS) -> dict[str, Any]:
    """Return the members for a step that costs so many permits."""
    return {"extra_us": (times - 1) * interval_ms * 1000}


@SUITE.case
async def a_cost_lengthens_a_permit_and_a_turn(harness: Harness) -> None:
    """I69: large and small steps wait in one waitlist. A small one doesn't shorten the time after a large one."""
    waitlist = await _open_waitlist(harness)

    permits = [
        await waitlist.ask(**_cost(3)),
        await waitlist.ask(),
        await waitlist.ask(**_cost(5)),
        await waitlist.ask(),
    ]
    await harness.turn_clock(3 * HOUR_MS - 60_000)
    await harness.send_heartbeat("conformance.rates")

    check_equal(_describe(permits, permits[0]), [(True, 0), (False, 3), (False, 4), (False, 9)])
    check(not (await waitlist.ask(overdue_ms=0)).granted, "the store remembers the cost of the last permit")


@SUITE.case
async def a_small_step_stays_next_if_a_large_one_asks_first(harness: Harness) -> None:
    """Their turns are so close that their timers fire together. A large step whose turn was taken books anew."""
    waitlist = await _open_waitlist(harness, 100)
    large = _cost(HOUR_MS // 100, 100)
    first, *_ = [await waitlist.ask(**cost) for cost in (large, large, large, large)]
    await harness.turn_clock(HOUR_MS - 3_000)
    await waitlist.ask(overdue_ms=0, **large)
    await harness.turn_clock(3_000)
    overdue_ms = await harness.now() - (first.at + HOUR_MS - 100)

    permits = [await waitlist.ask(overdue_ms=overdue_ms), await waitlist.ask(overdue_ms=overdue_ms, **large)]

    check_equal([round(hours) for _, hours in _describe(permits, first)], [2, 4])


@SUITE.case
async def a_large_lower_step_yields_at_a_high_rate_too(harness: Harness) -> None:
    """The higher step would have to wait for its whole cost."""
    waitlist, (high,) = await _open_waitlist(harness, 1_000), await _start_ranked(harness, 1)
    for _ in range(30):
        await waitlist.ask(high)

    check(not (await waitlist.ask(overdue_ms=0, **_cost(60, 1_000))).granted, "the higher step goes first")


@SUITE.case
async def a_hold_stops_all_steps_of_its_key(harness: Harness) -> None:
    """I69: also those whose turn has come, which each get a new one. A shorter hold doesn't end it."""
    waitlist, other = await _open_waitlist(harness), await harness.start_owned()

    held = await waitlist.ask(hold_ms=3 * HOUR_MS)
    permits = [
        await waitlist.ask(hold_ms=1),
        await waitlist.ask(other, overdue_ms=0),
        await waitlist.ask(other, overdue_ms=0),
    ]

    check_equal((held.granted, held.wait_ms), (False, 3 * HOUR_MS))
    check_equal(_describe(permits, held), [(False, 0), (False, 0), (False, 1)])
    check((await waitlist.ask(key="other")).granted, "other keys go on")
    await harness.turn_clock(3 * HOUR_MS)
    check((await waitlist.ask(overdue_ms=0)).granted, "the hold ends")


@SUITE.case
async def a_higher_rate_applies_at_once(harness: Harness) -> None:
    """Between two permits, the shorter of their intervals counts."""
    waitlist = await _open_waitlist(harness)
    await waitlist.ask()

    check((await waitlist.ask(interval_us=1_000)).granted, "the step with the higher rate gets a permit")


@SUITE.case
async def a_clock_that_goes_back_stops_no_rate(harness: Harness) -> None:
    """I69: nor does it free a permit."""
    waitlist = await _open_waitlist(harness, 60_000)
    await waitlist.ask()
    await harness.turn_clock(-HOUR_MS)
    try:
        permit = await waitlist.ask()
        await harness.turn_clock(-HOUR_MS)
        try:
            second = await waitlist.ask()
        finally:
            await harness.turn_clock(HOUR_MS)
    finally:
        await harness.turn_clock(HOUR_MS)

    check_equal([(each.granted, each.wait_ms) for each in (permit, second)], [(False, 60_000), (False, 120_000)])


@SUITE.case
async def a_key_is_kept_until_its_next_permit_is_free(harness: Harness) -> None:
    """I69: heartbeats and new keys delete the rows of idle keys."""
    waitlist = await _open_waitlist(harness)
    await waitlist.ask()
    await harness.turn_clock(HOUR_MS - 1_000)

    await waitlist.ask(key="new")
    await harness.send_heartbeat("conformance.rates")

    check(not (await waitlist.ask()).granted, "the store remembers the last permit")


@SUITE.case
async def an_interval_must_be_positive_and_finite(harness: Harness) -> None:
    """The store could count neither."""
    waitlist = await _open_waitlist(harness)

    for interval_us in (0, 2**62):
        await check_refused(Invalid, waitlist.ask(interval_us=interval_us))
    await check_refused(Invalid, waitlist.ask(extra_us=2**62))


@SUITE.case
async def why_names_the_rate_that_holds_a_step(harness: Harness) -> None:
    """It also has the time of the step's turn."""
    until = Instant(await harness.now() + HOUR_MS)
    execution = await harness.start_parked(make_wait("stripe", until))

    why = await harness.store.ask(c.ReadWhy(**execution.at))

    check_equal([(each.detail, each.until) for each in why.reasons if each.code == "rate"], [("stripe", until)])
    await execution.terminate()


async def _poll(execution: Execution, queue: str, replay: int) -> int:
    """Return how many executions a worker with this replay number gets."""
    wanted: dict[str, Any] = {"queue": queue, "workflows": (f"{WORKFLOW}@0",), "max": 1, "replay": replay}
    call = c.ClaimRunnable(namespace=execution.ref.namespace, owner="w", grant_secret=mint_grant_secret(), **wanted)
    return len((await execution.store.ask(call)).items)
