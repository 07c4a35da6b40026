"""The checks of `make drill NAME=again` notice each fault that the drill looks for."""

from dataclasses import replace

import pytest

from tools.drills.again.checks import Run, list_violations

FIRST = Run(status="completed", began_at=1, ended_at=2, consumed=[0, 1], handled=[0, 1])
LAST = Run(status="failed", began_at=2, ended_at=3, consumed=[2], handled=[2], unread=[3], reported=1)
FAULTS = {
    "lost": ({"consumed": [], "handled": []}, "have read or left"),
    "read twice": ({"consumed": [1, 2], "handled": [1, 2]}, "have read or left"),
    "out of order": ({"consumed": [3], "handled": [3], "unread": [2]}, "have read or left"),
    "consumed in vain": ({"consumed": [2, 3]}, "its function has got"),
    "two open runs": ({"began_at": 1}, "still open"),
    "not reported": ({"reported": 0}, "are reported"),
    "no next run": ({"status": "completed"}, "have started no other"),
}


def test_sound_runs_break_no_law():
    """A run may begin in the millisecond in which the last has ended."""
    assert list(list_violations([FIRST, LAST], 4)) == []


@pytest.mark.parametrize("fault", FAULTS)
def test_each_fault_is_found(fault):
    """Negative controls."""
    changes, text = FAULTS[fault]

    (violation,) = list_violations([FIRST, replace(LAST, **changes)], 4)

    assert text in violation
