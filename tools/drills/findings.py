"""The result of a drill, and the rule by which it passes. Pure."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

SHOWN = 20  # violations; one fault often causes hundreds


@dataclass(slots=True)
class Findings:
    """The number of times that each thing happened, and a line for everything that must not have.

    `needed`: the counts without which the drill proves nothing, such as its faults and its negative control.
    """

    needed: tuple[str, ...]
    counts: Counter[str] = field(default_factory=Counter)
    violations: list[str] = field(default_factory=list)

    @property
    def missing(self) -> list[str]:
        """The needed things that never happened."""
        return [name for name in self.needed if self.counts[name] <= 0]

    @property
    def holds(self) -> bool:
        return not self.violations and not self.missing

    def __str__(self) -> str:
        counts = [f"{name} {count}" for name, count in sorted(self.counts.items())]
        lines = [*self.violations[:SHOWN], *(f"never happened: {name}" for name in self.missing)]
        return "\n".join([*lines, " · ".join([*counts, f"violations {len(self.violations)}"])])


@dataclass(frozen=True, slots=True)
class Claim:
    """One line of a table of checks: the claim, what was found, and whether the claim holds."""

    text: str
    found: str
    holds: bool

    def __str__(self) -> str:
        return f"{'holds ' if self.holds else 'BROKEN'}  {self.text:64} {self.found}"
