"""Tests that Loom flushes each write to disk before it acknowledges it. The drill `machine` uses power cuts."""

import errno
import os
from contextlib import closing
from pathlib import Path

import pytest

import loom
from loom.buckets.folder import Folder
from loom.buckets.port import BucketUnavailable
from loom.ids import ANY
from loom.kernel import calls as c
from loom.retention.policies import OwnPolicy, WritePolicy
from loom_servicekit.access.keys import change_keys
from loom_servicekit.database import sqlite
from tests.fixtures.postgres import fetch
from tests.fixtures.waiting import until


async def test_a_value_is_written_again_after_a_failed_flush(tmp_path, monkeypatch):
    """Linux reports the failure once. Afterwards the cache has the bytes, and a flush of that file succeeds in vain."""
    flushed, spoiled = set(), []

    def flush(descriptor):
        if not spoiled:
            spoiled.append(os.dup(descriptor))  # so that no new file gets the same number
            raise OSError(errno.EIO, "Input/output error")
        flushed.add(os.fstat(descriptor).st_ino)

    monkeypatch.setattr(os, "fsync", flush)
    with pytest.raises(BucketUnavailable):
        await Folder(tmp_path).put("value", b"bytes")

    await Folder(tmp_path).put("value", b"bytes")

    assert (tmp_path / "value").stat().st_ino in flushed - {os.fstat(spoiled[0]).st_ino}
    os.close(spoiled[0])


def test_a_file_of_keys_is_flushed_before_it_is_renamed_and_its_folder_afterwards(tmp_path, monkeypatch):
    """Otherwise a power cut could empty the file, or bring a removed key back."""
    keys, flushes = tmp_path / "keys", []
    monkeypatch.setattr(os, "fsync", lambda descriptor: flushes.append((os.fstat(descriptor).st_ino, keys.exists())))

    with change_keys(keys):
        pass

    assert flushes == [(keys.stat().st_ino, False), (Path(tmp_path).stat().st_ino, True)]


NOTE_SETTINGS = """
CREATE TABLE public.seen (name text, setting text);
CREATE FUNCTION public.note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO public.seen VALUES (TG_TABLE_NAME, current_setting('synchronous_commit'));
    RETURN NULL;
END $$;
DO $$ DECLARE name regclass; BEGIN
    FOR name IN SELECT oid FROM pg_class
                 WHERE relkind = 'r' AND relnamespace::regnamespace::text IN ('event_store', 'retention') LOOP
        EXECUTE format('CREATE CONSTRAINT TRIGGER note AFTER INSERT OR UPDATE OR DELETE ON %s INITIALLY DEFERRED '
                       'FOR EACH ROW EXECUTE FUNCTION public.note()', name);
    END LOOP;
END $$
"""
"""Records the setting with which each table's changes are committed."""

OF_USERS = {"heads", "events", "inbox", "edges", "approvals", "schedules", "queues", "pins", "policies", "erasures"}


@loom.job
async def charge() -> None:
    """Do nothing."""


@loom.workflow
async def order(ctx: loom.Context) -> None:
    """Use a step, a child, an approval and a message."""
    await charge.step()
    await ctx.run_child(charge)
    await ctx.approval("pay")
    await ctx.receive("paid")


@pytest.mark.exhaustive
async def test_every_acknowledged_write_waits_for_the_disk_although_the_server_would_not(postgres):
    """The tests' server has `synchronous_commit = off`. The application's own transactions keep that."""
    name = await postgres.create_database()
    url = postgres.database_url(name)
    async with loom.embedded(url, [order, charge]) as client:
        await postgres.execute(NOTE_SETTINGS, name)
        execution = await client.start(order.options(id="o"))

        async def list_approvals():
            return [each async for each in client.approvals()]

        await until(list_approvals)
        await client.decide("o", "pay", True)
        await client.send("o", "paid")
        await execution.result()
        await client.schedule("nightly", loom.Every(3600), charge)
        await client.pause_queue("other")
        await client.cancel((await client.start("nobody")).id)
        await client.store.ask(
            c.SetPin(namespace="default", execution_id="o", incarnation=ANY, owner="legal", reason="case")
        )
        await client.store.ask(WritePolicy(namespace="default", keep=OwnPolicy(completed="7d")))
        await client.erase(subject="ada", reason="asked")

    seen = await fetch(url, "SELECT DISTINCT name, setting FROM seen")
    assert {(name, setting) for name, setting in seen if name in OF_USERS} == {(name, "on") for name in OF_USERS}
    assert await fetch(url, "SHOW synchronous_commit") == [("off",)]


def test_a_commit_to_sqlite_empties_the_cache_of_the_drive(tmp_path):
    """Only macOS needs this. Other systems ignore the setting, but report it."""
    with closing(sqlite._connect(tmp_path / "a.db")) as connection:
        assert connection.execute("PRAGMA fullfsync").fetchone()[0] == 1
