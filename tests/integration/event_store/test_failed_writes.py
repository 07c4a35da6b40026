"""While SQLite's disk is full, `why` and `needs` name the failed write instead of blaming workers."""

from contextlib import closing

import pytest

import loom
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom_event_store.sqlite import store as sqlite_store
from tests.fixtures.console_forms import browse, make_app
from tests.fixtures.embedded import hello

WHY = c.ReadWhy(namespace="default", execution_id="w")


async def test_a_full_disk_is_named_until_no_write_has_failed_for_a_while(tmp_path, monkeypatch):
    """A limit of pages gives the same error as a full disk."""
    monkeypatch.setattr(sqlite_store, "FAILED_WRITE_S", 3600)
    with closing(sqlite_store.SqliteEventStore.open(tmp_path / "store.db")) as store:
        client = loom.Client(store)
        await client.start(hello.options(id="w"), "Ada")
        await store._file.write(lambda connection, now: connection.execute("PRAGMA max_page_count = 1").fetchall())
        with pytest.raises(StoreUnavailable):
            await client.start(hello, "Ada" * 10_000)

        why = await store.ask(WHY)
        assert (
            why.sentence == "w can't continue, because the event store can't write: the disk is full: free some space."
        )
        [need] = (await store.ask(c.ListNeeds())).items
        assert need.code == "write-failed"
        assert need.oldest == (why.head.ref,)
        async with browse(make_app(store)) as http:
            for page in ("/console", "/console/executions/default/w"):
                assert "the disk is full" in (await http.get(page, follow_redirects=True)).text

        monkeypatch.setattr(sqlite_store, "FAILED_WRITE_S", 0)
        assert "no worker on queue" in (await store.ask(WHY)).sentence
