"""Clients in TypeScript, Go and Java, generated with the manual's commands, compile and take an order to its end."""

from tools.drills.command import Command
from tools.drills.typed_starts.course import LANGUAGES, run_course

if __name__ == "__main__":
    command = Command("typed-starts", __doc__)
    command.add_argument("--only", choices=["redocly", *LANGUAGES], help="the only part to run")
    command.run(run_course)
