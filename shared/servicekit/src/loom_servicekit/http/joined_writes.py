"""Responses in as few packets as possible.

uvicorn writes the headers and the body of a response separately. Each write is a system call, and may wake the client.
"""

from __future__ import annotations

import asyncio
from typing import Any, cast

from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

HELD_BYTES = 16 << 10
"""More is written at once, so that the transport can pause a writer whose client is slow."""


class JoiningProtocol(HttpToolsProtocol):
    """uvicorn's HTTP, unchanged, on a `JoiningTransport`."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        self._joining = JoiningTransport(transport)
        super().connection_made(cast(asyncio.Transport, self._joining))

    def eof_received(self) -> None:
        self._joining.flush()  # the event loop closes the connection next, but the client may still read
        super().eof_received()


class JoiningTransport:
    """A transport that joins the small writes of one turn of the event loop."""

    def __init__(self, transport: asyncio.Transport) -> None:
        self._transport = transport
        self._loop = asyncio.get_running_loop()
        self._held = b""
        self.is_closing = transport.is_closing
        self.get_extra_info = transport.get_extra_info

    def write(self, data: bytes) -> None:
        if not self._held:
            self._loop.call_soon(self.flush)
        self._held += data
        if len(self._held) > HELD_BYTES:
            self.flush()

    def __getattr__(self, name: str) -> Any:
        """Flush before any other use of the transport, such as `close`."""
        self.flush()
        return getattr(self._transport, name)

    def flush(self) -> None:
        """Write the bytes that are held, unless the connection has ended."""
        data, self._held = self._held, b""
        if data and not self.is_closing():
            self._transport.write(data)
