"""The hosts of a URL, tried one by one. The driver has one timeout for all, so a silent host would hide the others."""

from __future__ import annotations

import asyncio
from time import monotonic
from typing import Any

import asyncpg

from loom_servicekit.database.addresses import SILENT_S, Addresses
from loom_servicekit.database.urls import Target

_PRIMARY = ("read-write", "primary")
_NOT_NOW = (OSError, asyncpg.CannotConnectNowError)  # TimeoutError is an OSError


class Hosts:
    """The order of one URL's hosts. A search for the primary begins where the last one has ended."""

    def __init__(self) -> None:
        self._first = 0
        self._addresses = Addresses()

    async def open(self, target: Target, /, **options: Any) -> asyncpg.Connection[asyncpg.Record]:
        """Connect to the first host that fits. Each has the whole `timeout`. Raises the errors of the driver."""
        role = target.session_attrs
        if len(target.hosts) == 1:
            return await self._addresses.connect(target, target.hosts[0], **options)
        # For other roles, several hosts may fit, and the URL's order is the user's choice.
        first = self._first if role in _PRIMARY else 0
        if role != "prefer-standby":
            return await self._search(target, first, options)
        try:
            return await self._search(target, first, {**options, "target_session_attrs": "standby"})
        except (*_NOT_NOW, asyncpg.TargetServerAttributeNotMatched):
            return await self._search(target, first, options)

    async def _search(self, target: Target, first: int, options: dict[str, Any]) -> asyncpg.Connection[asyncpg.Record]:
        failure: Exception | None = None
        for step in range(len(target.hosts)):
            number = (first + step) % len(target.hosts)
            began_at = monotonic()
            try:
                connection = await self._addresses.connect(target, target.hosts[number], **options)
            except _NOT_NOW as error:
                failure = error
            except asyncpg.TargetServerAttributeNotMatched as error:
                failure = failure or error  # a host that can't be reached may be the wanted one, so its error counts
            except asyncio.CancelledError:
                # A call may have less time than `connect_timeout`. Each call would then end at the same silent host.
                if monotonic() - began_at >= SILENT_S:
                    self._first = number + 1
                raise
            else:
                self._first = number
                return connection
        assert failure is not None
        raise failure
