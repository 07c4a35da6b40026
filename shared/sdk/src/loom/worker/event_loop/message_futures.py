"""The futures of waits for messages, which notice whether the workflow function reads them. No replay depends on this.

The function has read a message once it gets the value, or merely learns that the message has come, because
`if stop.done(): return` is a correct program. In doubt, a message counts as read.
"""

from __future__ import annotations

import asyncio
import itertools
import sys
from collections.abc import Callable, Generator, Iterable, Sequence
from functools import cache
from types import FrameType
from typing import Any, NamedTuple, cast

from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import Event
from loom.worker.event_loop.tasks import WorkflowFuture, WorkflowTask
from loom.worker.mistakes.missing_awaits import is_statement
from loom.worker.mistakes.own_code import Line, locate_line, name_module

Label = tuple[str, str | None]
"""The name of a message, and its key. A wait without a key takes messages with any key."""

RACES = ("asyncio.tasks", "loom.worker.event_loop.waiting")
"""The modules of `wait`, `gather`, `shield` and `as_completed`. A callback of theirs may never reach the function."""

_OWN = (
    "asyncio.events",  # wakes a task
    "loom.worker.event_loop.interest",
    "loom.worker.event_loop.loop",
    "loom.worker.event_loop.waiting",
    "loom.worker.replay.instance",
)
"""The modules whose calls show the function nothing. They call `mark_read` if they pass a result on."""

_moments = itertools.count()  # the loop's own numbers are hashes, so drawing one of those would change a replay


class Taken(NamedTuple):
    """A message that the log has for a wait."""

    id: str
    name: str
    key: str | None
    event: Event  # its MESSAGE_CONSUMED
    is_request: bool
    has_payload: bool

    @property
    def seq(self) -> int:
        return self.event.seq


class Reading:
    """The facts about one wait. They outlive its future, which the function may drop."""

    labels: tuple[Label, ...] = ()  # of the messages that it takes
    branch = ""  # that has made it
    messages: Sequence[Taken] = ()
    is_read = False
    has_result = False  # the function has got the value, and hasn't merely learnt of the message
    has_raced = False
    rivals: Sequence[Reading] = ()  # the other waits that had ended when a race returned this one
    on_read: Callable[[], object] | None = None
    on_cancel: Callable[[], object] | None = None  # for a cancel after the message has come

    def __init__(self) -> None:
        self.line: Line | None = locate_line(sys._getframe(1))
        self.made_at = next(_moments)
        self.wanted_at = self.made_at  # when the function last put the wait into a race

    def mark_read(self) -> None:
        """Remember that the function has seen the message, or will see it as soon as it comes."""
        self.is_read = True
        if self.on_read is not None:
            self.on_read()


class _Observed(asyncio.Future[Any]):
    """The methods through which the function can learn of a message."""

    reading: Reading
    is_hidden = False  # the function only has a task that passes the result on

    def __await__(self) -> Generator[Any, None, Any]:
        if self._look(sys._getframe(1)):
            self.reading.has_result = True
            self._announce()
        return super().__await__()

    def done(self) -> bool:
        is_done = super().done()
        if is_done:
            self._look(sys._getframe(1))
        return is_done

    def result(self) -> Any:
        if not self.reading.has_result:
            self.reading.has_result = self._look(sys._getframe(1))
        return super().result()

    def cancel(self, msg: Any = None) -> bool:
        if super().done() and not self.reading.is_read:
            caller = sys._getframe(1)
            # `if not stop.cancel():` learns of the message. A plain `loser.cancel()` gives the message up.
            if name_module(caller) not in RACES and not is_statement(caller):
                self._look(caller)
            if self.reading.on_cancel is not None:
                self.reading.on_cancel()
        return super().cancel(msg)

    def add_done_callback(self, fn: Callable[[Any], object], /, **context: Any) -> None:
        if not self.reading.is_read:
            caller = sys._getframe(1)
            if name_module(caller) in RACES:
                self._enter_race(fn)
            elif self._look(caller):
                self._announce()
        super().add_done_callback(fn, **context)

    def _look(self, caller: FrameType) -> bool:
        """Count the call as a read, unless it only serves the loop. Return whether it has counted."""
        if self.is_hidden or name_module(caller) in _OWN:
            return False
        self.reading.mark_read()
        return True

    def _enter_race(self, callback: object) -> None:
        if self.is_hidden:
            return
        self.reading.has_raced = True
        self.reading.wanted_at = next(_moments)
        self._announce()
        iterator = getattr(callback, "__self__", None)
        if hasattr(iterator, "__anext__"):
            self._watch_iterator(iterator)

    def _watch_iterator(self, iterator: object) -> None:
        """From Python 3.13 on, `async for` over `as_completed` yields a future without calling any of its methods."""
        try:
            iterator.__class__ = _make_watched(cast(Any, type(iterator)))
        except TypeError:  # a later Python may not allow this
            self.reading.mark_read()

    def _announce(self) -> None:
        """Let the worker know that the function now waits for this future."""
        raise NotImplementedError


class MessageFuture(_Observed, WorkflowFuture):
    """The future of `ctx.receive`, of a batch, of a request or of a decision."""

    def __init__(self, number: int, *, loop: asyncio.AbstractEventLoop) -> None:
        WorkflowFuture.__init__(self, number, loop=loop)
        self.reading = Reading()

    @property
    def is_open(self) -> bool:
        """True until the wait has ended or is cancelled. Unlike `done`, this doesn't count as a read."""
        return not asyncio.Future.done(self)

    def _announce(self) -> None:
        cast(Any, self.get_loop()).awaited_messages.append(self)


class MessageTask(_Observed, WorkflowTask):
    """A task that only returns a message. Reading the task reads the message."""

    def __init__(self, coroutine: Any, wait: MessageFuture | None, **arguments: Any) -> None:
        self.wait = wait  # None until an approval has asked its question
        self.reading = Reading() if wait is None else wait.reading
        WorkflowTask.__init__(self, coroutine, **arguments)

    @classmethod
    def stand_for(cls, helper: WorkflowTask, wait: MessageFuture) -> MessageTask:
        """Turn a running task that has lost a race, and awaits this wait, into one whose reads are noticed."""
        helper.__class__ = cls
        assert isinstance(helper, MessageTask)
        helper.wait = None
        helper.reading = reading = Reading()
        reading.line = wait.reading.line
        reading.labels = wait.reading.labels
        reading.messages = wait.reading.messages
        reading.branch = helper.branch.rpartition(".")[0]
        reading.has_raced = True
        return helper

    @property
    def has_returned(self) -> bool:
        """True if the task has ended with a result. Unlike `done`, this doesn't count as a read."""
        return asyncio.Future.done(self) and not self.cancelled() and self._exception is None

    @property
    def has_value(self) -> bool:
        """True if the task has returned something other than None. This doesn't count as a read."""
        return asyncio.Future.result(self) is not None

    def take_decision(self, wait: MessageFuture) -> None:
        """Stand for the wait that this task's approval has made."""
        self.reading.labels = wait.reading.labels
        self.reading.branch = self.branch.rpartition(".")[0]  # the task that has asked for the approval
        wait.reading = self.reading
        wait.is_hidden = True
        self.wait = wait
        if self.reading.has_raced or self.reading.is_read:
            self._announce()

    def _announce(self) -> None:
        if self.wait is not None:
            self.wait._announce()


def make_label(name: str, key: str | None) -> Label:
    """Return the label of a message or a wait. An approval that is asked again has a new key, but the same label."""
    if name == DECISION and key is not None:
        return name, key.partition("~")[0]
    return name, key


def list_ready(members: Iterable[object]) -> list[MessageFuture | MessageTask]:
    """Return the waits for messages among these members that have ended. This doesn't count as a read."""
    waits = (member for member in members if isinstance(member, MessageFuture | MessageTask))
    return [wait for wait in waits if asyncio.Future.done(wait)]


def mark_read(members: Iterable[object]) -> None:
    """Remember that the function gets these finished futures, or their results."""
    for member in members:
        if isinstance(member, _Observed) and not member.is_hidden:
            member.reading.mark_read()


@cache
def _make_watched(of_asyncio: Any) -> type:
    """Return a subclass of the iterator of `as_completed` that marks each future which it yields as read."""
    if of_asyncio.__module__ == __name__:
        return cast(type, of_asyncio)

    class Watched(of_asyncio):  # type: ignore[misc]
        async def __anext__(self) -> Any:
            member = await super().__anext__()
            mark_read([member])
            return member

    return Watched
