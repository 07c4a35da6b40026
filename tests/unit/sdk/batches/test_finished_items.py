"""A rerun leaves the finished items alone, also after a deploy, a cancel or a failure of the batch (I67)."""

from unittest.mock import patch

import pytest

import loom
from loom.worker.event_log.owned_log import OwnedLog
from tests.fixtures.batch_repairs import ATTEMPTS, primary_child, repair, with_fallback
from tests.fixtures.batches import WORLD, batch, done, fetch, make_step, part, report, reset, running, store, virtual

scan = make_step("scan")


def changed(how, is_new):
    """Return an item whose code has changed in this way where `is_new(ctx)` holds."""

    async def item(ctx, n):
        if how == "skips" and n:
            return await scan(n) if is_new(ctx) else None
        await fetch(n)
        if not is_new(ctx):
            return await store(n)
        if how == "adds":
            await store(n)
        return await (store(-n) if how == "arguments" else scan(n))

    return item


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("cancel_at", [35, 600])
@pytest.mark.parametrize("how", ["adds", "replaces", "arguments"])
@virtual
async def test_patch_stays_off(how, cancel_at):
    """The restart point precedes the first call of `patched`. The later cancel finds a completed batch."""
    reset(down=[0, 1], item=changed(how, lambda ctx: False), limit=1)
    WORLD.pause = 10
    async with running(batch, 1, 5, wait=cancel_at) as env:
        await env.loom("cancel day1", wait=60)
        WORLD.item = changed(how, lambda ctx: ctx.patched("new"))

        await repair(env, down=[0])
        await repair(env)

        assert (done("store"), done("scan")) == (list(range(5)), [])


@virtual
async def test_patch_repairs_a_rerun_that_asks():
    """The commands that `why` and `result` print work."""
    reset(down=[1], item=changed("replaces", lambda ctx: False), limit=3)
    async with running(part, [0, 3]) as env:
        WORLD.item, WORLD.down = changed("replaces", lambda ctx: True), set()
        await env.loom("rerun day1 --yes", wait=60)
        assert "put the change under ctx.patched" in await env.loom("why day1")
        assert "next: loom resume day1 --keep scan" in await env.loom("result day1")

        await env.stop(env.worker)
        WORLD.item = changed("replaces", lambda ctx: ctx.patched("new"))
        env.work(part)
        await env.loom("resume day1 --keep scan", wait=60)

        assert (done("store"), done("scan")) == ([0, 1, 2], [])


@virtual
async def test_patch_of_the_old_run_stays_on():
    """The old run has recorded it behind the restart point."""
    reset(down=[0], item=changed("replaces", lambda ctx: ctx.patched("new")), limit=1)
    async with running(part, [0, 3]) as env:
        await repair(env)

        assert (done("store"), done("scan")) == ([], [0, 1, 2])


@loom.workflow
async def reporting(ctx):
    """Run a step after the parts, which a deploy replaces."""
    await ctx.map(part, [[0, 2], [2, 4]])
    await (scan if not WORLD.down and ctx.patched("new") else report)(0)


@virtual
async def test_patch_after_the_map_stays_off():
    """The preview asks about the report, and doesn't take it for a refund."""
    reset(down=[0])
    async with running(reporting) as env:
        preview = await env.loom("rerun day1")
        await repair(env, "--keep report")

        assert (done("report"), done("scan")) == ([0], [])
        assert "answered for report" in preview
        assert "careful" not in preview


@pytest.mark.parametrize("how", ["adds", "replaces", "skips"])
@virtual
async def test_new_step_asks(how):
    """Neither `--keep` nor a second rerun counts as the operator's word."""
    reset(down=[0], item=changed(how, lambda ctx: False), limit=1)
    async with running(part, [0, 3]) as env:
        WORLD.item, WORLD.down = changed(how, lambda ctx: True), set()

        for line in ("rerun day1 --yes", "resume day1 --keep scan", "rerun day1 --yes"):
            await env.loom(line, wait=60)
            assert "scan is new to an item that had finished" in await env.loom("why day1")
            assert done("scan") == [0]

        await env.loom("resume day1 --repeat scan", wait=60)
        assert done("scan") == [0, 1, 2]


@virtual
async def test_other_step_in_a_map_of_steps_asks():
    """These items have no tasks, and the copied log has none of their steps."""
    reset(down=[0], item=lambda ctx, n: fetch(n), limit=1)
    async with running(part, [0, 3]) as env:
        WORLD.item = lambda ctx, n: scan(n)

        await env.loom("rerun day1 --yes", wait=60)

        assert "scan is new to an item that had finished" in await env.loom("why day1")
        assert done("scan") == []


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("how", ["raise", "collect"])
@virtual
async def test_one_rerun_finishes_a_cancelled_batch(how):
    """Two parts have ended, two are halfway, and one hasn't begun."""
    reset(down=[1, 9], limit=2)
    WORLD.pause = 10
    async with running(batch, 5, 4, how, wait=35) as env:
        await env.loom("cancel day1", wait=60)
        assert "░ 10 of about 20 items done, 2 failed failed fetch: ConnectionError (2)" in await env.loom("why day1")

        preview = await repair(env)

        assert done("download") == done("store") == list(range(20))
        assert "2 failed items run again" in preview
        assert "is kept:" not in preview


@virtual
async def test_one_rerun_finishes_a_failed_batch():
    """The step after the parts has failed, too."""

    @loom.workflow
    async def closing(ctx):
        await ctx.map(part, [[0, 2], [2, 4]])
        await fetch(4)

    reset(down=[0, 4])
    async with running(closing) as env:
        await repair(env)

        assert (done("fetch"), done("store")) == (list(range(5)), list(range(4)))


@virtual
async def test_terminated_part_gets_no_advice_that_repeats_good_items():
    """Its log doesn't say which failures were collected."""
    reset(down=[0], limit=1)
    WORLD.pause = 10
    async with running(part, [0, 4], wait=25) as env:
        await env.loom("terminate day1", wait=60)

        assert "is kept: if the new run completes with failed items, rerun it once more" in await repair(env)
        await repair(env)
        assert done("store") == list(range(4))


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("kind", ["step", "child", "timeout", "timeout of a child"])
@virtual
async def test_open_item_keeps_its_fallback(kind):
    """Item 0 has failed. Item 1 has had its fallback, and is running at the cancel."""
    reset(down=[0], item=with_fallback(ATTEMPTS[kind]), limit=1)
    WORLD.pause = 200
    async with running(part, [0, 2], beside=[primary_child], wait=350) as env:
        await env.loom("cancel day1", wait=600)

        await repair(env)

        assert done("store") == [0, 1]
        assert done("fallback") == [1]
        assert done("primary") == [0]


@virtual
async def test_cleanup_after_a_cancel_is_not_taken_for_the_work():
    """The other items of the map don't depend on the failed one, but their cleanups depend on the cancel."""

    async def item(ctx, n):
        await fetch(n)
        try:
            await ctx.sleep(1000)
        finally:
            await report(n)

    reset(down=[0], item=item)
    async with running(part, [0, 2]) as env:
        await env.loom("cancel day1", wait=60)

        assert "until you have answered for report" in await env.loom("rerun day1")


@virtual
async def test_kept_steps_share_their_appends():
    """The old run needed one for each of its 150 steps."""
    reset(down=[0], limit=1)
    async with running(part, [0, 50]) as env:
        with patch.object(OwnedLog, "_write", autospec=True, side_effect=OwnedLog._write) as write:
            await repair(env)

        assert write.call_count <= 10
        assert done("store") == list(range(50))
