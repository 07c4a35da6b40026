"""`make bench-starts`: one request that starts a workflow and waits for it, beside the SDK's start and result.

`loom dev` runs on a durable Postgres, with a worker in another process. One workflow runs at a time, and both ways take
turns, so that a noisy machine affects both alike. Both use aiohttp with an open connection.
"""

from __future__ import annotations

import asyncio
import statistics
import sys
import tempfile
import time
from argparse import ArgumentParser
from pathlib import Path

import aiohttp

import loom
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.postgres import DURABLE, running_postgres

RATIO_MAX = 1.2
WARM = 30

PROGRAM = """
import loom

@loom.step
async def greet(name: str) -> str:
    return f"Hello, {name}!"

@loom.workflow
async def hello(ctx: loom.Context, name: str) -> str:
    return await greet(name)
"""


async def measure(url: str, starts: int) -> dict[str, list[float]]:
    """Return the seconds of each start, by way."""
    async with loom.Client(url) as client, aiohttp.ClientSession(url) as http:

        async def with_sdk() -> object:
            return await (await client.start("hello", "Ada")).result()

        async def with_wait() -> object:
            async with http.post("/v1/namespaces/default/workflows/hello?wait=60s", json=["Ada"]) as response:
                return (await response.json())["result"]

        ways = [("SDK: start and result", with_sdk), ("POST with wait", with_wait)]
        took: dict[str, list[float]] = {name: [] for name, _ in ways}
        for number in range(WARM + starts):
            for name, start in ways if number % 2 else reversed(ways):
                began_at = time.perf_counter()
                result = await start()
                took[name].append(time.perf_counter() - began_at)
                assert result == "Hello, Ada!", result
    return {name: seconds[WARM:] for name, seconds in took.items()}


def main() -> int:
    """Print the times and the ratio of their medians. Return 1 if that is more than RATIO_MAX."""
    parser = ArgumentParser(description="Compare a start with `wait` and the SDK's start and result.")
    parser.add_argument("--starts", type=int, default=1000, help="starts in each way (default: 1000)")
    starts = parser.parse_args().starts
    with tempfile.TemporaryDirectory() as folder, running_postgres(DURABLE) as postgres:
        Path(folder, "hello.py").write_text(PROGRAM)
        words = ("hello.py", "--port", "0", "--postgres", postgres.database_url("postgres"))
        with loom_dev(Path(folder), *words) as (process, announced):
            took = asyncio.run(measure(announced["url"], starts))
            process.terminate()
            process.wait()
    print(f"{'':24}{'starts':>7}{'p50 ms':>9}{'p90 ms':>9}")
    for name, seconds in took.items():
        cuts = statistics.quantiles(seconds, n=10)
        print(f"{name:24}{len(seconds):7}{cuts[4] * 1000:9.1f}{cuts[8] * 1000:9.1f}")
    sdk, rest = map(statistics.median, took.values())
    print(f"ratio {rest / sdk:.2f}, at most {RATIO_MAX}")
    return int(rest / sdk > RATIO_MAX)


if __name__ == "__main__":
    sys.exit(main())
