"""Calls cross to the services' thread in batches, and each keeps its own context, error and cancel."""

import asyncio
from contextlib import nullcontext
from contextvars import ContextVar
from unittest.mock import Mock

import pytest

from loom.client import loop_thread
from loom.client.loop_thread import LoopThread

NUMBER = ContextVar("number")


async def divide(dividend):
    """Return what the caller's number makes of the thread's value."""
    return dividend // NUMBER.get()


async def test_the_calls_of_one_turn_wake_each_thread_once(monkeypatch):
    """Neither a failed nor a cancelled call affects those beside it."""
    thread = LoopThread("test", lambda: nullcontext(12))

    async def call(number):
        NUMBER.set(number)
        return await thread.run(divide)

    async with thread:
        monkeypatch.setattr(thread._life, "call", there := Mock(wraps=thread._life.call))
        monkeypatch.setattr(loop_thread, "_settle", back := Mock(wraps=loop_thread._settle))
        calls = [asyncio.create_task(call(number)) for number in range(5)]
        await asyncio.sleep(0)
        calls[1].cancel()
        failed, cancelled, *results = await asyncio.gather(*calls, return_exceptions=True)

    assert (type(failed), type(cancelled), results) == (ZeroDivisionError, asyncio.CancelledError, [6, 4, 3])
    assert (there.call_count, back.call_count) == (1, 1)


async def test_a_call_that_a_stop_overtakes_gets_an_error():
    """The stop comes between the call and the end of its turn."""
    thread = LoopThread("test", nullcontext)

    async with thread:
        asyncio.get_running_loop().call_soon(thread.stop)
        with pytest.raises(RuntimeError, match="has closed"):
            await thread.run(divide)
