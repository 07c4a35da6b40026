"""Tests that Loom flushes each write to disk before it acknowledges it. The drill `machine` uses power cuts."""

import errno
import logging
import os
from pathlib import Path

import pytest

from loom.buckets.folder import Folder
from loom.buckets.port import BucketUnavailable
from loom_cli.commands.doctor.checks.database import check_embedded_database
from loom_servicekit.access.keys import change_keys
from loom_servicekit.database import postgres as pools
from tests.fixtures.postgres import DURABLE, initialised_folder, started_postgres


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


@pytest.mark.exhaustive
async def test_commits_that_a_crash_can_lose_get_a_warning_whose_advice_helps(caplog):
    """The role's setting wins over the server's."""

    async def look():
        pools._warn_of_early_commits.cache_clear()
        caplog.clear()
        await (await pools.open_pool(server.url)).close()
        return next(finding for finding in await check_embedded_database(server.url) if finding.check == "durability")

    caplog.set_level(logging.WARNING)
    with initialised_folder() as folder, started_postgres(folder, {**DURABLE, "synchronous_commit": "off"}) as server:
        finding = await look()
        assert finding.verdict == "warning"
        assert finding.found.startswith("synchronous_commit=off")
        assert "synchronous_commit=off" in caplog.text

        await server.execute(finding.fix.split("`")[1].replace("...", "postgres"))

        assert (await look()).verdict == "ok"
        assert "synchronous_commit" not in caplog.text
