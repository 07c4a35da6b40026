"""The ways out of a quarantine, for workers that can't isolate an execution."""

import asyncio

import pytest

import loom
from loom.errors import NotParked
from loom.kernel import calls as c
from tests.fixtures.console_forms import browse, make_app, open_sheet
from tests.fixtures.embedded import hello
from tests.fixtures.sdk.virtually import virtually


async def quarantine(store, pass_minute):
    """Start the execution `w`, and lose its first two owners."""
    await loom.Client(store).start(hello.options(id="w"), "Ada")
    for secret in "012":
        poll = {"workflows": ("hello@0",), "max": 1, "grant_secret": secret * 32, "owner": secret}
        await store.ask(c.ClaimRunnable(namespace="default", queue="default", **poll))
        await pass_minute()


@pytest.mark.parametrize("how", ["client", "console", "reloader", None])
@virtually
async def test_an_ordinary_worker_runs_it_after_a_lift_or_under_a_reloader(env, how, monkeypatch):
    """Without either, the execution waits."""
    await quarantine(env.memory, lambda: asyncio.sleep(60))
    if how == "client":
        await env.client.resume("w")
        with pytest.raises(NotParked):
            await env.client.resume("w")
    elif how == "console":
        async with browse(make_app(env.memory)) as http:
            page = await open_sheet(http, "/console/executions/default/w")
            await (await page.follow("Lift the quarantine")).press()
    elif how == "reloader":
        monkeypatch.setenv("RUN_MAIN", "true")

    env.work(hello)
    await asyncio.sleep(60)

    assert (await env.client.get("w")).display_status == ("completed" if how else "runnable")


async def test_why_advises_the_resume_that_lifts_it(shell):
    """No worker polls for quarantined executions."""

    async def pass_minute():
        shell.clock.advance(60_000)

    await quarantine(shell.store, pass_minute)
    why, resumed = await shell("why", "w", "-n", "default"), await shell("resume", "w", "-n", "default")

    assert "loom resume w" in why.out + why.err
    assert (resumed.exit, (await loom.Client(shell.store).get("w")).quarantined_at) == (0, None)
