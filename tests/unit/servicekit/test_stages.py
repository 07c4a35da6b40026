"""Requests that pass a stage together still have their own results and errors."""

from __future__ import annotations

import asyncio

import pytest

from loom_servicekit.api.stages import Stage


async def test_all_items_of_a_turn_are_done_before_any_caller_continues() -> None:
    """Nobody waits for more items to come."""
    order: list[str] = []
    stage = Stage(order.append)

    async def call(name: str) -> None:
        await stage.add(name)
        order.append(name.upper())

    await asyncio.gather(call("a"), call("b"))
    await call("c")

    assert "".join(order) == "abABcC"


async def test_failed_and_cancelled_items_do_not_affect_others() -> None:
    """One malformed request is among those of other clients."""
    stage: Stage[str, int] = Stage(int)
    failed, cancelled, other = map(stage.add, ["x", "1", "2"])

    cancelled.cancel()

    assert await other == 2
    with pytest.raises(ValueError, match="'x'"):
        await failed
