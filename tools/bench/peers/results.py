"""Results of a run. `docs/benchmarks.json` keeps those that the document shows."""

from __future__ import annotations

import statistics
from collections.abc import Mapping
from dataclasses import dataclass, field

GROUPS = ("services", "workers", "Postgres", "others")
"""Groups of processes whose CPU time is measured. `others` are the client and the broker."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Throughput:
    """Workflows per second of a system with so many workers, and CPU milliseconds per workflow, for each round."""

    system: str
    workers: int
    shape: str
    rates: list[float] = field(default_factory=list)
    cpu_ms: dict[str, list[float]] = field(default_factory=lambda: {group: [] for group in GROUPS})

    @property
    def rate(self) -> float:
        return statistics.median(self.rates)

    def add(self, rate: float, cpu_ms: Mapping[str, float]) -> None:
        """Add the result of a round."""
        self.rates.append(round(rate, 4))
        for group, value in cpu_ms.items():
            self.cpu_ms[group].append(round(value, 2))

    def cpu_of(self, group: str) -> float:
        """Return the median of the CPU milliseconds per workflow."""
        return statistics.median(self.cpu_ms[group])


@dataclass(frozen=True, slots=True, kw_only=True)
class Latency:
    """A latency of a system, with one workflow at a time."""

    system: str
    span: str
    took_ms: list[float] = field(default_factory=list)

    def percentile(self, percent: int) -> float:
        """Return the time within which so many percent have passed."""
        return sorted(self.took_ms)[min(len(self.took_ms) - 1, len(self.took_ms) * percent // 100)]


@dataclass(frozen=True, slots=True, kw_only=True)
class Results:
    """Everything that a run has measured, and facts about the run such as the machine, by their names."""

    facts: dict[str, str]
    throughput: list[Throughput] = field(default_factory=list)
    latencies: list[Latency] = field(default_factory=list)
    elsewhere: dict[str, Results] = field(default_factory=dict)  # on the databases other than the local Postgres

    def throughput_of(self, system: str, workers: int, shape: str) -> Throughput:
        """Return the entry to which rounds are added. The first time, create it."""
        found = self.locate_throughput(system, workers, shape)
        if found is None:
            found = Throughput(system=system, workers=workers, shape=shape)
            self.throughput.append(found)
        return found

    def locate_throughput(self, system: str, workers: int, shape: str) -> Throughput | None:
        """Return the entry, or None if there is none."""
        key = (system, workers, shape)
        return next((each for each in self.throughput if (each.system, each.workers, each.shape) == key), None)

    def list_best(self, shape: str) -> list[Throughput]:
        """Return each system's entry with its best number of workers. One with fewer rounds was given up."""
        found = [each for each in self.throughput if each.shape == shape]
        systems = dict.fromkeys(each.system for each in found)
        entries = ([each for each in found if each.system == system] for system in systems)
        return [max(own, key=lambda each: (len(each.rates), each.rate)) for own in entries]

    def read_rates(self, shape: str) -> dict[str, float]:
        """Return the rate of each system with its best number of workers."""
        return {each.system: each.rate for each in self.list_best(shape)}

    def latency_of(self, system: str, span: str) -> Latency:
        """Return the entry to which rounds are added. The first time, create it."""
        for each in self.latencies:
            if (each.system, each.span) == (system, span):
                return each
        self.latencies.append(Latency(system=system, span=span))
        return self.latencies[-1]
