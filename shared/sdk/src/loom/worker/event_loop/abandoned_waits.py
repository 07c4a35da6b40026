"""The question whether anything still waits for an open future. Only warnings may depend on the answer.

asyncio has no public API for it, so this module reads the future's callbacks. If it can't, no wait counts as abandoned.
"""

from __future__ import annotations

import asyncio
import inspect
from typing import Any

from loom.worker.event_loop.interest import is_of_as_completed, list_callbacks
from loom.worker.event_loop.message_futures import RACES, MessageFuture
from loom.worker.event_loop.tasks import Interest


def is_in_the_way(older: MessageFuture, later: MessageFuture) -> bool:
    """Return whether the function has given up the `older` wait, which would get the message that `later` waits for."""
    own, other = later.reading.branch, older.reading.branch
    if iterations := _list_iterations(older):
        # Nothing shows the end of a loop over `as_completed`. But its task has moved on if it waits somewhere else.
        return own == other and not any(each in iterations for each in _list_iterations(later))
    if not _is_abandoned(older):
        return False
    if f"{other}.".startswith(f"{own}."):
        return not _is_abandoned(later)

    # Several listeners may each lose races, and still handle their messages. Nobody waits for such a task.
    tasks = [each for each in _list_followers(later) or () if isinstance(each, asyncio.Task)]
    is_awaited = any(not follower.done() for task in tasks for follower in _list_followers(task) or ())
    return is_awaited and not _is_abandoned(later)


def _is_abandoned(wait: asyncio.Future[Any]) -> bool:
    """Return whether the wait's result could only reach futures and tasks that have lost a race."""
    found = {wait}
    unchecked = [wait]
    while unchecked:
        future = unchecked.pop()
        followers = _list_followers(future)
        if followers is None:
            return False
        waiting = {each for each in followers if not each.done()} - found
        if not waiting and not _has_lost(future, followers):
            return False
        found |= waiting
        unchecked += waiting
    return True


def _has_lost(future: asyncio.Future[Any], followers: list[asyncio.Future[Any]]) -> bool:
    if isinstance(future, Interest) and (future.has_lost or future.is_shielded):
        return True
    return any(each.done() for each in followers)  # as when another member of a `gather` has failed


def _list_followers(future: asyncio.Future[Any]) -> list[asyncio.Future[Any]] | None:
    """Return the tasks that await the future, and the futures of the races that it has entered.

    Return None if another callback may use the result.
    """
    followers: list[asyncio.Future[Any]] = []
    for callback in list_callbacks(future):
        function = getattr(callback, "func", callback)  # of a partial
        module = str(getattr(function, "__module__", ""))
        if isinstance(task := getattr(function, "__self__", None), asyncio.Task):
            followers.append(task)
        elif is_of_as_completed(callback) or not module.startswith(("loom.", "asyncio.")):
            return None
        elif module in RACES and inspect.isfunction(function):
            variables = inspect.getclosurevars(function).nonlocals.values()
            followers += [each for each in variables if asyncio.isfuture(each) and not isinstance(each, asyncio.Task)]
    return followers


def _list_iterations(future: asyncio.Future[Any]) -> list[object]:
    return [callback for callback in list_callbacks(future) if is_of_as_completed(callback)]
