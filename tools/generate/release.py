"""`make record-release ARGS=TAG`: record the public surface of a release, and data that its own code has written."""

from __future__ import annotations

import asyncio
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from argparse import ArgumentParser
from pathlib import Path

from tests.compatibility.dumps.keeping import pg_dump
from tests.compatibility.records import FOLDER
from tests.compatibility.scene.place import SETTINGS, Place
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.postgres import running_postgres
from tools.drills.upgrade.releases import NoRelease, Release, extract_release

SOON_S = 3_600
PAST = "-5y"
"""The clock of the release and of Postgres. Timers that are due soon can't fire while the scene is staged, and are
overdue in every test. So the tests also behave on the first day as they will in years."""


def main() -> int:
    """Return 0 if the record was written, and 2 if the release is unknown or has a record already."""
    parser = ArgumentParser(prog="make record-release")
    parser.add_argument("revision", help="tag or commit of the release")
    revision = parser.parse_args().revision
    with tempfile.TemporaryDirectory(prefix="loom-") as name:
        try:
            release = extract_release(revision, Path(name, "release"))
        except NoRelease as why:
            print(why, file=sys.stderr)
            return 2
        if (FOLDER / release.name).exists():
            print(f"{release.name} has a record, and records never change: name a newer release", file=sys.stderr)
            return 2
        record(release, Path(name))
        print(f"recorded {shutil.move(Path(name, 'record'), FOLDER / release.name)}")
    return 0


def record(release: Release, folder: Path) -> None:
    """Write the record to `folder`/record."""
    for name in ("record", "sqlite", "postgres"):
        (folder / name).mkdir()
    release.run("-m", "tests.compatibility.surface.parts", str(folder / "record"))
    turn_clock_back()
    stage(release, folder / "sqlite")
    with running_postgres() as server:
        database = asyncio.run(server.create_database())
        stage(release, folder / "postgres", "--postgres", server.database_url(database))
        (folder / "postgres/dump.sql").write_text(pg_dump(server, database), "utf-8")
    for store, data in (("sqlite", ".loom"), ("postgres", "dump.sql")):
        with tarfile.open(folder / "record" / f"{store}.tar.xz", "w:xz") as packed:
            for name in (data, "archive", "scene.json"):
                packed.add(folder / store / name, name)


def turn_clock_back() -> None:
    """Let the processes that start from now on live in the past, by means of libfaketime."""
    library = subprocess.check_output(["faketime", "-m", "-f", PAST, "printenv", "LD_PRELOAD"], text=True).strip()
    os.environ.update(LD_PRELOAD=library, FAKETIME=PAST, FAKETIME_DONT_FAKE_MONOTONIC="1", NO_FAKE_STAT="1")


def stage(release: Release, folder: Path, *words: str) -> None:
    """Stage the scene on the release's `loom dev`, and kill it."""
    with loom_dev(folder, "--port", "0", *words, PYTHONPATH=release.python_path, **SETTINGS) as (_, announced):
        release.stage(Place(folder=folder, url=announced["url"]), SOON_S)


if __name__ == "__main__":
    sys.exit(main())
