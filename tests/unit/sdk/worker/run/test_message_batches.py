"""`ctx.receive_many` collects a batch of messages, and loses none, whatever ends its wait."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field
from uuid import uuid4

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.explain.timeline.fold import Timeline
from loom.kernel.model.store_limits import Limits
from loom.reruns import DryReplay
from loom.testing import Loom, run_virtually
from loom.worker.run import waits
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.sdk.virtually import virtually


async def send(env, *payloads, pause=0, name="click", key=None):
    for payload in payloads:
        await env.client.send("w", name, payload, key=key)
        await asyncio.sleep(pause)


async def list_unread(env):
    inbox = await env.memory.ask(c.ReadInbox(namespace="default", execution_id="w"))
    return [message.payload.parse() for message in inbox.items]


def now():
    return asyncio.get_running_loop().time()


@loom.workflow
async def collect(ctx, most, within, batches=1):
    return [await ctx.receive_many("click", most=most, within=within, type=int) for _ in range(batches)]


async def start(env, workflow, *args, **options):
    env.work(workflow, **{"ttl_ms": 600, **options})
    return await env.client.start(workflow.options(id="w"), *args)


@virtually
async def test_a_full_batch_comes_at_once_and_the_rest_after_its_time(env):
    execution = await start(env, collect, 3, 60, 2)
    await asyncio.sleep(1000)
    began = now()

    await send(env, 1, 2, 3, 4, 5, pause=1)

    assert await execution.result() == [[1, 2, 3], [4, 5]]
    assert now() - began == pytest.approx(63, abs=0.5), "the time counts from the arrival of the oldest message"


@virtually
async def test_without_time_a_batch_has_what_is_there(env):
    await env.client.start(collect.options(id="w"), 100, 0)
    await send(env, 1, 2, 3)
    env.work(collect)

    assert await env.client.result("w") == [[1, 2, 3]]
    assert "SUSPENDED" not in await env.kinds("w")


@pytest.mark.exhaustive
@virtually
async def test_a_thousand_messages_take_two_parks_and_few_calls(env):
    calls = Counter()

    class Counting(StoreStub):
        async def ask(self, call):
            calls[type(call)] += 1
            return await super().ask(call)

    execution = await start(env, collect, 1000, 600, store=Counting(env.memory))
    await env.until("w", "parked")

    await send(env, *range(1000), pause=0.01)

    assert await execution.result() == [list(range(1000))]
    assert calls[c.Park] == 2
    assert calls[c.Append] == 11
    assert calls[c.ReadInbox] <= 4


@pytest.mark.exhaustive
@virtually
async def test_a_batch_fills_beside_a_running_step(env):
    @loom.workflow(strict=False)
    async def busy(ctx):
        ctx.step("long", asyncio.sleep, 500)
        return [
            await ctx.receive_many("click", most=2, within=20),
            await ctx.receive_many("click", within=20),
            ctx.now(),
        ]

    execution = await start(env, busy)
    began = (await env.until("w", "running")).created_at
    await send(env, 1, 2, 3, pause=1)

    first, second, at = await execution.result()
    assert (first, second) == ([1, 2], [3])
    assert at.timestamp() - began / 1000 == pytest.approx(22, abs=0.5)


@virtually
async def test_each_key_and_name_has_its_own_wait(env):
    @loom.workflow
    async def sorter(ctx):
        batches = (ctx.receive_many("click", key=key, most=2, within=9) for key in "ab")
        return await asyncio.gather(*batches, ctx.receive("other"))

    execution = await start(env, sorter)
    for number, key in enumerate("abca"):
        await send(env, number, key=key, pause=1)
    await send(env, 9, name="other")

    assert await execution.result() == [[0, 3], [1], 9]
    assert await list_unread(env) == [2]


@virtually
async def test_two_waits_for_one_name_share_no_message(env):
    @loom.workflow
    async def rivals(ctx):
        return await asyncio.gather(*(ctx.receive_many("click", most=most, within=9) for most in (5, 2)))

    execution = await start(env, rivals)
    await send(env, 1, 2, 3, pause=1)

    assert await execution.result() == [[3], [1, 2]]


@virtually
async def test_a_withdrawn_request_leaves_the_batch(env):
    @loom.workflow(strict=False)
    async def busy(ctx):
        ctx.step("long", asyncio.sleep, 100)
        return await ctx.receive_many("click", within=20)

    execution = await start(env, busy)
    with pytest.raises(TimeoutError):
        await env.client.ask("w", "click", 1, timeout=5)
    await send(env, 2)

    assert await execution.result() == [2]


# --- waits that are given up ------------------------------------------------------------------------------------------


@loom.workflow
async def impatient(ctx, continues):
    with suppress(TimeoutError):
        async with ctx.timeout(10):
            return await ctx.receive_many("click", most=5, within=30)
    if continues:
        ctx.continue_as_new(True)
    return await ctx.receive_many("click", most=5, within=30)


@pytest.mark.parametrize("continues", [False, True])
@virtually
async def test_a_timeout_leaves_the_messages_to_the_next_wait(env, continues):
    execution, began = await start(env, impatient, continues), now()
    await send(env, 1, 2, 3, pause=4)

    assert await execution.result() == [1, 2, 3]
    assert now() - began == pytest.approx(30, abs=0.5)


@virtually
async def test_a_cancel_leaves_the_messages_to_the_cleanup(env):
    @loom.workflow
    async def flushing(ctx):
        try:
            await ctx.receive_many("click", most=5, within=30)
        except asyncio.CancelledError:
            return await ctx.receive_many("click")

    execution = await start(env, flushing)
    await send(env, 1, 2, pause=1)
    await env.client.cancel("w")

    assert await execution.result() == [1, 2]


@virtually
async def test_a_cancelled_run_reports_its_messages_and_a_rerun_gets_them(env):
    await start(env, collect, 5, 30)
    await send(env, 1, 2, pause=1)
    await env.client.cancel("w")
    await env.until("w", "cancelled")

    assert [each.count for each in (await env.client.why("w")).reasons if each.code == "never-read"] == [2]
    await env.client.rerun("w")
    assert await env.client.result("w") == [[1, 2]]


def crash_and_cancel(crash_at):
    """Return the batches that the workflow has got and the unread messages, if a cancel follows a crash."""
    got = {}

    @loom.workflow
    async def keeping(ctx):
        got["batch"] = await ctx.receive_many("click", most=5)
        await ctx.sleep(100)

    async def whole():
        async with Loom(Limits(append_events=2)) as env:
            await env.client.start(keeping.options(id="w"))
            await send(env, 1, 2, 3, 4, 5)
            env.work(keeping, ttl_ms=5000, crash_at=crash_at)
            await asyncio.sleep(1)
            got.clear()
            await env.client.cancel("w")
            await env.until("w", "cancelled")
            return got.get("batch", []), await list_unread(env)

    return run_virtually(whole)


@pytest.mark.parametrize(("crash_at", "taken"), [(1, 0), (2, 2), (3, 4), (4, 5)])
def test_a_crash_while_a_batch_is_taken_loses_no_message(crash_at, taken):
    assert crash_and_cancel(crash_at) == ([1, 2, 3, 4, 5][:taken], [1, 2, 3, 4, 5][taken:])


def test_a_worker_that_leaves_a_batch_unended_loses_messages(monkeypatch):
    """Negative control for the test above."""
    monkeypatch.setattr(waits, "list_unended", lambda taken: [])

    assert crash_and_cancel(2) == ([], [3, 4, 5])


@pytest.mark.parametrize(("start_at", "second"), [(None, [1, 2]), ("click", [1, 2, 3])])
@pytest.mark.parametrize("has_code", [False, True])
@virtually
async def test_a_rerun_keeps_a_batch_or_collects_it_again(env, start_at, second, has_code):
    saved = []

    async def save(batch):
        saved.append(batch)
        if len(saved) == 1:
            raise loom.Fatal("down")

    @loom.workflow
    async def saving(ctx):
        await ctx.step("save", save, await ctx.receive_many("click", within=5))

    await start(env, saving)
    await send(env, 1, 2)
    await env.until("w", "failed")
    await env.stop(next(iter(env._workers)))
    await env.client.rerun("w", start_at=start_at, code=DryReplay(saving) if has_code else None)
    await send(env, 3)
    env.work(saving)
    await env.until("w", "completed")

    assert saved == [[1, 2], second]


# --- types ------------------------------------------------------------------------------------------------------------


def make_typed(type):
    @loom.workflow(name="typed")
    async def typed(ctx):
        batch = await ctx.receive_many("click", most=3, within=5, type=type)
        await ctx.receive("end")
        return batch

    return typed


@virtually
async def test_a_message_that_does_not_fit_is_set_aside(env):
    execution = await start(env, collect, 3, 5)
    await send(env, "first", pause=60)
    assert "set-aside" in [each.code for each in (await env.client.why("w")).reasons]
    await send(env, 1, "second", 2)

    assert await execution.result() == [[1, 2]]
    assert (await env.kinds("w")).count("MESSAGE_SET_ASIDE") == 2


@pytest.mark.parametrize(
    ("before", "after", "outcome"), [(int, int | str, [1]), (int | str, int, "blocked")], ids=["wider", "narrower"]
)
@virtually
async def test_a_deploy_never_changes_a_batch_that_the_workflow_has_got(env, before, after, outcome):
    worker = env.work(make_typed(before))
    await env.client.start(make_typed(before).options(id="w"))
    await send(env, 1, "text")
    await asyncio.sleep(60)
    await env.stop(worker)
    env.work(make_typed(after))
    await send(env, None, name="end")

    head = await env.until("w", "completed", "blocked")
    assert outcome == (await env.client.result("w") if head.ended else head.display_status)


@dataclass
class Click:
    page: str
    id: str = field(default_factory=lambda: uuid4().hex)


@virtually
async def test_each_message_keeps_its_own_defaults_in_a_replay(env):
    @loom.workflow
    async def clicks(ctx):
        ids = [click.id for click in await ctx.receive_many("click", most=2, within=5, type=Click)]
        saved = await ctx.step("save", lambda ids: ids, ids)
        await ctx.sleep(60)
        return saved == ids and len(set(ids))

    execution = await start(env, clicks, warm=None)
    await send(env, {"page": "a"}, {"page": "b"})

    assert await execution.result() == 2


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        ({"name": ["a", "b"]}, "takes one name"),
        ({"name": ""}, "printable characters"),
        ({"most": 0}, "must be 1 to 10000"),
        ({"most": 10_001}, "must be 1 to 10000"),
        ({"most": 2.5}, "whole number"),
        ({"within": None}, "needs a duration"),
    ],
)
@virtually
async def test_an_argument_without_a_meaning_blocks_the_execution(env, arguments, text):
    @loom.workflow
    async def wrong(ctx):
        await ctx.receive_many(**{"name": "click", **arguments})

    await start(env, wrong)

    assert text in (await env.until("w", "blocked")).waits[0].operator.reason


# --- operators --------------------------------------------------------------------------------------------------------


@virtually
async def test_why_the_timeline_and_the_audit_know_a_batch(env):
    execution = await start(env, collect, 5, 30)
    await env.until("w", "parked")
    assert (await env.client.why("w")).next == "Nothing happens until the message is sent."
    await send(env, 1, 2, pause=1)

    why = await env.client.why("w")
    assert why.sentence == 'w collects a batch of up to 5 messages "click".'
    assert why.next == "The execution continues when the batch is full, or when its timer fires in 28s."
    assert await env.client.audit("w") == ()
    await execution.result()
    timeline = Timeline()
    for event in (await env.memory.ask(c.ReadEvents(namespace="default", execution_id="w"))).events:
        timeline.add(event)
    assert [(row.kind, row.text) for row in timeline.rows.values()][:-1] == [("message", "1"), ("message", "2")]


@pytest.mark.parametrize("rules", [1, 4])
@virtually
async def test_a_log_of_earlier_rules_gets_a_batch(env, rules):
    env.memory.rows.replay_rules = rules
    execution = await start(env, collect, 2, 5)
    await send(env, 1)

    assert await execution.result() == [[1]]
