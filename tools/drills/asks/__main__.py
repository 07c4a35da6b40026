"""Each request gets one reply although processes die, and each approval has one winner."""

from tools.drills.asks.course import run_course
from tools.drills.command import Command

if __name__ == "__main__":
    command = Command("asks", __doc__)
    command.add_argument("--asks", type=int, default=1000, help="number of requests")
    command.add_argument("--races", type=int, default=100, help="number of races of two deciders and a timeout")
    command.add_argument("--without-kafka", action="store_true", help="run the services without a broker")
    command.run(run_course)
