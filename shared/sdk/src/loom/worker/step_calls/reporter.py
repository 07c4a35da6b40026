"""Reports of a running step on their way to the store, from where readers get them at once."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import Any

from loom.client.values.plain import encode_plain
from loom.errors import LoomError, OwnershipLost
from loom.kernel.model.raw_json import RawJson, encode

logger = logging.getLogger("loom.worker.reporter")

Send = Callable[[str, int, RawJson], Awaitable[None]]
"""Stores values of a step, given its id, the position of the first value, and a JSON array."""


class Reporter:
    """Sends the values that one attempt reports. Values that come during a request go with the next request.

    Without `send`, as outside Loom, the values are dropped. `add` may be called in any thread, the other methods on the
    worker's loop.
    """

    def __init__(self, step: str = "", send: Send | None = None) -> None:
        self.used = False
        self._step = step
        self._send = send
        self._loop = None if send is None else asyncio.get_running_loop()
        self._waiting: list[RawJson] = []
        self._sent = 0  # values that the store has, or gets with the request under way
        self._sending: asyncio.Task[None] | None = None
        self._is_finished = False

    def add(self, value: Any, *, replace: bool) -> None:
        """Report a value after the others, or in place of them."""
        self.add_encoded(encode_plain(value), replace)

    def add_encoded(self, text: RawJson, replace: bool) -> None:
        """Report a value that is JSON already."""
        if self._loop is not None:
            self._loop.call_soon_threadsafe(self._add, text, replace)

    def _add(self, text: RawJson, replace: bool) -> None:
        if self._is_finished:  # a thread has outlived its attempt
            return
        self.used = True
        if replace:
            self._sent, self._waiting = 0, []
        self._waiting.append(text)
        if self._sending is None or self._sending.done():
            self._sending = asyncio.get_running_loop().create_task(self._send_all(), name=f"report {self._step}")

    async def _send_all(self) -> None:
        assert self._send is not None
        while self._waiting:
            values, self._waiting = self._waiting, []
            start, self._sent = self._sent, self._sent + len(values)
            try:
                await self._send(self._step, start, encode(values))
            except OwnershipLost:
                return  # the run learns it from the log
            except LoomError as error:
                logger.warning("the reports of step %s are incomplete: %s", self._step, error)
                return

    async def finish(self) -> None:
        """Drop what is not sent yet, and wait for the request under way. Afterwards no late report can arrive."""
        self._waiting, self._is_finished = [], True
        if self._sending is not None:
            await self._sending
