"""TCP's probes, by which each end of a connection to Postgres notices that the other host has vanished.

A slow or frozen process passes them, because its kernel responds. The server also looks for a closed connection
during a statement. So a statement that Loom has given up ends, and releases its snapshot. A cancel request would do
that, too, but it also ends the wait for a standby, which makes an unreplicated commit visible.
"""

from __future__ import annotations

import socket
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

import asyncpg

from loom_servicekit.database.tables import read_statements

POOL_GONE_MS = 30_000
COMMAND_GONE_MS = 300_000  # a command may have hours of work to lose
EVERY_S = 10
WATCH_EVERY_MS = 1_000

_SQL = read_statements(__package__, "loom")
_OPTIONS = {
    "tcp_keepalives_idle": getattr(socket, "TCP_KEEPIDLE", None) or getattr(socket, "TCP_KEEPALIVE", None),  # of macOS
    "tcp_keepalives_interval": getattr(socket, "TCP_KEEPINTVL", None),
    "tcp_keepalives_count": getattr(socket, "TCP_KEEPCNT", None),
    "tcp_user_timeout": getattr(socket, "TCP_USER_TIMEOUT", None),
}
"""The socket's option for each setting of Postgres. None if this system lacks it."""


async def start_probes(connection: asyncpg.Connection[asyncpg.Record], gone_ms: int, *, is_of_url: bool) -> None:
    """Let both ends give the connection up after `gone_ms` of silence, unless the session has times of its own.

    `is_of_url`: the operator has chosen `gone_ms`, too, so it applies beside those times.
    """
    wanted = {
        "tcp_keepalives_idle": EVERY_S,
        "tcp_keepalives_interval": EVERY_S,
        "tcp_keepalives_count": max(1, min(gone_ms // 1000 // EVERY_S - 1, 100)),  # Linux refuses over 127
        "tcp_user_timeout": gone_ms,
    }
    _set_options(connection, wanted)
    if await connection.fetchval(_SQL["read_pid"].text) != connection.get_server_pid():
        # A pooler has named a process of its own. It would pass a setting on to the application's sessions.
        return
    with suppress(asyncpg.InsufficientPrivilegeError):  # an administrator may have revoked set_config
        chosen = ["tcp_user_timeout"] if is_of_url else []
        rows = await connection.fetch(_SQL["start_probes"].text, chosen, list(wanted), list(wanted.values()))
        _set_options(connection, {row["name"]: int(row["value"]) for row in rows})
        with suppress(asyncpg.InvalidParameterValueError):  # a server on Windows can't do this
            await connection.execute(_SQL["watch_client"].text, WATCH_EVERY_MS)


def _set_options(connection: Any, settings: Mapping[str, int]) -> None:
    """Set what this socket supports. The driver has no public way to it."""
    own = connection._transport.get_extra_info("socket")
    with suppress(OSError):
        own.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for name, value in settings.items():
        if (option := _OPTIONS[name]) is not None:
            with suppress(OSError):
                own.setsockopt(socket.IPPROTO_TCP, option, value)
