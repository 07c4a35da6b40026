"""Shortages, wrong clocks, refused logins and power cuts under load. A ledger is judged after each fault has ended."""

from tools.drills.command import Command
from tools.drills.machine.course import SCENES, run_course

if __name__ == "__main__":
    command = Command("machine", __doc__)
    command.add_argument("--only", nargs="+", choices=SCENES, default=list(SCENES), help="scenes to play")
    command.add_argument("--release", metavar="COMMIT", help="run the servers and workers of this commit instead")
    command.run(run_course)
