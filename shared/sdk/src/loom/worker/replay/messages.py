"""The way of a message from its event to the wait of the workflow function."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import Any

from loom.client.values.converter import Converter
from loom.errors import NonDeterminism, StepFailed
from loom.ids import Sequence
from loom.kernel.model import payloads as p
from loom.kernel.model.events import Event
from loom.worker.commands.commands import AwaitBatch, AwaitDecision, AwaitMessage, AwaitRequest, Command
from loom.worker.event_loop.message_futures import Taken
from loom.worker.received import make_received
from loom.worker.replay import message_batches
from loom.worker.replay.receivers import Receiver
from loom.worker.replay.unread_messages import UnreadMessages

Decode = Callable[[Any, Event, Receiver], Any]

STILL_OPEN = object()
"""The result of a message that doesn't end its wait."""


class Messages:
    """Turns consumed messages into the results of their waits, and remembers those that need more from the run."""

    def __init__(self, unread: UnreadMessages) -> None:
        self.misfits: dict[Sequence, StepFailed] = {}  # by MESSAGE_CONSUMED: messages that didn't fit their type
        self.unfit_requests: dict[Sequence, str] = {}  # by MESSAGE_CONSUMED: the ids of the requests among them
        self.open_requests: dict[str, str] = {}  # by message id: the names of received requests without a reply
        self.batches: message_batches.Taken = {}
        self.unread = unread
        self._in_batches: dict[Command, list[Taken]] = {}  # in the order of the payloads in `batches`

    def take(self, wait: Command, event: Event, payload: p.MessageConsumed, decode: Decode) -> Any:
        """Return the result for the wait, or STILL_OPEN. Raises NonDeterminism if the wait is for other messages."""
        request = wait.request
        assert isinstance(request, AwaitMessage)
        name = payload["name"]
        if name not in request.types:
            expected = f"{wait.label} for {' or '.join(request.types)}"
            raise NonDeterminism(f"the message {name}", expected, f"event {event.seq}")
        receiver = Receiver(wait.id, f"the message {name}", request.types[name], StepFailed, name)
        is_request = isinstance(request, AwaitRequest)
        taken = Taken(payload["message_id"], name, payload["key"], event, is_request, payload["payload"] is not None)

        if isinstance(request, AwaitDecision):
            value = decode(payload["payload"]["value"], event, receiver._replace(subject="the decision"))
            if isinstance(value, StepFailed):
                return value  # no other decision can come, so the approval asks again
            self.unread.watch(wait, [taken])
            return value, payload["payload"]["by"]

        if isinstance(request, AwaitBatch):
            items = self.batches.setdefault(wait, [])
            items.append(decode(payload["payload"], event, receiver._replace(id=f"{wait.id}.{len(items)}")))
            self._in_batches.setdefault(wait, []).append(taken)
            if isinstance(items[-1], StepFailed):
                self.misfits[event.seq] = items[-1]
            return STILL_OPEN

        message = decode(payload["payload"], event, receiver)
        if isinstance(message, StepFailed):
            self.misfits[event.seq] = message
            if taken.is_request:
                self.unfit_requests[event.seq] = taken.id
            return STILL_OPEN
        self.unread.watch(wait, [taken])
        if isinstance(request, AwaitRequest):
            self.open_requests[taken.id] = name
            return request.make_result(taken.id, name, message, payload.get("caller"))
        if request.returns_name:
            return make_received(name, message, payload.get("caller"))
        return message

    def pass_on(self, event: Event, passed: p.StepCompleted, converter: Converter) -> tuple[Event, p.MessageConsumed]:
        """Return the MESSAGE_CONSUMED of the message that `event` passes on, with its payload for the new wait.

        Raises NonDeterminism if the function has awaited that message.
        """
        taken = self.unread.pass_on(passed["message_id"])
        if taken is None:
            expected = f"the unread message {passed['message_id']} for a later wait"
            raise NonDeterminism(expected, "an earlier wait that reads it", f"event {event.seq}")
        self.open_requests.pop(taken.id, None)
        return taken.event, converter.parse(taken.event.payload) | {"wait": passed["command"], "at": passed["at"]}

    def take_misfit(self) -> tuple[Sequence, StepFailed] | None:
        """Return the sequence and error of a message that didn't fit its type, or None if all are set aside."""
        return self.misfits.popitem() if self.misfits else None

    def end_batch(self, wait: Command, event: Event, set_aside: Collection[int]) -> list[Any]:
        """Return the result for a batch. Raises NonDeterminism if one of its messages no longer fits its type."""
        batch = message_batches.build_result(wait, self.batches.pop(wait, []), set_aside, f"event {event.seq}")
        taken = [each for position, each in enumerate(self._in_batches.pop(wait, ())) if position not in set_aside]
        if taken:
            self.unread.watch(wait, taken)
        return batch

    def close(self) -> None:
        """Drop all references to the workflow function."""
        self.batches.clear()
        self._in_batches.clear()
        self.unread.close()
