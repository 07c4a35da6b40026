"""Small writes to a connection are joined, and none is lost or held for longer than a turn of the event loop."""

from __future__ import annotations

import asyncio

from fastapi import FastAPI
from uvicorn import Config
from uvicorn.server import ServerState

from loom_servicekit.http.joined_writes import HELD_BYTES, JoiningProtocol, JoiningTransport


class Socket(asyncio.Transport):
    """A transport that keeps each write, and rejects those after its end as uvloop does."""

    def __init__(self) -> None:
        super().__init__()
        self.packets: list[object] = []
        self.is_closed = False

    def write(self, data: object) -> None:
        assert not self.is_closed
        self.packets.append(data)

    def close(self) -> None:
        self.is_closed = True

    def is_closing(self) -> bool:
        return self.is_closed


async def test_writes_of_one_turn_are_one_packet() -> None:
    """Later ones, such as the lines of a stream, follow without waiting for more."""
    transport = JoiningTransport(socket := Socket())

    for parts in ([b"head", b"", b"body"], [b"line"]):
        for part in parts:
            transport.write(part)
        await asyncio.sleep(0)

    assert socket.packets == [b"headbody", b"line"]


async def test_last_response_is_sent_before_the_connection_closes() -> None:
    """The server closes it in the same turn."""
    transport = JoiningTransport(socket := Socket())

    transport.write(b"last")
    transport.close()

    assert (socket.packets, socket.is_closed) == ([b"last"], True)


async def test_last_response_is_sent_to_a_client_that_has_stopped_writing() -> None:
    """The event loop then closes the connection itself, without asking the joining transport."""
    protocol = JoiningProtocol(Config(FastAPI(), log_config=None, ws="none"), ServerState(), {})
    protocol.connection_made(socket := Socket())

    protocol.transport.write(b"last")
    protocol.eof_received()
    socket.close()

    assert socket.packets == [b"last"]


async def test_long_response_is_not_held() -> None:
    """The transport must see it, to pause the writer while the client is slow."""
    transport = JoiningTransport(socket := Socket())

    transport.write(b"head")
    transport.write(bytes(HELD_BYTES))

    assert socket.packets == [b"head" + bytes(HELD_BYTES)]


async def test_nothing_is_written_after_the_client_has_gone() -> None:
    """The connection may be lost between a write and the end of its turn."""
    transport = JoiningTransport(socket := Socket())
    transport.write(b"late")

    socket.close()
    transport.close()

    assert socket.packets == []
