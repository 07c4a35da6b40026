from __future__ import annotations

import pytest

from tools.drills.failover import histories
from tools.drills.failover.course import Way, run


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("way", ["directly", "through pgbouncer"])
async def test_grants_from_before_a_failover_are_refused(way: Way) -> None:
    """I60: an asynchronous failover can set tokens back. The epoch in every guard prevents harm (H23)."""
    claims = await run(way)

    assert [str(claim) for claim in claims if not claim.holds] == []
    assert len(claims) == 9


@pytest.mark.exhaustive
@pytest.mark.parametrize(("first", "second"), [("restore", "promotion"), ("promotion", "upgrade")])
async def test_grants_from_before_two_changes_of_history_are_refused(first, second) -> None:
    """H23: the second change must raise the epoch, whatever the first has done to it."""
    outcomes = await histories.run(first, second)

    *sound, control = outcomes
    assert [outcome for outcome in sound if not outcome.holds] == []
    assert control.way is histories.Way.CONTROL
    assert control.accepted > 0
