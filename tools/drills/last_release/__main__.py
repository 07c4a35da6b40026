"""The last release's own tests of the SDK and the commands pass on today's source, apart from listed differences."""

from tools.drills.command import Command
from tools.drills.last_release.course import FOLDERS, run_course

if __name__ == "__main__":
    command = Command("last-release", __doc__)
    command.add_argument("paths", nargs="*", default=FOLDERS, help="folders, files or ids of the release's tests")
    command.add_argument("--workers", type=int, default=3, help="number of processes; 0 runs the tests in one")
    command.add_argument("--sample", action="store_true", help="leave out the variants that are marked as exhaustive")
    command.run(run_course)
