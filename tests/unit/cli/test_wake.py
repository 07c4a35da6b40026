"""`loom resume --wake` and `client.resume(wake=...)` end one sleep or timeout early."""
# ruff: noqa: D103 - the workflows need no explanation

import asyncio
import shlex

import pytest

import loom
from loom.errors import IllegalTransition, Invalid, NotParked
from loom.kernel import calls as c
from loom.kernel.store.rates import make_wait
from loom_conformance import Subject
from loom_conformance.harness import Harness, event
from loom_conformance.waits import timer
from tests.fixtures.sdk.bad_days import on_loom

DAY_S = 86_400
YEAR_MS = 365 * DAY_S * 1000
effects = []


@loom.step
async def note(text: str) -> None:
    effects.append(text)


@loom.workflow
async def sleeper(ctx: loom.Context) -> float:
    began_at = ctx.now()
    await note("before")
    await ctx.sleep(DAY_S)
    await note("after")
    return (ctx.now() - began_at).total_seconds()


@loom.workflow
async def pair(ctx: loom.Context) -> None:
    async def nap(name: str) -> None:
        await ctx.sleep(DAY_S)
        await note(name)

    await asyncio.gather(nap("first"), nap("second"))


@loom.workflow
async def waiter(ctx: loom.Context) -> str:
    try:
        async with ctx.timeout(2 * DAY_S):
            return await ctx.receive("paid", timeout=DAY_S)
    except loom.MessageTimeout:
        return "unpaid"
    except TimeoutError:
        return "too slow"


@loom.workflow
async def impatient(ctx: loom.Context) -> str:
    return await ctx.receive("paid", timeout=DAY_S)


@loom.workflow
async def fragile(ctx: loom.Context) -> None:
    await ctx.sleep(DAY_S)
    await note("slept")
    await fail_once()


@loom.step
async def fail_once() -> None:
    if "failed" not in effects:
        effects.append("failed")
        raise loom.Fatal("no")


async def start_parked(env, workflow):
    effects.clear()
    env.work(workflow)
    execution = await env.client.start(workflow.options(id="it"))
    await env.until("it", "parked")
    return execution


@on_loom
async def test_a_woken_workflow_goes_on_once_and_its_time_does_not_jump(env):
    execution = await start_parked(env, sleeper)

    await env.client.resume("it", wake="sleep")

    assert await execution.result() < 60
    assert effects == ["before", "after"]
    with pytest.raises(NotParked):
        await env.client.resume("it", wake="sleep")


@pytest.mark.parametrize(("name", "result"), [("paid~timeout", "unpaid"), ("timeout", "too slow")])
@on_loom
async def test_a_woken_timeout_expires(env, name, result):
    execution = await start_parked(env, waiter)

    await env.client.resume("it", wake=name)

    assert await execution.result() == result


@on_loom
async def test_one_of_two_sleeps_needs_its_id_and_the_other_keeps_its_time(env):
    await start_parked(env, pair)
    first, second = (await env.client.get("it")).waits
    with pytest.raises(Invalid, match=f"{first.id}, {second.id}"):
        await env.client.resume("it", wake="sleep")

    await env.client.resume("it", wake=second.id)
    await env.until("it", "parked")

    assert effects == ["second"]
    assert (await env.client.get("it")).waits == (first,)


@on_loom
async def test_a_rerun_does_not_repeat_a_woken_sleep(env):
    await start_parked(env, fragile)
    await env.client.resume("it", wake="sleep")
    await env.until("it", "failed")
    failed = await env.client.get("it")

    await env.client.rerun("it")
    await env.until("it", "completed")

    assert (await env.client.get("it")).ended_at - failed.ended_at < 60_000
    assert effects == ["slept", "failed"]


@on_loom
async def test_a_rerun_knows_that_a_woken_timeout_has_expired(env):
    """It waits for the message again, as after a timeout that was due."""
    await start_parked(env, impatient)
    await env.client.resume("it", wake="paid~timeout")
    await env.until("it", "failed")

    await env.client.rerun("it")
    await env.client.send("it", "paid", "at last")

    assert await env.client.result("it") == "at last"


@pytest.fixture
def harness(shell):
    harness = Harness(Subject("m", shell.store), "w")
    harness.namespace = "default"
    return harness


@pytest.mark.parametrize("id", ["0/decision refund~timeout/0", "0/~doubts/0", "0/batch paid/0#within", "~timeout"])
async def test_the_store_keeps_the_timers_that_guard_something(harness, id):
    execution = await harness.start_parked(timer(YEAR_MS, id=id))
    call = c.Resume(**execution.seen, park_seq=(await execution.head()).park_seq, wait=id, verdict="completed")

    with pytest.raises(IllegalTransition, match="waits for no sleep or timeout"):
        await harness.store.ask(call)


async def start_retrying(harness, step):
    execution = await harness.start_owned()
    started = {"command": step, "type": "step"}
    retry = started | {"attempt": 1, "failure": {"type": "OSError", "message": "down"}, "at": 1, "retry_at": 2}
    await execution.append(event("STEP_STARTED", started), event("STEP_RETRIED", retry))
    await execution.park(timer(60_000, id=step))
    return execution


async def test_the_retry_of_a_step_called_sleep_is_no_sleep(shell, harness):
    execution = await start_retrying(harness, "0/sleep/0")

    answer = await shell("resume", execution.ref.execution_id, "--wake", "sleep")

    assert "repeat that step" in answer.err
    assert (await execution.head()).status == "parked"


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["--wake", "nap"], "use one of 0/sleep/0"),
        (["--wake", "sleep", "--repeat", "ship"], "no other answer"),
        (["--wake", "sleep", "--blocked"], "pass only its ID"),
        (["--wake", "sleep", "--park", "99"], "not at 99"),
    ],
)
async def test_a_wrong_command_wakes_nothing(shell, harness, words, message):
    execution = await harness.start_parked(timer(60_000, id="0/sleep/0"))

    answer = await shell("resume", execution.ref.execution_id, *words)

    assert message in answer.err
    assert (await execution.head()).status == "parked"


@pytest.mark.parametrize("kind", ["sleep", "retry", "rate"])
async def test_the_advice_for_a_timer_from_the_future_ends_it(shell, harness, kind):
    """I26: the timer has begun while the clock was a year ahead."""
    shell.clock.advance(YEAR_MS)
    if kind == "retry":
        execution = await start_retrying(harness, "0/ship/0")
    elif kind == "rate":
        execution = await harness.start_parked(make_wait("mail", await harness.now() + 60_000))
    else:
        execution = await harness.start_parked(timer(60_000, id="0/sleep/0"))
    shell.clock.advance(-YEAR_MS)

    needs, why = await shell("needs"), await shell("why", execution.ref.execution_id)
    advice = next(line for line in (why.out + why.err).splitlines() if "loom resume" in line)
    await shell(*shlex.split(advice.partition("loom ")[2], comments=True))

    assert "1 execution waits too long for a timer" in needs.out
    assert "that had only 1m00s left while the clock was ahead" in why.out
    assert (await execution.head()).status != "parked"
