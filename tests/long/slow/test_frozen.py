"""A short form of `make drill NAME=frozen`."""

from __future__ import annotations

from pathlib import Path

from tools.drills.frozen.course import run_course


def test_readers_end_with_the_recorded_answer_although_workers_freeze(tmp_path: Path) -> None:
    """I64: a frozen worker's late words are refused, and readers forget those that it said before."""
    findings = run_course(tmp_path, takeovers=5)

    assert findings.holds, findings
