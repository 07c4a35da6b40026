"""Messages that a wait has taken, but that the workflow function never reads. No replay depends on these findings.

A wait that has lost a race stays open, so it takes the next message. That message is *lost* if the workflow would
otherwise have got it, in a later wait or in its next run. If not, it is only *missed*, like one left in the inbox.
"""

from __future__ import annotations

import weakref
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Literal, NamedTuple

from loom.kernel.model.approvals import DECISION
from loom.worker.commands.commands import Command
from loom.worker.event_loop.abandoned_waits import is_in_the_way
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.event_loop.message_futures import Label, MessageFuture, Reading, make_label
from loom.worker.mistakes.findings import warn
from loom.worker.mistakes.own_code import make_location

FIX = "call `cancel()` on each wait that loses a race, or await that same wait again instead of a new one"


class Taken(NamedTuple):
    """A message that the log has for a wait."""

    id: str
    name: str
    key: str | None
    seq: int  # of its MESSAGE_CONSUMED
    is_request: bool


@dataclass(slots=True, eq=False)
class Unread:
    """The messages that one wait has taken. Only a batch has several."""

    messages: Sequence[Taken]
    reading: Reading
    labels: frozenset[Label]  # of the waits that could have got one of the messages
    future: weakref.ref[MessageFuture] | None = None


class UnreadMessages:
    """Warns of abandoned waits, and finds the messages that they have taken."""

    def __init__(self, loop: WorkflowLoop) -> None:
        self.lost: list[Unread] = []  # the run removes these when it reports them
        self.dropped: list[Unread] = []  # since the last review, the function has dropped their futures
        self._loop = loop
        self._unread: dict[Unread, None] = {}  # oldest first
        self._open: defaultdict[Label, list[weakref.ref[MessageFuture]]] = defaultdict(list)  # oldest first
        self._newest: dict[Label, int] = {}  # when the newest wait was made that the function has waited for
        self._unwanted: defaultdict[Label, dict[Unread, None]] = defaultdict(dict)  # dropped, but no wait has followed

    def watch(self, wait: Command, messages: Sequence[Taken]) -> None:
        """Remember the messages that this wait is about to get."""
        future = wait.future
        assert isinstance(future, MessageFuture)
        is_cancelled = future.cancelled()  # by code that was deployed after the message had come
        if future.reading.is_read and not is_cancelled:
            return
        labels = frozenset(label for each in messages for label in _list_labels(make_label(each.name, each.key)))
        unread = Unread(messages, future.reading, labels)
        self._unread[unread] = None
        if is_cancelled:
            self.dropped.append(unread)
        else:
            # Python may call this on any thread, so the next review does the rest.
            unread.future = weakref.ref(future, partial(_add_to, self.dropped, unread))
            future.reading.on_read = partial(self._forget, unread)

    def review(self, *, is_running: bool) -> None:
        """Judge what the function has done with the last event. The loop must be idle.

        `is_running`: the function hasn't ended and wasn't cancelled. Otherwise it drops its futures whatever it meant.
        """
        awaited, self._loop.awaited_messages = self._loop.awaited_messages, []
        suspects: list[Unread] = []
        for wait in awaited:
            self._warn_of_older(wait)
            for label in wait.reading.labels:
                self._newest[label] = max(wait.reading.made_at, self._newest.get(label, 0))
                suspects += self._unwanted.pop(label, ())
        while self.dropped:
            unread = self.dropped.pop(0)
            if is_running:
                suspects.append(unread)

        for unread in suspects:
            if unread not in self._unread:
                continue
            if self._is_wanted(unread):
                self._forget(unread)
                self.lost.append(unread)
            else:
                for label in unread.labels:
                    self._unwanted[label][unread] = None

    def end(self, how: Literal["returned", "continued", "stopped"]) -> list[Unread]:
        """Judge the remaining messages at the end of the run. Add some to `lost`, and return the missed ones."""
        missed = []
        for unread in list(self._unread):
            self._forget(unread)
            if how == "stopped":
                # A correct program may fail or be cancelled before it gets round to a message.
                is_lost = False
            elif how == "continued" and unread.messages[0].name != DECISION:
                # The next run would have inherited the message.
                is_lost = True
            else:
                # A program may keep a wait for later, and then return early on purpose. Such a wait never raced.
                is_lost = unread.reading.has_raced and self._is_wanted(unread)
            if is_lost:
                self.lost.append(unread)
            else:
                missed.append(unread)
        return missed

    def _is_wanted(self, unread: Unread) -> bool:
        """Return whether the function has waited for such a message again, in a wait that it made afterwards."""
        return any(self._newest.get(label, 0) > unread.reading.wanted_at for label in unread.labels)

    def _warn_of_older(self, wait: MessageFuture) -> None:
        for name, key in wait.reading.labels:
            for label in _list_labels((name, key)):
                older = self._locate_oldest(label)
                if older is None or older.reading.made_at >= wait.reading.made_at or older.is_unchecked:
                    continue
                if is_in_the_way(older, wait):
                    line = older.reading.line
                    what = "decision" if name == DECISION else f'message "{name}"'
                    text = f"this wait was abandoned but is still open, so the next {what} would be lost: {FIX}"
                    warn(text, make_location(*line) if line else self._loop.locate_branch(wait.reading.branch))
            self._open[name, key].append(weakref.ref(wait))

    def _locate_oldest(self, label: Label) -> MessageFuture | None:
        """Return the open wait that gets the next message, among those that the function has ever waited for."""
        waits = self._open.get(label)
        while waits:
            oldest = waits[0]()
            if oldest is not None and oldest.is_open:
                return oldest
            del waits[0]
        return None

    def _forget(self, unread: Unread) -> None:
        self._unread.pop(unread, None)
        unread.future = None
        unread.reading.on_read = None

    def close(self) -> None:
        """Drop all references to the workflow function."""
        for unread in list(self._unread):
            self._forget(unread)
        self._loop.awaited_messages.clear()


def _list_labels(label: Label) -> set[Label]:
    """Return the labels of the waits that take a message with this label."""
    return {label, (label[0], None)}


def _add_to(dropped: list[Unread], unread: Unread, _: object) -> None:
    dropped.append(unread)
