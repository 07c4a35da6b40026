"""The timer store: rows keyed by incarnation, attempts that never fall, claims of due rows."""

from __future__ import annotations

from dataclasses import replace

from loom.ids import Instant, Sequence
from loom.stores.timer_store import (
    REDRIVE,
    WAKE,
    ClaimDue,
    Defer,
    ReadTimers,
    Retire,
    RetirePassed,
    Schedule,
    TimerKey,
    TimerRow,
)
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.harness import Execution, Harness, mint

SUITE = Suite("timers")
MANY = 1_000
TTL_MS = 1_000
FAR_MS = 3_600_000
PARKED = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
CONTENDED = "00-0af7651916cd43dd8448eb211c80319c-00f067aa0ba902b7-01"


def _key(execution: Execution, park_seq: int = 2, wait: str = "timer", kind: str = WAKE) -> TimerKey:
    return TimerKey.of(execution.ref, Sequence(park_seq), wait, kind)


async def _read_rows(harness: Harness, execution: Execution) -> tuple[TimerRow, ...]:
    return (await harness.timers.read(ReadTimers(**execution.at))).items


async def _claim_due(
    harness: Harness, execution: Execution, kinds: tuple[str, ...] = (WAKE, REDRIVE)
) -> list[TimerRow]:
    """Claim due rows. Returns those of this execution."""
    timers = await harness.timers.claim_due(ClaimDue(kinds=kinds, claim=mint("claim"), limit=MANY, ttl_ms=TTL_MS))
    return [row for row in timers.items if row.key.execution_id == execution.ref.execution_id]


@SUITE.case
async def a_row_is_identified_by_its_full_key(harness: Harness) -> None:
    """H1, H4, I33: rows are different if any part of their key differs, even at the same time."""
    timers, now = harness.timers, await harness.now()
    first, other = await harness.start(), harness.unknown_execution()
    keys = [
        _key(first),
        _key(first, park_seq=3),
        _key(first, wait="another"),
        _key(first, kind=REDRIVE),
        TimerKey.of(replace(first.ref, incarnation=other.ref.incarnation), Sequence(2), "timer", WAKE),
        _key(other),
    ]

    for key in keys:
        await timers.schedule(Schedule(key=key, wake_at=now))

    mine = {row.key for row in await _read_rows(harness, first)}
    check_equal(mine, set(keys[:-1]))
    check_equal({row.key for row in await _read_rows(harness, other)}, {keys[-1]})


@SUITE.case
async def scheduling_again_changes_nothing(harness: Harness) -> None:
    """I34: scheduling the same attempt again doesn't change the row."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution), wake_at=now))

    again = await timers.schedule(Schedule(key=_key(execution), wake_at=Instant(now + FAR_MS)))

    (row,) = await _read_rows(harness, execution)
    check_equal((again.advanced, row.wake_at, row.attempt), (False, now, 0))


@SUITE.case
async def a_row_keeps_the_trace_of_its_call(harness: Harness) -> None:
    """A row keeps the trace of the call that scheduled it. A later attempt brings its own."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution), wake_at=now, traceparent=PARKED))
    await timers.schedule(Schedule(key=_key(execution, kind=REDRIVE), wake_at=now))

    (claimed, untraced) = sorted(await _claim_due(harness, execution), key=lambda row: row.key.kind, reverse=True)
    await timers.defer(Defer(key=claimed.key, claim=claimed.claim or "", delay_ms=0))
    kept = {row.key.kind: row.traceparent for row in await _read_rows(harness, execution)}
    await timers.schedule(Schedule(key=_key(execution), attempt=1, delay_ms=0, traceparent=CONTENDED))

    check_equal((claimed.traceparent, untraced.traceparent), (PARKED, None))
    check_equal(kept, {WAKE: PARKED, REDRIVE: None})
    advanced = {row.key.kind: row for row in await _read_rows(harness, execution)}
    check_equal((advanced[WAKE].traceparent, advanced[WAKE].made_at), (CONTENDED, claimed.made_at))
    check(now <= claimed.made_at <= await harness.now(), "a row keeps the time of its first scheduling")


@SUITE.case
async def attempts_never_decrease(harness: Harness) -> None:
    """H12, I34: the attempt of a row never falls. A late call with an earlier attempt changes nothing."""
    timers = harness.timers
    execution = await harness.start()
    key = _key(execution, kind=REDRIVE)
    await timers.schedule(Schedule(key=key, attempt=5, delay_ms=FAR_MS))

    for attempt in (0, 4, 5):
        check_equal((await timers.schedule(Schedule(key=key, attempt=attempt, delay_ms=0))).advanced, False)
    check_equal((await timers.schedule(Schedule(key=key, attempt=6, delay_ms=0))).advanced, True)

    (row,) = await _read_rows(harness, execution)
    check_equal(row.attempt, 6)


@SUITE.case
async def nothing_is_due_early(harness: Harness) -> None:
    """I36: no row is due before its time on the store's clock, given as a time or as a delay."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution, wait="a"), wake_at=Instant(now + FAR_MS)))
    await timers.schedule(Schedule(key=_key(execution, wait="b"), delay_ms=300))
    check_equal(await _claim_due(harness, execution), [])

    await harness.pass_time(301)

    check_equal([row.key.wait_id for row in await _claim_due(harness, execution)], ["b"])


@SUITE.case
async def a_claimed_row_is_not_returned_to_others(harness: Harness) -> None:
    """I37: a claimed row is not returned to others until the claim expires."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution), wake_at=now))

    check_equal(len(await _claim_due(harness, execution)), 1)
    check_equal(await _claim_due(harness, execution), [])
    await harness.pass_time(TTL_MS + 1)

    check_equal(len(await _claim_due(harness, execution)), 1)


@SUITE.case
async def a_row_is_retired_by_its_full_key(harness: Harness) -> None:
    """H1, I33: retiring a row leaves all others, even if only one part of the key differs."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    keys = [_key(execution), _key(execution, park_seq=4), _key(execution, wait="x"), _key(execution, kind=REDRIVE)]
    for key in keys:
        await timers.schedule(Schedule(key=key, wake_at=now))

    check_equal((await timers.retire(Retire(key=keys[0]))).retired, True)
    check_equal((await timers.retire(Retire(key=keys[0]))).retired, False)

    check_equal({row.key for row in await _read_rows(harness, execution)}, set(keys[1:]))


@SUITE.case
async def a_newer_park_with_the_same_time_keeps_its_row(harness: Harness) -> None:
    """H1: retiring the row of an old park leaves the row of a newer park with the same time."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution, park_seq=2), wake_at=now))
    (claimed,) = await _claim_due(harness, execution)
    await timers.schedule(Schedule(key=_key(execution, park_seq=4), wake_at=now))

    await timers.retire(Retire(key=claimed.key, claim=claimed.claim))

    check_equal([row.key.park_seq for row in await _claim_due(harness, execution)], [4])


@SUITE.case
async def a_row_is_retired_only_with_its_current_claim(harness: Harness) -> None:
    """I34: a row can't be retired with an old claim once another node has scheduled a later attempt."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    key = _key(execution, kind=REDRIVE)
    await timers.schedule(Schedule(key=key, wake_at=now))
    (claimed,) = await _claim_due(harness, execution)
    await timers.schedule(Schedule(key=key, attempt=1, delay_ms=0))

    check_equal((await timers.retire(Retire(key=key, claim=claimed.claim))).retired, False)

    check_equal([row.attempt for row in await _read_rows(harness, execution)], [1])


@SUITE.case
async def a_deferred_row_is_due_after_its_delay(harness: Harness) -> None:
    """I36: a deferred row is due after its delay and keeps its attempt. Only the holder of the claim can defer it."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution), attempt=3, wake_at=now))
    (claimed,) = await _claim_due(harness, execution)
    await timers.defer(Defer(key=claimed.key, claim="somebody else's", delay_ms=FAR_MS))
    await timers.defer(Defer(key=claimed.key, claim=claimed.claim or "", delay_ms=300))

    check_equal(await _claim_due(harness, execution), [])
    await harness.pass_time(301)

    check_equal([row.attempt for row in await _claim_due(harness, execution)], [3])


@SUITE.case
async def a_newer_park_retires_the_rows_of_earlier_ones(harness: Harness) -> None:
    """I33: a newer park retires the rows of earlier parks of the same incarnation. Its own and later ones stay."""
    timers, now = harness.timers, await harness.now()
    execution, other = await harness.start(), await harness.start()
    for park_seq in (2, 4, 6):
        for kind in (WAKE, REDRIVE):
            await timers.schedule(Schedule(key=_key(execution, park_seq, kind=kind), wake_at=now))
    await timers.schedule(Schedule(key=_key(other), wake_at=now))

    removed = await timers.retire_passed(RetirePassed(execution=execution.ref, park_seq=Sequence(4)))

    check_equal(removed, 2)
    check_equal(sorted(row.key.park_seq for row in await _read_rows(harness, execution)), [4, 4, 6, 6])
    check_equal(len(await _read_rows(harness, other)), 1)


@SUITE.case
async def rows_of_unknown_kinds_do_not_block_others(harness: Harness) -> None:
    """I35: rows of unknown kinds are not claimed, and don't use up the limit of a claim."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await _claim_due(harness, execution)  # the store may have older rows, which would come first
    for number in range(5):
        key = _key(execution, wait=f"w{number}", kind="newer")
        await timers.schedule(Schedule(key=key, wake_at=Instant(now - 10_000_000)))
    await timers.schedule(Schedule(key=_key(execution), wake_at=Instant(now - 9_000_000)))

    claimed = await timers.claim_due(ClaimDue(kinds=(WAKE,), claim=mint(), limit=1, ttl_ms=TTL_MS))

    check_equal([row.key for row in claimed.items], [_key(execution)])
    check(
        sum(row.key.kind == "newer" for row in await _read_rows(harness, execution)) == 5,
        "the rows of unknown kinds stay",
    )


@SUITE.case
async def a_claim_keeps_its_length_if_the_clock_is_set_back(harness: Harness) -> None:
    """I34: if the clock is set back, a claim expires after its length, not after the difference."""
    timers, now = harness.timers, await harness.now()
    key = _key(await harness.start(), kind="probe")
    claim = ClaimDue(kinds=("probe",), claim=mint(), limit=1, ttl_ms=TTL_MS)
    await timers.schedule(Schedule(key=key, wake_at=now))
    await harness.turn_clock(FAR_MS)
    check_equal([row.key for row in (await timers.claim_due(claim)).items], [key])
    await harness.turn_clock(-FAR_MS)

    await harness.pass_time(TTL_MS)

    check_equal([row.key for row in (await timers.claim_due(claim)).items], [key])
    await timers.retire(Retire(key=key))


@SUITE.case
async def the_earliest_rows_are_claimed_first(harness: Harness) -> None:
    """I37: if more rows are due than the limit, the earliest are claimed first."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    for number in (3, 1, 2):
        key = _key(execution, wait=f"w{number}", kind="probe")
        await timers.schedule(Schedule(key=key, wake_at=Instant(now - 1_000 + number)))

    claimed = await timers.claim_due(ClaimDue(kinds=("probe",), claim=mint(), limit=2, ttl_ms=TTL_MS))

    check_equal([row.key.wait_id for row in claimed.items], ["w1", "w2"])
    for row in await _read_rows(harness, execution):
        await timers.retire(Retire(key=row.key))


@SUITE.case
async def reading_rows_claims_nothing(harness: Harness) -> None:
    """Reading rows by execution id returns all incarnations in order of time, and claims nothing."""
    timers, now = harness.timers, await harness.now()
    execution = await harness.start()
    await timers.schedule(Schedule(key=_key(execution, wait="late"), wake_at=Instant(now + 2_000)))
    await timers.schedule(Schedule(key=_key(execution, wait="early"), wake_at=Instant(now + 1_000)))

    rows = await _read_rows(harness, execution)

    check_equal([(row.key.wait_id, row.claim) for row in rows], [("early", None), ("late", None)])
    check_equal(await _read_rows(harness, execution), rows)
