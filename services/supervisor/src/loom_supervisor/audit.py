"""The continuous audit: one replica at a time lets the event store compare heads with their logs, within a budget."""

from __future__ import annotations

import asyncio
import logging
from typing import get_args

from loom.kernel.calls import AuditLane, AuditNext
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.leadership import Leadership

log = logging.getLogger(__name__)

EVERY_MS = 5_000
EMPTY_MS = 12_000  # between the rounds while there is nothing to audit
REST_S = 600.0  # after a lane has circled once; an idle Loom would otherwise read the same rows all day
CALL_EVENTS = 500
"""The work of one call. The event store answers no other request while it computes, so more would delay workers."""


class ContinuousAudit:
    """A background that spends up to `events_per_s` on the lanes of the audit. The event store keeps their cursors.

    The lanes get equal shares of each round, and those that come later also get what the others have left.
    """

    def __init__(self, store: EventStore, leadership: Leadership, events_per_s: int) -> None:
        self._store = store
        self._leadership = leadership
        self._budget = events_per_s * EVERY_MS // 1000
        self._debt = 0  # a call can overspend, for example on large events
        self._rests_until: dict[AuditLane, float] = {}  # on the loop's clock
        # No execution waits for the audit, so the work that has gathered during a restart goes first.
        self._loop = Loop("continuous audit", self.step, every_ms=EVERY_MS, first_ms=EVERY_MS)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        """Return None: executions continue without the audit. `loom doctor` reports it if its rounds fail."""
        return None

    async def step(self) -> int | None:
        """Run one round if this replica has the leader lease. Return the time until the next, unless it is usual."""
        if not await self._leadership.acquire_or_renew():
            return None
        now = asyncio.get_running_loop().time()
        lanes = [lane for lane in get_args(AuditLane) if self._rests_until.get(lane, now) <= now]
        left = self._budget - self._debt
        for position, lane in enumerate(lanes):
            left -= await self._audit(lane, left // (len(lanes) - position))
        self._debt = max(0, -left)
        self._leadership.mark_run()
        return EMPTY_MS if left == self._budget else None

    async def _audit(self, lane: AuditLane, share: int) -> int:
        """Continue the lane until it has spent its share or reached its end. Return what it has spent."""
        spent, more = 0, True
        while more and spent < share:
            done = await self._store.ask(AuditNext(lane=lane, limit=min(CALL_EVENTS, share - spent)))
            for finding in done.findings:
                where = f"{finding.execution.namespace}/" if finding.execution and finding.row is None else ""
                log.warning("audit: %s%s has the finding %s: %s", where, finding.name, finding.code, finding.evidence)
            spent, more = spent + done.spent, done.more
        if not more and lane != "new":
            self._rests_until[lane] = asyncio.get_running_loop().time() + REST_S
        return spent
