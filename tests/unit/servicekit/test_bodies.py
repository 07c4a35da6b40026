from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest
from starlette.types import Message, Receive, Scope, Send

from loom_servicekit.http import bodies
from loom_servicekit.http.bodies import BODY, BodyLimit

LIMIT = 1000
CHUNK = b"x" * 300


class Echo:
    """An application that responds with the length of the body it got."""

    def __init__(self) -> None:
        self.called = 0

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Read the body, respond, and wait for the client to hang up."""
        self.called += 1
        message = await receive()
        assert not message["more_body"]
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": str(len(message["body"])).encode()})


class Sender:
    """A client that sends a body in chunks and records the response."""

    def __init__(self, chunks: int, announced: int | None = None, endless: bool = False) -> None:
        self.left = chunks
        self.endless = endless
        self.sent = 0
        self.received: list[Message] = []
        self.sent_when_answered = 0
        self.headers = [] if announced is None else [(b"content-length", str(announced).encode())]

    async def receive(self) -> Message:
        """Return the next chunk."""
        if self.left == 0:
            await asyncio.Event().wait()
        self.left -= 1
        self.sent += len(CHUNK)
        return {"type": "http.request", "body": CHUNK, "more_body": self.endless or self.left > 0}

    async def send(self, message: Message) -> None:
        """Receive one message from the server."""
        if not self.received:
            self.sent_when_answered = self.sent
        self.received.append(message)

    async def send_to(self, app: BodyLimit) -> int:
        """Send the request to the application and return the status."""
        scope = {"type": "http", "path": "/", "headers": self.headers}
        await app(scope, self.receive, self.send)
        return int(self.received[0]["status"])

    @property
    def answer(self) -> bytes:
        return b"".join(message.get("body", b"") for message in self.received)


async def test_a_body_within_the_limit_arrives_in_one_piece() -> None:
    """The application behind the middleware reads once."""
    echo, sender = Echo(), Sender(3)

    assert await sender.send_to(BodyLimit(echo, LIMIT)) == 200
    assert sender.answer == b"900"


async def test_a_body_over_the_limit_is_refused_before_it_is_complete() -> None:
    """The response is 413 as soon as the limit is passed, and no handler sees the request."""
    echo, sender = Echo(), Sender(10)

    assert await sender.send_to(BodyLimit(echo, LIMIT)) == 413
    assert (sender.sent_when_answered, echo.called) == (1200, 0)
    assert b'"code":"too-large"' in sender.answer


async def test_a_body_with_too_large_a_content_length_is_refused_unread() -> None:
    """The announced length is enough."""
    echo, sender = Echo(), Sender(1, announced=LIMIT + 1)

    assert await sender.send_to(BodyLimit(echo, LIMIT)) == 413
    assert (sender.sent_when_answered, echo.called) == (0, 0)


async def test_a_body_with_two_content_lengths_is_refused_unread() -> None:
    """A proxy in front may use the other one, and take the rest of the body for another client's request."""
    echo, sender = Echo(), Sender(1, announced=300)
    sender.headers.append((b"transfer-encoding", b"chunked"))

    assert await sender.send_to(BodyLimit(echo, LIMIT)) == 400
    assert (sender.sent_when_answered, echo.called) == (0, 0)


async def test_a_body_of_exactly_the_limit_is_accepted() -> None:
    """One byte more is too much."""
    assert await Sender(3).send_to(BodyLimit(Echo(), 900)) == 200
    assert await Sender(3).send_to(BodyLimit(Echo(), 899)) == 413


async def test_the_rest_of_a_refused_body_is_read_so_that_the_client_gets_the_response() -> None:
    """Closing a connection with unread bytes resets it, and the response is lost."""
    sender = Sender(10)

    await sender.send_to(BodyLimit(Echo(), LIMIT))

    assert sender.sent == 10 * len(CHUNK)
    assert sender.received[-1].get("more_body", False) is False


async def test_a_client_that_never_stops_sending_is_disconnected(monkeypatch: pytest.MonkeyPatch) -> None:
    """Only a limited part of a refused body is read."""
    monkeypatch.setattr(bodies, "LINGER_BYTES", 10_000)
    endless = Sender(-1, endless=True)

    assert await endless.send_to(BodyLimit(Echo(), LIMIT)) == 413
    assert endless.sent < 20_000


async def test_a_request_whose_client_hangs_up_halfway_is_dropped() -> None:
    """An incomplete body must not reach the application."""
    echo = Echo()
    parts: AsyncIterator[Message] = _of(
        {"type": "http.request", "body": b"{}", "more_body": True}, {"type": "http.disconnect"}
    )

    await BodyLimit(echo, LIMIT)({"type": "http", "path": "/", "headers": []}, parts.__anext__, Sender(0).send)

    assert echo.called == 0


async def _of(*messages: Message) -> AsyncIterator[Message]:
    for message in messages:
        yield message


# --- all bodies together ----------------------------------------------------------------------------------------------


class SlowApp:
    """An application that responds when `let_go` is set."""

    def __init__(self) -> None:
        self.running = 0
        self.arrived = asyncio.Semaphore(0)
        self.release = asyncio.Event()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Wait for `release`, then respond."""
        self.running += 1
        self.arrived.release()
        await self.release.wait()
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": b""})

    async def wait_for_requests(self, more: int) -> None:
        """Wait until this many more requests have arrived."""
        for _ in range(more):
            await self.arrived.acquire()


LARGE = 10 * bodies.SMALL_BYTES
ROOM = 3 * LARGE  # for two large bodies, and an eighth for small ones


async def test_a_body_without_free_memory_is_refused_as_busy() -> None:
    """The sum of all bodies is limited too: 64 appends at once must not use up the memory of the process."""
    slow = SlowApp()
    limit = BodyLimit(slow, LARGE, ROOM, patience_s=0)
    under_way = [asyncio.create_task(Sender(1, announced=LARGE).send_to(limit)) for _ in range(2)]
    await slow.wait_for_requests(2)

    late = Sender(1, announced=LARGE)
    assert await late.send_to(limit) == 503

    assert b'"code":"busy"' in late.answer
    assert late.sent_when_answered == 0
    assert dict(late.received[0]["headers"])[b"retry-after"] == b"1"
    slow.release.set()
    assert await asyncio.gather(*under_way) == [200, 200]
    assert await Sender(1, announced=LARGE).send_to(limit) == 200


async def test_a_body_waits_for_free_memory_in_order() -> None:
    """Short peaks cost time instead of refusals."""
    slow = SlowApp()
    limit = BodyLimit(slow, LARGE, ROOM, patience_s=60)
    senders = [asyncio.create_task(Sender(1, announced=LARGE).send_to(limit)) for _ in range(5)]
    await slow.wait_for_requests(2)
    assert slow.running == 2

    slow.release.set()

    assert await asyncio.gather(*senders) == [200] * 5


async def test_a_small_body_never_waits_for_large_ones() -> None:
    """Renewals and claims must work while large bodies wait for free memory."""
    slow = SlowApp()
    limit = BodyLimit(slow, LARGE, ROOM, patience_s=60)
    large = [asyncio.create_task(Sender(1, announced=LARGE).send_to(limit)) for _ in range(3)]
    await slow.wait_for_requests(2)

    small = asyncio.create_task(Sender(1, announced=len(CHUNK)).send_to(limit))
    await slow.wait_for_requests(1)

    slow.release.set()
    assert await asyncio.gather(*large, small) == [200] * 4


async def test_a_slow_upload_times_out_and_frees_its_memory() -> None:
    """Memory for the whole body is reserved from its first byte, so there is a time limit for its arrival."""
    limit = BodyLimit(Echo(), LARGE, LARGE, patience_s=60, arrival_s=0)
    dawdling = Sender(0, announced=LARGE)

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(bodies, "LINGER_S", 0)
        assert await dawdling.send_to(limit) == 408

    assert b'"code":"request-timeout"' in dawdling.answer
    assert await Sender(1, announced=LARGE).send_to(limit) == 200


async def test_a_body_of_unknown_length_reserves_the_maximum() -> None:
    """Otherwise a client could fill the memory by announcing no length."""
    slow = SlowApp()
    limit = BodyLimit(slow, LARGE, ROOM, patience_s=0)
    silent = [Sender(1) for _ in range(3)]
    for sender in silent:
        sender.headers = [(b"transfer-encoding", b"chunked")]
    under_way = [asyncio.create_task(sender.send_to(limit)) for sender in silent[:2]]
    await slow.wait_for_requests(2)

    assert await silent[2].send_to(limit) == 503

    slow.release.set()
    await asyncio.gather(*under_way)


async def test_a_body_larger_than_the_total_limit_is_handled_alone() -> None:
    """Raising the limit of a body needs no second setting, since no body is refused forever."""
    assert await Sender(1, announced=LARGE).send_to(BodyLimit(Echo(), LARGE, 1)) == 200


async def test_a_body_is_not_kept_after_its_response() -> None:
    """The server keeps the scope while the connection is idle. A body in it would use memory beyond the limit."""
    sender, scope = Sender(3), {"type": "http", "path": "/", "headers": []}

    await BodyLimit(Echo(), LIMIT)(scope, sender.receive, sender.send)

    assert BODY not in scope
