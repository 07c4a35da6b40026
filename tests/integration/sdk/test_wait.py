"""`loom.wait`: a client without an event loop of its own."""

import asyncio
import signal
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

import loom
from loom.client.http.pool import Connections
from loom.client.http.transport import Request
from loom.errors import LoopRunning
from tests.fixtures import forking

FORKING = """
import gc, os, sys
import aiohttp, loom
from loom.client.http import pool

url, mode = sys.argv[1:]
if mode == "closing":
    pool._Connector.__del__ = aiohttp.TCPConnector.__del__
connections = pool.Connections()

def send():
    loom.wait(connections.send(pool.Request(method="GET", url=url, timeout_s=3)))

send()
if not (child := os.fork()):
    send()
    del connections
    gc.collect()
    os._exit(0)
assert os.waitpid(child, 0)[1] == 0
send()
"""


class Answering(BaseHTTPRequestHandler):
    """Answers every GET and keeps the connection open."""

    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *args: Any) -> None:
        """Log nothing."""


@pytest.fixture
def url() -> Iterator[str]:
    """Run a server in a thread."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Answering) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_address[1]}"
        server.shutdown()


def test_wait_keeps_connections_for_the_next_call_of_any_thread(url: str) -> None:
    """With `asyncio.run`, each call has another event loop."""
    connections = Connections()
    request = Request(method="GET", url=url, timeout_s=10)

    with ThreadPoolExecutor(4) as threads:
        statuses = [loom.wait(connections.send(request)).status]
        statuses += threads.map(lambda _: loom.wait(connections.send(request)).status, range(8))
    loom.wait(connections.close())

    assert statuses == [200] * 9


def test_a_client_works_in_one_event_loop_after_another(url: str) -> None:
    """Each loop gets connections of its own. Those of a closed loop can't be used any more."""
    connections = Connections()

    async def send(*, last: bool = False) -> int:
        response = await connections.send(Request(method="GET", url=url, timeout_s=10))
        if last:
            await connections.close()
        return response.status

    assert asyncio.run(send(last=True)) == asyncio.run(send(last=True)) == 200


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize(("mode", "code"), [("sharing", 0), ("closing", 1)])
def test_parent_and_forked_process_both_go_on(url: str, mode: str, code: int) -> None:
    """Web servers load an application before they fork. `closing` is the control: the parent's next call has no answer,
    because the child has closed its connection.
    """
    result = forking.run([sys.executable, "-c", FORKING, url, mode], capture_output=True, text=True, timeout=60)

    assert result.returncode == code, result.stderr
    assert ("no response within 3 s" in result.stderr) == bool(code)


def test_wait_raises_the_errors_of_the_call() -> None:
    """A timeout is one of them."""

    async def time_out() -> None:
        async with asyncio.timeout(0):
            await asyncio.Event().wait()

    with pytest.raises(TimeoutError):
        loom.wait(time_out())


@pytest.fixture
def _interrupts() -> Iterator[None]:
    """Let SIGINT raise KeyboardInterrupt. A shell ignores the signal in programs that it runs in the background."""
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, before)


@pytest.mark.usefixtures("_interrupts")
def test_keyboard_interrupt_cancels_the_call() -> None:
    """Otherwise it would go on in its thread."""
    cancelled, main = threading.Event(), threading.get_ident()

    def is_main_thread_waiting() -> bool:
        code = sys._current_frames()[main].f_code
        return (code.co_name, code.co_filename) == ("wait", threading.__file__)

    async def interrupt() -> None:
        while not is_main_thread_waiting():  # noqa: ASYNC110 - nothing else shows it
            await asyncio.sleep(0)
        signal.pthread_kill(main, signal.SIGINT)
        try:
            await asyncio.Event().wait()
        finally:
            cancelled.set()

    with pytest.raises(KeyboardInterrupt):
        loom.wait(interrupt())

    assert cancelled.wait(10)


async def test_wait_in_async_code_asks_for_await() -> None:
    """It would block the loop. The coroutine is closed, so Python doesn't warn about it, too."""

    async def call() -> None: ...

    with pytest.raises(LoopRunning, match="use `await`"):
        loom.wait(call())


def test_wait_refuses_async_iterators() -> None:
    """`client.list()` is one. The error tells how to read it."""
    with pytest.raises(TypeError, match="async_generator: read an async iterator in an async function"):
        loom.wait(loom.Client("http://127.0.0.1:9").list())  # type: ignore[arg-type]
