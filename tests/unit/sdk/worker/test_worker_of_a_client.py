"""A worker that is given a client uses its namespace and its codec."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio

import pytest

import loom
from loom.testing import Loom, run_virtually
from tests.fixtures.sdk.codecs import Compressed, Reversed, everything_in

SECRET = "4111 1111 1111 1111"


@loom.workflow
async def reveal(ctx: loom.Context) -> str:
    return await ctx.step("read", lambda: SECRET)


@pytest.mark.parametrize(
    ("of_client", "of_worker"),
    [
        ({"namespace": "staging", "codec": Compressed()}, {}),
        ({}, {"namespace": "staging", "codec": Compressed()}),
        ({"namespace": "staging", "codec": Compressed()}, {"namespace": "staging", "codec": Compressed()}),
    ],
    ids=["the client's", "its own", "both"],
)
def test_a_worker_stays_in_its_namespace_and_stores_nothing_readable(of_client, of_worker):
    async def scenario():
        async with Loom() as env:
            staging = loom.Client(env.memory, namespace="staging", codec=Compressed())
            worker = loom.Worker(loom.Client(env.memory, **of_client), [reveal], **of_worker)
            working = asyncio.create_task(worker.run())
            foreign = await env.client.start(reveal)
            result = await (await staging.start(reveal)).result(timeout=10)
            worker.stop()
            await working
            return result, (await env.client.get(foreign.id)).display_status, everything_in(env.memory)

    result, foreign, stored = run_virtually(scenario)

    assert (result, foreign) == (SECRET, "pending")
    assert SECRET not in stored


@pytest.mark.parametrize("option", [{"namespace": "live"}, {"namespace": "default"}, {"codec": Reversed()}])
def test_an_option_that_contradicts_the_client_is_rejected(option):
    client = loom.Client(Loom().memory, namespace="staging", codec=Compressed())

    with pytest.raises(ValueError, match=f"the worker's {next(iter(option))} is .*, but its client's is"):
        loom.Worker(client, [reveal], **option)


@pytest.mark.parametrize("crash_at", [None, "STEP_COMPLETED"])
def test_the_workers_of_a_test_follow_its_client(crash_at):
    async def scenario():
        async with Loom(namespace="staging", codec=Compressed()) as env:
            env.work(reveal, crash_at=crash_at)
            return await (await env.client.start(reveal)).result(), everything_in(env.memory)

    result, stored = run_virtually(scenario)

    assert result == SECRET
    assert SECRET not in stored
