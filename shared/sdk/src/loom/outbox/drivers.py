"""The insert of a row through the application's connection, for each driver. Only SQLAlchemy has to be imported."""

from __future__ import annotations

import inspect
from collections.abc import Awaitable, Callable
from importlib import import_module
from typing import Any, Protocol

from loom.outbox.table import Row

_INSERT = """INSERT INTO loom_outbox (namespace, execution_id, kind, call, large_values, traceparent)
VALUES ({}, {}, {}, {}, {}, {})"""
_NUMBERED = _INSERT.format(*(f"${number}" for number, _ in enumerate(Row._fields, 1)))
_NAMED = _INSERT.format(*(f":{name}" for name in Row._fields))
_FORMATTED = _INSERT.format(*("%s" for _ in Row._fields))


class AsyncConnection(Protocol):
    """A connection or session whose statements are awaited."""

    @property
    def execute(self) -> Callable[..., Awaitable[Any]]: ...


def insert_row(connection: Any, row: Row) -> Awaitable[object] | None:
    """Insert the row, or return what to await for that. Raises TypeError if `connection` can't have a transaction."""
    kind = connection.__class__  # the proxy of a pool may name the class behind it
    if any(base.__name__.endswith(("Pool", "Engine")) for base in kind.__mro__):
        raise TypeError(
            f"the outbox can't write through a {kind.__name__}, because that would bypass your transaction: "
            "pass the connection or session that has the transaction"
        )
    for base in kind.__mro__:
        if insert := _BY_PACKAGE.get(base.__module__.partition(".")[0]):
            inserting = insert(connection, row)
            return inserting if inspect.isawaitable(inserting) else None
    raise TypeError(
        f"the outbox can't write through a {kind.__name__}: pass a connection of asyncpg, psycopg or Django, or a "
        "session or connection of SQLAlchemy, as the first argument"
    )


def _through_asyncpg(connection: Any, row: Row) -> object:
    return connection.execute(_NUMBERED, *row)


def _through_psycopg(connection: Any, row: Row) -> object:
    return connection.execute(_FORMATTED, row)


def _through_sqlalchemy(session: Any, row: Row) -> object:
    return session.execute(import_module("sqlalchemy").text(_NAMED), row._asdict())


def _through_cursor(connection: Any, row: Row) -> None:
    with connection.cursor() as cursor:
        cursor.execute(_FORMATTED, row)


_BY_PACKAGE: dict[str, Callable[[Any, Row], object]] = {
    "asyncpg": _through_asyncpg,
    "django": _through_cursor,
    "psycopg": _through_psycopg,
    "sqlalchemy": _through_sqlalchemy,
}
