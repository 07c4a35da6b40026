"""The two ratios of `make bench` that show what the fence costs. A quiet run updates docs/choose/benchmarks.md."""

from __future__ import annotations

import argparse
import gc
from collections.abc import Mapping
from statistics import median

import uvloop

from loom_cli.__main__ import GC_THRESHOLDS
from tests.fixtures.postgres import DURABLE, running_postgres
from tools.bench.document import BENCHMARKS, describe_run, format_range, format_table, wait_until_quiet
from tools.bench.targets.__main__ import FULL_S, measure
from tools.bench.targets.fences import resume_parks, run_executions
from tools.bench.targets.measurements import Bench, Series
from tools.generate.sections import write_sections

INTRODUCTION = """## The cost of the fence

`make bench NAME=fence` makes 64 calls at a time on two event stores. One of them lacks the SQL conditions that reject
stale writes. An execution is a start, a claim, an append and an end. The table divides the rates: 1 means no cost."""

ROWS = {
    "execution": "Fenced execution / unfenced",
    "resume": "Conditional resume / unconditional",
}


def main(options: argparse.Namespace) -> None:
    """Measure, and print the section."""
    writes = wait_until_quiet()
    gc.set_threshold(*GC_THRESHOLDS)
    with running_postgres(DURABLE) as server:
        bench = Bench(server=server, seconds=FULL_S)
        uvloop.run(measure(bench, (run_executions, resume_parks), options.rounds))
    print(section := format_section(bench.series))
    if writes:
        write_sections({"fence": section}, BENCHMARKS)


def format_section(series: Mapping[str, Series]) -> str:
    """Return the section of the page."""
    rows = []
    for name, title in ROWS.items():
        pairs = zip(series[name].values, series[f"{name} without guards"].values, strict=True)
        ratios = [guarded / unguarded for guarded, unguarded in pairs]
        rows.append([title, f"{median(ratios):.2f}", format_range(ratios, "{:.2f}".format)])
    table = format_table(("ratio", "median", "least to most"), rows)
    return f"{INTRODUCTION}\n\n{table}\n\n{describe_run()}"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure the event store with and without its fence.")
    parser.add_argument("--rounds", type=int, default=5, help="rounds (default: 5)")
    main(parser.parse_args())
