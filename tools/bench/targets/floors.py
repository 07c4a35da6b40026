"""Floors that the measurements of `make bench` have to reach. None is a time, which would depend on the machine."""

from __future__ import annotations

import statistics
from collections.abc import Mapping
from dataclasses import dataclass

from tools.bench.targets.measurements import Series


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """A floor for the ratio of two measurements of the same round. Without `beside`, for one that has no unit.

    `is_ceiling`: the measurement must not be greater than the floor. `in_short`: the short form checks it, too.
    """

    measured: str
    beside: str = ""
    floor: float
    is_ceiling: bool = False
    in_short: bool = False

    def compute_ratio(self, series: Mapping[str, Series]) -> float:
        """Return the median of all rounds."""
        values = series[self.measured].values
        if self.beside:
            values = [value / other for value, other in zip(values, series[self.beside].values, strict=True)]
        return statistics.median(values)

    def is_reached(self, ratio: float, share: float = 1) -> bool:
        """Return whether the ratio reaches this share of the floor."""
        return ratio * share <= self.floor if self.is_ceiling else ratio >= self.floor * share


TARGETS = (
    Target(measured="append over REST", beside="pgbench, 64 at a time", floor=0.3, in_short=True),
    Target(measured="append in batches over REST", beside="pgbench, 64 at a time", floor=0.3, in_short=True),
    Target(measured="shared append, 64 at a time", beside="single append, 64 at a time", floor=4, in_short=True),
    Target(measured="shared append, 256 at a time", beside="single append, 256 at a time", floor=6),
    Target(measured="shared append, 64 at a time", beside="pgbench, 64 at a time", floor=1.3),
    Target(measured="shared append, 256 at a time", beside="pgbench, 256 at a time", floor=1.3),
    Target(measured="append in batches over REST", beside="pgbench, 64 at a time", floor=2.5),
    Target(measured="shared append, 1 at a time", beside="single append, 1 at a time", floor=0.9),
    Target(measured="resume", beside="resume without guards", floor=0.93, in_short=True),
    Target(measured="resume", beside="acquire, then resume", floor=1.2),
    Target(measured="execution", beside="execution without guards", floor=0.9),
    Target(measured="overload, p99 / p50 of one caller", floor=15, is_ceiling=True),
    Target(measured="overload, appends waiting at the end", floor=0, is_ceiling=True),
    Target(measured="flushes per append", floor=0.03, is_ceiling=True),
    Target(measured="append to a long log", beside="append to a short log", floor=0.8),
    Target(measured="read the end of a long log", beside="read the end of a short log", floor=0.8),
    Target(measured="append, last seconds", beside="append, first seconds", floor=0.8),
)
