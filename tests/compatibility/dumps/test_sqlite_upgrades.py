"""Opening a SQLite file of any released schema upgrades it."""

from __future__ import annotations

import multiprocessing
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from loom_servicekit.database.sqlite import NewerFile, open_file, read_migrations
from tests.compatibility.dumps.keeping import FILES, SQLITE, UNUSED, name_dump, name_sqlite_dump, restore_sqlite
from tests.compatibility.dumps.upgrading import upgrade
from tests.fixtures.cli.processes import loom

DUMPS = sorted(SQLITE.glob("*.sql.xz"))
NEXT = "CREATE TABLE next_release (one INTEGER);\nINSERT INTO next_release VALUES (1);"
"""A migration of a future release. It fails if it runs twice."""


@pytest.fixture(params=DUMPS, ids=name_dump)
def dump(request: pytest.FixtureRequest) -> Path:
    """The dump of one file of one release."""
    path: Path = request.param
    return path


@pytest.fixture
def path(dump: Path, tmp_path: Path) -> Path:
    """The file as that release left it."""
    path = tmp_path / "old.db"
    restore_sqlite(dump, path)
    return path


def parse_file(dump: Path) -> str:
    """Return which file the dump belongs to."""
    return name_dump(dump).partition(".")[0]


def fetch(path: Path, query: str) -> list[tuple[object, ...]]:
    """Return the rows of a query."""
    with closing(sqlite3.connect(path)) as connection:
        return connection.execute(query).fetchall()


def list_tables(path: Path) -> list[str]:
    """Return the names of all tables."""
    listed = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY 1"
    return [str(name) for (name,) in fetch(path, listed)]


def count_rows(path: Path) -> dict[str, object]:
    """Return the number of rows by table."""
    return {name: fetch(path, f"SELECT count(*) FROM {name}")[0][0] for name in list_tables(path)}


def read_schema(path: Path) -> list[tuple[object, ...]]:
    """Return the definition of every table and index, with normalised spaces."""
    return sorted(
        (name, " ".join(str(sql).split())) for name, sql in fetch(path, "SELECT name, sql FROM sqlite_master")
    )


def test_dump_has_rows_in_every_table(path: Path, dump: Path) -> None:
    """Upgrading an empty table would test nothing."""
    unused = UNUSED if name_dump(dump) == "event-store.1" else ()
    assert [name for name, count in count_rows(path).items() if not count] == [*unused]


def test_old_file_is_upgraded_and_keeps_its_rows(dump: Path, path: Path, tmp_path: Path) -> None:
    """After opening, an old file has the same schema as a new one, and its old rows."""
    migrations, before = read_migrations(FILES[parse_file(dump)]), count_rows(path)

    open_file(path, migrations).close()
    open_file(tmp_path / "new.db", migrations).close()

    assert read_schema(path) == read_schema(tmp_path / "new.db")
    assert before.items() <= count_rows(path).items()
    assert fetch(path, "PRAGMA user_version") == [(len(migrations),)]


@pytest.mark.exhaustive(every=11)
def test_two_processes_can_open_an_old_file_at_once(dump: Path, path: Path) -> None:
    """One process runs the migration in a transaction. The other finds it done, and neither fails."""
    context = multiprocessing.get_context("spawn")
    gate, faults = context.Barrier(2), context.Queue()
    given = (path, (*read_migrations(FILES[parse_file(dump)]), NEXT), gate, faults)
    both = [context.Process(target=upgrade, args=given) for _ in range(2)]
    for process in both:
        process.start()
    for process in both:
        process.join()

    assert faults.empty()
    assert fetch(path, "SELECT * FROM next_release") == [(1,)]


def test_migration_run_twice_fails(dump: Path, path: Path) -> None:
    """Without the version check a second run of the migration fails, so the test above could fail."""
    migrations = (*read_migrations(FILES[parse_file(dump)]), NEXT)
    open_file(path, migrations).close()
    with closing(sqlite3.connect(path)) as connection:
        connection.execute(f"PRAGMA user_version = {len(migrations) - 1}")

    with pytest.raises(Exception, match="already exists"):
        open_file(path, migrations)


def test_failed_migration_changes_nothing(dump: Path, path: Path) -> None:
    """A migration runs in one transaction, so a failed one changes nothing."""
    migrations, before = read_migrations(FILES[parse_file(dump)]), read_schema(path)

    with pytest.raises(Exception, match="no_such_table"):
        open_file(path, (*migrations, NEXT, "DELETE FROM no_such_table;"))

    assert read_schema(path) == before
    assert fetch(path, "PRAGMA user_version") == [(int(name_dump(dump).partition(".")[2]),)]


def test_newer_file_is_refused(dump: Path, tmp_path: Path) -> None:
    """A newer file is refused and not changed. `loom dev` reports this without a traceback."""
    folder = tmp_path / ".loom"
    folder.mkdir()
    path = folder / f"{parse_file(dump)}.db"
    restore_sqlite(dump, path)
    open_file(path, (*read_migrations(FILES[parse_file(dump)]), NEXT)).close()

    with pytest.raises(NewerFile):
        open_file(path, read_migrations(FILES[parse_file(dump)]))
    done = loom("dev", "--port", "0", cwd=tmp_path)

    assert done.returncode == 1
    assert "loom: data-unusable: .loom: the file has version" in done.stderr
    assert "Traceback" not in done.stderr


@pytest.mark.parametrize("file", FILES)
def test_current_sqlite_schema_has_a_dump(file: str) -> None:
    """After adding a migration, run `make dumps`."""
    assert name_sqlite_dump(file) in {name_dump(dump) for dump in DUMPS}
