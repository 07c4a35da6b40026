"""The lost wake-up (H41), in every interleaving of the statements on Postgres."""

from __future__ import annotations

from loom.kernel.model.hints import ExecutionParked, Hint
from tests.fixtures.postgres import Postgres
from tests.long.slow.wake_ups import Outcome, WakeUpRace, run_cluster

ALL = 10_000
FEW = 400
"""Interleavings to run with three sessions: those that differ from the first one in its last steps."""


async def run_interleavings(postgres: Postgres, race: WakeUpRace, most: int, *lost: type[Hint]) -> Outcome:
    """Run the race's interleavings on real sessions. Hints of the kinds `lost` are dropped."""
    async with run_cluster(postgres, 3 if race.message else 2, lost) as wakers:
        return await wakers.run_all(race, most)


async def test_parent_wakes_in_every_interleaving_of_its_park_and_its_childs_end(postgres: Postgres) -> None:
    """H41: every interleaving of both transactions on Postgres, statement by statement, with the locks that they hold.

    The supervisor looks after each commit.
    """
    outcome = await run_interleavings(postgres, WakeUpRace(message=False), ALL)

    assert outcome.asleep == []
    assert outcome.interleavings > 500


async def test_parent_wakes_when_park_child_end_and_message_race(postgres: Postgres) -> None:
    """H41 with a message: three transactions. Whichever answers first, the child's outcome is not lost."""
    outcome = await run_interleavings(postgres, WakeUpRace(message=True), FEW)

    assert outcome.asleep == []
    assert outcome.blocked


async def test_without_the_park_hint_some_interleaving_leaves_the_parent_asleep(postgres: Postgres) -> None:
    """Negative control for H41: the hint of the child's end is handled before the park commits."""
    outcome = await run_interleavings(postgres, WakeUpRace(message=False), ALL, ExecutionParked)

    assert outcome.asleep
