"""Long responses, sent piece by piece."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.responses import Response
from starlette.types import Receive, Scope, Send

PIECE_BYTES = 64 << 10


class PiecewiseResponse(Response):
    """A response that is sent in pieces, each after the connection has taken the one before.

    If it were sent at once, the rest would be copied again each time that a slow client takes a part.
    """

    def __init__(self, body: bytes, status: int = 200, headers: Sequence[tuple[bytes, bytes]] = ()) -> None:
        self.body = body
        self.status_code = status
        self.raw_headers = [(b"content-length", b"%d" % len(body)), *headers]
        self.background = None

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await send({"type": "http.response.start", "status": self.status_code, "headers": self.raw_headers})
        if len(self.body) <= PIECE_BYTES:
            await send({"type": "http.response.body", "body": self.body, "more_body": False})
        else:
            await send_pieces(send, bytes(self.body))


async def send_pieces(send: Send, data: bytes, *, more: bool = False) -> None:
    """Send a part of a response's body. `more`: another part will follow."""
    for start in range(0, max(1, len(data)), PIECE_BYTES):
        end = start + PIECE_BYTES
        await send({"type": "http.response.body", "body": data[start:end], "more_body": more or end < len(data)})
