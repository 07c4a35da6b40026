"""`make record-release ARGS=TAG`: record the public surface of a release, and data that its own code has written."""

from __future__ import annotations

import asyncio
import os
import shutil
import sys
import tarfile
from argparse import ArgumentParser
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tests.compatibility.dumps.keeping import pg_dump
from tests.compatibility.records import FOLDER
from tests.compatibility.scene.place import SETTINGS, Place
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.postgres import Postgres, running_postgres
from tools.drills.upgrade.clocks import SOON_S, shift_clock
from tools.drills.upgrade.releases import NoRelease, Release, extract_release

WORK = Path("/tmp/loom-record")
"""Recorded tracebacks name the files of the release. With this folder, their paths are the same on every machine."""
PAST = "-5y"
"""The clock of the release and of Postgres. Timers that are due soon can't fire while the scene is staged, and are
overdue in every test. So the tests also behave on the first day as they will in years."""


def main() -> int:
    """Return 0 if the record was written, and 2 if the release is unknown or has a record already."""
    parser = ArgumentParser(prog="make record-release")
    parser.add_argument("revision", help="tag or commit of the release")
    revision = parser.parse_args().revision
    WORK.mkdir()
    try:
        release = extract_release(revision, WORK / "release")
        if (FOLDER / release.name).exists():
            raise NoRelease(f"{release.name} has a record, and records never change: name a newer release")
        record(release, WORK)
        print(f"recorded {shutil.move(WORK / 'record', FOLDER / release.name)}")
    except NoRelease as why:
        print(why, file=sys.stderr)
        return 2
    finally:
        shutil.rmtree(WORK)
    return 0


def record(release: Release, folder: Path) -> None:
    """Write the record to `folder`/record."""
    for name in ("record", "sqlite", "postgres"):
        (folder / name).mkdir()
    release.run("-m", "tests.compatibility.surface.parts", str(folder / "record"))
    os.environ.update(shift_clock(PAST))
    with running_postgres() as server:
        database = asyncio.run(server.create_database())
        urls = {"sqlite": None, "postgres": server.database_url(database)}
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda store: stage(release, folder / store, server, urls[store]), urls))
        (folder / "postgres/dump.sql").write_text(pg_dump(server, database), "utf-8")
    for store, data in (("sqlite", ".loom"), ("postgres", "dump.sql")):
        notes = sorted(path.name for path in (folder / store).glob("*.json"))
        with tarfile.open(folder / "record" / f"{store}.tar.xz", "w:xz") as packed:
            for name in (data, "application.sql", "archive", *notes):
                packed.add(folder / store / name, name)


def stage(release: Release, folder: Path, server: Postgres, store_url: str | None) -> None:
    """Stage the scenes on the release's `loom dev`, and kill it. Without `store_url` it uses SQLite."""
    application = asyncio.run(server.create_database())
    databases = {"store_database": store_url, "application_database": server.database_url(application)}
    words = ("--postgres", store_url) if store_url else ()
    with loom_dev(folder, "--port", "0", *words, PYTHONPATH=release.python_path, **SETTINGS) as (_, announced):
        release.stage(Place(folder=folder, url=announced["url"], **databases), SOON_S)
    (folder / "application.sql").write_text(pg_dump(server, application), "utf-8")


if __name__ == "__main__":
    sys.exit(main())
