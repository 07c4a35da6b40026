"""`make asks`: each request gets one reply although processes die, and each approval has one winner."""

from __future__ import annotations

import asyncio
import sys
from argparse import ArgumentParser

from tests.fixtures.stack import running_stack
from tools.drills.asks.course import run_course

if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--asks", type=int, default=1000, help="number of requests")
    parser.add_argument("--races", type=int, default=100, help="number of races of two deciders and a timeout")
    parser.add_argument("--without-kafka", action="store_true", help="run the services without a broker")
    args = parser.parse_args()
    with running_stack(replicas={"event-store": 2, "timers": 1}, with_kafka=not args.without_kafka) as stack:
        findings = asyncio.run(run_course(stack, args.asks, args.races))
    print(findings)
    sys.exit(1 if findings.violations or findings.missing else 0)
