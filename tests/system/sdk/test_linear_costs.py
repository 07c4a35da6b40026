"""The counts that keep a workflow's cost linear in wakes and children. `make bench NAME=warm` has the times."""

import itertools
from functools import partial
from types import SimpleNamespace

import pytest

from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from loom.wire.codec import decode_answer
from loom.worker.run.warm_cache import WarmCache
from loom.worker.warm import Warm
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.sdk.chat import begun, chat, say, start
from tests.fixtures.sdk.fan_out import run
from tests.fixtures.sdk.virtually import virtually
from tools.bench.warm.workflows import FAN_OUTS


class ReadingStore(StoreStub):
    """Counts the events that a worker gets."""

    events = 0

    async def ask(self, call):
        found = await super().ask(call)
        if isinstance(found, c.Claims):
            logs = [decode_answer(c.Log, item.log.encode()) for item in found.items if item.log]
            self.events += sum(len(log.events) for log in logs)
        elif isinstance(found, c.Log):
            self.events += len(found.events)
        return found


@virtually
async def test_a_warm_wake_reads_at_most_ten_events_after_a_thousand_parks(env):
    """Short logs are replayed. After that the function begins only once more, for the check of `loom.testing`."""
    begun.clear()
    store = ReadingStore(env.memory)
    env.work(chat, store=store)
    await start(env)
    await say(env, "a", times=1_000)
    store.events = 0

    await say(env, "b")

    assert 0 < store.events <= 10
    assert begun["0"] == 8
    await say(env, "bye")
    assert await env.client.result("chat") == ["A"] * 1_000 + ["B"]
    assert begun["0"] == 9


async def test_the_cache_stays_within_its_bounds_with_100_000_parks():
    """`make bench NAME=warm` does the same with real workflows."""
    cache, closes = WarmCache(Warm(executions_max=1_000, bytes_max=5_000_000)), itertools.count()

    for number in range(100_000):
        instance = SimpleNamespace(size_bytes=number % 20_000, close=closes.__next__)
        cache.keep(number, SimpleNamespace(instance=instance, size_bytes=instance.size_bytes))
        assert len(cache) <= 1_000
        assert cache.bytes <= 5_000_000

    await cache.close()
    assert next(closes) == 100_000


class ItemCounter(StoreStub):
    """Counts the edges and keys that a worker reads."""

    items = 0

    async def ask(self, call):
        found = await super().ask(call)
        self.items += len(found.items) if isinstance(found, c.Children) else len(getattr(found, "keys", ()))
        return found


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("workflow", FAN_OUTS, ids=lambda workflow: workflow.name)
def test_the_cost_of_a_child_does_not_grow_with_their_number(workflow):
    """The children end one by one."""

    async def measure(count):
        async with Loom() as env:
            store = ItemCounter(env.memory)
            assert await run(env, workflow, list(range(1, count + 1)), store=store) == list(range(1, count + 1))
            assert store.items <= 2 * count + 16
            return (await env.client.get("parent")).log_bytes / count

    assert run_virtually(partial(measure, 200)) <= 1.5 * run_virtually(partial(measure, 20))
