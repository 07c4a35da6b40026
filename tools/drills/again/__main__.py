"""Each message to an id is read once and in order, or reported, while runs end and processes die."""

from tools.drills.again.course import run_course
from tools.drills.command import Command

if __name__ == "__main__":
    command = Command("again", __doc__)
    command.add_argument("--messages", type=int, default=10_000, help="number of messages")
    command.add_argument("--ids", type=int, default=100, help="number of ids that get them")
    command.add_argument("--kills", type=int, default=20, help="how often a worker and an event store are killed")
    command.add_argument("--without-kafka", action="store_true", help="run the services without a broker")
    command.run(run_course)
