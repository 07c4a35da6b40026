"""Frequent short reads. Those that arrive while the database is busy share the next statement."""

from __future__ import annotations

import json
from collections.abc import Sequence
from functools import cache, partial
from typing import Any

from loom.ids import ExecutionId, Namespace
from loom.ids import Sequence as Seq
from loom.kernel import calls as c
from loom.kernel.decide import answer
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, InboxMessage
from loom.kernel.model.parks import Edge
from loom.kernel.model.records import Meta
from loom.kernel.model.store_limits import Limits
from loom_event_store.postgres.batches import Batches
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.postgres.view import Name, PostgresView, Unread
from loom_event_store.storage import rows
from loom_event_store.storage.rows import Row
from loom_event_store.storage.view import EdgeKey
from loom_servicekit.database.postgres import Database


class SharedReads:
    """Answers queries that need a head and a little more. One statement returns all of that, in a row for each head."""

    def __init__(self, database: Database, limits: Limits) -> None:
        self._database = database
        self._limits = limits
        self._batches_of = cache(lambda statement: Batches(partial(self._read_all, statement)))

    async def answer(self, call: Any) -> Any:
        """Return the response, or None if it needs more rows. Raises the errors of the call, and none of others."""
        statement = _choose_statement(call)
        if statement is None:
            return None
        row = await self._batches_of(statement).add(object(), (call.namespace, call.execution_id), 0)
        try:
            return answer(_RowView(row), call, self._limits)
        except Unread:
            return None

    async def _read_all(self, statement: str, names: Sequence[Name]) -> Sequence[Row | None]:
        namespaces, ids = zip(*set(names), strict=True)
        found = await self._database.run(
            lambda connection: Statements(connection).all(statement, return_row, namespaces=namespaces, ids=ids)
        )
        named = {(row["namespace"], row["execution_id"]): row for row in found}
        return [named.get(name) for name in names]


def _choose_statement(call: c.Query[Any]) -> str | None:
    match call:
        case c.ReadEvents(from_seq=c.END, after_report=None):
            return "heads_with_ends"
        case c.ReadEvents(limit=1, after_report=None):  # workers read back the message that they have consumed
            return "heads_with_last_events"
        case c.ReadInbox(limit=1):
            return "heads_with_inboxes"
        case c.ReadPark():
            return "heads_with_edges"
        case c.ReadMeta():  # after each replay of a workflow with a status
            return "heads_with_metas"
    return None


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

    def events(self, head: int, from_seq: Seq, limit: int) -> tuple[Event, ...]:
        last = self._parse("last_event")
        return (rows.event_from(last),) if last and last["seq"] == from_seq else super().events(head, from_seq, limit)

    def inbox(self, head: int, name: str | None, key: str | None, after: int, limit: int) -> tuple[InboxMessage, ...]:
        waiting = self._parse("inbox")
        if waiting is None:
            return super().inbox(head, name, key, after, limit)
        later = [rows.message_from(row) for row in waiting if row["inbox_seq"] > after]
        return tuple(message for message in later if name in (None, message.name) and key in (None, message.key))[
            :limit
        ]

    def meta(self, head: int) -> Meta | None:
        meta = self._parse("meta")
        return None if meta is None else rows.meta_from(meta)

    def _read_awaited(self, wanted: list[EdgeKey]) -> tuple[Edge, ...]:
        return tuple(map(rows.edge_from, self._parse("edges") or ()))

    def _parse(self, column: str) -> Any:
        assert self._row is not None, "queries read the head first"
        return json.loads(self._row[column] or "null")
