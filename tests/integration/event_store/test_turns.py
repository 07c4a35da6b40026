"""Calls of one execution share a lock. A caller that gives up never keeps it from the others."""

from __future__ import annotations

import asyncio

import pytest

from loom.errors import Busy
from loom_event_store.postgres.keyed_lock import KeyedLock


async def queue_up(lock: KeyedLock, names: str, served: list[str]) -> list[asyncio.Task[None]]:
    """Acquire the lock, and let a caller for each letter wait for it."""

    async def call(name: str) -> None:
        await lock.acquire("key")
        served.append(name)
        lock.release("key")

    await lock.acquire("key")
    tasks = [asyncio.create_task(call(name)) for name in names]
    await asyncio.sleep(0)
    return tasks


async def test_callers_of_a_key_are_served_in_order_and_delay_no_other_key() -> None:
    """Afterwards nothing is left of the key."""
    lock, served = KeyedLock(5), list[str]()
    tasks = await queue_up(lock, "abc", served)
    await lock.acquire("other")
    assert served == []

    lock.release("key")

    await asyncio.gather(*tasks)
    assert (served, [*lock._queues]) == (["a", "b", "c"], ["other"])


@pytest.mark.parametrize("has_the_turn", [False, True])
async def test_cancelled_caller_is_skipped(has_the_turn: bool) -> None:
    """Also if it has got the lock, but hasn't run yet."""
    lock, served = KeyedLock(5), list[str]()
    first, second = await queue_up(lock, "ab", served)

    if has_the_turn:
        lock.release("key")
    first.cancel()
    if not has_the_turn:
        lock.release("key")

    await second
    assert (served, lock._queues) == (["b"], {})


async def test_caller_that_waits_too_long_is_busy() -> None:
    """It may try again."""
    lock = KeyedLock(0)
    await lock.acquire("key")

    with pytest.raises(Busy, match="earlier calls"):
        await lock.acquire("key")

    lock.release("key")
    await lock.acquire("key")
