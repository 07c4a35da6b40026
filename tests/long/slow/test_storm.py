from __future__ import annotations

import pytest

from tools.drills.storm.course import storm
from tools.drills.storm.forms import CONTROL, SHORT

pytestmark = pytest.mark.exhaustive  # a release runs both storms in the drill `storm`


@pytest.mark.parametrize("seed", [5])
def test_short_storm_loses_nothing_and_every_parent_finishes_once(seed: int) -> None:
    """I20, I42, I60: the full stack in the short form of `make drill NAME=storm`, with leases of two seconds."""
    aftermath = storm(SHORT, seed, say=print)

    assert aftermath.violations == []
    assert aftermath.missing == ()
    assert aftermath.finished == aftermath.parents >= SHORT.quorum.parents
    assert aftermath.slots.holds, aftermath.slots


def test_a_storm_detects_a_store_without_its_grant_check() -> None:
    """Negative control for storms: the checker finds writes of owners after a takeover."""
    aftermath = storm(CONTROL, 5, broken=True, say=print)

    assert "tokens of writes" in {violation.check for violation in aftermath.violations}
