"""Each step with a transaction leaves one row, although workers are killed and frozen around the commit."""

from tools.drills.command import Command
from tools.drills.receipts.course import run_course

if __name__ == "__main__":
    command = Command("receipts", __doc__)
    command.add_argument("steps", nargs="?", type=int, default=1000, help="number of steps; 252 have every fault")
    command.run(run_course)
