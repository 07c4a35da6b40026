"""The console links an execution and its steps to their lines in the team's log viewer."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import logging
import re
from datetime import datetime
from html import unescape
from urllib.parse import parse_qsl, urlsplit

import pytest

import loom
from loom_event_store.app import build_service
from loom_event_store.console.execution.log_viewer import link_to_logs
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.console_forms import browse
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom

URL = "https://logs.example.com/?id={execution_id}&step={step}&in={namespace}&a={from_ms}&z={to_ms}&at={from}&x={y}"
RECORDS = []


@loom.step(name="pay & <ship>")
async def pay():
    RECORDS.append(logging.getLogRecordFactory()("shop", logging.INFO, __file__, 1, "paying", (), None))


@loom.workflow
async def order(ctx, again=True):
    await ctx.sleep(3600)
    await pay()
    if again:
        ctx.continue_as_new(False)
    await ctx.receive("go")


async def read_links(env, path, url=URL):
    """Return the query of each link to the viewer."""
    service = build_service(EventStoreSettings(dev=True, log_url=url), store=env.memory, bus=InProcessBus())
    async with browse(create_app([service])) as http:
        page = (await http.get(f"/console/executions/default/{path}")).raise_for_status().text
    links = re.findall(r'href="([^"]*)"[^>]*>Open the log lines', page)
    return [dict(parse_qsl(urlsplit(unescape(link)).query, keep_blank_values=True)) for link in links]


async def start(env):
    env.work(order)
    execution = await env.client.start(order.options(id="w"))
    await asyncio.sleep(3 * 3600)
    return execution


@on_loom
async def test_link_of_an_earlier_runs_step_matches_its_records(env):
    first_run = f"w~{int((await start(env)).incarnation)}"
    [step] = [step async for step in env.client.steps(first_run)]
    seq = [event.seq async for event in env.client.events(first_run) if event.kind == "STEP_STARTED"][-1]

    [link] = await read_links(env, f"{first_run}/steps/{seq}")

    assert link["id"] == RECORDS[-2].loom_execution_id
    assert link["step"] == RECORDS[-2].loom_step
    assert int(link["a"]) == step.began_at - 60_000
    assert int(link["z"]) == step.ended_at + 60_000
    assert datetime.fromisoformat(link["at"]).timestamp() == int(link["a"]) // 1000
    assert link["x"] == "{y}"
    assert (await read_links(env, f"{first_run}?step={seq}"))[1] == link


@on_loom
async def test_link_of_an_open_execution_reaches_into_the_future(env):
    await start(env)

    [link] = await read_links(env, "w")

    assert link["step"] == ""
    assert link["in"] == "default"
    assert int(link["z"]) > (await env.client.why("w")).now + 3_600_000
    assert await read_links(env, "w", url=None) == []


@pytest.mark.parametrize(
    ("url", "problem"),
    [("https://logs.example.com/", "put {execution_id} where"), ("javascript:{execution_id}", "not a service URL")],
)
def test_setting_refuses_an_address_that_cant_work(url, problem):
    with pytest.raises(SettingsError, match=re.escape(problem)):
        read_settings(EventStoreSettings, {"LOOM_LOG_URL": url})


def test_link_needs_the_id_that_the_run_has_logged():
    with rewrite_in_place(link_to_logs, "chain_id(head.ref)", "head.execution_id"), pytest.raises(AssertionError):
        test_link_of_an_earlier_runs_step_matches_its_records()
