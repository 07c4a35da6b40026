"""Retention and the objects of large values, in a real folder."""

import pytest

import loom
from loom.buckets.folder import Folder
from loom.client.values.storage import Values
from loom.kernel.model.store_limits import Limits
from loom.kernel.retention import rules
from loom.retention.policies import DAY_MS, RetentionPolicy
from loom.stores.memory import MemoryEventStore
from loom_cli.frame.archived import ArchivedExecution
from loom_retention.archive import Archive
from loom_retention.sweep import Sweeper
from tests.fixtures.archives import add_archive, make_archive, read_manifest

LARGE = "x" * 400_000


@pytest.fixture
def store(clock):
    """Return a store with a low limit for values."""
    return MemoryEventStore(clock, limits=Limits(value_bytes=300_000))


@pytest.fixture
def folder(tmp_path):
    """Return the folder of large values."""
    return tmp_path / "values"


@pytest.fixture
def sweep(store, catalogue, clock, folder):
    """Return a function that lets days pass and sweeps. It returns the number of objects that are left."""

    async def proceed():
        return True

    async def run(days, archive=None, has_setting=True):
        clock.advance(int(days * DAY_MS))
        bucket = Folder(folder) if has_setting else None
        sweeper = Sweeper(store, catalogue, archive, RetentionPolicy(cancelled=30 * DAY_MS), bucket)
        assert (await sweeper.run(clock.now(), dry_run=False, proceed=proceed)).finished
        return len(list(folder.glob("*/*")))

    return run


async def end_with_object(store, folder, id="a"):
    """Return the head of an ended execution whose input is an object."""
    client = loom.Client(store, large_values=folder)
    await client.start(loom.workflow_ref("load").options(id=id), LARGE)
    await client.terminate(id)
    return await client.get(id)


async def test_objects_go_a_day_after_their_executions(store, folder, sweep, monkeypatch):
    """I63: page by page, and without files that Loom hasn't written."""
    monkeypatch.setattr(rules, "LISTED_OBJECTS", 2)
    for id in "abcde":
        await end_with_object(store, folder, id)
    (folder / "default" / ("0" * 64)).write_text("of another installation")

    assert [await sweep(days) for days in (29, 2, 0.9, 0.2)] == [6, 6, 6, 1]
    assert not store.rows.large_values


async def test_objects_wait_for_the_setting_and_for_a_bucket_that_fails(store, folder, sweep, caplog):
    """One that can't be deleted doesn't keep the others."""
    await end_with_object(store, folder)
    (stuck,) = folder.glob("*/*")
    await end_with_object(store, folder, "b")
    stuck.unlink()
    stuck.mkdir()

    assert [await sweep(31, has_setting=False), await sweep(2, has_setting=False), await sweep(0)] == [2, 2, 1]
    assert "set LOOM_LARGE_VALUES for retention" in caplog.text
    assert "1 unused large values stay" in caplog.text
    assert len(store.rows.large_values) == 1
    stuck.rmdir()
    await sweep(0)
    assert not store.rows.large_values


async def test_an_archived_execution_keeps_its_objects(store, folder, sweep, catalogue, tmp_path):
    """I47: even if retention only learns of their folder later."""
    head = await end_with_object(store, folder)

    await sweep(31, make_archive(store, catalogue, tmp_path / "archive"), has_setting=False)
    assert await sweep(1000) == 1

    reader = add_archive(store, catalogue, tmp_path / "archive")
    archived = await ArchivedExecution.read(reader, await read_manifest(catalogue, head))
    started = await Values(archived.ask, head.namespace, bucket=Folder(folder)).read_event(archived.events[0])
    assert started.payload.parse()["input"] == [LARGE]


async def test_an_archive_that_keeps_no_objects_is_noticed(store, folder, sweep, catalogue, tmp_path, monkeypatch):
    """Negative control."""

    async def keep_nothing(self, names):
        pass

    monkeypatch.setattr(Archive, "_keep_objects", keep_nothing)

    with pytest.raises(AssertionError):
        await test_an_archived_execution_keeps_its_objects(store, folder, sweep, catalogue, tmp_path)
