"""docs/workflows/child-names.md: one child of a name runs at a time, and clients find that child."""

import asyncio

import pytest

import loom
from loom.flow import Limit
from tests.fixtures.documents import list_blocks
from tests.fixtures.sdk.virtually import virtually

PAGE = "docs/workflows/child-names.md"
NAME = "deploy:web"
NAMED = {"group": NAME, "tags": [NAME]}


def read_page():
    """Run the page's code, and return its names."""
    exec("".join(list_blocks(PAGE)), names := {})
    return names


async def release(env, page, *machines):
    """Start a parent for each machine, and let it come to rest before the next one starts."""
    parents = []
    for machine in machines:
        parents.append(await env.client.start(page["release"], machine))
        await asyncio.sleep(10)
    return parents


async def list_deploys(env):
    """Return the heads of the children, oldest first."""
    return [head async for head in env.client.list(workflow="deploy")][::-1]


@virtually
async def test_children_of_one_name_run_in_turn_beside_another_name(env):
    """`find` gives the child that has begun, although a newer one has the tag."""
    page = read_page()
    env.work(page["release"], page["deploy"])
    assert await page["find"](env.client, NAME) is None

    first, second, _ = await release(env, page, "web", "web", "db")

    assert [head.status for head in await list_deploys(env)] == ["parked", "pending", "parked"]
    for parent, version in ((first, "1.0"), (second, "1.1")):
        await env.client.send(await page["find"](env.client, NAME), "healthy", version)
        assert await parent.result() == version


@virtually
async def test_find_gives_the_replacement_while_the_old_child_cleans_up(env):
    """The old child still has the slot, but would never read a message."""
    page = read_page()

    @loom.workflow(limits=[Limit(open=1)])
    async def slow_to_stop(ctx):
        try:
            await ctx.receive("healthy")
        except asyncio.CancelledError:
            await ctx.sleep(60)
            raise

    env.work(slow_to_stop, page["release"], page["deploy"])
    await env.client.start(slow_to_stop.options(id="old", **NAMED))
    await env.until("old", "parked")

    await page["stop"](env.client, NAME)
    (parent,) = await release(env, page, "web")

    (replacement,) = await list_deploys(env)
    assert replacement.status == "pending"
    assert await page["find"](env.client, NAME) == replacement.execution_id
    await env.client.send(replacement.execution_id, "healthy", "1.1")
    assert await parent.result() == "1.1"
    assert (await env.client.get("old")).status == "cancelled"


@virtually
async def test_find_gives_the_holder_between_two_of_its_runs(env):
    """The next run is pending like the rival, and newer. The pause keeps the next run from its worker."""
    page = read_page()

    async def pause():
        await env.client.pause_queue("default")

    @loom.workflow(limits=[Limit(open=1)])
    async def holder(ctx):
        await ctx.receive("go")
        await ctx.step("pause", pause)
        ctx.continue_as_new()

    env.work(holder, page["release"], page["deploy"])
    await env.client.start(holder.options(id="holder", **NAMED))
    await env.until("holder", "parked")
    await release(env, page, "web")

    await env.client.send("holder", "go")
    await asyncio.sleep(10)

    assert len([head async for head in env.client.list(tags=[NAME], statuses=["pending"])]) == 2
    assert await page["find"](env.client, NAME) == "holder"


@virtually
async def test_a_limit_in_code_covers_other_groups_and_misses_a_start_by_name_without_the_group(env):
    """The page warns of both."""
    page = read_page()
    env.work(page["deploy"], page["watch"])

    for id in ("a", "b"):
        await env.client.start(page["watch"].options(id=id, group="tenant"), "site")
        await env.client.start(loom.workflow_ref("deploy").options(tags=[NAME]), "web")
        await asyncio.sleep(10)

    assert (await env.client.get("b")).status == "pending"
    assert [head.status for head in await list_deploys(env)] == ["parked", "parked"]


@virtually
async def test_an_operator_s_limit_on_a_separate_queue_spares_other_groups(env):
    """This is the page's advice for a queue that has other groups."""
    page = read_page()

    @loom.workflow
    async def parent(ctx):
        await ctx.run_child(page["watch"].options(queue="single", **NAMED), "site")

    await env.client.set_limit(Limit(open=1), queue="single")
    env.work(parent)
    env.work(page["watch"], queue="single")
    for _ in range(2):
        await env.client.start(parent.options(group="tenant"))
        await asyncio.sleep(10)

    assert [head.status async for head in env.client.list(workflow="parent")] == ["parked", "parked"]
    assert [head.status async for head in env.client.list(workflow="watch")] == ["pending", "parked"]


@virtually
async def test_each_step_replaces_the_execution_with_the_id_once(env):
    """The worker crashes after the first start, so that step runs twice."""
    page = read_page()

    @loom.workflow
    async def configure(ctx):
        await page["restart_watch"]("shop")

    env.work(configure, crash_at="STEP_COMPLETED")
    await (await env.client.start(configure)).result()
    env.work(page["watch"])
    await env.until("watch:shop", "parked")
    assert [head.status async for head in env.client.list(workflow="watch")] == ["parked"]

    await (await env.client.start(configure)).result()
    await asyncio.sleep(10)

    assert sorted([head.status async for head in env.client.list(workflow="watch")]) == ["cancelled", "parked"]


@virtually
async def test_the_refusal_of_a_child_s_id_names_the_page(env):
    """Users of other systems try the id first."""
    page = read_page()

    @loom.workflow(on_bug="fail")
    async def parent(ctx):
        await ctx.run_child(page["deploy"].options(id=NAME), "web")

    env.work(parent)

    with pytest.raises(loom.ExecutionFailed, match="`loom docs workflows/child-names`"):
        await (await env.client.start(parent)).result()
