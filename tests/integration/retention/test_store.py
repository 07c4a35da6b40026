"""Retention's own tables, in SQLite and in Postgres."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence
from loom.retention.archives import Manifest
from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom_retention.catalogue import Catalogue
from loom_retention.policy import Target
from loom_retention.schema import SCHEMA
from loom_retention.store import SWEEPS_KEPT, SqlCatalogue
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.storage import tables_in
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.own_tables import tables_of_file
from tests.fixtures.policies import set_policy

NAMESPACE = Namespace("n")


@pytest.fixture(params=["sqlite", "postgres"])
async def catalogue(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Catalogue]:
    """Create an empty catalogue in each kind of database."""
    async with AsyncExitStack() as stack:
        if request.param == "sqlite":
            yield SqlCatalogue(stack.enter_context(tables_of_file(tmp_path / "retention.db", SCHEMA)))
            return
        database = await stack.enter_async_context(migrated_database(request.getfixturevalue("postgres")))
        pool = await open_pool(database.application, size=2)
        stack.push_async_callback(pool.close)
        yield SqlCatalogue(tables_in(pool, SCHEMA))


def report(started_at: int) -> Report:
    """Return the report of a sweep that found nothing."""
    return Report(started_at=Instant(started_at), dry_run=True, finished=True, counts={}, items=())


def manifest(incarnation: int, archived_at: int) -> Manifest:
    """Return the manifest of an archived log of execution `e`."""
    return Manifest(
        format=1,
        namespace=NAMESPACE,
        execution_id="e",
        incarnation=Incarnation(incarnation),
        final_status="completed",
        last_seq=Sequence(3),
        events=3,
        edges=0,
        messages=0,
        bytes=10,
        sha256="0" * 64,
        archived_at=Instant(archived_at),
        file=f"{archived_at}.jsonl.zst",
    )


async def test_stored_policies_can_be_replaced_and_removed(catalogue: Catalogue) -> None:
    """A namespace without a policy has the default. Each place has a row of its own."""
    await set_policy(catalogue, {"completed": 5}, NAMESPACE)
    own = {Target(): {"failed": 3}, Target(NAMESPACE): {"failed": None}, Target(NAMESPACE, "a/b"): {"completed": 1}}
    for place, times in own.items():
        await set_policy(catalogue, times, place.namespace, place.workflow)

    assert (await catalogue.read_policies(RetentionPolicy())).own == own

    await set_policy(catalogue, None, NAMESPACE)
    assert (await catalogue.read_policies(RetentionPolicy())).of(Target(NAMESPACE)) == RetentionPolicy(failed=3)


async def test_only_the_newest_sweep_reports_are_kept(catalogue: Catalogue) -> None:
    """One transaction writes the new report and deletes the oldest."""
    for started_at in range(SWEEPS_KEPT + 3):
        await catalogue.write_sweep(report(started_at))

    kept = [sweep.started_at for sweep in await catalogue.read_sweeps(1000)]
    assert kept == list(range(SWEEPS_KEPT + 2, 2, -1))


async def test_archiving_an_incarnation_again_replaces_its_manifest(catalogue: Catalogue) -> None:
    """There is one row per incarnation. An id may have several, newest first."""
    for incarnation, archived_at in ((1, 10), (2, 20), (1, 30)):
        await catalogue.archives.begin_batch(str(archived_at), Instant(archived_at))
        await catalogue.archives.extend_batch(str(archived_at), 1, [manifest(incarnation, archived_at)])

    found = await catalogue.archives.read(NAMESPACE, ExecutionId("e"))
    assert [(entry.incarnation, entry.archived_at) for entry in found] == [(1, 30), (2, 20)]
