"""Random scripts of calls, on the store in memory and on SQLite: the same responses, the same refusals,
the same rows.
"""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.kernel.decide import DECISIONS
from loom.kernel.model.heads import Status
from loom.stores.memory import MemoryEventStore
from tests.fixtures.agreement import (
    LIMITS,
    OF_SCHEDULES,
    SCRIPTS,
    STEPS,
    Script,
    _outcome,
    why_differs,
)

WITH_SUCCESSORS = 5  # further scripts, whose starts and messages use their ids again


COMPARED = (
    (frozenset(DECISIONS) | {c.ClaimRunnable, c.ListDue})
    - OF_SCHEDULES
    - {c.DescribeWorkflows, c.Heartbeat, c.SwitchFeature}
)
COMPARED -= {c.SetLimit, c.UnsetLimit, c.DeclareLimits, c.PauseQueue, c.ResumeQueue}  # see test_lanes.py
COMPARED -= {c.SetRollout, c.RollBack, c.UnsetRollout, c.FollowRollout}  # they read polls; see the suite `rollouts`


@pytest.mark.exhaustive(every=17, for_release=True)
@pytest.mark.parametrize("seed", range(SCRIPTS + WITH_SUCCESSORS))
async def test_sqlite_store_behaves_like_the_memory_store(seed: int, tmp_path: Path):
    """The store in memory is the oracle for random scripts of calls."""
    assert await why_differs(seed, tmp_path / "a.db") is None


@pytest.mark.exhaustive
async def test_random_scripts_reach_every_status_and_every_call(tmp_path: Path):
    """Negative control for the comparison of the stores: scripts that only met refusals would prove nothing."""
    statuses: set[Status] = set()
    answered: set[type] = set()
    for seed in range(SCRIPTS):
        clock = ManualClock()
        memory = MemoryEventStore(clock, limits=LIMITS, rng=Random(seed))
        script = Script(seed, memory)
        for _ in range(STEPS):
            call = script.next_call()
            outcome = await _outcome(memory.ask(call))
            if not isinstance(outcome, tuple):
                answered.add(type(call))
            script.learn(outcome)
            clock.advance(script.random.choice((0, 1, 100, 400)))
            statuses |= {head.status for head in memory.rows.heads.values()}

    assert statuses == set(Status)
    assert answered == COMPARED
