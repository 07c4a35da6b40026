"""The buffers that claims, polls and sweeps read beside 100,000 waiting executions, full groups and schedules.

The exit code is 1 if a call reads more than 1.5 times as many buffers beside a crowd.
"""

import asyncio
import sys
from argparse import ArgumentParser

from tools.bench.crowds import full_groups, schedules, waiting

if __name__ == "__main__":
    parser = ArgumentParser(prog="make bench NAME=crowds", description=__doc__)
    parser.add_argument("--size", type=int, default=100_000, help="size of each crowd (default: 100000)")
    parser.add_argument("--without-marks", action="store_true", help="negative control: sweeps check all children")
    parser.add_argument("--without-index", action="store_true", help="negative control: schedules have no index")
    args = parser.parse_args()
    are_bounded = [
        asyncio.run(waiting.run(args.size, marks=not args.without_marks)),
        asyncio.run(full_groups.run(args.size)),
        asyncio.run(schedules.run(args.size, has_index=not args.without_index)),
    ]
    sys.exit(0 if all(are_bounded) else 1)
