"""A thread that is late gets no retry beside it, and a blocked event loop times nobody out. On virtual time."""
# ruff: noqa: D103 - jobs are named by what they do

import asyncio
from functools import partial
from types import SimpleNamespace

import pytest

import loom
from loom.worker.attempts import late_threads
from loom.worker.attempts.attempts import Attempts
from loom.worker.attempts.late_threads import AttemptTimer
from loom.worker.attempts.time_limits import TimeLimits
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import now, on_loom
from tools.drills.shop.threads import Threads

world = SimpleNamespace()

LIMITS = pytest.mark.parametrize("limit", ["timeout", "heartbeat"])


@pytest.fixture(autouse=True)
def _threads_on_virtual_time():
    world.threads = Threads()
    world.ledger = []
    with world.threads.take_turns():
        yield


class Declined(Exception):
    """An answer of the mail service."""


def make_mail(seconds, error=None, **options):
    """Return a job whose first call takes so long."""

    def mail() -> str:
        world.ledger.append("begun")
        world.threads.wait_for(partial(asyncio.sleep, seconds if len(world.ledger) == 1 else 0))
        world.ledger.append("sent")
        if error is not None:
            raise error
        return "sent"

    return loom.job(**options)(mail)


async def run(env, job, seconds=200):
    """Return the status of one execution after that time."""
    env.work(job)
    execution = await env.client.start(job.options(id="job"))
    await asyncio.sleep(seconds)
    return (await env.client.get(execution.id)).display_status


def stall(seconds):
    """Do to the event loop what `time.sleep` does."""
    asyncio.get_running_loop()._jumping.now_s += seconds


# --- late threads -----------------------------------------------------------------------------------------------------


@LIMITS
@on_loom
async def test_a_late_thread_sends_one_mail_and_its_result_counts(env, limit):
    assert await run(env, make_mail(3, **{limit: 1})) == "completed"

    assert await env.client.result("job") == "sent"
    assert world.ledger == ["begun", "sent"]


@pytest.mark.parametrize(
    ("error", "options", "status"),
    [
        (loom.Fatal("no"), {}, "failed"),
        (Declined(), {"raises": Declined}, "failed"),
        (KeyError("id"), {}, "blocked"),
    ],
)
@on_loom
async def test_the_error_of_a_late_thread_counts(env, error, options, status):
    assert await run(env, make_mail(3, error, timeout=1, **options)) == status

    assert type(error).__name__ in (await env.client.why("job")).sentence
    assert world.ledger == ["begun", "sent"]


@pytest.mark.parametrize(("options", "status"), [({"retry": None}, "failed"), ({"once": True}, "blocked")])
@on_loom
async def test_without_a_retry_the_timeout_applies_at_once(env, options, status):
    assert await run(env, make_mail(30, timeout=1, **options), seconds=2) == status


@LIMITS
@on_loom
async def test_a_thread_that_hangs_gets_its_retry_after_a_minute(env, limit):
    await run(env, make_mail(1_000, **{limit: 1}), seconds=60)
    assert world.ledger == ["begun"]

    await asyncio.sleep(4)
    assert await env.client.result("job") == "sent"
    assert world.ledger == ["begun", "begun", "sent"]


@LIMITS
@pytest.mark.parametrize("ends_with", [None, loom.Fatal("stopped")])
@on_loom
async def test_a_thread_that_has_read_its_ending_has_timed_out(env, limit, ends_with):
    @loom.job(**{limit: 1})
    def export() -> int:
        step = loom.this_step()
        world.threads.wait_for(partial(asyncio.sleep, 3 if step.attempt == 1 else 0))
        if not step.ending:
            return 100
        if ends_with is not None:
            raise ends_with
        return 28

    assert await run(env, export, seconds=10) == "completed"
    assert await env.client.result("job") == 100


@on_loom
async def test_a_thread_that_reports_again_goes_on_beyond_the_minute(env):
    async def work(step):
        await asyncio.sleep(15)
        for _ in range(30):
            step.report("epoch", replace=True)
            await asyncio.sleep(5)

    @loom.job(heartbeat=10)
    def train() -> list:
        step = loom.this_step()
        world.threads.wait_for(partial(work, step))
        return [step.attempt, step.ending]

    assert await run(env, train) == "completed"
    assert await env.client.result("job") == [1, None]


@LIMITS
@on_loom
async def test_after_a_deploy_during_the_minute_the_next_worker_runs_the_job(env, limit):
    mail = make_mail(50, **{limit: 1})
    worker = env.work(mail, drain_ms=200)
    execution = await env.client.start(mail)
    await asyncio.sleep(5)

    await env.stop(worker)
    env.work(mail)
    await asyncio.sleep(10)

    assert (await env.client.get(execution.id)).display_status == "completed"


@on_loom
async def test_a_cancel_during_the_minute_starts_no_retry(env):
    await run(env, make_mail(30, timeout=1), seconds=5)

    await env.client.cancel("job")
    await asyncio.sleep(200)

    assert (await env.client.get("job")).display_status == "cancelled"
    assert world.ledger == ["begun", "sent"]


# --- a blocked event loop ---------------------------------------------------------------------------------------------


@LIMITS
@pytest.mark.parametrize("stall_s", [1.7, 2.1, 8])
@on_loom
async def test_a_blocked_loop_times_no_async_neighbour_out(env, limit, stall_s):
    """The first stall ends before the limit, but leaves too little time."""

    @loom.job(retry=None, **{limit: 2})
    async def mail() -> None:
        await asyncio.sleep(0.5)
        await asyncio.sleep(0.5)

    await run(env, mail, seconds=0.1)
    stall(stall_s)
    await asyncio.sleep(5)

    assert (await env.client.get("job")).display_status == "completed"


@on_loom
async def test_a_thread_that_has_returned_is_never_timed_out(env):
    """The thread returns in the loop's pass in which its time is over."""

    async def work():
        loop = asyncio.get_running_loop()
        await asyncio.sleep(0.95)
        done = loop.create_future()
        loop.call_at(now() + 0.04, lambda: (done.set_result(None), stall(0.02)))
        await done

    @loom.job(timeout=1, retry=None)
    def mail() -> None:
        world.threads.wait_for(work)

    assert await run(env, mail, seconds=5) == "completed"


@on_loom
async def test_a_stall_at_the_limit_never_completes_half_an_export(env):
    @loom.job(timeout=1, retry=None)
    async def export() -> int:
        for page in range(100):
            if loom.this_step().ending:
                return page
            await asyncio.sleep(0.05)
        return 100

    await run(env, export, seconds=0.7)
    stall(0.6)
    await asyncio.sleep(10)

    with pytest.raises(loom.ExecutionFailed, match="took more than 1000 ms"):
        await env.client.result("job")


@LIMITS
@on_loom
async def test_a_job_that_itself_blocks_the_loop_still_times_out(env, limit):
    @loom.job(retry=None, **{limit: 1})
    async def crunch() -> None:
        while True:
            world.ledger.append("crunched")
            stall(2)
            await asyncio.sleep(0.01)

    assert await run(env, crunch, seconds=60) == "failed"
    assert len(world.ledger) <= 3


ONE_MAIL = partial(test_a_late_thread_sends_one_mail_and_its_result_counts, limit="timeout")
PARTIAL = partial(test_a_thread_that_has_read_its_ending_has_timed_out, limit="timeout")
NEIGHBOUR = test_a_blocked_loop_times_no_async_neighbour_out
BLOCKER = test_a_job_that_itself_blocks_the_loop_still_times_out
MUTANTS = (
    (AttemptTimer._on_limit, "self._would_overlap()", "False", ONE_MAIL),
    (AttemptTimer._on_limit, "_has_thread_ended(running)", "False", test_a_thread_that_has_returned_is_never_timed_out),
    (
        AttemptTimer._would_overlap,
        "== TryAgain()",
        "is not None",
        partial(test_without_a_retry_the_timeout_applies_at_once, options={"retry": None}, status="failed"),
    ),
    (late_threads._has_stopped_early, '"timeout" in', '"never" in', partial(PARTIAL, ends_with=None)),
    (
        AttemptTimer._stop_waiting,
        "if is_alive and",
        "if False and",
        test_a_thread_that_reports_again_goes_on_beyond_the_minute,
    ),
    (
        Attempts._expect_end,
        "running.is_late and",
        "False and",
        partial(test_after_a_deploy_during_the_minute_the_next_worker_runs_the_job, limit="timeout"),
    ),
    (TimeLimits._look, "stall_s > STALL_S", "False", partial(NEIGHBOUR, limit="heartbeat", stall_s=8)),
    (TimeLimits.watch, "/ LOOKS", "", partial(NEIGHBOUR, limit="timeout", stall_s=1.7)),
    (TimeLimits._excuse, "self._excused_s < self._timeout_s", "True", partial(BLOCKER, limit="timeout")),
    (TimeLimits._excuse, "self._excused_silence_s < ", "0 < ", partial(BLOCKER, limit="heartbeat")),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
