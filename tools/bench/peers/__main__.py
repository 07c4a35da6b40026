"""Workflows per second of Loom and other durable-execution systems on the same machine.

    make bench NAME=peers ARGS="--only loom,dbos --shapes three --workers 1 --rounds 3"

The systems take turns, so that a noisy machine affects all of them alike. Each step leaves a mark in a file, and the
turn fails if a mark is missing. After the downloads, everything runs in a network that has only loopback.

To see where Loom's CPU time goes, sample its Python processes with `py-spy record --gil` during a run. For Postgres,
read the shares of its functions in `pg_stat_user_functions`.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path

from tests.fixtures.conda import NoPackage
from tools.bench.document import wait_until_quiet
from tools.bench.peers.document import keep
from tools.bench.peers.machine import describe_run
from tools.bench.peers.network import NoNamespace, leave_network
from tools.bench.peers.protocol import POINTS
from tools.bench.peers.ratios import format_headline, format_ratios
from tools.bench.peers.results import Results
from tools.bench.peers.rounds import Plan, Rounds
from tools.bench.peers.systems import SYSTEMS, install_systems
from tools.bench.peers.tables import format_latencies, format_shapes


def main(options: argparse.Namespace) -> int:
    """Start the systems, measure them and print the results. Return 1 if a system has failed.

    The page keeps the results of a quiet run of all systems and shapes. It gets them after each round, so that an
    interrupted run isn't lost.
    """
    install_systems(options.only)
    leave_network()
    writes = set(options.only) == set(SYSTEMS) and set(options.shapes) == set(POINTS) and wait_until_quiet()
    plan = Plan(
        shapes=options.shapes,
        workers=options.workers,
        seconds=options.seconds,
        in_flight=options.in_flight,
        long_rounds=options.long_rounds or options.rounds,
    )
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-peers-")))
        rounds = Rounds(plan=plan, folder=folder, results=Results(facts=describe_run(folder, sys.argv[1:])))
        opened.callback(print_results, rounds.results)
        for name in options.only:
            rounds.start(name, SYSTEMS[name], opened)
        for number in range(1, options.rounds + 1):
            rounds.run_round(number)
            if writes:
                keep(rounds.results)
    return 1 if rounds.failures else 0


def print_results(results: Results) -> None:
    """Print the tables of the page."""
    tables = [*format_shapes(results).values(), format_latencies(results), format_ratios(results)]
    print(*tables, format_headline(results), sep="\n\n")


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
    parser.add_argument("--long-rounds", type=int, help="rounds that have the long shapes (default: all)")
    parser.add_argument("--seconds", type=float, default=2, help="seconds of each measurement (default: 2)")
    parser.add_argument("--in-flight", type=int, default=64, help="workflows at the same time (default: 64)")
    try:
        sys.exit(main(parser.parse_args()))
    except (NoNamespace, NoPackage) as error:
        sys.exit(str(error))
