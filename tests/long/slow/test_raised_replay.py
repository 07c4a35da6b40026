"""An open log of the release e5541ca gets an approval and a reply. It needs the history of the repository."""

import asyncio
import runpy

import pytest

import loom
from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.old_workers import run_old_worker, until_status
from tests.fixtures.served_store import run_worker
from tools.drills.upgrade.releases import extract_release

PROGRAM = """
import loom


@loom.step
async def price(count: int) -> tuple:
    return count, 450


@loom.workflow
async def order(ctx: loom.Context) -> list:
    priced = await price(2)
    if await ctx.receive("go") == "plain":
        return priced
    request = await ctx.request("total")
    await request.reply(priced[0] * priced[1])
    return [await ctx.approval("ship", show=priced), await price(3)]
"""


async def test_an_old_log_keeps_its_rules_and_old_workers_leave_it_alone(tmp_path):
    """I56: the same worker still finishes a log of its own, and a new one finishes the other."""
    release = extract_release("e5541ca", tmp_path / "release")
    (tmp_path / "orders.py").write_text(PROGRAM)
    order = runpy.run_path(str(tmp_path / "orders.py"))["order"]
    with loom_dev(tmp_path, PYTHONPATH=release.python_path) as (_, old), run_old_worker(release, tmp_path, old["url"]):
        async with loom.Client(old["url"]) as client:
            for id in ("raised", "plain"):
                await client.start(order.options(id=id))
                await until_status(client, id, "parked")
            rules = (await client.get("raised")).replay
            with pytest.raises(Invalid, match="too old to return a reply"):
                await client.ask("plain", "total")

    with loom_dev(tmp_path) as (_, new):
        async with loom.Client(new["url"]) as client:
            await asyncio.sleep(NODE_LIVE_MS / 1000)  # until then, the old server counts as running
            for name in FEATURES:
                await client.store.ask(c.SwitchFeature(name=name, on=True))
            async with run_worker(new["url"], [order]):
                await client.send("raised", "go", "asks")
                assert await client.ask("raised", "total", timeout=60) == 900
                await until_status(client, "raised", "parked")
            await client.decide("raised", "ship", True)
            decided = await client.get("raised")

            with run_old_worker(release, tmp_path, new["url"]):
                await client.send("plain", "go", "plain")  # behind the other one in the queue
                assert await client.result("plain", timeout=60) == [2, 450]
                after = await client.get("raised")
            async with run_worker(new["url"], [order]):
                assert await client.result("raised", timeout=60) == [True, [3, 450]]

    assert (after.display_status, after.token) == ("runnable", decided.token)
    assert (after.replay, after.replay_rules, rules) == (5, 3, 3)
