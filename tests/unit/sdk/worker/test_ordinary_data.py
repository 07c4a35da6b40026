"""Ordinary data never ends an execution: times in the past, unusable arguments, and constraints of parameters."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import math
from contextlib import nullcontext, suppress
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from random import Random
from typing import Annotated

import pytest
from pydantic import Field, PositiveInt

import loom
from loom import clock
from loom.errors import WorkflowError
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.worker.commands import bugs
from loom.worker.commands.commands import Sleep
from loom.worker.earlier.context import Tolerance
from loom.worker.run.exits import Exits
from loom.worker.run.waits import Waits
from loom.worker.schemas.workflows import describe_workflow
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.sdk.scenes import read_payloads, scene

PAST = timedelta(days=-1)
charged = []


@pytest.fixture(autouse=True)
def _no_charges():
    charged.clear()


@loom.step
async def charge(what="card"):
    charged.append(what)
    return what


@loom.workflow
async def child(ctx, seconds=0):
    await charge("child")
    await ctx.sleep(seconds)
    return seconds


async def run(env, function, *args, **options):
    """Run the function as a workflow until it has ended or is blocked. Return its status."""
    workflow = loom.workflow(name="w", **options)(function)
    await env.client.start(workflow.options(id="w"), *args)
    env.work(workflow, child)
    return (await env.until("w", "completed", "failed", "blocked")).display_status


async def within(ctx, duration, begin):
    async with ctx.timeout(duration):
        await begin()


async def count_pending(ctx, duration):
    return len((await ctx.wait([ctx.receive("never")], timeout=duration))[1])


WAITS = {
    "sleep": (lambda ctx, left: ctx.sleep(left), None),
    "sleep until": (lambda ctx, left: ctx.sleep(ctx.now() + left), None),
    "receive": (lambda ctx, left: ctx.receive("paid", timeout=left), "MessageTimeout"),
    "request": (lambda ctx, left: ctx.request("add", timeout=left), "MessageTimeout"),
    "approval": (lambda ctx, left: ctx.approval("refund", timeout=left), "MessageTimeout"),
    "timeout": (lambda ctx, left: within(ctx, left, charge), "TimeoutError"),
    "timeout of a child": (lambda ctx, left: within(ctx, left, lambda: ctx.run_child(child)), "TimeoutError"),
    "wait": (count_pending, 1),
    "step": (lambda ctx, left: charge.options(timeout=left, retry=loom.Retry(duration=3600))(), "StepFailed"),
    "child": (lambda ctx, left: ctx.run_child(child.options(timeout=left)), "ChildFailed"),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("left", [PAST, timedelta(0)])
@pytest.mark.parametrize("name", WAITS)
@scene
async def test_a_wait_without_time_ends_at_once_and_begins_nothing(env, name, left):
    wait, expected = WAITS[name]

    async def late(ctx):
        began = ctx.now()
        try:
            outcome = await wait(ctx, left)
        except (WorkflowError, TimeoutError) as error:
            outcome = type(error).__name__
        return outcome, (ctx.now() - began).total_seconds() < 10

    assert await run(env, late) == "completed"

    assert await env.client.result("w") == (expected, True)
    assert charged == []


@scene
async def test_an_execution_without_time_waits_for_the_sweep_that_cancels_it(env):
    env._sweeping.cancel()
    await env.client.start(child.options(id="w", timeout=PAST))
    env.work(child)
    await asyncio.sleep(600)
    assert charged == []

    await env.memory.ask(c.Cancel(namespace="default", execution_id="w", chain="*", by="deadline", batch_id="sweep"))
    await asyncio.sleep(1)

    assert ((await env.client.get("w")).display_status, charged) == ("cancelled", [])


@scene
async def test_past_delays_and_durations_count_as_none(env):
    async def late(ctx):
        await ctx.send("till", "paid", start=child.options(delay=PAST))
        await charge.options(retry=loom.Retry(duration=PAST))()
        return await ctx.run_child(child.options(delay=PAST))

    assert await run(env, late) == "completed"
    assert await (await env.client.start(child.options(delay=PAST))).result() == 0
    with pytest.raises(TimeoutError):
        await (await env.client.start(child, 60)).result(timeout=PAST)


@scene
async def test_a_waiting_message_comes_before_a_timeout_without_time(env):
    async def late(ctx):
        await ctx.send("w", "paid", "no number")
        await ctx.send("w", "paid", 500)
        return await ctx.receive("paid", type=int, timeout=PAST)

    assert await run(env, late) == "completed"
    assert await env.client.result("w") == 500


@scene
async def test_a_sleep_ends_at_its_time_although_the_worker_came_late(env):
    @loom.workflow
    async def remind(ctx):
        due = ctx.now() + timedelta(hours=3, microseconds=1)
        await ctx.sleep(due)
        return (ctx.now() - due).total_seconds()

    execution = await env.client.start(remind)
    await asyncio.sleep(3600)
    env.work(remind)

    assert 0 <= await execution.result() < 10


@pytest.mark.parametrize("never", [math.inf, timedelta.max])
@scene
async def test_an_endless_timeout_is_the_longest_one(env, never):
    @loom.workflow
    async def patient(ctx):
        asleep = ctx.sleep(datetime.max.replace(tzinfo=UTC))
        return await ctx.receive("paid", timeout=never), asleep.done()

    execution = await env.client.start(patient)
    env.work(patient)
    assert (await env.until(execution.id, "parked", "failed", "blocked")).display_status == "parked"
    await execution.send("paid", 5)

    assert await execution.result() == (5, False)
    assert Limits().duration_max_ms == clock.WAIT_MAX_MS


async def gather_twice(ctx):
    handles = [await ctx.start_child(child.options(key="same")) for _ in range(2)]
    return await ctx.gather(*handles), charged


TOLERATED = {
    "no members, and none needed": (lambda ctx: ctx.gather(policy=0), []),
    "no members to collect": (lambda ctx: ctx.gather(policy="any", on_error="collect"), []),
    "too few members to collect": (lambda ctx: ctx.gather(charge(), policy=2, on_error="collect"), ["card"]),
    "the same child twice": (gather_twice, ([0, 0], ["child"])),
    "no items, and no limit": (lambda ctx: ctx.map(charge, [], limit=0), []),
    "no timeout": (lambda ctx: within(ctx, None, charge), None),
    "a label from data": (lambda ctx: charge.options(label="Ada\nLovelace\0" * 50)(), "card"),
}


@pytest.mark.parametrize("name", TOLERATED)
@scene
async def test_data_with_an_obvious_meaning_works(env, name):
    call, expected = TOLERATED[name]

    async def ordinary(ctx):
        return await call(ctx)

    assert await run(env, ordinary) == "completed"
    assert await env.client.result("w") == expected


MISUSES = {
    "a name must have": lambda ctx: ctx.send("till", "two\nlines"),
    "a key must be": lambda ctx: ctx.receive("paid", key=""),
    "at least one name": lambda ctx: ctx.receive([]),
    "a tag must be": lambda ctx: ctx.tag(""),
    "101 tags": lambda ctx: ctx.tag(*map(str, range(101))),
    "the status has": lambda ctx: ctx.set_status("x" * 300_000),
    "is reserved": lambda ctx: ctx.emit("EXECUTION_DONE"),
    "at least one member": lambda ctx: ctx.gather(policy="any"),
    "policy must be": lambda ctx: ctx.gather(ctx.sleep(1), policy=2),
    "limit must be": lambda ctx: ctx.map(charge, [1], limit=0),
    "the group must": lambda ctx: child.options(group=""),
    "the priority must": lambda ctx: child.options(priority=101),
    "already has a child": lambda ctx: [ctx.start_child(child.options(key="k"), each) for each in (1, 2)],
    "count of the rate": lambda ctx: loom.Rate("mail", 0),
    "invalid retry policy": lambda ctx: loom.Retry(0),
    "not None": lambda ctx: ctx.sleep(None),
    "4300 digits": lambda ctx: charge(10**5000),
    "at most 100 names": lambda ctx: ctx.approval("refund", by=map(str, range(101))),
    "NaN": lambda ctx: ctx.sleep(math.nan),
    "with a time zone": lambda ctx: ctx.sleep(ctx.now().replace(tzinfo=None)),
    "needs a datetime": lambda ctx: ctx.sleep(date(2030, 1, 1)),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("text", MISUSES)
@scene
async def test_an_unusable_argument_blocks_until_the_code_is_fixed(env, text):
    broken = [True]

    async def careless(ctx):
        await charge()
        if broken:
            await MISUSES[text](ctx)

    assert await run(env, careless) == "blocked"
    assert text in (await env.client.get("w")).waits[0].operator.reason
    broken.clear()
    await env.client.resume("w")

    assert await env.client.result("w") is None
    assert charged == ["card"]


@pytest.mark.parametrize("is_child", [False, True])
@scene
async def test_a_call_that_the_store_finds_malformed_blocks_until_the_code_catches_it(env, is_child):
    caught = []

    async def careless(ctx):
        with suppress(*caught):
            await (ctx.run_child(child.options(key="k" * 300)) if is_child else ctx.send("a@b", "paid", start=child))

    assert await run(env, careless) == "blocked"
    caught.append(WorkflowError)
    await env.client.resume("w")

    assert await env.client.result("w") is None


def test_a_huge_factor_of_a_retry_reaches_the_cap():
    assert loom.Retry(99, factor=1e10, cap=7, jitter=False).pause_ms(70, Random(0)) == 7000


@scene
async def test_a_map_collects_the_misuse_of_one_item_and_your_own_errors_still_fail(env):
    async def mixed(ctx):
        async def label(text):
            ctx.tag(text)

        outcomes = await ctx.map(label, ["", "eu"], on_error="collect")
        raise ValueError(", ".join(type(each).__name__ for each in outcomes))

    assert await run(env, mixed) == "failed"
    assert (await env.client.outcome("w")).payload["message"] == "ValueError, NoneType"


@loom.workflow
async def careful(ctx):
    seen = []
    for _ in range(2):
        await ctx.receive("go")
        try:
            await ctx.sleep(PAST)
        except ValueError:
            seen.append(await charge("caught"))
        else:
            seen.append(await charge("slept"))
    await ctx.receive("go")
    return seen


async def take_turn(env):
    """Let a new worker replay the execution, and take it to its next park."""
    await env.client.send("w", "go")
    worker = env.work(careful)
    head = await env.until("w", "parked", "completed", "blocked")
    await env.stop(worker)
    assert head.display_status != "blocked"


@pytest.mark.parametrize(("turns_before", "expected"), [(0, "slept"), (1, "caught")])
@scene
async def test_an_older_log_is_corrected_unless_it_has_seen_the_error(env, turns_before, expected):
    env.memory.rows.replay_rules = 4
    await env.client.start(careful.options(id="w"))
    for turn in range(3):
        as_before = patch_function("is_on", lambda _: False, Tolerance)  # as the workers of 0.2.0 were
        with as_before() if turn < turns_before else nullcontext():
            await take_turn(env)

    assert await env.client.result("w") == charged == [expected, expected]
    assert len(await read_payloads(env, "w", "PATCHED")) == (expected == "slept")


async def pay(ctx, cents: PositiveInt, tips: list[Annotated[Decimal, Field(ge=0)]], note: Annotated[str, "free"] = ""):
    return await charge(repr((cents, tips)))


@pytest.mark.parametrize(
    ("constraints", "args", "status"),
    [
        (True, (500, [Decimal("0.50")]), "completed"),
        (True, (-500, []), "blocked"),
        (True, (500, [Decimal(-1)]), "blocked"),
        (None, (-500, []), "blocked"),
        (False, (-500, []), "completed"),
    ],
)
@scene
async def test_a_workflow_can_opt_out_of_constraints(env, constraints, args, status):
    assert await run(env, pay, *args, constraints=constraints) == status

    assert charged == ([repr(args)] if status == "completed" else [])
    schema = describe_workflow(loom.workflow(constraints=constraints)(pay)).input_schema.parse()
    assert ("exclusiveMinimum" in schema["properties"]["cents"]) == (constraints is not False)


def older_log(turns_before, expected):
    return lambda _: test_an_older_log_is_corrected_unless_it_has_seen_the_error(
        turns_before=turns_before, expected=expected
    )


MUTANTS = {
    "every older log is corrected": (Tolerance, "is_on", lambda self: True, older_log(1, "caught")),
    "no older log is corrected": (Tolerance, "is_on", lambda self: False, older_log(0, "slept")),
    "a step begins without time": (
        Waits,
        "is_over",
        lambda self, command: False,
        lambda _: test_a_wait_without_time_ends_at_once_and_begins_nothing(name="timeout", left=PAST),
    ),
    "a child begins without time": (
        Exits,
        "_leave_to_deadline",
        lambda self: asyncio.sleep(0),
        lambda _: test_an_execution_without_time_waits_for_the_sweep_that_cancels_it(),
    ),
    "a timeout overtakes a message": (
        Waits,
        "is_over",
        lambda self, command: False,
        lambda _: test_a_waiting_message_comes_before_a_timeout_without_time(),
    ),
    "a time is a delay": (
        Sleep,
        "until",
        lambda time, now: Sleep(round(time.timestamp() * 1000) - now),
        lambda _: test_a_sleep_ends_at_its_time_although_the_worker_came_late(),
    ),
    "a misuse fails": (
        bugs,
        "is_misuse",
        lambda error: False,
        lambda _: test_an_unusable_argument_blocks_until_the_code_is_fixed(text="a tag must be"),
    ),
    "a malformed call fails": (
        bugs,
        "blame_arguments",
        lambda error: error,
        lambda _: test_a_call_that_the_store_finds_malformed_blocks_until_the_code_catches_it(is_child=False),
    ),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_is_noticed(name, monkeypatch, caplog):
    *change, test = MUTANTS[name]
    monkeypatch.setattr(*change)

    with pytest.raises(AssertionError):
        test(caplog)
