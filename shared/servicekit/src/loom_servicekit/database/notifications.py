"""Notifications of Postgres, by which the processes of one database wake each other. Any of them may get lost."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence

import asyncpg

from loom.errors import StoreUnavailable
from loom_servicekit.background.loops import Loop
from loom_servicekit.database.connecting import FAULTS, connect
from loom_servicekit.database.guest import is_direct
from loom_servicekit.database.postgres import CALL_S, Database
from loom_servicekit.database.probes import POOL_GONE_MS
from loom_servicekit.database.tables import read_statements

PAYLOAD_BYTES = 7_999  # the limit of Postgres
PROBE_MS = 5_000

_SQL = read_statements(__package__, "loom")


async def notify(database: Database, channel: str, payloads: Sequence[str]) -> None:
    """Send the payloads in a transaction of their own. In a writer's, they would make all commits take turns."""
    await database.run(lambda connection: connection.execute(_SQL["notify"].text, channel, payloads))


class Listener:
    """A background that listens on a connection of its own, and replaces a lost one. It skips poolers.

    `on_gap` is called whenever it begins to listen, because it has missed what was sent before. Without
    `waits`, the start doesn't wait for the database, which may be down.
    """

    def __init__(
        self,
        url: str,
        settings: Mapping[str, str],
        channel: str,
        on_payload: Callable[[str], None],
        on_gap: Callable[[], None],
        *,
        waits: bool = True,
    ) -> None:
        self._waits = waits
        self._is_pooled = False
        self._url = url
        self._settings = dict(settings)
        self._channel = channel
        self._on_payload = on_payload
        self._on_gap = on_gap
        self._connection: asyncpg.Connection[asyncpg.Record] | None = None
        self._loop = Loop("notifications", self._step, every_ms=PROBE_MS, cap_ms=PROBE_MS, stop_ms=1_000)

    async def start(self) -> None:
        await self._loop.start()
        if self._waits:
            await self._loop.wait_for_rounds(1)

    async def stop(self) -> None:
        await self._loop.stop()
        self._disconnect()

    def why_unready(self) -> str | None:
        """Return None: polls and sweeps make up for notifications."""
        return None

    @property
    def is_listening(self) -> bool:
        return self._connection is not None and not self._connection.is_closed()

    async def _step(self) -> None:
        try:
            async with asyncio.timeout(CALL_S):
                if self._connection is None or self._connection.is_closed():
                    await self._listen()
                else:
                    await self._connection.execute(_SQL["probe"].text)  # a lost server may not close the connection
        except FAULTS as error:
            self._disconnect()
            raise StoreUnavailable(f"can't listen to the database ({type(error).__name__})") from None

    async def _listen(self) -> None:
        self._is_pooled = self._is_pooled or not await is_direct(self._url)
        if self._is_pooled:  # LISTEN would stay in a session that others get
            return
        self._connection = await connect(self._url, gone_ms=POOL_GONE_MS, server_settings=self._settings)
        self._connection.add_termination_listener(lambda _: self._loop.wake())
        await self._connection.add_listener(self._channel, lambda _, __, ___, payload: self._on_payload(str(payload)))
        self._on_gap()

    def _disconnect(self) -> None:
        if self._connection is not None:
            self._connection.terminate()
