"""The kernel's `UpcomingView` over the statements of `upcoming.sql`."""

from __future__ import annotations

import json
from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import asdict
from typing import Any, TypeVar

from loom.ids import Instant
from loom.kernel.explain.upcoming import RetrySearch, UpcomingFilter
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom_event_store.storage import rows

T = TypeVar("T")


class SqlUpcomingView(ABC):
    """The part of `SqlView` that lists the work that waits for its time."""

    @abstractmethod
    def _all(self, name: str, of: Callable[[rows.Row], T], /, **parameters: Any) -> tuple[T, ...]: ...

    def delayed_heads(self, wanted: UpcomingFilter, now: Instant, limit: int) -> tuple[Head, ...]:
        return self._all("delayed_heads", rows.head_from, **asdict(wanted), now=now, limit=limit)

    def heads_with_timers(self, wanted: UpcomingFilter, limit: int) -> tuple[Head, ...]:
        return self._all("heads_with_timers", rows.head_from, **asdict(wanted), limit=limit)

    def last_retries(self, searches: tuple[RetrySearch, ...]) -> dict[int, Event]:
        found = self._all(
            "last_retries", lambda row: (row["head"], rows.event_from(row)), searches=json.dumps(searches)
        )
        return dict(found)
