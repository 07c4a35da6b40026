"""A long poll that reports new messages, outcomes and cancel requests to running executions between two renewals."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection
from itertools import islice
from random import Random

from loom.kernel import calls as c
from loom.kernel.model.backoff import full_jitter_ms
from loom.kernel.model.store_limits import TOGETHER_MAX
from loom.stores.event_store import EventStore
from loom.worker.leases.lease import Lease, group_by_namespace

SETTLE_S = 0.1  # before a new execution joins the poll; most have parked or ended by then
IDLE_S = 1.0  # between two polls, if the store responds at once instead of waiting for news
WAIT_MS = 30_000  # how long the store may keep a poll open

logger = logging.getLogger("loom.worker.news")


class NewsPoll:
    """Polls for news about the executions in `leases`, a collection that its owner keeps changing.

    Calls `report` with the pending work of each execution, or with None for a lost execution. A poll covers
    TOGETHER_MAX executions. All others get their news with the next renewal, and so does every execution while the
    store is unavailable.
    """

    def __init__(
        self,
        store: EventStore,
        rng: Random,
        leases: Collection[Lease],
        report: Callable[[Lease, c.PendingWork | None], Awaitable[None]],
    ) -> None:
        self._store = store
        self._rng = rng
        self._leases = leases
        self._report = report

    async def listen(self) -> None:
        """Poll until cancelled. Start a new poll when there are executions that the current one doesn't cover."""
        while True:
            watched = tuple(islice(self._leases, TOGETHER_MAX))
            polls = [asyncio.ensure_future(self._poll(leases)) for leases in group_by_namespace(watched)]
            try:
                await self._wait_for_unwatched(frozenset(watched))
            finally:
                for poll in polls:
                    poll.cancel()

    async def _wait_for_unwatched(self, watched: frozenset[Lease]) -> None:
        """Return when the next poll could cover an execution that has been running for SETTLE_S."""
        found: set[Lease] = set()
        while not (self._count_owned(found) and self._count_owned(watched) < TOGETHER_MAX):
            found = {lease for lease in self._leases if lease not in watched}
            await asyncio.sleep(SETTLE_S)

    def _count_owned(self, leases: Collection[Lease]) -> int:
        return sum(lease in self._leases for lease in leases)

    async def _poll(self, watched: Collection[Lease]) -> None:
        attempt = 0
        while leases := {lease.credential.execution_id: lease for lease in watched if lease in self._leases}:
            requested_at = asyncio.get_running_loop().time()
            try:
                news = await self._store.ask(_make_call(leases.values()))
            except Exception as error:
                logger.debug("polling for news failed; it comes with the next renewals: %s", error)
                await asyncio.sleep(full_jitter_ms(attempt, self._rng, cap_ms=WAIT_MS) / 1000)
                attempt += 1
                continue
            attempt = 0
            for item in news.items:
                leases[item.execution_id].mark = item.mark
            await asyncio.gather(*(self._report(leases[item.execution_id], item.pending) for item in news.items))
            stayed_open = news.items or asyncio.get_running_loop().time() - requested_at > IDLE_S
            await asyncio.sleep(SETTLE_S if stayed_open else IDLE_S)


def _make_call(leases: Collection[Lease]) -> c.ReadNews:
    own = [(lease.credential, lease.mark) for lease in leases]
    return c.ReadNews(
        namespace=own[0][0].namespace,
        items=tuple(
            c.Watched(execution_id=each.execution_id, incarnation=each.incarnation, token=each.token, mark=mark)
            for each, mark in own
        ),
        wait_ms=WAIT_MS,
    )
