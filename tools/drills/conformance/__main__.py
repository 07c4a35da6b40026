"""Run all cases against every implementation and every mutant. Exits with 1 on any failure."""

from __future__ import annotations

import asyncio
import logging
import sys
import tempfile
from pathlib import Path

from loom_conformance import Outcome, Report, run
from tests.fixtures.mutants.contract import MUTANTS, Mutant
from tests.fixtures.stores import STORES
from tools.drills.conformance.mutant_runs import find_killer


async def run_store(name: str, folder: Path) -> Report:
    """Run all cases against one implementation. A failed case is printed at once, with its reason."""
    async with STORES[name](folder) as subject:
        return await run(subject, on_outcome=_print_failure(name))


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


async def main() -> int:
    """Run implementations, then mutants. Print a summary line."""
    with tempfile.TemporaryDirectory() as folder:
        reports = []
        for name in STORES:
            (place := Path(folder) / name).mkdir()
            reports.append(await run_store(name, place))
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
    sys.exit(asyncio.run(main()))
