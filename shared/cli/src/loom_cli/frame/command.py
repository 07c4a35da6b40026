"""Definition of a `loom` command, its connection to the server, and shared argument types."""

from __future__ import annotations

import logging
import os
from argparse import ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from loom.kernel.durations import FORMS, parse_duration
from loom.kernel.prose.commands import Commands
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


# --- the server -------------------------------------------------------------------------------------------------------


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


# --- arguments --------------------------------------------------------------------------------------------------------


def declare_server(parser: ArgumentParser, without_namespace: str = "default") -> None:
    """Add --url and --namespace. `without_namespace`: the help's words for the default."""
    url = os.environ.get("LOOM_URL", DEFAULT_URL)
    namespace = os.environ.get("LOOM_NAMESPACE", "default")
    parser.add_argument(
        "--url", type=server_url, default=url, help=f"URL of the server (default: LOOM_URL or {DEFAULT_URL})"
    )
    parser.add_argument(
        "-n", "--namespace", default=namespace, help=f"namespace (default: LOOM_NAMESPACE or {without_namespace})"
    )


def declare_execution(parser: ArgumentParser) -> None:
    """Add the execution's id, --url and --namespace."""
    parser.add_argument("execution", metavar="ID", help="execution ID")
    declare_server(parser)


def server_url(text: str) -> str:
    """Check an argument that is an http or https URL, with or without a port."""
    try:
        parts = urlsplit(text)
        named = parts.scheme in ("http", "https") and bool(parts.hostname) and parts.port != 0
    except ValueError:
        named = False
    if not named:
        raise ArgumentTypeError(f"{text!r} is not a valid server URL; use the form {DEFAULT_URL}")
    return text.rstrip("/")


def duration(text: str) -> int:
    """Read an argument such as `90s`, in milliseconds."""
    try:
        return read_duration(text)
    except ValueError as error:
        raise ArgumentTypeError(str(error)) from None


def read_duration(text: str) -> int:
    """Return the milliseconds of `500ms`, `90s`, `1.5h` or `2d`. A bare number means seconds.

    Raises ValueError for anything else.
    """
    ms = parse_duration(f"{text}s" if text.replace(".", "").isdigit() else text)
    if ms is None:
        raise ValueError(f"{text!r} is not a valid duration; use the form {FORMS}")
    return ms


def filled_text(text: str) -> str:
    """Refuse an empty argument. An unset shell variable must not mean the default."""
    if not text:
        raise ArgumentTypeError("the value is empty; check that your shell variable is set, or leave the option out")
    return text


def declare_log_level(parser: ArgumentParser) -> None:
    """Add --log-level."""
    parser.add_argument(
        "--log-level",
        type=str.lower,
        choices=("debug", "info", "warning", "error", "critical"),
        metavar="LEVEL",
        help="lowest level to log: debug, info, warning, error or critical (default: warning)",
    )


def start_logging(level: str | None) -> None:
    """Log to stderr, unless the user's code has configured logging. A `level` applies even then."""
    from loom_servicekit.observing.logs import log_settings, log_to_stderr

    log_to_stderr(log_settings(os.environ).log, logging.WARNING)
    if level is not None:
        logging.getLogger().setLevel(level.upper())
