"""Values that are too large for the store go to a bucket. The store's limit is lowered, so that tests are quick."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import hashlib
import os
from collections import Counter
from dataclasses import replace
from functools import partial

import pytest

import loom
from loom.buckets.opening import open_large_values
from loom.client.values import objects
from loom.client.values.storage import Values
from loom.errors import KeyReused, StoreUnavailable, TooLarge, UnsupportedValue
from loom.kernel import calls as c
from loom.kernel.model.objects import Pointer
from loom.kernel.model.store_limits import Limits
from loom.testing import Loom, run_virtually
from loom.testing.local_store import Deadlock
from loom.worker.event_log import event_factory
from loom.worker.event_log.bucket_retries import BucketRetries
from loom.worker.event_log.owned_log import OwnedLog
from loom_retention.objects import delete_objects
from tests.fixtures.doubles.buckets import MemoryBucket
from tests.fixtures.sdk.values import Reversed

LIMITS = Limits(value_bytes=300_000)
LARGE = "canary" + "x" * 400_000
DAY_S = 86_400

runs = Counter()


@loom.step
async def produce(name: str = "produce", text: str = LARGE) -> str:
    runs[name] += 1
    return text


@loom.workflow
async def echo(ctx: loom.Context, value):
    return value


@loom.workflow
async def relay(ctx: loom.Context, text: str, rounds: int = 1) -> str:
    """Pass the text through a step, a child, a message and the next run of the chain."""
    child = await ctx.run_child(echo, await produce(text=text))
    await ctx.send(ctx.execution.execution_id, "mail", child)
    received = await ctx.receive("mail", type=str)
    if rounds:
        ctx.continue_as_new(received, rounds - 1)
    return received


@loom.workflow
async def measure(ctx: loom.Context) -> int:
    """Sleep after the step, so that a replay reads its result."""
    made = await produce()
    await ctx.sleep(3600)
    return len(made)


@loom.workflow
async def return_much(ctx: loom.Context) -> str:
    return await produce("small", "x") * len(LARGE)


@loom.workflow
async def listen(ctx: loom.Context) -> int:
    return len(await ctx.receive("mail"))


def play(scenario, **options):
    """Run the scenario with a Loom and its bucket."""

    async def run():
        runs.clear()
        bucket = MemoryBucket()
        async with Loom(LIMITS, large_values=bucket, **options) as env:
            return await scenario(env, bucket)

    return run_virtually(run)


async def read_block(env, execution):
    """Wait until the execution is blocked, and return the reason."""
    head = await env.until(execution.id, "blocked", "completed", "failed")
    assert head.display_status == "blocked"
    return head.waits[0].operator.reason


async def sweep_after_days(env, bucket):
    """Let two days pass, and delete the unused objects as retention does."""
    await asyncio.sleep(2 * DAY_S)
    await env.memory.ask(c.Purge(deleted=await delete_objects(bucket, (await env.memory.ask(c.Purge())).objects)))


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("codec", [None, Reversed()])
def test_a_value_goes_through_every_part_of_a_workflow_and_the_codec(codec):
    """I63: the store only gets pointers, and every object is in use."""

    async def scenario(env, bucket):
        env.work(relay, echo)
        assert await (await env.client.start(relay, LARGE)).result() == LARGE
        written = len(bucket.objects)
        await sweep_after_days(env, bucket)
        assert len(bucket.objects) == written == 11
        assert all(len(value.data) < 200 for value in env.memory.rows.large_values.values())
        assert {b"canary" in data for data in bucket.objects.values()} == {codec is None}

    play(scenario, codec=codec)


def test_a_folder_takes_bytes_over_the_real_limit(tmp_path, monkeypatch):
    """The setting comes from the environment. Smaller values stay in the store."""
    monkeypatch.setenv("LOOM_LARGE_VALUES", str(tmp_path))
    data = os.urandom(13 << 20)  # a third more in base64

    async def scenario():
        async with Loom() as env:
            client = loom.Client(env.memory)
            env.work(echo, store=client)
            assert env.client.large_values is None
            assert await (await client.start(echo, LARGE)).result() == LARGE
            assert not os.listdir(tmp_path)
            assert await (await client.start(echo, data)).result() == data

    run_virtually(scenario)
    assert len(os.listdir(tmp_path / "default")) == 2


def test_a_step_is_not_repeated_while_the_bucket_is_down():
    """The worker keeps the result, and the lease, for an hour. A rival waits."""

    async def scenario(env, bucket):
        bucket.is_down = True
        env.work(measure, ttl_ms=600_000)
        env.work(measure, ttl_ms=600_000)
        execution = await env.client.start(measure)
        await asyncio.sleep(1800)
        assert (await env.client.get(execution.id)).display_status == "running"
        bucket.is_down = False
        assert await execution.result() == len(LARGE)
        assert (runs["produce"], len(bucket.objects), len(env.memory.rows.large_values)) == (1, 1, 1)

    play(scenario)


def test_the_lease_is_renewed_during_a_long_upload():
    """It takes five leases."""

    async def scenario(env, bucket):
        bucket.upload_s = 300
        env.work(measure)
        env.work(measure)
        assert await (await env.client.start(measure)).result() == len(LARGE)
        assert runs["produce"] == 1

    play(scenario)


@pytest.mark.parametrize("hangs", [False, True])
def test_a_worker_that_stops_while_the_bucket_is_down_leaves_the_step_to_an_operator(hangs):
    """The result is lost, but the next worker doesn't repeat the step by itself."""

    async def scenario(env, bucket):
        bucket.is_down, bucket.upload_s = True, 600 * hangs
        worker = env.work(measure)
        execution = await env.client.start(measure)
        await asyncio.sleep(60)
        async with asyncio.timeout(25):
            await env.stop(worker)
        bucket.is_down, bucket.upload_s = False, 0
        env.work(measure)
        assert "can't store its result" in await read_block(env, execution)
        assert runs["produce"] == 1
        await env.client.resume(execution.id, repeat=["0/produce/0"])
        assert await execution.result() == len(LARGE)

    play(scenario)


def test_a_worker_that_stops_during_a_download_records_the_steps_that_have_ended():
    """The message arrives while a step runs."""

    @loom.step
    async def linger() -> None:
        runs["linger"] += 1
        await asyncio.sleep(100)

    @loom.workflow
    async def both(ctx: loom.Context) -> int:
        return len((await asyncio.gather(ctx.receive("mail"), linger()))[0])

    async def scenario(env, bucket):
        worker = env.work(both)
        execution = await env.client.start(both)
        await asyncio.sleep(1)
        await execution.send("mail", LARGE)
        bucket.is_down = True
        await asyncio.sleep(200)
        await env.stop(worker)
        bucket.is_down = False
        env.work(both)
        assert (await execution.result(), runs["linger"]) == (len(LARGE), 1)

    play(scenario)


def test_earlier_results_are_written_before_an_upload():
    """A crash during the upload would otherwise repeat their steps."""

    async def scenario(env, bucket):
        bucket.upload_s = 300
        env.work(return_much)
        execution = await env.client.start(return_much)
        await asyncio.sleep(10)
        assert "STEP_COMPLETED" in await env.kinds(execution.id)
        await execution.result()

    play(scenario)


def test_a_replay_outlasts_a_short_outage_and_blocks_after_a_long_one():
    """A blocked execution needs no place in a worker."""

    async def scenario(env, bucket):
        env.work(measure)
        first = await env.client.start(measure)
        await asyncio.sleep(3590)
        second = await env.client.start(measure)
        await env.until(second.id, "parked")
        bucket.is_down = True
        await asyncio.sleep(100)
        bucket.is_down = False
        assert await first.result() == len(LARGE)
        bucket.is_down = True
        async with asyncio.timeout(7200):
            assert "the bucket is down" in await read_block(env, second)
        bucket.is_down = False
        await env.client.resume(second.id)
        assert (await second.result(), runs["produce"]) == (len(LARGE), 2)

    play(scenario)


HARMS = {
    "is damaged": lambda data: data.replace(b"x", b"y", 1),
    "is damaged: restore": lambda data: data[:-1],
    "is missing": lambda data: None,
}


@pytest.mark.parametrize("message", HARMS)
def test_a_wrong_object_blocks_until_it_is_restored(message):
    """The workflow never gets another value, and the step doesn't run again."""

    async def scenario(env, bucket):
        env.work(measure)
        execution = await env.client.start(measure)
        await env.until(execution.id, "parked")
        ((path, right),) = bucket.objects.items()
        bucket.objects = {path: wrong} if (wrong := HARMS[message](right)) else {}
        assert f"memory/{path} {message}" in await read_block(env, execution)
        bucket.objects = {path: right}
        await env.client.resume(execution.id)
        assert (await execution.result(), runs["produce"]) == (len(LARGE), 1)

    play(scenario)


@pytest.mark.parametrize(("workflow", "args"), [(echo, (LARGE,)), (listen, ()), (measure, ())], ids=range(3))
def test_a_worker_without_a_bucket_blocks_and_names_the_setting(workflow, args):
    """For an input, a message and a result."""

    async def scenario(env, bucket):
        worker = env.work(workflow, large_values="")
        execution = await env.client.start(workflow, *args)
        await env.client.send(execution.id, "mail", LARGE)
        assert "LOOM_LARGE_VALUES" in await read_block(env, execution)
        await env.stop(worker)
        env.work(workflow)
        await env.client.resume(execution.id, repeat=["0/produce/0"] if workflow is measure else [])
        assert await execution.result() in (LARGE, len(LARGE))

    play(scenario)


def test_a_client_raises_what_is_wrong():
    """Without a bucket, and with one that is down."""

    async def scenario(env, bucket):
        env.work(echo)
        execution = await env.client.start(echo, LARGE)
        with pytest.raises(UnsupportedValue, match="LOOM_LARGE_VALUES"):
            await loom.Client(env.memory, large_values="").result(execution.id)
        with pytest.raises(TooLarge, match="LOOM_LARGE_VALUES"):
            await loom.Client(env.memory, large_values="").start(echo, "x" * (17 << 20))
        bucket.is_down = True
        for call in (execution.result(), env.client.start(echo, LARGE)):
            with pytest.raises(StoreUnavailable, match="the bucket is down"):
                await call
        assert len(env.memory.rows.heads) == 1

    play(scenario)


def test_a_repeated_start_is_recognised_in_any_order_of_a_dict():
    """I3: the objects of the repeats are never used, so they go."""

    async def scenario(env, bucket):
        start = partial(env.client.start, echo.options(id="a", key="k"))
        await start({"text": LARGE, "n": 1})
        await start({"n": 1.0, "text": LARGE})
        with pytest.raises(KeyReused):
            await start({"text": LARGE, "n": 2})
        await sweep_after_days(env, bucket)
        assert len(bucket.objects) == 1
        env.work(echo)
        assert await env.client.result("a") == {"text": LARGE, "n": 1}

    play(scenario)


def test_data_that_looks_like_a_reference_to_an_object_stays_data():
    """Also inside an object."""

    async def scenario(env, bucket):
        env.work(echo)
        await (await env.client.start(echo, LARGE)).result()
        path, data = next(iter(bucket.objects.items()))
        look_alike = {"loom.value": path.partition("/")[2], "bytes": len(data)}
        for value in (look_alike, [look_alike, LARGE]):
            assert await (await env.client.start(echo, value)).result() == value

    play(scenario)


def test_a_new_write_of_a_value_survives_the_deletion_of_an_old_one():
    """Retention has listed the old object, and deletes it after the new write."""

    async def scenario(env, bucket):
        await env.client.start(echo.options(id="old"), LARGE)
        await env.client.terminate("old")
        await env.memory.ask(c.Delete(namespace="default", execution_id="old", incarnation="*"))
        await asyncio.sleep(2 * DAY_S)
        listed = (await env.memory.ask(c.Purge())).objects
        execution = await env.client.start(echo, LARGE)
        await env.memory.ask(c.Purge(deleted=await delete_objects(bucket, listed)))
        assert (len(listed), len(bucket.objects)) == (1, 1)
        env.work(echo)
        assert await execution.result(timeout=100) == LARGE

    play(scenario)


def test_a_fork_keeps_the_objects_of_a_deleted_execution():
    """I63: they go with the fork."""

    @loom.step
    async def divisor() -> int:
        runs["divisor"] += 1
        return runs["divisor"] - 1

    @loom.workflow
    async def fragile(ctx: loom.Context) -> int:
        return len(await produce()) // await divisor()

    async def scenario(env, bucket):
        worker = env.work(fragile)
        await env.client.start(fragile.options(id="first"))
        await env.until("first", "failed")
        await env.stop(worker)
        await env.client.rerun("first", new_id="second", start_at="divisor")
        await env.memory.ask(c.Delete(namespace="default", execution_id="first", incarnation="*"))
        await sweep_after_days(env, bucket)
        env.work(fragile)
        assert (await env.client.result("second"), runs["produce"]) == (len(LARGE), 1)
        await env.memory.ask(c.Delete(namespace="default", execution_id="second", incarnation="*"))
        await sweep_after_days(env, bucket)
        assert not bucket.objects

    play(scenario)


def test_a_schedule_keeps_the_object_of_its_input():
    """No execution uses it before the first time."""

    async def scenario(env, bucket):
        await env.client.schedule("weekly", loom.Every(7 * DAY_S), echo, LARGE)
        await env.client.pause_schedule("weekly")
        await sweep_after_days(env, bucket)
        env.work(echo)
        assert await (await env.client.run_schedule("weekly")).result() == LARGE

    play(scenario)


def test_the_outbox_refuses_a_value_for_the_bucket(tmp_path):
    """Before it touches the connection."""
    outbox = loom.Outbox(loom.Client("http://127.0.0.1:9", large_values=tmp_path))

    with pytest.raises(TooLarge, match="outbox"):
        outbox.start(None, echo, "x" * (17 << 20))
    assert not os.listdir(tmp_path)


@pytest.mark.parametrize(
    ("environ", "message"),
    [
        ({"LOOM_LARGE_VALUES": "gs://id:SECRET@bucket"}, "LOOM_LARGE_VALUES: not a folder or a bucket"),
        ({"LOOM_LARGE_VALUES_FILE": "/nowhere"}, "LOOM_LARGE_VALUES_FILE: the file can't be read"),
        ({"LOOM_LARGE_VALUES": "s3://b", "LOOM_S3_ENDPOINT": "127.0.0.1:9"}, "LOOM_S3_ENDPOINT: not a service URL"),
        ({"LOOM_LARGE_VALUES": "s3://b", "LOOM_S3_ACCESS_KEY_ID": "SECRET"}, "half a key"),
    ],
)
def test_an_invalid_setting_is_refused(environ, message, monkeypatch):
    """Without its value, which may be secret."""
    for name, value in environ.items():
        monkeypatch.setenv(name, value)

    with pytest.raises(ValueError, match=message) as refused:
        open_large_values()
    assert "SECRET" not in str(refused.value).replace("LOOM_S3_SECRET", "")


async def trust(self, digest, pointer):
    """Read an object without checking it."""
    return await self._read(f"{self._namespace}/{digest}", pointer.size)


MUTANTS = {
    "no retries": (
        BucketRetries,
        "persist",
        lambda self, act: act(),
        test_a_step_is_not_repeated_while_the_bucket_is_down,
    ),
    "no end of retries": (
        BucketRetries,
        "stop_after",
        lambda self, seconds: None,
        partial(test_a_worker_that_stops_while_the_bucket_is_down_leaves_the_step_to_an_operator, True),
    ),
    "a lost result is retried": (
        event_factory,
        "step_blocked",
        lambda command, attempt, error, at: event_factory.step_retried(command, attempt, error, at, at),
        partial(test_a_worker_that_stops_while_the_bucket_is_down_leaves_the_step_to_an_operator, True),
    ),
    "no check of the digest": (
        objects.Objects,
        "read",
        trust,
        partial(test_a_wrong_object_blocks_until_it_is_restored, "is damaged"),
    ),
    "uploads before results": (
        OwnedLog,
        "_ask_for_values",
        OwnedLog._ask,
        test_earlier_results_are_written_before_an_upload,
    ),
    "equal values share an object": (
        objects,
        "Pointer",
        lambda **members: replace(Pointer(**members), nonce="0" * 32),
        test_a_new_write_of_a_value_survives_the_deletion_of_an_old_one,
    ),
    "no fingerprint": (
        Values,
        "_make_fingerprint",
        lambda self, value, types: hashlib.sha256(value.encode()).digest(),
        test_a_repeated_start_is_recognised_in_any_order_of_a_dict,
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_is_noticed(name, monkeypatch):
    """Negative control for the tests above."""
    owner, attribute, wrong, test = MUTANTS[name]
    monkeypatch.setattr(owner, attribute, wrong)

    with pytest.raises((AssertionError, Deadlock, KeyReused, TimeoutError, asyncio.CancelledError)):
        test()
