"""Versions of asyncio's wait functions for workflows. Their timeouts are sleeps in the event log."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager
from functools import partial
from typing import Any, cast

from loom.worker.event_loop import groups
from loom.worker.event_loop.interest import track_race
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.event_loop.message_futures import mark_read
from loom.worker.event_loop.tasks import WorkflowFuture, WorkflowTask
from loom.worker.mistakes.missing_awaits import locate_blind_wait

Members = list[asyncio.Future[Any]]
SLEEP_OF_TIMEOUT = "_loom_sleep"  # the attribute of a TimeoutError with the sleep that has caused it


async def gather(members: Members, policy: groups.Policy, on_error: groups.OnError) -> Any:
    """Wait until enough members have finished. Cancel the others."""
    arrivals: list[tuple[int, Any]] = []
    failed = 0

    def is_met(position: int, member: asyncio.Future[Any]) -> bool:
        nonlocal failed
        came = outcome_of(member)
        arrivals.append((position, came))
        failed += isinstance(came, BaseException)
        return groups.is_enough(policy, on_error, len(arrivals) - failed, failed, members=len(members))

    task = asyncio.current_task()
    assert isinstance(task, WorkflowTask)
    task.gathered = members
    try:
        await _until(is_met, members)
    finally:
        task.gathered = ()
        for member in members:
            member.cancel()
    result = groups.result_of(policy, on_error, arrivals)
    mark_read(members[position] for position, _ in arrivals)
    return result


def outcome_of(member: asyncio.Future[Any]) -> Any:
    """Return the result or the exception of a member that is done."""
    if member.cancelled():
        return asyncio.CancelledError()
    error = member.exception()
    return member.result() if error is None else error


async def wait(
    members: Members, sleep: asyncio.Future[None] | None, return_when: str, *, is_of_user: bool = False
) -> tuple[Members, Members]:
    """Wait until `return_when` is fulfilled or `sleep` ends. Return the done and the pending members, both in order.

    `is_of_user`: the workflow function gets the members, and should read their errors.
    """
    left = len(members)
    unread: list[WorkflowFuture | WorkflowTask] = []

    def is_enough(_: int, member: asyncio.Future[Any]) -> bool:
        nonlocal left
        left -= member is not sleep
        if (
            is_of_user
            and isinstance(member, WorkflowFuture | WorkflowTask)
            and getattr(member, "_log_traceback", False)
        ):
            # `exception()` gives the same answer, but asyncio would take that call for the function's own read.
            cast(WorkflowLoop, member.get_loop()).failed_in_waits.append(member)
            unread.append(member)
            failed = True
        else:
            failed = not member.cancelled() and member.exception() is not None
        return (
            left == 0
            or member is sleep
            or return_when == asyncio.FIRST_COMPLETED
            or (return_when == asyncio.FIRST_EXCEPTION and failed)
        )

    try:
        if members:
            await _until(is_enough, [*members, *([sleep] if sleep else [])])
    finally:
        track_race(members)
        if sleep:
            sleep.cancel()
    if unread and (location := locate_blind_wait(sys._getframe())):
        cast(WorkflowLoop, unread[0].get_loop()).hidden_failures += [(member, location) for member in unread]
    done = [member for member in members if member.done()]
    mark_read(done)
    if len(done) > 1 and return_when == asyncio.FIRST_COMPLETED:
        cast(WorkflowLoop, done[0].get_loop()).track_ties(done)
    return done, [member for member in members if not member.done()]


async def _until(is_enough: Callable[[int, asyncio.Future[Any]], bool], members: Members) -> None:
    """Call `is_enough` with each member's index and future as it ends, until it returns True.

    Uses one callback per member, so the cost of each end doesn't grow with their number, as it does with asyncio.wait.
    """
    enough = asyncio.get_running_loop().create_future()

    def look(position: int, member: asyncio.Future[Any]) -> None:
        if not enough.done() and is_enough(position, member):
            enough.set_result(None)

    for position, member in enumerate(members):
        member.add_done_callback(partial(look, position))
    await enough


@asynccontextmanager
async def timeout(sleep: asyncio.Future[None], due: asyncio.Future[None] | None = None) -> AsyncIterator[None]:
    """Cancel the block and raise TimeoutError if the sleep ends first. If given, `due` replaces that trigger."""
    due = due or sleep
    task = asyncio.current_task()
    assert isinstance(task, WorkflowTask)
    asked_before = task.cancelling()
    has_cancel = False  # which the timeout must take back

    def expire(ended: asyncio.Future[None]) -> None:
        nonlocal has_cancel
        if not ended.cancelled():
            has_cancel = True
            task.cancel()

    due.add_done_callback(expire)
    try:
        yield
    except asyncio.CancelledError as error:
        if not has_cancel:
            raise
        has_cancel = False
        if task.uncancel() > asked_before:
            raise  # somebody else has cancelled the task, too
        timed_out = TimeoutError()
        vars(timed_out)[SLEEP_OF_TIMEOUT] = sleep
        cast(WorkflowLoop, task.get_loop()).track_error(timed_out)
        raise timed_out from error
    finally:
        if has_cancel:  # the block has caught the cancel, or replaced it by an error
            task.cancels.end_timeout(task)
        due.remove_done_callback(expire)
        due.cancel()
        sleep.cancel()


def as_futures(members: Iterable[Any]) -> Members:
    """Return futures and tasks unchanged, and start a task for each coroutine, in order."""
    return [asyncio.ensure_future(member) for member in members]
