"""The marks that workflows leave, from which the benchmark counts them and computes latencies."""

from __future__ import annotations

from pathlib import Path

import pytest

from tools.bench.peers.marks import MarkMissing, check_marks, read_latencies, read_marks

THREE = """\
a-1 start 7 1000000000
a-1 first 8 1010000000
a-1 first 9 1090000000
a-1 second 9 1030000000
a-1 third 9 1060000000
b-1 start 7 2000000000
"""


@pytest.fixture
def marks(tmp_path: Path) -> Path:
    """Return a file with a complete workflow, whose first step ran twice, and one of another batch."""
    path = tmp_path / "marks"
    path.write_text(THREE)
    return path


def test_complete_workflows_are_counted_once(marks: Path) -> None:
    """A step that ran again doesn't count twice, and other batches don't count."""
    check_marks(read_marks(marks, "a"), "three", 1)


def test_missing_mark_fails_the_run(marks: Path) -> None:
    """A workflow that has ended without one of its steps is detected, and so is one without any mark."""
    with pytest.raises(MarkMissing, match="1 workflows of the shape three ended, but 0 left all their marks"):
        check_marks(read_marks(marks, "b"), "three", 1)
    with pytest.raises(MarkMissing, match="2 workflows"):
        check_marks(read_marks(marks, "a"), "three", 2)


def test_latencies_count_from_the_first_run_of_a_step(marks: Path) -> None:
    """If a step runs again, its first run counts."""
    found = read_marks(marks, "a")

    assert read_latencies(found, "start to first step") == [10]
    assert read_latencies(found, "step to next step") == [20, 30]


def test_latency_of_a_parent_counts_from_its_last_child() -> None:
    """A parent can only continue after its last child."""
    children = {f"child-{number}": number / 10 for number in range(5)}

    assert read_latencies({"a-1": {**children, "parent": 0.45}}, "last child's step to parent's") == [50]
