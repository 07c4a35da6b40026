"""A backlog of jobs on the conveyor, under faults and operators: no job runs twice, and none is dropped."""
# ruff: noqa: D103 - jobs and workflows are named by what they do

import asyncio
import threading
from collections import Counter
from unittest.mock import patch

import pytest

import loom
from loom import metrics
from loom.errors import Forbidden, Invalid, StoreUnavailable
from loom.flow import Limit
from loom.kernel import calls as c
from loom.kernel.model.gates import NEWEST_RULES
from loom.worker.attempts.first_attempts import FirstAttempt
from loom.worker.commands.commands import StepCommand
from loom.worker.conveyor import conveyed_job, conveyor
from loom.worker.conveyor.conveyed_job import ConveyedJob
from loom.worker.conveyor.conveyor import REST_S, SPLIT_FROM, Conveyor
from loom.worker.event_log.pickup import Pickup
from loom.worker.run.run import Run
from loom.worker.run.steps import Steps
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import kill_worker, on_loom
from tests.fixtures.spans import record_spans, start_unsampled_trace

PLACES = 4
ran = []
_of_thread = threading.local()


@pytest.fixture(autouse=True)
def _empty_ledger():
    ran.clear()


@loom.job
async def nap(name: str, seconds: float = 0) -> str:
    ran.append(name)
    await asyncio.sleep(seconds)
    return name


@loom.job
def work(name: str, seconds: float = 0) -> str:
    ran.append(name)
    return name


@loom.job
async def other(name: str, seconds: float = 0) -> str:
    ran.append(name)
    return name


@loom.job
def render(name: str, seconds: float = 0) -> list[str]:
    rows = vars(_of_thread).setdefault("rows", [])
    rows[:] = [name]
    return rows


class Wire:
    """A store whose exchanges go through `carry`. It counts the calls."""

    def __init__(self, env, carry=None):
        self.memory = env.memory
        self.carry = carry or self.memory.ask
        self.calls = Counter()
        self.begun = []

    async def ask(self, call):
        """Make the call."""
        self.calls[type(call)] += 1
        if not isinstance(call, c.ExchangeJobs):
            return await self.memory.ask(call)
        answer = await self.carry(call)
        self.begun += [job.execution_id for job in answer.begun]
        return answer


async def fill(env, job, count, seconds=0, prefix="j", **options):
    """Start jobs that return their ids."""
    ids = [f"{prefix}{number}" for number in range(count)]
    return [await env.client.start(job.options(id=id, **options), id, seconds) for id in ids]


async def check_once(jobs):
    """Check that each job has run once, and has its own result."""
    assert [await job.result() for job in jobs] == [job.id for job in jobs]
    assert Counter(ran) == Counter(job.id for job in jobs)


def ends(call, id):
    """Return whether an exchange has the end of this job."""
    return any(end.credential.execution_id == id for end in call.ends)


async def until_begun(id):
    """Wait until the function of this job has been called."""
    while id not in ran:  # noqa: ASYNC110 - in virtual time
        await asyncio.sleep(0.01)


@pytest.mark.parametrize("seconds", [0, 0.2])
@on_loom
async def test_a_backlog_needs_no_append(env, seconds):
    """No job gets a run, even if it waits for a network."""
    jobs, wire = await fill(env, nap, 60, seconds), Wire(env)

    env.work(nap, store=wire, concurrency=PLACES)

    await check_once(jobs)
    assert not wire.calls[c.Append]
    assert wire.calls[c.ExchangeJobs] < 30


@on_loom
async def test_only_a_recorded_trace_needs_a_run(env):
    """A job that has begun on the conveyor has the same spans, whether a poll or an exchange has begun it."""
    with record_spans() as spans:
        jobs, wire = await fill(env, nap, 1, prefix="polled"), Wire(env)
        with start_unsampled_trace():
            jobs += await fill(env, nap, 20)
        jobs += await fill(env, nap, 1, prefix="begun")

        env.work(nap, store=wire, concurrency=PLACES)

        await check_once(jobs)
        await asyncio.sleep(1)
        own = [[span.name for span in trace if "nap" in span.name] for trace in spans.traces.values()]
    polled, begun = (sorted(names) for names in own if names)
    assert polled == begun
    assert "begun0" in wire.begun
    assert wire.calls[c.Append] == 2


@on_loom
async def test_a_single_job_needs_its_poll_and_one_exchange(env):
    wire = Wire(env)
    env.work(nap, store=wire)

    for number in range(5):
        await (await fill(env, nap, 1, prefix=f"t{number}-"))[0].result()

    assert wire.calls[c.ExchangeJobs] == 5
    assert not wire.calls[c.Append]


@on_loom
async def test_a_job_from_a_poll_has_a_whole_lease(env):
    """The short lease of a poll would expire if the function blocked the renewals."""
    env.work(nap, ttl_ms=50_000)
    (job,) = await fill(env, nap, 1, 0.5)
    await until_begun(job.id)

    head = await env.client.get(job.id)

    assert head.lease_until - head.status_at == 50_000


@on_loom
async def test_a_job_goes_to_another_worker_if_steps_have_taken_its_place(env):
    """The first worker's poll was already waiting. The job keeps its first attempt."""
    goes_on = asyncio.Event()

    @loom.step
    async def hold() -> None:
        await goes_on.wait()

    @loom.workflow
    async def crowd(ctx: loom.Context) -> None:
        await asyncio.gather(hold(), hold())

    @loom.job(retry=None)
    async def count() -> int:
        return loom.this_step().attempt

    env.work(crowd, count, concurrency=2)
    flow = await env.client.start(crowd)
    await asyncio.sleep(0.5)
    job = await env.client.start(count)
    await asyncio.sleep(0.5)
    assert "STEP_STARTED" in [event.kind async for event in env.client.events(job.id)]
    assert not (await env.client.get(job.id)).ended

    env.work(count)

    assert await job.result(timeout=10) == 1
    goes_on.set()
    await flow.result()


class OlderServer(Wire):
    """A store that refuses what the previous release doesn't know."""

    refusals = 0

    async def ask(self, call):
        """Make the call."""
        if getattr(call, "starts", ()):
            self.refusals += 1
            raise Invalid("starts: unknown member")
        return await super().ask(call)


async def switch_gate(env, *, on):
    await env.memory.ask(c.SwitchFeature(name=NEWEST_RULES, on=on))


@pytest.mark.parametrize(("has_seen_gate", "refusals"), [(False, 0), (True, 1)], ids=["upgrade", "rollback"])
@on_loom
async def test_a_worker_polls_a_server_of_the_previous_release(env, has_seen_gate, refusals):
    await switch_gate(env, on=has_seen_gate)
    env.work(nap, store=(server := OlderServer(env)))
    await asyncio.sleep(1)
    await switch_gate(env, on=False)

    await check_once(await fill(env, nap, 3))

    assert server.refusals == refusals


@on_loom
async def test_polls_begin_jobs_once_the_upgrade_is_over(env):
    """The first job with today's replay rules shows that."""
    await switch_gate(env, on=False)
    env.work(nap, store=(wire := Wire(env)))
    await asyncio.sleep(1)
    await switch_gate(env, on=True)

    for number in range(5):
        await (await fill(env, nap, 1, prefix=f"t{number}-"))[0].result()

    assert wire.calls[c.Append] == 2


@on_loom
async def test_a_job_of_the_previous_release_makes_no_exchange(env):
    """While the gate is off, the store may be of the previous release, too."""
    await env.memory.ask(c.SwitchFeature(name=f"replay-{conveyor.REPLAY}", on=False))
    jobs, wire = await fill(env, nap, 12), Wire(env)

    env.work(nap, store=wire, concurrency=PLACES)

    await check_once(jobs)
    assert not wire.calls[c.ExchangeJobs]


@pytest.mark.parametrize("places", [1, PLACES, 40])
@on_loom
async def test_a_crash_repeats_no_more_than_the_places(env, places):
    """A job keeps its place until its end is stored."""
    unstored = []

    async def carry(call):
        await asyncio.sleep(0.05)
        unstored.append(len(ran) - sum(head.ended for head in env.memory.rows.heads.values()))
        return await env.memory.ask(call)

    jobs = await fill(env, nap, 5 * places + 3, 0.01)
    worker = env.work(nap, store=Wire(env, carry), concurrency=places)

    await check_once(jobs)
    assert max(unstored) <= places
    await asyncio.sleep(1)
    assert worker._places.free == places


@on_loom
async def test_the_jobs_of_a_dead_worker_run_again(env):
    """Only those that had begun run twice, with the same idempotency key."""
    jobs = await fill(env, nap, 20, 0.5)
    worker = env.work(nap, concurrency=PLACES)
    await until_begun("j9")

    await kill_worker(env, worker)
    env.work(nap)

    assert [await job.result() for job in jobs] == [job.id for job in jobs]
    assert 0 < len(ran) - len(jobs) <= PLACES


@pytest.mark.parametrize("job", [nap, work])
@pytest.mark.parametrize("lost", [1, 3], ids=["retried", "given up"])
@on_loom
async def test_a_lost_response_repeats_nothing(env, job, lost):
    """The store has made the call. Its claims are found again long before their leases expire."""
    tries = Counter()

    async def carry(call):
        answer = await env.memory.ask(call)
        if ends(call, "j9"):
            tries[call.grant_secret] += 1
            if tries[call.grant_secret] <= lost:
                raise StoreUnavailable("lost")
        return answer

    jobs, began_at = await fill(env, job, 30), asyncio.get_running_loop().time()
    env.work(job, store=Wire(env, carry), concurrency=PLACES)

    await check_once(jobs)
    assert tries
    assert asyncio.get_running_loop().time() - began_at < 9


@pytest.mark.parametrize("job", [nap, work])
@on_loom
async def test_an_outage_beyond_the_lease_repeats_nothing(env, job):
    """Runs keep the results, and take their jobs back."""
    loop, until = asyncio.get_running_loop(), None

    class Away(Wire):
        async def ask(self, call):
            nonlocal until
            if until is None and isinstance(call, c.ExchangeJobs) and ends(call, "j9"):
                until = loop.time() + 100
            if until is not None and loop.time() < until:
                raise StoreUnavailable("down")
            return await super().ask(call)

    jobs = await fill(env, job, 30)
    env.work(job, store=Away(env), concurrency=PLACES)

    await check_once(jobs)
    assert until is not None


@on_loom
async def test_a_lease_that_ends_during_an_exchange_repeats_nothing(env):
    """The run then learns of the loss before its first action."""

    async def carry(call):
        if ends(call, "j9") and env.memory.rows.epoch == epoch:
            await env.memory.raise_epoch()
            await asyncio.sleep(30)
        return await env.memory.ask(call)

    jobs, epoch = await fill(env, nap, 30), env.memory.rows.epoch
    env.work(nap, store=Wire(env, carry), concurrency=PLACES)

    await check_once(jobs)


@pytest.mark.parametrize("job", [nap, work])
@pytest.mark.parametrize("places", [SPLIT_FROM - 1, SPLIT_FROM, 100])
@pytest.mark.parametrize("fault", ["failover", "lost response", "outage"])
@on_loom
async def test_a_fault_of_one_half_of_the_places_repeats_nothing(env, fault, places, job):
    """After a failover, the other half claims the finished jobs whose ends are still on their way."""
    loop, failed_at = asyncio.get_running_loop(), []

    class Faulty(Wire):
        async def ask(self, call):
            if not failed_at and isinstance(call, c.ExchangeJobs) and ends(call, f"j{2 * places}"):
                failed_at.append(loop.time())
                if fault == "failover":
                    await env.memory.raise_epoch()
                    await asyncio.sleep(30)
                elif fault == "lost response":
                    await super().ask(call)
                    raise StoreUnavailable("lost")
            if fault == "outage" and failed_at and loop.time() < failed_at[0] + 100:
                raise StoreUnavailable("down")
            return await super().ask(call)

    jobs = await fill(env, job, 4 * places)
    worker = env.work(job, store=Faulty(env), concurrency=places)

    await check_once(jobs)
    assert failed_at
    await asyncio.sleep(60)
    assert worker._places.free == places


@on_loom
async def test_a_stalled_exchange_loses_no_lease(env):
    """Otherwise another worker would repeat finished jobs, without any crash."""

    async def carry(call):
        if ends(call, "j9"):
            env.work(work)
            await asyncio.sleep(200)
        return await env.memory.ask(call)

    jobs = await fill(env, work, 30)
    env.work(work, store=Wire(env, carry), concurrency=PLACES)

    await check_once(jobs)


@pytest.mark.parametrize("is_retry", [False, True])
@on_loom
async def test_a_late_response_begins_no_job(env, is_retry):
    """The leases have expired on the way, and another worker has run the jobs."""
    late = []

    async def carry(call):
        answer = await env.memory.ask(call)
        if answer.begun and not late:
            late.append(call)
            if is_retry:
                answer = await env.memory.ask(call)
            env.work(nap)
            await asyncio.sleep(200)
        return answer

    jobs = await fill(env, nap, 12, 0.1)
    worker = env.work(nap, store=Wire(env, carry), concurrency=PLACES)
    await asyncio.sleep(300)
    await env.stop(worker)

    await check_once(jobs)


@on_loom
async def test_a_refusal_only_closes_the_conveyor_for_a_while(env):
    """A key may be refused once, while it is replaced."""

    async def carry(call):
        if wire.calls[c.ExchangeJobs] == 1:
            raise Forbidden("once")
        return await env.memory.ask(call)

    jobs, wire = await fill(env, nap, PLACES * round(REST_S) * 3, 0.5), Wire(env, carry)
    env.work(nap, store=wire, concurrency=PLACES)

    await check_once(jobs)
    assert 0 < len(wire.begun) < len(jobs) / 2


@pytest.mark.parametrize("act", ["cancel", "terminate", "send"])
@on_loom
async def test_an_operator_between_the_return_and_the_end(env, act):
    """A job that has run keeps its result after a cancel. After a terminate, its worker changes nothing."""

    async def carry(call):
        if ends(call, "j9"):
            await getattr(env.client, act)("j9", *(("note", 1) if act == "send" else ()))
        return await env.memory.ask(call)

    jobs = await fill(env, nap, 20)
    env.work(nap, store=Wire(env, carry), concurrency=PLACES)
    await asyncio.sleep(10)

    assert (await env.client.get("j9")).status == ("cancelled" if act == "terminate" else "completed")
    assert Counter(ran) == Counter(job.id for job in jobs)


@on_loom
async def test_a_parent_that_attaches_a_running_job_gets_its_result(env):
    """The exchange writes no edge, so a run stores that end."""

    @loom.workflow
    async def wait_for(ctx: loom.Context, id: str) -> str:
        return await (await ctx.attach(id))

    await fill(env, nap, 12, 0.9)
    wire = Wire(env)
    env.work(nap, store=wire, concurrency=PLACES)
    env.work(wait_for)
    await until_begun("j5")

    assert await (await env.client.start(wait_for, "j5")).result() == "j5"
    assert "j5" in wire.begun


@on_loom
async def test_a_pause_holds_only_the_jobs_that_it_names(env):
    """The others stay on the conveyor."""
    jobs, wire = await fill(env, nap, 30), Wire(env)
    await env.client.pause("j9")
    env.work(nap, store=wire, concurrency=PLACES)

    await check_once([job for job in jobs if job.id != "j9"])
    assert "j9" in wire.begun
    assert wire.calls[c.Append] <= 2 * PLACES + 1

    await env.client.unpause("j9")
    await check_once(jobs)


@on_loom
async def test_no_job_begins_after_its_pause_has_returned(env):
    """The pause comes while the claims are on their way."""
    before = []

    async def carry(call):
        answer = await env.memory.ask(call)
        if ends(call, "j9"):
            await env.client.pause(workflow="nap")
            before.append(len(ran))
        return answer

    jobs = await fill(env, nap, 30)
    env.work(nap, store=Wire(env, carry), concurrency=PLACES)
    await asyncio.sleep(30)

    assert [len(ran)] == before
    await env.client.unpause(workflow="nap")
    await check_once(jobs)


@pytest.mark.parametrize("moment", ["running", "claiming"])
@on_loom
async def test_a_stop_repeats_nothing(env, moment):
    """Running jobs finish, and those that were only claimed go back to their queue at once."""

    async def carry(call):
        answer = await env.memory.ask(call)
        if moment == "claiming" and ends(call, "j9"):
            worker.stop()
        return answer

    jobs, began_at = await fill(env, nap, 30, 0.5), asyncio.get_running_loop().time()
    worker = env.work(nap, store=Wire(env, carry), concurrency=PLACES)
    await until_begun("j9")
    if moment == "claiming":
        await asyncio.sleep(1)
    await env.stop(worker)

    assert len(ran) == 3 * PLACES
    env.work(nap)
    await check_once(jobs)
    assert asyncio.get_running_loop().time() - began_at < 9


@on_loom
async def test_a_cancelled_worker_leaves_no_job_running(env):
    """Nothing would renew its lease any more."""
    await fill(env, nap, 12, 0.9)
    worker = env.work(nap, concurrency=PLACES)
    await until_begun("j5")

    await kill_worker(env, worker)
    await asyncio.sleep(0.01)

    assert not [task for task in asyncio.all_tasks() if task.get_name() == "0/nap/0"]


@on_loom
async def test_a_timeout_counts_from_the_call(env):
    """The time on the conveyor is a part of it."""
    loop, lengths = asyncio.get_running_loop(), []

    @loom.job(timeout=3, retry=None)
    async def hang(name: str, seconds: float) -> None:
        began_at = loop.time()
        try:
            await asyncio.sleep(60)
        finally:
            lengths.append(round(loop.time() - began_at, 1))

    await fill(env, hang, 8)
    wire = Wire(env)
    env.work(hang, store=wire, concurrency=PLACES)
    await asyncio.sleep(20)

    assert wire.begun
    assert lengths == [3] * 8


@on_loom
async def test_a_rerun_keeps_the_key_of_a_job_from_the_conveyor(env):
    """The claim's STEP_STARTED has no digest, by which a rerun finds the keys of other steps."""
    keys = []

    @loom.job(retry=None)
    async def charge(name: str, seconds: float) -> None:
        if name == "j9":
            keys.append(loom.this_step().idempotency_key)
            if len(keys) == 1:
                raise ValueError("declined")

    await fill(env, charge, 12)
    env.work(charge, concurrency=PLACES)
    await asyncio.sleep(10)

    await env.client.rerun("j9")
    await asyncio.sleep(10)

    assert keys == [keys[0]] * 2


@on_loom
async def test_a_thread_may_reuse_the_list_that_it_has_returned(env):
    """The result is converted before the thread takes the next job."""
    jobs = await fill(env, render, 60)

    env.work(render)

    assert [await job.result() for job in jobs] == [[job.id] for job in jobs]


@on_loom
async def test_the_steps_of_a_workflow_get_places_beside_a_backlog(env):
    """The conveyor only keeps a place from job to job while nothing else waits for one."""

    @loom.workflow
    async def fan_out(ctx: loom.Context) -> None:
        await asyncio.gather(*(nap.step(f"s{number}", 0.5) for number in range(12)))

    await fill(env, nap, 8, 0.1, prefix="first")
    await env.client.start(fan_out)
    await fill(env, nap, 200, 0.1)
    env.work(nap, fan_out, concurrency=PLACES)

    await until_begun("s11")

    assert len(ran) < 60


@pytest.mark.parametrize("priority", [None, 100])
@on_loom
async def test_a_backlog_leaves_the_slots_of_a_total_to_other_workers(env, priority):
    """The ends commit first, so another worker sees each freed slot."""

    async def carry(call):
        await asyncio.sleep(0.02)
        return await env.memory.ask(call)

    await env.client.set_limit(Limit(total=2))
    await fill(env, nap, 80, group="bulk")
    env.work(other)
    env.work(nap, store=Wire(env, carry))
    await until_begun("j5")

    await fill(env, other, 1, prefix="urgent", group="customer", priority=priority)
    await until_begun("urgent0")

    assert len(ran) < 20


@on_loom
async def test_a_hand_over_is_no_takeover(env):
    """The metric counts the executions that a worker has taken from a lost owner."""
    jobs = await fill(env, nap, 12, 2)

    with patch.object(type(metrics.CLAIMS), "add", autospec=True) as add:
        env.work(nap, concurrency=PLACES)
        await check_once(jobs)

    assert {call.kwargs["rule"] for call in add.call_args_list if call.args[0] is metrics.CLAIMS} == {"runnable"}


def run(test, **parameters):
    """Return a call of a test with these parameters."""
    return lambda: test(**parameters)


MUTANTS = {
    "no gate": (
        Conveyor._is_new_job,
        " and head.replay_rules == REPLAY",
        "",
        test_a_job_of_the_previous_release_makes_no_exchange,
    ),
    "keeps places": (
        Conveyor._count_room,
        "> self._is_asking",
        "> 99",
        test_the_steps_of_a_workflow_get_places_beside_a_backlog,
    ),
    "no poll after a failure": (
        Conveyor._exchange,
        "response is None and call.room",
        "False",
        run(test_a_lost_response_repeats_nothing, job=nap, lost=3),
    ),
    "whole lease": (
        conveyor._shorten_lease,
        "ttl_ms - 1",
        "ttl_ms",
        run(test_a_late_response_begins_no_job, is_retry=True),
    ),
    "closed for good": (Conveyor._ask, "+ REST_S", "+ 1e9", test_a_refusal_only_closes_the_conveyor_for_a_while),
    "no renewals": (
        ConveyedJob.start,
        "self._runtime.renewals.start_renewing(self._lease)",
        "pass",
        test_a_stalled_exchange_loses_no_lease,
    ),
    "no look at the lease": (
        ConveyedJob._attempt,
        ">= self._lease.valid_until",
        "< 0",
        run(test_a_late_response_begins_no_job, is_retry=False),
    ),
    "no look at the pauses": (
        ConveyedJob._attempt,
        "await self._may_be_paused()",
        "False",
        test_no_job_begins_after_its_pause_has_returned,
    ),
    "any pause": (
        ConveyedJob._may_be_paused,
        "None) is not None",
        "None) is not None or bool(pauses.items)",
        test_a_pause_holds_only_the_jobs_that_it_names,
    ),
    "short hold": (
        Conveyor._stop_gathering,
        "HOLD_S - GATHER_S",
        "0.05",
        run(test_a_backlog_needs_no_append, seconds=0.2),
    ),
    "no hold": (conveyed_job.ConveyedJob.end_hold, "self.hand_over()", "pass", test_a_timeout_counts_from_the_call),
    "a second attempt": (
        Run._replay_and_advance,
        "self._first is not None",
        "False",
        run(test_a_stop_repeats_nothing, moment="running"),
    ),
    "a lost result": (
        Steps.continue_first,
        "first.task.done()",
        "False",
        test_a_lease_that_ends_during_an_exchange_repeats_nothing,
    ),
    "an orphan": (FirstAttempt.abandon, "self.task.cancel()", "pass", test_a_cancelled_worker_leaves_no_job_running),
    "a new key": (StepCommand.has_input, "return True", "pass", test_a_rerun_keeps_the_key_of_a_job_from_the_conveyor),
    "a takeover": (Pickup.observe, "event.fence != self._token", "True", test_a_hand_over_is_no_takeover),
}


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", MUTANTS)
def test_each_rule_is_needed(name):
    """Without it, its test fails."""
    function, old, new, test = MUTANTS[name]

    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
