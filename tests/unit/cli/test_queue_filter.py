"""Lists and cancels of one queue, and a start at a given time."""

import asyncio
import shlex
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


async def follow_advice(shell, answer):
    """Run the printed command with --yes, and wait until each job that is left has ended."""
    await shell(*shlex.split(answer.err.partition("next: loom ")[2], comments=True), "--yes")
    await asyncio.sleep(7200)


@pytest.mark.parametrize("options", [(), ("--yes",)])
@on_loom
async def test_clearing_the_queue_of_a_decorator_leads_to_the_jobs_that_it_misses(env, options):
    """Only the function of such a job runs on the queue, so the filter can't find a delayed job."""
    shell = await start_mails(env)

    cleared = await shell("cancel", "--queue", "mail", "--status", "pending", *options)
    assert "If you cancel such a step, its job fails" in cleared.err
    assert "--queue misses the jobs" in cleared.err
    await follow_advice(shell, cleared)

    assert sent == []
    assert (await env.client.get("delayed")).display_status == "cancelled"


@pytest.mark.parametrize("options", [("--prefix", "ann"), ("--group", "ann"), ("--since", "15s")])
@on_loom
async def test_the_advice_spares_the_jobs_that_the_other_filters_spare(env, options):
    """The suggested command keeps the filter, so it only cancels Ann's job."""
    shell = await start_mails(env)
    await env.client.start(send.options(id="ann", group="ann"), "ann")
    await asyncio.sleep(10)

    await follow_advice(shell, await shell("cancel", "--queue", "mail", *options))

    assert sorted(sent) == ["delayed", "running", "waiting"]


@on_loom
async def test_the_advice_spares_the_jobs_that_were_started_after_until(env):
    """The suggested command keeps --until, so the job that was started last still runs."""
    shell = await start_mails(env)

    await follow_advice(shell, await shell("cancel", "--queue", "mail", "--until", "15s"))

    assert sent == ["delayed"]


@on_loom
async def test_no_command_is_suggested_for_the_steps_of_one_parent(env):
    """With --parent, the command wouldn't find the job. Without it, the command would cancel the other jobs, too."""
    shell = await start_mails(env)

    preview = await shell("cancel", "--queue", "mail", "--parent", "waiting")

    assert "If you cancel such a step, its job fails" in preview.err
    assert "next:" not in preview.err


@pytest.mark.parametrize("options", [(), ("--yes",)])
@on_loom
async def test_a_queue_without_matches_may_still_get_delayed_jobs(env, options):
    """A delayed job has no step on the queue yet, so the command must mention such jobs even without a match."""
    env.work(send)
    await env.client.start(send.options(id="delayed", delay=3600), "delayed")
    shell = Shell()
    shell.store = env.memory

    cleared = await shell("cancel", "--queue", "mail", *options)
    assert "--queue misses the jobs" in cleared.err
    assert "--workflow NAME" in cleared.err
    await shell("cancel", "--workflow", "send", "--yes")

    assert (await env.client.get("delayed")).display_status == "cancelled"


@on_loom
async def test_a_cancel_without_a_queue_does_not_warn_of_steps(env):
    """Other filters find the jobs themselves."""
    shell = await start_mails(env)

    preview = await shell("cancel", "--status", "pending")

    assert "step:send" in preview.out
    assert "warning" not in preview.err
    assert "--queue" not in preview.err


async def test_a_delay_may_be_a_time_with_a_zone():
    """It counts from the store's clock, which is years behind this machine's here."""
    shell = Shell()

    await shell("start", "job", "--id", "a", "--delay", "2030-01-31T09:00+01:00")
    refused = await shell("start", "job", "--id", "b", "--delay", "2030-01-31T09:00")

    head = await loom.Client(shell.store).get("a")
    assert head.not_before == datetime(2030, 1, 31, 8, tzinfo=UTC).timestamp() * 1000
    assert refused.exit == 2
