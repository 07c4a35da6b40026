"""Data keeps opening: today's Loom continues the scene that a release has left, with executions in every state."""

from __future__ import annotations

import asyncio
import sqlite3
import tarfile
from collections.abc import AsyncIterator, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from loom.client.event_store import HttpEventStore
from loom.kernel.calls import AuditStore
from tests.compatibility.dumps.keeping import restored_database
from tests.compatibility.records import RECORDS
from tests.compatibility.scene.comparing import compare
from tests.compatibility.scene.finishing import finish
from tests.compatibility.scene.place import SETTINGS, Place, service_of
from tests.fixtures.audits import list_findings
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.postgres import Postgres


@dataclass(frozen=True)
class Data:
    """The data of a release: files in `folder`, or a `database` on `server`."""

    folder: Path
    server: Postgres | None = None
    database: str = ""

    @contextmanager
    def served(self, *words: str) -> Iterator[Place]:
        """Run today's `loom dev`, which upgrades the data."""
        store = ("--postgres", self.server.database_url(self.database)) if self.server else ()
        with loom_dev(self.folder, "--port", "0", *store, *words, **SETTINGS) as (_, announced):
            yield Place(folder=self.folder, url=announced["url"])

    async def lose(self, table: str) -> None:
        """Delete the rows of a table of the event store, as a faulty migration might."""
        if self.server:
            await self.server.execute(f"DELETE FROM event_store.{table}", self.database)
            return
        with closing(sqlite3.connect(self.folder / ".loom/event-store.db")) as connection, connection:
            connection.execute(f"DELETE FROM {table}")

    async def upgrade(self) -> tuple[list[str], list[str]]:
        """Return what has changed, and what didn't finish as it should."""
        with self.served("--only", "event-store") as place:  # the other services would fire the overdue timers
            changed = compare(place, lambda path: service_of(path) == "event-store")
        with self.served() as place:
            changed += compare(place, lambda path: service_of(path) != "event-store")
            return changed, await finish(place)


@pytest.fixture(
    params=[packed for record in RECORDS for packed in sorted(record.glob("*.tar.xz"))],
    ids=lambda path: f"{path.parent.name}-{path.name.partition('.')[0]}",
)
async def data(request: pytest.FixtureRequest, postgres: Postgres, tmp_path: Path) -> AsyncIterator[Data]:
    """The data as the release left it."""
    with tarfile.open(request.param) as packed:
        await asyncio.to_thread(packed.extractall, tmp_path, filter="data")
    if request.param.name.startswith("sqlite"):
        yield Data(tmp_path)
        return
    async with restored_database(postgres, tmp_path / "dump.sql") as database:
        yield Data(tmp_path, postgres, database)


async def test_data_is_whole_and_executions_finish(data: Data) -> None:
    """The API returns what the release returned, and no recorded step runs again."""
    changed, unfinished = await data.upgrade()

    if changed or unfinished:
        pytest.fail("\n".join([*changed, *unfinished]), pytrace=False)


async def test_data_audits_clean(data: Data) -> None:
    """I8: the audit has no finding in what the release has written, so it pins nothing after an upgrade."""
    with data.served("--only", "event-store") as place:
        async with HttpEventStore(place.url) as store:
            assert await list_findings(store) == []
            assert (await store.ask(AuditStore())).executions > 20


async def test_lost_checkpoints_are_noticed(data: Data) -> None:
    """Negative control: the comparison misses the rows, and the execution that needs one has another result."""
    await data.lose("blobs")

    changed, unfinished = await data.upgrade()

    assert {line.split("/")[5] for line in changed} == {"in-step", "lease-live"}
    assert unfinished == ["scene: in-step: expected ['before', True, 'after'], got ['before', False, 'after']"]
