"""Exporters over OTLP that log one line when the collector stops taking their data, and one when it takes it again.

Importing this loads OpenTelemetry's SDK: import it only where there is an endpoint.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence
from typing import Any

from opentelemetry.exporter.otlp.proto.http import metric_exporter, trace_exporter
from opentelemetry.sdk.metrics.export import MetricExportResult, MetricsData
from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.sdk.trace.export import SpanExportResult

from loom import metrics

log = logging.getLogger(__name__)

QUEUE_LOG = "opentelemetry.sdk._shared_internal"
"""The logger of a line for each time that the queue for spans is full, as it is throughout an outage."""


class SpanExporter(trace_exporter.OTLPSpanExporter):
    """An exporter that counts the spans that the collector did not take."""

    def __init__(self, timeout_s: float | None) -> None:
        super().__init__(timeout=timeout_s)
        self._outage = Outage("traces", trace_exporter.__name__)
        logging.getLogger(QUEUE_LOG).setLevel(logging.ERROR)

    def export(self, spans: Sequence[ReadableSpan]) -> SpanExportResult:
        result = super().export(spans)
        if result is not SpanExportResult.SUCCESS:
            metrics.OTLP_DROPPED.add(len(spans))
        self._outage.note(is_over=result is SpanExportResult.SUCCESS)
        return result


class MetricExporter(metric_exporter.OTLPMetricExporter):
    """An exporter of totals: after an outage the next export makes up for the missing ones."""

    def __init__(self, timeout_s: float | None) -> None:
        super().__init__(timeout=timeout_s)
        self._outage = Outage("metrics", metric_exporter.__name__)

    def export(
        self, metrics_data: MetricsData, timeout_millis: float | None = 10_000, **kwargs: Any
    ) -> MetricExportResult:
        result = super().export(metrics_data, timeout_millis, **kwargs)
        self._outage.note(is_over=result is MetricExportResult.SUCCESS)
        return result


class Outage(logging.Handler):
    """A handler that replaces a library's log, which has lines for each attempt, by one line for each change."""

    def __init__(self, what: str, library: str) -> None:
        super().__init__()
        self._what = what
        self._reason: str | None = None
        self._is_out = False
        logger = logging.getLogger(library)
        logger.handlers, logger.propagate = [self], False
        logger.setLevel(logging.WARNING)  # its parent's level may hide the reason

    def emit(self, record: logging.LogRecord) -> None:
        """Remember the first line of a failed export, which has the reason; later lines only report retries."""
        self._reason = self._reason or record.getMessage()

    def note(self, *, is_over: bool) -> None:
        """Log if exports have begun to fail or to work again. Call this after each export."""
        if is_over and self._is_out:
            log.info("the collector takes %s again", self._what)
        elif not is_over and not self._is_out:
            log.warning("the collector takes no %s, they are dropped until it does: %s", self._what, self._reason)
        self._is_out, self._reason = not is_over, None
