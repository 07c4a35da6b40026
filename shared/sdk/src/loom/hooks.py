"""Hooks: context managers that a worker enters around every step."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager, AbstractContextManager, AsyncExitStack, ExitStack
from typing import Any, TypeVar

Hook = Callable[[], AbstractContextManager[Any] | AbstractAsyncContextManager[Any]]

H = TypeVar("H", bound=Hook)

HOOKS: list[Hook] = []  # of this process, the outermost first


def around_steps(hook: H, /) -> H:
    """Make all workers of this process enter a context manager around each attempt at a step.

        @loom.hooks.around_steps
        @contextlib.contextmanager
        def release_session():
            try:
                yield
            finally:
                Session.remove()

    `hook` has no parameters and returns the context manager. It runs where the step runs: in the thread of a sync step,
    and on the worker's event loop for an async one. An async context manager only surrounds async steps. If an object
    is both, sync steps use `with` and async steps `async with`.

    `loom.this_step()` works in a hook. If a hook raises an exception, the attempt fails. It can't suppress the step's.
    """
    if hook not in HOOKS:
        HOOKS.append(hook)
    return hook


def call_within(hooks: Sequence[Hook], call: Callable[[], Any]) -> Any:
    """Make a call inside those hooks that aren't only async, and return its result."""
    with ExitStack() as stack:
        for hook in hooks:
            if isinstance(manager := _open(hook), AbstractContextManager):
                stack.enter_context(manager)
        try:
            return call()
        except BaseException as error:
            failure = error
            raise
    raise failure  # a hook has suppressed it, but the step has no result


async def await_within(hooks: Sequence[Hook], call: Callable[[], Awaitable[Any]]) -> Any:
    """Await a call inside the hooks, and return its result."""
    if not hooks:
        return await call()
    async with AsyncExitStack() as stack:
        for hook in hooks:
            if isinstance(manager := _open(hook), AbstractAsyncContextManager):
                await stack.enter_async_context(manager)
            else:
                stack.enter_context(manager)
        try:
            return await call()
        except BaseException as error:
            failure = error
            raise
    raise failure  # a hook has suppressed it, but the step has no result


def _open(hook: Hook) -> AbstractContextManager[Any] | AbstractAsyncContextManager[Any]:
    manager: object = hook()
    if not isinstance(manager, AbstractContextManager | AbstractAsyncContextManager):
        raise TypeError(
            f"the hook {getattr(hook, '__name__', hook)} returned {type(manager).__name__}, not a context manager: "
            f"put @contextlib.contextmanager below @loom.hooks.around_steps"
        )
    return manager
