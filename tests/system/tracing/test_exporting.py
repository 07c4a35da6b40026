"""A collector that does not work must not delay anything. Real processes export to a hanging or a closed port."""

from __future__ import annotations

import asyncio
import json
import logging
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing
from pathlib import Path

import pytest
from opentelemetry import trace
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

from loom import tracing
from loom.client.event_store import HttpEventStore
from loom.errors import Contended
from loom.ids import ExecutionId, ExecutionRef, Incarnation, Namespace
from loom.kernel import calls as c
from loom_servicekit.observing.logs import JsonFormatter, TextFormatter
from loom_servicekit.observing.span_export import SHUTDOWN_S, is_wanted, open_provider, tracing_settings
from loom_servicekit.settings import SettingsError
from tests.fixtures.doubles.collector import Collector, running_collector
from tests.fixtures.ports import keepable_ports
from tests.fixtures.spans import Spans

STARTS = 100  # they take longer than the exporter's delay, so that it exports while calls are made
NEVER_LONGER_S = 1.5  # limit for a start; waiting for the exporter would take its timeout of at least 2 s
DRAIN_S = 5.0  # a service's own drain time

MAIN = "from loom_event_store.__main__ import main; main()"
WAITS_AT_EXIT = (
    "import loom_servicekit.observing.span_export as t; t.TIMEOUT_S = 30; "
    "t.shut_down = lambda provider: provider.shutdown(); " + MAIN
)


@pytest.fixture(params=["black hole", "closed port"])
def endpoint(request: pytest.FixtureRequest) -> Iterator[str]:
    """Return the URL of a collector that accepts connections and never responds, or of a closed port."""
    with closing(socket.create_server(("127.0.0.1", 0), backlog=64)) as listening:
        port = listening.getsockname()[1]
        if request.param == "closed port":
            listening.close()
        yield f"http://127.0.0.1:{port}"


def make_environ(endpoint: str, **more: str) -> dict[str, str]:
    """Return an environment in which every trace is exported to `endpoint`."""
    return {**os.environ, "OTEL_EXPORTER_OTLP_ENDPOINT": endpoint, "LOOM_TRACING_RATIO": "1", "LOOM_DEV": "1", **more}


@asynccontextmanager
async def event_store(code: str, data: Path, endpoint: str) -> AsyncIterator[tuple[subprocess.Popen[bytes], str]]:
    """Run an event store as a process. Yield it and its URL once it responds."""
    (port,) = keepable_ports(1)
    process = spawn(code, data, make_environ(endpoint, LOOM_DATA=str(data), LOOM_PORT=str(port)))
    try:
        await wait_until_serving(f"http://127.0.0.1:{port}")
        yield process, f"http://127.0.0.1:{port}"
    finally:
        process.kill()
        process.wait()


def spawn(code: str, data: Path, environ: dict[str, str]) -> subprocess.Popen[bytes]:
    """Run code in another Python process that logs into the folder."""
    with open(data / "log.txt", "wb") as log:
        return subprocess.Popen([sys.executable, "-c", code], env=environ, stdout=log, stderr=log)


async def wait_until_serving(url: str) -> None:
    """Wait until the service responds."""
    async with HttpEventStore(url, attempts=1) as store, asyncio.timeout(60):
        while True:
            try:
                await store.ask(c.ReadStore())
            except Contended:
                await asyncio.sleep(0.05)
            else:
                return


async def measure_slowest_start(url: str) -> float:
    """Make STARTS starts, ten at a time. Return the longest duration in seconds."""
    async with HttpEventStore(url, attempts=1) as store:
        slowest = 0.0
        for first in range(0, STARTS, 10):
            began = time.monotonic()
            await asyncio.gather(*(store.ask(start_call(number)) for number in range(first, first + 10)))
            slowest = max(slowest, time.monotonic() - began)
        return slowest


def start_call(number: int) -> c.Start:
    """Return a call that starts another execution."""
    name = f"e-{number}"
    return c.Start(namespace=Namespace("shop"), execution_id=ExecutionId(name), batch_id=name, workflow="w")


async def measure_exit(process: subprocess.Popen[bytes], limit_s: float) -> float | None:
    """Send SIGTERM and return how many seconds the process takes to exit, or None after `limit_s`."""
    began = time.monotonic()
    process.send_signal(signal.SIGTERM)
    while process.poll() is None:
        if time.monotonic() - began > limit_s:
            return None
        await asyncio.sleep(0.02)
    return time.monotonic() - began


async def test_a_dead_collector_delays_no_write_and_no_exit(endpoint: str, tmp_path: Path) -> None:
    """The exporter has its own thread, and at most three seconds at the end."""
    async with event_store(MAIN, tmp_path, endpoint) as (process, url):
        slowest = await measure_slowest_start(url)
        ended = await measure_exit(process, 30)

    assert slowest < NEVER_LONGER_S
    assert ended is not None, (tmp_path / "log.txt").read_text()
    assert ended < SHUTDOWN_S + DRAIN_S
    assert process.returncode == 0


@pytest.fixture
def collector() -> Iterator[Collector]:
    """Run a collector that works."""
    with running_collector() as collector:
        yield collector


async def test_a_service_exports_its_last_spans_before_it_exits(collector: Collector, tmp_path: Path) -> None:
    """They have the service's name. A healthy collector does not delay the exit."""
    async with event_store(MAIN, tmp_path, collector.url) as (process, url):
        async with HttpEventStore(url, attempts=1) as store:
            await store.ask(start_call(0))
        ended = await measure_exit(process, 30)

    requests = map(ExportTraceServiceRequest.FromString, collector.received)
    resources = [resource for request in requests for resource in request.resource_spans]
    names = {
        item.value.string_value for it in resources for item in it.resource.attributes if item.key == "service.name"
    }
    span_names = {span.name for it in resources for scope in it.scope_spans for span in scope.spans}
    assert names == {"event-store"}
    assert span_names >= {"POST /v1/namespaces/{namespace}/executions"}
    assert not any("leader_leases" in name or "healthz" in name for name in span_names)
    assert ended is not None
    assert ended < DRAIN_S


@pytest.mark.parametrize("endpoint", ["black hole"], indirect=True)
async def test_without_time_limits_the_exporter_delays_the_exit(endpoint: str, tmp_path: Path) -> None:
    """Negative control for dead collectors."""
    async with event_store(WAITS_AT_EXIT, tmp_path, endpoint) as (process, url):
        await measure_slowest_start(url)
        ended = await measure_exit(process, SHUTDOWN_S + DRAIN_S)

    assert ended is None


def test_without_an_endpoint_the_opentelemetry_sdk_is_not_imported() -> None:
    """A command should load only what it uses."""
    code = (
        "import sys; from loom_servicekit.observing.span_export import *\n"
        "with export_spans('client', tracing_settings({}), {}):\n"
        "    print([name for name in sys.modules if name.startswith(('opentelemetry.sdk', 'opentelemetry.exporter'))])"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60, check=True)

    assert ran.stdout == "[]\n"


@pytest.mark.parametrize(
    ("environ", "wanted"),
    [
        ({}, False),
        ({"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:4318"}, True),
        ({"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": "http://127.0.0.1:4318/v1/traces"}, True),
        ({"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:4318", "OTEL_SDK_DISABLED": "true"}, False),
        ({"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:4318", "OTEL_TRACES_EXPORTER": "none"}, False),
    ],
)
def test_setting_an_endpoint_enables_tracing(environ: dict[str, str], wanted: bool) -> None:
    """No other variable is needed."""
    assert is_wanted(environ) is wanted


def test_otel_variables_take_precedence_over_looms_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    """They set the service's name and the sampler."""
    environ = {"OTEL_SERVICE_NAME": "mine", "OTEL_TRACES_SAMPLER": "always_off", "OTEL_BSP_MAX_QUEUE_SIZE": "7"}
    ours = open_provider("timers", tracing_settings({}), {})
    assert (ours.resource.attributes["service.name"], ours.sampler.get_description()) == ("timers", "LoomSampler{0.1}")
    for name, value in {**environ, "OTEL_BSP_MAX_EXPORT_BATCH_SIZE": "5"}.items():
        monkeypatch.setenv(name, value)

    theirs = open_provider("timers", tracing_settings({}), dict(os.environ))
    assert theirs.resource.attributes["service.name"] == "mine"
    assert theirs.sampler.get_description() == "AlwaysOffSampler"
    for provider in (ours, theirs):
        provider.shutdown()


@pytest.mark.parametrize("ratio", ["2", "-0.1", "much"])
def test_tracing_ratio_must_be_between_0_and_1(ratio: str) -> None:
    """Other values have no meaning."""
    with pytest.raises(SettingsError, match="LOOM_TRACING_RATIO"):
        tracing_settings({"LOOM_TRACING_RATIO": ratio})


def test_text_logs_contain_the_trace_and_span_id(spans: Spans) -> None:
    """Outside of any trace the line is unchanged."""
    formatter = TextFormatter("%(message)s")
    record = logging.LogRecord("loom", logging.INFO, __file__, 1, "resumed", None, None)
    with tracing.step("charge", "0/charge/0", 1):
        at = trace.get_current_span().get_span_context()
        within = formatter.format(record)

    assert within == f"resumed trace_id={at.trace_id:032x} span_id={at.span_id:016x}"
    assert formatter.format(record) == "resumed"


def test_json_logs_contain_the_trace_and_the_execution_of_their_span(spans: Spans) -> None:
    """Many log messages name no execution themselves."""
    ref = ExecutionRef(namespace=Namespace("shop"), execution_id=ExecutionId("order-18"), incarnation=Incarnation(1))
    record = logging.LogRecord("loom", logging.INFO, __file__, 1, "woken", None, None)
    with tracing.sweep(ref, "overdue"):
        at = trace.get_current_span().get_span_context()
        line = json.loads(JsonFormatter().format(record))

    assert (line["trace_id"], line["span_id"]) == (f"{at.trace_id:032x}", f"{at.span_id:016x}")
    assert line["execution_id"] == "order-18"
