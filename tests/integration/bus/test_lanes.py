"""Slow, failing and contended handlers behind a real consumer."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from typing import Any
from zlib import crc32

import pytest

from loom.errors import ResumeContended, StoreUnavailable
from loom.kernel.model.hints import ExecutionParked, Hint
from loom_servicekit.bus.key_queues import QUEUES
from loom_servicekit.bus.port import MessageBus
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import DEAD_LETTERS
from tests.fixtures.bus.ground import (
    PARKED,
    envelopes,
    make_hint,
    open_topics,
    read_all,
    read_committed,
    read_group,
    running_bus,
)
from tests.fixtures.bus.live_members import watch_members
from tests.fixtures.kafka import Kafka
from tests.fixtures.waiting import until

GROUP = "lanes"
POLL_MAX_MS = 2_000


class CountingHandler:
    """A handler that counts hints. Those of executions in `held` wait for `gate`, those in `failing` raise."""

    def __init__(self) -> None:
        self.held: set[str] = set()
        self.gate = asyncio.Event()
        self.failing: dict[str, Exception] = {}
        self.began: Counter[str] = Counter()
        self.handled: Counter[str] = Counter()

    async def handle(self, hint: Hint) -> None:
        """Count the hint; wait or raise if its execution says so."""
        assert isinstance(hint, ExecutionParked)
        self.began[hint.execution] += 1
        if hint.execution in self.held:
            await self.gate.wait()
        if hint.execution in self.failing:
            raise self.failing[hint.execution]
        self.handled[hint.execution] += 1

    async def wait_for(self, names: set[str]) -> None:
        """Wait until the hints of all these executions were handled."""
        await until(lambda: asyncio.sleep(0, names <= set(self.handled)))


@asynccontextmanager
async def run_consumer(settings: KafkaSettings, work: CountingHandler) -> AsyncIterator[tuple[MessageBus, Any]]:
    """Run a consumer with that handler."""
    async with running_bus(settings) as bus:
        subscription = bus.subscribe((ExecutionParked,), work.handle, group=GROUP)
        try:
            yield bus, subscription
        finally:
            work.gate.set()
            await subscription.stop()


def in_lane_of(name: str, *, same: bool) -> str:
    """Return an execution whose hints share a lane with those of `name`, or do not."""
    lane = crc32(make_hint(name).key.encode()) % QUEUES
    found = (f"n-{number}" for number in count())
    return next(other for other in found if (crc32(make_hint(other).key.encode()) % QUEUES == lane) is same)


async def has_committed(settings: KafkaSettings, records: int) -> bool:
    """Has the group committed this many records?"""
    return await read_committed(settings, GROUP, PARKED) == records


async def test_a_slow_handler_blocks_only_its_own_lane(kafka: Kafka) -> None:
    """It may take longer than the longest poll. The member stays in its group, and commits later work once the hint is
    done.
    """
    work = CountingHandler()
    work.held = {"slow"}
    behind, beside = in_lane_of("slow", same=True), in_lane_of("slow", same=False)
    async with open_topics(kafka, poll_max_ms=POLL_MAX_MS) as settings, run_consumer(settings, work) as (bus, _):
        await bus.publish(envelopes(["slow", behind]), within_s=30)
        await work.wait_for(set())
        await until(lambda: asyncio.sleep(0, work.began["slow"]))

        clock = asyncio.get_running_loop()
        began_at, sent = clock.time(), 0
        while clock.time() - began_at < 2 * POLL_MAX_MS / 1000:
            await bus.publish(envelopes([beside]), within_s=30)
            sent += 1
            await until(lambda: asyncio.sleep(0, work.handled[beside] == sent))  # noqa: B023 - awaited at once

        assert behind not in work.began
        assert await read_group(settings, GROUP) == ("Stable", 1)
        work.gate.set()
        await work.wait_for({"slow", behind})
        await until(lambda: has_committed(settings, sent + 2))
    assert work.began == Counter({"slow": 1, behind: 1, beside: sent})


@pytest.mark.exhaustive
async def test_a_consumer_stops_fetching_above_its_high_water_mark(kafka, monkeypatch):
    """It can then drain in time, and continues when there is room."""
    members = watch_members(monkeypatch)
    work = CountingHandler()
    names = [f"e-{number}" for number in range(200)]
    work.held = set(names)
    async with open_topics(kafka, in_flight_max=20) as settings, run_consumer(settings, work) as (bus, subscription):
        await bus.publish(envelopes(names), within_s=30)
        await until(lambda: asyncio.sleep(0, subscription._queues.waiting >= 20))
        member = members[subscription]
        await until(lambda: asyncio.sleep(0, member._consumer.paused() == member._consumer.assignment()))

        assert subscription._queues.waiting <= 20
        work.gate.set()
        await work.wait_for(set(names))
        await until(lambda: has_committed(settings, 200))
    assert set(work.handled.values()) == {1}


async def test_a_contended_hint_is_retried_without_blocking_other_lanes(kafka: Kafka) -> None:
    """I44: with re-drives disabled the hint is retried in its lane and never becomes a dead letter."""
    work = CountingHandler()
    work.failing = {"contended": ResumeContended("locked", attempts=1)}
    beside = in_lane_of("contended", same=False)
    async with open_topics(kafka, partitions=1) as settings, run_consumer(settings, work) as (bus, subscription):
        await bus.publish(envelopes(["contended", beside]), within_s=30)
        await work.wait_for({beside})
        await until(lambda: asyncio.sleep(0, work.began["contended"] >= 3))

        assert subscription.why_unready() is None
        assert await read_committed(settings, GROUP, PARKED) == 0
        work.failing.clear()
        await work.wait_for({"contended"})
        await until(lambda: has_committed(settings, 2))
        assert await read_all(settings, DEAD_LETTERS.name) == []


async def test_during_an_outage_of_the_store_the_consumer_pauses_and_is_unready(kafka, monkeypatch):
    """I44: nothing is acknowledged and there are no dead letters. It is ready again after the outage."""
    members = watch_members(monkeypatch)
    work = CountingHandler()
    work.failing = {"away": StoreUnavailable("the store is away")}
    async with open_topics(kafka, partitions=1) as settings, run_consumer(settings, work) as (bus, subscription):
        await bus.publish(envelopes(["away"]), within_s=30)
        await until(lambda: asyncio.sleep(0, "the store is away" in (subscription.why_unready() or "")))
        await until(lambda: asyncio.sleep(0, members[subscription]._consumer.paused()))
        await bus.publish(envelopes(["later"]), within_s=30)

        assert await read_committed(settings, GROUP, PARKED) == 0
        work.failing.clear()
        await work.wait_for({"away", "later"})
        await until(lambda: has_committed(settings, 2))
        assert subscription.why_unready() is None
        assert await read_all(settings, DEAD_LETTERS.name) == []
