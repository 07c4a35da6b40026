"""Warnings about long waits: executions that no worker claims, hints that the relay doesn't publish."""

from __future__ import annotations

import logging
from collections.abc import Iterator

from loom.kernel import calls as c
from loom.kernel.text.times import show_duration
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.leadership import Leadership

log = logging.getLogger(__name__)

EVERY_MS = 60_000
FIRST_MS = 4_000  # the work that has gathered during a restart goes first
LATE_MS = 60_000
LEADER_TTL_MS = 2 * EVERY_MS


class BacklogWatch:
    """Checks the queues once a minute, in one replica, and logs a warning for each wait longer than LATE_MS."""

    def __init__(self, store: EventStore, owner: str) -> None:
        self._store = store
        self._leadership = Leadership(store, "event-store.backlogs", owner, ttl_ms=LEADER_TTL_MS)
        self._loop = Loop("backlogs", self.step, every_ms=EVERY_MS, first_ms=FIRST_MS)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        """Return None: a backlog is no reason to take less work."""
        return None

    async def step(self) -> None:
        """Log the warnings, if this replica is the leader."""
        if await self._leadership.acquire_or_renew():
            for warning in format_warnings(await self._store.ask(c.ListQueues())):
                log.warning(warning)


def format_warnings(found: c.Queues) -> Iterator[str]:
    """Yield a warning for each queue, and for the outbox, whose oldest entry has waited for more than LATE_MS."""
    for backlog in found.items:
        if backlog.oldest is not None and backlog.since is not None and found.now - backlog.since > LATE_MS:
            count = f"{backlog.waiting}{'+' if backlog.more else ''}"
            yield (
                f"queue {backlog.queue} of {backlog.namespace}: {count} waiting for a worker; "
                f"{backlog.oldest.execution_id} {backlog.text}"
            )
    if found.hint_since is not None and found.now - found.hint_since > LATE_MS:
        late = show_duration(found.now - found.hint_since)
        yield f"the oldest hint has waited {late} to be published: no replica of the event store reaches the brokers"
