"""Reads of parks and ends. Those that arrive while the database is busy share the next statement."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.decide import answer
from loom.kernel.events import Event
from loom.kernel.heads import Head
from loom.kernel.limits import Limits
from loom.kernel.parks import Edge
from loom_event_store import rows
from loom_event_store.postgres.batches import Batches
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.postgres.view import Name, PostgresView
from loom_event_store.rows import Row
from loom_event_store.view import EdgeKey
from loom_servicekit.postgres import Database


class SharedReads:
    """Answers queries that need a head and a little more. `statement` returns all of that in a row for each head."""

    def __init__(self, database: Database, limits: Limits, statement: str) -> None:
        self._database = database
        self._limits = limits
        self._statement = statement
        self._reads: Batches[Name, Row] = Batches(self._read_all)

    async def answer(self, call: c.ReadPark | c.ReadEvents) -> Any:
        """Return the response. Raises the errors of the call, and none of other calls."""
        row = await self._reads.add(object(), (call.namespace, call.execution_id), 0)
        return answer(_RowView(row), call, self._limits)

    async def _read_all(self, names: Sequence[Name]) -> Sequence[Row | None]:
        namespaces, ids = zip(*set(names), strict=True)
        found = await self._database.run(
            lambda connection: Statements(connection).all(self._statement, return_row, namespaces=namespaces, ids=ids)
        )
        named = {(row["namespace"], row["execution_id"]): row for row in found}
        return [named.get(name) for name in names]


class _RowView(PostgresView):
    """The row of one execution, or None if it doesn't exist."""

    def __init__(self, row: Row | None) -> None:
        super().__init__()
        self._row = row

    def head_named(self, namespace: Namespace, execution_id: ExecutionId) -> Head | None:
        return None if self._row is None else rows.head_from(self._row)

    def terminal_event(self, head: int) -> Event | None:
        event = self._parse("terminal_event")
        return None if event is None else rows.event_from(event)

    def _read_awaited(self, wanted: list[EdgeKey]) -> tuple[Edge, ...]:
        return tuple(map(rows.edge_from, self._parse("edges") or ()))

    def _parse(self, column: str) -> Any:
        assert self._row is not None, "queries read the head first"
        return json.loads(self._row[column] or "null")
