"""A workflow ends once, although its worker is killed before or after any of its writes."""

from tools.drills.command import Command
from tools.drills.killpoints.course import run_course

if __name__ == "__main__":
    Command("killpoints", __doc__).run(run_course)
