"""The response that carries a stream."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from random import randint

from starlette.responses import StreamingResponse
from starlette.types import Send

from loom_event_store.api.streams import HEARTBEAT_MS, MEDIA_TYPE
from loom_servicekit.http.headers import STREAM_HEADERS
from loom_servicekit.http.long_responses import PIECE_BYTES

RETRY_MS = (500, 2_500)  # a browser connects again after a time between these, so that not all come at once
STALL_S = 30.0  # a reader that takes nothing for this long is dropped, and its memory is free for others


class Stalled(Exception):
    """The reader has stopped reading."""


class Connection:
    """Collects the messages for one reader, and sends them as fast as the reader takes them."""

    def __init__(self, send: Send) -> None:
        self._send = send
        self._unsent = b"retry: %d\n\n" % randint(*RETRY_MS)
        self._clock = asyncio.get_running_loop().time
        self._sent_at = self._clock()

    async def add(self, text: bytes) -> None:
        """Add a message. It is sent at the latest with the next `flush`."""
        self._unsent += text
        if len(self._unsent) >= PIECE_BYTES:
            await self.flush()

    async def flush(self) -> None:
        """Send what has been added. If that is nothing, send a comment from time to time, for proxies."""
        is_quiet = self._clock() >= self._beat_at
        text, self._unsent = self._unsent or (b": still here\n\n" if is_quiet else b""), b""
        for start in range(0, len(text), PIECE_BYTES):
            await self._send_piece(text[start : start + PIECE_BYTES])

    async def wait_for(self, change: asyncio.Event, until: float) -> None:
        """Keep the connection alive until the change, at most until this time of the loop."""
        while not change.is_set() and self._clock() < until:
            with suppress(TimeoutError):
                async with asyncio.timeout_at(min(until, self._beat_at)):
                    await change.wait()
            await self.flush()

    @property
    def _beat_at(self) -> float:
        return self._sent_at + HEARTBEAT_MS / 1000

    async def _send_piece(self, piece: bytes) -> None:
        try:
            async with asyncio.timeout(STALL_S):
                await self._send({"type": "http.response.body", "body": piece, "more_body": True})
        except TimeoutError:
            raise Stalled from None
        self._sent_at = self._clock()


class StreamResponse(StreamingResponse):
    """A response whose messages come from `fill`. That is cancelled when the reader hangs up."""

    def __init__(self, fill: Callable[[Connection], Awaitable[None]]) -> None:
        super().__init__((), headers=STREAM_HEADERS, media_type=MEDIA_TYPE)
        self._fill = fill

    async def stream_response(self, send: Send) -> None:
        await send({"type": "http.response.start", "status": self.status_code, "headers": self.raw_headers})
        connection = Connection(send)
        with suppress(Stalled):  # the server closes the connection of a response that isn't complete
            await self._fill(connection)
            await connection.flush()
            await send({"type": "http.response.body", "body": b"", "more_body": False})
