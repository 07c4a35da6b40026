"""The floors and goals of `make bench`. Each is a ratio, because a time would test the machine.

A *floor* is a ratio that this design has reached on a quiet machine, so a miss may be a regression. Machines differ
too much for an exact check, so a run only fails below half of a floor. A *goal* needs more than this design gives. It
is printed with its reason, and fails no run.
"""

from __future__ import annotations

import statistics
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from tools.bench.targets.measurements import Series


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """A floor for the ratio of two measurements of the same round. Without `beside`, for one that is a ratio.

    `is_ceiling`: the measurement must not be greater than the floor. `in_short`: the short form checks it, too.
    """

    measured: str
    beside: str = ""
    floor: float
    reason: str
    is_ceiling: bool = False
    is_goal: bool = False
    in_short: bool = False

    @property
    def name(self) -> str:
        return " / ".join(filter(None, (self.measured, self.beside)))

    @property
    def kind(self) -> str:
        return "goal" if self.is_goal else "floor"

    def compute_ratio(self, series: Mapping[str, Series]) -> float:
        """Return the median of all rounds."""
        values = series[self.measured].values
        if self.beside:
            values = [value / other for value, other in zip(values, series[self.beside].values, strict=True)]
        return statistics.median(values)

    def is_reached(self, ratio: float, share: float = 1) -> bool:
        """Return whether the ratio reaches this share of the floor."""
        return ratio * share <= self.floor if self.is_ceiling else ratio >= self.floor * share


def list_failures(targets: Iterable[Target], series: Mapping[str, Series]) -> list[str]:
    """Return the names of the floors that the measurements don't even reach by half."""
    floors = (target for target in targets if not target.is_goal)
    return [target.name for target in floors if not target.is_reached(target.compute_ratio(series), 1 / 2)]


TARGETS = (
    Target(
        measured="append over REST",
        beside="pgbench, 64 at a time",
        floor=0.3,
        reason="One event store should use a good part of what Postgres can write. The ratio compares one Python"
        " process with all cores, so a fast disk or a Python without optimisations lowers it.",
        in_short=True,
    ),
    Target(
        measured="append in batches over REST",
        beside="pgbench, 64 at a time",
        floor=0.3,
        reason="Busy workers send batches, so these must reach the floor of plain appends.",
        in_short=True,
    ),
    Target(
        measured="shared append, 64 at a time",
        beside="single append, 64 at a time",
        floor=4,
        reason="Sharing statements must pay for its complexity.",
        in_short=True,
    ),
    Target(
        measured="shared append, 256 at a time",
        beside="single append, 256 at a time",
        floor=6,
        reason="With more callers, more of them share each statement.",
    ),
    Target(
        measured="shared append, 256 at a time",
        beside="pgbench, 256 at a time",
        floor=1.3,
        reason="Under load, shared commits must beat a connection for each caller, although an append does more work.",
    ),
    Target(
        measured="shared append, 1 at a time",
        beside="single append, 1 at a time",
        floor=0.9,
        reason="A lone caller must not wait for others to share its statement.",
    ),
    Target(
        measured="resume",
        beside="resume without guards",
        floor=0.93,
        reason="The guard is a condition of the write, so it should cost almost nothing.",
        in_short=True,
    ),
    Target(
        measured="resume",
        beside="acquire, then resume",
        floor=1.2,
        reason="A resume is one transaction because that is faster than two (ADR 2).",
    ),
    Target(
        measured="execution",
        beside="execution without guards",
        floor=0.9,
        reason="Fencing may cost a whole execution a tenth at most.",
    ),
    Target(
        measured="overload, p99 / p50 of one caller",
        floor=15,
        reason="A burst must make statements larger, and not the wait for them longer. One slow flush or a new WAL"
        " file raises the p99, so rounds vary a lot.",
        is_ceiling=True,
    ),
    Target(
        measured="overload, share of appends left waiting",
        floor=0,
        reason="A burst must leave no backlog beyond the statements that are under way.",
        is_ceiling=True,
    ),
    Target(
        measured="append to a long log",
        beside="append to a short log",
        floor=0.8,
        reason="An append must not read the log.",
    ),
    Target(
        measured="read the end of a long log",
        beside="read the end of a short log",
        floor=0.8,
        reason="A read must not scan the events before its page.",
    ),
    Target(
        measured="append, last seconds",
        beside="append, first seconds",
        floor=0.8,
        reason="Plans that Postgres made for empty tables must stay fast as these grow.",
    ),
    Target(
        measured="shared append, 64 at a time",
        beside="pgbench, 64 at a time",
        floor=1.3,
        reason="Shared commits should beat pgbench with few callers, too. But pgbench is near its best there, and"
        " the store's Python shares the cores with Postgres.",
        is_goal=True,
    ),
    Target(
        measured="append in batches over REST",
        beside="pgbench, 64 at a time",
        floor=2.5,
        reason="A batch should cost little more than its rows. But the service checks and routes each call by"
        " itself, so a batch only saves the time of HTTP.",
        is_goal=True,
    ),
    Target(
        measured="flushes per append",
        floor=0.03,
        reason="Many appends should share a flush. But with 64 callers, two statements of up to 32 take turns, so"
        " that the service works while Postgres commits. That is faster, and takes 1/32 at best.",
        is_ceiling=True,
        is_goal=True,
    ),
)
