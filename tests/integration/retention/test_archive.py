"""The archive in a folder, with its catalogue in SQLite and in Postgres."""

import asyncio
import json
import random
import shutil
from contextlib import AsyncExitStack
from dataclasses import replace
from functools import partial

import pytest
import zstandard

from loom.buckets.folder import Folder
from loom.buckets.opening import open_bucket
from loom.buckets.port import BucketUnavailable
from loom.errors import Deleted, NotFound, StoreUnavailable
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.log_digests import digest_log
from loom.kernel.model.raw_json import RawJson
from loom.retention.archives import CheckArchive, ReadArchive
from loom.retention.policies import DAY_MS, RetentionPolicy
from loom_cli.commands.doctor.checks.archive import check_archive
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.large_values import store_value
from loom_retention.archive import Altered, batches, writing
from loom_retention.archive.reading import ArchiveReader
from loom_retention.schema import SCHEMA
from loom_retention.settings import RetentionSettings
from loom_retention.store import SqlCatalogue
from loom_retention.sweep import Sweeper
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.storage import tables_in
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.archives import make_archive, read_archived, read_manifest
from tests.fixtures.doubles.store_stub import StoreStub, fail_times
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.executions import NAMESPACE, end_execution, read_head


@pytest.fixture(params=["sqlite", "postgres"])
async def each_catalogue(request, catalogue):
    """Yield an empty catalogue in each kind of database."""
    async with AsyncExitStack() as stack:
        if request.param == "postgres":
            database = await stack.enter_async_context(migrated_database(request.getfixturevalue("postgres")))
            pool = await open_pool(database.application, size=2)
            stack.push_async_callback(pool.close)
            catalogue = SqlCatalogue(tables_in(pool, SCHEMA))
        yield catalogue


@pytest.fixture
def folder(tmp_path):
    """Return the path of an archive that doesn't exist yet."""
    return tmp_path / "archive"


async def end(store, id, *payloads):
    """Return the head of a new execution that has ended."""
    return await read_head(store, await end_execution(store, id, *payloads))


def list_objects(folder):
    """Return the files of the archive."""
    return sorted(folder.rglob("*.zst"))


async def test_many_executions_share_an_object_that_zstd_can_read(store, clock, each_catalogue, folder):
    """One call reads them from the store. Each is still found alone, and ends with its hash chain."""
    heads = [await end(store, f"e{number}", str(number)) for number in range(20)]
    only_exports = StoreStub(store, read_events=None)

    assert await make_archive(only_exports, each_catalogue, folder).write(heads, clock.now()) == {}

    (file,) = list_objects(folder)
    with zstandard.open(file, "rt") as whole:
        lines = [json.loads(line) for line in whole]
    assert lines == [line for head in heads for line in await read_archived(each_catalogue, folder, head)]
    log = await store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id="e19"))
    manifest = await read_manifest(each_catalogue, heads[-1])
    assert lines[-1]["seal"]["log_digest"] == manifest.log_digest == digest_log(log.events)
    assert manifest.location == str(file)


async def test_an_older_event_store_gives_the_same_lines(store, clock, catalogue, folder):
    """It has no exports, so each execution is read alone."""
    head = await end(store, "a", '"Zoë\u2028"', "[1.0]")
    await make_archive(store, catalogue, folder).write([head], clock.now())
    exported = await read_archived(catalogue, folder, head)
    older = StoreStub(store, export_executions=fail_times(NotFound(), 1, store.ask))

    assert await make_archive(older, catalogue, folder / "again").write([head], clock.now()) == {}

    assert await read_archived(catalogue, folder / "again", head) == exported


async def test_a_large_execution_spans_frames_and_objects(store, clock, catalogue, folder, monkeypatch):
    """So neither retention nor a response holds all of it."""
    monkeypatch.setattr(writing, "FRAME_CHARS", 3_000)
    monkeypatch.setattr(batches, "OBJECT_BYTES", 2_000)
    texts = [f'"{random.Random(number).randbytes(900).hex()}"' for number in range(8)]
    head, archive = (
        await end(store, "a", *texts),
        make_archive(StoreStub(store, export_executions=None), catalogue, folder),
    )

    await archive.write([head], clock.now())
    await archive.remove_orphans(clock.now() + 2 * DAY_MS)

    assert len((await read_manifest(catalogue, head)).frames) > len(list_objects(folder)) > 2
    lines = await read_archived(catalogue, folder, head)
    assert [line["event"]["payload"] for line in lines if "event" in line][1:-1] == texts


async def test_a_log_that_differs_from_its_audit_is_not_archived(store, clock, catalogue, folder):
    """The archive would vouch for the changed event with a new hash chain."""
    changed, whole = await end(store, "changed", "1"), await end(store, "whole", "1")
    audited = {head.incarnation: digest_log(store.rows.log[head.row_id]) for head in (changed, whole)}
    log = store.rows.log[changed.row_id]
    log[1] = replace(log[1], payload=RawJson("2"))

    failures = await make_archive(store, catalogue, folder).write([changed, whole], clock.now(), audited)

    assert {key: type(error) for key, error in failures.items()} == {changed.incarnation: Altered}
    assert await catalogue.archives.read(NAMESPACE, "changed") == ()
    assert await read_archived(catalogue, folder, whole)


async def test_a_former_leader_does_not_archive_what_has_lost_its_large_value(store, clock, catalogue, folder):
    """Its entry would replace the whole one of the leader that has deleted the execution meanwhile."""
    harness = Harness(Subject("archive", store), "archive")
    execution = await harness.start_owned()
    await execution.append(NewEvent(kind="EXECUTION_COMPLETED", payload=(await store_value(harness, b"large"))[0]))
    head = await execution.head()

    async def delete_first(call):
        await execution.delete()
        raise NotFound

    archive = make_archive(StoreStub(store, read_value=delete_first), catalogue, folder)

    assert isinstance((await archive.write([head], clock.now()))[head.incarnation], Deleted)


async def test_a_former_leader_does_not_replace_a_longer_log(store, clock, each_catalogue, folder):
    """It has listed the execution before an operator added an event."""
    shorter, archive = await end(store, "a"), make_archive(store, each_catalogue, folder)
    await store.ask(c.AppendIfUnchanged(namespace=NAMESPACE, execution_id="a", incarnation="*", kind="ANNOTATED"))
    await archive.write([await read_head(store, shorter.ref)], clock.now() + 1)

    await archive.write([shorter], clock.now())

    assert (await read_manifest(each_catalogue, shorter)).events == shorter.last_seq + 1


@pytest.mark.parametrize("fault", ["put", "read", "other bytes", "catalogue"])
async def test_a_failed_write_makes_no_entry_and_its_object_goes_after_a_day(store, clock, catalogue, folder, fault):
    """I47: the sweep deletes nothing then."""
    head, bucket, entries = await end(store, "a"), StoreStub(Folder(folder)), StoreStub(catalogue.archives)

    async def fail(*given):
        if fault == "other bytes":
            return b"other"
        raise StoreUnavailable if fault == "catalogue" else BucketUnavailable

    stub, name = (entries, "extend_batch") if fault == "catalogue" else (bucket, "put" if fault == "put" else "read")
    stub.overrides[name] = fail
    archive = writing.Archive(store, bucket, entries)

    with pytest.raises(BucketUnavailable):
        await archive.write([head], clock.now())

    assert await catalogue.archives.read(NAMESPACE, "a") == ()
    await archive.remove_orphans(clock.now() + DAY_MS)
    assert len(list_objects(folder)) == (fault != "put")
    await archive.remove_orphans(clock.now() + DAY_MS + 1)
    assert list_objects(folder) == []


async def test_only_own_objects_without_an_entry_are_orphans(store, clock, each_catalogue, folder):
    """Objects of another installation stay, and so do objects that a restored catalogue doesn't know."""
    one, two, archive = await end(store, "one"), await end(store, "two"), make_archive(store, each_catalogue, folder)
    await archive.write([one], clock.now())
    (repeated,) = list_objects(folder)
    await archive.write([one, two], clock.now())
    await archive.write([two], clock.now())
    repeated.with_name("foreign-0.jsonl.zst").touch()
    before = list_objects(folder)

    await archive.remove_orphans(clock.now() + 2 * DAY_MS)

    assert list_objects(folder) == [file for file in before if file != repeated]
    assert [await read_archived(each_catalogue, folder, head) != [] for head in (one, two)] == [True, True]
    assert await each_catalogue.archives.close_batches(clock.now() + 2 * DAY_MS) == {}


@pytest.mark.parametrize("is_removed", [False, True])
async def test_a_write_that_is_overtaken_by_the_removal_of_orphans_fails(
    store, clock, each_catalogue, folder, is_removed
):
    """A frozen leader, or a clock that jumps, must not leave an entry without its object."""
    head, bucket = await end(store, "a"), StoreStub(Folder(folder))

    async def read_and_freeze(*given):
        data = await bucket.real.read(*given)
        remove = archive.remove_orphans if is_removed else each_catalogue.archives.close_batches
        await remove(clock.now() + 2 * DAY_MS)
        return data

    bucket.overrides["read"] = read_and_freeze
    archive = make_archive(store, each_catalogue, bucket)

    with pytest.raises(BucketUnavailable, match="orphans"):
        await archive.write([head], clock.now())

    assert await each_catalogue.archives.read(NAMESPACE, "a") == ()


@pytest.mark.parametrize(("damage", "message"), [("changed", "was changed"), ("lost", "No such file")])
async def test_a_damaged_object_is_an_error_that_names_it(store, clock, catalogue, folder, damage, message):
    """It must not look like an execution that never existed."""
    head = await end(store, "a")
    await make_archive(store, catalogue, folder).write([head], clock.now())
    (file,) = list_objects(folder)
    file.write_bytes(file.read_bytes()[:-1] + b"?") if damage == "changed" else file.unlink()

    with pytest.raises(StoreUnavailable, match=f"{file.name}.* {message}"):
        await read_archived(catalogue, folder, head)


async def test_an_incarnation_is_only_found_in_its_namespace(store, clock, catalogue, folder):
    """The caller's key is checked for the namespace in the path."""
    head = await end(store, "a")
    await make_archive(store, catalogue, folder).write([head], clock.now())

    with pytest.raises(NotFound):
        await ArchiveReader(Folder(folder), catalogue.archives).read_page(
            ReadArchive(namespace="other", execution_id="a", incarnation=head.incarnation)
        )


async def test_lost_copies_are_a_warning_of_sweeps_and_the_doctor(store, clock, each_catalogue, folder, caplog):
    """Also after a sweep has made the folder again, and without LOOM_ARCHIVE."""
    archive = make_archive(store, each_catalogue, folder)

    async def look(bucket):
        caplog.clear()
        sweeper = Sweeper(store, each_catalogue, bucket and archive, RetentionPolicy())
        await sweeper.run(clock.now(), dry_run=True, proceed=partial(asyncio.sleep, 0, True))
        found = await check_archive(
            StoreStub(store, check_archive=ArchiveReader(bucket, each_catalogue.archives).check)
        )
        return found.verdict, found.found in caplog.text

    assert await look(None) == ("ok", False)
    await archive.write([await end(store, "old")], clock.now())
    assert [await look(Folder(folder)), await look(None)] == [("ok", False), ("warning", True)]

    shutil.rmtree(folder)
    await archive.write([await end(store, "new")], clock.now() + 1)

    assert await look(Folder(folder)) == ("warning", True)


async def test_the_check_finds_a_folder_that_cannot_be_written(catalogue, folder):
    """`loom doctor` prints the fault."""
    reader = ArchiveReader(Folder(folder), catalogue.archives)
    folder.touch()
    assert (await reader.check(CheckArchive())).fault == f"can't write {folder}/loom-probe: File exists"

    folder.unlink()

    assert (await reader.check(CheckArchive())).fault is None


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        *(
            ({"LOOM_ARCHIVE": text}, "LOOM_ARCHIVE: not a folder or a bucket")
            for text in ("s3://", "s3:/b", "gs://b", "https://b", "s3://id:SECRET@b", "s3://b/../c", "s3://b/c?d=e")
        ),
        ({"LOOM_S3_SECRET_ACCESS_KEY": "SECRET"}, "half a key"),
        ({"LOOM_S3_ENDPOINT": "127.0.0.1:9"}, "LOOM_S3_ENDPOINT: not a service URL"),
        ({"LOOM_S3_ENDPOINT": "http://id:SECRET@127.0.0.1:9"}, "has a user"),
    ],
)
def test_wrong_settings_are_refused_before_any_request(variables, message):
    """A mistyped URL would otherwise become a folder, which goes with its pod."""
    with pytest.raises(SettingsError, match=message) as refused:
        read_settings(RetentionSettings, {"LOOM_DEV": "1", **variables})

    assert "SECRET" not in str(refused.value).replace("LOOM_S3_SECRET_ACCESS_KEY", "")


@pytest.mark.parametrize("text", ["s3://b", "s3://my.bucket/loom/env=prod/", "/var/lib/a:b"])
def test_valid_locations_keep_their_address(text):
    """Opening sends no request."""
    s3 = {"LOOM_S3_ENDPOINT": "http://127.0.0.1:9", "LOOM_S3_ACCESS_KEY_ID": "a", "LOOM_S3_SECRET_ACCESS_KEY": "b"}
    settings = read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_ARCHIVE": text, **s3})

    assert open_bucket(settings.archive, settings.s3).location == text.rstrip("/")
