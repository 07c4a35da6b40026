"""The number of calls to the event store that a worker and a client make for one workflow."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter
from dataclasses import replace
from typing import Any

import pytest

import loom
from loom.errors import NotFound
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from tests.fixtures.doubles.store_stub import StoreStub

OLD = 1  # rules under which events of others have a place in the replay


class CountingStore(StoreStub):
    """Counts the calls about executions by name, without polls that find nothing."""

    def __init__(self, store: Any, **overrides: Any) -> None:
        super().__init__(store, **overrides)
        self.counts: Counter[str] = Counter()

    async def ask(self, call: Any) -> Any:
        found = await super().ask(call)
        if not isinstance(found, c.StoreInfo | c.Pauses) and found != c.Claims(items=()):
            self.counts[c.name_of(type(call))] += 1
        return found


@loom.step
async def work(n: int) -> int:
    return n


@loom.workflow
async def three_steps(ctx: loom.Context) -> int:
    return sum([await work(n) for n in range(3)])


# --- the worker -------------------------------------------------------------------------------------------------------


def count_worker_calls(*, with_logs: bool = True) -> dict[str, int]:
    """Return a worker's calls for three steps. Without logs, claims are like those of a store before version 9."""

    async def scenario() -> dict[str, int]:
        async with Loom() as env:

            async def claim(call: c.ClaimRunnable) -> c.Claims:
                return await env.memory.ask(call if with_logs else replace(call, replay=None))

            store = CountingStore(env.memory, claim_runnable=claim)
            env.work(three_steps, store=store)
            await (await env.client.start(three_steps)).result(timeout=60)
            return dict(store.counts)

    return run_virtually(scenario)


def test_three_steps_take_one_claim_and_four_appends():
    """The claim brings the log along. A step must be in the log before it runs, so each has an append before it. The
    last append has the end of the third step and the result.
    """
    assert count_worker_calls() == {"claim_runnable": 1, "append": 4}


def test_a_worker_reads_logs_that_a_claim_leaves_out():
    """Negative control: long logs don't come with a claim, nor do those of older stores."""
    assert count_worker_calls(with_logs=False) == {"claim_runnable": 1, "read_events": 1, "append": 4}


@loom.workflow
async def double(ctx: loom.Context, n: int) -> int:
    return 2 * n


@loom.workflow
async def five_children(ctx: loom.Context) -> int:
    return sum(await asyncio.gather(*(ctx.run_child(double, n) for n in range(5))))


def count_child_starts(rules: int = REPLAY, **overrides: Any) -> dict[str, int]:
    """Return how often a worker calls the store to start the five children."""

    async def scenario() -> dict[str, int]:
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            store = CountingStore(env.memory, **overrides)
            env.work(five_children, double, store=store)
            assert await (await env.client.start(five_children)).result(timeout=60) == 20
            return {name: count for name, count in store.counts.items() if name.startswith("start_child")}

    return run_virtually(scenario)


@pytest.mark.parametrize("rules", [REPLAY, OLD], ids=["newest-rules", "older-rules"])
def test_children_that_are_started_together_take_one_call(rules: int):
    """Each call waits for a commit of the store, so a hundred of them would take a hundred times as long."""
    assert count_child_starts(rules) == {"start_children": 1}


def test_children_start_one_by_one_if_the_store_is_older():
    """Stores before version 9 don't know the call for several children."""

    async def refuse(call: c.StartChildren) -> Any:
        raise NotFound("there is no such resource")

    assert count_child_starts(start_children=refuse) == {"start_child": 5}


@loom.workflow
async def reuse_key(ctx: loom.Context, is_first_run: bool = True) -> list[Any]:
    """Start a child and continue as new. Then start another one under its key, together with a third."""
    if is_first_run:
        await ctx.start_child(double.options(key="used"), 1)
        ctx.continue_as_new(False)
    refused, started = ctx.start_child(double.options(key="used"), 2), ctx.start_child(double, 3)
    try:
        await refused
    except loom.ChildFailed as error:
        return [str(error), await (await started)]
    return []


def test_a_child_that_cannot_start_does_not_stop_those_started_with_it():
    """The workflow gets the store's reason, as if it had started the child alone."""

    async def scenario() -> Any:
        async with Loom() as env:
            env.work(reuse_key, double)
            return await (await env.client.start(reuse_key)).result(timeout=60)

    reason, result = run_virtually(scenario)
    assert "the key used already has a child of double@0" in reason
    assert result == 6


@loom.workflow
async def patient(ctx: loom.Context) -> str:
    try:
        word: str = await ctx.receive("word")
    except asyncio.CancelledError:
        return "cancelled"
    return word


@pytest.mark.parametrize("rules", [REPLAY, OLD], ids=["newest-rules", "older-rules"])
@pytest.mark.parametrize("act", ["send", "cancel"])
def test_messages_and_cancel_requests_after_the_claim_reach_the_workflow(act: str, rules: int):
    """The log that came with the claim doesn't have them."""

    async def scenario() -> Any:
        async with Loom() as env:
            env.memory.rows.replay_rules = rules

            async def claim(call: c.ClaimRunnable) -> c.Claims:
                claims = await env.memory.ask(call)
                if claims.items:
                    await (env.client.send("w", "word", "sent") if act == "send" else env.client.cancel("w"))
                return claims

            env.work(patient, store=StoreStub(env.memory, claim_runnable=claim))
            return await (await env.client.start(patient.options(id="w"))).result(timeout=60)

    assert run_virtually(scenario) == {"send": "sent", "cancel": "cancelled"}[act]


# --- the client -------------------------------------------------------------------------------------------------------


@loom.workflow
async def slow(ctx: loom.Context) -> str:
    for nth in range(5):
        await ctx.step("nap", asyncio.sleep, 1)
        await ctx.emit("napped", nth)
    return "awake"


def count_client_calls(*, with_end: bool = True) -> dict[str, int]:
    """Return a client's calls for a start and the result. Without an end, logs are like those of older stores."""

    async def scenario() -> dict[str, int]:
        async with Loom() as env:

            async def read(call: c.ReadEvents) -> c.Log:
                log = await env.memory.ask(call)
                return log if with_end else replace(log, end=None)

            store = CountingStore(env.memory, read_events=read)
            env.work(slow)
            execution = await loom.Client(store).start(slow)
            assert await execution.result(timeout=60) == "awake"
            return dict(store.counts)

    return run_virtually(scenario)


def test_a_client_waits_for_a_result_with_a_single_call():
    """The store holds it until the execution has ended, and doesn't respond to each event."""
    assert count_client_calls() == {"start": 1, "read_events": 1}


def test_a_client_reads_the_result_itself_if_the_store_is_older():
    """Stores before version 9 respond at the end, too, but without the terminal event."""
    assert count_client_calls(with_end=False) == {"start": 1, "read_events": 2}
