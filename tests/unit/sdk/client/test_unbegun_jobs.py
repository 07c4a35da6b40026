"""A job is `unbegun` until its first attempt begins, whoever holds it. So a purge after a pause leaves nothing."""

# ruff: noqa: D103
import asyncio
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from tests.fixtures.sdk.bad_days import kill_worker
from tests.fixtures.sdk.virtually import virtually

SENT = []


@pytest.fixture(autouse=True)
def _empty_ledger():
    SENT.clear()


@loom.job
async def mail(seconds: float = 0) -> None:
    SENT.append(loom.this_step().execution_id)
    await asyncio.sleep(seconds)


@loom.job(rate=loom.Rate("texts", 1, per=4))
async def text(seconds: float = 0) -> None:
    SENT.append(loom.this_step().execution_id)
    await asyncio.sleep(seconds)


@loom.step
async def pack() -> None:
    await asyncio.sleep(3_600)


@loom.workflow
async def ship(ctx: loom.Context) -> None:
    await pack()


async def list_unbegun(env):
    return sorted([head.execution_id async for head in env.client.list(states=["unbegun"])])


def stall_worker(env, *definitions, at):
    """Start a worker whose calls of the kinds `at` wait until the test sets `goes_on`."""
    stall = SimpleNamespace(has_begun=asyncio.Event(), goes_on=asyncio.Event())

    async def ask(call):
        if isinstance(call, at):
            stall.has_begun.set()
            await stall.goes_on.wait()
        return await env.memory.ask(call)

    stall.worker = env.work(*definitions, store=SimpleNamespace(ask=ask))
    return stall


@pytest.mark.parametrize("scope", ["workflow", "step"])
@pytest.mark.parametrize("at", [c.Append, c.AddHold, c.Park], ids=lambda kind: kind.__name__)
@virtually
async def test_a_purge_cancels_a_paused_job_that_a_worker_holds(env, at, scope):
    await env.client.pause(**{scope: "mail"})
    await env.client.start(mail.options(id="a"))
    stall = stall_worker(env, mail, at=at)
    await stall.has_begun.wait()
    assert (await env.client.get("a")).display_status == "running"

    report = await (await env.client.preview_cancel(states=["unbegun"])).apply()
    stall.goes_on.set()
    await env.client.unpause(**{scope: "mail"})
    await asyncio.sleep(60)

    assert not report.left
    assert not SENT
    assert (await env.client.get("a")).status == "cancelled"


@virtually
async def test_a_paused_job_stays_unbegun_when_its_worker_dies(env):
    await env.client.pause(workflow="mail")
    await env.client.start(mail.options(id="a"))
    stall = stall_worker(env, mail, at=c.AddHold)
    await stall.has_begun.wait()
    await kill_worker(env, stall.worker)
    await asyncio.sleep(120)

    assert await list_unbegun(env) == ["a"]


@virtually
async def test_a_claimed_job_is_unbegun_until_its_step_is_recorded(env):
    await env.client.start(mail.options(id="a"), 3_600)
    stall = stall_worker(env, mail, at=c.Append)
    stall.worker._has_conveyor = False  # there, the claim records the step
    await stall.has_begun.wait()

    assert await list_unbegun(env) == ["a"]
    stall.goes_on.set()
    assert await list_unbegun(env) == []


@virtually
async def test_a_job_that_waits_for_its_rate_in_a_worker_is_unbegun(env):
    env.work(text)
    for id in "ab":
        await env.client.start(text.options(id=id), 3_600)
        await asyncio.sleep(0.1)
    assert (await env.client.get("b")).display_status == "running"

    assert await list_unbegun(env) == ["b"]
    await asyncio.sleep(5)
    assert SENT == ["a", "b"]
    assert await list_unbegun(env) == []


@pytest.mark.parametrize("at", [c.Park, c.CheckTickets, ()], ids=["before its park", "after its resume", "parked"])
@virtually
async def test_a_job_with_a_ticket_is_unbegun(env, at):
    @loom.job(rate=loom.Rate("slow", 1, per=10))
    async def slow() -> None:
        pass

    stall = stall_worker(env, slow, at=at)
    await (await env.client.start(slow.options(id="a"))).result()
    await env.client.start(slow.options(id="b"))

    await asyncio.sleep(9.5 if at is c.CheckTickets else 3)

    assert (await env.client.get("b")).display_status == ("running" if at else "parked")
    assert await list_unbegun(env) == ["b"]
    stall.goes_on.set()


@virtually
async def test_a_job_that_is_about_to_learn_of_its_wait_is_unbegun(env):
    worker = env.work(text)
    await env.client.start(text.options(id="a"))
    await env.until("a", "completed")
    await env.stop(worker)
    await env.client.start(text.options(id="b"))
    stall = stall_worker(env, text, at=c.RequestPermit)
    await stall.has_begun.wait()
    asyncio.get_running_loop().call_later(0.5, stall.goes_on.set)

    assert await list_unbegun(env) == ["b"]


@virtually
async def test_an_attempt_from_before_the_pause_has_begun(env):
    env.work(mail)
    await env.client.start(mail.options(id="a"), 3_600)
    await env.until("a", "running")
    await env.client.pause(workflow="mail")

    assert await list_unbegun(env) == []


@virtually
async def test_an_attempt_between_two_pauses_has_begun(env):
    env.work(mail)
    await env.client.pause(workflow="mail")
    await env.client.start(mail.options(id="a"), 3_600)
    await env.until("a", "parked")
    await env.client.unpause(workflow="mail")
    await asyncio.sleep(60)
    await env.client.pause(workflow="mail")

    assert SENT == ["a"]
    assert await list_unbegun(env) == []


@virtually
async def test_a_pause_of_a_step_with_the_name_of_the_workflow_hides_no_attempt(env):
    env.work(ship)
    await env.client.pause(step="ship")
    await env.client.start(ship.options(id="a"))
    await env.until("a", "running")

    assert await list_unbegun(env) == []


@pytest.mark.parametrize("is_lifted_first", [False, True])
@virtually
async def test_a_paused_job_outlasts_its_timeout_while_no_worker_runs(env, is_lifted_first):
    await env.client.start(mail.options(id="a", timeout=60), 30)
    await env.client.pause(workflow="mail")
    await asyncio.sleep(3_600)

    if not is_lifted_first:
        env.work(mail)
        await env.until("a", "parked")
        await asyncio.sleep(3_600)
    await env.client.unpause(workflow="mail")
    env.work(mail)
    await asyncio.sleep(120)

    assert (await env.client.get("a")).status == "completed"


@loom.job(retry=loom.Retry(1_000, initial=1, cap=1, jitter=False))
async def flaky() -> None:
    raise RuntimeError("the provider is down")


@virtually
async def test_idle_has_the_jobs_that_a_worker_only_holds_and_spares_running_ones(env):
    await env.client.pause(workflow="text")
    for id, job, arguments in (("paused", text, ()), ("retrying", flaky, ()), ("running", mail, (60,))):
        await env.client.start(job.options(id=id), *arguments)
    await env.client.start(mail.options(id="delayed", delay=3_600))
    stall = stall_worker(env, mail, text, flaky, at=c.Park)
    await asyncio.sleep(3.5)
    assert {(await env.client.get(id)).display_status for id in ("paused", "retrying")} == {"running"}

    report = await (await env.client.preview_cancel(states=["idle"])).apply()
    stall.goes_on.set()

    assert sorted(report.cancelled) == ["delayed", "paused", "retrying"]
    await env.client.result("running")
