"""Renewals that the SQL function has left out, mostly because another session has locked the execution.

A renewal overtakes all other calls, and its worker repeats it until the lease expires. If each waited for its lock, a
few locked executions would take every connection, and the worker would lose all its other executions, too.
"""

from __future__ import annotations

from functools import partial

from loom.kernel.store.change import Change, Refusal
from loom_event_store.postgres.keyed_lock import KeyedLock
from loom_event_store.postgres.statements import Statements
from loom_servicekit.database.postgres import Connection, Database, Work

TURN_S = 1.0
"""The longest wait for a turn. If the lock is free by then, the caller's next attempt needs no turn."""


class LockedRenewals:
    """Lets one renewal wait for its lock. The others take turns on one connection, and soon give up on a lock."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._is_one_waiting = False
        self._turns = KeyedLock(TURN_S)

    async def run(self, renewal: Work[Change | Refusal], *, again: bool) -> Change | Refusal:
        """Run the renewal as `Database.run` does. Raises Busy if the execution stays locked."""
        if self._is_one_waiting or self._database.has_single_connection():
            # It is still tried, because a worker that has lost the execution must get that refusal.
            async with self._turns.take(["renewal"]):
                return await self._database.run(partial(_run_impatiently, renewal), again=again, is_urgent=True)

        # An execution with a stream of messages may never be free. Only a place in the queue of its lock renews it.
        self._is_one_waiting = True
        try:
            return await self._database.run(renewal, again=again, is_urgent=True)
        finally:
            self._is_one_waiting = False


async def _run_impatiently(renewal: Work[Change | Refusal], connection: Connection) -> Change | Refusal:
    """Only wait as long for the lock as another call usually keeps it."""
    async with connection.transaction(isolation="read_committed"):
        await Statements(connection).run("shorten_lock_waits")
        return await renewal(connection)
