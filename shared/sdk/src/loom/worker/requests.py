"""Requests: messages whose sender waits for the workflow's reply."""

from __future__ import annotations

import asyncio
import re
from typing import Any, Generic, TypeVar

from loom.client.values.failures import describe
from loom.errors import StepFailed
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.worker.commands.commands import Announce, Commands

R_co = TypeVar("R_co", covariant=True)

_FOR_PROGRAMMERS = re.compile(r"\A\d+ validation errors? for .*| \[type=.*|\n +For further information visit .*")


class Request(Generic[R_co]):
    """A message whose sender waits for a reply: `request = await ctx.request("add-item", type=Item)`.

    A request has the message's `id`, `name` and `payload`, and a `caller` like `ctx.caller`. Call `reply` or `reject`
    once, from any task, before the run ends.
    """

    def __init__(self, commands: Commands, id: str, name: str, payload: R_co, caller: str | None = None) -> None:
        self.id = id
        self.name = name
        self.payload = payload
        self.caller = caller
        self._commands = commands
        self._answer: asyncio.Future[None] | None = None

    def reply(self, value: Any = None) -> asyncio.Future[None]:
        """Return a value to the sender: `await request.reply(total)`. A repeated request gets the same reply."""
        packed = self._commands.converter.pack(value, f"the reply to {self.name}")
        kind = EventKind.EXECUTION_MESSAGE_REPLIED
        event = NewEvent(kind=kind, message_id=self.id, payload=packed.json, types=packed.types)
        return self._announce("reply", event, has_value=True)

    def reject(self, reason: str) -> asyncio.Future[None]:
        """Refuse the request: `await request.reject("sold out")`. The sender gets RequestRejected with this reason."""
        return self._announce("reject", build_rejection(self.id, str(reason)), has_value=False)

    def _announce(self, verb: str, event: NewEvent, *, has_value: bool) -> asyncio.Future[None]:
        """Raise AssertionError, which blocks the execution as other mistakes in its code do, for a second answer."""
        if self._answer is not None and not self._answer.cancelled():
            raise AssertionError(f"the request {self.name} has its answer already: reply or reject only once")
        compared = {"request": self.id}  # without the value, so that a deploy may change later replies
        self._answer = self._commands.ask(
            f"{verb} {self.name}", Announce(event, compared, has_value), compared=compared
        )
        return self._answer

    def __repr__(self) -> str:
        return f"<request {self.name} {self.id}>"


def build_rejection(message_id: str, reason: str) -> NewEvent:
    """Build the event that rejects a request. The reason is shortened, and isn't coded, as the messages of errors."""
    text = RawJson.of(_shorten(reason))
    return NewEvent(kind=EventKind.EXECUTION_MESSAGE_REJECTED, message_id=message_id, payload=text)


def explain_misfit(error: StepFailed) -> str:
    """Return why a value doesn't fit its type in one line, without pydantic's codes and links."""
    text = _FOR_PROGRAMMERS.sub("", error.message).strip()
    return _shorten(text.replace("\n  ", ": ").replace("\n", "; "))


def _shorten(text: str) -> str:
    return str(describe("", text)["message"])
