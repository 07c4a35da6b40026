"""Secrets stay in calls and rows: no log, trace or error response contains one."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest

from loom_servicekit.database.migrations import APPLICATION
from tests.fixtures.doubles.collector import Collector, running_collector
from tests.fixtures.paths import ROOT
from tests.fixtures.replicas import Process
from tests.fixtures.stack import Stack, running_stack
from tests.system.secrecy.life import run_client, work
from tests.system.secrecy.marks import Mark, find_marks

UNRULY = Path(__file__).parent / "unruly"


@dataclass(slots=True, kw_only=True)
class Worker(Process):
    """The worker with marked grant secrets."""

    url: str
    environ: Mapping[str, str]

    def start(self) -> None:
        self.run(["-m", "tests.system.secrecy.worker", self.url], self.environ)


@pytest.fixture(scope="module")
def collector() -> Iterator[Collector]:
    """Run a collector that receives all spans."""
    with running_collector() as running:
        yield running


@pytest.fixture(scope="module")
def stack(collector: Collector) -> Iterator[Stack]:
    """Run one replica of each service, whose database URL has a marked password."""
    environ = {"OTEL_EXPORTER_OTLP_ENDPOINT": collector.url, "LOOM_TRACING_RATIO": "1", "LOOM_SWEEP_MS": "200"}
    with running_stack(
        environ=environ, with_kafka=False, application=f"{APPLICATION}:{Mark.PASSWORD}", ready=False
    ) as running:
        yield running


def find_leaks(stack: Stack, collector: Collector, path: str) -> set[tuple[str, str]]:
    """Restart all processes with this PYTHONPATH, use them, stop them, and search their output for secrets."""
    stack.stop()
    collector.received.clear()
    for replica in stack.replicas.values():
        replica.log = stack.folder / f"{replica.name}-{len(path)}.log"
        replica.environ = {**replica.environ, "PYTHONPATH": path}
        replica.start()
    stack.await_ready()
    environ = {**stack["event-store-1"].environ, "PYTHONPATH": path}
    worker = Worker(name="worker", log=stack.folder / f"worker-{len(path)}.log", url=stack.url, environ=environ)
    worker.start()
    try:
        asyncio.run(work(stack.url))
        refusals = asyncio.run(run_client(stack))
    finally:
        worker.stop()
        stack.stop()
    logs = {process.name: process.read_log().encode() for process in (worker, *stack.replicas.values())}
    assert collector.received
    assert refusals
    return find_marks({**logs, "traces": b"".join(collector.received), "answers": b"".join(refusals)})


def test_no_log_trace_or_error_contains_a_secret(stack: Stack, collector: Collector) -> None:
    """Only the response to a claim has the grant secret. Payloads are only in rows and in responses to reads."""
    assert find_leaks(stack, collector, str(ROOT)) == set()


@pytest.mark.exhaustive
def test_without_the_protections_secrets_are_found_everywhere(stack: Stack, collector: Collector) -> None:
    """Negative control: the processes quote refused data and print complete credentials."""
    found = find_leaks(stack, collector, f"{UNRULY}:{ROOT}")

    assert {("answers", Mark.PAYLOAD), ("traces", Mark.PAYLOAD), ("event-store-1", Mark.PAYLOAD)} <= found
    assert ("worker", Mark.GRANT_SECRET) in found
