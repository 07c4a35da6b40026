"""The database of a test, as its steps and its outbox meet it."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import Any

from django.db import connections

from loom.errors import Fatal, InboxFull, Invalid, Refused
from loom.outbox.table import Entry, Row
from loom.testing.local_store import LocalStore
from loom.worker.this_step import locate_step

HIDDEN_ROWS = (
    "this step can't see the rows of the test, because the test runs in a transaction and the step on another "
    "connection: mark the test with @pytest.mark.django_db(transaction=True)"
)
NO_ACCESS = "this step uses the database, but its test doesn't: mark it with @pytest.mark.django_db(transaction=True)"

_BLOCKED = "Database access not allowed"  # the beginning of pytest-django's error
_HAS_OUTBOX = "SELECT to_regclass('loom_outbox') IS NOT NULL"
_TAKE = f"""
WITH taken AS (DELETE FROM loom_outbox RETURNING *) SELECT {", ".join(Row._fields)} FROM taken ORDER BY id
"""

logger = logging.getLogger("loom.outbox.relay")


class LocalDatabase:
    """The connections of one test. Make it on the test's thread."""

    def __init__(self) -> None:
        self._of_test = {alias: connections[alias] for alias in connections}
        self._of_steps: list[Any] = []
        self._relay_thread = ThreadPoolExecutor(1, "loom-test-relay")
        self._relaying = asyncio.Lock()

    def track_connection(self, connection: Any, **_: object) -> None:
        """Remember a step's new connection. Raises Fatal if the step would miss the test's rows, or wait for them."""
        if locate_step() is None or connection is self._of_test[connection.alias]:
            return
        self._of_steps.append(connection)
        if any(_list_test_blocks(self._of_test[connection.alias])):
            connection.close()
            raise Fatal(HIDDEN_ROWS)

    async def relay(self, store: LocalStore) -> None:
        """Deliver the rows of the outbox that the test counts as committed."""
        async with self._relaying:
            for row in await asyncio.wrap_future(self._relay_thread.submit(self._take_rows)):
                try:
                    for call in Entry.decode(row).list_calls():
                        await store.ask(call)
                except (InboxFull, Invalid, Refused) as error:
                    logger.error("the outbox's %s for %s was rejected: %s", row.kind, row.execution_id, error)

    def close(self, *, has_outbox: bool) -> None:
        """Delete the rows that would reach the next test. Close all connections that would keep the database."""
        try:
            if has_outbox:
                self._relay_thread.submit(self._take_rows).result()
                self._relay_thread.submit(connections.close_all).result()
        finally:
            self._relay_thread.shutdown()
            for connection in self._of_steps:
                connection.inc_thread_sharing()
                connection.close()

    def _take_rows(self) -> list[Row]:
        """A test in a transaction never commits, so only its own connection has its rows."""
        of_test = self._of_test["default"]
        if of_test.vendor != "postgresql":
            return []
        if any(blocks := _list_test_blocks(of_test)):
            is_idle = all(blocks) and of_test.connection and not of_test.needs_rollback
            return _take_through(of_test.connection) if is_idle else []
        with suppress(RuntimeError):  # pytest-django keeps this test from the database
            return _take_through(connections["default"])
        return []


@contextmanager
def refuse_blocked_queries() -> Iterator[None]:
    """A hook around steps. A retry can't give a test access to the database."""
    try:
        yield
    except RuntimeError as error:
        if str(error).startswith(_BLOCKED):
            raise Fatal(NO_ACCESS) from error
        raise


def _list_test_blocks(connection: Any) -> list[bool]:
    """Return for each open `atomic` block whether it is one that surrounds the test."""
    return [block._from_testcase for block in connection.atomic_blocks]


def _take_through(connection: Any) -> list[Row]:
    with connection.cursor() as cursor:
        cursor.execute(_HAS_OUTBOX)
        if not cursor.fetchone()[0]:
            return []
        cursor.execute(_TAKE)
        return [Row(*columns) for columns in cursor.fetchall()]
