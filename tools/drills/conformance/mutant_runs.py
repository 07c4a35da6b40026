"""Runs the conformance cases against mutants."""

from __future__ import annotations

from loom.clock import ManualClock
from loom_conformance import Case, Subject, list_cases, run_case
from tests.fixtures.mutants.contract import Mutant
from tests.fixtures.stores import LIMITS, make_outbox_reader

CASES = {case.id: case for case in list_cases()}


async def find_killer(mutant: Mutant) -> str | None:
    """Return the id of a case that fails on the mutant. Tries the one it names first. None: the mutant survives."""
    named = CASES[mutant.case]
    for case in (named, *(case for case in CASES.values() if case is not named)):
        if await fails_case(mutant, case):
            return case.id
    return None


async def fails_case(mutant: Mutant, case: Case) -> bool:
    """Return whether the case fails on a store with this fault."""
    clock = ManualClock()
    store = mutant.store(clock, limits=LIMITS)
    subject = Subject(
        name=mutant.name,
        store=store,
        clock=clock,
        hook=store,
        timers=mutant.timers(clock),
        traced=True,
        read_hints=make_outbox_reader(store),
    )
    with mutant.swap():
        outcome = await run_case(case, subject)
    return outcome.reachable and not outcome.passed
