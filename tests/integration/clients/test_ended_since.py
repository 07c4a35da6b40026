"""REST, the client and `loom list` find what has ended lately, however early it began."""

from datetime import timedelta

import httpx
import pytest

import loom
from loom.kernel.model.events import EventKind
from tests.fixtures.cli.shell import Shell
from tests.fixtures.served_store import serve_store

HOUR_MS = 3_600_000


@pytest.fixture
async def shell():
    """Return a shell whose store has two runs of yesterday, of which one has only failed now."""
    shell = Shell()
    for id in ("late", "early", "open"):
        await shell.start(id, ["ada"])
    await shell.end("early", EventKind.EXECUTION_FAILED)
    shell.clock.advance(24 * HOUR_MS)
    await shell.end("late", EventKind.EXECUTION_FAILED)
    return shell


@pytest.mark.parametrize("words", [(), ("--status", "failed"), ("--search", "ada")])
async def test_the_command_lists_the_failures_of_the_last_hour(shell, words):
    """`--since` finds none of them."""
    listed = await shell("list", "--json", "--ended-since", "1h", *words)

    assert [head["execution_id"] for head in listed.document["items"]] == ["late"]


async def test_a_list_of_open_executions_refuses_the_filter(shell):
    """It would have no effect there."""
    assert "can't be combined with --ended-since" in (await shell("list", "--retrying", "--ended-since", "1h")).err


async def test_the_client_and_rest_have_the_filter(shell):
    """A caller who guesses another name gets the right one."""
    hour = timedelta(hours=1)
    query = {"ended_since": shell.clock.now() - HOUR_MS}

    async with serve_store(shell.store) as server, loom.Client(server.url) as client:
        listed = [head.execution_id async for head in client.list(ended_since=hour)]
        searched = await client.search("ada", ended_since=hour)
        async with httpx.AsyncClient(base_url=f"{server.url}/v1/namespaces/default", trust_env=False) as http:
            short = await http.get("/executions:short", params=query)
            guesses = [await http.get(path, params={"ended_after": 1}) for path in ("/executions", "/executions:short")]

    assert listed == ["late"]
    assert [head.execution_id for head in searched.items] == ["late"]
    assert [item["id"] for item in short.json()["items"]] == ["late"]
    assert all("ended_since" in guess.json()["detail"] for guess in guesses)
