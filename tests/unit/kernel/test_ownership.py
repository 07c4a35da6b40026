"""Ownership: claims, renewals, releases and acquires, and how claims without progress are counted."""

from dataclasses import replace

import pytest

from loom.errors import IllegalTransition, LeaseHeld, NotClaimable, NotYet, ResumeContended, Stale
from loom.ids import Token
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.quarantine import DELAY_MAX_MS
from loom.wire.codec import decode_answer
from loom.wire.scanner import scan
from tests.fixtures.kernel.drivers import (
    LEASE_MS,
    ExecutionDriver,
    StoreHarness,
    check_refused,
    event,
    message,
    run,
    timer,
)


def test_claim_with_an_outdated_token_is_refused():
    """I24: a claim with an outdated token is refused."""
    harness = StoreHarness()
    driver = harness.start()
    driver.claim()
    driver.release()

    error = check_refused(Stale, lambda: driver.claim(token=Token(0)))

    assert error.current_token == driver.head.token
    assert driver.claim().head.token.counter == 2


def test_live_lease_cannot_be_claimed_even_by_its_owner():
    """I24: nobody can claim a live lease, not even its owner. It has expired when its time is reached."""
    harness = StoreHarness()
    driver = harness.start_owned()

    harness.clock.advance(LEASE_MS - 1)
    check_refused(LeaseHeld, driver.claim)
    harness.clock.advance(1)
    driver.claim()

    assert driver.head.token.counter == 2


def test_new_epoch_ends_every_lease():
    """H23: after a new epoch every lease counts as expired, and the next claim carries the new epoch."""
    harness = StoreHarness()
    driver = harness.start_owned()
    old = driver.head.token

    run(harness.store.raise_epoch())
    driver.claim()

    assert (driver.head.token.epoch, driver.head.token.counter) == (2, 2)
    assert driver.head.token > old


@pytest.mark.parametrize(
    ("start", "error"),
    [
        (lambda harness: harness.start_parked(), NotClaimable),
        (lambda harness: harness.start_ended(), NotClaimable),
        (lambda harness: harness.start(delay_ms=5), NotYet),
    ],
    ids=["parked", "ended", "delayed"],
)
def test_parked_ended_and_delayed_executions_cannot_be_claimed(start, error):
    """Only pending or running executions can be claimed, and only after `not_before`."""
    harness = StoreHarness()
    check_refused(error, start(harness).claim)


def test_unknown_kernel_event_makes_calls_contended_except_terminate():
    """H19: after an unknown kernel event, claim, resume, cancel and acquire are contended. Terminate works."""
    driver = StoreHarness().start_parked()
    driver.stamp()

    for act in (driver.claim, driver.resume, driver.cancel, driver.acquire):
        assert check_refused(ResumeContended, act).retryable
    driver.terminate()

    assert (driver.head.status, driver.head.unknown_tail) == (Status.CANCELLED, False)


def test_message_after_an_unknown_kernel_event_stays_in_the_inbox():
    """I16: after an unknown kernel event a message stays in the inbox."""
    driver = StoreHarness().start_parked(message())
    driver.stamp()

    assert not driver.send().resumed
    assert len(driver.harness.store.rows.waiting(driver.head.row_id)) == 1


# --- claims without progress


def lose(driver: ExecutionDriver, times: int = 1) -> None:
    """Let this many owners in a row lose their lease, each claiming as soon as possible."""
    for _ in range(times):
        driver.harness.clock.advance(2 * DELAY_MAX_MS)
        driver.claim(ttl_ms=250)
    driver.harness.clock.advance(250)


def delay_of(driver: ExecutionDriver) -> int:
    """Return how long the next claim has to wait."""
    delay: int = check_refused(NotYet, driver.claim).extensions["retry_in_ms"]
    return delay


def test_claim_delay_doubles_from_the_second_lost_owner_on():
    """I27, H20: from the second lost owner on, the next claim is delayed: 200 ms, doubled each time, up to an hour."""
    driver = StoreHarness().start()
    lose(driver)
    driver.claim(ttl_ms=250)
    driver.harness.clock.advance(250)
    delays = []
    for _ in range(17):
        delays.append(delay_of(driver))
        lose(driver)

    ceilings = [min(200 << number, 3_600_000) for number in range(17)]
    assert all(ceiling // 2 <= delay <= ceiling for delay, ceiling in zip(delays, ceilings, strict=True))


def test_claim_delays_are_spread():
    """I37: fifty executions of a worker that died twice can be claimed at different times."""
    harness = StoreHarness()
    lost = [harness.start() for _ in range(50)]
    for _ in range(6):
        harness.clock.advance(DELAY_MAX_MS)
        for driver in lost:
            driver.claim(ttl_ms=250)
    harness.clock.advance(250)

    assert len({delay_of(driver) for driver in lost}) > 40


def test_expired_leases_never_block_an_execution():
    """I27: expired leases never block an execution, since the worker may have been killed from outside."""
    driver = StoreHarness().start()

    lose(driver, times=30)

    assert driver.head.display_status == "running"
    assert delay_of(driver) > 0


@pytest.mark.parametrize("lost", [0, 1, 2, 3])
def test_two_lost_owners_in_a_row_quarantine_an_execution(lost):
    """I27: a normal poll never returns a quarantined execution, and a poll for quarantined ones returns no other."""
    harness = StoreHarness()
    driver = harness.start()
    lose(driver, lost)
    harness.clock.advance(DELAY_MAX_MS)

    asked = [harness.poll(quarantined=quarantined).items for quarantined in (lost < 2, lost >= 2)]

    assert [len(items) for items in asked] == [0, 1] if lost >= 2 else [1, 0]


def test_quarantined_execution_can_be_claimed_by_its_id():
    """I29: a quarantined execution can be claimed by its id after its delay."""
    driver = StoreHarness().start()
    lose(driver, times=2)

    check_refused(NotYet, driver.claim)
    driver.harness.clock.advance(200)

    assert driver.claim().head.claims_without_progress == 3


@pytest.mark.parametrize(
    "progress",
    [
        lambda p: p.append("STEP_COMPLETED"),
        lambda p: p.append("order.placed"),
        lambda p: p.append(event("MESSAGE_CONSUMED", message_id="m")),
        lambda p: p.append(event("CHILD_OUTCOME", child_key="kid")),
        lambda p: p.start_child("another"),
        lambda p: p.park(timer()),
        lambda p: p.append("EXECUTION_COMPLETED"),
    ],
    ids=[
        "a step completes",
        "an event of the application",
        "a message",
        "a child ends",
        "a child",
        "a park",
        "the end",
    ],
)
def test_progress_ends_the_quarantine(progress):
    """I27: any progress ends the quarantine, including events of kinds that Loom doesn't know."""
    driver = StoreHarness().start()
    driver.claim()
    driver.start_child("kid").terminate()
    driver.send(message_id="m")
    lose(driver, times=3)
    driver.harness.clock.advance(DELAY_MAX_MS)
    driver.claim()
    assert driver.head.quarantined_at is not None

    progress(driver)

    head = driver.head
    assert (head.claims_without_progress, head.quarantined_at, head.failures, head.failure) == (0, None, 0, None)


@pytest.mark.parametrize("kind", ["STEP_STARTED", "STEP_RETRIED", "EFFECT_INTENT"])
def test_begun_step_is_no_progress(kind):
    """H20: an event that only begins something is no progress. STEP_STARTED comes before the step that kills."""
    driver = StoreHarness().start_owned()

    driver.append(kind)

    assert driver.head.claims_without_progress == 1


def test_evictions_and_new_epochs_do_not_count_as_lost_owners():
    """I27: neither an eviction nor a new epoch counts as a claim without progress."""
    harness = StoreHarness()
    driver = harness.start_owned()
    harness.do(c.Evict(**driver.seen, token=driver.head.token))
    driver.claim()
    run(harness.store.raise_epoch())

    assert driver.claim().head.claims_without_progress == 1


def test_third_reported_failure_blocks_the_execution():
    """I27: the third reported failure blocks the execution, with its text as the reason. Expired leases don't count."""
    driver = StoreHarness().start()
    lose(driver, times=5)
    for number in (1, 2, 3):
        driver.harness.clock.advance(2 * DELAY_MAX_MS)
        driver.claim()
        driver.release(failure=f"the step render ended its process: signal {number}", delay_ms=700)

    head = driver.head
    assert (head.display_status, head.grant_hash, head.lease_until) == ("blocked", None, None)
    assert [(wait.id, wait.operator.reason) for wait in head.waits] == [
        ("blocked", "the step render ended its process: signal 3")
    ]


def test_reported_failure_counts_and_keeps_its_delay():
    """I27: a reported failure counts towards quarantine and keeps its delay."""
    driver = StoreHarness().start_owned()
    driver.release(failure="its log cannot be read", delay_ms=700)

    assert (driver.head.claims_without_progress, driver.head.failures, driver.head.quarantined_at) == (1, 1, None)
    assert delay_of(driver) == 700
    driver.harness.clock.advance(700)
    driver.claim()
    driver.release(failure="its log cannot be read")
    assert driver.head.quarantined_at == driver.harness.clock.now()


def test_failures_with_progress_in_between_never_block():
    """Only failures in a row count."""
    driver = StoreHarness().start()
    for _ in range(6):
        driver.claim()
        driver.append("STEP_COMPLETED")
        driver.release(failure="killed")

    assert driver.head.display_status == "runnable"


def check_thirty_sleeps_never_block() -> None:
    """Check that thirty sleeps in a row don't block the execution or delay a claim."""
    harness = StoreHarness()
    driver = harness.start()
    for _ in range(30):
        driver.claim()
        driver.park(timer(1_000))
        harness.clock.advance(1_000)
        driver.resume()
    assert driver.head.display_status == "runnable"


def test_thirty_sleeps_in_a_row_never_delay_a_claim():
    """I27, H20: a park resets the count of claims. Otherwise an execution that only sleeps would be quarantined."""
    check_thirty_sleeps_never_block()


def test_released_claim_does_not_count():
    """I27: a released claim doesn't count. `delay_ms` delays the next one."""
    harness = StoreHarness()
    driver = harness.start_owned()
    driver.release(delay_ms=700)

    assert (driver.head.claims_without_progress, driver.head.display_status) == (0, "runnable")
    check_refused(NotYet, driver.claim)
    harness.clock.advance(700)
    driver.claim()


def test_blocked_execution_continues_only_after_an_operators_call():
    """Only a resume by an operator, a cancel, fail or terminate ends the block."""
    for act in ("resume", "cancel", "fail", "terminate"):
        harness = StoreHarness(reported_failures=1)
        driver = harness.start_owned()
        driver.release(failure="killed")
        check_refused(NotClaimable, driver.claim)
        blocked_at = driver.head.park_seq
        assert blocked_at is not None
        driver.park_seq = blocked_at

        getattr(driver, act)(*(["blocked"] if act == "resume" else []))

        assert driver.head.display_status in ("runnable", "failed", "cancelled")
        assert driver.head.claims_without_progress == 0
    assert driver.log[-1].payload.parse()["by"] == "terminate"


def test_resume_with_null_names_the_operator():
    """A resume with `null` ends the park, and the event names the operator."""
    driver = StoreHarness().start_parked(timer())
    driver.resume(None)
    opened = driver.log[-1].payload.parse()

    assert opened == {"wait": None, "keys": None, "by": "operator"}


# --- renew, release, acquire


def test_owners_and_acquirers_can_renew_after_a_park_nobody_else():
    """The last owner of a parked execution can't renew its lease, but may release it."""
    owner, acquirer, parker = (
        StoreHarness().start_owned(),
        StoreHarness().start_parked().acquire(),
        StoreHarness().start_parked(),
    )

    owner.renew(500)
    acquirer.renew(500)
    check_refused(IllegalTransition, parker.renew)
    parker.release()

    assert owner.head.lease_until == owner.harness.clock.now() + 500
    assert (parker.head.status, parker.head.lease_until, parker.head.grant_hash) == (Status.PARKED, None, None)


def test_release_keeps_the_token_and_clears_the_owner():
    """I19, I20: tokens never repeat, not even after a release."""
    driver = StoreHarness().start_owned()
    token = driver.head.token

    driver.release()

    assert (driver.head.token, driver.head.display_status, driver.head.owner) == (token, "runnable", None)
    assert driver.claim().head.token > token


def test_append_and_renew_report_pending_work():
    """H14: appends and renewals report messages, ended children and a cancel request to a busy owner."""
    driver = StoreHarness().start_owned()
    quiet = driver.append("order.placed").pending
    driver.start_child("kid").terminate()
    driver.send(message_id="m")
    driver.cancel()

    reported, renewed = driver.append("order.placed").pending, driver.renew().pending
    taken = driver.append(event("MESSAGE_CONSUMED", message_id="m"), event("CHILD_OUTCOME", child_key="kid")).pending

    assert quiet == c.PendingWork()
    assert reported == renewed == c.PendingWork(messages=True, outcomes=True, cancel_seq=driver.head.cancel_seq)
    assert taken == c.PendingWork(cancel_seq=driver.head.cancel_seq)


def test_acquire_needs_the_open_park_and_the_current_token():
    """An acquire needs the open park and the current token. Otherwise it is stale and changes nothing."""
    harness = StoreHarness()
    driver = harness.start_parked()
    seen = driver.head.token

    check_refused(Stale, lambda: driver.acquire(park_seq=driver.park_seq + 1))
    check_refused(Stale, lambda: driver.acquire(token=Token(seen - 1)))
    driver.acquire()
    error = check_refused(Stale, lambda: driver.acquire(token=seen))
    driver.acquire()

    assert error.current_token == seen + 1
    assert (driver.head.status, driver.head.owner, driver.head.token) == (Status.PARKED, "engine", seen + 2)
    assert [row.rule for row in harness.do(c.ReadOwnership(**driver.at)).grants] == ["claim"] + 2 * [
        "acquire-if-parked"
    ]


def test_resume_and_end_invalidate_earlier_credentials():
    """I21: after a resume or an end no earlier credential is valid."""
    for act in ("resume", "cancel", "terminate", "fail"):
        driver = StoreHarness().start_parked()
        token = driver.head.token
        getattr(driver, act)()
        assert (driver.head.grant_hash, driver.head.owner, driver.head.lease_until) == (None, None, None)
        assert driver.head.token == token + 1


def test_cancel_is_reported_to_owners_and_resumes_parked_executions():
    """I57: a pending execution is cancelled at once. For others a second request changes nothing while one is open."""
    pending, running, parked = (
        StoreHarness().start(),
        StoreHarness().start_owned(),
        StoreHarness().start_parked(timer(1_000)),
    )

    pending.cancel()
    for driver in (running, parked):
        driver.cancel()
        first = driver.head
        driver.cancel()
        assert driver.head == first

    assert (pending.head.status, running.head.status, parked.head.display_status) == (
        "cancelled",
        "running",
        "runnable",
    )
    assert parked.log[-1].payload.parse() == {"wait": None, "keys": None, "by": "cancel"}


def test_park_with_an_unseen_cancel_request_is_resumed_at_once():
    """I57: a park whose owner hasn't seen the cancel request is resumed at once with `null`."""
    unaware, aware = StoreHarness().start_owned(), StoreHarness().start_owned()
    for driver in (unaware, aware):
        driver.cancel()

    unaware.park(timer(1_000))
    aware.park(timer(1_000), seen_cancel_seq=aware.head.cancel_seq)

    assert (unaware.head.display_status, aware.head.status) == ("runnable", Status.PARKED)
    assert unaware.log[-1].payload.parse() == {"wait": None, "keys": None, "by": "park"}


def test_ignored_cancel_request_ends_in_terminate_after_its_deadline():
    """A terminate after the cancel deadline must name the request. Before the deadline it gets `not-yet`."""
    harness = StoreHarness(cancel_deadline_ms=1_000)
    driver = harness.start_owned()
    seq = driver.cancel().cancel_seq
    assert seq is not None

    check_refused(NotYet, lambda: driver.terminate(cancel_seq=seq))
    check_refused(IllegalTransition, lambda: driver.terminate(cancel_seq=seq + 1))
    harness.clock.advance(1_000)
    driver.renew()
    driver.terminate(cancel_seq=seq)

    assert driver.log[-1].payload.parse()["by"] == "deadline"
    check_refused(Stale, driver.renew)


def test_cancel_by_deadline_needs_a_passed_deadline():
    """A cancel by deadline gets `not-yet` until `deadline_at` has passed."""
    harness = StoreHarness()
    driver = harness.start_owned(timeout_ms=100)

    check_refused(NotYet, lambda: driver.cancel(by="deadline"))
    check_refused(NotYet, lambda: StoreHarness().start_owned().cancel(by="deadline"))
    harness.clock.advance(100)

    assert driver.cancel(by="deadline").cancel_seq == 2


@pytest.mark.parametrize(("notes", "size", "logs"), [(99, 1, 10), (1, 100_000, 2), (3, 100_000, 0)])
def test_logs_in_the_response_to_a_poll_are_bounded_together(notes: int, size: int, logs: int):
    """They have a thousand events and 256 KiB at most. A worker reads the others itself."""
    harness = StoreHarness()
    for _ in range(11):
        driver = harness.start_owned()
        driver.append(*(event("NOTE", "x" * size) for _ in range(notes)))
        driver.release()

    claims = harness.poll(max=11, replay=REPLAY)

    assert [item.log is not None for item in claims.items] == [True] * logs + [False] * (11 - logs)


def test_a_strange_payload_in_a_log_harms_no_other_claim():
    """The log comes as a text, because clients that don't know the field read it strictly. They refuse fractions."""
    harness = StoreHarness()
    damaged, strange = harness.start(), harness.start()
    for driver, payload in ((damaged, "{"), (strange, "1.5")):
        log = harness.store.rows.log[driver.head.row_id]
        log[0] = replace(log[0], payload=RawJson(payload))

    response = encode(harness.poll(max=2, replay=REPLAY)).encode()

    assert len(decode_answer(c.Claims, response).items) == 2
    assert scan(response, Limits(), carried=frozenset())
