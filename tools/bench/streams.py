"""The cost of open streams of updates to one `loom dev` on Postgres.

Each stream watches a parked execution of its own. Then some of these get a message, a tenth as many readers watch one
step that reports words, and the server is stopped. The exit code is 1 if a reader misses anything.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from statistics import median
from typing import Any, TypeVar

import aiohttp

from loom.client.event_store import HttpEventStore
from loom_conformance import Subject
from loom_conformance.harness import Execution, Harness
from loom_conformance.waits import message
from loom_event_store.clients.updates.feed import IDLE_S
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.cpu_time import read_cpu_s
from tests.fixtures.postgres import running_postgres

AT_ONCE, WOKEN, WORDS, WORD_S = 100, 100, 100, 0.03

T = TypeVar("T")
Stream = AsyncIterator[Any]


async def read_data(http: aiohttp.ClientSession, execution: Execution) -> Stream:
    """Yield the data of each message."""
    async with http.get(f"/v1/namespaces/conformance/executions/{execution.ref.execution_id}/updates") as response:
        async for line in response.content:
            if line.startswith(b"data: "):
                yield json.loads(line.removeprefix(b"data: "))


async def make_many(count: int, make: Callable[[int], Awaitable[T]]) -> list[T]:
    """Return `count` results, of which AT_ONCE are made at a time."""
    made: list[T] = []
    for first in range(0, count, AT_ONCE):
        made += await asyncio.gather(*map(make, range(first, min(count, first + AT_ONCE))))
    return made


async def measure(server: subprocess.Popen[str], harness: Harness, http: aiohttp.ClientSession, count: int) -> None:
    """Print a line for each phase."""

    async def watch(execution: Execution) -> Stream:
        stream = read_data(http, execution)
        assert "value" in await anext(stream), "the first message is the status"
        return stream

    parked = await make_many(count, lambda _: harness.start_parked(message("say")))
    print(f"without streams: {await measure_idling(server):.0%} of a core", flush=True)
    before, began = read_memory(server), time.monotonic()
    streams = await make_many(count, lambda number: watch(parked[number]))
    print(f"opened {count:,} streams in {time.monotonic() - began:.1f} s", end=", ")
    print(f"{(read_memory(server) - before) / count / 1024:.0f} KiB each", flush=True)

    print(f"while nothing happens: {await measure_idling(server):.0%} of a core", flush=True)

    delays = [await wake(execution, stream) for execution, stream in zip(parked[:WOKEN], streams, strict=False)]
    print(f"from a message to the new status: median {median(delays):.0f} ms, longest {max(delays):.0f} ms", flush=True)

    talking = await harness.start_owned()
    readers = await make_many(count // 10, lambda _: watch(talking))
    _, *lags = await asyncio.gather(talk(talking), *map(listen, readers))
    print(f"{len(readers):,} readers of one step got all {WORDS} words: median delay {median(lags):.0f} ms", flush=True)

    began = time.monotonic()
    server.terminate()
    await asyncio.gather(*map(drain, streams))
    print(f"after SIGTERM all streams ended properly in {time.monotonic() - began:.1f} s")


async def measure_idling(server: subprocess.Popen[str]) -> float:
    """Return the share of a core that the server uses in the time in which each quiet stream reads once."""
    before = read_cpu_s(server.pid)
    await asyncio.sleep(IDLE_S)
    return (read_cpu_s(server.pid) - before) / IDLE_S


async def wake(execution: Execution, stream: Stream) -> float:
    """Return the milliseconds until the stream shows that a message has resumed the execution."""
    began = time.monotonic()
    await execution.send("say")
    assert (await anext(stream))["status"] == "running"
    return (time.monotonic() - began) * 1000


async def talk(execution: Execution) -> None:
    """Report words, each with its number and its time."""
    for number in range(WORDS):
        await execution.report("answer", number, [number, time.monotonic()])
        await asyncio.sleep(WORD_S)


async def listen(stream: Stream) -> float:
    """Return the median delay of the words in milliseconds."""
    lags = []
    for expected in range(WORDS):
        ((number, sent_at),) = (await anext(stream))["values"]
        assert number == expected
        lags.append((time.monotonic() - sent_at) * 1000)
    return median(lags)


async def drain(stream: Stream) -> None:
    """Read to the end. Raises ClientPayloadError if the connection is cut."""
    assert [data async for data in stream if "code" in data] == [], "no stream has a problem"


def read_memory(process: subprocess.Popen[str]) -> int:
    """Return the resident memory of a process in bytes."""
    return int(Path(f"/proc/{process.pid}/statm").read_text().split()[1]) * resource.getpagesize()


async def run(server: subprocess.Popen[str], url: str, count: int) -> None:
    """Measure with a connection for each stream."""
    connector, timeout = aiohttp.TCPConnector(limit=0), aiohttp.ClientTimeout(sock_read=60)
    async with HttpEventStore(url) as store, aiohttp.ClientSession(url, connector=connector, timeout=timeout) as http:
        await measure(server, Harness(Subject("streams", store), "chat"), http, count)


def main() -> int:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(
        prog="make bench NAME=streams", description="Measure what open streams of updates cost."
    )
    parser.add_argument("--streams", type=int, default=10_000, help="number of open streams (default: 10000)")
    count = parser.parse_args().streams
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with tempfile.TemporaryDirectory() as folder, running_postgres() as postgres:
        words = ("--port", "0", "--postgres", postgres.database_url("postgres"))
        with loom_dev(Path(folder), *words) as (server, announced):
            asyncio.run(run(server, announced["url"], count))
    return 0


if __name__ == "__main__":
    sys.exit(main())
