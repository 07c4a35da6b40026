"""Warm executions: a worker keeps parked workflows, and gives them only the events that are new (ADR 17)."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import gc
from dataclasses import replace

import pytest
from opentelemetry import trace

import loom
from loom.errors import NonDeterminism
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.event_log import segments
from loom.worker.run.run import Run
from loom.worker.warm import Warm
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.sdk.chat import answer, begun, chat, closed, converse, say, start
from tests.fixtures.sdk.virtually import virtually
from tests.fixtures.spans import record_spans

ALWAYS = Warm(events_min=0, age_ms=None)


@pytest.fixture(autouse=True)
def _forget_counts():
    begun.clear()
    closed.clear()


@loom.workflow(name="chat", version="1")
async def new_chat(ctx: loom.Context) -> list[str]:
    return await converse(ctx, "1")


@pytest.mark.parametrize(("warm", "rules"), [(None, REPLAY), (Warm(), REPLAY), (ALWAYS, 2)])
@virtually
async def test_each_wake_replays_without_a_cache_with_a_short_log_and_under_old_rules(env, warm, rules):
    env.memory.rows.replay_rules = rules
    env.work(chat, warm=warm)
    await start(env)

    await say(env, "a", times=3)

    assert begun["0"] == 4


async def check_next_wake_replays(env: Loom, change, *, version: str = "0"):
    begun.clear()
    closed.clear()
    env.work(chat, new_chat, warm=ALWAYS, ttl_ms=1_000)
    await start(env)
    await say(env, "a")
    before = begun.copy()

    await change()
    await say(env, "b")

    assert before == {"0": 1}
    assert begun - before == {version: 1}
    assert closed == ["chat"]


@virtually
async def test_an_execution_that_another_worker_has_owned_is_replayed(env):
    async def let_another_worker_own_it():
        head = await env.client.get("chat")
        await env.client.send("chat", "say", "x")
        place = {"namespace": head.namespace, "execution_id": "chat", "incarnation": head.incarnation}
        await env.memory.ask(c.Claim(**place, token=head.token.next(1), grant_secret="s" * 32, owner="o", ttl_ms=1_000))

    await check_next_wake_replays(env, let_another_worker_own_it)


@virtually
async def test_an_execution_is_replayed_in_a_new_epoch(env):
    """The store may have lost events that the function has seen."""
    await check_next_wake_replays(env, env.memory.raise_epoch)


@virtually
async def test_an_execution_whose_version_has_changed_is_replayed_with_the_new_code(env):
    async def move_to_new_version():
        head = env.memory.rows.heads[1]
        env.memory.rows.heads[1] = replace(head, code_version="1")

    await check_next_wake_replays(env, move_to_new_version, version="1")


@pytest.mark.parametrize("limit", [{"executions_max": 2}, {"bytes_max": 250_000}])
@virtually
async def test_the_oldest_workflows_leave_a_full_cache_without_any_effect(env, limit):
    worker = env.work(chat, warm=replace(ALWAYS, **limit))

    for id in "abcd":
        await start(env, id)
        await say(env, "x" * 50_000, id)

    assert (len(worker.cache), closed) == (2, ["a", "b"])
    assert (await env.kinds("a"))[-3:] == ["STEP_STARTED", "STEP_COMPLETED", "SUSPENDED"]
    await say(env, "bye", "a")
    assert await env.client.result("a") == ["X" * 50_000]


@virtually
async def test_a_workflow_leaves_the_cache_at_its_age_and_when_the_worker_stops(env):
    worker = env.work(chat, warm=replace(ALWAYS, age_ms=60_000))
    await start(env, "old")
    await start(env, "young")
    await asyncio.sleep(40)
    await say(env, "a", "young")

    await asyncio.sleep(40)
    assert closed == ["old"]
    await env.stop(worker)
    assert closed[:2] == ["old", "young"]
    assert (len(worker.cache), worker.cache.bytes) == (0, 0)


@virtually
async def test_a_warm_workflow_keeps_no_earlier_run_alive(env):
    """A wait that lasts for many wakes must not collect a callback of each."""

    @loom.workflow
    async def guarded(ctx: loom.Context):
        await asyncio.gather(ctx.receive("stop"), converse(ctx, "0"))

    env.work(guarded, warm=ALWAYS)
    await start(env, workflow=guarded)
    await say(env, "a", times=20)

    gc.collect()
    assert sum(type(each) is Run and each._owned.workflow is guarded for each in gc.get_objects()) <= 1


@virtually
async def test_a_claim_that_overtakes_the_response_to_its_park_is_warm(env):
    async def park_slowly(call):
        parked = await env.memory.ask(call)
        await asyncio.sleep(0.08)
        return parked

    env.work(chat, store=StoreStub(env.memory, park=park_slowly), warm=ALWAYS)
    await start(env)
    await say(env, "a", times=3)

    assert begun["0"] == 1


@loom.workflow
async def fickle(ctx: loom.Context):
    begun["fickle"] += 1
    await answer(str(begun["fickle"]))
    await converse(ctx, "0")


@virtually
async def test_a_test_blocks_a_warm_workflow_that_can_not_be_replayed_before_it_ends(env):
    env.work(fickle, warm=ALWAYS)
    await start(env, workflow=fickle)
    await say(env, "a")

    await say(env, "bye")

    assert (await env.client.get("chat")).waits[0].operator.reason == "NonDeterminism"


@virtually
async def test_a_test_replays_a_warm_workflow_that_never_ends_when_its_worker_stops(env):
    worker = env.work(fickle, warm=ALWAYS)
    await start(env, workflow=fickle)
    await say(env, "a")

    with pytest.raises(NonDeterminism):
        await env.stop(worker)


def test_warm_wakes_have_the_same_traces_as_replays(monkeypatch):
    """Also where a trace is full, which the events of earlier wakes decide."""
    monkeypatch.setattr(segments, "SPANS_MAX", 60)

    def list_traces(warm):
        async def scenario():
            async with Loom() as env:
                env.work(chat, warm=warm)
                with trace.get_tracer("test").start_as_current_span("conversation"):
                    await start(env)
                    await say(env, "a", times=12)

        with record_spans() as spans:
            run_virtually(scenario)
            assert spans.orphans == []
            return [[(span.name, len(span.links)) for span in found] for found in spans.traces.values()]

    replayed = list_traces(None)

    assert list_traces(ALWAYS) == replayed
    assert len(replayed) > 2


def test_negative_limits_are_rejected():
    with pytest.raises(ValueError, match="can't be negative"):
        Warm(executions_max=-1)
