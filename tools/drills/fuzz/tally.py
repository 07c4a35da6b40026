"""The responses of a run, counted by operation, and its summary line."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field


@dataclass(slots=True)
class Tally:
    """Counts of requests and of wrong responses, by operation and problem."""

    successes: Counter[str] = field(default_factory=Counter)  # by operation; 0 if none has succeeded yet
    requests: int = 0
    faults: Counter[str] = field(default_factory=Counter)
    undocumented: Counter[str] = field(default_factory=Counter)
    refused: Counter[str] = field(default_factory=Counter)
    taken: Counter[str] = field(default_factory=Counter)

    @property
    def without_success(self) -> list[str]:
        return sorted(operation for operation, count in self.successes.items() if not count)

    @property
    def clean(self) -> bool:
        return not self.lines

    @property
    def lines(self) -> list[str]:
        """Return one line for each finding, the most frequent first."""
        kinds = {
            "5xx": self.faults,
            "undocumented": self.undocumented,
            "refused though allowed": self.refused,
            "accepted though forbidden": self.taken,
        }
        found = [
            f"{kind}: {count} times {what}" for kind, counts in kinds.items() for what, count in counts.most_common()
        ]
        return [*found, *(f"without a 2xx: {operation}" for operation in self.without_success)]

    def __str__(self) -> str:
        return (
            f"operations {len(self.successes)} · requests {self.requests} · 5xx {self.faults.total()}"
            f" · undocumented {self.undocumented.total()} · refused though allowed {self.refused.total()}"
            f" · without a 2xx {len(self.without_success)} · accepted though forbidden {self.taken.total()}"
        )
