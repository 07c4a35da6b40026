"""Marks on futures that show whether the workflow function still wants them. A race or a shield cancels nothing."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Generator, Iterable
from typing import Any

from loom.worker.event_loop.blocks import list_reached
from loom.worker.event_loop.call_sites import locate_handled
from loom.worker.event_loop.tasks import Interest, WorkflowFuture, WorkflowTask

_OF_AS_COMPLETED = ("as_completed.", "_AsCompletedIterator.")  # the owners of its callbacks, before and since 3.13


class WatchedFuture(WorkflowFuture):
    """The future of a step with an undo, which remembers whether the workflow function has received the result."""

    is_read = False
    on_late_read: Callable[[], None] | None = None  # for a result that the function had gone on without

    def result(self) -> Any:
        self._track_read()
        return super().result()

    def __await__(self) -> Generator[Any, None, Any]:
        if self.done():
            self._track_read()
        self.has_lost = False
        return super().__await__()

    def _track_read(self) -> None:
        if self.on_late_read and is_unreceived(self):
            self.on_late_read()
        self.is_read, self.on_late_read = True, None


class WatchedTask(WorkflowTask):
    """A task that has paid after it lost a race, and that remembers whether the workflow function reads its outcome."""

    is_read = False
    on_reads: tuple[Callable[[], None], ...] = ()

    @classmethod
    def watch(cls, task: WorkflowTask, on_read: Callable[[], None]) -> WatchedTask:
        """Turn a running task into a watched one. Watching every task would slow all workflows."""
        task.__class__ = cls
        assert isinstance(task, WatchedTask)
        task.on_reads += (on_read,)
        return task

    def result(self) -> Any:
        self.track_read()
        return super().result()

    def __await__(self) -> Generator[Any, None, Any]:
        self.track_read()
        return super().__await__()

    def track_read(self) -> None:
        """Remember that the function looks at the task, which only counts once the task has ended."""
        if self.done():
            self.is_read, on_reads, self.on_reads = True, self.on_reads, ()
            for on_read in on_reads:
                on_read()


def track_race(members: Iterable[object]) -> None:
    """Mark the unfinished members of a wait as losers. A later wait may still get their results."""
    for member in members:
        if isinstance(member, Interest) and isinstance(member, asyncio.Future):
            member.has_lost = not member.done()
        if isinstance(member, WatchedTask):
            member.track_read()


def track_shield(inner: asyncio.Future[Any], outer: asyncio.Future[Any], is_timing_out: Callable[[], bool]) -> None:
    """Mark what `asyncio.shield` protects. The work still loses against a timeout, unless it is a cleanup."""
    members = [each for each in list_reached(inner) if isinstance(each, Interest)]
    for member in members:
        member.is_shielded, member.has_lost = True, False
    if locate_handled() is None:
        outer.add_done_callback(lambda _: track_race(members if is_timing_out() else ()))


def is_loser(future: WorkflowFuture | WorkflowTask) -> bool:
    """Return whether the function has gone on without this open future, after a race or a timeout."""
    return future.has_lost or any(map(is_of_as_completed, list_callbacks(future)))


def list_callbacks(future: asyncio.Future[Any]) -> list[object]:
    """Return the callbacks of an open future. asyncio has no public API for this."""
    return [callback for callback, _ in getattr(future, "_callbacks", None) or ()]


def is_of_gather(callback: object) -> bool:
    """Return whether `asyncio.gather` has added this callback."""
    return getattr(callback, "__qualname__", "").startswith("gather.")


def is_of_as_completed(callback: object) -> bool:
    """Return whether `asyncio.as_completed` has added this callback."""
    return getattr(callback, "__qualname__", "").startswith(_OF_AS_COMPLETED)


def is_unreceived(future: WorkflowFuture) -> bool:
    """Return whether the function has given up this future, and has never got its result."""
    is_unread = isinstance(future, WatchedFuture) and not future.is_read
    return future.cancelled() or (is_unread and (future.has_lost or future.is_shielded))
