"""Counts the jobs whose end a system has stored. Some systems only do that a while after the function has returned."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import asyncpg

from tools.bench.peers.systems import System

_OF_LOOM = "SELECT count(*) FROM event_store.heads WHERE status = 'completed'"
QUERIES = {
    "postgres": _OF_LOOM,
    "loom": _OF_LOOM,
    "procrastinate": "SELECT count(*) FROM procrastinate_jobs WHERE status = 'succeeded'",
    "dbos": "SELECT count(*) FROM dbos.workflow_status WHERE status = 'SUCCESS'",
    "pgqueuer": "SELECT count(*) FROM pgqueuer_log WHERE status = 'successful'",
}
_OF_CELERY = b"""EVAL "return #redis.call('keys', 'celery-task-meta-*')" 0\r\n"""


@contextmanager
def counting_stored(name: str, system: System) -> Iterator[Callable[[], int]]:
    """Yield a function that counts. It keeps its connection, so that it takes little CPU time from the worker."""
    if system.database is None:
        port = int(system.client[-1].rpartition(":")[2])  # of the URL of Redis
        with socket.create_connection(("127.0.0.1", port)) as redis, redis.makefile("rb") as responses:

            def count_in_redis() -> int:
                redis.sendall(_OF_CELERY)
                return int(responses.readline().removeprefix(b":"))

            yield count_in_redis
        return
    with asyncio.Runner() as runner:
        connection = runner.run(asyncpg.connect(system.database))
        try:
            yield lambda: int(runner.run(connection.fetchval(QUERIES[name])))
        finally:
            runner.run(connection.close())
