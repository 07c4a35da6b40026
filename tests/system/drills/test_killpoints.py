"""Every write of a workflow as the last thing that its worker did."""

from __future__ import annotations

from pathlib import Path

from tools.drills.killpoints.course import run_course


def test_a_workflow_ends_once_wherever_its_worker_is_killed(tmp_path: Path) -> None:
    """I53: the one effect whose result wasn't recorded may be repeated, and no other."""
    points = run_course(tmp_path)

    assert len(points) >= 12
    assert [str(point) for point in points if point.faults] == []
    assert 0 < sum(bool(point.repeated) for point in points) < len(points)
