"""Lists and cancels of one queue, and a start at a given time."""

import asyncio
from datetime import UTC, datetime

import pytest

import loom
from tests.fixtures.cli.shell import Shell
from tests.fixtures.sdk.bad_days import on_loom

sent = []


@loom.job(queue="mail", limits=loom.flow.Limit(total=1))
async def send(address: str) -> None:
    """Take ten minutes."""
    await asyncio.sleep(600)
    sent.append(address)


async def test_a_queue_is_listed_and_cleared_without_touching_the_others():
    """The filter alone is enough for a cancel. An empty one usually comes from a variable that wasn't set."""
    shell = Shell()
    for id, queue in {"a": "mail", "b": "default", "c": "mail", "d": "ocr"}.items():
        await shell("start", "job", "7", "--id", id, "--queue", queue)

    async def list_ids(*words):
        return [head["execution_id"] for head in (await shell("list", "--json", *words)).document["items"]]

    assert await list_ids("--queue", "mail") == await list_ids("--queue", "mail", "--search", "7") == ["c", "a"]
    assert await list_ids("--queue", "default") == ["b"]
    assert (await shell("cancel", "--queue", "", "--yes")).exit == 2
    assert (await shell("list", "--queue", "mail", "--scheduled")).exit == 2
    cleared = await shell("cancel", "--queue", "mail", "--yes")
    assert (cleared.exit, "warning" in cleared.err) == (0, False)
    assert await list_ids("--status", "pending") == ["d", "b"]

    client = loom.Client(shell.store)
    assert [head.execution_id async for head in client.list(queue="ocr")] == ["d"]
    assert [head.execution_id for head in (await client.search("7", queue="ocr")).items] == ["d"]
    assert [match.execution_id for match in (await client.preview_cancel(queue="ocr")).matches] == ["d"]


async def start_mails(env):
    """Return a shell. One job runs, one waits for it, and one is delayed."""
    sent.clear()
    env.work(send)
    for id, delay in {"running": 0, "waiting": 0, "delayed": 3600}.items():
        await env.client.start(send.options(id=id, delay=delay), id)
        await asyncio.sleep(10)
    shell = Shell()
    shell.store = env.memory
    return shell


@pytest.mark.parametrize(("options", "left"), [((), []), (("--status", "pending"), ["running"])])
@on_loom
async def test_the_queue_of_a_decorator_is_cleared_like_any_other(env, options, left):
    """The delayed job is cancelled, too, and none fails."""
    shell = await start_mails(env)

    await shell("cancel", "--queue", "mail", *options, "--yes")
    await asyncio.sleep(7200)

    assert sent == left
    assert {str(head.status) async for head in env.client.list() if head.execution_id not in left} == {"cancelled"}


async def test_a_delay_may_be_a_time_with_a_zone():
    """It counts from the store's clock, which is years behind this machine's here."""
    shell = Shell()

    await shell("start", "job", "--id", "a", "--delay", "2030-01-31T09:00+01:00")
    refused = await shell("start", "job", "--id", "b", "--delay", "2030-01-31T09:00")

    head = await loom.Client(shell.store).get("a")
    assert head.not_before == datetime(2030, 1, 31, 8, tzinfo=UTC).timestamp() * 1000
    assert refused.exit == 2
