"""One worker serves several namespaces."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio

import pytest

import loom
from loom.errors import StoreUnavailable
from loom.flow import Limit
from loom.kernel import calls as c
from tests.fixtures.sdk.virtually import virtually


@loom.workflow(limits=[Limit(running=100)])
async def work(ctx: loom.Context, seconds: int) -> float:
    async def take_time():
        await asyncio.sleep(seconds)
        return asyncio.get_running_loop().time()

    return await ctx.step("work", take_time)


class Outage:
    """A store that keeps its calls, and fails those of the namespaces in `down`."""

    def __init__(self, store, down=()):
        self.store, self.down, self.calls = store, set(down), []

    async def ask(self, call):
        self.calls.append(call)
        if getattr(call, "namespace", None) in self.down:
            raise StoreUnavailable("the shard is down")
        return await self.store.ask(call)


async def start(env, namespace, count, seconds=10):
    client = loom.Client(env.memory, namespace=namespace)
    return [await client.start(work.options(id=f"w{number}", group="g"), seconds) for number in range(count)]


async def time_ends(executions):
    began_at = asyncio.get_running_loop().time()
    return [round(await each.result(timeout=600) - began_at, -1) for each in executions]


@virtually
async def test_namespaces_take_turns_at_the_same_places(env):
    many, few = await start(env, "a", 8), await start(env, "b", 2)

    env.work(work, namespace=["a", "b"], concurrency=2)

    ends = await time_ends([*few, *many])
    assert sorted(ends) == [10, 10, 20, 20, 30, 30, 40, 40, 50, 50]
    assert max(ends[:2]) <= 30


@virtually
async def test_one_busy_namespace_gets_all_places(env):
    started = await start(env, "c", 8)

    env.work(work, namespace=["a", "b", "c", "d"], concurrency=4)

    assert await time_ends(started) == [10] * 4 + [20] * 4


@virtually
async def test_a_renewal_only_has_leases_of_its_own_namespace(env):
    store, started = Outage(env.memory), [*await start(env, "a", 2, 100), *await start(env, "b", 2, 100)]

    env.work(work, store=store, namespace=["a", "b"])

    assert await time_ends(started) == [100] * 4
    batches = [call for call in store.calls if isinstance(call, c.RenewBatch)]
    assert {(call.namespace, own.namespace) for call in batches for own in call.credentials} == {("a", "a"), ("b", "b")}


@virtually
async def test_a_worker_starts_while_one_namespace_is_down(env):
    store, late, started = Outage(env.memory, down="a"), await start(env, "a", 1), await start(env, "b", 1)

    worker = env.work(work, store=store, namespace=["a", "b"])

    assert await time_ends(started) == [10]
    assert worker.why_unready is None
    store.down.clear()
    await late[0].result(timeout=600)


@virtually
async def test_a_namespace_that_goes_down_keeps_no_place(env):
    store, started = Outage(env.memory), await start(env, "a", 4)
    env.work(work, store=store, namespace=["a", "b"], concurrency=1, poll_wait_ms=100)
    await asyncio.sleep(1)

    store.down.add("b")

    assert await time_ends(started) == [10, 20, 30, 40]


@pytest.mark.parametrize("namespace", [[], ["a", ""]])
def test_a_missing_name_is_refused(namespace):
    with pytest.raises(ValueError, match="name at least one"):
        loom.Worker("http://127.0.0.1:1", [work], namespace=namespace)
