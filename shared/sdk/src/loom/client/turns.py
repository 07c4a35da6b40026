"""Turns for a client's calls, so that a burst of them doesn't time out behind each other."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import TypeVar

from loom.errors import StoreUnavailable
from loom.kernel.calls import Call
from loom.stores.event_store import EventStore

UNDER_WAY = 128  # enough to fill four batches; with more, each call only waits longer for its response

A = TypeVar("A")


@dataclass(slots=True)
class _Line:
    """The calls of one event loop."""

    turns: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(UNDER_WAY))
    calls: int = 0
    outage: StoreUnavailable | None = None
    """The error of the call that has ended last, if that got no response."""


class Turns:
    """Lets calls wait before their time limit begins. Any event loop may use it, but not for calls that stay open."""

    def __init__(self) -> None:
        self._lines: dict[asyncio.AbstractEventLoop, _Line] = {}

    async def ask(self, store: EventStore, call: Call[A]) -> A:
        """Make the call in its turn. Raises its errors, and StoreUnavailable if an outage has begun meanwhile."""
        loop = asyncio.get_running_loop()
        if loop not in self._lines:
            self._lines[loop] = _Line()
        line = self._lines[loop]
        line.calls += 1
        try:
            return await _ask_in_turn(line, store, call)
        finally:
            line.calls -= 1
            if not line.calls:
                del self._lines[loop]


async def _ask_in_turn(line: _Line, store: EventStore, call: Call[A]) -> A:
    earlier = line.outage
    async with line.turns:
        if line.outage is not None and line.outage is not earlier:
            # Otherwise each turn would wait out its own time limit, and the caller would wait for an hour.
            text = "the call wasn't sent, because Loom didn't respond to an earlier one: repeat it later"
            raise StoreUnavailable(text) from line.outage
        try:
            response = await store.ask(call)
        except StoreUnavailable as error:
            line.outage = error
            raise
        line.outage = None
        return response
