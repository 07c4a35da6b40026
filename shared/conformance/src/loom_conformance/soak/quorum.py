"""The number of events that a soak needs, and those that it had. A soak without them proves little."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from loom.ids import ExecutionId, Token
from loom_conformance.soak.observations import CLAIM, RECREATE, Observation


@dataclass(frozen=True, slots=True, kw_only=True)
class Quorum:
    """The counts that a soak test must reach.

    `accepted` and `refused` count the accepted and the stale writes, for each kind of write. `takeovers` counts the
    changes of owner.
    """

    accepted: int
    refused: int
    takeovers: int


@dataclass(slots=True)
class Tally:
    """The number of events so far. `claimed` and `lost` are the grants of all executions."""

    accepted: Counter[str] = field(default_factory=Counter)  # by surface
    refused: Counter[str] = field(default_factory=Counter)  # as stale, by surface
    claimed: set[tuple[ExecutionId, Token]] = field(default_factory=set)
    lost: set[tuple[ExecutionId, Token]] = field(default_factory=set)

    def count(self, seen: Observation) -> None:
        """Count one observation."""
        if seen.surface == CLAIM:
            self.claimed.add(seen.grant)
        elif seen.surface == RECREATE:
            return
        elif seen.accepted:
            self.accepted[seen.surface] += 1
        elif seen.outcome == "stale":
            self.refused[seen.surface] += 1
            self.lost.add(seen.grant)

    @property
    def takeovers(self) -> int:
        """The number of claims of executions that their last owner had lost."""
        return len(self.claimed & {(id, Token(token + 1)) for id, token in self.lost})


def list_missing(quorum: Quorum, tally: Tally, surfaces: Iterable[str]) -> Iterator[str]:
    """Yield what has not happened often enough."""
    for surface in surfaces:
        if tally.accepted[surface] < quorum.accepted:
            yield f"{surface} accepted {tally.accepted[surface]} of {quorum.accepted}"
        if tally.refused[surface] < quorum.refused:
            yield f"{surface} refused {tally.refused[surface]} of {quorum.refused}"
    if tally.takeovers < quorum.takeovers:
        yield f"takeovers {tally.takeovers} of {quorum.takeovers}"
