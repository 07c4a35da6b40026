"""A batch of messages that a workflow waits for. The whole batch leaves the inbox when it is full or due.

The batch's time counts from the arrival of its oldest message. So the inbox has all its state, and the log needs none.
"""

from __future__ import annotations

from collections.abc import Iterator

from loom.errors import IllegalTransition
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.pages import size_of_message
from loom.kernel.model.store_limits import Limits
from loom.worker.commands.commands import AwaitBatch, Command
from loom.worker.event_log import event_factory
from loom.worker.event_log.owned_log import PAGE, OwnedLog


class MessageBatch:
    """The unread messages of one open `ctx.receive_many`. The command's `wake_at` is when the batch is due."""

    def __init__(self, command: Command, request: AwaitBatch, log: OwnedLog, limits: Limits) -> None:
        self._command = command
        self._request = request
        self._log = log
        self._limits = limits
        self._forget()

    def _forget(self) -> None:
        self._sizes: dict[str, int] = {}  # by message id, oldest first
        self._after = 0
        self._command.wake_at = None

    async def look(self) -> None:
        """Remember the messages that have arrived since the last call, until the batch is full."""
        own, (name,) = self._log.credential, self._request.types
        while missing := self._request.most - len(self._sizes):
            call = c.ReadInbox(
                namespace=own.namespace,
                execution_id=own.execution_id,
                incarnation=own.incarnation,
                name=name,
                key=self._request.key,
                after=self._after,
                limit=min(missing, PAGE),
            )
            if not (page := (await self._log.ask(call)).items):
                return
            if not self._sizes:
                self._command.wake_at = Instant(page[0].sent_at + self._request.within_ms)
            self._sizes |= {message.message_id: size_of_message(message) for message in page}
            self._after = page[-1].inbox_seq

    def is_due(self, now: Instant) -> bool:
        """Return whether the batch is full, or its oldest message has waited long enough."""
        due_at = self._command.wake_at
        return due_at is not None and (due_at <= now or len(self._sizes) == self._request.most)

    async def take(self) -> None:
        """Consume the messages. The caller must end the command next, or a cancel could drop them."""
        try:
            for events in self._split():
                await self._log.append(*events)
        except IllegalTransition:  # another wait has taken one, or its sender has withdrawn it
            self._log.has_unchecked_work = True
        self._forget()

    def _split(self) -> Iterator[list[NewEvent]]:
        """Yield the events for each append, split by the size of the messages, whose payloads the store copies."""
        events: list[NewEvent] = []
        total = 0
        for message_id, size in self._sizes.items():
            if events and (len(events) == self._limits.append_events or total + size > self._limits.append_bytes):
                yield events
                events, total = [], 0
            events.append(event_factory.message_consumed(self._command, message_id))
            total += size
        yield events
