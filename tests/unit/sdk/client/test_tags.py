"""The tags of a start, and the labels of children."""

import asyncio
import enum

import pytest

import loom
from loom.errors import KeyReused
from loom.kernel import calls as c
from loom.kernel.explain.timeline.fold import Timeline
from loom.worker.commands.status import StatusBoard
from tests.fixtures.sdk.virtually import virtually


async def find(env, *tags):
    """Return the ids of the executions with these tags, without earlier runs."""
    return sorted([head.execution_id async for head in env.client.list(tags=tags) if head.status != "continued"])


@loom.workflow
async def order(ctx: loom.Context, runs: int = 1) -> None:
    """Add a tag in each run."""
    ctx.tag(f"left:{runs}")
    await ctx.sleep(1)
    if runs > 1:
        ctx.continue_as_new(runs - 1)
    if await ctx.receive("end") == "fail":
        raise loom.Fatal("no stock")


@virtually
async def test_every_kind_of_start_is_found_while_it_waits(env):
    """No worker runs."""
    tagged = order.options(tags=["customer:7", "eu"])
    await env.client.start(tagged.options(id="a"))
    await env.client.send("b", "end", start=tagged)
    await env.client.schedule("nightly", loom.Every(3600), tagged)
    scheduled = await env.client.run_schedule("nightly")
    await env.client.start(order.options(id="c", tags="eu"))

    assert await find(env, "customer:7", "eu") == ["a", "b", scheduled.id]
    assert len(await find(env, "eu")) == 4
    assert await env.client.status("a") is None


@virtually
async def test_the_workflow_adds_to_the_tags_of_the_start_in_every_run(env):
    """Each write of a worker replaces all tags: in a next run, a rerun and a fork."""
    env.work(order)
    started = await env.client.start(order.options(id="a", tags=["customer:7"]), 3)
    await asyncio.sleep(10)
    assert await find(env, "customer:7", "left:1") == ["a"]

    await started.send("end", "fail")
    await env.until("a", "failed")
    await env.client.rerun("a", new_id="fork")
    await env.client.rerun("a")
    await asyncio.sleep(10)
    assert {"a", "fork"} <= set(await find(env, "customer:7", "left:1"))


def test_a_worker_that_forgets_the_tags_of_the_start_is_noticed(monkeypatch):
    """Negative control."""
    monkeypatch.setattr(StatusBoard, "start_tags", property(lambda _: (), lambda *_: None), raising=False)

    with pytest.raises(AssertionError):
        test_the_workflow_adds_to_the_tags_of_the_start_in_every_run()


@virtually
async def test_each_run_under_an_id_has_the_tags_of_its_own_start(env):
    """Also the one that an unread message starts."""
    for tag in ("first", "second"):
        await env.client.send("a", "end", start=order.options(if_exists="again", tags=[tag]))
    env.work(order)
    await asyncio.sleep(10)

    assert (await find(env, "second", "left:1"), len(await find(env, "first"))) == (["a"], 1)


@virtually
async def test_a_repeat_may_have_its_tags_in_another_order(env):
    """The order of a set differs between processes. Other tags make another request of it."""
    first = await env.client.start(order.options(key="k", tags=["b", "a"]))

    assert (await env.client.start(order.options(key="k", tags=iter("abb")))).id == first.id
    with pytest.raises(KeyReused):
        await env.client.start(order.options(key="k", tags=["a"]))


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ({"tags": [7]}, "must be texts, not int"),
        ({"tags": None}, "must be texts, not NoneType"),
        ({"tags": {"customer": "7"}}, "must be texts, not dict"),
        ({"tags": [""]}, "a tag must be 1 to 255"),
        ({"tags": map(str, range(101))}, "101 tags, at most 100"),
        ({"label": len}, "must be a text"),
    ],
)
def test_malformed_options_are_refused_at_once(options, error):
    """An outbox or a workflow would make its call much later."""
    with pytest.raises((TypeError, ValueError), match=error):
        order.options(**options)


def test_a_member_of_an_enum_gives_its_value():
    """Its `str` would be `Region.EU`."""
    region = enum.Enum("Region", {"EU": "eu"}, type=str)

    assert [(type(tag), tag) for tag in order.options(tags=[region.EU]).chosen["tags"]] == [(str, "eu")]


@loom.workflow
async def part(ctx: loom.Context) -> None:
    """Do nothing."""


def make_parent(**options):
    """Return a workflow that runs two children, of which the first has these options."""

    @loom.workflow(name="parent")
    async def parent(ctx: loom.Context) -> None:
        await asyncio.gather(ctx.run_child(part.options(**options)), ctx.run_child(part.options(key="second")))
        await ctx.receive("end")

    return parent


@virtually
async def test_a_child_has_its_own_tags_and_a_label(env):
    """A deploy may change both. The label is in the timeline and in the preview of a rerun."""
    old = env.work(make_parent(tags=["sku:1"], label="red\nshoes"), part)
    started = await env.client.start(loom.workflow_ref("parent").options(id="p", tags=["customer:7"]))
    await asyncio.sleep(10)
    await env.stop(old)
    env.work(make_parent(tags=["sku:2"], label="other"), part)
    await started.send("end")
    await started.result(timeout=100)

    timeline = Timeline()
    for event in (await env.client.store.ask(c.ReadEvents(namespace="default", execution_id="p"))).events:
        timeline.add(event)
    children = [row for row in timeline.rows.values() if row.kind == "child"]
    preview = (await env.client.rerun("p", start_at="end", dry_run=True)).preview
    assert [row.label for row in children] == ["red shoes", "second"]
    assert [each.label for each in preview.kept if each.type == "child"] == ["red shoes", None]
    assert (await find(env, "sku:1"), await find(env, "customer:7")) == ([children[0].child], ["p"])
