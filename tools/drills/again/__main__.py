"""`make again`: each message to an id is read once and in order, or reported, while runs end and processes die."""

from __future__ import annotations

import asyncio
import sys
from argparse import ArgumentParser

from tests.fixtures.stack import running_stack
from tools.drills.again.course import run_course

if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--messages", type=int, default=10_000, help="number of messages")
    parser.add_argument("--ids", type=int, default=100, help="number of ids that get them")
    parser.add_argument("--kills", type=int, default=20, help="how often a worker and an event store are killed")
    parser.add_argument("--without-kafka", action="store_true", help="run the services without a broker")
    args = parser.parse_args()
    with running_stack(replicas={"event-store": 2, "timers": 1}, with_kafka=not args.without_kafka) as stack:
        findings = asyncio.run(run_course(stack, args.messages // args.ids, args.ids, args.kills))
    print(findings)
    sys.exit(1 if findings.violations or findings.missing else 0)
