import asyncio
import sys
import zlib
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.explain.timeline.fold import Timeline
from loom.kernel.explain.timeline.rows import format_remarks
from loom.testing import Loom, run_virtually


def play(workflow, codec=None, **options):
    """Return the workflow's result, the rows of its steps, and all its payloads as one text."""

    async def scenario():
        async with Loom(codec=codec) as env:
            env.work(workflow, **options)
            result = await (await env.client.start(workflow.options(id="e"))).result()
            return result, (await env.memory.ask(c.ReadEvents(namespace="default", execution_id="e"))).events

    result, events = run_virtually(scenario)
    timeline = Timeline()
    for event in events:
        timeline.add(event)
    return (
        result,
        [row for row in timeline.rows.values() if row.kind != "event"],
        "".join(each.payload for each in events),
    )


def calling(label):
    """Return a workflow that calls a step with this label."""

    @loom.step(label=label)
    async def embed(document, model="small"):
        return len(document["pages"])

    @loom.workflow
    async def index(ctx):
        return await embed({"path": "secret.pdf", "pages": [1, 2]})

    return index


async def not_plain(document):
    """Make a label too late."""
    return "late"


@pytest.mark.parametrize(
    ("label", "made"),
    [
        (lambda document: document["path"], "secret.pdf"),
        (lambda model, document: f"{model} {document['path']}", "small secret.pdf"),
        (lambda other, names: other["path"], "secret.pdf"),
        (lambda document: document["pages"].pop(), "2"),
        (lambda: " a\nb\0\ud800" + "c" * 500, "a b??" + "c" * 194 + "…"),
        ("{0[path]}".format, "secret.pdf"),
        ("fixed", "fixed"),
        (lambda document: None, ""),
        (lambda document: document["missing"], ""),
        (lambda document: sys.exit(), ""),
        (lambda too, many, more: "x", ""),
        (not_plain, ""),
    ],
)
def test_a_label_is_made_from_the_arguments_and_never_harms_its_step(label, made):
    """The step gets its arguments unchanged, whatever the function does."""
    result, (row,), _ = play(calling(label))

    assert (result, row.label, row.state) == (2, made, "completed")


def test_a_codec_keeps_the_arguments_out_of_labels():
    """A text that the workflow passes is its own choice."""
    codec = SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)

    _, (made,), payloads = play(calling(lambda document: document["path"]), codec)
    _, (fixed,), _ = play(calling("fixed"), codec)

    assert (made.label, fixed.label, "secret" in payloads) == ("", "fixed", False)


def test_a_replay_makes_no_label():
    """So a label function may change, or return something else each time. That of a method may name `self`."""
    calls = []

    class Till:
        name = "front"

        @loom.step(label=lambda self, cents: calls.append(cents) or f"{self.name} {cents}")
        async def charge(self, cents):
            return cents

    @loom.workflow
    async def pay(ctx):
        await Till().charge(5)
        await ctx.sleep(60)

    _, (row, _), _ = play(pay, warm=None)

    assert (row.label, calls) == ("front 5", [5])


def test_a_label_of_another_type_is_refused_at_once():
    """The error says what a label can be."""
    with pytest.raises(TypeError, match="a text or a function of the step's arguments, not int"):
        calling(7)


@pytest.mark.parametrize(
    ("rate", "places", "remark"),
    [(None, 1, "waited 2s"), (loom.Rate("slow", 1, per=600), 9, "waited 10m00s, rate slow")],
)
def test_the_timeline_tells_waiting_from_running(rate, places, remark):
    """The second step waits for a place in the worker, or for its rate."""

    @loom.step(rate=rate)
    async def slow():
        await asyncio.sleep(2)

    @loom.workflow
    async def both(ctx):
        await asyncio.gather(slow(), slow())

    _, rows, _ = play(both, concurrency=places)

    assert [row.ended_at - row.attempt_began_at for row in rows] == [2_000, 2_000]
    assert [format_remarks(row, 2**53) for row in rows] == ["", remark]
