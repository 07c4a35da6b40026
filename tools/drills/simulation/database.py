"""The application's database, as far as steps with a transaction use it. It stands in for a connection of asyncpg."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

COMMIT_S = 0.7  # so that cancels, timeouts and kills meet commits

Row = tuple[tuple[int, int], bytes | None, bytes | None]
"""The attempt, the result and its types."""


class Database:
    """The receipts by their keys, each with its lock."""

    def __init__(self) -> None:
        self.rows: dict[Any, Row] = defaultdict(lambda: ((0, 0), None, None))
        self.locks: dict[Any, asyncio.Lock] = defaultdict(asyncio.Lock)

    def connect(self) -> Connection:
        """Return a new connection."""
        return Connection(self)


class Connection:
    """A commit that has been sent takes place even if its caller is cancelled."""

    __module__ = "asyncpg"
    cursor = None

    def __init__(self, database: Database) -> None:
        self._database = database
        self._locked: dict[Any, Row] = {}
        self._effect: Callable[[], object] = lambda: None
        self._loses_response = False

    def write(self, effect: Callable[[], object], *, loses_response: bool) -> None:
        """Have the effect at the commit."""
        self._effect, self._loses_response = effect, loses_response

    @asynccontextmanager
    async def transaction(self) -> AsyncIterator[None]:
        """Commit after the block, or roll back."""
        try:
            yield
        except BaseException:
            self._unlock()
            raise
        is_step = any(row[1] for row in self._locked.values())
        asyncio.get_running_loop().call_later(COMMIT_S * is_step, self._commit)
        await asyncio.sleep(COMMIT_S * is_step + 0.001)
        if self._loses_response:
            raise TimeoutError

    async def fetchrow(self, statement: str, *values: Any) -> Any:
        """Write or close a receipt. Other statements do nothing."""
        if "INSERT" not in statement:
            return None
        key, attempt, result = values[:4], values[4:6], values[7:]
        await self._database.locks[key].acquire()
        closed, *stored = self._locked[key] = self._database.rows[key]
        if not result:
            self._locked[key] = max(closed, attempt), *stored
            return stored
        if stored[0] is not None or closed >= attempt:
            return None
        self._locked[key] = attempt, *result
        return ()

    async def close(self) -> None:
        """Do nothing."""

    def _commit(self) -> None:
        self._database.rows |= self._locked
        self._effect()
        self._unlock()

    def _unlock(self) -> None:
        while self._locked:
            self._database.locks[self._locked.popitem()[0]].release()
