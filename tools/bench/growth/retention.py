"""The part of `make bench NAME=growth` about retention: the rate and cost of deleting, and a store that stays level.

Each round runs workflows of three steps as fast as the machine can, and then deletes them in one sweep. Deleting
includes the audit and the purge of the tombstones. Postgres' CPU time includes a vacuum, after running and deleting.
`CPU` is the time of all processes: Postgres, Kafka and one of each service. The archive is a folder.
"""

from __future__ import annotations

import asyncio
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import asyncpg
import httpx

from tests.fixtures.cpu_time import read_cpu_s
from tests.fixtures.stack import Stack, running_stack
from tools.bench.document import SIZING, describe_run, format_table, wait_until_quiet
from tools.bench.peers.programs import running_programs
from tools.bench.peers.systems import PROGRAM, System
from tools.bench.peers.turn import Turn
from tools.bench.targets.floors import Target
from tools.bench.targets.measurements import Bench
from tools.bench.targets.report import format_targets
from tools.generate.sections import write_sections

IN_FLIGHT, STEADY_IN_FLIGHT = 256, 4
ON_REQUEST = {"LOOM_KEEP_COMPLETED": "0s", "LOOM_RETENTION_EVERY_MS": "365d"}
STEADY = {"LOOM_KEEP_COMPLETED": "5s", "LOOM_RETENTION_EVERY_MS": "1s"}
PARTS = 6  # of the steady load; the store's size is read after each

TABLES_BYTES = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables WHERE schemaname = 'event_store'"
HEADS_BYTES = "SELECT pg_total_relation_size('event_store.heads')"
HEADS = "SELECT count(*) FROM event_store.heads"

_KEEPS_UP = "Retention must delete faster than workflows finish, or the store grows whatever the policies say."
_CHEAPER = "Deleting a workflow must cost less than running it."

TARGETS = (
    Target(measured="deleted/s", beside="finished/s", floor=3, reason=_KEEPS_UP),
    Target(measured="archived and deleted/s", beside="finished/s", floor=1, reason=_KEEPS_UP),
    Target(measured="Postgres µs to delete", beside="Postgres µs to run", floor=1, is_ceiling=True, reason=_CHEAPER),
    Target(
        measured="Postgres µs to archive and delete",
        beside="Postgres µs to run",
        floor=1,
        is_ceiling=True,
        reason=_CHEAPER,
    ),
    Target(measured="CPU µs to delete", beside="CPU µs to run", floor=0.33, is_ceiling=True, reason=_CHEAPER),
    Target(measured="CPU µs to archive and delete", beside="CPU µs to run", floor=1, is_ceiling=True, reason=_CHEAPER),
    Target(
        measured="MB at the end",
        beside="MB halfway",
        floor=1.2,
        is_ceiling=True,
        reason="A steady load reuses the space of deleted rows.",
    ),
)


@dataclass(frozen=True, slots=True)
class Installation:
    """Loom with a worker and a client."""

    stack: Stack
    turn: Turn

    def restart_retention(self, environ: Mapping[str, str]) -> None:
        """Start retention again with these settings, and wait until it has swept once."""
        retention = self.stack["retention-1"]
        retention.stop()
        kept = {name: text for name, text in retention.environ.items() if name != "LOOM_ARCHIVE"}
        retention.environ = {**kept, **environ}
        retention.start()
        retention.await_ready()
        self.sweep()

    def sweep(self) -> int:
        """Sweep, and return the number of deleted executions."""
        url = f"{self.stack['retention-1'].url}/v1/sweeps"
        report = httpx.post(url, json={"dry_run": False}, timeout=600, trust_env=False).raise_for_status().json()
        assert report["finished"], report
        assert report["counts"].keys() <= {"deleted"}, report
        return int(report["counts"].get("deleted", 0))

    def query(self, statement: str) -> int:
        """Run a statement, and return the number that it selects, if any."""

        async def run() -> int:
            connection = await asyncpg.connect(self.stack.owner_url)
            try:
                return int(await connection.fetchval(statement) or 0)
            finally:
                await connection.close()

        return asyncio.run(run())

    def read_cpu_s(self) -> tuple[float, float]:
        """Return the CPU time of Postgres, and that of all processes."""
        (postgres,) = map(read_cpu_s, self.turn.groups["Postgres"])
        others = [replica.pid for replica in self.stack.replicas.values()] + [*self.turn.groups["others"]]
        return postgres, postgres + sum(map(read_cpu_s, [*others, *self.turn.groups["workers"]]))


@contextmanager
def running_installation() -> Iterator[Installation]:
    """Run Loom. Its tombstones are purged at once."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-retention-")))
        environ = {**ON_REQUEST, "LOOM_LIMITS_TOMBSTONE_DAYS": "0"}
        stack = opened.enter_context(running_stack(environ=environ, folder=folder, start=False))
        url = stack["event-store-1"].url  # the stack's load balancer would slow the calls down
        for replica in stack.replicas.values():
            replica.environ = {**replica.environ, "LOOM_EVENT_STORE_URL": url}
            replica.start()
        stack.await_ready()
        worker = (sys.executable, "-m", "loom_cli", "run", PROGRAM, "--concurrency", str(IN_FLIGHT), "--url", url)
        system = System(client=(sys.executable, "-m", PROGRAM, url), worker=worker, servers={})
        programs = opened.enter_context(running_programs(system, 1, folder / "marks", folder / "programs.log"))
        assert stack.postgres.process is not None
        assert stack.kafka is not None
        groups = {
            "Postgres": [stack.postgres.process.pid],
            "workers": [each.process.pid for each in programs.workers],
            "others": [stack.kafka.node.pid, *(each.process.pid for each in programs.clients)],
        }
        turn = Turn(clients=programs.clients, groups=groups, marks=folder / "marks")
        turn.warm_up(["three"])
        yield Installation(stack, turn)


def measure_round(bench: Bench, loom: Installation, *, archives: bool) -> dict[str, float]:
    """Run workflows and delete them. Return the values of both by name."""
    loom.restart_retention({"LOOM_ARCHIVE": str(loom.stack.folder / "archive")} if archives else {})
    loom.query("VACUUM FULL")
    empty, before = loom.query(TABLES_BYTES), loom.read_cpu_s()
    rate = loom.turn.measure("three", seconds=bench.seconds, in_flight=IN_FLIGHT).rate
    loom.query("VACUUM")
    between, number = loom.read_cpu_s(), loom.query(HEADS)
    bench.add("bytes of an execution", (loom.query(TABLES_BYTES) - empty) / number)
    bench.add("bytes of a tombstone", loom.query(HEADS_BYTES) / number)
    began = time.monotonic()
    deleted = loom.sweep()
    took_s = time.monotonic() - began
    loom.query("VACUUM")
    after = loom.read_cpu_s()
    assert deleted == number, f"the sweep deleted {deleted} of {number} executions"
    verb, done = ("archive and delete", "archived and deleted") if archives else ("delete", "deleted")
    found = {"finished/s": rate, f"{done}/s": number / took_s}
    for place, who in enumerate(("Postgres", "CPU")):
        found[f"{who} µs to run"] = (between[place] - before[place]) / number * 1e6
        found[f"{who} µs to {verb}"] = (after[place] - between[place]) / number * 1e6
    return found


def measure_steady(bench: Bench, loom: Installation, seconds: float) -> str:
    """Run a steady load with a short retention, and return a paragraph about the store's size."""
    loom.query("ALTER SYSTEM SET autovacuum_naptime = '2s'")  # as short as the retention, compared with its default
    loom.query("SELECT pg_reload_conf()::integer")
    loom.restart_retention(STEADY)
    loom.query("VACUUM FULL")
    sizes, number = [], 0.0
    for _ in range(PARTS):
        number += loom.turn.measure("three", seconds=seconds / PARTS, in_flight=STEADY_IN_FLIGHT).rate * seconds / PARTS
        sizes.append(loom.query(TABLES_BYTES) / 1e6)
    bench.add("MB halfway", sizes[PARTS // 2 - 1])
    bench.add("MB at the end", sizes[-1])
    return (
        f"The last row is from a steady load of {number / seconds:.0f} workflows per second, which are kept for 5"
        f" seconds, with an autovacuum\nevery 2. After each {seconds / PARTS:g} seconds, the store had"
        f" {', '.join(f'{size:.0f}' for size in sizes)} MB.\nWithout retention, these workflows would fill"
        f" {number * _median(bench, 'bytes of an execution') / 1e6:.0f} MB."
    )


def format_sections(bench: Bench) -> dict[str, str]:
    """Return the section of docs/operate/sizing.md."""
    return {"disks": f"{format_disks(bench)}\n\n{describe_run()}"}


def format_disks(bench: Bench) -> str:
    """Return the sizing guide's table of disk space, and the figures from which it follows."""
    whole, tombstone = _median(bench, "bytes of an execution"), _median(bench, "bytes of a tombstone")
    times = {
        "30 days, tombstones 90 (default)": (30, 90),
        "7 days, tombstones 7": (7, 7),
        "1 day, tombstones 1": (1, 1),
    }
    rates = (10, 100, 1_000, 10_000)
    rows = [
        [name, *(_format_bytes(rate * 86_400 * (whole * kept + tombstone * after)) for rate in rates)]
        for name, (kept, after) in times.items()
    ]
    return (
        f"{format_table(['kept for', *(f'{rate:,}/s' for rate in rates)], rows)}\n\n"
        f"An execution of three steps with small values takes {whole / 1000:.1f} KB with its indexes, and its tombstone"
        f" {tombstone / 1000:.1f} KB.\nOne retention process deletes {_median(bench, 'deleted/s'):,.0f} of them per"
        f" second, or {_median(bench, 'archived and deleted/s'):,.0f} with an archive."
    )


def _format_bytes(size: float) -> str:
    return f"{size / 1e9:,.0f} GB" if size < 1e12 else f"{size / 1e12:,.1f} TB"


def _median(bench: Bench, name: str) -> float:
    return statistics.median(bench.series[name].values)


def main(*, rounds: int, seconds: float, is_full: bool, with_steady: bool) -> None:
    """Measure, and print the tables. `seconds`: how long workflows run before a sweep.

    `is_full`: the run has the default size, so it writes its table of disks into docs/operate/sizing.md. That table
    doesn't need the steady load.
    """
    writes = is_full and wait_until_quiet()
    with running_installation() as loom:
        bench = Bench(server=loom.stack.postgres, seconds=seconds)
        for number in range(rounds):
            print(f"retention: round {number + 1} of {rounds}", file=sys.stderr)
            found = measure_round(bench, loom, archives=True) | measure_round(bench, loom, archives=False)
            for name, value in found.items():
                bench.add(name, value)
        if with_steady:
            print("retention: a steady load", file=sys.stderr)
            steady = measure_steady(bench, loom, 12 * seconds)
            print(format_targets(TARGETS, bench.series, with_values=True), steady, "", sep="\n\n")
    sections = format_sections(bench)
    print(*sections.values(), sep="\n\n")
    if writes:
        write_sections(sections, SIZING)
