"""Trace export while the collector is down."""

from __future__ import annotations

import logging
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider

from loom import metrics
from loom_servicekit.observing.otlp import SpanExporter
from loom_servicekit.observing.span_export import TIMEOUT_S
from tests.fixtures.ports import keepable_ports


class Collector(BaseHTTPRequestHandler):
    """A collector that accepts everything."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *args: object) -> None:
        pass


def span() -> ReadableSpan:
    """Return a span that has ended."""
    begun = TracerProvider(shutdown_on_exit=False).get_tracer("test").start_span("charge")
    begun.end()
    assert isinstance(begun, ReadableSpan)
    return begun


def test_a_collector_outage_is_logged_twice_and_lost_spans_are_counted(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """The library logs each attempt, which would be a line per second for hours."""
    (port,) = keepable_ports(1)
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", f"http://127.0.0.1:{port}")
    caplog.set_level(logging.CRITICAL, "opentelemetry")  # as `loom doctor` leaves it
    caplog.set_level(logging.INFO)
    exporter = SpanExporter(timeout_s=TIMEOUT_S)
    dropped = metrics.OTLP_DROPPED.total

    for _ in range(2):
        exporter.export([span(), span()])
    during = [record.getMessage() for record in caplog.records]
    with ThreadingHTTPServer(("127.0.0.1", port), Collector) as server:
        serving = threading.Thread(target=server.serve_forever, args=(0.05,))
        serving.start()
        for _ in range(3):
            exporter.export([span()])
        server.shutdown()
        serving.join()
    exporter.shutdown()

    (began,) = during
    assert began.startswith("the collector takes no traces, they are dropped until it does: ")
    assert "refused" in began
    assert [record.getMessage() for record in caplog.records[1:]] == ["the collector takes traces again"]
    assert metrics.OTLP_DROPPED.total - dropped == 4
