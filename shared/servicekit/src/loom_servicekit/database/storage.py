"""The storage of a service: a SQLite file in a folder, or a Postgres database."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from loom.buckets.folder import FILE_MODE, close_to_others, make_private_folder
from loom.errors import StoreUnavailable
from loom_servicekit.database.bridges import read_bridge
from loom_servicekit.database.migrations import Schema
from loom_servicekit.database.sqlite import SqliteFile, SqliteTables, open_file, read_features, read_migrations
from loom_servicekit.database.tables import Tables, read_statements
from loom_servicekit.service import Service
from loom_servicekit.settings import Pooler

if TYPE_CHECKING:
    from loom_servicekit.database.postgres import Database
    from loom_servicekit.database.schema_check import WarmUp

log = logging.getLogger(__name__)


class StorageSettings(Protocol):
    """Settings of a service that keeps state: in a file in the folder `data`, or in the database at `db_url`."""

    @property
    def data(self) -> Path: ...

    @property
    def db_url(self) -> str | None: ...

    @property
    def db_pooler(self) -> Pooler: ...


@asynccontextmanager
async def open_storage(
    settings: StorageSettings, schema: Schema, *, sqlite: str | None = None, warm_up: WarmUp | None = None
) -> AsyncIterator[tuple[SqliteFile | Database, tuple[Service, ...]]]:
    """Yield the file or the database, and for a database a check that is unready until it is migrated.

    A file is created if need be, with the migrations of the package `sqlite`, by default those of the schema. The
    storage is closed on exit. The Postgres driver is loaded only for a database.
    """
    if settings.db_url is None:
        make_private_folder(settings.data)
        path = settings.data / f"{schema.name.replace('_', '-')}.db"
        log.info("%s stores its data in SQLite, in %s", schema.name, path.absolute())
        package = sqlite or schema.package
        _prepare_file(path)
        file = open_file(path, read_migrations(package), features=read_features(package), bridge=read_bridge(package))
        with closing(file):
            _locate_mark(path).touch()
            yield file, ()
        return
    from loom_servicekit.database.schema_check import migrated_database

    log.info("%s stores its data in Postgres, at LOOM_DB_URL", schema.name)  # any part of a URL may be a password
    opened = migrated_database(settings.db_url, [schema], pooler=settings.db_pooler, warm_up=warm_up)
    async with opened as (database, check):
        yield database, (check,)


def _prepare_file(path: Path) -> None:
    """Create a missing file, and close it to other users. Raises StoreUnavailable if it has lost its data."""
    mark = _locate_mark(path)
    if not path.exists():
        # Somebody has removed the file in order to begin anew.
        mark.unlink(missing_ok=True)
        path.touch(FILE_MODE)
    elif mark.exists() and path.stat().st_size == 0:
        raise StoreUnavailable(
            f"{path} is empty, but it has had Loom's data: restore it from a backup, or delete it to begin anew"
        )
    for each in (path, Path(f"{path}-wal"), Path(f"{path}-shm")):
        close_to_others(each)


def _locate_mark(path: Path) -> Path:
    """Return the file which shows that the database has been set up. For SQLite, an emptied file is a new one."""
    return path.with_suffix(".created")


@asynccontextmanager
async def open_tables(settings: StorageSettings, schema: Schema) -> AsyncIterator[tuple[Tables, tuple[Service, ...]]]:
    """Open the storage of a service whose statements are the same for SQLite and Postgres."""
    async with open_storage(settings, schema) as (storage, checks):
        yield tables_in(storage, schema), checks


def tables_in(storage: SqliteFile | Database, schema: Schema) -> Tables:
    """Return the tables of this schema. A file has no schemas: all of its tables are the service's own."""
    if isinstance(storage, SqliteFile):
        return SqliteTables(storage, read_statements(schema.package, None), flush=not schema.is_derived)
    from loom_servicekit.database.postgres import PostgresTables

    return PostgresTables(storage, read_statements(schema.package, schema.name), flush=not schema.is_derived)
