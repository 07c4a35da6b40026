"""Request bodies: limits for the size of each and of all together."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom.errors import Busy, Invalid, LoomError, RequestTimeout, TooLarge, Unauthenticated
from loom_servicekit.http.headers import Headers, read_header
from loom_servicekit.http.memory_budget import MemoryBudget
from loom_servicekit.http.problems import problem_response

BODIES_BYTES = 16 << 20
SMALL_BYTES = 64 << 10
STRANGER_BYTES = 8 << 10  # of a request without a key: enough for the login form
SMALL_PART = 8  # an eighth of the room is for small bodies, so that they don't wait behind large ones
WAITING_PART = 8  # another eighth is for the bodies of open polls
PATIENCE_S = 1.0
ARRIVAL_S = 10.0
LINGER_BYTES = 64 << 20
LINGER_S = 2.0
BODY = "loom.body"  # the key of the whole body in the scope of a request
_COUNTED = "loom.counted"

Knows = Callable[[Scope], Awaitable[object]]
"""Returns something true if a request has a valid key in its headers."""


def may_wait(scope: Scope) -> bool:
    """Return whether there is room for the request to wait. If so, its body no longer takes room from others."""
    body: _Body = scope[_COUNTED]
    return body.set_aside()


def drop_body(scope: Scope) -> None:
    """Forget the body, so that the request needs no room while it waits. The caller must keep no copy."""
    body: _Body = scope[_COUNTED]
    body.free()
    scope[BODY], body.room, body.size = b"", body.waiting_room, 0


async def take_room(scope: Scope, size: int) -> None:
    """Count this many bytes of a response with the large bodies, until it is sent. Raises Busy if there is no room."""
    body: _Body = scope[_COUNTED]
    await body.response_room.take(size, patience_s=PATIENCE_S)
    body.response_size += size


def free_room(scope: Scope) -> None:
    """Stop counting the body of this request. The caller must limit its memory in another way."""
    body: _Body = scope[_COUNTED]
    body.free()


class BodyLimit:
    """Pure ASGI middleware that reads the whole body before the application gets the request.

    A body of more than `body_bytes` is `too-large`. All requests under way, until their responses are sent, share
    `bodies_bytes`. One that gets no room within `patience_s` is `busy`. One whose body takes longer than `arrival_s` is
    `request-timeout`, because it keeps the room for its whole body from the start.

    Requests without a valid key get no room, or they would take it from others. Their bodies may have STRANGER_BYTES,
    enough to log in. `knows` checks the key; without it, every request counts as valid.

    Below `signed_prefixes`, only the whole body shows who has sent it. These requests share another `bodies_bytes`, and
    keep room for the bytes that have arrived, so that announcing a body costs others nothing.
    """

    def __init__(
        self,
        app: ASGIApp,
        body_bytes: int,
        bodies_bytes: int = BODIES_BYTES,
        *,
        knows: Knows | None = None,
        signed_prefixes: tuple[str, ...] = (),
        patience_s: float = PATIENCE_S,
        arrival_s: float = ARRIVAL_S,
    ) -> None:
        self._app = app
        self._body_bytes = body_bytes
        self._signed = MemoryBudget(max(bodies_bytes, body_bytes))
        self._signed_prefixes = signed_prefixes
        self._small = MemoryBudget(bodies_bytes // SMALL_PART)
        self._waiting = MemoryBudget(bodies_bytes // WAITING_PART)
        self._large = MemoryBudget(bodies_bytes - bodies_bytes // SMALL_PART - bodies_bytes // WAITING_PART)
        self._knows = knows
        self._patience_s = patience_s
        self._arrival_s = arrival_s

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)
        body = scope[_COUNTED] = _Body(receive, self._waiting, self._large)
        try:
            size = self._read_length(scope["headers"])
            if scope["path"].startswith(self._signed_prefixes):
                body.room = self._signed
            else:
                await self._reserve(scope, body, size)
            scope[BODY] = await self._read(body)
            if size and scope[BODY] == b"":
                _settle_missing_body(scope)
            if scope[BODY] is not None:
                await self._app(scope, _replay(scope, receive), send)
        except LoomError as error:  # raised above: the application turns its own errors into responses
            body.free()
            await _refuse(error, scope, body, send)
        finally:
            body.free()
            if body.response_size:
                self._large.free(body.response_size)
            scope.pop(BODY, None)  # the server keeps the scope while the connection is idle
            del scope[_COUNTED]

    async def _reserve(self, scope: Scope, body: _Body, size: int) -> None:
        if size and self._knows is not None and not await self._knows(scope):
            size = _admit_stranger(size)
        room = self._small if size <= SMALL_BYTES else self._large
        if not room.take_if_free(size):
            await room.take(size, patience_s=self._patience_s)
        body.room, body.size = room, size

    def _read_length(self, headers: Headers) -> int:
        """Return the length of the body, or the maximum if the headers don't contain it.

        Reject a body with two lengths, because a proxy may have used the other one.
        """
        length = read_header(headers, b"content-length")
        if read_header(headers, b"transfer-encoding") is None:
            return self._check(int(length or 0))
        if length is not None:
            raise Invalid("the request has the headers Content-Length and Transfer-Encoding: send only one of them")
        return self._body_bytes

    async def _read(self, body: _Body) -> bytes | None:
        """Return the whole body, or None if the client disconnected."""
        data = bytearray()
        try:
            async with asyncio.timeout(self._arrival_s):
                while body.more:
                    message = await body.receive()
                    if message["type"] == "http.disconnect":
                        return None
                    data += message.get("body", b"")
                    body.more = message.get("more_body", False)
                    self._check(len(data))
                    if body.room is self._signed:
                        body.grow(len(data))
            return bytes(data)
        except TimeoutError:
            raise RequestTimeout(f"only {len(data)} bytes of the body arrived within {self._arrival_s:g} s") from None

    def _check(self, size: int) -> int:
        if size > self._body_bytes:
            raise TooLarge(f"the body has more than {self._body_bytes} bytes: send less at a time")
        return size


@dataclass(slots=True)
class _Body:
    """The body of a request. It occupies `size` bytes of `room`. `more`: a part of it is still to come."""

    receive: Receive
    waiting_room: MemoryBudget
    response_room: MemoryBudget
    response_size: int = 0
    room: MemoryBudget | None = None
    size: int = 0
    more: bool = True

    def grow(self, size: int) -> None:
        if self.room is not None and not self.room.take_if_free(size - self.size):
            raise Busy(f"requests of {self.room.used_bytes} bytes are under way: try again")
        self.size = size

    def set_aside(self) -> bool:
        if self.room is not None and self.room is not self.waiting_room and self.waiting_room.take_if_free(self.size):
            self.free()
            self.room = self.waiting_room
        return self.room is self.waiting_room

    def free(self) -> None:
        if self.room is not None:
            self.room.free(self.size)
            self.room = None


def _settle_missing_body(scope: Scope) -> None:
    """Free the room of a body that was announced and is empty. A relay may send even the GET of a stream in chunks.

    Raises Invalid if the server of an application that mounts Loom has skipped the body after the header Upgrade.
    """
    if scope["method"] != "GET" and read_header(scope["headers"], b"upgrade") is not None:
        raise Invalid("a request with the header Upgrade can't have a body: set your client to HTTP/1.1")
    drop_body(scope)


def _admit_stranger(size: int) -> int:
    """Return the room that a body without a valid key gets: none. Raises Unauthenticated if it would need some."""
    if size > STRANGER_BYTES:
        raise Unauthenticated("a request with a body needs a key: send `Authorization: Bearer KEY`")
    return 0


async def _refuse(error: LoomError, scope: Scope, body: _Body, send: Send) -> None:
    """Send the error, then read on for a while: a client whose body is cut off may never see the response."""
    answer = problem_response(error, scope["path"])
    headers = [*answer.raw_headers, (b"connection", b"close")]
    await send({"type": "http.response.start", "status": answer.status_code, "headers": headers})
    await send({"type": "http.response.body", "body": bytes(answer.body), "more_body": True})
    with contextlib.suppress(TimeoutError):
        await asyncio.wait_for(_drain(body), LINGER_S)
    await send({"type": "http.response.body", "body": b""})


def _replay(scope: Scope, receive: Receive) -> Receive:
    """Return a `receive` that has the whole body at first, and then what the other one has."""
    first: list[Message] = [{"type": "http.request", "more_body": False}]

    async def replay() -> Message:
        return {**first.pop(), "body": scope.get(BODY, b"")} if first else await receive()

    return replay


async def _drain(body: _Body) -> None:
    left = LINGER_BYTES
    while body.more and left > 0:
        message = await body.receive()
        left, body.more = left - len(message.get("body", b"")), message.get("more_body", False)
