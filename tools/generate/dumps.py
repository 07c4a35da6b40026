"""`make dumps`: write dumps of the current schemas, from which later releases test their upgrade."""

from __future__ import annotations

import asyncio
import lzma
import tempfile
from pathlib import Path

from tests.compatibility.dumps.keeping import (
    FILES,
    POSTGRES,
    RELEASED,
    SQLITE,
    dump_postgres,
    dump_sqlite,
    list_outdated,
    name_dump,
    name_postgres_dump,
    name_sqlite_dump,
)
from tests.fixtures.postgres import running_postgres


async def main() -> None:
    """Write one dump for Postgres and one for each SQLite file, and delete those that they replace."""
    with running_postgres() as server:
        write(POSTGRES / f"{name_postgres_dump()}.sql.xz", await dump_postgres(server))
    with tempfile.TemporaryDirectory() as folder:
        for file in FILES:
            write(SQLITE / f"{name_sqlite_dump(file)}.sql.xz", await dump_sqlite(file, Path(folder)))
    for dump in list_outdated():
        dump.unlink()
        print(f"{dump.name}: deleted, because no release had this schema")


def write(path: Path, text: str) -> None:
    """Write the dump compressed, and print its name. A released dump stays, because it has that release's rows."""
    if any(name_dump(path) in names for names in RELEASED.values()):
        print(f"{path.name}: kept, because a release had this schema")
        return
    path.write_bytes(lzma.compress(text.encode("utf-8")))
    print(f"{path.name}: {len(text)} characters")


if __name__ == "__main__":
    asyncio.run(main())
