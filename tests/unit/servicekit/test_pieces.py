"""Long responses are sent in pieces."""

from __future__ import annotations

import pytest

from loom_servicekit.http.long_responses import PIECE_BYTES, PiecewiseResponse


@pytest.mark.parametrize("length", [0, 1, PIECE_BYTES, PIECE_BYTES + 1, 5 * PIECE_BYTES])
async def test_a_long_response_is_sent_piece_by_piece(length: int) -> None:
    """The next piece is copied only when the client has taken the one before."""
    body = bytes(range(256)) * (length // 256 + 1)
    sent = []

    async def send(message):
        sent.append(message)

    await PiecewiseResponse(body[:length])({"type": "http"}, None, send)  # type: ignore[arg-type]

    start, *pieces = sent
    assert dict(start["headers"])[b"content-length"] == str(length).encode()
    assert b"".join(piece["body"] for piece in pieces) == body[:length]
    assert max(len(piece["body"]) for piece in pieces) <= PIECE_BYTES
    assert [piece["more_body"] for piece in pieces] == [True] * (len(pieces) - 1) + [False]
