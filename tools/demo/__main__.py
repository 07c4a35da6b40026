"""`make demo`: audit every installed package while workers and the server are killed, then check the result."""

from __future__ import annotations

import asyncio
import os
import shutil
import sys
import tempfile
import time
from argparse import ArgumentParser
from pathlib import Path

from loom.kernel.explain.ownership import list_token_records
from loom.tracing import trace_of
from loom_cli.commands.ownership import token_table
from loom_cli.commands.show import format_head
from loom_cli.frame.logs import events_table
from loom_cli.frame.output import Output, TableBlock
from loom_servicekit.observing.span_export import export_spans, tracing_settings
from tests.fixtures.kafka_jars import NoKafka
from tests.fixtures.postgres import NoPostgres
from tests.fixtures.replicas import NoReplica
from tools.demo.audit import list_packages
from tools.demo.course import PAID, Course, TooLate
from tools.demo.records import Record, list_acknowledged, read_records
from tools.demo.servers import STACKS, Server, running_server
from tools.demo.verdict import Evidence, judge, late_writes
from tools.drills.storm.history import read_histories


async def run(names: list[str], server: Server, folder: Path, output: Output) -> tuple[list[Record], str]:
    """Audit these packages while processes are killed and suspended.

    Return the records of parent and children, and the name of the worker that was suspended.
    """
    began = time.monotonic()
    course = Course(server.url, folder, "audit", lambda text: output.say(f"{time.monotonic() - began:5.1f} s  {text}"))
    for_kill, for_freeze, for_server = (course.hold(names[len(names) // part]) for part in (8, 4, 2))
    try:
        await course.start(names)
        await course.kill_worker(for_kill)
        frozen, _ = await course.freeze_worker(for_freeze)
        await course.await_step(for_server)
        completed = await course.count_completed()
        server.process.kill()
        for_server.release()
        course.say(f"killed {server.process.name} with SIGKILL after {completed} children; {server.remedy}")
        server.process.start()
        await course.approve()
        await course.await_end()
        return await course.until("the records are read", lambda: read_records(course.store, course.parent)), frozen
    finally:
        await course.close()


def collect(names: list[str], records: list[Record], frozen: str, folder: Path) -> Evidence:
    """Combine the store's records with those of the steps and the clients, and with the logs."""
    return Evidence(
        expected=names,
        parent=records[0],
        children=records[1:],
        paid=(folder / PAID).read_text().splitlines(),
        acknowledged=list(list_acknowledged(read_histories(folder.glob("*.jsonl")))),
        frozen=frozen,
        kills=2,
        logs={log.stem: log.read_text("utf-8", "replace") for log in folder.glob("*.log")},
    )


def show(evidence: Evidence, output: Output) -> bool:
    """Print the table, and the timeline of the child that was taken over. Return True if every claim holds."""
    claims = judge(evidence)
    output.say("")
    rows = tuple(("holds" if claim.holds else "BROKEN", claim.text, claim.found) for claim in claims)
    output.result(None, TableBlock(("", "check", "result"), rows, "Checks of the records and the logs"))
    if traceparent := evidence.parent.events[0].traceparent:
        output.say(f"trace {trace_of(traceparent)}")
    refused = {execution_id for execution_id, _ in late_writes(evidence)}
    for record in evidence.children:
        if record.head.execution_id in refused:
            _show_record(record, output)
            break
    return all(claim.holds for claim in claims)


def _show_record(record: Record, output: Output) -> None:
    events = {event.seq: event for event in record.events}
    output.result(
        None,
        format_head(record.head),
        events_table(record.events, record.head.created_at),
        token_table(list_token_records(record.ownership, events)),
    )


def main() -> int:
    """Return 0 if everything holds, 1 if a claim is broken or something did not happen, 2 if a server
    can't be started.
    """
    parser = ArgumentParser(prog="demo", description="Run a workflow while its processes are killed, then check it.")
    parser.add_argument(
        "stack", choices=STACKS, help="keep the state in SQLite or Postgres, or run all services with Kafka"
    )
    stack = parser.parse_args().stack
    output, names = Output(), list_packages()
    folder = Path(tempfile.mkdtemp(prefix="loom-demo-"))
    output.say(f"starting Loom, with its data and logs in {folder}")
    try:
        with running_server(stack, folder) as server:
            records, frozen = asyncio.run(run(names, server, folder, output))
    except TooLate as late:
        output.say(f"loom: {late}")
        return 1
    except (NoKafka, NoPostgres, NoReplica) as why:
        output.say(str(why))
        return 2
    if not show(collect(names, records, frozen, folder), output):
        output.say(f"A check failed; the logs and databases are in {folder}")
        return 1
    output.say("All checks passed.")
    shutil.rmtree(folder)
    return 0


if __name__ == "__main__":
    with export_spans("client", tracing_settings(os.environ, ratio=1.0)):
        result = main()
    sys.exit(result)
