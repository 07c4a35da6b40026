"""Refusals and polls, recorded on a best-effort basis: in separate transactions, at most once a second per row."""

from __future__ import annotations

import time
from collections.abc import Hashable, Iterable
from dataclasses import replace
from typing import NamedTuple

from loom.ids import Token
from loom.kernel import calls as c
from loom.kernel.model.heads import RefusalRow
from loom.kernel.store.change import Refusal
from loom_event_store.storage.rows import GREATEST

RECORD_S = 1.0
POLLS_KEPT_MS = 3600 * 1000

RefusalKey = tuple[int, Token, str]


class PollKey(NamedTuple):
    """One worker's polls of a queue for one workflow. Polls for quarantined executions have a key of their own."""

    namespace: str
    queue: str
    workflow: str
    worker: str
    quarantined: bool


class RateLimiter:
    """Limits each row to one record in `every_s`, by default a second."""

    def __init__(self, every_s: float | None = None) -> None:
        self._every_s = every_s
        self._recorded: dict[Hashable, float] = {}

    def take(self, key: Hashable) -> bool:
        """Return True if the row may be recorded now."""
        now = time.monotonic()
        if key in self._recorded and now - self._recorded[key] < (self._every_s or RECORD_S):
            return False
        self._recorded[key] = now
        return True

    def forget(self) -> None:
        """Drop the rows that may be recorded again, so that this object doesn't grow."""
        past = time.monotonic() - (self._every_s or RECORD_S)
        self._recorded = {key: at for key, at in self._recorded.items() if at > past}


class Refusals:
    """Late writes that this process has refused and not recorded yet. None is lost unless the process dies."""

    def __init__(self) -> None:
        self._counted: dict[RefusalKey, RefusalRow] = {}
        self._rate_limiter = RateLimiter()

    def count(self, head: int, row: RefusalRow) -> None:
        """Count a refusal, and make its row the newest."""
        key = (head, row.token, row.surface)
        self._counted[key] = _sum(self._counted.pop(key, None), row)

    def take_due(self) -> dict[RefusalKey, RefusalRow]:
        """Remove and return the rows that may be recorded now. If recording fails, pass them to `restore`."""
        due = {key: row for key, row in self._counted.items() if self._rate_limiter.take(key)}
        for key in due:
            del self._counted[key]
        self._rate_limiter.forget()
        return due

    def restore(self, due: dict[RefusalKey, RefusalRow]) -> None:
        """Count the rows again that could not be recorded."""
        for (head, _, _), row in due.items():
            self.count(head, row)

    def add_pending(self, head: int, recorded: Iterable[RefusalRow]) -> tuple[RefusalRow, ...]:
        """Return the recorded rows of this head plus the refusals not recorded yet, the latest refusal last."""
        found = {(row.token, row.surface): row for row in recorded}
        for (of_head, token, surface), row in self._counted.items():
            if of_head == head:
                found[token, surface] = _sum(found.pop((token, surface), None), row)
        return tuple(sorted(found.values(), key=lambda row: row.last_at))

    def forget(self, heads: Iterable[int]) -> None:
        """Drop the refusals of these heads, because their logs have been deleted."""
        gone = set(heads)
        self._counted = {key: row for key, row in self._counted.items() if key[0] not in gone}


def refusal_row(refusal: Refusal) -> RefusalRow | None:
    """Return the row of one refusal. None if it wasn't a late write, or if its token is too large to be real."""
    if refusal.presented is None or refusal.current is None or refusal.presented > GREATEST:
        return None
    return RefusalRow(
        token=refusal.presented,
        surface=refusal.surface,
        code=refusal.error.code,
        current_token=refusal.current,
        count=1,
        first_at=refusal.at,
        last_at=refusal.at,
    )


def _sum(before: RefusalRow | None, row: RefusalRow) -> RefusalRow:
    if before is None:
        return row
    return replace(row, count=before.count + row.count, first_at=min(before.first_at, row.first_at))


class Polls:
    """The workers' polls: who asks which queue for which workflow."""

    def __init__(self) -> None:
        self._rate_limiter = RateLimiter()

    def take_due(self, call: c.ClaimRunnable) -> tuple[PollKey, ...]:
        """Return the rows of this poll that may be recorded now."""
        keys = (
            PollKey(call.namespace, call.queue, workflow, call.owner, call.quarantined) for workflow in call.workflows
        )
        due = tuple(key for key in keys if self._rate_limiter.take(key))
        self._rate_limiter.forget()
        return due
