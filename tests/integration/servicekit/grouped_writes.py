"""Writes to a SQLite file that wait together, and a process that dies in the middle of them."""

from __future__ import annotations

import asyncio
import os
import signal
import sqlite3
import threading
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any

from loom_servicekit.database.sqlite import SqliteFile, Work, open_file
from tests.integration.servicekit.booting import SCHEMA


class Hold:
    """A write that waits inside its transaction until `go` is set."""

    def __init__(self) -> None:
        self._begun = threading.Event()
        self.go = threading.Event()

    def __call__(self, connection: sqlite3.Connection, now: int) -> None:
        self._begun.set()
        assert self.go.wait(10)

    async def wait_until_begun(self) -> None:
        """Return when the transaction has reached this write."""
        assert await asyncio.to_thread(self._begun.wait, 10)


def note(text: str) -> Work[Any]:
    """Return a write that adds a note."""
    return lambda connection, now: connection.execute("INSERT INTO notes (text) VALUES (?)", (text,))


async def queue_together(file: SqliteFile, *works: Work[Any]) -> list[asyncio.Task[Any]]:
    """Queue the writes while another one runs, so that the next transaction has all of them."""
    hold = Hold()
    holder = asyncio.create_task(file.write(hold))
    await hold.wait_until_begun()
    writes = [asyncio.create_task(file.write(work)) for work in works]
    await asyncio.sleep(0)
    hold.go.set()
    await holder
    return writes


def die_in_a_group(path: Path, acknowledged: Connection) -> None:
    """Write some notes, and kill this process between the writes of the next group. Report each acknowledged note."""
    asyncio.run(_die_in_a_group(open_file(path, [SCHEMA]), acknowledged))


async def _die_in_a_group(file: SqliteFile, acknowledged: Connection) -> None:
    for texts, end in ((["one", "two"], []), (["lost 1", "lost 2"], [_die])):
        writes = await queue_together(file, *map(note, texts), *end, note("last"))
        for text, write in zip(texts, writes, strict=False):
            await write
            acknowledged.send(text)


def _die(connection: sqlite3.Connection, now: int) -> None:
    os.kill(os.getpid(), signal.SIGKILL)
