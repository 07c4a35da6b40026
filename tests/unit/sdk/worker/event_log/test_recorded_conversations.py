"""The arguments, prompts, answers and usage that a worker records for people."""

import zlib
from types import SimpleNamespace

import pytest
from pydantic import SecretStr

import loom
from loom.kernel import calls as c
from loom.kernel.model.conversations import Message, Usage, list_new
from loom.kernel.model.store_limits import Limits
from loom.testing import Loom, run_virtually
from loom.worker.commands.conversations import as_model_call, track_answer, track_usage
from loom.worker.event_log.conversations import EXCERPT_BYTES

USAGE = Usage(model="small", input_tokens=10, output_tokens=2, cost=0.25)
LOOK_ALIKE = {"loom.value": "0" * 64, "bytes": 1}
CYCLE = []
CYCLE += [CYCLE] * 3


def play(*work, **options):
    """Return the first workflow's result, the payloads of its steps as a client reads them, and its stored log."""

    async def scenario():
        async with Loom(**options) as env:
            env.work(*work)
            result = await (await env.client.start(work[0].options(id="e"))).result()
            read = [event.payload async for event in env.client.events("e") if event.kind.startswith("STEP")]
            log = await env.memory.ask(c.ReadEvents(namespace="default", execution_id="e"))
            return result, read, "".join(event.payload for event in log.events)

    return run_virtually(scenario)


def asking(content, prompt=None):
    """Return a workflow with one model call, whose prompt and answer have this content."""

    @loom.step
    def ask():
        track_usage(USAGE)
        track_answer(Message(role="assistant", content=content))
        return "result"

    @loom.workflow
    async def agent(ctx):
        messages = prompt or (lambda: [Message(role="user", content=content)])
        return await as_model_call(ask, agent="support", model="small", prompt=messages)()

    return agent


@pytest.mark.parametrize(
    ("content", "recorded"),
    [
        ("Hello", "Hello"),
        ("a\0\ud800", "a\0?"),
        ({"file": object(), "page": 2}, {"file": "[object]", "page": 2}),
        ([10**5000, 1], ["[int]", 1]),
        (CYCLE, ["[list]"] * 3),
        (SecretStr("hunter2"), "**********"),
        (LOOK_ALIKE, LOOK_ALIKE),
    ],
    ids=range(7),
)
def test_any_prompt_and_answer_is_recorded_beside_the_result(content, recorded):
    """A part without JSON becomes the name of its type."""
    result, (start, end), _ = play(asking(content))

    assert result == "result"
    assert start["part"] == {"kind": "model", "agent": "support", "name": "small"}
    assert start["input"] == [{"role": "user", "content": recorded}]
    assert end["answer"] == {"role": "assistant", "content": recorded}


@pytest.mark.parametrize("limits", [Limits(), Limits(event_bytes=8_000)], ids=["default", "small"])
def test_a_huge_prompt_keeps_both_ends_and_says_that_it_is_cut(limits):
    """The store would reject the event, and so fail the execution."""
    result, (start, _), stored = play(asking("Read: " + "語" * 2_000_000 + " Why?"), limits=limits)

    text = start["input"][0]["content"]
    assert (result, text[:6], text[-5:]) == ("result", "Read: ", " Why?")
    assert "characters not recorded]" in text
    assert len(stored.encode()) < 2 * EXCERPT_BYTES + 2_000


def test_a_deep_prompt_is_cut_to_a_depth_that_the_store_accepts():
    """The step still runs."""
    deep = []
    for _ in range(280):
        deep = [deep]

    result, _, stored = play(asking(deep))

    assert (result, "[" * 30 in stored) == ("result", False)


def test_a_prompt_that_raises_is_left_out():
    """An adapter may meet a kind of message that it doesn't know."""
    result, (start, _), _ = play(asking("Hello", prompt=lambda: 1 / 0))

    assert (result, "input" in start) == ("result", False)


def test_a_codec_covers_prompts_and_answers_but_not_the_usage():
    """The console adds up the usage without the codec."""
    codec = SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)

    _, (start, end), stored = play(asking("a secret"), codec=codec)

    assert start["input"][0]["content"] == end["answer"]["content"] == "a secret"
    assert ("secret" in stored, '"input_tokens":10' in stored) == (False, True)


def test_each_attempt_records_the_usage_of_the_steps_inside_it_but_not_their_answers():
    """A failed attempt has cost money, too."""

    @loom.step
    async def inner():
        track_usage(USAGE)
        track_answer(Message(role="assistant", content="inner"))

    @loom.step
    async def outer():
        await inner()
        if loom.this_step().attempt == 1:
            raise ConnectionError
        await inner()

    @loom.workflow
    async def agent(ctx):
        await outer()

    _, (_, failed, end), _ = play(agent)

    assert failed["usage"] == [{"model": "small", "input_tokens": 10, "output_tokens": 2, "cost": 0.25}]
    assert end["usage"] == [{"model": "small", "input_tokens": 20, "output_tokens": 4, "cost": 0.5}]
    assert "answer" not in end


@loom.step
async def charge(order, *, cents):
    """Return the amount."""
    return cents


@pytest.mark.parametrize("queue", [None, "bank"])
def test_only_a_step_that_opts_in_records_its_arguments(queue):
    """Arguments may be secrets."""
    step = charge.options(queue=queue)

    @loom.workflow
    async def pay(ctx):
        await step("A-1", cents=1)
        await step.options(record_arguments=True)("A-2", cents=2)

    _, (plain, _, recorded, _), _ = play(pay, *([step] if queue else []))

    assert ("input" in plain, recorded["input"]) == (False, {"order": "A-2", "cents": 2})


def test_a_fork_keeps_recorded_arguments_and_replays_with_code_that_records_none():
    """The copy must not turn an argument into a reference to a large value."""
    records = [True]

    @loom.workflow
    async def pay(ctx):
        await charge.options(record_arguments=records[0])(LOOK_ALIKE, cents=1)
        return await charge("A-2", cents=2)

    async def scenario():
        async with Loom() as env:
            env.work(pay)
            await (await env.client.start(pay.options(id="e"))).result()
            records[0] = False
            await env.client.rerun("e", new_id="f", start_at="0/charge/1")
            log = await env.memory.ask(c.ReadEvents(namespace="default", execution_id="f"))
            return await env.client.result("f"), log.events[1].payload

    result, start = run_virtually(scenario)

    assert (result, start.parse()["input"]["order"]) == (2, LOOK_ALIKE)
    assert '{"loom.value"' not in start


def test_the_new_messages_follow_the_last_answer():
    """So a log grows linearly with its conversation."""
    first, answer, result = (Message(role=role) for role in ("user", "assistant", "tool"))

    assert list_new([first]) == [first]
    assert list_new([first, answer, result, answer, result, first]) == [result, first]


def test_a_prompt_that_its_codec_makes_too_large_is_left_out():
    """The store would reject the event."""
    codec = SimpleNamespace(encode=lambda data: data * 10, decode=lambda data: data[: len(data) // 10])

    result, (start, end), _ = play(asking("x" * 100_000), codec=codec)

    assert (result, "input" in start, "answer" in end) == ("result", False, False)
