"""Workflows with many children or steps: parks that don't grow (ADR 19), and `ctx.map`."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter

import pytest

import loom
from loom.errors import NonDeterminism
from loom.kernel import calls as c
from loom.testing import Loom
from loom.testing.histories import replay_events
from loom.worker.event_loop.callbacks import in_callback
from loom.worker.warm import Warm
from tests.fixtures.sdk.fan_out import Rejected, picky, run
from tests.fixtures.sdk.virtually import virtually
from tools.bench.warm.workflows import nap

WARM_OR_NOT = pytest.mark.parametrize("warm", [Warm(age_ms=None), None], ids=["warm", "replayed"])


async def start_all(ctx: loom.Context, workflow, count: int) -> list:
    return await asyncio.gather(*(ctx.start_child(workflow, seconds) for seconds in range(1, count + 1)))


async def read_why(env: Loom) -> c.Why:
    return await env.memory.ask(c.ReadWhy(namespace=env.client.namespace, execution_id="parent"))


@pytest.mark.exhaustive(every=11)
@WARM_OR_NOT
@pytest.mark.parametrize(
    ("options", "outcome", "parks"),
    [
        ({}, "not 7", 1),
        ({"on_error": "collect"}, [seconds if seconds % 7 else None for seconds in range(1, 21)], 1),
        ({"policy": "any"}, 1, 1),
        ({"policy": 8}, [1, 2, 3, 4, 5, 6, 8, 9], 9),
    ],
)
@virtually
async def test_a_large_gather_follows_its_rule(env, options, outcome, parks, warm):
    """Afterwards the store may delete the other children, but the parent can still await them."""

    @loom.workflow
    async def parent(ctx: loom.Context):
        children = await start_all(ctx, picky, 20)
        try:
            found = await ctx.gather(*children, **options)
        except loom.ChildFailed as error:
            found = error.message
        await ctx.emit("gathered")
        await ctx.receive("go on")
        rest = await ctx.gather(*children[1:], on_error="collect")
        plain = [None if isinstance(each, Exception) else each for each in found] if isinstance(found, list) else found
        return plain, rest[-1]

    env.work(parent, picky, warm=warm)
    execution = await env.client.start(parent.options(id="parent"))
    await asyncio.sleep(30)

    assert (await env.kinds("parent")).count("SUSPENDED") == parks + 1
    assert all(edge.ignored or edge.consumed_at_seq for edge in env.memory.rows.edges.values())
    await execution.send("go on")
    assert await execution.result() == (outcome, 20)


@pytest.mark.exhaustive(every=3)
@WARM_OR_NOT
@virtually
async def test_children_that_are_no_longer_awaited_do_not_wake_their_parent(env, warm):
    @loom.workflow
    async def parent(ctx: loom.Context):
        children = await start_all(ctx, nap, 40)
        with pytest.raises(TimeoutError):
            async with ctx.timeout(0.5):
                await ctx.gather(*children[:20])
        return await ctx.gather(*children[20:], policy="any"), await children[0]

    assert await run(env, parent, warm=warm) == (21, 1)
    assert (await env.kinds("parent")).count("CHILD_OUTCOME") == 2


@pytest.mark.exhaustive(every=3)
@WARM_OR_NOT
@virtually
async def test_a_marked_child_is_awaited_again_after_a_named_group_has_ignored_it(env, warm):
    """The sweep doesn't look at ignored children, so the next large park must name it."""

    @loom.workflow
    async def parent(ctx: loom.Context):
        slow = await ctx.start_child(nap, 100)
        waiting = asyncio.ensure_future(slow)
        await asyncio.gather(*await start_all(ctx, nap, 20))
        await ctx.gather(slow, await ctx.start_child(nap, 1), policy="any")
        began = ctx.now()
        await ctx.gather(waiting, *(ctx.run_child(nap, 1_000) for _ in range(20)), policy="any")
        return (ctx.now() - began).total_seconds()

    assert await run(env, parent, warm=warm) < 100


@virtually
async def test_a_replay_notices_that_the_code_no_longer_awaits_a_marked_child(env):
    def make_parent(skipped: int):
        @loom.workflow
        async def parent(ctx: loom.Context):
            await asyncio.gather(*(await start_all(ctx, nap, 20))[: 20 - skipped])

        return parent

    env.work(make_parent(0), nap)
    await env.client.start(make_parent(0).options(id="parent"))
    head = await env.until("parent", "parked")

    with pytest.raises(NonDeterminism, match="a wait for child 0/nap/19"):
        await in_callback(replay_events(make_parent(1), head, env.memory.rows.log[1]).__enter__)


# --- ctx.map ----------------------------------------------------------------------------------------------------------

running = Counter()


@loom.step(retry=None)
async def double(seconds: int) -> int:
    running["now"] += 1
    running["begun"] += 1
    running["most"] = max(running["most"], running["now"])
    try:
        await asyncio.sleep(abs(seconds))
    finally:
        running["now"] -= 1
    if seconds < 0:
        raise Rejected(f"not {seconds}")
    return 2 * seconds


@pytest.fixture(autouse=True)
def _forget_counts():
    running.clear()


async def double_twice(seconds: int) -> int:
    return await double(await double(seconds))


def map_with(function, **options):
    @loom.workflow
    async def parent(ctx: loom.Context, items: list[int]):
        try:
            found = await ctx.map(function, items, **options)
        except (loom.StepFailed, loom.ChildFailed) as error:
            return error.message
        return [each.message if isinstance(each, Exception) else each for each in found]

    return parent


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("crash_at", [None, 4])
@pytest.mark.parametrize(("function", "factor"), [(double, 2), (double_twice, 4), (nap, 1), ("nap", 1)])
@virtually
async def test_a_map_returns_results_in_the_order_of_its_items(env, function, factor, crash_at):
    items = [5, 1, 4, 1, 3, 9, 2]

    assert await run(env, map_with(function, limit=3), items, crash_at=crash_at) == [factor * each for each in items]
    assert running["most"] in (0, 3)


@virtually
async def test_a_map_starts_the_next_child_when_any_has_ended(env):
    began = asyncio.get_running_loop().time()

    await run(env, map_with(nap, limit=2), [100, 10, 10, 10, 80])

    assert 110 <= asyncio.get_running_loop().time() - began < 111


@virtually
async def test_a_map_stops_at_the_first_failure(env):
    assert await run(env, map_with(double, limit=2), [100, 1, -1, 1, 1]) == "not -1"
    assert running["begun"] == 3
    assert (await env.client.get("parent")).ended_at - (await env.client.get("parent")).created_at < 10_000


@pytest.mark.parametrize(
    ("function", "items", "result"),
    [(double, [1, -2, 3], [2, "not -2", 6]), (picky, [7, 1, 14], ["not 7", 1, "not 14"]), (double, [], [])],
)
@virtually
async def test_a_map_collects_failures_if_asked(env, function, items, result):
    assert await run(env, map_with(function, limit=2, on_error="collect"), items) == result


@pytest.mark.parametrize("place", ["inside", "after"])
@virtually
async def test_a_bug_of_workflow_code_blocks_despite_collect_and_leaves_no_progress(env, place):
    prices = {0: 5}

    @loom.step(retry=loom.Retry(max_attempts=1))
    async def broken(item):
        return {}[item]

    async def price(item):
        doubled = await double(item)
        return prices[doubled] if place == "inside" else doubled

    @loom.workflow
    async def parent(ctx: loom.Context):
        (failure,) = await ctx.map(broken, [1], on_error="collect")
        return failure.type_name, len(await ctx.map(price, [0, 1], on_error="collect")), prices[2]

    env.work(parent)
    execution = await env.client.start(parent.options(id="parent"))
    await asyncio.sleep(100)
    why = await read_why(env)
    prices[2] = 7
    await env.client.resume("parent")

    assert ("KeyError" in why.sentence, " in price " in why.sentence) == (True, place == "inside")
    assert "items of its map" not in why.sentence
    assert list(await execution.result()) == ["KeyError", 2, 7]


@pytest.mark.parametrize(
    ("function", "items", "options", "advice"),
    [
        (double, {1, 2}, {}, "pass sorted"),
        (double, "12", {}, "pass a list"),
        (double, [1], {"limit": 0}, "at least 1"),
        (double, [1], {"on_error": "ignore"}, "'raise' or 'collect'"),
        (abs, [1], {"on_error": "collect"}, "add @loom.step to abs"),
    ],
)
@virtually
async def test_a_wrong_call_of_map_names_the_fix(env, function, items, options, advice):
    @loom.workflow
    async def parent(ctx: loom.Context):
        with pytest.raises((TypeError, ValueError), match=advice):
            await ctx.map(function, items, **options)

    await run(env, parent)


@pytest.mark.exhaustive(every=17, for_release=True)
@WARM_OR_NOT
@pytest.mark.parametrize(("function", "limit"), [(double, 3), (nap, 3), (nap, 250)])
@virtually
async def test_why_shows_the_progress_of_a_map_while_it_runs(env, function, limit, warm):
    @loom.workflow
    async def parent(ctx: loom.Context):
        await ctx.map(function, [10, 20, 30, 10, *[100] * (limit - 1)], limit=limit)
        await ctx.receive("never")

    env.work(parent, nap, warm=warm)
    await env.client.start(parent.options(id="parent"))
    seen = []
    for seconds in (5, 10, 20, 1_000):
        await asyncio.sleep(seconds)
        seen.append([(each.count, each.total) for each in (await read_why(env)).reasons if each.code == "map"])
        if len(seen) == 3:
            assert f"parent has finished 4 of {limit + 3} items of its map of {function.name}." in (
                (await read_why(env)).sentence
            )

    assert seen == [[(0, limit + 3)], [(1 if limit == 3 else 2, limit + 3)], [(4, limit + 3)], []]


@pytest.mark.exhaustive(every=3)
@WARM_OR_NOT
@virtually
async def test_a_parent_whose_marks_were_lost_finishes_after_a_repair(env, warm):
    """Its worker names each child when the store has no marks."""

    @loom.workflow
    async def parent(ctx: loom.Context):
        return sum(await asyncio.gather(*(ctx.run_child(picky, 1 + 7 * number) for number in range(1, 21))))

    running = asyncio.ensure_future(run(env, parent, warm=warm))
    await asyncio.sleep(2)
    for edge in env.memory.rows.edges_of_parent((await env.client.get("parent")).ref):
        await env.memory.overwrite(edge.child, {}, {"awaited": False})
    await asyncio.sleep(100)  # the lease ends

    await env.client.repair("parent")

    assert await running == 1490
