"""Tuning a map never blocks an execution, and a map that can't fit the event log blocks before it does harm."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.kernel.model.store_limits import Limits
from loom.worker.commands.map_room import Room
from loom.worker.commands.maps import Maps
from tests.fixtures.sdk.scenes import scene

ITEMS = 24
SMALL = Limits(log_events=220, log_reserved=20)
paid = []
spans = []


@pytest.fixture(autouse=True)
def _no_payments():
    paid.clear()
    spans.clear()


@loom.step
async def pay(item, seconds=0):
    began = asyncio.get_running_loop().time()
    await asyncio.sleep(seconds)
    paid.append(item)
    spans.append((began, asyncio.get_running_loop().time()))
    return item


@loom.workflow
async def child(ctx, item):
    return await pay(item, 10 + item)


def make_map(ctx, form, limit):
    async def twice(item):
        await ctx.sleep(item + 1)
        return await pay(item, 10)

    def inner(first):
        return ctx.map(lambda item: pay(item, 10 + item), range(first, first + 6), limit=limit)

    function = {"steps": lambda item: pay(item, 10 + item), "children": child, "tasks": twice, "nested": inner}[form]
    return ctx.map(function, range(0, ITEMS, 6 if form == "nested" else 1), limit=limit)


def deploy(form, limit):
    @loom.workflow(name="w")
    async def batch(ctx):
        results = await make_map(ctx, form, limit)
        await ctx.receive("end")
        return [item for some in results for item in some] if form == "nested" else results

    return batch


async def work_until(env, workflow, payments):
    worker = env.work(workflow, concurrency=30, drain_ms=100_000)
    while len(paid) < payments:
        await asyncio.sleep(1)
        assert (await env.client.get("w")).display_status != "blocked"
    await env.stop(worker)


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize("form", ["steps", "children", "tasks", "nested"])
@pytest.mark.parametrize(
    ("limits", "is_recorded"), [((6, 2, 1), True), ((6, 2, 1), False), ((2, 6, 3), False), ((30, 2, 2), True)]
)
@scene
async def test_open_executions_take_another_limit(env, form, limits, is_recorded):
    """Without a record, the log is that of a worker which wrote no limits."""
    await env.client.start(deploy(form, 1).options(id="w"))
    env.work(child, concurrency=30)
    with pytest.MonkeyPatch.context() as patch:
        if not is_recorded:
            patch.setattr(Maps, "take_new_limits", lambda self: {})
        await work_until(env, deploy(form, limits[0]), 3)
    await work_until(env, deploy(form, limits[1]), 12)
    await work_until(env, deploy(form, limits[2]), ITEMS)
    await env.client.send("w", "end")
    env.work(deploy(form, 5))

    assert await env.client.result("w") == sorted(paid) == list(range(ITEMS))
    if form == "steps" and limits[0] < ITEMS:
        last = spans[-1][0]
        assert sum(began <= last < ended for began, ended in spans) == limits[2]


@pytest.mark.parametrize("second", [1, 8])
@scene
async def test_a_map_that_has_failed_replays_with_its_old_limit(env, second):
    """The number of items that had begun decides the ids of later steps."""

    @loom.step(retry=None)
    async def refuse(item):
        await asyncio.sleep(1 + item)
        raise loom.Fatal("declined")

    def catching(limit):
        @loom.workflow(name="w")
        async def batch(ctx):
            for items in (range(10), [0]):
                with suppress(loom.StepFailed):
                    await ctx.map(refuse, items, limit=limit)
            await ctx.receive("end")

        return batch

    worker = env.work(catching(3))
    await env.client.start(catching(3).options(id="w"))
    await env.until("w", "parked")
    await env.stop(worker)
    await env.client.send("w", "end")
    env.work(catching(second))

    assert (await env.until("w", "completed", "blocked")).display_status == "completed"


async def thrice(item):
    for _ in range(3):
        await pay(item)


@loom.workflow
async def many(ctx, form, count):
    function = {"step": pay, "lambda": lambda item: pay(item), "child": child, "thrice": thrice}[form]
    try:
        return len(await ctx.map(function, range(count), limit=4))
    except asyncio.CancelledError:
        await pay("cleanup")
        raise


async def run_many(env, form, count):
    await env.client.start(many.options(id="w"), form, count)
    env.work(many, child)
    return await settle(env)


async def settle(env):
    head = await env.until("w", "completed", "failed", "blocked", "cancelled")
    return head.waits[0].operator.reason if head.display_status == "blocked" else head.display_status


@pytest.mark.parametrize(("form", "count"), [("step", 100), ("lambda", 400), ("child", 70)])
@scene(limits=SMALL)
async def test_a_map_that_cannot_fit_blocks_before_its_first_item(env, form, count):
    assert f"over {count} items needs about" in await run_many(env, form, count)

    await env.client.resume("w")
    assert "no item has begun" in await settle(env)
    assert paid == []


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("form", "count"), [("step", 97), ("child", 33), ("thrice", 32)])
@scene(limits=SMALL)
async def test_a_map_that_just_fits_completes(env, form, count):
    assert await run_many(env, form, count) == "completed"


@pytest.mark.exhaustive
@scene(limits=SMALL)
async def test_a_resume_overrules_an_estimate(env):
    assert "If you only resume" in await run_many(env, "child", 36)
    assert paid == []
    await env.client.resume("w")

    assert await settle(env) in ("completed", "failed")
    assert len(paid) > 30


@scene(limits=SMALL)
async def test_a_map_of_several_steps_blocks_as_soon_as_its_items_show_their_size(env):
    assert "0 have finished" in await run_many(env, "thrice", 45)
    assert len(set(paid)) == 4


@scene(limits=SMALL)
async def test_a_blocked_map_can_be_cancelled_or_patched(env):
    @loom.workflow(name="many")
    async def fixed(ctx, form, count):
        return await ctx.map(pay, range(20 if ctx.patched("part") else count))

    worker = env.work(many)
    for id in ("w", "other"):
        await env.client.start(many.options(id=id), "step", 400)
        await env.until(id, "blocked")
    await env.client.cancel("w")
    assert (await settle(env), paid) == ("cancelled", ["cleanup"])

    await env.stop(worker)
    env.work(fixed)
    await env.client.resume("other")
    assert await env.client.result("other") == list(range(20))


MUTANTS = {
    "limits aren't read": (
        Maps,
        "preview",
        lambda self, events: None,
        lambda: test_a_map_that_has_failed_replays_with_its_old_limit(second=8),
    ),
    "an unknown limit isn't found out": (
        Maps,
        "widen",
        lambda self, id: False,
        lambda: test_open_executions_take_another_limit(form="steps", limits=(6, 2, 1), is_recorded=False),
    ),
    "the first limit stays": (
        Maps,
        "choose_limit",
        lambda self, progress: None,
        lambda: test_open_executions_take_another_limit(form="steps", limits=(6, 2, 1), is_recorded=True),
    ),
    "every map fits": (
        Room,
        "count",
        lambda *_: None,
        lambda: test_a_map_that_cannot_fit_blocks_before_its_first_item(form="step", count=100),
    ),
    "a resume changes nothing": (Room, "apply_block", lambda *_: None, test_a_resume_overrules_an_estimate),
}


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_is_noticed(name, monkeypatch):
    *change, test = MUTANTS[name]
    monkeypatch.setattr(*change)

    with pytest.raises(AssertionError):
        test()
