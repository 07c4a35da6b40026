"""The store's epoch, which fences workers from before a failover or restore. `functions/epoch.sql` has the rule."""

from __future__ import annotations

import logging
from functools import partial
from typing import Any

from loom_event_store.postgres.statements import Statements
from loom_servicekit.database.postgres import Connection, Database, open_pool

log = logging.getLogger(__name__)

COMMAND_S = 3600.0  # for a statement of `loom restore finish`


async def adopt_server(database: Database) -> None:
    """Raise the epoch if it was set on another server, as after `pg_upgrade`. Raises CannotWrite on a standby."""
    if epoch := await database.run(partial(_ask_patiently, "adopt_server", {})):
        log.warning("the database server has changed: the epoch is now %d, and earlier owners can't write", epoch)


async def finish_restore(url: str, reason: str) -> int:
    """Raise the epoch in the database at `url`, its owner's, and return the new one.

    Workers from before the restore can't write any more, and their leases count as expired. Raises StoreUnavailable if
    the database can't be reached.
    """
    return await _ask_once(url, "raise_epoch", reason=reason)


async def is_history_hidden(url: str) -> bool:
    """Return whether the server hides its timeline or identifier. Each of its starts then counts as a failover."""
    return bool(await _ask_once(url, "is_history_hidden"))


async def _ask_once(url: str, statement: str, **parameters: Any) -> int:
    database = await open_pool(url, size=1, call_s=COMMAND_S, checks_role=False)
    try:
        return await database.run(partial(_ask_patiently, statement, parameters))
    finally:
        await database.close()


async def _ask_patiently(statement: str, parameters: dict[str, Any], connection: Connection) -> int:
    """Run a statement without the server's `statement_timeout`. A raise reads all heads, so each try would fail."""
    async with connection.transaction(isolation="read_committed"):
        await connection.execute("SET LOCAL statement_timeout = 0")
        return await Statements(connection).number(statement, **parameters)
