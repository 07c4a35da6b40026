"""A batch with bad items outlasts an outage, a kill and a deploy beside orders. Its rerun repeats no good item."""

from tools.drills.batch.course import run_course
from tools.drills.command import Command

if __name__ == "__main__":
    command = Command("batch", __doc__)
    command.add_argument("items", nargs="?", type=int, default=20_000, help="items of the batch")
    command.add_argument("--part", type=int, default=1_000, help="items of each part")
    command.run(run_course)
