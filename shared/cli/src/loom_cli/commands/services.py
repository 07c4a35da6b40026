"""Commands that run one service, check its health, and list the running services with their feature gates."""

from __future__ import annotations

import ipaddress
import os
from argparse import ArgumentParser, Namespace
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, TypeVar

from loom.kernel import calls as c
from loom.kernel.features import FEATURES, NODE_LIVE_MS
from loom.kernel.heads import Node
from loom.kernel.prose.times import show_instant
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session, declare_server
from loom_cli.frame.output import Output, TableBlock

if TYPE_CHECKING:
    from loom_servicekit.process.settings import ServiceSettings

PORTS = {"event-store": 7300, "supervisor": 7301, "timers": 7302, "retention": 7303}
"""Where each service listens unless LOOM_PORT names another port."""


# --- event-store, supervisor, timers, retention -----------------------------------------------------------------------


Settings = TypeVar("Settings", bound="ServiceSettings")


def _declare_service(parser: ArgumentParser) -> None:
    """Add no arguments: all settings come from environment variables."""


async def _event_store(args: Namespace, session: Session) -> Exit:
    from loom_event_store.__main__ import serve
    from loom_event_store.settings import EventStoreSettings

    return await _serve(session, EventStoreSettings, serve)


async def _supervisor(args: Namespace, session: Session) -> Exit:
    from loom_supervisor.__main__ import serve
    from loom_supervisor.settings import SupervisorSettings

    return await _serve(session, SupervisorSettings, serve)


async def _timers(args: Namespace, session: Session) -> Exit:
    from loom_timers.__main__ import serve
    from loom_timers.settings import TimersSettings

    return await _serve(session, TimersSettings, serve)


async def _retention(args: Namespace, session: Session) -> Exit:
    from loom_retention.__main__ import serve
    from loom_retention.settings import RetentionSettings

    return await _serve(session, RetentionSettings, serve)


async def _serve(session: Session, cls: type[Settings], serve: Callable[[Settings], Awaitable[None]]) -> Exit:
    from loom_servicekit.process.standalone import configure_process
    from loom_servicekit.settings import SettingsError

    try:
        await serve(configure_process(cls))
    except SettingsError as error:
        for fault in str(error).splitlines():
            session.output.note(fault)
        return Exit.USAGE
    return Exit.COMPLETED


# --- healthcheck ------------------------------------------------------------------------------------------------------


WAIT_S = 3.0


def _declare_healthcheck(parser: ArgumentParser) -> None:
    parser.add_argument("service", metavar="SERVICE", choices=PORTS, help=", ".join(PORTS))
    parser.add_argument("--live", action="store_true", help="only check that the process is alive")


async def _healthcheck(args: Namespace, session: Session) -> Exit:
    """Exit with 0 or 1, the only codes that a container's health check may use."""
    from loom.client.transport import Connections, NoResponse, Request

    url = f"{service_url(args.service, os.environ)}/healthz/{'live' if args.live else 'ready'}"
    try:
        async with Connections() as connections:
            response = await connections.send(Request(method="GET", url=url, timeout_s=WAIT_S))
    except (NoResponse, ValueError) as error:
        session.output.note(f"loom: no response from {url}: {error}")
        return Exit.FAILED
    session.output.note(response.body.decode(errors="replace"))
    return Exit.COMPLETED if response.status == 200 else Exit.FAILED


def service_url(service: str, environ: os._Environ[str] | dict[str, str]) -> str:
    """Return the URL of a service on this machine, by LOOM_HOST and LOOM_PORT. For 0.0.0.0 and ::, use loopback."""
    host = environ.get("LOOM_HOST", "").strip() or "127.0.0.1"
    port = environ.get("LOOM_PORT", "").strip() or PORTS[service]
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return f"http://{host}:{port}"
    if address.is_unspecified:
        address = ipaddress.ip_address("127.0.0.1" if address.version == 4 else "::1")
    return f"http://[{address}]:{port}" if address.version == 6 else f"http://{address}:{port}"


# --- features ---------------------------------------------------------------------------------------------------------


def _declare_features(parser: ArgumentParser) -> None:
    parser.add_argument("act", metavar="ACT", nargs="?", choices=("on", "off"), help="on or off; leave it out to list")
    parser.add_argument("name", metavar="NAME", nargs="?", help="feature gate to turn on or off")
    declare_server(parser)


async def _features(args: Namespace, session: Session) -> Exit:
    if (args.act is None) is not (args.name is None):
        command = session.output.commands.format("features", args.act or "on", "NAME")
        session.output.note(f"loom: name the feature gate: {command}")
        return Exit.USAGE
    async with session.connect(args.url) as server:
        if args.act is not None:
            call = c.SwitchFeature(name=args.name, on=args.act == "on")
            switched = await server.store.ask(call)
            session.output.value(switched, f"{args.name} is {args.act}")
            return Exit.COMPLETED
        _show_fleet(await server.store.ask(c.ReadStore()), session.output)
    return Exit.COMPLETED


def _show_fleet(info: c.StoreInfo, output: Output) -> None:
    """Print the feature gates, then the processes. Silent ones don't stop a gate from being turned on."""
    known = sorted({*FEATURES, *info.features, *(name for node in info.fleet for name in node.features)})
    features = tuple((name, "on" if name in info.features else "off") for name in known)
    now = max((node.seen_at for node in info.fleet), default=0)
    nodes = tuple(_row(node, now) for node in info.fleet)
    document = {"features": dict(features), "fleet": info.fleet}
    output.result(
        document,
        TableBlock(("feature gate", "is"), features),
        TableBlock(("instance", "role", "version", "supports", "last seen", ""), nodes, "Services"),
    )


def _row(node: Node, now: int) -> tuple[str, ...]:
    supported = ", ".join(node.features) or "none"
    silent = "" if node.seen_at > now - NODE_LIVE_MS else "silent"
    return node.instance, node.role, node.version, supported, show_instant(node.seen_at), silent


COMMANDS = (
    Command("event-store", "run only the event store", _declare_service, _event_store, service=None),
    Command("supervisor", "run only the supervisor", _declare_service, _supervisor, service=None),
    Command("timers", "run only timers", _declare_service, _timers, service=None),
    Command("retention", "run only retention", _declare_service, _retention, service=None),
    Command("healthcheck", "check whether a service on this machine is ready", _declare_healthcheck, _healthcheck),
)
FLEET = Command(
    "features", "list running services and feature gates, or turn a gate on or off", _declare_features, _features
)
