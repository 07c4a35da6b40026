"""Export of metrics: to Prometheus on a separate port, and by OTLP if the environment asks for it.

The libraries are loaded only if one of them is on.
"""

from __future__ import annotations

import asyncio
import logging
import os
import threading
from collections.abc import Iterator, Mapping, Set
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING

from opentelemetry import metrics

from loom.instruments import Counter, Histogram, Recorder
from loom.metrics import CATALOGUE, LOOP_LAG
from loom_servicekit.observing.span_export import TIMEOUT_S, resource_of, shut_down
from loom_servicekit.settings import Port, read_settings

if TYPE_CHECKING:
    from opentelemetry.sdk.metrics.export import MetricReader
    from prometheus_client import CollectorRegistry

log = logging.getLogger(__name__)

PULSE_S = 1.0

_TIMEOUTS = ("OTEL_EXPORTER_OTLP_METRICS_TIMEOUT", "OTEL_EXPORTER_OTLP_TIMEOUT")


@dataclass(frozen=True, slots=True, kw_only=True)
class MetricsSettings:
    """The address of this process's metrics."""

    host: str = "127.0.0.1"
    """Address of the port for Prometheus. There is no access control, so let only Prometheus reach the port."""
    port: Port | None = None
    """Port for Prometheus. 0 picks a free port. If unset, the process serves no metrics."""


def metrics_settings(environ: Mapping[str, str]) -> MetricsSettings:
    """Read the settings of a process that has no others. Raises SettingsError."""
    return read_settings(MetricsSettings, environ, "LOOM_METRICS_")


def is_read(settings: MetricsSettings, environ: Mapping[str, str] = os.environ) -> bool:
    """Return whether the metrics of this process are exported."""
    return settings.port is not None or is_pushed(environ)


def is_pushed(environ: Mapping[str, str]) -> bool:
    """Return whether OTEL_* variables ask for metrics. A general endpoint alone doesn't: Jaeger takes only traces."""
    if environ.get("OTEL_SDK_DISABLED", "").lower() == "true" or environ.get("OTEL_METRICS_EXPORTER") == "none":
        return False
    if environ.get("OTEL_EXPORTER_OTLP_METRICS_ENDPOINT"):
        return True
    return "otlp" in environ.get("OTEL_METRICS_EXPORTER", "") and bool(environ.get("OTEL_EXPORTER_OTLP_ENDPOINT"))


@contextmanager
def export_metrics(
    service: str,
    roles: Set[str],
    settings: MetricsSettings,
    environ: Mapping[str, str] = os.environ,
    *,
    serves_folder: bool = True,
) -> Iterator[None]:
    """Export the metrics of this process. `roles`: the services whose work it does. Needs a running event loop.

    Turn `serves_folder` off if another process serves the same PROMETHEUS_MULTIPROC_DIR.
    """
    with ExitStack() as opened:
        readers: list[MetricReader] = []
        if settings.port is not None:
            readers += opened.enter_context(
                _serve_prometheus(
                    settings.host,
                    settings.port,
                    is_alone=not is_pushed(environ),
                    has_steps="worker" in roles,
                    serves_folder=serves_folder,
                )
            )
        if is_pushed(environ):
            readers.append(_make_otlp_reader(environ))
        if readers:
            opened.enter_context(_install_provider(service, readers))
            for metric in CATALOGUE:
                if isinstance(metric, Counter) and not roles.isdisjoint(metric.fed_by):
                    metric.begin()
        yield


@contextmanager
def _install_provider(service: str, readers: list[MetricReader]) -> Iterator[None]:
    from opentelemetry.sdk.metrics import AlwaysOffExemplarFilter, MeterProvider

    provider = MeterProvider(
        readers, resource_of(service), exemplar_filter=AlwaysOffExemplarFilter(), shutdown_on_exit=False
    )
    metrics.set_meter_provider(provider)
    pulse = asyncio.get_running_loop().create_task(_measure_lag(), name="event loop lag")
    try:
        yield
    finally:
        pulse.cancel()
        shut_down(provider)


@contextmanager
def _serve_prometheus(
    host: str, port: int, *, is_alone: bool, has_steps: bool = False, serves_folder: bool = True
) -> Iterator[list[MetricReader]]:
    """Serve scrapes from a thread, so that they work while the loop is blocked. If the port is taken, only log it.

    `is_alone`: no other exporter needs the metrics. `has_steps`: the user's code runs here, and may have metrics.
    """
    from opentelemetry.exporter.prometheus import PrometheusMetricReader
    from prometheus_client import CollectorRegistry, ProcessCollector, start_http_server

    from loom_servicekit.observing.scrapes import ScrapeHandler
    from loom_servicekit.observing.user_metrics import UserMetrics, has_folder

    registry = CollectorRegistry()
    try:
        server, thread = start_http_server(port, host, registry)
    except OSError as error:
        log.error(
            "can't serve metrics on %s:%d (%s): set a different LOOM_METRICS_PORT for each process", host, port, error
        )
        yield []
        return
    server.RequestHandlerClass = ScrapeHandler
    log.info("metrics on http://%s:%d/metrics", host, server.server_port)
    of_process = ProcessCollector(registry=registry)
    if has_steps:
        registry.register(UserMetrics(of_process.collect(), serves_folder=serves_folder))
    if is_alone and not has_folder():  # Loom's histograms would be written to the user's folder, and fail without it
        for metric in CATALOGUE:
            if isinstance(metric, Histogram):
                _feed_prometheus(metric, registry)
    try:
        yield [PrometheusMetricReader(scope_info_enabled=False, registry=registry)]
    finally:
        server.shutdown()
        server.server_close()
        thread.join()


def _feed_prometheus(metric: Histogram, registry: CollectorRegistry) -> None:
    """Record durations with Prometheus' own client, which is faster than OpenTelemetry's SDK."""
    import prometheus_client

    prometheus_client.disable_created_metrics()  # type: ignore[no-untyped-call]
    histogram = prometheus_client.Histogram(
        metric.name, metric.help, [*metric.labels], buckets=metric.buckets, registry=None
    )
    is_first = threading.Lock()  # never released

    def open_series(values: tuple[str, ...]) -> Recorder:
        if is_first.acquire(blocking=False):  # not earlier, so that a process exports only its own histograms
            registry.register(histogram)
        return (histogram.labels(*values) if values else histogram).observe

    metric.feed(open_series)


def _make_otlp_reader(environ: Mapping[str, str]) -> MetricReader:
    from opentelemetry.sdk.metrics.export import PeriodicExportingMetricReader

    from loom_servicekit.observing.otlp import MetricExporter, choose_protocol

    is_timed = any(environ.get(name) for name in _TIMEOUTS)
    exporter = MetricExporter(None if is_timed else TIMEOUT_S, choose_protocol(environ, "METRICS"))
    return PeriodicExportingMetricReader(exporter)


async def _measure_lag() -> None:
    loop = asyncio.get_running_loop()
    while True:
        due_at = loop.time() + PULSE_S
        await asyncio.sleep(PULSE_S)
        LOOP_LAG.record(max(0.0, loop.time() - due_at))
