"""The statements of the event store, run on a Postgres connection."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeVar

from loom_event_store.storage.rows import Row
from loom_servicekit.database.postgres import Connection
from loom_servicekit.database.tables import read_statements

SCHEMA_NAME = "event_store"
STATEMENTS = read_statements("loom_event_store", SCHEMA_NAME)

T = TypeVar("T")
Parameters = Mapping[str, Any]
From = Callable[[Row], T]


class Statements:
    """Runs statements on one connection. Outside a transaction, each one is a transaction of its own."""

    def __init__(self, connection: Connection) -> None:
        self.connection = connection

    async def run(self, name: str, /, **parameters: Any) -> None:
        await self.all(name, return_row, **parameters)

    async def all(self, name: str, of: From[T], /, **parameters: Any) -> tuple[T, ...]:
        statement = STATEMENTS[name]
        return tuple(map(of, await self.connection.fetch(statement.text, *statement.bind(parameters))))

    async def first(self, name: str, of: From[T], /, **parameters: Any) -> T | None:
        statement = STATEMENTS[name]
        row = await self.connection.fetchrow(statement.text, *statement.bind(parameters))
        return None if row is None else of(row)

    async def compute(self, work: Callable[[], T]) -> T:
        """Return the result of pure work between two statements."""
        return work()

    async def number(self, name: str, /, **parameters: Any) -> int:
        """Return the only column of the only row."""
        return await self.first(name, lambda row: int(row[0]), **parameters) or 0

    async def make(self, name: str, calls: Sequence[Parameters], **others: Any) -> list[Row | None]:
        """Run a statement of `calls.sql`. Return the row of each call, or None if the function has left it out."""
        made = {row["item"]: row for row in await self.all(name, return_row, calls=calls, **others)}
        return [made.get(item) for item in range(1, len(calls) + 1)]


def return_row(row: Row) -> Row:
    """Return the row itself."""
    return row
