"""`make killpoints`: kill a worker before and after each write of a workflow."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.drills.killpoints.course import run_course


def main() -> int:
    """Print a line for each point. Return 0 if the workflow always ended once, with at most one effect repeated."""
    with tempfile.TemporaryDirectory(prefix="loom-killpoints-") as folder:
        points = run_course(Path(folder))
    wrong = sum(bool(point.faults) for point in points)
    repeats = sum(bool(point.repeated) for point in points)
    print(f"points {len(points)} · with a repeated effect {repeats} · wrong {wrong}")
    return 1 if wrong or len(points) < 12 else 0


if __name__ == "__main__":
    sys.exit(main())
