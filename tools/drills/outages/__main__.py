"""Steps without keys have one effect each, although they finish while Postgres is stopped."""

from tools.drills.command import Command
from tools.drills.outages.course import run_course

if __name__ == "__main__":
    command = Command("outages", __doc__)
    command.add_argument("seconds", nargs="*", type=int, default=[15, 120], help="lengths of the outages")
    command.run(run_course)
