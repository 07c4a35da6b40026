"""`make bench-shards`: the CPU time and WAL of 1, 2 and 4 shards on this machine, and the cost of the hop.

Each shard has a Postgres server, services, a namespace, a worker and a client. All share one Kafka broker. A quiet run
writes its table into docs/sizing.md.
"""

from __future__ import annotations

import argparse
import asyncio
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import asyncpg

from tests.fixtures.collector import running_collector
from tests.fixtures.kafka import started_kafka
from tests.fixtures.shard_stacks import join_shards, running_shard, url_of
from tests.fixtures.stack import Stack
from tools.bench.document import SIZING, describe_run, format_table, wait_until_quiet
from tools.bench.peers.programs import running_programs
from tools.bench.peers.systems import PROGRAM, System, configure_services, pid_of
from tools.bench.peers.turn import Turn
from tools.generate.sections import write_sections

NAMES = ("main", "b", "c", "d")
ROLES = ("event-store", "supervisor", "timers")
SETUPS = ((1, False), (2, False), (2, True), (4, False))  # the number of shards, and whether every call is forwarded
GOAL = 0.1  # the most by which the cost of a workflow should grow without the hop


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """The cost of each shard's services and Postgres, divided by the workflows of all shards."""

    has_hop: bool
    cpu_ms: Sequence[float]
    wal_bytes: Sequence[float]


def main(options: argparse.Namespace) -> None:
    """Measure each setup. Print the table and write it into the document."""
    writes = not options.print_only and wait_until_quiet()
    text = f"{format_rows(list(measure_setups(options)))}\n\n{describe_run()}"
    print(text)
    if writes:
        write_sections({"shards": text}, SIZING)


def measure_setups(options: argparse.Namespace) -> Iterator[Row]:
    """Let one installation grow. The first row is that of a database that has no fence yet."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-shards-")))
        environ = configure_services(folder, opened.enter_context(running_collector()).url)
        kafka, stacks = opened.enter_context(started_kafka()), dict[str, Stack]()
        for number, has_hop in SETUPS:
            print(f"shards: {number}{', with the hop' if has_hop else ''}", file=sys.stderr)
            for name in NAMES[len(stacks) : number]:
                stacks[name] = opened.enter_context(running_shard(name, ROLES, environ, kafka))
            join_shards(stacks)
            with running_turn(stacks, folder, options.in_flight, has_hop=has_hop) as turn:
                yield measure(turn, stacks, options, has_hop=has_hop)


@contextmanager
def running_turn(stacks: Mapping[str, Stack], folder: Path, in_flight: int, *, has_hop: bool) -> Iterator[Turn]:
    """Run a worker and a client for each shard. With the hop, they call the next shard instead of their own."""
    urls, marks = [url_of(stack) for stack in stacks.values()], folder / "marks"
    marks.unlink(missing_ok=True)
    with ExitStack() as opened:
        programs = []
        for name, url in zip(stacks, [*urls[1:], urls[0]] if has_hop else urls, strict=True):
            system = System(
                servers={},
                client=(sys.executable, "-m", PROGRAM, url, name),
                worker=(sys.executable, "-m", "loom_cli", "run", PROGRAM, "--concurrency", str(in_flight)),
                environ={"LOOM_API_KEY": (folder / "program-key").read_text(), "LOOM_URL": url, "LOOM_NAMESPACE": name},
            )
            programs.append(opened.enter_context(running_programs(system, 1, marks, folder / "programs.log")))
        workers = [each.workers[0].process for each in programs]
        groups = {name: [pid_of(s.postgres), *(each.pid for each in s.replicas.values())] for name, s in stacks.items()}
        groups["workers"] = [worker.pid for worker in workers]
        yield Turn(clients=[each.clients[0] for each in programs], groups=groups, marks=marks)
        for worker in workers:
            worker.kill()  # each would wait for the end of its poll


def measure(turn: Turn, stacks: Mapping[str, Stack], options: argparse.Namespace, *, has_hop: bool) -> Row:
    """Run workflows of three steps, with the same number in flight on each shard."""
    in_flight = options.in_flight * len(stacks)
    turn.warm_up(["three"], in_flight)
    before = [asyncio.run(read_wal_bytes(stack)) for stack in stacks.values()]
    found = turn.measure("three", seconds=options.seconds, in_flight=in_flight)
    after = [asyncio.run(read_wal_bytes(stack)) for stack in stacks.values()]
    wal_bytes = [(end - start) / len(found.marks) for start, end in zip(before, after, strict=True)]
    return Row(has_hop=has_hop, cpu_ms=[found.cpu_ms[name] for name in stacks], wal_bytes=wal_bytes)


async def read_wal_bytes(stack: Stack) -> int:
    """Return the bytes of WAL that the shard's server has written so far."""
    connection = await asyncpg.connect(stack.owner_url)
    try:
        return int(await connection.fetchval("SELECT pg_current_wal_insert_lsn() - '0/0'"))
    finally:
        await connection.close()


def format_rows(rows: Sequence[Row]) -> str:
    """Return the table, with costs as multiples of the first row's, and say whether they meet the goal."""
    heads = ("shards", "shares of CPU time", "shares of WAL", "CPU time per workflow", "WAL per workflow")
    growth = max(sum(row.cpu_ms) for row in rows[1:] if not row.has_hop) / sum(rows[0].cpu_ms) - 1
    return (
        f"{format_table(heads, (_format_row(row, rows[0]) for row in rows))}\n\n"
        f"Without the hop, the CPU time per workflow changes by up to {growth:+.0%}. "
        f"This {'meets' if growth <= GOAL else 'misses'} the goal of at most {GOAL:+.0%}."
    )


def _format_row(row: Row, first: Row) -> Iterator[str]:
    yield f"{len(row.cpu_ms)}{', every call forwarded' if row.has_hop else ''}"
    for costs in (row.cpu_ms, row.wal_bytes):
        yield ", ".join(f"{cost / sum(costs):.0%}" for cost in costs)
    yield f"{sum(row.cpu_ms) / sum(first.cpu_ms):.2f}"
    yield f"{sum(row.wal_bytes) / sum(first.wal_bytes):.2f}"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure Loom with 1, 2 and 4 shards.")
    parser.add_argument("--seconds", type=float, default=15, help="seconds for each row (default: 15)")
    parser.add_argument("--in-flight", type=int, default=256, help="workflows at a time on each shard (default: 256)")
    parser.add_argument("--print-only", action="store_true", help="don't wait for a quiet machine, and write no file")
    main(parser.parse_args())
