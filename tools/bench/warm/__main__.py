"""The cost of a wake and of a child at ten times the size, and a worker's memory with many parked executions.

Store, worker and sweeps run in this process on virtual time, so the CPU time is that of all of them. The two sizes take
turns, and the fastest round of each counts. Exits with code 1 if a cost grows or the cache exceeds a bound.
"""

from __future__ import annotations

import argparse
import asyncio
import gc
import sys
import time
from functools import partial
from typing import Any

from loom.testing import Loom, run_virtually
from loom.worker.registry import Workflow
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.warm import Warm
from tools.bench.warm.workflows import FAN_OUTS, conversation, nap

GROWTH_MAX = 1.5
WAVE = 100  # executions that are started together


async def run_once(workflow: Workflow[..., Any], size: int, **options: Any) -> int:
    """Run a workflow with so many wakes or children, which end one by one. Return the bytes of its log."""
    async with Loom() as env:
        env.work(workflow, nap, **options)
        arguments = () if workflow is conversation else (list(range(1, size + 1)),)
        execution = await env.client.start(workflow.options(id="it"), *arguments)
        for text in ["hello"] * size + ["bye"] if workflow is conversation else ():
            await env.until("it", "parked")
            await execution.send("say", text)
        await execution.result()
        return (await env.client.get("it")).log_bytes


def compare_sizes(name: str, workflow: Workflow[..., Any], size: int, rounds: int, **options: Any) -> float:
    """Print a row of the table, and return the larger of its two ratios."""
    ms: dict[int, list[float]] = {size: [], 10 * size: []}
    log_bytes = {}
    for count in [*ms] * rounds:
        began = time.process_time()
        log_bytes[count] = run_virtually(partial(run_once, workflow, count, **options)) / count
        ms[count].append((time.process_time() - began) * 1000 / count)
    (small, large), (few, many) = map(min, ms.values()), log_bytes.values()
    print(
        f"| {name} | {size}, {10 * size} | {small:.1f}, {large:.1f} | {large / small:.2f} "
        f"| {few:.0f}, {many:.0f} | {many / few:.2f} |",
        flush=True,
    )
    return max(large / small, many / few)


async def park_many(count: int) -> bool:
    """Park so many executions on one worker that wants to keep each. Return whether it stays within its bounds."""
    limits = Warm(events_min=0, age_ms=None)
    async with Loom() as env:
        worker = env.work(conversation, warm=limits, concurrency=WAVE)
        for first in range(0, count, WAVE):
            ids = [f"c{number}" for number in range(first, min(first + WAVE, count))]
            await asyncio.gather(*(env.client.start(conversation.options(id=id)) for id in ids))
            await env.until(ids[-1], "parked")
        await asyncio.sleep(1)
        gc.collect()
        alive = sum(isinstance(each, WorkflowInstance) for each in gc.get_objects())
        print(f"\n{count} parked executions: {alive} workflows in memory, at most {limits.executions_max}")
        return alive <= limits.executions_max and worker.cache.bytes <= limits.bytes_max


def main() -> int:
    """Print the measurements as Markdown."""
    parser = argparse.ArgumentParser(prog="make bench NAME=warm", description=__doc__)
    parser.add_argument("--wakes", type=int, default=100, help="the smaller number of wakes")
    parser.add_argument("--children", type=int, default=50, help="the smaller number of children")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--parked", type=int, default=100_000, help="executions for the bound of the cache")
    args = parser.parse_args()
    print("| workflow | wakes or children | CPU ms for each | ratio | log bytes for each | ratio |")
    print("|---|---:|---:|---:|---:|---:|")
    ratios = [compare_sizes("conversation", conversation, args.wakes, args.rounds)]
    ratios += [compare_sizes(each.name, each, args.children, args.rounds) for each in FAN_OUTS]
    compare_sizes("conversation, `warm=None`", conversation, args.wakes // 4, 1, warm=None)
    compare_sizes("asyncio_gather, `warm=None`", FAN_OUTS[0], args.children // 2, 1, warm=None)
    is_bounded = run_virtually(partial(park_many, args.parked))
    return 0 if is_bounded and max(ratios) <= GROWTH_MAX else 1


if __name__ == "__main__":
    sys.exit(main())
