"""A worker lets the events of a turn travel with its park or its children, and copes with stores that refuse that."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import json
from collections import Counter

import pytest

import loom
from loom.errors import Invalid, StoreUnavailable
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from loom.wire.codec import body_of
from loom.wire.paths import BY_CALL
from tests.fixtures.doubles.store_stub import StoreStub

charges = []


@loom.step
async def charge() -> None:
    charges.append(1)


@loom.workflow
async def ship(ctx: loom.Context) -> None:
    await ctx.sleep(60)


@loom.workflow
async def order(ctx: loom.Context) -> None:
    await charge()
    await ctx.receive("approval")
    await charge()
    await asyncio.gather(ctx.run_child(ship), ctx.run_child(ship))


def play(fault=None, **options):
    """Run an order. Return the kinds in its log and the worker's calls for it. `fault(ask, call)` makes each call."""
    calls = []
    charges.clear()

    async def scenario():
        async def ask(call):
            if getattr(call, "execution_id", None) == "o" and not isinstance(call, c.Renew):
                calls.append(call)
            return await (fault(env.memory.ask, call) if fault else env.memory.ask(call))

        async with Loom() as env:
            store = StoreStub(env.memory)
            store.ask = ask
            env.work(order, ship, store=store, warm=None, **options)
            execution = await env.client.start(order.options(id="o"))
            await asyncio.sleep(600)
            await execution.send("approval")
            await execution.result()
            return await env.kinds("o")

    return run_virtually(scenario), calls


def is_new(call):
    """Return whether a store of the last release rejects the call, as it is sent."""
    is_joinable = isinstance(call, c.Park | c.StartChildren)
    return is_joinable and {"events", "take_outcomes"} & json.loads(body_of(BY_CALL[type(call)], call)).keys()


def test_a_turn_needs_no_append_before_its_park_or_its_children_and_no_read():
    """Each step has an append before it, and the end has one."""
    _, calls = play()

    assert Counter(c.name_of(type(call)) for call in calls) == {"append": 3, "park": 2, "start_children": 1}


def test_a_worker_makes_separate_calls_if_an_older_store_is_back():
    async def reject_new_members(ask, call):
        if is_new(call):
            raise Invalid("events: Unexpected keyword argument")
        return await ask(call)

    assert play(reject_new_members)[0] == play()[0]


def test_events_are_written_once_if_a_response_is_lost():
    """I3."""
    seen = []

    async def lose_first_response(ask, call):
        response = await ask(call)
        if is_new(call) and call not in seen:
            seen.append(call)
            raise StoreUnavailable("the connection broke")
        return response

    assert play(lose_first_response)[0] == play()[0]
    assert {type(call) for call in seen} == {c.Park, c.StartChildren}


@pytest.mark.parametrize(("kind", "times"), [("STEP_COMPLETED", 3), ("EXECUTION_SUSPENDED", 2), ("CHILD_STARTED", 2)])
def test_crash_at_keeps_the_events_before_its_own(kind, times):
    """A test that crashes at a park has recorded the step before it, although both travel in one call."""
    play(crash_at=kind)

    assert len(charges) == times
