"""Limits, weights and a rate hold with real workers, which are killed and frozen."""

from tools.drills.command import Command
from tools.drills.limits.course import run_course

if __name__ == "__main__":
    command = Command("limits", __doc__)
    command.add_argument("size", nargs="?", type=float, default=1, help="scale of faults and load; 0.2 is shorter")
    command.run(run_course)
