"""The archive in a bucket of SeaweedFS, from conda-forge. Every client has an endpoint on loopback, and a key."""

import asyncio
import json
import os
import random
from dataclasses import asdict
from datetime import timedelta

import httpx
import pytest

from loom.buckets import s3 as s3_buckets
from loom.buckets.opening import open_bucket, open_large_values
from loom.buckets.port import BucketUnavailable
from loom.client.values.storage import Values
from loom.clock import ManualClock
from loom.errors import StoreUnavailable, UnsupportedValue
from loom.kernel.calls import Purge
from loom.kernel.model.raw_json import RawJson
from loom.retention.policies import DAY_MS
from loom.stores.memory import MemoryEventStore
from loom_retention.archive.batches import locate_object
from loom_retention.erasure.frames import split_frames
from loom_retention.objects import delete_objects
from loom_retention.schema import SCHEMA
from loom_retention.store import SqlCatalogue
from tests.fixtures import erasures
from tests.fixtures.archives import make_archive, read_archived, read_manifest
from tests.fixtures.cli.processes import PATIENCE_S, loom, loom_dev
from tests.fixtures.conda import installed
from tests.fixtures.executions import NAMESPACE, end_execution, read_head
from tests.fixtures.own_tables import tables_of_file
from tests.fixtures.paths import ROOT
from tests.fixtures.proxy import running_proxy
from tests.fixtures.seaweed import BUCKET, LOCKED, SECRET, running_seaweed

LOCATION = f"s3://{BUCKET}/loom/tests"
NOW = ManualClock().now()


@pytest.fixture(scope="module")
def seaweed():
    """Yield the server."""
    with installed("seaweedfs") as prefix, running_seaweed(prefix / "bin" / "weed") as server:
        yield server


@pytest.fixture(autouse=True)
def without_aws_variables(monkeypatch):
    """Keep the developer's own endpoints, tokens and proxies away from the client."""
    for name in [name for name in os.environ if name.startswith("AWS_") or name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)


@pytest.fixture
def store():
    """Return an empty store."""
    return MemoryEventStore(ManualClock())


@pytest.fixture
def catalogue(tmp_path):
    """Yield an empty catalogue."""
    with tables_of_file(tmp_path / "retention.db", SCHEMA) as tables:
        yield SqlCatalogue(tables)


async def end(store, id, *payloads):
    """Return the head of a new execution that has ended."""
    return await read_head(store, await end_execution(store, id, *payloads))


async def test_executions_come_back_from_the_bucket_and_orphans_go(seaweed, store, catalogue):
    """The large ones fill more than one object."""
    bucket = open_bucket(LOCATION, seaweed.settings())
    texts = [f'"{random.Random(number).randbytes(400_000).hex()}"' for number in range(25)]
    heads = [await end(store, f"e{number}", text) for number, text in enumerate([*texts, *map(str, range(200))])]
    archive = make_archive(store, catalogue, bucket)
    await archive.write(heads[-1:], NOW)
    repeated = await read_manifest(catalogue, heads[-1])

    assert await archive.write(heads, NOW) == {}
    await archive.remove_orphans(NOW + 2 * DAY_MS)

    archived = [(await read_archived(catalogue, bucket, head))[2]["event"]["payload"] for head in heads]
    assert archived == [*texts, *map(str, range(200))]
    assert len({(await read_manifest(catalogue, head)).file for head in heads}) == 2
    assert repeated.location.startswith(f"{LOCATION}/{NAMESPACE}/")
    with pytest.raises(BucketUnavailable, match="NoSuchKey"):
        await bucket.read(repeated.file, 0, 1)
    await bucket.delete(repeated.file)


async def test_a_bucket_with_object_lock_accepts_checksums_beside_the_variables_of_another_account(
    seaweed, monkeypatch
):
    """The server checks the signature of each request. The first client is the one that has written."""
    theirs = {"ACCESS_KEY_ID": "theirs", "SECRET_ACCESS_KEY": "another", "SESSION_TOKEN": "token"}
    for name, value in theirs.items():
        monkeypatch.setenv(f"AWS_{name}", value)
    bucket = open_bucket(f"s3://{LOCKED}/loom", seaweed.settings())

    await bucket.put("a", b"data")

    assert bucket._stores[0].config["checksum_algorithm"] == "SHA256"
    assert await bucket.read("a", 0, 4) == b"data"
    await bucket.delete("a")
    with pytest.raises(BucketUnavailable, match="NoSuchKey"):
        await bucket.read("a", 0, 4)


@pytest.mark.parametrize(
    ("key", "secret", "location", "message"),
    [
        ("whole", "wrong", LOCATION, "can't write .* SignatureDoesNotMatch"),
        ("unknown", SECRET, LOCATION, "can't write .* InvalidAccessKeyId"),
        ("reader", SECRET, LOCATION, "can't write .* AccessDenied"),
        ("writer", SECRET, LOCATION, "can't read .* AccessDenied"),
        ("whole", SECRET, "s3://missing", "can't write s3://missing/.* (NoSuchBucket|AccessDenied)"),
    ],
)
async def test_wrong_access_archives_nothing_and_names_the_cause(
    seaweed, store, catalogue, key, secret, location, message
):
    """A key that can only write would fill an archive that returns nothing."""
    archive = make_archive(store, catalogue, open_bucket(location, seaweed.settings(key, secret=secret)))

    with pytest.raises(BucketUnavailable, match=message):
        await archive.write([await end(store, "a")], NOW)

    assert await catalogue.archives.read(NAMESPACE, "a") == ()


async def test_a_bucket_that_stalls_fails_writes_and_reads_until_it_is_back(seaweed, store, catalogue, monkeypatch):
    """Requests have a time limit."""
    monkeypatch.setattr(s3_buckets, "TIMEOUT", timedelta(seconds=2))
    first, second = await end(store, "first"), await end(store, "second")
    async with running_proxy() as proxy:
        proxy.target_port = seaweed.port
        bucket = open_bucket(LOCATION, seaweed.settings(port=proxy.port))
        archive = make_archive(store, catalogue, bucket)
        await archive.write([first], NOW)

        proxy.stall()
        with pytest.raises(BucketUnavailable, match="respond in time"):
            await archive.write([second], NOW)
        with pytest.raises(StoreUnavailable, match=LOCATION):
            await read_archived(catalogue, bucket, first)
        proxy.flow()

        assert await archive.write([second], NOW) == {}
        assert await read_archived(catalogue, bucket, second)


async def test_loom_deletes_nothing_while_its_bucket_is_down_and_reads_from_it_afterwards(seaweed, tmp_path):
    """The whole way, with real processes: settings, sweeps, `loom doctor` and the commands that read."""
    async with running_proxy() as proxy:
        proxy.target_port = seaweed.port
        s3 = {f"LOOM_S3_{name.upper()}": value for name, value in asdict(seaweed.settings(port=proxy.port)).items()}
        words = (str(ROOT / "examples" / "hello.py"), "--port", "0")
        with loom_dev(tmp_path, *words, LOOM_ARCHIVE=LOCATION, LOOM_KEEP_COMPLETED="1ms", **s3) as (_, announced):

            async def run(*words):
                return await asyncio.to_thread(loom, *words, "--url", announced["url"], cwd=tmp_path)

            async def sweep():
                async with httpx.AsyncClient(trust_env=False, timeout=PATIENCE_S) as client:
                    return (await client.post(f"{announced['url']}/v1/sweeps", json={"dry_run": False})).text

            await proxy.cut()
            assert (await run("start", "hello", "Ada", "--id", "ada", "--wait")).returncode == 0
            assert f"can't write {LOCATION}" in await sweep()
            assert "was deleted" not in (await run("show", "ada")).stderr
            assert read_check(await run("doctor", "--json")) == "wrong"

            await proxy.open()
            await sweep()

            result = await run("result", "ada")
            assert (result.stdout, "was deleted" in result.stderr) == ('"Hello, Ada!"\n', True), result.stderr
            assert "seal" in json.loads((await run("archive", "get", "ada")).stdout.splitlines()[-1])
            assert read_check(await run("doctor", "--json")) == "ok"
            await proxy.cut()
            assert (await run("result", "ada")).returncode == 7


def read_check(doctor):
    """Return the verdict of `loom doctor` on the archive."""
    return next(check["verdict"] for check in json.loads(doctor.stdout)["checks"] if check["check"] == "archive")


async def test_a_large_value_goes_through_the_bucket_and_is_deleted(seaweed, monkeypatch):
    """With the settings from the environment. A missing object isn't taken for an outage."""
    for name, value in asdict(seaweed.settings()).items():
        monkeypatch.setenv(f"LOOM_S3_{name.upper()}", value)
    monkeypatch.setenv("LOOM_LARGE_VALUES", f"{LOCATION}/values")
    clock, text = ManualClock(), RawJson(f'"{random.Random(0).randbytes(25_000_000).hex()}"')
    store, bucket = MemoryEventStore(clock), open_large_values()
    values = Values(store.ask, NAMESPACE, bucket=bucket)

    reference = await values.write(text)
    assert await values.read(reference) == text
    clock.advance(2 * DAY_MS)
    assert len(await delete_objects(bucket, (await store.ask(Purge())).objects)) == 1

    with pytest.raises(UnsupportedValue, match="is missing"):
        await values.read(reference)


async def test_an_erasure_overwrites_a_copy_in_the_bucket(seaweed, tmp_path):
    """It reads whole objects and looks for missing ones, with a key that can't list."""
    with erasures.open_site(tmp_path) as site:
        site.archive = open_bucket(LOCATION, seaweed.settings())
        _, neighbour = await site.complete(), await site.complete("bo")
        await site.sweep()
        file = (await read_manifest(site.catalogue, neighbour.ref)).file

        receipt = await site.erase()

        assert (receipt.state, receipt.archived, receipt.remnants) == ("done", 1, ())
        assert [bool(lines) for _, lines in split_frames(file, await locate_object(site.archive, file))] == [
            False,
            True,
        ]
        assert await read_archived(site.catalogue, site.archive, neighbour.ref)
    with pytest.raises(BucketUnavailable, match="AccessDenied"):
        await locate_object(open_bucket(LOCATION, seaweed.settings("writer")), file)
