"""Exporters over OTLP that log one line when the collector stops taking their data, and one when it takes it again.

Importing this loads OpenTelemetry's SDK: import it only where there is an endpoint.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Mapping, Sequence
from importlib import import_module
from typing import Any

from opentelemetry.sdk.metrics import export as metric_sdk
from opentelemetry.sdk.metrics.export import MetricExportResult, MetricsData
from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.sdk.trace import export as trace_sdk
from opentelemetry.sdk.trace.export import SpanExportResult

from loom import metrics

log = logging.getLogger(__name__)

QUEUE_LOG = "opentelemetry.sdk._shared_internal"
"""The logger of a line for each time that the queue for spans is full, as it is throughout an outage."""

HTTP, GRPC = "http/protobuf", "grpc"
_PACKAGES = {HTTP: "opentelemetry.exporter.otlp.proto.http", GRPC: "opentelemetry.exporter.otlp.proto.grpc"}
"""The library of each protocol. Only the one in use is loaded."""
PROTOCOL_ADVICE = "OTEL_EXPORTER_OTLP_PROTOCOL must fit the port, usually grpc for 4317 and http/protobuf for 4318"


def choose_protocol(environ: Mapping[str, str], signal: str) -> str:
    """Return the protocol for `TRACES` or `METRICS`. If Loom lacks the one that is set, log that and use HTTP."""
    for name in (f"OTEL_EXPORTER_OTLP_{signal}_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL"):
        protocol = environ.get(name, "").strip().lower()
        if protocol in _PACKAGES:
            return protocol
        if protocol:
            log.warning("%s is neither grpc nor http/protobuf, so Loom exports with http/protobuf", name)
            break
    return HTTP


class SpanExporter(trace_sdk.SpanExporter):
    """An exporter that counts the spans that the collector did not take."""

    def __init__(self, timeout_s: float | None, protocol: str = HTTP) -> None:
        library = import_module(f"{_PACKAGES[protocol]}.trace_exporter")
        self._exporter: trace_sdk.SpanExporter = library.OTLPSpanExporter(timeout=timeout_s)
        self._outage = Outage("traces", protocol)
        logging.getLogger(QUEUE_LOG).setLevel(logging.ERROR)

    def export(self, spans: Sequence[ReadableSpan]) -> SpanExportResult:
        result = self._exporter.export(spans)
        if result is not SpanExportResult.SUCCESS:
            metrics.OTLP_DROPPED.add(len(spans))
        self._outage.track(is_over=result is SpanExportResult.SUCCESS)
        return result

    def shutdown(self) -> None:
        self._exporter.shutdown()


class MetricExporter(metric_sdk.MetricExporter):
    """An exporter of totals: after an outage the next export makes up for the missing ones."""

    def __init__(self, timeout_s: float | None, protocol: str = HTTP) -> None:
        library = import_module(f"{_PACKAGES[protocol]}.metric_exporter")
        self._exporter: metric_sdk.MetricExporter = library.OTLPMetricExporter(timeout=timeout_s)
        super().__init__(self._exporter._preferred_temporality, self._exporter._preferred_aggregation)
        self._outage = Outage("metrics", protocol)

    def force_flush(self, timeout_millis: float = 10_000) -> bool:
        return self._exporter.force_flush(timeout_millis)

    def shutdown(self, timeout_millis: float = 30_000, **kwargs: Any) -> None:
        self._exporter.shutdown(timeout_millis, **kwargs)

    def export(self, metrics_data: MetricsData, timeout_millis: float = 10_000, **kwargs: Any) -> MetricExportResult:
        result = self._exporter.export(metrics_data, timeout_millis, **kwargs)
        self._outage.track(is_over=result is MetricExportResult.SUCCESS)
        return result


class _Reasons(logging.Handler):
    """A handler that keeps the first line of each thread's export, which has the reason. Later ones report retries."""

    def __init__(self) -> None:
        super().__init__()
        self.by_thread: dict[int | None, str] = {}

    def emit(self, record: logging.LogRecord) -> None:
        self.by_thread.setdefault(record.thread, record.getMessage())


_REASONS = _Reasons()


class Outage:
    """Replaces the log of a protocol's library, which has lines for each attempt, by one line for each change."""

    def __init__(self, what: str, protocol: str) -> None:
        self._what = what
        self._protocol = protocol
        self._is_out = False
        logger = logging.getLogger(_PACKAGES[protocol])
        logger.handlers, logger.propagate = [_REASONS], False
        logger.setLevel(logging.WARNING)  # its parent's level may hide the reason

    def track(self, *, is_over: bool) -> None:
        """Log if exports have begun to fail or to work again. Call this after each export."""
        reason = _REASONS.by_thread.pop(threading.get_ident(), None)
        if is_over and self._is_out:
            log.info("the collector takes %s again", self._what)
        elif not is_over and not self._is_out:
            reason = f"{reason} (Loom sends {self._protocol}; {PROTOCOL_ADVICE})"
            log.warning("the collector takes no %s, they are dropped until it does: %s", self._what, reason)
        self._is_out = not is_over
