"""Runs in each of two processes that open the same old file at the same time."""

from __future__ import annotations

import multiprocessing
from contextlib import closing
from pathlib import Path
from threading import Barrier

from loom_servicekit.database.sqlite import open_file


def upgrade(path: Path, migrations: tuple[str, ...], gate: Barrier, faults: multiprocessing.Queue[str]) -> None:
    """Open the file with these migrations. Puts an error into `faults`."""
    gate.wait()
    try:
        with closing(open_file(path, migrations)):
            pass
    except BaseException as error:
        faults.put(repr(error))
