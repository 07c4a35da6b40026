"""`make bench-peers`: workflows per second of Loom and other durable-execution systems on the same machine.

    make bench-peers ARGS="--only loom,dbos --shapes three --workers 1 --rounds 3"

The systems take turns, so that a noisy machine affects all of them alike. Each step leaves a mark in a file, and the
run fails if a mark is missing.

To see where Loom's CPU time goes, sample its Python processes with `py-spy record --gil` during a run. For Postgres,
read the shares of its functions in `pg_stat_user_functions`.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from itertools import product
from pathlib import Path

from tools.bench.document import wait_until_quiet
from tools.bench.peers.document import keep
from tools.bench.peers.machine import describe_run
from tools.bench.peers.marks import SPANS, read_latencies
from tools.bench.peers.protocol import POINTS
from tools.bench.peers.results import Results
from tools.bench.peers.systems import SYSTEMS
from tools.bench.peers.tables import LONG_SHAPES, NAMES, SHAPES, format_latencies, format_shapes
from tools.bench.peers.turn import Turn, run_turn

PAUSE_MS = 150  # before a message, so that the workflow already waits for it
ONE_S = 0.1  # long enough to start one workflow, and too short for a long one to end


def main(options: argparse.Namespace) -> None:
    """Start the systems, measure them and print the results. The page keeps those of a complete, quiet run."""
    writes = set(options.only) == set(SYSTEMS) and set(options.shapes) == set(POINTS) and wait_until_quiet()
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-peers-")))
        results = Results(facts=describe_run(folder, sys.argv[1:]))
        systems = {}
        for name in options.only:
            (folder / name).mkdir()
            systems[name] = opened.enter_context(SYSTEMS[name](folder / name, options.in_flight))
        for number, workers, name in product(range(options.rounds), options.workers, systems):
            print(f"round {number + 1} of {options.rounds}: {NAMES[name]}, workers: {workers}", file=sys.stderr)
            shapes = [shape for shape in options.shapes if shape in systems[name].shapes]
            short = [shape for shape in shapes if shape not in LONG_SHAPES] or systems[name].shapes[:1]
            with run_turn(systems[name], workers, short, folder) as turn:
                measure_rates(turn, results, (name, workers), shapes, options)
                if workers == options.workers[0]:
                    measure_latencies(turn, results, name, shapes, options.seconds / 2)
                    measure_long_ones(turn, results, (name, workers), shapes)
    print(*format_shapes(results).values(), format_latencies(results), sep="\n\n")
    if writes:
        keep(results)


def measure_rates(
    turn: Turn, results: Results, of: tuple[str, int], shapes: Sequence[str], options: argparse.Namespace
) -> None:
    """Measure many workflows at a time."""
    for shape in [shape for shape in SHAPES if shape in shapes]:
        found = turn.measure(shape, seconds=options.seconds, in_flight=options.in_flight)
        results.throughput_of(*of, shape).add(found.rate, found.cpu_ms)


def measure_latencies(turn: Turn, results: Results, system: str, shapes: Sequence[str], seconds: float) -> None:
    """Measure one workflow at a time."""
    for shape in {shape for shape, _ in SPANS.values()} & set(shapes):
        found = turn.measure(shape, seconds=seconds, in_flight=1, pause_ms=PAUSE_MS)
        for span, (of, _) in SPANS.items():
            if of == shape:
                results.latency_of(system, span).took_ms.extend(read_latencies(found.marks, span))


def measure_long_ones(turn: Turn, results: Results, of: tuple[str, int], shapes: Sequence[str]) -> None:
    """Measure one long workflow of each shape."""
    for shape in [shape for shape in LONG_SHAPES if shape in shapes]:
        found = turn.measure(shape, seconds=ONE_S, in_flight=1)
        results.throughput_of(*of, shape).add(found.rate, found.cpu_ms)


def _words(of: Sequence[str]) -> Callable[[str], list[str]]:
    def parse(text: str) -> list[str]:
        words = text.split(",")
        if unknown := set(words) - set(of):
            raise argparse.ArgumentTypeError(f"unknown: {', '.join(unknown)}; choose from {', '.join(of)}")
        return words

    return parse


def _numbers(text: str) -> list[int]:
    return [int(word) for word in text.split(",")]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure Loom beside other durable-execution systems.")
    parser.add_argument("--only", type=_words([*SYSTEMS]), default=[*SYSTEMS], help="systems, such as loom,dbos")
    parser.add_argument("--shapes", type=_words([*POINTS]), default=[*POINTS], help="shapes, such as three,message")
    parser.add_argument("--workers", type=_numbers, default=[1, 2], help="numbers of workers (default: 1,2)")
    parser.add_argument("--rounds", type=int, default=3, help="rounds (default: 3)")
    parser.add_argument("--seconds", type=float, default=2, help="seconds of each measurement (default: 2)")
    parser.add_argument("--in-flight", type=int, default=64, help="workflows at the same time (default: 64)")
    main(parser.parse_args())
