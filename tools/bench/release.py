"""Three plain steps on today's code and on the last release, side by side. The results are only printed.

The release runs twice, with today's requirements. Its second copy is the control: that ratio would be 1 without noise.
All three stay up, each with its own servers, and take turns.

Postgres counts the statements. Calls that run at the same time share a statement, so a change that breaks up their
batches shows here, although it adds no function call.
"""

from __future__ import annotations

import argparse
import os
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import cycle, islice
from pathlib import Path
from statistics import median
from unittest.mock import patch

from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import DURABLE
from tools.bench.document import describe_run, format_range, format_table, wait_until_quiet
from tools.bench.last_release import VERSION, extracted_release
from tools.bench.peers.ratios import FORMS
from tools.bench.peers.systems import SYSTEMS
from tools.bench.peers.tables import NAMES
from tools.bench.peers.turn import WARM_IN_FLIGHT, Measured, Turn, run_turn
from tools.bench.queries import read_number

ORDERS = (
    ("today", "release", "control"),
    ("release", "control", "today"),
    ("control", "today", "release"),
    ("control", "release", "today"),
    ("today", "control", "release"),
    ("release", "today", "control"),
)
"""The turns of successive rounds. In six rounds, each version has each place twice."""

INTRODUCTION = """The table divides the results of each round by those of {0}. The control is {0}, too.
A difference that the control also shows is noise. Statements and appends are counted for each workflow."""

HEADS = ("system", "code", "workflows/s", "least to most", "CPU time", "least to most", "statements", "appends")
COUNT = "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE query ~ '{}' AND query !~ 'pg_stat_statements'"
OF_APPENDS = r"\.append_v\d"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sample:
    """A measurement, with its statements for each workflow: all of them, and those that append."""

    measured: Measured
    statements: float
    appends: float


def main(options: argparse.Namespace) -> None:
    """Measure both forms of Loom, and print the table."""
    wait_until_quiet()
    rows = []
    with extracted_release() as release:
        for form in FORMS:
            with ExitStack() as opened:
                trees = {"today": ROOT, "release": release, "control": release}
                versions = {name: opened.enter_context(running_version(form, tree)) for name, tree in trees.items()}
                rows += [[NAMES[form], *row] for row in compare(versions, options.rounds, options.seconds)]
    print(f"{INTRODUCTION.format(VERSION)}\n\n{format_table(HEADS, rows)}\n\n{describe_run()}")


def compare(versions: Mapping[str, Callable[[float], Sample]], rounds: int, seconds: float) -> list[list[str]]:
    """Return the row of today's code and that of the control."""
    samples = [{name: versions[name](seconds) for name in order} for order in islice(cycle(ORDERS), rounds)]
    rows = []
    for name in ("today", "control"):
        pairs = [(each[name].measured, each["release"].measured) for each in samples]
        rates = [own.rate / released.rate for own, released in pairs]
        costs = [sum(own.cpu_ms.values()) / sum(released.cpu_ms.values()) for own, released in pairs]
        statements = median(each[name].statements for each in samples)
        appends = median(each[name].appends for each in samples)
        rows.append([name, *_summarise(rates), *_summarise(costs), f"{statements:.2f}", f"{appends:.2f}"])
    return rows


@contextmanager
def running_version(form: str, tree: Path) -> Iterator[Callable[[float], Sample]]:
    """Run the services and programs with the packages of this tree. Yield a function that measures for some seconds."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-release-")))
        with (
            patch.dict(os.environ, PYTHONPATH=os.pathsep.join(map(str, tree.glob("s*/*/src")))),
            patch.dict(DURABLE, shared_preload_libraries="pg_stat_statements"),
        ):
            system = opened.enter_context(SYSTEMS[form](folder, WARM_IN_FLIGHT))
            turn = opened.enter_context(run_turn(system, 1, folder))
        turn.warm_up(["three"])
        assert system.database is not None
        yield partial(_take_sample, turn, system.database)


def _take_sample(turn: Turn, url: str, seconds: float) -> Sample:
    read_number(
        url, "SELECT count(pg_stat_statements_reset())", after="CREATE EXTENSION IF NOT EXISTS pg_stat_statements"
    )
    measured = turn.measure("three", seconds=seconds, in_flight=WARM_IN_FLIGHT)
    statements = read_number(url, COUNT.format(""))
    appends = read_number(url, COUNT.format(OF_APPENDS))
    workflows = len(measured.marks)
    return Sample(measured=measured, statements=statements / workflows, appends=appends / workflows)


def _summarise(ratios: Sequence[float]) -> tuple[str, str]:
    return f"{median(ratios):.2f}", format_range(ratios, "{:.2f}".format)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure plain steps beside a release.")
    parser.add_argument("--rounds", type=int, default=6, help="rounds (default: 6)")
    parser.add_argument("--seconds", type=float, default=2, help="seconds of each measurement (default: 2)")
    main(parser.parse_args())
