"""Calls of step functions: async ones run on the caller's loop, sync ones in a thread."""

from __future__ import annotations

import asyncio
import contextvars
import inspect
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import Any

from loom.worker.step_calls.threads import StepThreads

Submit = Callable[[Callable[[], Any]], Future[Any]]
"""Starts a call in some thread."""


async def call_function(function: Callable[..., Any], args: Any, kwargs: Any, submit: Submit) -> Any:
    """Call the function and return its result. `submit` chooses the thread if the function is sync."""
    if inspect.iscoroutinefunction(function):
        return await function(*args, **kwargs)
    call = partial(_call_in_thread, contextvars.copy_context(), function, args, kwargs)
    result = await asyncio.wrap_future(submit(call))
    return await result if inspect.isawaitable(result) else result


def submit_alone(call: Callable[[], Any]) -> Future[Any]:
    """Start the call in a new thread, which never waits for a free one and doesn't keep the process from exiting."""
    threads = StepThreads(1)
    future = threads.submit(call)
    threads.shutdown()
    return future


def describe_exit(error: BaseException) -> RuntimeError:
    """Return an exception to raise instead of one that would end more than the step."""
    return RuntimeError(f"the step raised {type(error).__name__}, which fails only this step: {error}")


def _call_in_thread(context: contextvars.Context, function: Callable[..., Any], args: Any, kwargs: Any) -> Any:
    try:
        return context.run(function, *args, **kwargs)
    except StopIteration as error:  # a future can't hold it
        raise describe_exit(error) from error
