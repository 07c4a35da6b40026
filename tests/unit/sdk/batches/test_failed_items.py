"""One rerun repeats the failed items of a batch, and nothing else (I67). A ledger has each effect."""

import asyncio
import zlib
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from loom.reruns import DryReplay
from tests.fixtures.batch_repairs import (
    ATTEMPTS,
    charge,
    fallback,
    in_saga,
    in_time,
    primary,
    primary_child,
    repair,
    with_fallback,
)
from tests.fixtures.batches import WORLD, batch, done, fetch, make_step, part, reset, running, store, virtual
from tests.fixtures.sdk.unanswered import without_answers


async def list_parts(env):
    """Return the ids of the parts, in their order."""
    edges = await env.memory.ask(c.ReadChildren(namespace="default", execution_id="day1"))
    return [edge.child.execution_id for edge in edges.items]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("how", "flags"), [("raise", ""), ("collect", ""), ("gather", ""), ("raise", "--with-children")]
)
@virtual
async def test_rerun_descends_and_repeats_only_failed_items(how, flags):
    """The third part has no failed item. One item fails again, and needs a second rerun."""
    reset(down=[3, 4, 12, 39])
    async with running(batch, 4, 10, how) as env:
        preview = await repair(env, flags, down=[12])

        assert "4 failed items run again. The new run reruns 3 completed children" in preview
        assert "1 of 40 items failed" in await env.loom("why day1")
        assert "1 failed item runs again" in await repair(env)
        assert done("download") == done("fetch") == done("store") == list(range(40))
        assert await env.client.result("day1") == (await env.client.get("day1")).tally.done == 40
        assert "Nothing needs you" in await env.loom("needs")


@loom.workflow
async def month(ctx, is_picky: bool = False):
    """Run two batches, and perhaps insist on all of their items."""
    stored = sum(await ctx.map(lambda parts: ctx.run_child(batch, parts, 3), [1, 2]))
    if is_picky and stored < 9:
        raise ValueError("items are missing")
    return stored


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("is_picky", [False, True])
@virtual
async def test_rerun_descends_through_generations(is_picky):
    """The parent may also have failed because of the items."""
    reset(down=[1, 4])
    async with running(month, is_picky, beside=[batch]) as env:
        assert "3 failed items run again" in await repair(env)

        assert done("store") == [0, 0, 1, 1, 2, 2, 3, 4, 5]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("kind", ATTEMPTS)
@virtual
async def test_handled_failure_is_neither_counted_nor_rerun(kind):
    """Item 5 handles one failure, and then has another. There are two reruns, under a codec."""
    reset(down=[2, 5], item=with_fallback(ATTEMPTS[kind]), limit=3)
    codec = SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)
    async with running(part, [0, 8], beside=[primary_child], codec=codec) as env:
        assert "2 of 8 items failed: fetch: ConnectionError (2)" in await env.loom("why day1")

        await repair(env, down=[2])
        await repair(env)

        assert (done("primary"), done("fallback"), done("store")) == ([0, 2, 4, 6], [1, 3, 5, 7], list(range(8)))
        assert (done("charge"), done("refund")) == ((list(range(8)), [1, 3, 5, 7]) if kind == "saga" else ([], []))
        assert "no step has failed" in await env.loom("rerun day1")


@virtual
async def test_item_that_leaves_its_fallback_asks_first():
    """New code no longer fails in the block, so it would go on with a refunded payment."""
    reset(down=[0], item=with_fallback(in_saga), limit=1)
    async with running(part, [0, 2]) as env:
        other = with_fallback(lambda ctx, n: in_saga(ctx, n, make_step("ship") if n else primary))
        WORLD.item, WORLD.down = other, set()

        await env.loom("rerun day1 --yes", wait=60)

        assert "is new to an item that had finished" in await env.loom("why day1")
        assert done("ship") == []


@without_answers()
@virtual
async def test_kept_payment_is_still_known_as_refunded():
    """A later rerun from the handled failure pays again."""
    reset(down=[0], item=with_fallback(in_saga), limit=1)
    async with running(part, [0, 2]) as env:
        await repair(env)

        await repair(env, "--from 0.1/primary/0 --keep fetch --keep store")

        assert (done("charge"), done("refund"), done("primary")) == ([0, 1, 1], [1], [0, 1])


@pytest.mark.parametrize("has_block", [True, False])
@virtual
async def test_failed_item_pays_again_only_after_its_refund(has_block):
    """Without a block, the failed item keeps its payment."""

    async def item(ctx, n):
        await (in_saga(ctx, n, fetch) if has_block else fetch(await charge(n)))

    reset(down=[2, 9], item=item, limit=3)
    async with running(batch, 2, 6) as env:
        await repair(env)

        refunded = [2, 9] * has_block
        assert (done("charge"), done("refund")) == (sorted([*range(12), *refunded]), refunded)
        assert done("fetch") == list(range(12))
        assert "Nothing needs you" in await env.loom("needs")


async def picky(ctx, n, first):
    """Raise an error of the item's own."""
    await (first(n) if first else asyncio.sleep(0))
    if n in WORLD.down:
        raise ValueError(n)
    await store(n)


async def impatient(ctx, n):
    """Time out."""
    await in_time(ctx, lambda: primary(n, True))
    await store(n)


@pytest.mark.parametrize("item", [lambda *a: picky(*a, None), lambda *a: picky(*a, fallback), impatient])
@virtual
async def test_item_without_a_failed_step_is_rerun(item):
    """A deploy has fixed the item's own error, or the service is fast again."""
    reset(down=[1, 3], item=item, limit=2)
    async with running(batch, 1, 5) as env:
        assert "2 failed items run again" in await repair(env)

        assert done("store") == list(range(5))
        assert max(WORLD.ledger.values()) == 1


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("answer", "reports"), [("keep", [0, 3, 6]), ("repeat", [0, 0, 3, 6, 6])])
@virtual
async def test_one_answer_counts_for_all_parts(answer, reports):
    """The preview asks, and nothing begins without the answer."""
    reset(down=[1, 7])
    WORLD.after = True
    async with running(batch, 3, 3) as env:
        assert "until you have answered for report in a child" in await env.loom("rerun day1")
        assert "nothing was rerun, because children have run report" in await env.loom("rerun day1 --yes")

        await repair(env, f"--{answer} report")

        assert (done("report"), done("store")) == (reports, list(range(9)))


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("crash_at", range(1, 30, 3))
@virtual
async def test_rerun_goes_on_after_a_kill(crash_at):
    """Each part is rerun once."""
    reset(down=range(0, 15, 3))
    async with running(batch, 5, 3) as env:
        await env.stop(env.worker)
        env.work(batch, part, crash_at=crash_at)

        await repair(env)

        assert done("download") == sorted(set(done("store"))) == list(range(15))
        assert [done("store").count(n) for n in range(15) if n % 3] == [1] * 10
        assert [(await env.client.get(id)).link for id in await list_parts(env)] == [2] * 5


@virtual
async def test_rerun_keeps_the_pace_of_the_map():
    """Two parts run at a time."""
    reset(down=range(6))
    async with running(batch, 6, 1) as env:
        parts, WORLD.pause = await list_parts(env), 10

        await env.loom("rerun day1 --yes", wait=5)

        assert [(await env.client.get(id)).link for id in parts] == [2, 2, 1, 1, 1, 1]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("lost", "is_late"), [(0, False), (3, False), (3, True)])
@virtual
async def test_deleted_part_is_named_and_not_started_again(lost, is_late):
    """The part is deleted before the preview, or before a worker gets to it."""
    reset(down=[0, 2, 6])
    async with running(batch, 4, 2) as env:
        deleted, WORLD.down = (await list_parts(env))[lost], set()
        await env.client.pause_queue("default")
        lines = [f"delete {deleted}", "rerun day1 --yes"]
        said = [await env.loom(line) for line in (reversed(lines) if is_late else lines)]
        await env.loom("queues resume default", wait=600)

        assert (await env.client.get(deleted)).status == "deleted", said
        assert is_late or f"were deleted, and keep their results: {deleted}" in said[1]
        assert done("store") == [n for n in range(8) if n != 2 * lost]
        assert "1 of 8 items failed" in await env.loom("why day1")


@virtual
async def test_part_that_was_rerun_alone_only_passes_on_its_result():
    """The parent's counts are corrected, too."""
    reset(down=[0, 6])
    async with running(batch, 4, 2) as env:
        WORLD.down = set()
        for id in (await list_parts(env))[::3]:
            await env.loom(f"rerun {id} --yes", wait=60)

        await repair(env)

        assert (done("store"), (await env.client.get("day1")).tally.done) == (list(range(8)), 8)


@loom.workflow
async def by_turns(ctx, has_undo: bool):
    """Run one part after the other, without a map."""
    child = part.options(undo=make_step("drop")) if has_undo else part
    return [await ctx.run_child(child, [first, first + 2]) for first in (0, 2, 4)]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("has_undo", [False, True])
@virtual
async def test_parts_in_a_loop_are_rerun_and_not_undone(has_undo):
    """The good part may depend on the first one, so it needs an answer."""
    reset(down=[0, 5])
    async with running(by_turns, has_undo) as env:
        assert "2 failed items run again" in await repair(env, "--keep part")

        assert (done("store"), done("drop")) == (list(range(6)), [])
        assert "Nothing needs you" in await env.loom("needs")


@virtual
async def test_items_may_begin_with_different_steps():
    """The failed item is the only one of its kind."""

    async def item(ctx, n):
        await store(await (fallback if n else fetch)(n))

    reset(down=[0], item=item, limit=2)
    async with running(batch, 1, 6) as env:
        await repair(env)

        assert done("store") == list(range(6))


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("options", [{"new_id": "day2"}, {"code": DryReplay(batch, part)}])
@virtual
async def test_fork_and_dry_replay_repeat_only_failed_items(options):
    """A fork leaves the original's parts as they are."""
    reset(down=[0, 7])
    async with running(batch, 4, 2) as env:
        WORLD.down = set()

        new = (await env.client.rerun("day1", **options)).execution

        assert (await env.client.result(new.execution_id), done("store")) == (8, list(range(8)))


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("verb", ["cancel", "terminate"])
@virtual
async def test_rerun_that_was_stopped_halfway_can_be_rerun(verb):
    """The handled failures are still kept."""
    reset(down=range(0, 12, 2), item=with_fallback(ATTEMPTS["step"]), limit=1)
    async with running(batch, 3, 4) as env:
        WORLD.down, WORLD.pause = set(), 100
        await env.loom("rerun day1 --yes", wait=50)
        await env.loom(f"{verb} day1", wait=600)

        await repair(env)

        assert (done("store"), done("primary")) == (list(range(12)), list(range(0, 12, 2)))
