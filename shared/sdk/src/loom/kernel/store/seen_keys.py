"""The keys of recent calls for an id that runs use one after another. They outlast a run, and its deletion (I71).

A log or an inbox can't keep them: a retry would have to search all runs, of which retention may have deleted some.
"""

from __future__ import annotations

from dataclasses import dataclass

from loom.ids import ExecutionId, Incarnation, Instant, Namespace
from loom.kernel.model.raw_json import RawJson

KEPT_MS = 24 * 3600 * 1000

CALL = "call "  # followed by an Idempotency-Key
MESSAGE = "message "  # followed by a message id; the statements that remember messages have this text, too
CHAIN = "chain "  # followed by a chain that has lost the id; the row names its last run


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenKey:
    """A key, and the run that it has reached. `digest`: that of the call. `response`: what a retry gets."""

    namespace: Namespace
    execution_id: ExecutionId
    key: str
    incarnation: Incarnation
    digest: str | None = None
    response: RawJson | None = None
    seen_at: Instant
