"""Retention is killed with SIGKILL before and after each of its writes."""

import asyncio
import sys

import pytest

from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.large_values import store_value
from loom_retention.store import SqlCatalogue
from tests.fixtures.archives import read_archived
from tests.fixtures.executions import read_head
from tests.fixtures.killed_sweeps import open_files, sweep
from tests.fixtures.paths import ROOT


async def kill_sweeps(folder, *words):
    """Return the payloads of six ended executions, and a folder for each sweep. The first execution is pinned."""
    (folder / "template").mkdir()
    with open_files(folder / "template") as (store, _, _):
        harness = Harness(Subject("killed", store), "killed")
        parent = await harness.start_owned(input=(await store_value(harness, b"large"))[0])
        ended = [await harness.start_ended(), await parent.start_child("kid"), parent]
        await store.ask(c.SetPin(**ended[0].seen, owner="legal", reason="case 7"))
        for number, execution in enumerate(ended[1:]):
            await execution.end(value=number)
        ended += [await harness.start_ended() for _ in range(3)]
        logs = {execution.ref: [event.payload for event in await execution.log()] for execution in ended}
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "tests.fixtures.killed_sweeps", folder, *words, cwd=ROOT
    )
    assert await process.wait() == 0
    return logs, sorted(folder.glob("killed-*"))


async def list_fates(logs, store, tables, bucket):
    """Return where each log is: `stored`, `archived` or `lost`."""
    catalogue, fates = SqlCatalogue(tables), []
    for ref, payloads in logs.items():
        fate, found = "archived", []
        if (await read_head(store, ref)).ended:
            events = (await store.ask(c.ReadEvents(namespace=ref.namespace, execution_id=ref.execution_id))).events
            fate, found = "stored", [event.payload for event in events]
        elif await catalogue.archives.read(ref.namespace, ref.execution_id):
            found = [
                line["event"]["payload"] for line in await read_archived(catalogue, bucket, ref) if "event" in line
            ]
        fates.append(fate if found == payloads else "lost")
    return fates


async def test_a_killed_sweep_deletes_nothing_that_the_archive_cannot_return(tmp_path):
    """I45: and the next sweep does the rest."""
    logs, folders = await kill_sweeps(tmp_path)

    deleted = set()
    for folder in folders:
        with open_files(folder) as opened:
            fates = await list_fates(logs, *opened)
            assert "lost" not in fates, folder.name
            deleted.add(fates.count("archived"))
            await sweep(*opened)
            assert await list_fates(logs, *opened) == ["stored"] + ["archived"] * 5, folder.name
    assert len(folders) > 20
    assert deleted == {0, 2, 5}


@pytest.mark.exhaustive
async def test_deleting_before_the_entry_is_written_loses_a_log(tmp_path):
    """Negative control for killed sweeps. The last folder's sweep wasn't killed."""
    logs, folders = await kill_sweeps(tmp_path, "hasty")

    fates = []
    for folder in folders[:-1]:
        with open_files(folder) as opened:
            fates += await list_fates(logs, *opened)
    assert "lost" in fates
