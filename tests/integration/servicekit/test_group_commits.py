"""Writes to a SQLite file that wait together: one transaction for all, and each one on its own in every other way."""

from __future__ import annotations

import asyncio
import resource
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from loom.errors import StoreUnavailable
from loom.ids import Instant
from loom_servicekit.database.sqlite import GROUP_MAX, SqliteFile, Work, _Write, open_file
from loom_servicekit.database.tables import OutcomeUnknown
from tests.fixtures import forking
from tests.integration.servicekit.booting import SCHEMA
from tests.integration.servicekit.grouped_writes import Hold, die_in_a_group, note, queue_together


class CountingClock:
    """Each reading is a millisecond later. A transaction takes one."""

    def __init__(self) -> None:
        self._now = 0

    def now(self) -> Instant:
        self._now += 1
        return Instant(self._now)


@pytest.fixture
def file(tmp_path: Path) -> Iterator[SqliteFile]:
    """Yield a new database."""
    file = open_file(tmp_path / "store.db", [SCHEMA], clock=CountingClock())
    yield file
    file.close()


def _notes(connection: sqlite3.Connection, now: int) -> list[str]:
    return [text for (text,) in connection.execute("SELECT text FROM notes ORDER BY note")]


def _now(connection: sqlite3.Connection, now: int) -> int:
    return now


async def _write_together(file: SqliteFile, *works: Work[Any]) -> list[Any]:
    return await asyncio.gather(*await queue_together(file, *works), return_exceptions=True)


async def test_writes_that_wait_together_share_one_transaction(file: SqliteFile):
    """They also share its flush. A write that comes alone has a transaction of its own."""
    together = await _write_together(file, *[_now] * GROUP_MAX)
    alone = [await file.write(_now) for _ in range(3)]

    assert len(set(together)) == 1
    assert len(set(alone)) == 3


async def test_a_long_queue_is_committed_in_several_transactions_and_in_order(file: SqliteFile):
    """So the first writes don't wait for the last ones."""
    texts = [str(number) for number in range(GROUP_MAX + 5)]

    await _write_together(file, *map(note, texts))
    times = await _write_together(file, *[_now] * len(texts))

    assert await file.read(_notes) == texts
    assert len(set(times)) == 2


def _fail_halfway(connection: sqlite3.Connection, now: Instant) -> None:
    note("half")(connection, now)
    raise LookupError


def _end_the_transaction(connection: sqlite3.Connection, now: Instant) -> None:
    """Fail as on a full disk, when SQLite itself rolls back."""
    note("half")(connection, now)
    connection.execute("ROLLBACK")
    raise LookupError


def _refuse(connection: sqlite3.Connection, now: Instant) -> None:
    raise LookupError


@pytest.mark.parametrize("fail", [_fail_halfway, _end_the_transaction, _refuse])
async def test_a_failed_write_changes_nothing_for_those_in_its_transaction(file: SqliteFile, fail: Work[None]):
    """I23: it leaves no trace, and the others are committed in their order."""
    answers = await _write_together(file, note("one"), fail, note("two"), fail, note("three"))

    assert [isinstance(answer, LookupError) for answer in answers] == [False, True, False, True, False]
    assert await file.read(_notes) == ["one", "two", "three"]


async def test_half_a_write_is_noticed(file: SqliteFile, monkeypatch: pytest.MonkeyPatch):
    """The control: if the transaction of a failed write is committed, half of that write is in the file."""
    run = _Write.run
    monkeypatch.setattr(_Write, "run", lambda self, connection, now: run(self, connection, now) or True)

    await _write_together(file, note("one"), _fail_halfway, note("two"))

    assert await file.read(_notes) == ["one", "half", "two"]


async def _returns_early(file: SqliteFile) -> bool:
    """Return True if a write returns while another one of its transaction still runs."""
    hold = Hold()
    first, last = await queue_together(file, note("first"), hold)
    await hold.wait_until_begun()
    for _ in range(3):
        assert await file.read(_notes) == []
    returned = first.done()
    hold.go.set()
    await last
    return returned


async def test_no_write_returns_before_its_transaction_is_committed(file: SqliteFile):
    """I60: otherwise a crash could still undo it."""
    assert not await _returns_early(file)


async def test_an_early_return_is_noticed(file: SqliteFile, monkeypatch: pytest.MonkeyPatch):
    """The control: a writer that passes on each result at once."""
    run = _Write.run

    def run_and_settle(self: _Write[Any], connection: sqlite3.Connection, now: Instant) -> bool:
        done = run(self, connection, now)
        _Write.settle(self)
        return done

    monkeypatch.setattr(_Write, "run", run_and_settle)
    settle = _Write.settle
    monkeypatch.setattr(_Write, "settle", lambda self, failure=None: self.answer.done() or settle(self, failure))

    assert await _returns_early(file)


@contextmanager
def _failing_disk(path: Path) -> Iterator[None]:
    """Let no file of this process grow beyond the size of the write-ahead log. SQLite then fails in the commit."""
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (path.with_name("store.db-wal").stat().st_size, hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))


def _synchronous(connection: sqlite3.Connection, now: int) -> int:
    (level,) = connection.execute("PRAGMA synchronous").fetchone()
    return int(level)


async def test_a_transaction_is_flushed_if_one_of_its_writes_needs_it(file: SqliteFile):
    """I60: 2 is FULL, which flushes every commit, and 1 is NORMAL, which leaves that to the next one."""
    levels = [await file.write(_synchronous, flush=False), await file.write(_synchronous)]
    hold = Hold()
    holder = asyncio.create_task(file.write(hold))
    await hold.wait_until_begun()
    together = [asyncio.create_task(file.write(_synchronous, flush=flush)) for flush in (False, True, False)]
    await asyncio.sleep(0)
    hold.go.set()
    levels += await asyncio.gather(*together)
    await holder
    levels.append(await file.write(_synchronous, flush=False))

    assert levels == [1, 2, 2, 2, 2, 1]


async def test_a_failed_commit_fails_every_write_of_its_transaction(file: SqliteFile, tmp_path: Path):
    """I60: the error says that the outcome is unknown. The next write succeeds when the disk works again."""
    await file.write(note("before"))

    with _failing_disk(tmp_path / "store.db"):
        answers = await _write_together(file, note("one"), _now, note("two"))
    await file.write(note("after"))

    assert [type(answer) for answer in answers] == [OutcomeUnknown] * 3
    assert "may or may not have taken effect" in str(answers[0])
    assert isinstance(answers[0], StoreUnavailable)
    assert await file.read(_notes) == ["before", "after"]


async def test_a_crash_loses_the_whole_group_that_is_not_committed(tmp_path: Path):
    """I60: the process dies in the middle of a group. The file has all groups before it, and nothing of this one."""
    context = forking.open_context()
    mine, theirs = context.Pipe(duplex=False)
    process = context.Process(target=die_in_a_group, args=(tmp_path / "store.db", theirs))
    process.start()
    theirs.close()
    acknowledged = [mine.recv(), mine.recv()]
    with pytest.raises(EOFError):
        mine.recv()
    process.join(60)

    file = open_file(tmp_path / "store.db", [SCHEMA])
    notes = await file.read(_notes)
    file.close()

    assert process.exitcode == -9
    assert acknowledged == ["one", "two"]
    assert notes == ["one", "two", "last"]
