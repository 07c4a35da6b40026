"""The check of harmful executions and of those that ran beside them. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field

RUNS_MAX = 3
"""Runs allowed for a healthy step: two beside a harmful execution, then one alone."""


@dataclass(frozen=True, slots=True)
class End:
    """The displayed status of an execution, and its explanation by `why`."""

    shown: str
    why: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """The state of a run. `ends` by execution, `runs` of each healthy step, `culprits` with the expected reason."""

    ends: Mapping[str, End]
    runs: Counter[str]
    culprits: Mapping[str, str]
    crashes: int = 0
    seconds: float = 0.0
    healthy: frozenset[str] = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "healthy", frozenset(self.ends) - frozenset(self.culprits))

    @property
    def completed(self) -> int:
        """Return how many healthy executions have completed."""
        return sum(self.ends[name].shown == "completed" for name in self.healthy)

    @property
    def most_runs(self) -> int:
        """Return the highest number of runs of any healthy step."""
        return max(self.runs.values(), default=0)

    def is_named(self, culprit: str) -> bool:
        """Is the execution blocked, with the right explanation?"""
        end = self.ends[culprit]
        return end.shown == "blocked" and self.culprits[culprit] in end.why

    @property
    def are_settled(self) -> bool:
        """Has every execution reached its final state?"""
        return self.completed == len(self.healthy) and all(self.ends[name].shown == "blocked" for name in self.culprits)

    def list_harms(self) -> list[str]:
        """Return a line for each broken promise: healthy executions complete, and harmful ones are blocked."""
        harms = [
            f"{name} is {self.ends[name].shown}"
            for name in sorted(self.healthy)
            if self.ends[name].shown != "completed"
        ]
        harms += [f"the step of {name} ran {runs} times" for name, runs in self.runs.items() if runs > RUNS_MAX]
        return harms + [f"{name} isn't blocked with its reason" for name in self.culprits if not self.is_named(name)]
