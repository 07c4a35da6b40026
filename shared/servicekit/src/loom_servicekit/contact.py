"""The contact of an event store with its database. Without it, the event store sends its clients to other replicas."""

from __future__ import annotations

from dataclasses import dataclass, field
from time import monotonic


@dataclass(slots=True)
class Contact:
    """The last news of a database. Its pool notes each response, and only a `ContactWatch` finds a loss."""

    heard_at: float = field(default_factory=monotonic)
    loss: str | None = None
    """The reason why the database counts as unreachable. Any response ends that."""
    is_silent: bool = False
    """Whether each call would wait for its timeout during this loss. A refused connection fails at once."""
