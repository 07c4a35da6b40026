"""The short form of `make drill NAME=neighbours`, and the test of its check."""

from collections import Counter
from pathlib import Path

import pytest

from tools.drills.neighbours.course import run
from tools.drills.neighbours.verdict import End, Evidence

NAMED = End("blocked", "killer is blocked: the step die ended its process")


def test_executions_beside_one_that_kills_its_worker_complete(tmp_path: Path):
    """I27: each healthy step runs at most three times, and the harmful execution is blocked with the reason."""
    evidence = run(tmp_path, healthy=4, parents=1, culprits=("killer",), seconds=150, alone=True)

    assert evidence.list_harms() == []


@pytest.mark.parametrize(
    ("ends", "runs", "holds"),
    [
        ({"killer": NAMED, "healthy": End("completed")}, 3, True),
        ({"killer": NAMED, "healthy": End("blocked")}, 1, False),
        ({"killer": NAMED, "healthy": End("completed")}, 4, False),
        ({"killer": End("blocked", "killer is blocked"), "healthy": End("completed")}, 1, False),
        ({"killer": End("runnable", "the step die ended its process"), "healthy": End("completed")}, 1, False),
    ],
    ids=["all is well", "a neighbour is blocked", "a step runs too often", "unnamed", "not found out"],
)
def test_the_check_of_make_neighbours_detects_every_harm(ends: dict[str, End], runs: int, holds: bool):
    """Negative control for executions beside a harmful one."""
    found = Evidence(ends=ends, runs=Counter(healthy=runs), culprits={"killer": "the step die ended its process"})

    assert (found.list_harms() == []) is holds
