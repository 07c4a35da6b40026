"""Ids such as `order:17` on their way through URLs: the client, the routes for clients and the console."""

import httpx
import pytest

import loom
from loom.client.derived_ids import derive_id
from loom.errors import Invalid, NotFound
from tests.fixtures.console_pages import crawl
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.served_store import run_worker
from tests.fixtures.waiting import until

REMEDY = "replace a / or another such character with a colon"


@loom.step(queue="gpu")
async def weigh(grams: int) -> int:
    """Run as a child on another queue."""
    return grams


@loom.workflow
async def pack(ctx, grams: int) -> int:
    """Have a routed step below a child."""
    return await weigh(grams)


@loom.workflow
async def order(ctx, grams: int = 0) -> int:
    """Take a message, and continue as new to run a child."""
    if not grams:
        ctx.continue_as_new(await ctx.receive("grams", type=int))
    return await ctx.run_child(pack, grams)


async def has_weighed(client):
    """Return whether the routed step has completed. This server has no supervisor, so its parents go on waiting."""
    return any([head.execution_id.count("~c") == 2 async for head in client.list(statuses=["completed"])])


async def test_a_family_under_an_id_with_a_colon_runs_and_has_its_pages():
    """The console's links lead to the derived ids, too."""
    async with (
        open_door(order, pack) as http,
        run_worker(url_of(http), [weigh], queue="gpu"),
        loom.Client(url_of(http)) as client,
        httpx.AsyncClient(base_url=url_of(http), trust_env=False, follow_redirects=True) as browser,
    ):
        execution = await client.start(order.options(id="order:17"))
        await execution.send("grams", 250)
        await until(lambda: has_weighed(client))
        ids = {head.execution_id async for head in client.list(id_prefix="order:")}
        jumped = await browser.get("/console/jump", params={"id": "order:17"})
        pages = await crawl(browser, "console/executions/default/order%3A17", each_max=10)

    assert sorted(id.count("~c") for id in ids) == [0, 0, 1, 2]
    assert jumped.url.path == "/console/executions/default/order:17"
    shown = {address.rpartition("/")[2] for address in pages["/console/executions/{namespace}/{execution_id}"]}
    assert shown >= ids


@pytest.mark.parametrize("spelling", ["order:short", "order%3Ashort"])
async def test_a_path_may_have_the_colon_or_its_escape(spelling):
    """No route takes the end of the id for a verb."""
    async with open_door(order) as http:
        started = await http.post("/workflows/order@0", params={"id": "order:short"})
        head = await http.get(f"/executions/{spelling}")
        sent = await http.post(f"/executions/{spelling}/send/other", content="1")
        followed = await http.get(started.url.join(started.headers["Location"]))

    assert head.json()["execution_id"] == "order:short"
    assert sent.is_success
    assert followed.json()["id"] == "order:short"


async def test_a_slash_is_refused_with_the_remedy():
    """In a body, in a query and in a path."""
    async with open_door() as http, loom.Client(url_of(http)) as client:
        with pytest.raises(Invalid, match=REMEDY):
            await client.start(order.options(id="order/17"))
        with pytest.raises(NotFound, match=REMEDY):
            await client.send("order/17", "grams", 1, start=order)
        assert REMEDY in (await http.post("/workflows/order", params={"id": "order/17"})).json()["detail"]


def test_a_derived_id_keeps_the_spelling_of_earlier_releases():
    """Otherwise a start that is repeated after an upgrade would run twice."""
    assert derive_id("shop:order", "key-17") == "shop_order-1887f5c5f4acef8a"
    assert derive_id("order", "order:17") == "order-15dec45a76fd25c8"
