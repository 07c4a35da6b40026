"""Three plain steps on today's code and on a release, side by side. A quiet run writes into docs/benchmarks.md.

Both versions stay up, each with its own servers, and take turns. The release comes from the repository's history, and
runs with today's requirements.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median
from unittest.mock import patch

from tests.fixtures.paths import ROOT
from tools.bench.document import BENCHMARKS, describe_run, format_table, wait_until_quiet
from tools.bench.peers.ratios import FORMS
from tools.bench.peers.systems import SYSTEMS
from tools.bench.peers.tables import NAMES
from tools.bench.peers.turn import WARM_IN_FLIGHT, Turn, run_turn
from tools.generate.sections import write_sections

VERSION, COMMIT = "0.5.0", "7f458fe6"
INTRODUCTION = f"""## Beside release {VERSION}

`make bench NAME=release` lets both versions take turns at workflows of three steps. The table divides today's results
by those of {VERSION}."""


def main(options: argparse.Namespace) -> None:
    """Measure both forms of Loom, and print the section."""
    writes = wait_until_quiet()
    with tempfile.TemporaryDirectory(prefix="loom-release-") as release:
        archive = subprocess.check_output(["git", "archive", COMMIT, "shared", "services"], cwd=ROOT)
        subprocess.run(["tar", "-x", "-C", release], input=archive, check=True)
        rows = [compare(form, Path(release), options) for form in FORMS]
    table = format_table(("system", "workflows/s", "least to most", "CPU time", "least to most"), rows)
    print(section := f"{INTRODUCTION}\n\n{table}\n\n{describe_run()}")
    if writes:
        write_sections({"release": section}, BENCHMARKS)


def compare(form: str, release: Path, options: argparse.Namespace) -> list[str]:
    """Return the row of one form. The version that begins a round alternates."""
    rates, costs = [], []
    with running_version(form, ROOT) as today, running_version(form, release) as released:
        for number in range(options.rounds):
            order = -1 if number % 2 else 1
            turns = (today, released)[::order]
            found = [turn.measure("three", seconds=options.seconds, in_flight=WARM_IN_FLIGHT) for turn in turns]
            new, old = found[::order]
            rates.append(new.rate / old.rate)
            costs.append(sum(new.cpu_ms.values()) / sum(old.cpu_ms.values()))
    return [NAMES[form], *_summarise(rates), *_summarise(costs)]


@contextmanager
def running_version(form: str, tree: Path) -> Iterator[Turn]:
    """Run the services and programs with the packages of this tree, and warm them up."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-release-")))
        with patch.dict(os.environ, PYTHONPATH=os.pathsep.join(map(str, tree.glob("s*/*/src")))):
            system = opened.enter_context(SYSTEMS[form](folder, WARM_IN_FLIGHT))
            turn = opened.enter_context(run_turn(system, 1, folder))
        turn.warm_up(["three"])
        yield turn


def _summarise(ratios: Sequence[float]) -> tuple[str, str]:
    return f"{median(ratios):.2f}", f"{min(ratios):.2f} to {max(ratios):.2f}"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=f"Measure plain steps beside release {VERSION}.")
    parser.add_argument("--rounds", type=int, default=6, help="rounds (default: 6)")
    parser.add_argument("--seconds", type=float, default=2, help="seconds of each measurement (default: 2)")
    main(parser.parse_args())
