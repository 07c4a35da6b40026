"""Export of spans to a collector by OTLP, from a separate thread that never delays the work.

The libraries are loaded only if an endpoint is set, so that `loom start` stays fast without one.
"""

from __future__ import annotations

import os
import secrets
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from opentelemetry import trace

from loom.threads import NoThreadError, start_thread
from loom.tracing import CONTINUE_MS, set_threshold
from loom_servicekit.settings import read_settings

if TYPE_CHECKING:
    from opentelemetry.sdk.metrics import MeterProvider
    from opentelemetry.sdk.resources import Resource
    from opentelemetry.sdk.trace import TracerProvider

    from loom_servicekit.observing.otlp import SpanExporter

TIMEOUT_S = 2
QUEUE_SPANS = 2_048
BATCH_SPANS = 256
DELAY_MS = 500
SHUTDOWN_S = 3.0

_INSTANCE = secrets.token_hex(8)  # identifies this start of the process in its traces and metrics

_ENDPOINTS = ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT")
_TIMEOUTS = ("OTEL_EXPORTER_OTLP_TRACES_TIMEOUT", "OTEL_EXPORTER_OTLP_TIMEOUT")


@dataclass(frozen=True, slots=True, kw_only=True)
class TracingSettings:
    """The traces that a process records."""

    ratio: float = 0.1
    """Share of traces to record. The first span decides for the whole trace. `loom dev`, the demo and commands record
    all of their traces. Use the same value for all services and workers."""
    continue_ms: int = CONTINUE_MS
    """Time after which an execution that resumes starts a new trace, with links to the previous trace."""

    def __post_init__(self) -> None:
        if not 0 <= self.ratio <= 1:
            raise ValueError("LOOM_TRACING_RATIO: must be between 0 and 1")
        if self.continue_ms < 0:
            raise ValueError("LOOM_TRACING_CONTINUE_MS: must be 0 or more")


def tracing_settings(environ: Mapping[str, str], *, ratio: float = 0.1) -> TracingSettings:
    """Read the settings of a process that has no others; `ratio` is the default share. Raises SettingsError."""
    return read_settings(TracingSettings, {"LOOM_TRACING_RATIO": str(ratio), **environ}, "LOOM_TRACING_")


def is_wanted(environ: Mapping[str, str]) -> bool:
    """Return whether an endpoint for spans is set and OTEL_* variables don't turn them off."""
    off = environ.get("OTEL_SDK_DISABLED", "").lower() == "true" or environ.get("OTEL_TRACES_EXPORTER") == "none"
    return not off and any(environ.get(name) for name in _ENDPOINTS)


@contextmanager
def export_spans(service: str, settings: TracingSettings, environ: Mapping[str, str] = os.environ) -> Iterator[None]:
    """Export the spans of this process under the name `service`. Does nothing if `environ` has no endpoint."""
    if not is_wanted(environ):
        yield
        return
    set_threshold(settings.continue_ms)
    provider = open_provider(service, settings, environ)
    trace.set_tracer_provider(provider)
    try:
        yield
    finally:
        shut_down(provider)


def export_step_spans() -> AbstractContextManager[None]:
    """Export the spans of a step's process, as `loom run` does for the worker. Raises SettingsError."""
    return export_spans("worker", tracing_settings(os.environ))


def open_provider(service: str, settings: TracingSettings, environ: Mapping[str, str]) -> TracerProvider:
    """Return a provider that exports spans. OTEL_* variables take precedence over the settings and over our limits."""
    from opentelemetry.sdk.trace import TracerProvider
    from opentelemetry.sdk.trace.export import BatchSpanProcessor

    from loom_servicekit.observing.sampling import LoomSampler

    def default_for(variable: str, value: int) -> int | None:
        return None if environ.get(variable) else value

    provider = TracerProvider(
        sampler=None if environ.get("OTEL_TRACES_SAMPLER") else LoomSampler(settings.ratio),
        resource=resource_of(service),
        shutdown_on_exit=False,
    )
    processor = BatchSpanProcessor(
        _open_exporter(environ),
        max_queue_size=default_for("OTEL_BSP_MAX_QUEUE_SIZE", QUEUE_SPANS),
        max_export_batch_size=default_for("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", BATCH_SPANS),
        schedule_delay_millis=default_for("OTEL_BSP_SCHEDULE_DELAY", DELAY_MS),
    )
    provider.add_span_processor(processor)
    return provider


def _open_exporter(environ: Mapping[str, str]) -> SpanExporter:
    from loom_servicekit.observing.otlp import SpanExporter, choose_protocol

    is_timed = any(environ.get(name) for name in _TIMEOUTS)
    return SpanExporter(None if is_timed else TIMEOUT_S, choose_protocol(environ, "TRACES"))


def is_collected(environ: Mapping[str, str]) -> bool:
    """Send an empty export and return whether the collector accepted it. Blocks."""
    from opentelemetry.sdk.trace.export import SpanExportResult

    exporter = _open_exporter(environ)
    try:
        return exporter.export(()) is SpanExportResult.SUCCESS
    finally:
        exporter.shutdown()


def resource_of(service: str) -> Resource:
    """Describe this process to a collector. OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES take precedence."""
    from opentelemetry.sdk.resources import OTELResourceDetector, Resource

    named = {"service.name": service, "service.namespace": "loom", "service.instance.id": _INSTANCE}
    return Resource.create(named).merge(OTELResourceDetector().detect())


def shut_down(provider: TracerProvider | MeterProvider) -> None:
    """Export what is left, for SHUTDOWN_S at most: a collector that doesn't answer must not keep the process alive."""
    with suppress(NoThreadError):  # the last spans aren't worth a failed exit
        start_thread(provider.shutdown, "loom-telemetry").join(SHUTDOWN_S)
