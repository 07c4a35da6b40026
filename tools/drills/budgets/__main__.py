"""100 agents share a budget, while their workers are killed and frozen in the middle of requests."""

from tools.drills.budgets.course import run_course
from tools.drills.command import Command

if __name__ == "__main__":
    Command("budgets", __doc__).run(run_course)
