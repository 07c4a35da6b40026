"""Run the demo's parent on the full stack and check its trace in a real Jaeger.

Exits with 1 if a claim is broken or the negative control finds nothing, and with 2 if Jaeger can't be started.
"""

from __future__ import annotations

import asyncio
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from loom_servicekit.observing.span_export import TracingSettings, export_spans
from tests.fixtures.go_programs import NoProgram
from tests.fixtures.jaeger import Jaeger, running_jaeger
from tests.fixtures.stack import Stack, running_stack
from tools.demo.audit import list_packages
from tools.demo.course import TooLate
from tools.drills.findings import Claim
from tools.drills.jaeger.course import CHILDREN, CONTINUE_MS, UNTRACED, TracedCourse
from tools.drills.jaeger.hop import trace_hop
from tools.drills.jaeger.verdict import Evidence, judge

WHOLE_S = 20
CONTROL_S = 5
_BEGAN = time.monotonic()


def say(text: str) -> None:
    """Print the text with the time since the beginning."""
    print(f"{time.monotonic() - _BEGAN:5.1f} s  {text}", flush=True)


def find(jaeger: Jaeger, course: TracedCourse, within_s: float) -> tuple[Claim, ...]:
    """Return the claims about the trace in Jaeger as soon as all hold, or after `within_s`."""
    deadline, listed = time.monotonic() + within_s, course.list_traces()
    while True:
        others = jaeger.find("worker", {"loom.execution.id": course.parent})
        later = [span for other in others if other != course.trace_id for span in jaeger.read_trace(other)]
        spans = jaeger.read_trace(course.trace_id)
        claims = judge(Evidence(spans=spans, later=later, refusals=course.refusals, listed=listed))
        if all(claim.holds for claim in claims) or time.monotonic() > deadline:
            return claims
        time.sleep(0.2)


async def run(jaeger: Jaeger, stack: Stack) -> bool:
    """Does the parent's trace show everything?"""
    course = TracedCourse(stack, "audit", say)
    await course.run(list_packages()[:CHILDREN], freeze=True)
    claims = find(jaeger, course, WHOLE_S)
    show(course, claims)
    return all(claim.holds for claim in claims)


async def run_untraced(jaeger: Jaeger, stack: Stack) -> bool:
    """Does the check detect an outbox that drops `traceparent`?"""
    say("negative control: the outbox drops traceparent from now on")
    await stack.postgres.execute(UNTRACED, stack.database)
    course = TracedCourse(stack, "untraced", say)
    await course.run(list_packages()[:3], freeze=False)
    services, *others = find(jaeger, course, CONTROL_S)
    show(course, (services, *others[:2]))
    return not services.holds


def show(course: TracedCourse, claims: Sequence[Claim]) -> None:
    """Print a line for each claim."""
    print(f"\ntrace {course.trace_id} of {course.parent}")
    for claim in claims:
        print(f"  {claim}", flush=True)


def main() -> int:
    """Return 0 if everything holds."""
    folder = Path(tempfile.mkdtemp(prefix="loom-traces-"))
    try:
        with running_jaeger() as jaeger:
            environ = {**jaeger.environ, "LOOM_TRACING_RATIO": "1", "LOOM_TRACING_CONTINUE_MS": str(CONTINUE_MS)}
            os.environ.update(environ)
            with (
                running_stack(environ=environ, folder=folder) as stack,
                export_spans("client", TracingSettings(ratio=1)),
            ):
                say(f"the four services over Postgres and Kafka are ready; Jaeger is at {jaeger.url}")
                holds = asyncio.run(run(jaeger, stack))
                noticed = asyncio.run(run_untraced(jaeger, stack))
            hop = trace_hop(jaeger)
            print(f"\ntwo shards: {hop or 'NO TRACE shows the hop'}")
    except NoProgram as why:
        print(why, file=sys.stderr)
        return 2
    except TooLate as late:
        print(late, file=sys.stderr)
        return 1
    print(f"\nnegative control: the broken trace was {'detected' if noticed else 'NOT DETECTED'}")
    if holds and noticed and hop:
        print("All checks passed.")
        shutil.rmtree(folder)
        return 0
    print(f"A check failed; the logs are in {folder}")
    return 1


if __name__ == "__main__":
    sys.exit(main())
