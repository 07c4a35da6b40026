"""Ids that runs use one after another, with real workers (I71)."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import threading

import pytest

import loom
from loom.errors import ExecutionFailed, IllegalTransition
from loom.kernel.calls import Reason
from loom.kernel.text.commands import Commands
from loom.worker.attempts.attempts import Attempts
from tests.fixtures.sdk.missed_messages import watch
from tests.fixtures.sdk.virtually import virtually
from tests.fixtures.waiting import until

DONE = []


@pytest.fixture(autouse=True)
def forget():
    DONE.clear()


@loom.step
async def do(what: object) -> None:
    await asyncio.sleep(10)
    DONE.append(what)


@loom.workflow
async def reindex(ctx: loom.Context, version: int) -> int:
    try:
        await ctx.sleep(60)
        await do(version)
    except asyncio.CancelledError:
        await do(f"cleanup {version}")
        raise
    return version


@loom.workflow
async def handle_one(ctx: loom.Context) -> str:
    item = await ctx.receive("item", type=str)
    await do(item)
    return item


@loom.workflow
async def answer_one(ctx: loom.Context) -> None:
    request = await ctx.request("double", type=int)
    await do(request.payload)
    request.reply(2 * request.payload)


@loom.workflow
async def feed(ctx: loom.Context) -> None:
    for item in "ab":
        await ctx.send("c", "item", item, start=handle_one.options(if_exists="again"))


@loom.workflow
async def label(ctx: loom.Context) -> None:
    await do(ctx.execution_id)
    if "mended" not in DONE:
        raise ValueError("broken")


@virtually
async def test_each_handle_gets_the_result_of_its_own_run(env):
    env.work(reindex)
    again = reindex.options(id="r", if_exists="again")
    first, joined = await env.client.start(again, 1), await env.client.start(again, 2)
    await first.result()

    second = await env.client.start(again, 3)

    assert (joined.created, second.created) == (False, True)
    assert [await each.result() for each in (second, first, joined)] == [3, 1, 1]
    assert await env.client.result(f"r~{first.incarnation}") == 1
    with pytest.raises(IllegalTransition):
        await first.cancel()


@pytest.mark.parametrize(
    ("first", "timeout", "second"),
    [({}, None, {"if_exists": "replace"}), ({"if_exists": "again"}, 1, {"debounce": 0})],
)
@virtually
async def test_a_successor_does_not_overtake_a_thread(env, first, timeout, second):
    """A cancel or a timeout ends the attempt. The test holds its thread until nothing else can happen."""
    attempts, held, written = [], threading.Event(), threading.Event()

    @loom.step(timeout=timeout, retry=None)
    def write_slowly():
        attempts.append(loom.this_step())
        held.wait(60)
        DONE.append("old")
        written.set()

    @loom.workflow
    async def write(ctx: loom.Context, is_old: bool = False) -> None:
        await (write_slowly() if is_old else do("new"))

    env.work(write)
    await env.client.start(write.options(id="w", **first), True)
    await until(lambda: attempts)
    successor = await env.client.start(write.options(id="w", **second))
    await until(lambda: attempts[0].ending)
    await asyncio.sleep(30)
    held.set()
    written.wait(60)

    await successor.result()
    assert DONE == ["old", "new"]


@virtually
async def test_the_last_replacement_runs_after_the_cleanup(env):
    env.work(reindex)
    replace = reindex.options(id="r", if_exists="replace")
    first = await env.client.start(replace, 1)
    await asyncio.sleep(5)

    second, third = await env.client.start(replace, 2), await env.client.start(replace, 3)

    assert f"r gives its id to r~{third.incarnation} when it has ended." in (await env.client.why("r")).sentence
    assert await asyncio.gather(env.client.result("r"), third.result()) == [3, 3]
    assert DONE == ["cleanup 1", 3]
    for each in (first, second):
        with pytest.raises(ExecutionFailed, match="a later start has replaced it"):
            await each.result()


@virtually
async def test_messages_pass_from_run_to_run_and_only_others_get_a_warning(env):
    with watch() as (lines, _):
        for item in "abc":
            await env.client.send("c", "item", item, start=handle_one.options(if_exists="again"))
        await env.client.send("c", "stray")
        env.work(handle_one)

        assert await env.client.result("c") == "a"
        await asyncio.sleep(60)

    assert (DONE, lines) == (list("abc"), ['with 1 message that it never read: "stray"'])
    assert await env.client.audit() == ()


@virtually
async def test_a_workflow_sends_with_again(env):
    env.work(feed, handle_one)

    await env.client.start(feed)
    await asyncio.sleep(60)

    assert list("ab") == DONE


@virtually
async def test_each_request_gets_its_reply(env):
    env.work(answer_one)
    start = answer_one.options(if_exists="again")

    replies = await asyncio.gather(*(env.client.ask("d", "double", number, start=start) for number in (1, 2, 3)))

    assert replies == [2, 4, 6]


@pytest.mark.parametrize("all_runs", [False, True])
@virtually
async def test_a_follower_gets_the_last_step_of_its_run(env, all_runs):
    env.work(handle_one)
    for item in "ab":
        await env.client.send("c", "item", item, start=handle_one.options(if_exists="again"))

    updates = [update async for update in env.client.follow("c", all_runs=all_runs)]

    assert [update.step for update in updates if update.ended] == ["0/do/0"]
    assert DONE == ["a"]


@virtually
async def test_a_fork_of_a_run_with_a_successor_repeats_no_step(env):
    env.work(label)
    first = await env.client.start(label.options(id="l", if_exists="again"))
    await env.client.outcome("l")
    await env.client.start(label.options(id="l", if_exists="again", delay=3600))
    DONE.append("mended")
    name = f"l~{first.incarnation}"
    assert "fork" in (await env.client.why(name)).next
    remedies = Commands().list_remedies(await env.client.get(name), Reason(code="failed", after="refund"), "default")
    assert [line.removeprefix(f"loom rerun '{name}' ") for line in remedies] == [
        "--undone STEP --as NEW_ID",
        "--as NEW_ID",
    ]

    await env.client.rerun(name, new_id="copy")

    await env.client.result("copy", timeout=60)
    assert DONE == ["l", "mended"]


@virtually
async def test_a_message_cannot_replace(env):
    with pytest.raises(TypeError, match='use "again"'):
        await env.client.send("c", "item", start=handle_one.options(if_exists="replace"))


def test_a_run_that_ends_without_its_threads_is_noticed(monkeypatch):
    monkeypatch.setattr(Attempts, "has_outlived", False)

    with pytest.raises(AssertionError):
        test_a_successor_does_not_overtake_a_thread(first={"if_exists": "again"}, timeout=1, second={"debounce": 0})
