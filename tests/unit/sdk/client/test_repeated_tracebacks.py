"""A traceback that repeats is stored once, and each reader still gets the text of each attempt."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.client.repeated_tracebacks import Tracebacks
from loom.kernel import calls as c
from loom.kernel.text import tracebacks
from loom.worker.run import failing_notice
from tests.fixtures.console_forms import browse, make_app
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom, read_needs
from tests.fixtures.sdk.codecs import Reversed


def connect():
    error = ConnectionRefusedError(f"request {loom.this_step().attempt}.")
    error.details = {"customer": "Ada"}
    raise error


@loom.step(retry=loom.Retry(4))
async def call():
    connect()


@loom.step(retry=loom.Retry(duration=3600))
async def call_in_group():
    try:
        connect()
    except OSError as error:
        raise ExceptionGroup("calls", [error, TimeoutError()]) from None


@loom.step
async def finish():
    pass


@loom.step
async def reject():
    await asyncio.sleep(10)
    raise loom.Fatal("no")


@loom.workflow
async def order(ctx, then="fail"):
    await call.options(retry=loom.Retry(4, then=then))()


@loom.workflow
async def patient(ctx):
    await call_in_group()


@loom.workflow
async def rejected(ctx):
    rejection = reject()
    with suppress(loom.StepFailed):
        await call()
    await finish()
    await rejection


async def fail(env, workflow=order, *arguments):
    env.work(workflow)
    await env.client.start(workflow.options(id="w"), *arguments)
    await env.until("w", "failed", "blocked")


async def read_stored(env):
    """Return the events of failed attempts, as the store has them."""
    log = await env.memory.ask(c.ReadEvents(namespace="default", execution_id="w"))
    return [event for event in log.events if event.kind in ("STEP_RETRIED", "STEP_FAILED")]


async def read_failures(client, **options):
    return [event.payload["failure"] async for event in client.events("w", **options) if event.kind == "STEP_RETRIED"]


@pytest.mark.parametrize("then", ["fail", "block"])
@on_loom
async def test_only_the_first_and_the_last_failure_store_the_traceback(env, then):
    await fail(env, order, then)

    assert ["in call" in event.payload for event in await read_stored(env)] == [True, False, False, True]


@on_loom
async def test_a_client_with_a_codec_reads_the_exact_failures(env):
    env.client = loom.Client(env.memory, codec=Reversed())
    await fail(env)

    first, second, third = await read_failures(env.client)
    assert third["traceback"] == first["traceback"].replace("request 1.", "request 3.")
    assert third["details"] == {"customer": "Ada"}
    assert await read_failures(env.client, from_seq=5) == [third]
    assert await read_failures(env.client, all_runs=True) == [first, second, third]


@on_loom
async def test_the_console_shows_the_traceback(env):
    await fail(env)

    async with browse(make_app(env.memory)) as http:
        assert "in call" in (await http.get("/console/executions/default/w/log/5")).text


@on_loom
async def test_the_traceback_is_found_after_a_rerun_has_renumbered_the_events(env):
    await fail(env, rejected)
    *_, last = await read_failures(env.client)
    await env.client.rerun("w", start_at="finish")

    first, _, third, *_ = await read_stored(env)
    assert third.payload.parse()["repeats"]["event"] != first.seq
    assert await read_failures(env.client, from_seq=third.seq) == [last]


@on_loom
async def test_needs_names_the_error_in_a_group_and_its_line(env):
    env.work(patient)
    await env.client.start(patient)
    await asyncio.sleep(10)

    assert "ConnectionRefusedError at test_repeated_tracebacks.py" in (await read_needs(env))["retrying"]


MUTANTS = (
    (
        tracebacks.describe_repeat,
        "lines=changed",
        "lines={}",
        test_a_client_with_a_codec_reads_the_exact_failures,
    ),
    (Tracebacks._read_original, "before - 1", "0", test_the_traceback_is_found_after_a_rerun_has_renumbered_the_events),
    (failing_notice._restore_failure, "step.tracebacks", "()", test_needs_names_the_error_in_a_group_and_its_line),
)


@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
