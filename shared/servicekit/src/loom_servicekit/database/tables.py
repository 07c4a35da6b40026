"""SQL statements, read from a package's `sql/*.sql` files. Each stands below a line such as `-- name: read_timers`.

A parameter is written `:name` for every driver. A table of the service is written `own.timers`. For Postgres, `own`
becomes the service's schema, because a search path set on a session is lost behind a pooler; for SQLite it is left out.
So one text serves both databases, unless they really differ. Then each has its own, below `-- name: events (postgres)`
and `-- name: events (sqlite)`. A statement may also exist for only one of them.

Only Postgres has shards, so for SQLite the conditions `own.owns(namespace)` and `own.owns_head(head)` become true.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from importlib.resources import files
from typing import Any, Protocol, TypeAlias

from loom.errors import StoreUnavailable


class CannotWrite(StoreUnavailable):
    """The storage is read-only, because its disk is full or it is a replica."""


class OutcomeUnknown(StoreUnavailable):
    """The storage failed during a call, which took effect completely or not at all. Read before you retry."""


class Elsewhere(StoreUnavailable):
    """The namespace lives on another shard, so nothing was written. Clients of all versions retry."""

    def __init__(self, detail: str = "", **extensions: Any) -> None:
        super().__init__(detail, **{**extensions, "elsewhere": True})


def is_elsewhere(error: BaseException) -> bool:
    """Return whether the error is Elsewhere, or was before it crossed the network."""
    return isinstance(error, StoreUnavailable) and bool(error.extensions.get("elsewhere"))


Row: TypeAlias = Mapping[str, Any]
Request: TypeAlias = tuple[str, Mapping[str, Any]]
"""The name of a statement, and its parameters."""

_NAME = re.compile(r"^-- name: (\w+)(?: \((\w+)\))?$", re.MULTILINE)
_COMMENT = re.compile(r"^\s*--.*\n?| +--.*", re.MULTILINE)
_PARAMETER = re.compile(r"(?<![:\w]):([a-z]\w*)")
_OWNS = re.compile(r"\bown\.owns(?:_head)?\([\w.]+\)")
_OWN = re.compile(r"\bown\.")


@dataclass(frozen=True, slots=True)
class Statement:
    """A statement as a driver takes it, with numbered parameters, and their names in that order."""

    text: str
    names: tuple[str, ...]

    def bind(self, parameters: Mapping[str, Any]) -> tuple[Any, ...]:
        """Return the values in order. Raises KeyError for one that is missing; ignores those that it does not name."""
        return tuple([parameters[name] for name in self.names])


class Tables(Protocol):
    """The tables of a service, read and written by the statements of its package."""

    async def write(self, *requests: Request) -> list[Row]:
        """Run the statements in one transaction and return the rows of the last. Raises Busy, StoreUnavailable."""

    async def read(self, name: str, /, **parameters: Any) -> list[Row]:
        """Run one statement on the committed state and return its rows. Raises Busy, StoreUnavailable."""


def read_scripts(package: str, folder: str) -> dict[str, str]:
    """Return the texts of the `.sql` files in a package's folder by name, in order of their names."""
    found = {entry.name: entry for entry in (files(package) / folder).iterdir() if entry.name.endswith(".sql")}
    return {name.removesuffix(".sql"): found[name].read_text("utf-8") for name in sorted(found)}


def read_statements(package: str, schema: str | None) -> dict[str, Statement]:
    """Return the package's statements by name, for this schema of Postgres or, with None, for SQLite."""
    dialect, sign, own = ("sqlite", "?", "") if schema is None else ("postgres", "$", f"{schema}.")
    found: dict[str, Statement] = {}
    for script in read_scripts(package, "sql").values():
        _, *parts = _NAME.split(script if schema else _OWNS.sub("true", script))
        for name, only_for, text in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
            assert only_for in (None, "postgres", "sqlite"), f"{name} of {package} has the unknown dialect {only_for}"
            if only_for in (None, dialect):
                assert name not in found, f"{package} has two statements called {name}"
                found[name] = _number_parameters(_OWN.sub(own, _COMMENT.sub("", text)).strip(), sign)
    return found


def _number_parameters(text: str, sign: str) -> Statement:
    names = tuple(dict.fromkeys(_PARAMETER.findall(text)))
    return Statement(_PARAMETER.sub(lambda match: f"{sign}{names.index(match[1]) + 1}", text), names)
