"""`make dumps`: write dumps of the current schemas, from which later releases test their upgrade."""

from __future__ import annotations

import asyncio
import tempfile
from pathlib import Path

from tests.compatibility.dumps.keeping import (
    FILES,
    POSTGRES,
    SQLITE,
    count_migrations,
    dump_postgres,
    dump_sqlite,
    name_postgres_dump,
)
from tests.fixtures.postgres import running_postgres


async def main() -> None:
    """Write one dump for Postgres and one for each SQLite file."""
    with running_postgres() as server:
        write(POSTGRES / f"{name_postgres_dump()}.sql", await dump_postgres(server))
    with tempfile.TemporaryDirectory() as folder:
        for file in FILES:
            write(SQLITE / f"{file}.{count_migrations(file)}.sql", await dump_sqlite(file, Path(folder)))


def write(path: Path, text: str) -> None:
    """Write the dump and print its name."""
    path.write_text(text, "utf-8")
    print(f"{path.name}: {len(text)} characters")


if __name__ == "__main__":
    asyncio.run(main())
