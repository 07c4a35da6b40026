"""The metrics that a worker's steps record with `prometheus_client`. Importing this loads that library."""

from __future__ import annotations

import logging
import os
import threading
from collections.abc import Iterable, Iterator
from concurrent.futures import Future
from dataclasses import dataclass
from functools import partial

from prometheus_client import REGISTRY, Metric, generate_latest, multiprocess
from prometheus_client.openmetrics import exposition as openmetrics
from prometheus_client.registry import Collector

from loom.metrics import CATALOGUE
from loom.threads import NoThreadError, start_thread

log = logging.getLogger(__name__)

COLLECT_S = 2.0  # well below the 10 s after which Prometheus gives up the whole scrape
_SUFFIXES = ("", "_total", "_bucket", "_count", "_sum")


def has_folder() -> bool:
    """Return whether `prometheus_client` keeps its values in a folder that several processes share."""
    return "PROMETHEUS_MULTIPROC_DIR" in os.environ or "prometheus_multiproc_dir" in os.environ


class UserMetrics(Collector):
    """The multiprocess folder and the default registry, without whatever would spoil a scrape of Loom's metrics.

    `beside`: the metrics on the same port that aren't in the catalogue. Without `serves_folder`, another port serves
    the folder's sums, so this one omits those metrics. They would otherwise count once for each port.
    """

    def __init__(self, beside: Iterable[Metric], *, serves_folder: bool = True) -> None:
        self._serves_folder = serves_folder
        stems = [metric.name.removesuffix("_total") for metric in CATALOGUE] + [metric.name for metric in beside]
        self._own_names = {"target_info", *(stem + suffix for stem in stems for suffix in _SUFFIXES)}
        self._lock = threading.Lock()  # each scrape has a thread
        self._reading: Future[list[Metric]] | None = None
        self._warned: set[str] = set()

    def collect(self) -> list[Metric]:
        """Return the metrics, or none if they take too long."""
        with self._lock:
            # Without this check, a collector that hangs would cost a thread for each scrape.
            if self._reading is None or self._reading.done():
                begun: Future[list[Metric]] = Future()
                try:
                    start_thread(partial(self._read, begun), "user metrics")
                except NoThreadError:
                    return []  # the next scrape tries again
                self._reading = begun
            reading = self._reading
        try:
            return reading.result(COLLECT_S)
        except TimeoutError:
            self._warn(f"the metrics port omits your own metrics, because they take over {COLLECT_S:g} s to collect")
            return []

    def _read(self, reading: Future[list[Metric]]) -> None:
        metrics: list[Metric] = []
        taken = set(self._own_names)
        try:
            # The folder comes first, because its sums include this process.
            for metric in self._iterate_valid([_Folder()] if has_folder() else []):
                if _take_names(metric, taken) and self._serves_folder:
                    metrics.append(metric)
            # The registry's own `collect` ends at the first error.
            for metric in self._iterate_valid(list(REGISTRY._collector_to_names)):
                if _take_names(metric, taken):
                    metrics.append(metric)
        finally:
            reading.set_result(metrics)

    def _iterate_valid(self, collectors: Iterable[Collector]) -> Iterator[Metric]:
        for collector in collectors:
            try:
                found = _Fixed(list(collector.collect()))
                # A value that can't be written would otherwise fail the whole response.
                generate_latest(found)
                openmetrics.generate_latest(found)  # type: ignore[no-untyped-call]
            except Exception:
                self._warn(f"the metrics port omits {collector}, because it has failed", with_error=True)
            else:
                yield from found.metrics

    def _warn(self, message: str, *, with_error: bool = False) -> None:
        """Log each message once, because scrapes come every few seconds."""
        if message not in self._warned:
            self._warned.add(message)
            log.warning("%s", message, exc_info=with_error)


def _take_names(metric: Metric, taken: set[str]) -> bool:
    """Add the metric's names to `taken`, or return False if one is there already.

    Prometheus rejects a scrape with a repeated name. Both registries have the metrics of the process.
    """
    names = {metric.name, *(sample.name for sample in metric.samples)}
    if not taken.isdisjoint(names):
        return False
    taken.update(names)
    return True


class _Folder(Collector):
    """The library's collector, made at each scrape: it refuses a folder that doesn't exist yet."""

    def collect(self) -> Iterable[Metric]:
        metrics: Iterable[Metric] = multiprocess.MultiProcessCollector(None).collect()  # type: ignore[no-untyped-call]
        return metrics

    def __str__(self) -> str:
        return "PROMETHEUS_MULTIPROC_DIR"


@dataclass(frozen=True, slots=True)
class _Fixed(Collector):
    metrics: list[Metric]

    def collect(self) -> list[Metric]:
        return self.metrics
