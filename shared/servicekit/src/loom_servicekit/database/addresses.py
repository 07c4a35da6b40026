"""The addresses of a host name, tried one by one. With one timeout for all, a silent address would hide the others."""

from __future__ import annotations

import asyncio
import ipaddress
import socket
import ssl
from time import monotonic
from typing import Any

import asyncpg

from loom_servicekit.database.urls import read_host_name

SILENT_S = 2.0  # an address or a host counts as silent if a caller gives up on it after this time


class Addresses:
    """The addresses of one URL's hosts. Those that have failed are tried last, so that they don't delay each login."""

    def __init__(self) -> None:
        self._failed_at: dict[str, float] = {}

    async def connect(self, dsn: str, /, **options: Any) -> asyncpg.Connection[asyncpg.Record]:
        """Connect to the one host of `dsn`. Each address has the whole `timeout`. Raises the errors of the driver."""
        async with asyncio.timeout(options["timeout"]):
            addresses = await _look_up(read_host_name(dsn))
        connection: asyncpg.Connection[asyncpg.Record]
        if not addresses:
            connection = await asyncpg.connect(dsn, **options)
            return connection
        failures: list[OSError] = []
        for address in sorted(addresses, key=lambda address: self._failed_at.get(address, 0)):
            began_at, loop = monotonic(), _LoopToAddress(address)
            try:
                connection = await asyncpg.connect(dsn, **options | {"loop": loop})
            except OSError as error:
                if not _is_of_network(error):
                    raise
                self._failed_at[address] = monotonic()
                failures.append(error)
            except asyncio.CancelledError:
                # A call may have less time than `connect_timeout`. Each call would then end at the same address.
                if monotonic() - began_at >= SILENT_S:
                    self._failed_at[address] = monotonic()
                raise
            else:
                self._failed_at.pop(address, None)
                return connection
        # A machine without IPv6 fails at once for such an address, which isn't the cause of the outage.
        raise next((error for error in failures if isinstance(error, TimeoutError)), failures[-1])


def _is_of_network(error: OSError) -> bool:
    """Return whether another address could help. It can't with a missing file, or a server that TLS has refused."""
    if isinstance(error, ssl.SSLError | FileNotFoundError):
        return False
    return isinstance(error, TimeoutError) or error.errno is not None


async def _look_up(name: str | None) -> list[str]:
    """Return the addresses of a host name. Return none for a socket or an address, which the driver takes as it is."""
    if name is None or _is_address(name):
        return []
    found = await asyncio.get_running_loop().getaddrinfo(name, None, type=socket.SOCK_STREAM)
    return list(dict.fromkeys(str(place[0]) for *_, place in found))


def _is_address(name: str) -> bool:
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True


class _LoopToAddress:
    """The running loop, but its connections go to one address.

    The driver has no `hostaddr`, and it still needs the name: for the certificate, SNI and the password file.
    """

    def __init__(self, address: str) -> None:
        self._loop = asyncio.get_running_loop()
        self._address = address

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loop, name)

    def create_connection(self, factory: Any, host: str, port: int, **options: Any) -> Any:
        if options.get("ssl"):
            options["server_hostname"] = host
        return self._loop.create_connection(factory, self._address, port, **options)
