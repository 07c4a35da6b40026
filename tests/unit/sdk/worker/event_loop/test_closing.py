"""Loop rule 11: when an execution parks, nothing of its function is left to run later, in some other task."""

import asyncio
import contextvars
import gc
from contextlib import asynccontextmanager

import pytest

from loom.worker.event_loop.loop import WorkflowLoop

TENANT = contextvars.ContextVar("tenant", default="default")


@pytest.fixture
def loop():
    """Keep the collector from closing what the loop has left open."""
    gc.disable()
    yield WorkflowLoop()
    gc.enable()


def park(loop, coroutine):
    """Run the coroutine until it waits, and detach."""
    loop.start(coroutine)
    loop.run_until_idle()
    loop.detach()


def test_coroutines_behind_async_generators_end_although_they_await_while_they_clean_up(loop):
    """The frameworks of agents are written like this."""
    ended, kept = [], []

    async def wait(name):
        try:
            await loop.create_future()
        finally:
            try:
                await asyncio.sleep(0)
            finally:
                ended.append(name)

    async def stream():
        kept.append(wait("inner"))
        yield await kept[-1]

    @asynccontextmanager
    async def session():
        try:
            yield
        finally:
            kept.append(wait("exit"))
            await kept[-1]

    async def main():
        async with session():
            await anext(stream())

    park(loop, main())

    assert ended == ["inner", "exit"]


def test_finally_clauses_see_their_own_variables_and_leave_those_of_the_worker_alone(loop):
    """A variable can only be reset where it was set."""
    seen = []

    async def main():
        token = TENANT.set("acme")
        try:
            await loop.create_future()
        finally:
            seen.append(TENANT.get())
            TENANT.reset(token)
            seen.append(TENANT.get())
            TENANT.set("left over")

    park(loop, main())

    assert (seen, TENANT.get()) == (["acme", "default"], "default")
