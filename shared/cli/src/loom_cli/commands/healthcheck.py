"""`loom healthcheck` checks whether a service on this machine is ready."""

from __future__ import annotations

import ipaddress
import os
from argparse import ArgumentParser, Namespace

from loom_cli.commands.services import PORTS
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session

WAIT_S = 3.0


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("service", metavar="SERVICE", choices=PORTS, help=", ".join(PORTS))
    parser.add_argument("--live", action="store_true", help="only check that the process is alive")


async def _healthcheck(args: Namespace, session: Session) -> Exit:
    """Exit with 0 or 1, the only codes that a container's health check may use."""
    from loom.client.http.pool import Connections
    from loom.client.http.transport import NoResponse, Request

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


DETAILS = """
Use the command as the health check of a container. The port is `LOOM_PORT`, or the service's default. The exit code is
0 or 1, and the reason is on stderr.
"""
COMMAND = Command("healthcheck", _declare, _healthcheck, details=DETAILS)
