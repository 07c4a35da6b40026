"""Count what a fleet of workers and a year of history cost Postgres. The exit code is 1 if a count misses its goal."""

import sys
from argparse import ArgumentParser

from tools.bench.fleet import history, workers

if __name__ == "__main__":
    parser = ArgumentParser(prog="make bench NAME=fleet", description=__doc__)
    parser.add_argument("--only", choices=["workers", "history"], help="run one part (default: both)")
    parser.add_argument("--size", type=int, default=1_000_000, help="executions of the history (default: 1000000)")
    args = parser.parse_args()
    misses = []
    if args.only != "history":
        misses += workers.main()
    if args.only != "workers":
        misses += history.main(args.size)
    sys.exit("\n".join(misses) or 0)
