"""Measurements of a run, by name. Every round adds an element to each of them."""

from __future__ import annotations

import statistics
import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AbstractAsyncContextManager, contextmanager
from dataclasses import dataclass, field

from tests.fixtures.cpu_time import read_cpu_s
from tests.fixtures.postgres import Postgres


@dataclass(frozen=True, slots=True)
class Series:
    """Calls per second, unless the name says otherwise. CPU times are microseconds per call."""

    values: list[float] = field(default_factory=list)
    p50_ms: list[float] = field(default_factory=list)
    service_us: list[float] = field(default_factory=list)
    postgres_us: list[float] = field(default_factory=list)


@dataclass(frozen=True, slots=True, kw_only=True)
class Bench:
    """A Postgres, and everything that was measured on it.

    `seconds`: how long to repeat a call. `callers`: the numbers of calls at a time.
    """

    server: Postgres
    seconds: float
    callers: Sequence[int] = (64,)
    series: dict[str, Series] = field(default_factory=dict)

    def add(self, name: str, value: float) -> None:
        """Add the value of this round."""
        self.series.setdefault(name, Series()).values.append(value)

    @contextmanager
    def measure(self, name: str, service: int | None = None) -> Iterator[list[float]]:
        """Measure the calls made in the block, which adds the seconds that each of them took to the list.

        `service`: the process id of the store, if it isn't in this process.
        """
        took: list[float] = []
        before, began = self._read_cpu_s(service), time.perf_counter()
        yield took
        seconds, after = time.perf_counter() - began, self._read_cpu_s(service)
        self.add(name, len(took) / seconds)
        series = self.series[name]
        series.p50_ms.append(statistics.median(took) * 1000)
        series.service_us.append((after[0] - before[0]) / len(took) * 1e6)
        series.postgres_us.append((after[1] - before[1]) / len(took) * 1e6)

    def _read_cpu_s(self, service: int | None) -> tuple[float, float]:
        assert self.server.process is not None
        own = time.process_time() if service is None else read_cpu_s(service)
        return own, read_cpu_s(self.server.process.pid)


Round = Callable[[], Awaitable[None]]
Experiment = Callable[[Bench], AbstractAsyncContextManager[Round]]
"""Prepares stores, and yields a function that measures them once."""
