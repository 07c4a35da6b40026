"""Audits during a storm and at its end. Crashes separate no head from its log, so each finding is a fault."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from loom.client.audit import audit_pages
from loom.client.event_store import HttpEventStore
from loom.errors import Contended
from loom_cli.commands.audit import format_finding
from tools.drills.waiting import is_set_within

EVERY_S = 5.0
FULL_EVERY = 4  # passes; the others only read new events
LAST_ATTEMPTS = 10


class Audits:
    """Audits the whole store again and again, beside the supervisor's own audit, and collects all findings."""

    def __init__(self, url: str) -> None:
        self._url = url
        self._findings: set[str] = set()
        self._passes = 0
        self._at_end: int | None = None  # how many executions the last audit has read

    async def run(self, over: asyncio.Event) -> None:
        """Audit until `over` is set. A pass that meets an outage is given up."""
        while not await is_set_within(over, EVERY_S):
            with suppress(Contended):
                await self._audit(full=self._passes % FULL_EVERY == FULL_EVERY - 1)
                self._passes += 1

    async def finish(self) -> None:
        """Read all logs once more."""
        for _ in range(LAST_ATTEMPTS):
            with suppress(Contended):
                self._at_end = await self._audit(full=True)
                return
            await asyncio.sleep(1)

    async def _audit(self, *, full: bool) -> int:
        executions = 0
        async with HttpEventStore(self._url) as store:
            async for page in audit_pages(store, None, full=full):
                self._findings.update(map(format_finding, page.findings))
                executions += page.executions
        return executions

    @property
    def holds(self) -> bool:
        """Did audits run during the storm and at its end, without a finding?"""
        return bool(self._passes and self._at_end) and not self._findings

    def __str__(self) -> str:
        last = "none at the end" if self._at_end is None else f"a full one of {self._at_end} executions at the end"
        found = "".join(f"\n    {line}" for line in sorted(self._findings)[:5])
        return f"{self._passes} during it, {last}: {len(self._findings)} findings{found}"
