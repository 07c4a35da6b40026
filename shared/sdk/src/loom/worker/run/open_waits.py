"""The notice from which `loom why` reads what a workflow waits for while one of its steps runs."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Iterable
from itertools import islice

from loom.kernel import calls as c
from loom.kernel.model.open_waits import REF, write_notice
from loom.kernel.model.parks import Wait
from loom.worker.commands.commands import Command
from loom.worker.event_log.notices import ask_for_notice
from loom.worker.event_log.owned_log import OwnedLog

DELAY_S = 0.5  # after a change; so short steps cost no further call, and long ones at most two calls a second
WAITS_MAX = 100


class OpenWaits:
    """Keeps the notice of one run up to date."""

    def __init__(self, log: OwnedLog) -> None:
        self._log = log
        self._written: tuple[Wait, ...] = ()
        self._is_changed = False
        self._due_at: float | None = None

    def mark_changed(self) -> None:
        """Remember that a wait has begun or ended."""
        self._is_changed = True

    def put_off(self, seconds: float) -> None:
        """Delay the next notice by `seconds`, because the execution parks by then."""
        self._due_at = asyncio.get_running_loop().time() + seconds

    async def write_if_due(self, commands: Iterable[Command]) -> float:
        """Write the waits of these commands if the notice is due. Return the seconds until it is due, or infinity."""
        if not self._is_changed:
            return math.inf
        now = asyncio.get_running_loop().time()
        waits = tuple(islice((wait for command in commands for wait in command.waits), WAITS_MAX))
        self._due_at = self._due_at or now + DELAY_S
        if waits != self._written and now < self._due_at:
            return self._due_at - now
        if waits != self._written:
            await self._write(waits)
        self._written = waits
        self._is_changed = False
        self._due_at = None
        return math.inf

    async def _write(self, waits: tuple[Wait, ...]) -> None:
        own = self._log.credential
        data = write_notice(own.token, waits)
        await ask_for_notice(
            self._log,
            c.PutTranscript(namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF, data=data),
        )
