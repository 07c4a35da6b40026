"""Run all cases against every implementation and every mutant. Exits with 1 on any failure."""

from __future__ import annotations

import asyncio
import logging
import sys
import tempfile
from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path

from loom.kernel.calls import ReadStore
from loom_conformance import Case, Outcome, Report, list_cases, run_cases
from tests.conformance.samples import SAMPLE
from tests.fixtures.mutants.contract import MUTANTS, Mutant
from tests.fixtures.stores import STORES
from tools.drills.conformance.mutant_runs import find_killer


async def run_store(name: str, folder: Path, cases: Sequence[Case]) -> Report:
    """Run the cases against one implementation. A failed case is printed at once, with its reason."""
    async with STORES[name](folder) as subject:
        info = await subject.store.ask(ReadStore())
        outcomes = await run_cases(cases, subject, _print_failure(name))
        return Report(subject=subject.name, port_version=info.port_version, outcomes=outcomes)


def _print_failure(store: str):
    def print_outcome(outcome: Outcome) -> None:
        if not outcome.passed:
            state = "failed" if outcome.reachable else "not reachable"
            print(f"{store}: {outcome.case.id} {state}\n  {outcome.case.title}\n  {outcome.why}")

    return print_outcome


async def kill(mutant: Mutant) -> bool:
    """Print the case that noticed the mutant. Returns False if none did, or not the one that it names."""
    killer = await find_killer(mutant)
    print(f"mutant {mutant.name}: {'survived' if killer is None else f'killed by {killer}'}", end="")
    print("" if killer == mutant.case else f", but {mutant.case} must detect it")
    return killer == mutant.case


async def main(cases: Sequence[Case]) -> int:
    """Run implementations, then mutants. Print a summary line."""
    with tempfile.TemporaryDirectory() as folder:
        reports = []
        for name in STORES:
            (place := Path(folder) / name).mkdir()
            reports.append(await run_store(name, place, cases))
    killed = [await kill(mutant) for mutant in MUTANTS]
    print(f"port version {reports[0].port_version}")
    print(" · ".join([*(report.line for report in reports), f"mutants {sum(killed)}/{len(killed)} killed"]))
    return 0 if all(killed) and all(map(is_whole, reports)) and is_even(reports) else 1


def is_whole(report: Report) -> bool:
    """Return whether every case passed."""
    return len(report.passed) == len(report.outcomes)


def is_even(reports: list[Report]) -> bool:
    """Return whether each implementation ran at least as many cases as the memory store, which comes first."""
    return all(len(report.outcomes) >= len(reports[0].outcomes) for report in reports)


if __name__ == "__main__":
    logging.disable(logging.WARNING)  # the services would report every queue of the cases, which no worker polls
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--short", action="store_true", help="run only some cases of each suite on the stores")
    sys.exit(asyncio.run(main(SAMPLE if parser.parse_args().short else list_cases())))
