"""A process that opens the same files as others at the same moment."""

from __future__ import annotations

import asyncio
import multiprocessing
from pathlib import Path
from threading import Barrier

from loom_servicekit.database.sqlite import open_file

SCHEMA = """
CREATE TABLE IF NOT EXISTS notes (note INTEGER PRIMARY KEY, text TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS boots (boot INTEGER PRIMARY KEY);
"""


def boot(folder: Path, gates: list[Barrier], faults: multiprocessing.Queue[str]) -> None:
    """Open, write and close one file in each round. Errors that a caller would see go into `faults`."""
    for index, gate in enumerate(gates):
        gate.wait()
        try:
            file = open_file(folder / f"{index}.db", [SCHEMA])
            asyncio.run(file.write(lambda connection, now: connection.execute("INSERT INTO boots DEFAULT VALUES")))
            file.close()
        except BaseException as error:
            faults.put(f"round {index}: {error!r}")
