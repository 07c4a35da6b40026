"""Lists and cancels of one queue, and a start at a given time."""

from datetime import UTC, datetime

import loom
from tests.fixtures.cli.shell import Shell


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
    assert (await shell("cancel", "--queue", "mail", "--yes")).exit == 0
    assert await list_ids("--status", "pending") == ["d", "b"]

    client = loom.Client(shell.store)
    assert [head.execution_id async for head in client.list(queue="ocr")] == ["d"]
    assert [head.execution_id for head in (await client.search("7", queue="ocr")).items] == ["d"]
    assert [match.execution_id for match in (await client.preview_cancel(queue="ocr")).matches] == ["d"]


async def test_a_delay_may_be_a_time_with_a_zone():
    """It counts from the store's clock, which is years behind this machine's here."""
    shell = Shell()

    await shell("start", "job", "--id", "a", "--delay", "2030-01-31T09:00+01:00")
    refused = await shell("start", "job", "--id", "b", "--delay", "2030-01-31T09:00")

    head = await loom.Client(shell.store).get("a")
    assert head.not_before == datetime(2030, 1, 31, 8, tzinfo=UTC).timestamp() * 1000
    assert refused.exit == 2
