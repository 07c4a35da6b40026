"""`make budgets`: 100 agents share a budget, while their workers are killed and frozen in the middle of requests."""

import sys

from tools.drills.budgets.course import run_course

if __name__ == "__main__":
    sys.exit(0 if run_course() else 1)
