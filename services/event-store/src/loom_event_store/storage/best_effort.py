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
POLL_REST = 15  # times RECORD_S between two records of a poll; every reader allows for a minute
POLLS_KEPT_MS = 3600 * 1000
FORGET_POLLS_S = 600.0  # between two searches for older rows, which read the whole table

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

    def delay(self, key: Hashable, more_s: float) -> None:
        """Let a row that was just taken wait for so much longer."""
        self._recorded[key] = time.monotonic() + more_s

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


class _PollRecord(NamedTuple):
    due_at: float
    replay: int | None


class Polls:
    """The workers' polls: who asks which queue for which workflow.

    Each row rests by itself. If a whole poll rested, a new version beside old ones would be recorded late, and starts
    would get an old version. The times are the wall clock's, so that all rows are due after a laptop's sleep.
    """

    def __init__(self) -> None:
        self._records: dict[PollKey, _PollRecord] = {}
        self._tidying = RateLimiter()

    def take_due(self, call: c.ClaimRunnable) -> tuple[PollKey, ...]:
        """Return the rows of this poll that may be recorded now. Without `track_stored`, they are soon due again."""
        now = time.time()
        if self._tidying.take(None):
            latest = now + POLL_REST * RECORD_S  # a later time shows that the clock has gone back
            self._records = {key: record for key, record in self._records.items() if now < record.due_at <= latest}
        due = []
        for workflow in call.workflows:
            key = PollKey(call.namespace, call.queue, workflow, call.owner, call.quarantined)
            record = self._records.get(key)
            # A worker that restarts with a newer Loom keeps its name, and a feature gate waits for its `replay`.
            if record is None or record.due_at <= now or record.replay != call.replay:
                self._records[key] = _PollRecord(now + RECORD_S, call.replay)
                due.append(key)
        return tuple(due)

    def track_stored(self, rows: Iterable[PollKey], replay: int | None) -> None:
        """Let these rows rest, because they are committed."""
        self._records.update(dict.fromkeys(rows, _PollRecord(time.time() + POLL_REST * RECORD_S, replay)))
