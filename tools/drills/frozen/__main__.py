"""Readers end with the recorded answer, although its worker is frozen in the middle."""

from tools.drills.command import Command
from tools.drills.frozen.course import run_course

if __name__ == "__main__":
    command = Command("frozen", __doc__)
    command.add_argument("takeovers", nargs="?", type=int, default=100, help="number of answers to interrupt")
    command.run(run_course)
