"""Requests over many connections at once, from a client so lean that the server is what limits them."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from loom.kernel.model.raw_json import encode
from loom.wire.batches import BATCH_PATH, BatchedCall, CallBatch
from loom.wire.codec import body_of, headers_of, url_of
from loom.wire.paths import BY_CALL

CONNECTIONS = 64


@dataclass
class Responses:
    """The bodies of all responses in the order of their requests, and the seconds that each of them took."""

    bodies: dict[int, bytes] = field(default_factory=dict)
    took: list[float] = field(default_factory=list)


class Failed(Exception):
    """A request wasn't successful. The message contains the response."""


class Connection(asyncio.Protocol):
    """One keep-alive connection, which sends the next request when it has the response to the one before."""

    def __init__(self, requests: Iterator[tuple[int, bytes]], responses: Responses) -> None:
        self._requests = requests
        self._responses = responses
        self._received = b""
        self.done = asyncio.get_running_loop().create_future()

    def connection_made(self, transport: Any) -> None:
        """Send the first request."""
        self._transport = transport
        self._send_next()

    def _send_next(self) -> None:
        self._number, request = next(self._requests, (-1, b""))
        if self._number < 0:
            self._transport.close()
        self._sent_at = time.perf_counter()
        self._transport.write(request)

    def data_received(self, data: bytes) -> None:
        """Collect the response. When it is complete, send the next request."""
        self._received += data
        head, end, body = self._received.partition(b"\r\n\r\n")
        if not end or not _is_complete(head, body):
            return
        if not head.startswith(b"HTTP/1.1 20"):
            self.done.set_exception(Failed(self._received.decode()))
            self._transport.close()
            return
        self._responses.took.append(time.perf_counter() - self._sent_at)
        self._responses.bodies[self._number] = body
        self._received = b""
        self._send_next()

    def connection_lost(self, error: Exception | None) -> None:
        """End, or fail if the server closed the connection."""
        if not self.done.done():
            self.done.set_exception(Failed(str(error))) if self._number >= 0 else self.done.set_result(None)


def _is_complete(head: bytes, body: bytes) -> bool:
    _, found, value = head.lower().partition(b"content-length: ")
    return len(body) >= int(value.split(b"\r\n")[0]) if found else body.endswith(b"0\r\n\r\n")


async def send_all(port: int, requests: Iterator[bytes], connections: int = CONNECTIONS) -> Responses:
    """Send the requests over so many connections. Each takes the next one when it is free."""
    responses, numbered = Responses(), enumerate(requests)
    loop = asyncio.get_running_loop()
    opened = [
        await loop.create_connection(lambda: Connection(numbered, responses), "127.0.0.1", port)
        for _ in range(connections)
    ]
    await asyncio.gather(*(connection.done for _, connection in opened))
    return responses


def encode_request(call: Any, key: str = "") -> bytes:
    """Return the bytes of the request for a call, with an API key if there is one."""
    path = BY_CALL[type(call)]
    return _encode(path.method, url_of(path, call), headers_of(path, call), body_of(path, call) or b"", key)


def encode_batch(calls: Iterable[Any], key: str) -> bytes:
    """Return the bytes of one request for several calls."""
    batch = CallBatch(calls=tuple(map(_encode_call, calls)))
    return _encode("POST", BATCH_PATH, {}, encode(batch).encode(), key)


def _encode_call(call: Any) -> BatchedCall:
    path = BY_CALL[type(call)]
    body = (body_of(path, call) or b"").decode()
    return BatchedCall(method=path.method, path=url_of(path, call), headers=headers_of(path, call), body=body)


def _encode(method: str, url: str, own: Mapping[str, str], body: bytes, key: str) -> bytes:
    headers = {
        "host": "127.0.0.1",
        **own,
        **({"authorization": f"Bearer {key}"} if key else {}),
        **({"content-type": "application/json", "content-length": str(len(body))} if body else {}),
    }
    lines = [f"{method} {url} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items())]
    return "\r\n".join([*lines, "", ""]).encode() + body
