"""`loom healthcheck` checks whether a service on this machine is ready."""

from __future__ import annotations

import asyncio
from argparse import ArgumentParser, Namespace

from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session
from loom_cli.menu import PORTS
from loom_cli.probe import probe


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("service", metavar="SERVICE", choices=PORTS, help=", ".join(PORTS))
    parser.add_argument("--live", action="store_true", help="only check that the process is alive")


async def _healthcheck(args: Namespace, session: Session) -> Exit:
    code, reason = await asyncio.to_thread(probe, args.service, only_alive=args.live)
    session.output.say(reason)
    return code


DETAILS = """
Use the command as the health check of a container. The port is `LOOM_PORT`, or the service's default. The exit code is
0 or 1, and the reason is on stderr.
"""
COMMAND = Command("healthcheck", _declare, _healthcheck, details=DETAILS)
