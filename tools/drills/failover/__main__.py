"""Print the results of a failover, and of every order of two of restore, promotion and upgrade."""

from __future__ import annotations

import asyncio
import logging
import sys
from itertools import product
from typing import get_args

from tools.drills.failover import course, histories


def show_failover(way: course.Way) -> int:
    """Print the claims about one failover, and return how many are broken."""
    claims = asyncio.run(course.run(way))
    print(f"a failover, connected {way}", *claims, sep="\n  ")
    return sum(not claim.holds for claim in claims)


def show_order(first: histories.Change, second: histories.Change) -> list[histories.Outcome]:
    """Print and return the outcomes of two changes in a row."""
    outcomes = asyncio.run(histories.run(first, second))
    print(f"{first}, then {second}")
    for outcome in outcomes:
        verdict = "holds" if outcome.holds else "fails" if outcome.way is histories.Way.CONTROL else "BROKEN"
        epochs = " → ".join(map(str, outcome.epochs))
        refused = f"{outcome.late_writes - outcome.accepted} of {outcome.late_writes} late writes refused"
        print(f"  {verdict:6}  {outcome.way:36} epochs {epochs:10} {refused}", flush=True)
    return outcomes


def main() -> int:
    """Return 1 if a line is broken, or if the negative control accepts no late write."""
    logging.disable(logging.WARNING)  # each raise of the epoch is logged
    broken = sum(map(show_failover, get_args(course.Way)))
    outcomes = [one for order in product(get_args(histories.Change), repeat=2) for one in show_order(*order)]
    controls = [outcome for outcome in outcomes if outcome.way is histories.Way.CONTROL]
    broken += sum(not outcome.holds for outcome in outcomes if outcome.way is not histories.Way.CONTROL)
    detected = sum(outcome.accepted > 0 for outcome in controls)
    print(f"broken {broken} · the negative control accepted late writes in {detected} of {len(controls)} orders")
    return 1 if broken or not detected else 0


if __name__ == "__main__":
    sys.exit(main())
