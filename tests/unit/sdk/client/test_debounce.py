"""`options(debounce=)`: many starts lead to one run, which gets the arguments of the last."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import zlib
from datetime import date
from random import Random

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.explain.timeline.fold import Timeline
from loom.kernel.model.raw_json import encode
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules import debounce
from loom.reruns import DryReplay
from loom.testing import Loom, replay, run_virtually
from loom.worker.event_log import owned_log
from loom_event_store.console.folded_logs import FoldedLogs
from tests.fixtures.sdk.virtually import virtually


class Index:
    """A workflow that notes each call of its step, with the seconds since the beginning of the test."""

    def __init__(self, env, takes=0, fails=(), **options):
        self.client, self.calls, began = env.client, [], asyncio.get_running_loop().time()

        async def write(value):
            self.calls.append((value, round(asyncio.get_running_loop().time() - began)))
            await asyncio.sleep(takes)
            if len(self.calls) in fails:
                raise loom.Fatal("down")

        @loom.workflow
        async def reindex(ctx, value, continues=False):
            await ctx.step("write", write, value)
            await ctx.sleep(0.1)
            return ctx.continue_as_new("next run") if continues else value

        self.workflow = reindex
        self.options = {"id": "w", "debounce": 30, **options}
        env.work(reindex, warm=None)

    async def start(self, *values, pause=0, **options):
        """Start it for each value, and return the executions."""
        executions = []
        for value in values:
            executions.append(await self.client.start(self.workflow.options(**self.options | options), value))
            await asyncio.sleep(pause)
        return executions

    async def settle(self):
        await asyncio.sleep(1000)
        return self.calls


@virtually
async def test_the_last_start_counts_and_every_caller_gets_its_result(env):
    index = Index(env)

    executions = await index.start("a", "b", date(2030, 1, 2), pause=20)

    assert [await each.result() for each in executions] == [date(2030, 1, 2)] * 3
    assert await index.settle() == [(date(2030, 1, 2), 70)]


def test_a_worker_that_ignores_later_starts_runs_the_first(monkeypatch):
    """Negative control for the test above."""
    monkeypatch.setattr(owned_log, "merge_starts", list)

    async def whole():
        async with Loom() as env:
            return await (await Index(env).start("a", "b"))[1].result()

    assert run_virtually(whole) == "a"


@virtually
async def test_steady_starts_run_at_the_longest_wait(env):
    index = Index(env, debounce_max=100)

    await index.start(*range(30), pause=7)

    assert await index.settle() == [(14, 100), (29, 205)]


@virtually
async def test_a_retry_of_an_earlier_start_changes_nothing(env):
    index = Index(env, takes=20)
    for key in "ab":
        await index.start(key, key=key)

    await index.start(*"a" * 10, key="a", pause=10)

    assert await index.settle() == [("b", 30)]


@pytest.mark.parametrize("fails", [(), (1,)], ids=["completes", "fails"])
@pytest.mark.parametrize(("takes", "second_at"), [(100, 130), (15, 70)], ids=["long run", "short run"])
@virtually
async def test_starts_during_the_run_lead_to_exactly_one_more(env, fails, takes, second_at):
    index = Index(env, takes, fails)
    await index.start("a", pause=32)

    executions = await index.start("b", "c", "d", pause=4)

    assert [await each.result() for each in executions] == ["d"] * 3
    assert await index.settle() == [("a", 30), ("d", second_at)]


@virtually
async def test_the_next_run_waits_for_the_whole_chain(env):
    index = Index(env, takes=100)
    await env.client.start(index.workflow.options(**index.options), "a", True)
    await asyncio.sleep(40)

    await index.start("b", "c", pause=100)

    assert await index.settle() == [("a", 30), ("next run", 130), ("c", 230)]


@pytest.mark.parametrize("how", ["rerun", "fork", "code"])
@virtually
async def test_a_rerun_has_the_arguments_that_counted(env, how):
    index = Index(env, fails=(1,))
    await index.start("a", date(2030, 1, 2))
    await env.until("w", "failed")

    options = {"rerun": {}, "fork": {"new_id": "copy"}, "code": {"code": DryReplay(index.workflow)}}[how]
    await env.client.rerun("w", **options)

    assert await env.client.result(options.get("new_id", "w")) == date(2030, 1, 2)
    assert await env.client.audit() == ()


@virtually
async def test_a_cancel_ends_the_waiting_run_and_a_rerun_has_its_last_arguments(env):
    index = Index(env)
    await index.start("a", "b")

    await env.client.cancel("w")

    assert await index.settle() == []
    await env.client.rerun("w")
    assert await env.client.result("w") == "b"


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("limit", ["events", "bytes"])
@pytest.mark.parametrize("is_running", [False, True])
def test_more_starts_than_a_log_holds_lead_to_one_run(monkeypatch, limit, is_running):
    monkeypatch.setattr(debounce, "LOG_BYTES_MAX", 2_000 if limit == "bytes" else 1 << 30)

    async def whole():
        async with Loom(Limits(log_events=100 if limit == "events" else 1000, log_reserved=5)) as env:
            index = Index(env, takes=50, debounce_max=40)
            await index.start(*["first"] * is_running, debounce=0, pause=0.1)
            await index.start(*range(150), pause=0.2)
            return await index.settle(), [head.last_seq async for head in env.client.list()]

    calls, lengths = run_virtually(whole)
    assert calls[is_running:] == [(149, 50 if is_running else 40)]
    assert max(lengths) < 30


class Compressed:
    def encode(self, data):
        return zlib.compress(data)

    def decode(self, data):
        return zlib.decompress(data)


@pytest.mark.parametrize("codec", [None, Compressed()], ids=["plain", "coded"])
def test_large_arguments_are_stored_apart(codec):
    async def whole():
        async with Loom(codec=codec) as env:
            values = [Random(seed).randbytes(300_000) for seed in range(3)]
            executions = await Index(env).start(*values)
            head = await env.client.get("w")
            return await executions[0].result() == values[-1], head.log_bytes

    is_last, log_bytes = run_virtually(whole)
    assert is_last
    assert log_bytes < 2_000


@virtually
async def test_a_recorded_log_replays_with_the_last_arguments(env, tmp_path):
    index = Index(env)
    await (await index.start("a", "b"))[0].result()
    log = await env.memory.ask(c.ReadEvents(namespace="default", execution_id="w"))
    (path := tmp_path / "w.json").write_text(encode({"head": await env.client.get("w"), "events": log.events}))

    await owned_log.in_callback(lambda: replay(path, index.workflow))  # raises if the step gets other arguments


@virtually
async def test_why_the_timeline_and_the_console_show_the_wait_and_the_last_arguments(env):
    await Index(env).start("a", "b", "c", pause=5)

    why = await env.client.why("w")
    assert why.sentence == "w is debounced, and begins in 25s."
    timeline = Timeline()
    for event in (await env.memory.ask(c.ReadEvents(namespace="default", execution_id="w"))).events:
        timeline.add(event)
    assert [(row.name, row.text, row.remark) for row in timeline.rows.values()] == [
        ("debounced", 'input ["c"]', "the last of 3 starts")
    ]
    shown = (await FoldedLogs().read(env.memory, "default", "w")).log
    assert (shown.start["input"], shown.input_seq) == ('["c"]', 3)
    assert await env.client.audit() == ()


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"debounce": 1}, "needs an id"),
        ({"id": "w", "debounce_max": 1}, "set debounce, too"),
        ({"id": "w", "debounce": 5, "timeout": 5}, "longer than its debounce"),
        ({"id": "w", "debounce": 1, "delay": 1}, "can't have a delay"),
        ({"id": "w", "debounce": 1, "if_exists": "replace"}, "again"),
        ({"id": "w", "debounce": 1, "queue": None}, "needs a queue"),
    ],
)
@virtually
async def test_options_that_contradict_debounce_are_refused(env, options, text):
    with pytest.raises(loom.errors.Invalid, match=text):
        await env.client.start(loom.workflow_ref("reindex").options(**options))
