"""A request that offers an upgrade reaches the application once and whole, however the network splits it."""

import asyncio
import re
from unittest.mock import Mock

import pytest
from uvicorn import Config
from uvicorn.server import ServerState

from loom_servicekit.http.protocol import HttpProtocol
from tests.fixtures.mutants.rewriting import rewrite

HEAD = b"POST /a?b HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
SIZED = HEAD + b"Content-Length: 3\r\n\r\ntea"
CHUNKED = HEAD + b"Transfer-Encoding: chunked\r\n\r\n1\r\nt\r\n2\r\nea\r\n0\r\n\r\n"


async def feed(*packets):
    """Return the bodies that the application gets, and the statuses that the client gets."""
    bodies, written, state = [], [], ServerState()

    async def app(scope, receive, send):
        bodies.append((await receive()).get("body"))
        await send({"type": "http.response.start", "status": 204})
        await send({"type": "http.response.body"})

    protocol = HttpProtocol(Config(app, log_config=None, ws="none"), state, {})
    protocol.connection_made(Mock(write=written.append, get_extra_info=lambda *_: None, is_closing=lambda: False))
    for packet in packets:
        protocol.data_received(packet)
    while state.tasks:
        await asyncio.wait(state.tasks)
    protocol.connection_lost(None)
    return bodies, [int(each) for each in re.findall(rb"HTTP/1.1 (\d+)", b"".join(written))]


async def test_bodies_survive_a_split_at_every_byte():
    """The second request follows on the same connection."""
    sent = SIZED + CHUNKED
    for cut in range(len(sent)):
        assert await feed(sent[:cut], sent[cut:]) == ([b"tea"] * 2, [204] * 2)


@pytest.mark.parametrize(
    ("sent", "bodies", "statuses"),
    [
        (HEAD + b"\r\n" + SIZED, [b"", b"tea"], [204, 204]),
        (SIZED.replace(b"h2c", b"websocket\r\nUPGRADE: h2c"), [b"tea"], [204]),
        (SIZED.replace(b"h2c", b"h2c\r\nExpect: 100-continue"), [b"tea"], [100, 204]),
        (SIZED.replace(b"HTTP2-Settings", b"close") + SIZED, [b"tea"], [204]),
        (SIZED.replace(b"1.1", b"1.0") + SIZED, [b"tea"], [204]),
        (HEAD + b"Content-Length: %d\r\n\r\n%s" % (len(SIZED), SIZED), [SIZED], [204]),
        (HEAD.replace(b"POST", b"CONNECT") + b"\r\n", [b""], [204]),
        (SIZED.replace(b"h2c", b"h2c\r\nTransfer-Encoding: chunked"), [], [400]),
    ],
    ids=["empty", "two offers", "expect", "close", "HTTP/1.0", "a request as body", "CONNECT", "two lengths"],
)
async def test_the_rest_of_a_request_keeps_its_meaning(sent, bodies, statuses):
    """Nothing after the last request of a connection is served."""
    assert await feed(sent) == (bodies, statuses)


async def test_mutant_that_only_ignores_the_offer_loses_the_body():
    """The parser has skipped the body."""
    with rewrite(HttpProtocol, "_should_upgrade", 'name == b"upgrade"', "False"):
        assert await feed(SIZED) == ([b""], [204])
