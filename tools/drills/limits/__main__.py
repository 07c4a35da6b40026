"""`make limits`: limits, weights and a rate with real workers, which are killed and frozen. ARGS=0.2 is shorter."""

from __future__ import annotations

import sys

from tools.drills.limits.course import run_course

if __name__ == "__main__":
    verdicts = run_course(size=float(sys.argv[1]))
    sys.exit(0 if all(verdict.holds for verdict in verdicts) else 1)
