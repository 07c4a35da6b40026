"""Runs of 0.3.0 that leave steps behind, and what Loom shows while a run that has returned waits for a step."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from dataclasses import replace
from functools import partial

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.stores.memory import Rows
from loom.worker.earlier import steps as earlier_steps
from loom.worker.run.steps import Steps
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.sdk.bank import HOUR, MINUTE, End, charge, deploy, do, pay, play


def play_skipping(function, *others, **options):
    """Play with heads that have `skips_unawaited`, as earlier releases have stored them."""
    write_head = Rows._write_head

    def write_marked(rows, head):
        write_head(rows, replace(head, skips_unawaited=True))

    with patch_function("_write_head", write_marked, Rows)():
        return play(function, *others, rules=12, **options)


@loom.step
async def keep_lock() -> None:
    await asyncio.sleep(HOUR / 2)


async def locked(ctx):
    keep_lock()
    await do("work")


async def locked_and_continued(ctx, is_first: bool = True):
    await locked(ctx)
    if is_first:
        await ctx.continue_as_new(False)


async def locked_in_a_handler(ctx):
    try:
        raise ConnectionError
    except ConnectionError:
        await locked(ctx)


@pytest.mark.parametrize("order", [locked, locked_and_continued, locked_in_a_handler])
def test_in_such_a_run_an_endless_step_holds_up_no_run(order):
    end = play_skipping(order)

    assert (end.status, end.debts, end.seconds < 2 * MINUTE) == ("completed", {}, True)


def test_in_such_a_run_an_unawaited_step_gets_no_retry():
    async def order(ctx):
        do("mail")
        await do("work")

    assert play_skipping(order, down={"mail": 30}) == End("completed", ["work"])


CALLS = {
    "undo": lambda: pay(answer_s=5 * MINUTE),
    "once": lambda: loom.step(once=True)(charge.plain)(answer_s=5 * MINUTE),
    "shield": lambda: asyncio.shield(charge(answer_s=5 * MINUTE)),
}


@pytest.mark.parametrize("call", CALLS)
def test_in_such_a_run_some_steps_are_awaited_all_the_same(call):
    async def order(ctx):
        CALLS[call]()
        await locked(ctx)

    assert 5 * MINUTE <= play_skipping(order).seconds < 7 * MINUTE


def test_in_such_a_run_a_strict_workflow_waits():
    @loom.workflow(strict=True)
    async def strict(ctx):
        lock = keep_lock()
        await do("work")
        return lock.done()

    async def order(ctx):
        await ctx.run_child(strict)

    assert play_skipping(order, strict).seconds >= HOUR / 2


@pytest.mark.parametrize("rules", [12, REPLAY])
def test_a_run_without_the_mark_waits_for_the_step(rules):
    assert play(locked, strict=False, rules=rules).seconds >= HOUR / 2


async def list_needs(env):
    return [need.text for need in (await env.memory.ask(c.ListNeeds())).items if need.code == "returned"]


async def list_notes(env):
    return (await env.memory.ask(c.ListTranscripts(namespace="default", execution_id="w"))).items


def test_why_names_the_wait_and_its_advice_ends_it():
    """The ten minutes outlast a change of the worker."""

    async def fixed(ctx):
        lock = keep_lock()
        await do("work")
        lock.cancel()

    async def script(env):
        await asyncio.sleep(5)
        assert (await env.client.why("w")).sentence.startswith("w has returned, and waits for keep_lock.")
        await asyncio.sleep(8 * MINUTE)
        await deploy(env, locked)
        assert await list_needs(env) == []
        await asyncio.sleep(3 * MINUTE)
        assert await list_needs(env) == ["1 execution of order has returned, and waits for keep_lock"]
        await deploy(env, fixed)
        await asyncio.sleep(MINUTE)
        assert ((await env.client.get("w")).status, await list_notes(env)) == ("completed", ())

    assert play(locked, strict=False, script=script) == End("completed", ["work"])


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("options", [{}, {"warm": None}], ids=["warm", "cold"])
def test_a_parked_wait_is_named_too(options):
    async def order(ctx):
        do("mail")

    async def script(env):
        await asyncio.sleep(11.5 * MINUTE)
        assert "w has returned, and waits for do." in (await env.client.why("w")).sentence
        assert await list_needs(env) == ["1 execution of order has returned, and waits for do"]
        await env.until("w", "completed")
        assert await list_notes(env) == ()

    assert play(order, strict=False, script=script, down={"mail": 15 * MINUTE}, **options) == End("completed", ["mail"])


MUTANTS = {
    "every step is awaited": (
        patch_function("_is_always_awaited", lambda _: True, earlier_steps),
        partial(test_in_such_a_run_an_endless_step_holds_up_no_run, locked),
    ),
    "no step is awaited": (
        patch_function("_is_always_awaited", lambda _: False, earlier_steps),
        partial(test_in_such_a_run_some_steps_are_awaited_all_the_same, "once"),
    ),
    "a return counts as a cancel": (
        partial(rewrite, Steps, "sort_out", "instance.was_cancelled", "True"),
        partial(test_in_such_a_run_an_endless_step_holds_up_no_run, locked),
    ),
}


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    mutant, test = MUTANTS[name]

    with mutant(), pytest.raises(AssertionError):
        test()
