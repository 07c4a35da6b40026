"""Lines about the progress of `loom migrate`, whose statements can take hours on a large database."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass

from loom.errors import StoreUnavailable
from loom_servicekit.database.tables import read_statements

EVERY_S = 10.0

_SQL = read_statements(__package__, "loom")


@dataclass(frozen=True, slots=True, kw_only=True)
class ProgressReporter:
    """Reports the work of the server's process `pid`, which it watches through further connections to `url`."""

    url: str
    pid: int
    report: Callable[[str], None]

    @asynccontextmanager
    async def show(self, work: str, *, at_once: bool) -> AsyncIterator[None]:
        """Report the work every EVERY_S until the block ends."""
        if at_once:
            self.report(work)
        repeating = asyncio.create_task(self._repeat(work))
        try:
            yield
        finally:
            repeating.cancel()
            await asyncio.wait([repeating])

    async def _repeat(self, work: str) -> None:
        began_at = time.monotonic()
        while True:
            await asyncio.sleep(EVERY_S)
            phase = await self._read_phase()
            self.report(f"still {work} after {time.monotonic() - began_at:.0f} s" + (f" ({phase})" if phase else ""))

    async def _read_phase(self) -> str | None:
        """Return how far the build of an index is. None for other work, or without a free connection."""
        from loom_servicekit.database.connecting import FAULTS, connect  # not at the top: see `migrate`

        try:
            connection = await connect(self.url, statement_cache_size=0)
            try:
                phase: str | None = await connection.fetchval(_SQL["read_phase"].text, self.pid)
                return phase
            finally:
                connection.terminate()
        except (StoreUnavailable, *FAULTS):
            return None
