"""The part of `make bench NAME=growth` about the audit: its rate, and what the continuous audit costs whole workflows.

Workflows of three steps run as fast as the machine can, in turn with and without the continuous audit at its default
budget. The CPU time that the audit adds to an idle installation, while it spends its whole budget, is less noisy.
`loom audit` then reads all executions, one call at a time.
"""

from __future__ import annotations

import asyncio
import sys
import time

from loom.client.audit import audit_pages
from loom.client.event_store import HttpEventStore
from loom_supervisor.audit import EVERY_MS
from tests.fixtures.cpu_time import read_cpu_s
from tools.bench.growth.retention import IN_FLIGHT, Installation, running_installation
from tools.bench.targets.floors import Target
from tools.bench.targets.measurements import Bench
from tools.bench.targets.report import format_targets

ROUND_S = EVERY_MS / 1000

# The supervisor audits only while it has its leader lease. A restart would also disturb its consumers.
PAUSE = """UPDATE event_store.leader_leases SET owner = 'bench', term = term + 1, ttl_ms = 3600000,
    until = event_store.instant() + 3600000 WHERE name = 'supervisor.audit'"""
CONTINUE = "UPDATE event_store.leader_leases SET owner = NULL, until = NULL WHERE name = 'supervisor.audit'"
AUDITS = "SELECT count(*) FROM event_store.audits"

_UNNOTICED = "The continuous audit is on by default, so workflows must hardly notice it."
_CATCHES_UP = "An audit must read executions much faster than workflows add them."

TARGETS = (
    Target(measured="finished/s with the audit", beside="finished/s without", floor=0.97, reason=_UNNOTICED),
    Target(
        measured="CPU ms/s of the continuous audit",
        beside="CPU ms/s of the workflows",
        floor=0.03,
        is_ceiling=True,
        reason=_UNNOTICED,
    ),
    Target(measured="executions/s of a full audit", beside="finished/s without", floor=3, reason=_CATCHES_UP),
    Target(measured="executions/s of a later audit", beside="finished/s without", floor=3, reason=_CATCHES_UP),
)


def measure_workflows(bench: Bench, loom: Installation, *, audits: bool) -> None:
    """Run workflows for a whole number of the audit's rounds."""
    loom.query(CONTINUE if audits else PAUSE)
    before, began = loom.read_cpu_s()[1], time.monotonic()
    rate = loom.turn.measure("three", seconds=bench.seconds, in_flight=IN_FLIGHT).rate
    bench.add("finished/s with the audit" if audits else "finished/s without", rate)
    if not audits:
        bench.add("CPU ms/s of the workflows", (loom.read_cpu_s()[1] - before) / (time.monotonic() - began) * 1000)


def measure_added_ms(loom: Installation) -> float:
    """Return the CPU time that the continuous audit adds in each second, while no workflow runs."""
    loom.query(PAUSE)
    loom.query("VACUUM ANALYZE")  # or an autovacuum would count as the audit's time
    loom.query("CHECKPOINT")
    time.sleep(ROUND_S)  # the services catch up
    audited = loom.query(AUDITS)
    before, during, after = (_measure_idle_ms(loom, audits=audits) for audits in (False, True, False))
    assert loom.query(AUDITS) > audited, "the continuous audit had no new executions to read"
    return during - (before + after) / 2


def _measure_idle_ms(loom: Installation, *, audits: bool) -> float:
    """Return the CPU time in each second of the processes that take part in the audit."""
    loom.query(CONTINUE if audits else PAUSE)
    pids = [*loom.turn.groups["Postgres"], loom.stack["event-store-1"].pid, loom.stack["supervisor-1"].pid]
    before, seconds = sum(map(read_cpu_s, pids)), (4 if audits else 2) * ROUND_S
    time.sleep(seconds)
    return (sum(map(read_cpu_s, pids)) - before) / seconds * 1000


async def measure_audit(url: str, *, full: bool) -> float:
    """Audit the whole store, and return the executions per second."""
    async with HttpEventStore(url) as store:
        began = time.monotonic()
        pages = [page async for page in audit_pages(store, None, full=full)]
        took_s = time.monotonic() - began
    assert not any(page.findings for page in pages), "the audit has findings"
    return sum(page.executions for page in pages) / took_s


def main(*, rounds: int, seconds: float) -> None:
    """Measure, and print the table. `seconds`: about how long workflows run each time."""
    with running_installation() as loom:
        bench = Bench(server=loom.stack.postgres, seconds=max(1, round(seconds / ROUND_S)) * ROUND_S)
        for number in range(rounds):
            print(f"audit: round {number + 1} of {rounds}", file=sys.stderr)
            for audits in (False, True) if number % 2 == 0 else (True, False):  # a growing store slows both alike
                measure_workflows(bench, loom, audits=audits)
        added_ms = measure_added_ms(loom)
        rates = [asyncio.run(measure_audit(loom.stack["event-store-1"].url, full=full)) for full in (True, False)]
    for _ in range(rounds):
        bench.add("CPU ms/s of the continuous audit", added_ms)
        bench.add("executions/s of a full audit", rates[0])
        bench.add("executions/s of a later audit", rates[1])
    print(format_targets(TARGETS, bench.series, with_values=True))
