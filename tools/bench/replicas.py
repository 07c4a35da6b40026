"""Workflows of three steps with 1, 2 and 4 processes of the event store on this machine.

Each event store has a worker and a client of its own. All share one Postgres and one Kafka broker. A quiet run writes
its tables into docs/operate/sizing.md, with the size of a cluster that follows from them.
"""

from __future__ import annotations

import argparse
import asyncio
import os
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

import asyncpg

from loom.ids import ExecutionId, Incarnation, Namespace
from loom.ids import Sequence as Number
from loom.kernel.model.hints import NotifyResume
from loom.kernel.model.raw_json import encode
from tests.fixtures.cpu_time import read_cpu_s
from tests.fixtures.stack import running_stack
from tools.bench.document import SIZING, wait_until_quiet
from tools.bench.peers.machine import read_idle_s
from tools.bench.peers.programs import running_programs
from tools.bench.peers.systems import running_event_stores
from tools.bench.peers.turn import Turn
from tools.bench.sizes import Messages, Row, format_sections
from tools.generate.sections import write_sections

NUMBERS = (1, 2, 4)  # of event stores
MESSAGES = 30_000
WRITE_MESSAGES = """
INSERT INTO event_store.outbox (head, topic, key, body, created_at)
SELECT 0, $1, 'default/' || number, $2, 0 FROM generate_series(1, $3::integer) AS number
"""


def main(options: argparse.Namespace) -> None:
    """Measure each number of event stores. Print the tables and write them into the document."""
    writes, rows = wait_until_quiet(), []
    for number in NUMBERS:
        print(f"event stores: {number}", file=sys.stderr)
        with running_turn(number, options.in_flight) as turn:
            rows.append(measure(turn, Row(event_stores=number), options))
    sections = format_sections(rows, measure_messages())
    print("\n\n".join(sections.values()))
    if writes:
        write_sections(sections, SIZING)


@contextmanager
def running_turn(number: int, in_flight: int) -> Iterator[Turn]:
    """Run Loom with so many event stores, and a worker and a client for each."""
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-replicas-")))
        systems = opened.enter_context(running_event_stores(folder, in_flight, number))
        marks, log = folder / "marks", folder / "programs.log"
        programs = [opened.enter_context(running_programs(system, 1, marks, log)) for system in systems]
        clients = [client for each in programs for client in each.clients]
        servers = systems[0].servers
        groups: dict[str, Sequence[int]] = {
            "services": servers["services"],
            "workers": [worker.process.pid for each in programs for worker in each.workers],
            "Postgres": servers["Postgres"],
            "Kafka": servers["others"],
            "clients": [client.process.pid for client in clients],
        }
        turn = Turn(clients=clients, groups=groups, marks=marks)
        turn.warm_up(["three"])
        yield turn


def measure(turn: Turn, row: Row, options: argparse.Namespace) -> Row:
    """Add the results of each round to the row."""
    for _ in range(options.rounds):
        idle_s, began = read_idle_s(), time.monotonic()
        found = turn.measure("three", seconds=options.seconds, in_flight=options.in_flight)
        cores_s = (time.monotonic() - began) * (os.cpu_count() or 1)
        row.add(found.rate, found.cpu_ms, busy=1 - (read_idle_s() - idle_s) / cores_s)
    return row


def measure_messages() -> Messages:
    """Let two event stores exchange messages. The one that publishes them needs more CPU time."""
    with running_stack(replicas={"event-store": 2}) as stack:
        before = [read_cpu_s(replica.pid) for replica in stack.replicas.values()]
        asyncio.run(_publish_messages(stack.owner_url))
        after = [read_cpu_s(replica.pid) for replica in stack.replicas.values()]
    reader_ms, publisher_ms = sorted((end - start) / MESSAGES * 1000 for start, end in zip(before, after, strict=True))
    return Messages(publisher_ms=publisher_ms, reader_ms=reader_ms)


async def _publish_messages(database: str) -> None:
    """Write messages into the outbox as starts of executions do, and wait until all are published."""
    message = NotifyResume(
        namespace=Namespace("default"),
        execution=ExecutionId("order-17"),
        incarnation=Incarnation(2**62),
        queue="default",
        workflow="three",
        reason="started",
        sequence=Number(1),
    )
    connection = await asyncpg.connect(database)
    await connection.execute(WRITE_MESSAGES, message.TOPIC, str(encode(message)), MESSAGES)
    while await connection.fetchval("SELECT EXISTS (SELECT FROM event_store.outbox) FROM pg_sleep(0.2)"):
        pass
    await connection.close()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure Loom with 1, 2 and 4 event stores.")
    parser.add_argument("--rounds", type=int, default=3, help="rounds (default: 3)")
    parser.add_argument("--seconds", type=float, default=10, help="seconds of each round (default: 10)")
    parser.add_argument("--in-flight", type=int, default=256, help="workflows at the same time (default: 256)")
    main(parser.parse_args())
