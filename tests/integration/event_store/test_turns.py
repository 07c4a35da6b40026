"""Calls of one execution take turns. A caller that gives up never keeps the turn from the others."""

from __future__ import annotations

import asyncio

import pytest

from loom.errors import Busy
from loom_event_store.postgres.keyed_lock import Turns


async def queue_up(turns: Turns, names: str, served: list[str]) -> list[asyncio.Task[None]]:
    """Take the turn, and let a caller for each letter wait for it."""

    async def call(name: str) -> None:
        await turns.take("key")
        served.append(name)
        turns.end("key")

    await turns.take("key")
    tasks = [asyncio.create_task(call(name)) for name in names]
    await asyncio.sleep(0)
    return tasks


async def test_callers_of_a_key_are_served_in_order_and_delay_no_other_key() -> None:
    """Afterwards nothing is left of the key."""
    turns, served = Turns(5), list[str]()
    tasks = await queue_up(turns, "abc", served)
    await turns.take("other")
    assert served == []

    turns.end("key")

    await asyncio.gather(*tasks)
    assert (served, [*turns._queues]) == (["a", "b", "c"], ["other"])


@pytest.mark.parametrize("has_the_turn", [False, True])
async def test_cancelled_caller_is_skipped(has_the_turn: bool) -> None:
    """Also if it has got the turn, but hasn't run yet."""
    turns, served = Turns(5), list[str]()
    first, second = await queue_up(turns, "ab", served)

    if has_the_turn:
        turns.end("key")
    first.cancel()
    if not has_the_turn:
        turns.end("key")

    await second
    assert (served, turns._queues) == (["b"], {})


async def test_caller_that_waits_too_long_is_busy() -> None:
    """It may try again."""
    turns = Turns(0)
    await turns.take("key")

    with pytest.raises(Busy, match="earlier calls"):
        await turns.take("key")

    turns.end("key")
    await turns.take("key")
