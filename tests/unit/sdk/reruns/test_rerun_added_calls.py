"""A rerun makes a call that the old run had left out, so the later calls of that step move by one place."""

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.kernel.model.questions import locate_question
from loom.worker.replay.reruns.answers import Answers
from loom.worker.replay.reruns.matcher import Matcher
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.reruns import call, fail, scenario, world
from tests.fixtures.sdk.unanswered import without_answers


def send_parcel(month: int, carrier: str = "post") -> None:
    """Have the effect."""
    world.call(f"ship {month}")


async def ship(month: int) -> None:
    """Ship without a closure."""
    send_parcel(month)


def make_ship(carrier):
    """Return a function whose closure hides an argument."""

    async def ship(month: int) -> None:
        send_parcel(month, carrier)

    return ship


@loom.workflow
async def payment(ctx, month: int):
    """Charge one month."""
    await call(f"charge {month}")


def list_parcels(function, answers):
    """The first month fails, and is rerun after the third. `answers` has those for `ship`, in their order."""
    step, answers = loom.step(function), list(answers)

    @loom.workflow
    async def subscription(ctx):
        for month in (1, 2, 3):
            with suppress(loom.ChildFailed):
                await ctx.run_child(payment, month)
                await step(month)

    @scenario(subscription, payment, down=["charge 1"])
    async def run(env, client):
        await (await client.start(subscription.options(id="x"))).result()
        world.down.clear()
        await client.rerun((await anext(client.list(statuses=["failed"]))).execution_id, with_parent=True)
        while name := await read_question(client):
            await client.resume("x", **{answers.pop(0) if name == "ship" else "keep": [name]})

    run()
    return [name for name, _ in world.calls if name.startswith("ship")]


async def read_question(client):
    """Return the name that the run asks about, or None at its end."""
    await asyncio.sleep(60)
    head = await client.get("x")
    return None if head.ended else locate_question(head.waits)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("function", [ship, make_ship("dhl")])
@without_answers()
def test_only_the_added_call_runs(function):
    """With one answer for all calls, the operator could only drop month 1, or double the others."""
    assert list_parcels(function, ["repeat", "keep"]) == ["ship 2", "ship 3", "ship 1"]
    with rewrite_in_place(Answers.apply, "name == self._may_be_added", "False"):
        assert len(list_parcels(function, ["repeat", "keep"])) == 5


@without_answers()
def test_a_second_answer_repeats_the_old_calls():
    """The operator can still ask for that."""
    assert list_parcels(ship, ["repeat", "repeat"]) == ["ship 2", "ship 3", "ship 1", "ship 2", "ship 3"]


@without_answers()
def test_a_kept_closure_is_found_in_its_new_place():
    """Its visible arguments differ from those of all other calls."""
    assert list_parcels(make_ship("dhl"), ["keep"]) == ["ship 2", "ship 3"]
    with rewrite_in_place(Matcher._locate_twin, "and not is_unique", ""):
        assert list_parcels(make_ship("dhl"), ["keep"]) == ["ship 2", "ship 3", "ship 3"]


def list_parcels_with_once(**options):
    """Parcel 3 has no known outcome. The rerun sends parcel 1 in place of parcel 2, which the operator allows."""

    @loom.step(once=True)
    async def ship(month: int) -> None:
        send_parcel(month)

    @loom.workflow
    async def subscription(ctx):
        first = 2
        with suppress(loom.ChildFailed):
            await ctx.run_child(payment, 1)
            first = 1
        await ship(first)
        await ship(3)

    @scenario(subscription, payment, down=["charge 1", "ship 3"])
    async def run(env, client):
        await fail(env, subscription, status="blocked")
        await client.terminate("x")
        await client.rerun((await anext(client.list(statuses=["failed"]))).execution_id, with_parent=True, **options)
        await client.resume("x", repeat=[await read_question(client)])
        await env.until("x", "blocked", "completed")

    run()
    return [name for name, _ in world.calls if name.startswith("ship")]


@pytest.mark.parametrize("new_keys", [False, True])
@without_answers()
def test_a_begun_call_with_once_still_needs_its_verdict(new_keys):
    """The answer about new arguments says nothing about a call that may have had its effect."""
    assert list_parcels_with_once(new_keys=new_keys) == ["ship 2", "ship 3", "ship 1"]
    with rewrite_in_place(Answers.repeats, "is False", "is False or self.only_adds(name)"):
        assert list_parcels_with_once(new_keys=new_keys) == ["ship 2", "ship 3", "ship 1", "ship 3"]
