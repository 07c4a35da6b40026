"""Leader election for periodic work: one replica at a time has a leader lease, a row of the event store."""

from __future__ import annotations

import re
import secrets
import socket
from time import monotonic

from loom.errors import LeaseHeld, Refused
from loom.ids import Instant
from loom.kernel.calls import AcquireLeadership, ReadLeaderLease, ResignLeadership
from loom.kernel.model.heads import LeaderLease
from loom.stores.event_store import EventStore

TTL_MS = 15_000
READ_MAX_S = 1.0  # allows for the time between a read and its response


def new_owner() -> str:
    """Return a name for this process that no other start of it has."""
    host = re.sub("[^A-Za-z0-9._-]", "-", socket.gethostname()[:100])  # a laptop's name may have any character
    return f"{host}-{secrets.token_hex(8)}"


class Leadership:
    """This replica's side of one leader lease. Acquire or renew it before every round, resign on stop.

    Two replicas may both run a round, because a lease can expire in the middle of one. That costs work, never
    correctness: the calls that a round makes are conditional.
    """

    def __init__(self, store: EventStore, name: str, owner: str, *, ttl_ms: int = TTL_MS) -> None:
        self._store = store
        self._owner = owner
        self._ran = False
        self._row: LeaderLease | None = None
        self._last_read: tuple[Instant | None, float] = None, 0.0  # the end of the lease then, and the time
        self.name = name
        self.ttl_ms = ttl_ms

    async def acquire_or_renew(self) -> bool:
        """Return True if this replica is the leader now. Reports a round that was marked with `mark_run`.

        Returns False if another replica leads. After an error the next attempt reads the row again.
        """
        row, self._row = self._row, None
        try:
            if row is None:
                row = await self._store.ask(ReadLeaderLease(name=self.name))
                if self._is_just_renewed(row):
                    return False
            request = AcquireLeadership(
                name=self.name, owner=self._owner, term=row.term, ttl_ms=self.ttl_ms, ran=self._ran
            )
            self._row = await self._store.ask(request)
        except (Refused, LeaseHeld):
            return False
        self._ran = False
        return True

    def _is_just_renewed(self, row: LeaderLease) -> bool:
        """Return whether another replica certainly has the lease, so that a try would only cost the store statements.

        It has if it renewed the lease since the last read, and that read is younger than a lease.
        """
        now = monotonic()
        last_until, last_at = self._last_read
        self._last_read = row.until, now
        if row.owner in (None, self._owner) or last_until in (None, row.until):
            return False
        return now - last_at < (row.ttl_ms or 0) / 1000 - READ_MAX_S

    @property
    def is_leader(self) -> bool:
        """Whether the last `acquire_or_renew` has succeeded."""
        return self._row is not None

    def mark_run(self) -> None:
        """Record that a round was run. The next `acquire_or_renew` or `resign` reports it to the store."""
        self._ran = True

    def forget(self) -> None:
        """Read the row again before the next round. Call this when a round failed."""
        self._row = None

    def is_due(self, every_ms: int) -> bool:
        """Return whether the last round of any replica is at least `every_ms` ago. Only the leader may call this."""
        last_run = self._row.last_run if self._row else None
        return last_run is None or not last_run <= self.now() < last_run + every_ms  # the clock may have gone back

    def now(self) -> Instant:
        """Return the store's time of the last successful `acquire_or_renew`."""
        assert self._row is not None, "only the leader may ask"
        assert self._row.until is not None
        return Instant(self._row.until - self.ttl_ms)

    async def resign(self) -> None:
        """Let another replica lead at once. Raises what the store raises."""
        if self._row is None or (self._ran and not await self.acquire_or_renew()):
            return
        row, self._row = self._row, None
        await self._store.ask(ResignLeadership(name=self.name, owner=self._owner, term=row.term))
