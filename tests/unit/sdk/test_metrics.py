"""Metrics of a worker."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from typing import Any

import pytest

import loom
from loom import metrics
from loom.ids import GrantSecret, Namespace
from loom.instruments import Counter
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually


async def work(seconds: float) -> float:
    await asyncio.sleep(seconds)
    return seconds


@loom.step(retry=None)
async def fail() -> None:
    raise ValueError("no")


@loom.workflow
async def order(ctx: loom.Context) -> None:
    await ctx.step("work", work, 1)
    await ctx.sleep(10)
    await fail()


def list_increases(counter: Counter, before: dict[Any, float]) -> dict[Any, float]:
    now = counter.series()
    return {labels: now[labels] - before.get(labels, 0) for labels in now if now[labels] != before.get(labels, 0)}


def test_a_worker_exports_claims_steps_and_resume_latency(monkeypatch: pytest.MonkeyPatch):
    """The latency runs from the resume that answered the park to the next event of the log."""
    latencies: list[tuple[float, str]] = []
    monkeypatch.setattr(metrics.RESUME_LATENCY, "record", lambda seconds, cause: latencies.append((seconds, cause)))
    claims, steps = metrics.CLAIMS.series(), metrics.WORKER_STEPS.series()

    async def scenario():
        async with Loom() as env:
            env.work(order, concurrency=3)
            await env.client.start(order.options(id="w"))
            await env.client.outcome("w", timeout=60)
            return metrics.WORKER_PLACES.series()

    places = run_virtually(scenario)

    assert list_increases(metrics.CLAIMS, claims) == {("runnable",): 2}
    assert list_increases(metrics.WORKER_STEPS, steps) == {("completed",): 1, ("failed",): 1}
    ((seconds, cause),) = latencies
    assert cause == "resume"
    assert 0 <= seconds < 0.1
    assert sum(places.values()) == 3


def test_a_claim_after_a_dead_worker_counts_as_a_takeover():
    """Many takeovers mean that workers die, or that leases are too short."""
    claims = metrics.CLAIMS.series()

    async def scenario():
        async with Loom() as env:
            await env.client.start(order.options(id="w"))
            claim = c.ClaimRunnable(
                namespace=Namespace("default"),
                queue="default",
                workflows=(order.key,),
                max=1,
                grant_secret=GrantSecret("n" * 32),
                owner="dies",
                ttl_ms=1_000,
            )
            assert (await env.memory.ask(claim)).items
            env.work(order)
            await env.client.outcome("w", timeout=60)

    run_virtually(scenario)

    assert list_increases(metrics.CLAIMS, claims)[("takeover",)] == 1
