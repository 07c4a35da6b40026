"""The event loop of one test, which its async fixtures share. A database pool only works on the loop that made it."""

from __future__ import annotations

import asyncio
import contextvars
import inspect
from collections.abc import Callable, Coroutine, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from typing import Any, TypeVar

from loom.testing.local_loom import Loom
from loom.testing.virtual_time import VirtualLoop

T = TypeVar("T")


class SharedLoop:
    """Runs the async fixtures of a test, and then the test. Time is only virtual while the test's Loom is open."""

    def __init__(self) -> None:
        self._loop = VirtualLoop()
        self._runner = asyncio.Runner(loop_factory=lambda: self._loop)
        self._env: Loom | None = None

    def run_fixture(self, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Iterator[Any]:
        """Yield the value of an async fixture, and then tear it down. One task does both, as task groups require."""
        self._open(kwargs.get("local_loom"))
        value, release = self._loop.create_future(), asyncio.Event()

        async def keep() -> None:
            if not inspect.isasyncgenfunction(function):
                return value.set_result(await function(*args, **kwargs))
            async with asynccontextmanager(function)(*args, **kwargs) as made:
                value.set_result(made)
                await release.wait()

        variables = contextvars.copy_context()
        task = self._loop.create_task(keep(), context=variables)
        self._run(asyncio.wait([value, task], return_when=asyncio.FIRST_COMPLETED))
        made = value.result() if value.done() else task.result()
        tokens = [variable.set(each) for variable, each in variables.items()]
        yield made
        for token in tokens:
            token.var.reset(token)
        release.set()
        self._run(asyncio.wait_for(task, None))

    def run_test(self, env: Loom, test: Callable[[], Coroutine[Any, Any, Any]]) -> None:
        """Run the test, and stop its workers before any fixture is torn down."""

        async def run() -> None:
            async with AsyncExitStack() as stack:
                stack.push_async_exit(env)
                await test()

        self._open(env)
        try:
            self._run(run())
        finally:
            self._env = None
            env.memory.has_test_ended = True

    def close(self) -> None:
        """Cancel all tasks that are left, and close the loop."""
        self._runner.close()

    def _open(self, env: object) -> None:
        if isinstance(env, Loom) and self._env is None:
            self._env = env
            self._loop.rewind()
            self._run(env.__aenter__())

    def _run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        with nullcontext() if self._env else self._loop.on_real_time():
            return self._runner.run(coroutine, context=contextvars.copy_context())
