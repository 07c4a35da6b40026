"""Counters, gauges and histograms with Prometheus names and labels from closed sets.

They feed OpenTelemetry's API, which does nothing until the process installs a provider. Any thread may use them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import lru_cache, partial
from itertools import product
from threading import Lock
from typing import ClassVar, Literal

from opentelemetry import metrics
from opentelemetry.metrics import CallbackOptions, Observation

Role = Literal["event-store", "supervisor", "timers", "retention", "worker"]
Labels = Mapping[str, frozenset[str] | None]
"""The values that each label may have. None: whoever feeds the metric bounds them, as a router does its routes."""

Recorder = Callable[[float], None]

OTHER = "other"  # replaces a value that isn't in its set, so that no caller can create an unlimited number of series

SERIES_CACHED = 256

_SUFFIX = {"": "", "s": "_seconds"}
_meter = metrics.get_meter("loom")


class Metric:
    """One metric, named as Prometheus shows it. `fed_by`: the processes that export it."""

    kind: ClassVar[str]

    def __init__(
        self, name: str, help: str, *, fed_by: tuple[Role, ...], unit: str = "", labels: Labels | None = None
    ) -> None:
        self.name = name
        self.help = help
        self.unit = unit
        self.fed_by = fed_by
        self.labels = labels or {}
        self._values_of = lru_cache(SERIES_CACHED)(self._bound)

    @property
    def dotted(self) -> str:
        """OpenTelemetry's name: exporters to Prometheus append the unit and, to counters, `_total`."""
        return self.name.removesuffix("_total").removesuffix(_SUFFIX[self.unit]).replace("_", ".")

    def _bound(self, **labels: str) -> tuple[str, ...]:
        """Return the value of each label, in the catalogue's order. Never raises: metrics must not break calls."""
        return tuple(
            labels.get(label, OTHER) if allowed is None or labels.get(label) in allowed else OTHER
            for label, allowed in self.labels.items()
        )


class _StoredMetric(Metric):
    """A metric whose values are kept here and read when they are exported."""

    def __init__(
        self, name: str, help: str, *, fed_by: tuple[Role, ...], unit: str = "", labels: Labels | None = None
    ) -> None:
        super().__init__(name, help, fed_by=fed_by, unit=unit, labels=labels)
        self._lock = Lock()
        self._series: dict[tuple[str, ...], float] = {}

    @property
    def total(self) -> float:
        """The sum over all series."""
        return sum(self.series().values())

    def series(self) -> dict[tuple[str, ...], float]:
        """Return the current values by their label values."""
        with self._lock:
            return dict(self._series)

    def _observe(self, options: CallbackOptions) -> list[Observation]:
        return [
            Observation(value, dict(zip(self.labels, values, strict=True))) for values, value in self.series().items()
        ]


class Counter(_StoredMetric):
    """The number of times that something happened since the process started."""

    kind = "counter"

    def __init__(self, name: str, help: str, *, fed_by: tuple[Role, ...], labels: Labels | None = None) -> None:
        super().__init__(name, help, fed_by=fed_by, labels=labels)
        _meter.create_observable_counter(self.dotted, [self._observe], description=help)

    def add(self, number: int = 1, /, **labels: str) -> None:
        """Add `number` to the series of these labels."""
        values = self._values_of(**labels)
        with self._lock:
            self._series[values] = self._series.get(values, 0) + number

    def begin(self) -> None:
        """Export 0 for every series: an alert on an increase misses the first event of a series that starts at 1."""
        for values in product(*(sorted(allowed or ()) for allowed in self.labels.values())):
            self.add(0, **dict(zip(self.labels, values, strict=True)))


class Gauge(_StoredMetric):
    """The current value of something. Not exported before it is set, nor after `clear`."""

    kind = "gauge"

    def __init__(
        self, name: str, help: str, *, fed_by: tuple[Role, ...], unit: str = "", labels: Labels | None = None
    ) -> None:
        super().__init__(name, help, fed_by=fed_by, unit=unit, labels=labels)
        _meter.create_observable_gauge(self.dotted, [self._observe], unit, help)

    def set(self, value: float, /, **labels: str) -> None:
        """Replace the value of the series of these labels."""
        values = self._values_of(**labels)
        with self._lock:
            self._series[values] = value

    def replace(self, series: Mapping[tuple[str, ...], float]) -> None:
        """Replace all series at once. The keys have the values of the labels, in their order."""
        with self._lock:
            self._series = dict(series)

    def clear(self) -> None:
        """Stop exporting, because another process exports the value now, or because it is unknown."""
        with self._lock:
            self._series.clear()


class Histogram(Metric):
    """The distribution of durations, in seconds. `buckets`: their upper bounds."""

    kind = "histogram"

    def __init__(
        self,
        name: str,
        help: str,
        *,
        fed_by: tuple[Role, ...],
        buckets: tuple[float, ...],
        labels: Labels | None = None,
    ) -> None:
        super().__init__(name, help, fed_by=fed_by, unit="s", labels=labels)
        self.buckets = buckets
        try:
            histogram = _meter.create_histogram(self.dotted, "s", help, explicit_bucket_boundaries_advisory=buckets)
        except TypeError:  # before opentelemetry-api 1.30, only the provider's views can choose the buckets
            histogram = _meter.create_histogram(self.dotted, "s", help)
        self.feed(lambda values: partial(histogram.record, attributes=dict(zip(self.labels, values, strict=True))))

    def feed(self, open_series: Callable[[tuple[str, ...]], Recorder]) -> None:
        """From now on, pass each duration to the recorder that `open_series` returns for the values of its labels."""
        self.series_of: Callable[..., Recorder] = lru_cache(SERIES_CACHED)(
            lambda *values: open_series(self._bound(**dict(zip(self.labels, values, strict=False))))
        )

    def record(self, seconds: float, /, **labels: str) -> None:
        """Add one duration to the series of these labels. `series_of(*values)(seconds)` does the same, faster."""
        self.series_of(*self._values_of(**labels))(seconds)
