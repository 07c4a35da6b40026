"""The shop keeps its laws with real processes, threads and Postgres, while its workers are killed."""

from tools.drills.command import Command
from tools.drills.real_shop.course import run_course

if __name__ == "__main__":
    command = Command("real-shop", __doc__)
    command.add_argument("stories", nargs="?", type=int, default=48, help="number of stories, which run side by side")
    command.add_argument("--first", type=int, default=0, help="the first seed")
    command.run(run_course)
