"""Install Loom's wheel in a real Python for Windows, and use it under Wine as a developer would."""

from tools.drills.command import Command
from tools.drills.windows.course import SCENES, play

command = Command("windows", __doc__)
command.add_argument("--only", nargs="+", choices=SCENES, default=list(SCENES), help="the scenes to play")
command.add_argument("--release", metavar="COMMIT", help="install this commit on Windows, to show that scenes can fail")
command.run(play)
