"""Messages that a wait has taken, but that the workflow function never reads.

A wait that has lost a race stays open, so it takes the next message. Once the function has cancelled or dropped that
wait, the message is *free*, and goes to the next wait or run. The log records where it went, so no replay depends on
the findings here. While the function still has the loser, a new wait for the same messages blocks the execution.

A message that can't be passed on is *lost* if the workflow would otherwise have got it. If not, it is only *missed*,
like one left in the inbox.
"""

from __future__ import annotations

import asyncio
import weakref
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, Literal

from loom.kernel.model.approvals import DECISION
from loom.worker.commands.commands import AwaitBatch, AwaitMessage, Command
from loom.worker.event_loop.abandoned_waits import Race, is_in_the_way, locate_lost_helper, only_returns
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.event_loop.message_futures import Label, MessageFuture, MessageTask, Reading, Taken, make_label
from loom.worker.mistakes.findings import Mistake
from loom.worker.mistakes.own_code import make_location

FIX = "call `cancel()` on each wait that loses a race, or await that same wait again instead of a new one"

Ending = Literal["returned", "continued", "stopped"]


@dataclass(slots=True, eq=False)
class Unread:
    """The messages that one wait has taken. Only a batch has several."""

    messages: Sequence[Taken]
    reading: Reading
    labels: frozenset[Label]  # of the waits that could have got one of the messages
    can_pass_on: bool
    """False for a decision, which answers no other question, and if the function may have acted on the message."""
    is_overlooked: bool = False
    """A race has returned this wait beside another, and the function has only read the other."""
    race: Race | None = None
    future: weakref.ref[asyncio.Future[Any]] | None = None


class UnreadMessages:
    """Finds the messages that abandoned waits have taken, and the waits that get them instead."""

    def __init__(self, loop: WorkflowLoop, *, has_next_runs: bool) -> None:
        self.lost: list[Unread] = []  # the run removes these when it reports them
        self.inherited: list[str] = []  # the ids of the messages for the run that continues this one
        self.taken: dict[str, Taken] = {}  # by id: all that the log may pass on, whatever today's code does with them
        self._loop = loop
        self._has_next_runs = has_next_runs  # a message in the inbox may start another run when this one has ended
        self._has_blocked = False
        self._unread: dict[Unread, None] = {}  # oldest first
        self._dropped: list[Unread] = []  # since the last review, the function has dropped or cancelled their futures
        self._helpers: list[tuple[Unread, MessageTask]] = []  # lost tasks that get a message with this event
        self._free: dict[str, Unread] = {}  # by message id
        self._held: defaultdict[Label, dict[Unread, None]] = defaultdict(dict)  # by waits that have raced
        self._open: defaultdict[Label, list[weakref.ref[MessageFuture]]] = defaultdict(list)  # oldest first
        self._newest: dict[Label, int] = {}  # when the newest wait was made that the function has waited for
        self._unwanted: defaultdict[Label, dict[Unread, None]] = defaultdict(dict)  # dropped, but no wait has followed

    # Watch.

    def watch(self, wait: Command, messages: Sequence[Taken]) -> None:
        """Remember the messages that this wait is about to get."""
        future = wait.future
        assert isinstance(future, MessageFuture)
        future.reading.messages = messages
        if future.cancelled():  # by code that was deployed after the message had come
            self._dropped.append(self._add(future.reading, can_pass_on=True))
        elif future.reading.is_read:
            self._watch_helper(future)
        else:
            self._follow(self._add(future.reading, can_pass_on=True), future)

    def _watch_helper(self, wait: MessageFuture) -> None:
        """If a task awaits the message and has lost a race, the message is only read once that task's result is."""
        if (helper := locate_lost_helper(wait)) is None:
            return
        # A helper that does anything else may have stored the message, which would then be handled twice.
        can_pass_on = only_returns(helper)
        task = MessageTask.stand_for(helper, wait)
        unread = self._add(task.reading, can_pass_on=can_pass_on)
        self._follow(unread, task)
        self._helpers.append((unread, task))

    def _watch_ties(self, ready: Sequence[MessageFuture | MessageTask]) -> None:
        """Watch the waits that a race has returned together, because `done.pop()` only takes one of them."""
        for member in ready:
            # The function may only have asked `stop in done`. So nothing is passed on, and a bare signal isn't listed.
            if not member.reading.has_result and any(each.has_payload for each in member.reading.messages):
                member.reading.rivals = [each.reading for each in ready if each is not member]
                unread = self._add(member.reading, can_pass_on=False)
                unread.is_overlooked = True
                unread.future = weakref.ref(member, partial(_add_to, self._dropped, unread))

    def _add(self, reading: Reading, *, can_pass_on: bool) -> Unread:
        messages = reading.messages
        labels = frozenset(label for each in messages for label in _list_labels(make_label(each.name, each.key)))
        unread = Unread(messages, reading, labels, can_pass_on and messages[0].name != DECISION)
        self._unread[unread] = None
        self.taken.update((each.id, each) for each in messages)
        return unread

    def _follow(self, unread: Unread, future: MessageFuture | MessageTask) -> None:
        # Python may call this on any thread, so the next review does the rest.
        unread.future = weakref.ref(future, partial(_add_to, self._dropped, unread))
        unread.reading.on_read = partial(self._forget, unread)
        if not unread.can_pass_on:
            return
        unread.reading.on_cancel = partial(self._dropped.append, unread)
        if unread.reading.has_raced and not future.is_unchecked:
            unread.race = Race(future)
            for label in unread.labels:
                self._held[label][unread] = None

    # Judge.

    @property
    def needs_review(self) -> bool:
        return bool(self._loop.awaited_messages or self._loop.tied_messages or self._dropped or self._helpers)

    def review(self, *, is_running: bool) -> None:
        """Judge what the function has done with the last event. The loop must be idle.

        `is_running`: the function hasn't ended and wasn't cancelled. Otherwise it drops its futures whatever it meant.
        Raises Mistake if a loser is in the way of a new wait, so that the execution blocks before that wait begins.
        """
        if self._helpers:
            self._review_helpers()
        while self._loop.tied_messages:
            self._watch_ties(self._loop.tied_messages.pop())
        suspects = self._review_dropped() if self._dropped else []
        if not is_running:
            suspects = []

        awaited, self._loop.awaited_messages = self._loop.awaited_messages, []
        for wait in awaited:
            self._check_open_losers(wait)
            self._check_full_losers(wait)
            for label in wait.reading.labels:
                self._newest[label] = max(wait.reading.made_at, self._newest.get(label, 0))
                suspects += self._unwanted.pop(label, ())

        for unread in suspects:
            if unread not in self._unread:
                continue
            if _is_overlooked(unread) or self._is_wanted(unread):
                self._forget(unread)
                self.lost.append(unread)
            else:
                for label in unread.labels:
                    self._unwanted[label][unread] = None
        if self._has_blocked and self._loop.poison is not None and not self._loop.is_detached:
            raise self._loop.poison

    def _review_helpers(self) -> None:
        while self._helpers:
            unread, task = self._helpers.pop()
            if not task.has_returned:  # the helper is working on the message
                self._forget(unread)
            elif not unread.can_pass_on and not task.has_value:  # it has put the message somewhere else
                self._forget(unread)

    def _review_dropped(self) -> list[Unread]:
        """Free the messages that nobody can read any more. Return those among them that can't be passed on."""
        stuck = []
        while self._dropped:
            unread = self._dropped.pop(0)
            if unread not in self._unread:
                continue
            if unread.can_pass_on:
                self._release(unread)
                self._free.update((each.id, unread) for each in unread.messages)
            elif unread.is_overlooked and not _is_overlooked(unread):
                self._forget(unread)
            else:
                stuck.append(unread)
        return stuck

    def _check_open_losers(self, wait: MessageFuture) -> None:
        for name, key in wait.reading.labels:
            for label in _list_labels((name, key)):
                older = self._locate_oldest(label)
                if older is None or older.reading.made_at >= wait.reading.made_at or older.is_unchecked:
                    continue
                if is_in_the_way(older, wait):
                    what = "decision" if name == DECISION else f'message "{name}"'
                    problem = f"this wait was abandoned but is still open, so it would take the next {what}"
                    self._report(older.reading, f"{problem}: {FIX}")
            self._open[name, key].append(weakref.ref(wait))

    def _check_full_losers(self, wait: MessageFuture) -> None:
        """Report a loser that has the message for this wait, which would wait in vain or get a later one first."""
        for label in wait.reading.labels:
            for unread in self._held.get(label, ()):
                if unread.race is not None and unread.race.is_left_for(wait):
                    problem = f'this wait was abandoned, and has taken a message "{label[0]}" that nothing has read'
                    self._report(unread.reading, f"{problem}: {FIX}")

    def _report(self, reading: Reading, text: str) -> None:
        if self._loop.findings is not None:
            line = reading.line
            location = make_location(*line) if line else self._loop.locate_branch(reading.branch)
            self._has_blocked |= self._loop.findings.report(Mistake(text), location)

    # Pass on.

    def locate_free(self, waits: Iterable[Command]) -> tuple[Command, list[str]] | None:
        """Return the first of these waits for the oldest free message that any takes, with the ids of its messages."""
        if not self._free:
            return None
        receivers = [(wait, wait.request) for wait in waits if isinstance(wait.request, AwaitMessage) and wait.open]
        free = sorted((self.taken[id] for id in self._free), key=lambda each: each.seq)
        for oldest in free:
            for wait, request in receivers:
                if _takes(request, oldest):
                    most = request.most if isinstance(request, AwaitBatch) else 1
                    return wait, [each.id for each in free if _takes(request, each)][:most]
        return None

    def pass_on(self, message_id: str) -> Taken | None:
        """Take a message from its wait, because the log gives it to another. None if the function has awaited it."""
        holder = self._free.pop(message_id, None) or self._locate_holder(message_id)
        if holder is not None:
            holder.messages = [each for each in holder.messages if each.id != message_id]
            if not holder.messages:
                self._forget(holder)
            problem = "this wait was cancelled, so another wait has got its message, which would now be handled twice"
            holder.reading.on_read = partial(self._report, holder.reading, f"{problem}: read it before you cancel it")
        return self.taken.pop(message_id, None)

    def _locate_holder(self, message_id: str) -> Unread | None:
        """In a replay, the garbage collector may not have dropped the wait yet."""
        return next((unread for unread in self._unread if any(each.id == message_id for each in unread.messages)), None)

    # End.

    def end(self, how: Ending) -> list[Unread]:
        """Judge the remaining messages at the end of the run. Add some to `lost`, and return the missed ones."""
        missed = []
        for unread in list(self._unread):
            self._forget(unread)
            if unread.is_overlooked and not _is_overlooked(unread):
                continue
            if how == "continued" and unread.can_pass_on:
                self.inherited += (each.id for each in unread.messages)
            elif self._is_lost_at_end(unread, how):
                self.lost.append(unread)
            else:
                missed.append(unread)
        return missed

    def _is_lost_at_end(self, unread: Unread, how: Ending) -> bool:
        if how == "stopped":
            # A correct program may fail or be cancelled before it gets round to a message.
            return False
        if unread.is_overlooked:
            return True
        has_next_run = how == "continued" or self._has_next_runs
        if has_next_run and unread.messages[0].name != DECISION:
            # The next run would have got the message from the inbox.
            return True
        # A program may keep a wait for later, and then return early on purpose. Such a wait never raced.
        return unread.reading.has_raced and self._is_wanted(unread)

    def _is_wanted(self, unread: Unread) -> bool:
        """Return whether the function has waited for such a message again, in a wait that it made afterwards."""
        return any(self._newest.get(label, 0) > unread.reading.wanted_at for label in unread.labels)

    def _locate_oldest(self, label: Label) -> MessageFuture | None:
        """Return the open wait that gets the next message, among those that the function has ever waited for."""
        waits = self._open.get(label)
        while waits:
            oldest = waits[0]()
            if oldest is not None and oldest.is_open:
                return oldest
            del waits[0]
        return None

    def _release(self, unread: Unread) -> None:
        if unread.race is not None:
            unread.race = None
            for label in unread.labels:
                del self._held[label][unread]

    def _forget(self, unread: Unread) -> None:
        self._unread.pop(unread, None)
        self._release(unread)
        for message in unread.messages:
            if self._free.get(message.id) is unread:
                del self._free[message.id]
        unread.future = None
        unread.reading.on_read = None
        unread.reading.on_cancel = None

    def close(self) -> None:
        """Drop all references to the workflow function."""
        for unread in list(self._unread):
            self._forget(unread)
        self.taken.clear()
        self._helpers.clear()
        self._loop.awaited_messages.clear()
        self._loop.tied_messages.clear()


def _is_overlooked(unread: Unread) -> bool:
    """Return whether the function has read the result of a rival, but not this one."""
    reading = unread.reading
    return unread.is_overlooked and not reading.has_result and any(rival.has_result for rival in reading.rivals)


def _takes(wait: AwaitMessage, message: Taken) -> bool:
    return message.name in wait.types and wait.key in (None, message.key)


def _list_labels(label: Label) -> set[Label]:
    """Return the labels of the waits that take a message with this label."""
    return {label, (label[0], None)}


def _add_to(dropped: list[Unread], unread: Unread, _: object) -> None:
    dropped.append(unread)
