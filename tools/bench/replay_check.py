"""`make bench-replay`: the time that `loom replay` takes for open executions, beside the time that it took to run them.

`loom dev` runs on a durable Postgres, with a worker in another process. Each execution parks with 20 events. The time
of the replay check includes the start of its processes. Afterwards no head may have changed.
"""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import tempfile
import time
from argparse import ArgumentParser
from pathlib import Path

import loom
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom_cli.commands.list import iterate_heads
from tests.fixtures.cli.processes import LOOM, environ, loom_dev
from tests.fixtures.postgres import DURABLE, running_postgres

EVENTS = 20
STARTERS = 32

PROGRAM = """
import loom

@loom.step
async def price(item: int) -> dict:
    return {"item": item, "cents": 100 * item}

@loom.workflow
async def order(ctx: loom.Context, number: int) -> int:
    lines = [await price(item) for item in range(9)]
    await ctx.receive("paid")
    return sum(line["cents"] for line in lines)
"""


async def run_executions(url: str, executions: int) -> float:
    """Return the seconds until all executions have parked."""
    async with loom.Client(url) as client:

        async def start(first: int) -> None:
            for number in range(first, executions, STARTERS):
                await client.start("order", number)

        began_at = time.perf_counter()
        await asyncio.gather(*map(start, range(STARTERS)))
        count = c.CountExecutions(namespace=client.namespace)
        while any(map((await client.store.ask(count)).counts.get, ("pending", "running", "runnable"))):  # noqa: ASYNC110
            await asyncio.sleep(0.2)
        return time.perf_counter() - began_at


async def read_heads(url: str) -> list[Head]:
    """Return all heads."""
    async with loom.Client(url) as client:
        return [head async for head, _ in iterate_heads(client.store, client.namespace, None)]


def main() -> int:
    """Print both times. Return 1 unless the replay check was faster, found that all fit, and changed nothing."""
    parser = ArgumentParser(description="Compare `loom replay` with running the executions that it checks.")
    parser.add_argument("--executions", type=int, default=10_000, help="open executions (default: 10000)")
    executions = parser.parse_args().executions
    with tempfile.TemporaryDirectory() as folder, running_postgres(DURABLE) as postgres:
        Path(folder, "orders.py").write_text(PROGRAM)
        words = ("orders.py", "--port", "0", "--postgres", postgres.database_url("postgres"))
        with loom_dev(Path(folder), *words) as (process, announced):
            url = announced["url"]
            ran_s, before = asyncio.run(run_executions(url, executions)), asyncio.run(read_heads(url))
            began_at, command = time.perf_counter(), [*LOOM, "replay", "orders.py", "--json", "--url", url]
            report = subprocess.run(command, cwd=folder, env=environ(), stdout=subprocess.PIPE, check=True).stdout
            replayed_s, after = time.perf_counter() - began_at, asyncio.run(read_heads(url))
            process.terminate()
            process.wait()
    assert {head.last_seq for head in before} == {EVENTS}, "the executions hadn't parked as planned"
    fits = json.loads(report)["counts"]["fits"]
    print(f"ran {executions:,} executions of {EVENTS} events in {ran_s:.1f} s")
    print(
        f"replayed them in {replayed_s:.1f} s: {fits:,} fit, and the heads are {'' if before == after else 'not '}equal"
    )
    print(f"ratio {replayed_s / ran_s:.2f}, at most 1")
    return int(replayed_s >= ran_s or fits != executions or before != after)


if __name__ == "__main__":
    sys.exit(main())
