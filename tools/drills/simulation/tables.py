"""Retention's tables in memory. Those in a file would need threads."""

from __future__ import annotations

import sqlite3
from functools import cached_property
from typing import Any

from loom_servicekit.database.sqlite import read_migrations
from loom_servicekit.database.tables import Request, Row, read_statements

MIGRATIONS = "\n".join(read_migrations("loom_retention"))
STATEMENTS = read_statements("loom_retention", None)


class MemoryTables:
    """`Tables` with the real statements. They are created at their first use."""

    @cached_property
    def _database(self) -> sqlite3.Connection:
        database = sqlite3.connect(":memory:")
        database.row_factory = sqlite3.Row
        database.executescript(MIGRATIONS)
        return database

    async def write(self, *requests: Request) -> list[Row]:
        with self._database:
            return [await self.read(name, **parameters) for name, parameters in requests][-1]

    async def read(self, name: str, /, **parameters: Any) -> list[Row]:
        return self._database.execute(STATEMENTS[name].text, STATEMENTS[name].bind(parameters)).fetchall()

    def close(self) -> None:
        if "_database" in vars(self):
            self._database.close()
