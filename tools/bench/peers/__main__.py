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
from tools.bench.peers.databases import DATABASES, LOCAL
from tools.bench.peers.document import format_sections, keep
from tools.bench.peers.machine import describe_run
from tools.bench.peers.network import NoNamespace, leave_network
from tools.bench.peers.protocol import POINTS
from tools.bench.peers.results import Results
from tools.bench.peers.rounds import Plan, Rounds
from tools.bench.peers.systems import SYSTEMS, install_systems


def main(options: argparse.Namespace) -> int:
    """Start the systems, measure them and print the results. Return 1 if a system has failed.

    The page keeps the results of a quiet run of all systems, shapes and databases. It gets them after each round, so
    that an interrupted run isn't lost.
    """
    install_systems(options.only)
    leave_network()
    choices = ((options.only, SYSTEMS), (options.shapes, POINTS), (options.databases, DATABASES))
    writes = all(set(chosen) == set(known) for chosen, known in choices) and wait_until_quiet()
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-peers-")))
        results = Results(facts=describe_run(folder, sys.argv[1:]))
        opened.callback(print_results, results)
        failures = [
            measure_on(name, options, folder, results, writes) for name in DATABASES if name in options.databases
        ]
    return 1 if any(failures) else 0


def measure_on(name: str, options: argparse.Namespace, folder: Path, results: Results, writes: bool) -> int:
    """Run all rounds on one database, and return the number of failures."""
    database = DATABASES[name]
    plan = Plan(
        shapes=[shape for shape in options.shapes if shape in database.shapes],
        workers=options.workers,
        seconds=options.seconds,
        in_flight=options.in_flight,
        long_rounds=options.long_rounds or options.rounds,
        once=options.once,
    )
    systems = [system for system in options.only if system in database.systems]
    if not systems or not plan.shapes:
        return 0
    print(f"database: {name}", file=sys.stderr)
    own = results if name == LOCAL else results.elsewhere.setdefault(name, Results(facts={}))
    rounds = Rounds(plan=plan, folder=folder / name, results=own)
    with ExitStack() as opened:
        for system in systems:
            rounds.start(system, database.systems[system], opened)
        for number in range(1, options.rounds + 1):
            rounds.run_round(number)
            if writes:
                keep(results)
    return rounds.failures.total()


def print_results(results: Results) -> None:
    """Print the sections of the page."""
    print(*filter(None, format_sections(results).values()), sep="\n\n")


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
    parser.add_argument("--databases", type=_words([*DATABASES]), default=[*DATABASES], help="local, distant, sqlite")
    parser.add_argument(
        "--once", type=_words([*SYSTEMS, *POINTS]), default=[], help="systems and shapes for round 1 only"
    )
    parser.add_argument("--workers", type=_numbers, default=[1, 2], help="numbers of workers (default: 1,2)")
    parser.add_argument("--rounds", type=int, default=3, help="rounds (default: 3)")
    parser.add_argument("--long-rounds", type=int, help="rounds that have the long shapes (default: all)")
    parser.add_argument(
        "--seconds", type=float, default=2, help="seconds of a measurement (default: 2); `order` takes 3 or more"
    )
    parser.add_argument("--in-flight", type=int, default=64, help="workflows at the same time (default: 64)")
    try:
        sys.exit(main(parser.parse_args()))
    except (NoNamespace, NoPackage) as error:
        sys.exit(str(error))
