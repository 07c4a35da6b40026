"""The servers of the demo: `loom dev` on a folder or a database, or a replicated stack with Postgres and Kafka."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import DURABLE, running_postgres
from tests.fixtures.replicas import NoReplica, Process

STACKS = ("sqlite", "postgres", "full")


@dataclass(frozen=True, slots=True)
class Server:
    """The event store at `url`, and a process of it that the demo kills. `remedy` explains why the audit continues."""

    url: str
    process: Process
    remedy: str


@dataclass(slots=True, kw_only=True)
class LoomDev(Process):
    """`loom dev`, as users start it."""

    words: list[str]

    def start(self) -> None:
        self.run(["-m", "loom_cli", "dev", *self.words], os.environ)


@contextmanager
def running_server(stack: str, folder: Path) -> Iterator[Server]:
    """Run a server of that kind with its logs in `folder`."""
    match stack:
        case "sqlite":
            with _running_dev(folder) as server:
                yield server
        case "postgres":
            with running_postgres(DURABLE) as postgres:
                database = asyncio.run(postgres.create_database())
                with _running_dev(folder, "--postgres", postgres.database_url(database)) as server:
                    yield server
        case _:
            with _running_services(folder) as server:
                yield server


@contextmanager
def _running_services(folder: Path) -> Iterator[Server]:
    """Import the stack late, because the other servers of the demo run without a client for Kafka."""
    from tests.fixtures.stack import NoStack, running_stack
    from tools.stack_keeper import REPLICAS, WATCHED

    try:
        with running_stack(replicas=REPLICAS, environ=WATCHED, folder=folder) as services:
            yield Server(services.url, services["event-store-1"], "the other replica responds until it has restarted")
    except NoStack as why:
        raise NoReplica(str(why)) from why


@contextmanager
def _running_dev(folder: Path, *words: str) -> Iterator[Server]:
    (port,) = keepable_ports(1)
    words = ("--data", str(folder / "data"), "--port", str(port), *words)
    process = LoomDev(name="loom dev", log=folder / "server.log", words=list(words))
    process.start()
    try:
        yield Server(f"http://127.0.0.1:{port}", process, "restarting it with the same data")
    finally:
        if process.runs:
            process.stop()
