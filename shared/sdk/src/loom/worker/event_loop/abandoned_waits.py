"""The question whether anything still waits for an open future. No replay may depend on the answer.

asyncio has no public API for it, so this module reads the future's callbacks. If it can't, no wait counts as abandoned.
"""

from __future__ import annotations

import asyncio
import dis
import inspect
import weakref
from types import FrameType
from typing import Any

from loom.worker.event_loop.interest import is_of_as_completed, list_callbacks
from loom.worker.event_loop.message_futures import RACES, MessageFuture, MessageTask
from loom.worker.event_loop.tasks import Interest, WorkflowTask
from loom.worker.mistakes.own_code import walk_awaits

_ENDS_OF_AWAITS = ("RESUME", "JUMP_BACKWARD_NO_INTERRUPT", "END_SEND")
_WITHOUT_EFFECT = (*_ENDS_OF_AWAITS, "LOAD_", "STORE_FAST", "POP_TOP", "BUILD_TUPLE", "NOP", "EXTENDED_ARG")
"""The beginnings of the names of instructions after which nothing outside a function has changed."""


class Race:
    """The race in which a wait was when its message came."""

    def __init__(self, wait: MessageFuture | MessageTask) -> None:
        self._reading = wait.reading
        self._entered_at = wait.reading.wanted_at
        # Strong references would keep the wait alive, so that its message could never go to another.
        waiting = _list_waiting(wait)
        self._waiting = None if waiting is None else [weakref.ref(each) for each in waiting]

    def is_left_for(self, later: MessageFuture) -> bool:
        """Return whether the race is over, and the task that ran it has gone on to this new wait instead."""
        if self._waiting is None or self._reading.wanted_at != self._entered_at:  # it may still be in a race
            return False
        if later.reading.made_at < self._entered_at:
            return False
        own, other = f"{self._reading.branch}.", f"{later.reading.branch}."
        if not own.startswith(other) and not other.startswith(own):  # each item of a map has waits of its own
            return False
        followers = (each() for each in self._waiting)
        return all(each is None or asyncio.Future.done(each) for each in followers)


def locate_lost_helper(wait: MessageFuture) -> WorkflowTask | None:
    """Return the task that alone awaits this wait, if that task has lost a race and nothing waits for it."""
    callbacks = list_callbacks(wait)
    tasks = [task for each in callbacks if isinstance(task := getattr(each, "__self__", None), asyncio.Task)]
    if len(tasks) != 1 or type(tasks[0]) is not WorkflowTask or tasks[0].branch == "0":
        return None
    helper = tasks[0]
    if _list_followers(wait) == [helper] and _list_waiting(helper) == set() and _is_abandoned(helper):
        return helper
    return None


def only_returns(task: WorkflowTask) -> bool:
    """Return whether a waiting task does nothing but return when its wait has ended."""
    frames = list(walk_awaits(task.get_coro()))
    return bool(frames) and all(map(_only_returns, frames))


def _only_returns(frame: FrameType) -> bool:
    for instruction in dis.get_instructions(frame.f_code):
        if instruction.offset > frame.f_lasti and not instruction.opname.startswith(_WITHOUT_EFFECT):
            return instruction.opname in ("RETURN_VALUE", "RETURN_CONST")
    return False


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


def _list_waiting(wait: asyncio.Future[Any]) -> set[asyncio.Future[Any]] | None:
    """Return the open futures and tasks that the wait's result can reach. None if a callback may use the result."""
    found: set[asyncio.Future[Any]] = set()
    unchecked = [wait]
    while unchecked:
        followers = _list_followers(unchecked.pop())
        if followers is None:
            return None
        waiting = {each for each in followers if not each.done()} - found - {wait}
        found |= waiting
        unchecked += waiting
    return found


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
