"""Failed items are counted by cause and shown everywhere, and too many of them stop their map."""

import asyncio
import re

import pydantic
import pytest

import loom
from loom.kernel import calls as c
from loom.testing import Loom
from loom_cli.commands.result import await_end
from tests.fixtures.batches import WORLD, batch, done, fetch, part, reset, running, store, virtual


@virtual
async def test_outage_of_all_items_shows_everywhere():
    """The need leaves after three days, like that of a failure."""
    reset(down=range(30), item=lambda ctx, n: fetch(n))
    async with running(part, [0, 30]) as env:
        why = await env.loom("why day1")

        assert "ago, 30 of 30 items failed: fetch: ConnectionError (30)." in why
        assert "loom rerun day1" in why
        assert "completed, 30 of 30 items failed" in await env.loom("list")
        assert "completed, 30 of 30 items failed" in await env.loom("result day1")
        assert "30 items failed in 1 execution of part: fetch: ConnectionError" in await env.loom("needs", 3 * 86400)
        assert "Nothing needs you" in await env.loom("needs")


@virtual
async def test_needs_has_one_entry_for_each_cause_of_a_batch():
    """The causes are capped, and the parts have no entries of their own."""

    async def item(ctx, n):
        raise type(f"Error{n % 7}", (Exception,), {})

    reset(item=item)
    async with running(batch, 2, 7) as env:
        needs = (await env.memory.ask(c.ListNeeds())).items

        assert [need.text for need in needs] == [
            "4 items failed in 1 execution of batch: other causes",
            *(f"2 items failed in 1 execution of batch: item: Error{n}" for n in range(5)),
        ]


@pytest.mark.parametrize("how", ["raise", "collect"])
@virtual
async def test_progress_adds_up_ended_and_running_parts(how):
    """Two parts have ended, two are halfway, and one hasn't begun."""
    reset(down=[1, 9], limit=2)
    WORLD.pause, shown = 10, []
    async with running(batch, 5, 4, how, wait=35) as env:
        await await_end(env.memory, "default", "day1", timeout_ms=0, show=shown.append, with_items=True)

        line = "░ 10 of about 20 items done, 2 failed, 4 running"
        assert f"{line} failed fetch: ConnectionError (2)" in await env.loom("why day1")
        assert line in shown[0]


@loom.workflow
async def daily(ctx, day: int):
    """Continue after a batch."""
    if day == 0:
        await ctx.map(fetch, range(3), on_error="collect")
        ctx.continue_as_new(1)


@virtual
async def test_run_that_continues_lists_its_failed_items():
    """No rerun is offered, because the id has a later run."""
    reset(down=[1])
    async with running(daily, 0) as env:
        needs = await env.loom("needs")

        assert "1 item failed in 1 execution of daily" in needs
        assert "rerun the" not in needs
        assert "loom rerun" not in needs


@virtual
async def test_a_run_under_earlier_rules_is_counted_when_it_ends():
    """No replay depends on the tally, so such a log needs no flag."""
    reset(down=[1])
    async with Loom() as env:
        env.memory.rows.replay_rules = 8
        env.work(part)
        await (await env.client.start(part.options(id="day1"), [0, 3])).result()

        why = await env.memory.ask(c.ReadWhy(namespace="default", execution_id="day1"))

        assert why.tally.failed == 1
        assert "not counted" not in why.sentence


@virtual
async def test_map_past_its_threshold_blocks_until_a_resume():
    """Each resume allows as many failures again."""
    reset(down=range(30), limit=1, max_failures=3)
    async with running(part, [0, 30]) as env:
        why = await env.loom("why day1")
        assert "TooManyFailures" in why
        assert "4 failed" in why
        assert done("download") == [0, 1, 2, 3]

        await env.loom("resume day1", wait=60)
        assert done("download") == list(range(8))

        WORLD.down = set()
        await env.loom("resume day1", wait=60)
        await env.loom("rerun day1 --yes", wait=60)
        assert done("download") == done("store") == list(range(30))


@virtual
async def test_one_command_resumes_all_blocked_parts():
    """No item counts as running meanwhile."""
    reset(down=range(20), limit=2, max_failures=3)
    async with running(batch, 2, 10) as env:
        why, command, WORLD.down = await env.loom("why day1"), "resume --blocked --workflow part", set()
        assert command in why
        assert command in await env.loom("needs")
        assert "running" not in why

        await env.loom(command, wait=60)

        assert (await env.client.get("day1")).status == "completed"


@pytest.mark.exhaustive
@virtual
async def test_labels_name_the_failed_items_of_a_large_part():
    """The failures lie far from both ends of the log."""
    reset(down=range(300, 700, 10), item=lambda ctx, n: fetch.options(label=f"doc-{n}")(n))
    async with running(part, [0, 1000]) as env:
        shown = await env.loom("show day1 --all")

        assert re.findall(r"fetch: doc-(\d+) failed ConnectionError", shown) == list(map(str, range(300, 700, 10)))


@virtual
async def test_threshold_records_running_steps_and_lets_a_cancel_pass():
    """The slow item's step is under way when the map blocks."""

    @loom.step
    async def slow() -> None:
        await asyncio.sleep(3)
        WORLD.ledger["slow", 0] += 1

    reset(down=range(9), item=lambda ctx, n: fetch(n) if n else slow(), limit=2, max_failures=0)
    async with running(part, [0, 9]) as env:
        await env.loom("resume day1", wait=60)
        await env.loom("cancel day1", wait=60)

        assert (done("slow"), (await env.client.get("day1")).status) == ([0], "cancelled")


@pytest.mark.parametrize(
    "options", [{"max_failures": 1}, *({"max_failures": n, "on_error": "collect"} for n in (-1, 0.05, True))]
)
@virtual
async def test_invalid_threshold_is_explained(options):
    """No item begins."""

    @loom.workflow
    async def wrong(ctx):
        await ctx.map(store, [1], **options)

    reset()
    async with running(wrong) as env:
        assert ": max_failures " in await env.loom("why day1")
        assert done("store") == []


@loom.step
async def hold():
    """Have an effect that an undo reverses."""


def make_strict(raises=(), **options):
    """Return a strict workflow, of whose 200 items 10 have bad data."""

    @loom.step(raises=raises)
    async def parse(n: int) -> int:
        WORLD.ledger["parse", n] += 1
        return pydantic.TypeAdapter(int).validate_python({0: {}, 20: {"n": "?"}}.get(n % 40, {"n": n})["n"])

    async def item(n):
        await store(await parse(n))

    @loom.workflow(strict=True, **options)
    async def strict(ctx):
        await hold.options(undo=hold)()  # otherwise a bad row would only fail its item
        await ctx.map(item, range(200), on_error="collect", limit=2)

    return strict


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("fix", [{"on_bug": "fail"}, {"raises": [KeyError, pydantic.ValidationError]}])
@virtual
async def test_advice_for_bad_data_stores_all_good_items(fix):
    """Only the two blocked steps get a second attempt."""
    reset()
    async with running(make_strict()) as env:
        assert 'raises=[KeyError], or the workflow on_bug="fail"' in await env.loom("why day1")

        await env.stop(env.worker)
        env.work(make_strict(**fix))
        await env.loom("resume day1", wait=60)

        assert (len(done("store")), len(done("parse"))) == (190, 202)
        assert "10 of 200 items failed: parse: KeyError (5), parse: ValidationError (5)" in await env.loom("why day1")
