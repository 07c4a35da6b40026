"""The primary and unique keys that migrations make. Without one, a row can exist twice, and so can an execution."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

_NAME = r'(?:\w+\.)?"?(\w+)"?'
_COMMENT = re.compile(r"--.*")
_CREATE_TABLE = re.compile(rf"CREATE TABLE (?:IF NOT EXISTS )?{_NAME} \((.*)", re.DOTALL)
_RENAME_TABLE = re.compile(rf"ALTER TABLE {_NAME} RENAME TO (\w+)")
_ALTER_TABLE = re.compile(rf"ALTER TABLE {_NAME}(.*)", re.DOTALL)
_DROP_TABLE = re.compile(rf"DROP TABLE (?:IF EXISTS )?{_NAME}")
_CREATE_INDEX = re.compile(rf"CREATE UNIQUE INDEX (?:IF NOT EXISTS )?(\w+)\s+ON {_NAME}\s+\((.*?)\)", re.DOTALL)
_DROP_KEY = re.compile(rf"DROP (?:INDEX|CONSTRAINT) (?:IF EXISTS )?{_NAME}")
_OF_COLUMNS = re.compile(r"(?:CONSTRAINT (\w+) )?(PRIMARY KEY|UNIQUE) \((.*?)\)")
_OF_COLUMN = re.compile(r'^\s*(?:ADD COLUMN )?"?([a-z]\w*)"? .*\b(PRIMARY KEY|UNIQUE)\b(?! \()', re.MULTILINE)


class Key(NamedTuple):
    """Columns of a table whose values no two rows share."""

    table: str
    columns: tuple[str, ...]

    def __str__(self) -> str:
        return f"{self.table} ({', '.join(self.columns)})"


def list_keys(scripts: Iterable[str]) -> frozenset[Key]:
    """Return the keys of a schema after these migrations. A test compares this with Postgres after each migration."""
    keys: dict[str, Key] = {}
    for script in scripts:
        for statement in _COMMENT.sub("", script).split(";"):
            keys = _apply_statement(keys, statement.strip())
    return frozenset(keys.values())


def _apply_statement(keys: dict[str, Key], statement: str) -> dict[str, Key]:
    """Return the keys after the statement, by the names with which later ones can drop them."""
    keys = {name: key for name, key in keys.items() if name not in _DROP_KEY.findall(statement)}
    if found := _DROP_TABLE.match(statement):
        return {name: key for name, key in keys.items() if key.table != found[1]}
    if found := _RENAME_TABLE.match(statement):
        return {name: key._replace(table=found[2]) if key.table == found[1] else key for name, key in keys.items()}
    if found := _CREATE_INDEX.match(statement):
        return keys | {found[1]: Key(found[2], _split(found[3]))}
    if found := _CREATE_TABLE.match(statement) or _ALTER_TABLE.match(statement):
        return keys | dict(_find_constraints(found[1], found[2]))
    return keys


def _find_constraints(table: str, text: str) -> Iterator[tuple[str, Key]]:
    """Yield the keys in the definition of a table, with the names that Postgres gives them."""
    of_column = [("", kind, column) for column, kind in _OF_COLUMN.findall(text)]
    for name, kind, listed in (*_OF_COLUMNS.findall(text), *of_column):
        columns = _split(listed)
        suffix = "pkey" if kind == "PRIMARY KEY" else f"{'_'.join(columns)}_key"
        yield name or f"{table}_{suffix}", Key(table, columns)


def _split(columns: str) -> tuple[str, ...]:
    return tuple(re.findall(r"\w+", columns))
