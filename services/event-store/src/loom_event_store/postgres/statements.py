"""The statements and functions of the event store, run on a Postgres connection."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from itertools import accumulate, chain, count
from typing import Any, TypeVar

from loom_event_store.rows import Row
from loom_servicekit.database.postgres import Connection
from loom_servicekit.database.tables import read_scripts, read_statements

SCHEMA_NAME = "event_store"
STATEMENTS = {**read_statements("loom_event_store", SCHEMA_NAME), **read_statements(__package__, SCHEMA_NAME)}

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

    async def number(self, name: str, /, **parameters: Any) -> int:
        """Return the only column of the only row."""
        return await self.first(name, lambda row: int(row[0]), **parameters) or 0

    async def call(self, function: str, of: From[T], /, **parameters: Any) -> tuple[T, ...]:
        """Call one of `functions/`. Name its parameters without their prefix `p_`."""
        rows = await self.connection.fetch(_call_of(function, tuple(parameters)), *parameters.values())
        return tuple(map(of, rows))

    async def call_each(self, function: str, items: Sequence[Parameters]) -> dict[int, Row]:
        """Make a call for each item, in one transaction. `items` name the same parameters.

        Return the rows by the numbers of their items, from 0. Leaves out items whose execution is locked.
        """
        if takes_sets(function):
            return {row["item"] - 1: row for row in await self.connection.fetch(_call_of(function, ("calls",)), items)}
        names = tuple(items[0])
        columns = [_column_of([item[name] for item in items], type) for name, type in _types_of(function, names)]
        rows = await self.connection.fetch(_calls_of(function, names), *chain.from_iterable(columns))
        return {row["item"] - 1: row for row in rows}


@cache
def takes_sets(function: str) -> bool:
    """Return whether the function takes an array of calls. Others run once for each call."""
    return f"{function}(p_calls " in read_scripts(__package__, "functions")[function]


def _column_of(values: list[Any], type: str) -> list[Any]:
    """Return the arrays that hold the values of one parameter. Lists are joined, and a second array has their ends."""
    if not type.endswith("[]"):
        return [values]
    return [list(chain.from_iterable(values)), list(accumulate(map(len, values), initial=0))]


@cache
def _calls_of(function: str, names: tuple[str, ...]) -> str:
    """Return the statement that calls a function for each item. The first two parameters are the execution's name."""
    number = count(1)
    arguments = []
    for name, type in _types_of(function, names):
        if type.endswith("[]"):
            values, ends = f"${next(number)}::{type}", f"(${next(number)}::integer[])"
            arguments.append(f"p_{name} => ({values})[{ends}[free.item] + 1 : {ends}[free.item + 1]]")
        else:
            arguments.append(f"p_{name} => (${next(number)}::{type}[])[free.item]")
    given = ", ".join(["p_namespace => free.namespace", "p_execution_id => free.execution_id", *arguments[2:]])
    return (
        f"SELECT free.item, result.* FROM {SCHEMA_NAME}.free_v1($1, $2) AS free"
        f" CROSS JOIN LATERAL {SCHEMA_NAME}.{function}({given}) AS result"
    )


@cache
def _types_of(function: str, names: tuple[str, ...]) -> list[tuple[str, str]]:
    """Return the names with the types that the function's text declares."""
    _, _, declared = read_scripts(__package__, "functions")[function].partition(f"FUNCTION {SCHEMA_NAME}.{function}(")
    types = dict(re.findall(r"\bp_(\w+) (\w+(?:\[\])?)", declared.partition(")")[0]))
    return [(name, types[name]) for name in names]


@cache
def _call_of(function: str, parameters: tuple[str, ...]) -> str:
    given = ", ".join(f"p_{name} => ${number}" for number, name in enumerate(parameters, 1))
    return f"SELECT * FROM {SCHEMA_NAME}.{function}({given})"


def return_row(row: Row) -> Row:
    """Return the row itself."""
    return row
