"""The definition of a `loom` command, and its connection to the server."""

from __future__ import annotations

import os
from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, replace

from loom.kernel.text.commands import Commands
from loom.stores.event_store import EventStore
from loom.stores.timer_store import TimerRows
from loom_cli.exits import DEFAULT_PORT
from loom_cli.frame.output import Output

DEFAULT_URL = f"http://127.0.0.1:{DEFAULT_PORT}"


@dataclass(frozen=True, slots=True)
class Command:
    """A subcommand of `loom`. `run` returns the exit code.

    `run` is called before the event loop runs. If it is a plain function, it can do there what a loop would disturb.
    `service`: the service name of its spans. None if the command configures tracing itself.
    """

    name: str
    summary: str
    declare: Callable[[ArgumentParser], None]
    run: Callable[[Namespace, Session], Awaitable[int]]
    service: str | None = "client"


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    """The context of a command: `output` to print to, and `connect` to reach a server."""

    output: Output
    connect: Connect


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """Clients of the services behind one URL."""

    store: EventStore
    timers: TimerRows


Connect = Callable[[str], AbstractAsyncContextManager[Server]]
"""Opens a connection to the server at a URL, and closes it afterwards."""


@asynccontextmanager
async def connect(url: str) -> AsyncIterator[Server]:
    """Connect to the event store at `url` and to its timers service."""
    from loom.client.event_store import HttpEventStore
    from loom.client.timers import HttpTimerStore

    async with HttpEventStore(url) as store, HttpTimerStore(timers_url(url, os.environ)) as timers:
        yield Server(store=store, timers=timers)


def timers_url(url: str, environ: Mapping[str, str]) -> str:
    """Return the URL of timers: LOOM_TIMERS_URL, or the event store's, where `loom dev` serves timers too."""
    return environ.get("LOOM_TIMERS_URL") or url


def point_at(commands: Commands, url: str | None, namespace: str | None = None) -> Commands:
    """Return the commands for this server and namespace. None means that of the environment.

    They name both, unless all shells have the same default: a variable may be set for one command, or in one terminal.
    """
    usual_url, usual_namespace = os.environ.get("LOOM_URL", DEFAULT_URL), os.environ.get("LOOM_NAMESPACE", "default")
    url, namespace = url or usual_url, namespace or usual_namespace
    is_implied = url == usual_url.rstrip("/") and (url == DEFAULT_URL or "@" in url)  # a password stays out of logs
    return replace(
        commands,
        url=None if is_implied else url,
        namespace=None if namespace == usual_namespace == "default" else namespace,
    )
