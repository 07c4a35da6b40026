"""The size of a cluster, computed from the CPU time that a workflow costs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil
from statistics import median

from tools.bench.document import describe_run, format_table

GROUPS = ("services", "workers", "Postgres", "Kafka", "clients")
RATES = (100, 1_000, 10_000)  # workflows per second
PLANNED_MS = 700  # of each core's second; the rest is for peaks


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """Results with so many event stores, one for each round. `busy`: the share of the machine's CPU time in use."""

    event_stores: int
    rates: list[float] = field(default_factory=list)
    cpu_ms: dict[str, list[float]] = field(default_factory=lambda: {group: [] for group in GROUPS})
    busy: list[float] = field(default_factory=list)

    def add(self, rate: float, cpu_ms: Mapping[str, float], *, busy: float) -> None:
        """Add the results of a round."""
        self.rates.append(rate)
        self.busy.append(busy)
        for group, value in cpu_ms.items():
            self.cpu_ms[group].append(value)

    def cpu_of(self, group: str) -> float:
        """Return the median of the CPU milliseconds per workflow."""
        return median(self.cpu_ms[group])

    def find_busiest(self) -> tuple[str, float]:
        """Return the part that limits the rate, and how busy it is. An event store and a worker use one core each."""
        cores = {group: self.cpu_of(group) * median(self.rates) / 1000 / self.event_stores for group in GROUPS}
        shares = {
            "machine": median(self.busy),
            "event stores": cores["services"],
            "workers": cores["workers"],
        }
        return max(shares.items(), key=lambda item: item[1])


@dataclass(frozen=True, slots=True, kw_only=True)
class Messages:
    """CPU milliseconds that a message costs the event store that publishes it, and each other one that reads it."""

    publisher_ms: float
    reader_ms: float


def compute_size(rate: int, row: Row, messages: Messages) -> list[int]:
    """Return the number of shards, and the cores for all event stores, workers, Postgres servers and brokers.

    A shard is full when the event store that publishes its messages is. A workflow writes one message, which
    all event stores read.
    """
    shards = ceil(rate * messages.publisher_ms / PLANNED_MS)
    each = rate / shards
    event_stores = each * row.cpu_of("services") / (PLANNED_MS - each * messages.reader_ms)
    others = (each * row.cpu_of(group) / PLANNED_MS for group in ("workers", "Postgres", "Kafka"))
    return [shards, *(shards * ceil(cores) for cores in (event_stores, *others))]


def format_sections(rows: Sequence[Row], messages: Messages) -> dict[str, str]:
    """Return the sections of docs/operate/sizing.md. The first row is that of one event store."""
    return {"replicas": f"{format_rows(rows)}\n\n{describe_run()}", "sizes": format_sizes(rows[0], messages)}


def format_sizes(row: Row, messages: Messages) -> str:
    """Return the table of sizes for RATES."""
    heads = ("workflows/s", "shards", "event stores", "workers", "Postgres", "Kafka")
    return format_table(heads, ([f"{rate:,}", *map(str, compute_size(rate, row, messages))] for rate in RATES))


def format_rows(rows: Sequence[Row]) -> str:
    """Return the results, as multiples of the first row. docs/choose/benchmarks.md has the absolute figures."""
    heads = ("event stores", "rate", "CPU time of the services", "CPU time of all processes", "busiest")
    return format_table(heads, (_format_row(row, rows[0]) for row in rows))


def _format_row(row: Row, first: Row) -> Iterator[str]:
    part, share = row.find_busiest()
    yield from (str(row.event_stores), f"{median(row.rates) / median(first.rates):.2f}")
    for groups in (("services",), GROUPS):
        yield f"{sum(map(row.cpu_of, groups)) / sum(map(first.cpu_of, groups)):.1f}"
    yield f"{part}, {share:.0%}"
