"""The CPU time and WAL of 1, 2 and 4 shards on this machine, and the cost of the hop.

Each shard has a Postgres server, services, a namespace, a worker and a client. All share one Kafka broker. Processes
that share cores make each other dearer, so the shards run beside as many installations that were never split.
docs/operate/sizing.md explains the columns of the printed table.
"""

from __future__ import annotations

import argparse
import asyncio
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import fmean, stdev

import asyncpg

from tests.fixtures.doubles.collector import running_collector
from tests.fixtures.kafka import started_kafka
from tests.fixtures.shard_stacks import join_shards, running_shard, url_of
from tests.fixtures.stack import Stack
from tools.bench.document import describe_run, format_table
from tools.bench.peers.programs import running_programs
from tools.bench.peers.systems import PROGRAM, System, configure_services, pid_of
from tools.bench.peers.turn import Turn

NAMES = ("main", "b", "c", "d")
ROLES = ("event-store", "supervisor", "timers")
SETUPS = ((1, False), (2, False), (2, True), (4, False))  # the number of shards, and whether every call is forwarded

Stacks = Mapping[str, Stack]


@dataclass(frozen=True, slots=True, kw_only=True)
class Cost:
    """The cost of each stack's services and Postgres, divided by the workflows of all stacks."""

    cpu_ms: Sequence[float]
    wal_bytes: Sequence[float]


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """The cost of the shards in each round, and that of as many separate installations."""

    has_hop: bool
    shards: Sequence[Cost]
    separate: Sequence[Cost]

    @property
    def cpu_ratios(self) -> list[float]:
        return [sum(one.cpu_ms) / sum(other.cpu_ms) for one, other in zip(self.shards, self.separate, strict=True)]


def main(options: argparse.Namespace) -> None:
    """Measure each setup, and print the table."""
    print(f"{format_rows(list(measure_setups(options)))}\n\n{describe_run()}")


def measure_setups(options: argparse.Namespace) -> Iterator[Row]:
    """Let one installation grow, and add a separate one for each of its shards."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-shards-")))
        environ = configure_services(folder, opened.enter_context(running_collector()).url)
        kafka, shards, separate = opened.enter_context(started_kafka()), dict[str, Stack](), dict[str, Stack]()
        for number, has_hop in ((options.only, False),) if options.only else SETUPS:
            print(f"shards: {number}{', with the hop' if has_hop else ''}", file=sys.stderr)
            for name in NAMES[len(shards) : number]:
                shards[name] = opened.enter_context(running_shard(name, ROLES, environ, kafka))
                separate[name] = opened.enter_context(running_shard(f"{name}2", ROLES, environ, kafka, is_alone=True))
                separate[name].await_ready()
            join_shards(shards)
            yield compare(shards, separate, folder, options, has_hop=has_hop)


def compare(shards: Stacks, separate: Stacks, folder: Path, options: argparse.Namespace, *, has_hop: bool) -> Row:
    """Load both sides at the same time. In turns, changes of the machine's speed would hide the difference."""
    with (
        running_turn(shards, folder / "shards", options.in_flight, has_hop=has_hop) as one,
        running_turn(separate, folder / "separate", options.in_flight, has_hop=False) as other,
        ThreadPoolExecutor() as threads,
    ):
        run_round = partial(threads.map, partial(measure, options=options), (one, other), (shards, separate))
        of_shards, of_separate = zip(*(tuple(run_round()) for _ in range(options.rounds)), strict=True)
    return Row(has_hop=has_hop, shards=of_shards, separate=of_separate)


@contextmanager
def running_turn(stacks: Stacks, marks: Path, in_flight: int, *, has_hop: bool) -> Iterator[Turn]:
    """Run a worker and a client for each shard. With the hop, they call the next shard instead of their own."""
    urls, folder = [url_of(stack) for stack in stacks.values()], marks.parent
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
        turn = Turn(clients=[each.clients[0] for each in programs], groups=groups, marks=marks)
        turn.warm_up(["three"], in_flight * len(stacks))
        yield turn
        for worker in workers:
            worker.kill()  # each would wait for the end of its poll


def measure(turn: Turn, stacks: Stacks, options: argparse.Namespace) -> Cost:
    """Run workflows of three steps, with the same number in flight on each shard."""
    in_flight = options.in_flight * len(stacks)
    before = [asyncio.run(read_wal_bytes(stack)) for stack in stacks.values()]
    found = turn.measure("three", seconds=options.seconds, in_flight=in_flight)
    after = [asyncio.run(read_wal_bytes(stack)) for stack in stacks.values()]
    wal_bytes = [(end - start) / len(found.marks) for start, end in zip(before, after, strict=True)]
    return Cost(cpu_ms=[found.cpu_ms[name] for name in stacks], wal_bytes=wal_bytes)


async def read_wal_bytes(stack: Stack) -> int:
    """Return the bytes of WAL that the shard's server has written so far."""
    connection = await asyncpg.connect(stack.owner_url)
    try:
        return int(await connection.fetchval("SELECT pg_current_wal_insert_lsn() - '0/0'"))
    finally:
        await connection.close()


def format_rows(rows: Sequence[Row]) -> str:
    """Return the table, and a sentence about its greatest ratio."""
    heads = ("shards", "shares of CPU time", "shares of WAL", "CPU time", "WAL", "crowding")
    growth = max(fmean(row.cpu_ratios) for row in rows if not row.has_hop) - 1
    return (
        f"{format_table(heads, (_format_row(row, rows[0]) for row in rows))}\n\n"
        f"Without the hop and the crowding, shards change the CPU time per workflow by up to {growth:+.0%}."
    )


def _format_row(row: Row, first: Row) -> Iterator[str]:
    shards, separate, ratios = _average(row.shards), _average(row.separate), row.cpu_ratios
    yield f"{len(shards.cpu_ms)}{', every call forwarded' if row.has_hop else ''}"
    for costs in (shards.cpu_ms, shards.wal_bytes):
        yield ", ".join(f"{cost / sum(costs):.0%}" for cost in costs)
    yield f"{fmean(ratios):.2f}" + (f" ± {stdev(ratios) / len(ratios) ** 0.5:.2f}" if ratios[1:] else "")
    yield f"{sum(shards.wal_bytes) / sum(separate.wal_bytes):.2f}"
    yield f"{sum(separate.cpu_ms) / sum(_average(first.separate).cpu_ms):.2f}"


def _average(rounds: Sequence[Cost]) -> Cost:
    return Cost(
        cpu_ms=[fmean(each) for each in zip(*(cost.cpu_ms for cost in rounds), strict=True)],
        wal_bytes=[fmean(each) for each in zip(*(cost.wal_bytes for cost in rounds), strict=True)],
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure Loom with 1, 2 and 4 shards.")
    parser.add_argument("--seconds", type=float, default=15, help="seconds for each round (default: 15)")
    parser.add_argument("--rounds", type=int, default=6, help="rounds for each row (default: 6)")
    parser.add_argument("--in-flight", type=int, default=256, help="workflows at a time on each shard (default: 256)")
    parser.add_argument("--only", type=int, choices=range(1, 5), help="print only the row for this number of shards")
    parser.add_argument("--print-only", action="store_true", help=argparse.SUPPRESS)  # released, so scripts may pass it
    main(parser.parse_args())
