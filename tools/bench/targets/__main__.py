"""`make bench`: the event store without workers, beside pgbench on the same durable Postgres.

Calls over REST go to one process of the service, with access control and sampled traces. The others go to a store in
this process. Unless its name says otherwise, a measurement makes 64 calls at a time. A *shared append* shares its
statement with those that wait at the same time, and a *single* one doesn't. Appends *in batches* travel as those of a
busy worker do, 32 in each request. All take turns, so that a noisy machine affects them alike.

The exit code is 1 if a ratio is below half of its floor. `--short` takes a minute, and only measures a few ratios.
"""

from __future__ import annotations

import argparse
import asyncio
import gc
import sys
from collections.abc import Sequence
from contextlib import AsyncExitStack

import uvloop

from loom_cli.__main__ import GC_THRESHOLDS
from tests.fixtures.postgres import DURABLE, running_postgres
from tools.bench.targets.appends import append_at_once, append_too_often
from tools.bench.targets.fences import acquire_parks, resume_parks, run_executions
from tools.bench.targets.floors import TARGETS, list_failures
from tools.bench.targets.logs import use_long_log
from tools.bench.targets.measurements import Bench, Experiment
from tools.bench.targets.pgbench import insert_rows
from tools.bench.targets.report import format_calls, format_targets
from tools.bench.targets.rest import call_over_rest
from tools.bench.targets.sustained import fill_empty_store

SETTINGS = {**DURABLE, "max_connections": "500"}
SHORT = (insert_rows, call_over_rest, append_at_once, resume_parks)
SHORT_S = 0.7
FULL = (*SHORT, acquire_parks, run_executions, append_too_often, use_long_log, fill_empty_store)
FULL_S = 2


async def measure(bench: Bench, experiments: Sequence[Experiment], rounds: int) -> None:
    """Run a round of each experiment in turn."""
    async with AsyncExitStack() as opened:
        prepared = [await opened.enter_async_context(experiment(bench)) for experiment in experiments]
        for number in range(rounds + 1):
            print(f"round {number} of {rounds}" if number else "warming up", file=sys.stderr)
            for run_round in prepared:
                await run_round()
            if number == 0:
                bench.series.clear()
                gc.freeze()  # as a service does after its start


def main(options: argparse.Namespace) -> str | None:
    """Measure, and print the tables. Return an error if a ratio is far below its floor."""
    gc.set_threshold(*GC_THRESHOLDS)  # the stores in this process run as in a service
    with running_postgres(SETTINGS) as server:
        seconds = options.seconds or (SHORT_S if options.short else FULL_S)
        bench = Bench(server=server, seconds=seconds, callers=(64,) if options.short else (1, 64, 256))
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            runner.run(measure(bench, SHORT if options.short else FULL, options.rounds))
    targets = [target for target in TARGETS if target.in_short or not options.short]
    print(format_calls(bench.series), format_targets(targets, bench.series), sep="\n\n")
    slow = list_failures(targets, bench.series)
    return f"too slow, below half of the floor: {', '.join(slow)}" if slow else None


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure the event store beside pgbench.")
    parser.add_argument("--short", action="store_true", help="measure only a few ratios")
    parser.add_argument("--rounds", type=int, default=5, help="rounds (default: 5)")
    parser.add_argument("--seconds", type=float, help=f"seconds of each measurement (default: {FULL_S})")
    sys.exit(main(parser.parse_args()))
