"""Ten thousand callers wait on one client, for an event store with all its defaults."""

import asyncio
import resource
import time

import loom
from tests.fixtures.nginx import running_nginx
from tests.fixtures.ports import keepable_ports
from tests.fixtures.replicas import Replica
from tests.fixtures.served_store import write_key

WAITERS, EXECUTIONS = 10_000, 2_500  # more executions would only take longer to start
PROMPT_S = 5  # half the time after which a poll asks again by itself


async def test_ten_thousand_waiters_take_nothing_from_other_calls(tmp_path, monkeypatch):
    """Not the key's rate, nor the 512 connections of nginx, nor the 1,024 files that many processes may open."""
    monkeypatch.setenv("LOOM_API_KEY", write_key(tmp_path / "keys"))
    (port,) = keepable_ports(1)
    settings = {"LOOM_PORT": str(port), "LOOM_DATA": str(tmp_path), "LOOM_ACCESS_KEYS": str(tmp_path / "keys")}
    service = Replica(name="event-store", role="event-store", port=port, environ=settings, log=tmp_path / "log")
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (1_024, limits[1]))
    service.start()
    try:
        service.await_ready()
        with running_nginx(service.url) as front:
            async with loom.Client(front) as client:
                slowest_s = await wait_and_call(client)
        files, _ = resource.prlimit(service.pid, resource.RLIMIT_NOFILE)
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)
        service.stop()

    assert slowest_s < PROMPT_S
    assert files == min(65_536, limits[1])


async def wait_and_call(client):
    """Start and end executions beside the waiters, also while they ask again. Return the longest time for that."""
    ids = []
    while len(ids) < EXECUTIONS:
        ids += [execution.id for execution in await asyncio.gather(*(client.start("w") for _ in range(100)))]
    waiting = [asyncio.create_task(client.outcome(ids[number % EXECUTIONS])) for number in range(WAITERS)]
    times = []

    async def end(number):
        await client.fail(ids[number], number)
        assert {outcome.payload for outcome in await asyncio.gather(*waiting[number::EXECUTIONS])} == {number}

    async def measure(call):
        began_at = time.monotonic()
        await call
        times.append(time.monotonic() - began_at)
        await asyncio.sleep(0.05)

    try:
        settling = asyncio.create_task(end(0))  # may take until the event store has got to all waiters
        while not settling.done():
            await measure(client.start("w"))
        await settling
        ends_at = time.monotonic() + 21  # in which each waiter asks again twice
        while time.monotonic() < ends_at:
            await measure(client.start("w"))
            await measure(end(len(times) * 37 % EXECUTIONS))
        assert [task.exception() for task in waiting if task.done() and task.exception()] == []
        return max(times)
    finally:
        for task in waiting:
            task.cancel()
        await asyncio.wait(waiting)
