"""The findings of a soak, which grow with each report of a writer."""

from __future__ import annotations

from dataclasses import dataclass, field

from loom_conformance.soak.observations import Observation, why_wrong
from loom_conformance.soak.processes import Report
from loom_conformance.soak.quorum import Quorum, Tally, list_missing
from loom_conformance.soak.writes import WRITES


@dataclass(slots=True, kw_only=True)
class Findings:
    """The result of a soak: what happened how often, and everything that a correct store can't have done."""

    writers: int
    quorum: Quorum
    tally: Tally = field(default_factory=Tally)
    history: list[Observation] = field(default_factory=list)
    violations: list[str] = field(default_factory=list)

    @property
    def missing(self) -> tuple[str, ...]:
        """The parts of the quorum that were not reached."""
        return tuple(list_missing(self.quorum, self.tally, WRITES))

    @property
    def holds(self) -> bool:
        return not self.violations and not self.missing

    @property
    def line(self) -> str:
        """Summary in one line: `3 writers, 104 takeovers, 920 writes accepted, 810 refused as stale, violations 0`."""
        accepted, refused = self.tally.accepted.total(), self.tally.refused.total()
        return (
            f"{self.writers} writer{'s' if self.writers != 1 else ''}, {self.tally.takeovers} takeovers, "
            f"{accepted} writes accepted, {refused} refused as stale, violations {len(self.violations)}"
        )

    def add(self, report: Report) -> None:
        """Add a writer's report."""
        if isinstance(report, str):
            self.violations.append(report)
            return
        self.history.append(report)
        self.tally.count(report)
        if why := why_wrong(report):
            self.violations.append(why)
