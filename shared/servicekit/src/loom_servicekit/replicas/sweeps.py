"""Sweeps: periodic scans of the store for work whose hints are late or lost. They are the guarantee (I38)."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from math import ceil, inf
from typing import Literal

from loom import metrics, tracing
from loom.errors import Contended, ExecutionGone, NotFound, NotParked
from loom.kernel.calls import Due, ListDue
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.leadership import Leadership

log = logging.getLogger(__name__)

EVERY_MS = 5_000
PAGE = 500
AT_ONCE = 16
HINT_MS = 2_000  # more recent work may still be done by the handler of its hint
SPARE_ROUNDS = 1.5  # of a leader lease that are left at its renewal; with less, a late round would lose the lease
HURRY = 5  # times as many rounds while hints are stuck

SweepHandler = Callable[[Due], Awaitable[bool]]
"""Does the work that was found. Returns True if that changed something. A refusal means that it was already done."""


class Sweep:
    """A background that scans one listing every `every_ms`, in one replica, and handles AT_ONCE items at a time.

    While hints are stuck in the outbox, the sweep *hurries*: it runs more often, and without `grace_ms`.
    Otherwise a silent bus would add a whole round to each sleep and each child of a workflow.
    """

    def __init__(
        self,
        store: EventStore,
        leadership: Leadership,
        kind: Literal["overdue", "satisfied", "cancels", "deadlines", "closes"],
        handler: SweepHandler,
        *,
        grace_ms: int = 0,
        every_ms: int = EVERY_MS,
    ) -> None:
        self._store = store
        self._leadership = leadership
        self._kind = kind
        self._handler = handler
        self._grace_ms = grace_ms
        self._every_ms = every_ms
        self._is_hurried = False
        self._renews_at = -inf  # on the loop's clock
        self._loop = Loop(f"sweep of {kind}", self.step, every_ms=every_ms)
        self.found = 0
        self.unannounced = 0  # how many of these had a hint that was late or lost

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        return self._loop.why_unready()

    async def step(self) -> int | None:
        """Handle all items that are due. If some fail, the others are handled first, then the first error is raised.

        Return the milliseconds until the next round if the sweep hurries.
        """
        grace_ms = 0 if self._is_hurried else self._grace_ms
        self._is_hurried = False
        failures: list[Exception] = []
        cursor, more, before = None, True, self.unannounced
        while more and await self._keep_lead(is_first_page=cursor is None):
            page = await self._store.ask(ListDue(kind=self._kind, grace_ms=grace_ms, cursor=cursor, limit=PAGE))
            self._is_hurried = page.outbox_age_ms >= HINT_MS
            failures += await self._handle_all(page.items)
            cursor, more = page.cursor, page.cursor is not None
            self._leadership.mark_run()
        if self.unannounced > before:
            log.info(
                "sweep of %s: handled %d items whose notification was late or lost",
                self._kind,
                self.unannounced - before,
            )
        if failures:
            self._leadership.forget()
            raise failures[0]
        return ceil(self._every_ms / HURRY) if self._is_hurried else None

    async def _keep_lead(self, *, is_first_page: bool) -> bool:
        """Return whether this replica leads. A short round only renews a lease that may not last until the next."""
        now = asyncio.get_running_loop().time()
        if is_first_page and self._leadership.is_leader and now < self._renews_at:
            return True
        self._renews_at = now + (self._leadership.ttl_ms - SPARE_ROUNDS * self._every_ms) / 1000
        return await self._leadership.acquire_or_renew()

    async def _handle_all(self, findings: Sequence[Due]) -> list[Exception]:
        failures: list[Exception] = []
        for first in range(0, len(findings), AT_ONCE):
            some = findings[first : first + AT_ONCE]
            failures += [failure for failure in await asyncio.gather(*map(self._try, some)) if failure]
        return failures

    async def _try(self, finding: Due) -> Exception | None:
        try:
            with tracing.sweep(finding.execution, self._kind):
                acted = await self._handler(finding)
        except (NotParked, ExecutionGone, NotFound):
            return None
        except Contended as error:
            return error
        except Exception as error:
            log.warning("sweep of %s: %r failed: %r", self._kind, finding, error)
            return error
        if acted:
            self.found += 1
        if acted and self._is_unannounced(finding):
            self.unannounced += 1
            metrics.SWEEPER_FOUND.add(what=self._kind)
        return None

    def _is_unannounced(self, finding: Due) -> bool:
        if finding.late_ms is None:
            return False  # no hint announces such work
        return self._is_hurried or finding.late_ms >= HINT_MS
