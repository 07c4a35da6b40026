"""Work that arrives for a busy execution reaches its worker at once, long before the next lease renewal."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import pytest

import loom
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom.worker.leases.news import NewsPoll
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.serving import serve_app

HOUR_MS = 3_600_000


class LongLeases(MemoryEventStore):
    """A store whose leases last an hour, so that the first renewal comes after twenty minutes."""

    async def ask(self, call: Any) -> Any:
        """Make the call. A claim gets a lease of an hour."""
        return await super().ask(replace(call, ttl_ms=HOUR_MS) if isinstance(call, c.ClaimRunnable) else call)


@asynccontextmanager
async def run_worker(*workflows: Any) -> AsyncIterator[loom.Client]:
    """Run a worker of these workflows over HTTP; yield a client."""
    service = build_service(EventStoreSettings(dev=True), store=LongLeases(), bus=InProcessBus())
    with serve_app(create_app([service])) as url:
        async with loom.Client(url) as client, asyncio.timeout(30):
            worker = loom.Worker(url, workflows, ttl_ms=HOUR_MS, poll_wait_ms=100, drain_ms=100)
            running = asyncio.create_task(worker.run())
            try:
                yield client
            finally:
                worker.stop()
                await running


class EndlessStep:
    """A step that runs until it is cancelled."""

    def __init__(self) -> None:
        self.begun = asyncio.Event()
        self.ended = asyncio.Event()

    async def work(self) -> None:
        self.begun.set()
        try:
            await asyncio.Event().wait()
        finally:
            self.ended.set()


async def check_messages() -> None:
    busy = EndlessStep()

    @loom.workflow
    async def attentive(ctx: loom.Context) -> list[str]:
        work = ctx.step("work", busy.work)
        words = [await ctx.receive("word") for _ in range(3)]
        work.cancel()
        return words

    async with run_worker(attentive) as client:
        execution = await client.start(attentive)
        await busy.begun.wait()
        for word in "abc":
            await execution.send("word", word)
            await asyncio.sleep(0.15)
        assert await execution.result() == ["a", "b", "c"]


async def test_messages_reach_a_busy_execution_at_once():
    """Also the next one, sent while the first is being read."""
    await check_messages()


async def test_without_news_polls_a_message_waits_for_the_next_renewal(monkeypatch: pytest.MonkeyPatch):
    """Negative control for the poll that reports pending work."""

    async def listen(self: NewsPoll) -> None: ...

    monkeypatch.setattr(NewsPoll, "listen", listen)
    monkeypatch.setattr(asyncio, "timeout", lambda seconds: _timeout(min(seconds or 2, 2)))
    with pytest.raises(TimeoutError):
        await check_messages()


_timeout = asyncio.timeout


async def test_the_end_of_a_child_reaches_a_busy_parent_at_once():
    """The hint of the child's end names the parent."""
    busy, may_end = EndlessStep(), asyncio.Event()

    @loom.workflow
    async def child(ctx: loom.Context) -> None:
        await ctx.step("wait", may_end.wait)

    @loom.workflow
    async def parent(ctx: loom.Context) -> str:
        work = ctx.step("work", busy.work)
        await ctx.run_child(child)
        work.cancel()
        return "done"

    async with run_worker(parent, child) as client:
        execution = await client.start(parent)
        await busy.begun.wait()
        async for event in client.events(execution.id):
            if event.kind == "CHILD_STARTED":
                break
        await asyncio.sleep(0.3)  # by now the parent has seen all pending work that its own writes report
        may_end.set()
        assert await execution.result() == "done"


async def test_a_cancel_request_reaches_a_busy_execution_at_once():
    """It is raised where the workflow waits, and its step is cancelled."""
    busy = EndlessStep()

    @loom.workflow
    async def patient(ctx: loom.Context) -> None:
        await ctx.step("work", busy.work)

    async with run_worker(patient) as client:
        execution = await client.start(patient)
        await busy.begun.wait()
        await execution.cancel()
        with pytest.raises(loom.ExecutionFailed, match="cancel"):
            await execution.result()


async def test_worker_stops_at_once_when_an_operator_ends_the_execution():
    """Its steps are cancelled, since nobody will record their results."""
    busy = EndlessStep()

    @loom.workflow
    async def work_forever(ctx: loom.Context) -> None:
        await ctx.step("work", busy.work)

    async with run_worker(work_forever) as client:
        execution = await client.start(work_forever)
        await busy.begun.wait()
        await client.terminate(execution.id)
        await busy.ended.wait()
