"""Harmful executions run among fifty healthy ones on one worker, and then again without a quarantine."""

from tools.drills.command import Command
from tools.drills.neighbours.course import run_course

if __name__ == "__main__":
    Command("neighbours", __doc__).run(run_course)
