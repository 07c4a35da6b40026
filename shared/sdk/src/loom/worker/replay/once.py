"""The steps with `once` that a rerun must ask about."""

from __future__ import annotations

from collections import Counter

from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import name_in


class EarlierCalls:
    """The calls that the runs before a rerun have begun. New code may move a call, or change its arguments."""

    def __init__(self, payload: p.ExecutionRerun) -> None:
        self._ids = {id for id, _ in payload["begun"]}
        self._alike = Counter((name_in(id), digest) for id, digest in payload["begun"])

    def take(self, start: p.StepStarted) -> bool:
        """Return whether this start has the place of such a call, or the arguments of one that no start has had."""
        likeness = name_in(start["command"]), start.get("digest", "")
        self._alike[likeness] -= 1
        return self._alike[likeness] >= 0 or start["command"] in self._ids
