"""A Postgres that behaves like a managed server: each round trip and each flush takes a few milliseconds."""

from __future__ import annotations

import asyncio
import socket
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from threading import Thread

from tests.fixtures.postgres import Postgres

ROUND_TRIP_MS, FLUSH_MS = 1.5, 3
CHUNK_BYTES = 1 << 20


@contextmanager
def at_distance(server: Postgres, database: str) -> Iterator[Postgres]:
    """Slow down the flushes of the database's new sessions, and yield the server behind a delaying proxy."""
    for setting in (f"commit_delay = {FLUSH_MS * 1000}", "commit_siblings = 0"):
        asyncio.run(server.execute(f'ALTER DATABASE "{database}" SET {setting}'))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        Thread(target=_accept, args=(listener, server.port), daemon=True).start()
        try:
            yield replace(server, url=server.url.replace(f":{server.port}", f":{listener.getsockname()[1]}"))
        finally:
            listener.shutdown(socket.SHUT_RDWR)


def _accept(listener: socket.socket, port: int) -> None:
    with suppress(OSError):  # the listener is shut down
        while True:
            Thread(target=_serve, args=(listener.accept()[0], port), daemon=True).start()


def _serve(client: socket.socket, port: int) -> None:
    """Threads copy the bytes, because an event loop rounds its delays to whole milliseconds."""
    with client, socket.create_connection(("127.0.0.1", port)) as server:
        responses = Thread(target=_copy, args=(server, client, 0), daemon=True)
        responses.start()
        _copy(client, server, ROUND_TRIP_MS)
        responses.join()


def _copy(source: socket.socket, target: socket.socket, delay_ms: float) -> None:
    buffer = memoryview(bytearray(CHUNK_BYTES))
    with suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
        while size := source.recv_into(buffer):
            if delay_ms:
                time.sleep(delay_ms / 1000)
            target.sendall(buffer[:size])
    with suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)
