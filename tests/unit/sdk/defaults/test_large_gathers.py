"""Calls that begin together block before the first if the event log has no room for all."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from functools import partial

import pytest

import loom
from loom.kernel.model.store_limits import Limits
from loom.worker.commands import map_room
from loom.worker.event_log import log_room
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.counter import HOUR, WORKERS, charge, mail, play, refund

SMALL = Limits(log_events=300, log_reserved=20)


async def mail_one(number):
    await mail(number)


async def in_a_group(ctx, numbers):
    async with asyncio.TaskGroup() as group:
        for number in numbers:
            group.create_task(mail_one(number))


FORMS = {
    "ctx.gather": lambda ctx, numbers: ctx.gather(*map(mail, numbers)),
    "asyncio.gather": lambda ctx, numbers: asyncio.gather(*map(mail_one, numbers)),
    "TaskGroup": in_a_group,
}


def make(form, count):
    async def main(ctx):
        await FORMS[form](ctx, range(count))

    return main


@loom.workflow
async def part(ctx, first: int):
    await FORMS["ctx.gather"](ctx, range(first, first + 50))


async def divided(ctx):
    await ctx.map(part, [0, 50, 100])


@pytest.mark.exhaustive(every=4)
@pytest.mark.parametrize("worker", [*WORKERS.values(), {"crash_at": 1}], ids=str)
@pytest.mark.parametrize("form", FORMS)
def test_too_many_calls_block_before_the_first_until_children_share_them(form, worker):
    async def scene(counter):
        await counter.run(make(form, 150))
        assert counter.ledger == []
        assert "the group of 150 concurrent calls needs at least 300 more events" in await counter.why()

        await counter.resume(divided, part)

        assert await counter.status() == "completed"
        assert len(counter.ledger) == 150

    play(scene, limits=SMALL, **worker)


def test_calls_that_fit_run():
    async def scene(counter):
        await counter.run(make("ctx.gather", 90))

        assert await counter.status() == "completed"

    play(scene, limits=SMALL)


def test_a_cancel_still_refunds():
    async def main(ctx):
        await charge.options(undo=refund)()
        await FORMS["ctx.gather"](ctx, range(150))

    async def scene(counter):
        await counter.run(main)

        await counter.client.cancel("w")
        await asyncio.sleep(HOUR)

        assert counter.ledger == ["charge", "refund"]

    play(scene, limits=SMALL)


def test_an_execution_of_the_last_release_fails_as_before():
    async def scene(counter):
        await counter.run(make("ctx.gather", 150))

        assert await counter.status() == "failed"

    play(scene, limits=SMALL, rules=12)


BLOCKS = partial(test_too_many_calls_block_before_the_first_until_children_share_them, "ctx.gather", {})
MUTANTS = [
    (map_room.locate_overfull_calls, "sum(counts) <= left", "len(counts) <= left", BLOCKS),
    (map_room.locate_overfull_calls, "sum(counts) <= left", "2 * sum(counts) <= left", test_calls_that_fit_run),
    (log_room.locate_overfull_map, "log.has_unseen_cancel()", "False", test_a_cancel_still_refunds),
]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[each[0].__qualname__ for each in MUTANTS])
def test_each_guard_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
