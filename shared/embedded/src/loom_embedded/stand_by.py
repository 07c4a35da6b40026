"""Embedded processes leave the leader leases to standalone services, whose hints only reach those on their own bus."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterable
from contextlib import suppress
from time import monotonic
from typing import TypeVar, cast

from loom.errors import LeaseHeld, Refused
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import is_recent
from loom.kernel.model.gates import NODE_LIVE_MS
from loom.kernel.model.heads import Node
from loom.kernel.model.store_limits import Limits
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.database.postgres import Database
from loom_servicekit.replicas.heartbeats import EVERY_MS

log = logging.getLogger(__name__)

MARK = "embedded_"
"""Begins the name of each embedded process. Others begin with a host name, which has no underscore."""

SHARED_S = 0.9 * EVERY_MS / 1000  # a little less than the interval, because the services' loops have jitter

A = TypeVar("A")


class StandByStore(PostgresEventStore):
    """The event store of an embedded process, and a background that watches the fleet.

    It refuses the leader leases of a service while that runs on its own, and gives up those that this process has when
    they are renewed. So each job keeps a leader, whichever services are started. Without `leads`, it always refuses
    those of the event store.
    """

    def __init__(self, database: Database, *, limits: Limits, leads: bool) -> None:
        super().__init__(database, limits=limits)
        self._leads = leads
        self._standalone: frozenset[str] = frozenset()
        self._acquired: set[str] = set()
        self._heartbeats: dict[str, c.Heartbeat] = {}  # by role
        self._beating = asyncio.Lock()
        self._beats_at = 0.0
        self._features = c.Features(features=())
        self._loop = Loop("fleet", self.look, every_ms=EVERY_MS)

    async def start(self) -> None:
        await self._loop.start()
        await self._loop.wait_for_rounds(1)

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> str | None:
        return None

    async def ask(self, call: c.Call[A]) -> A:
        if isinstance(call, c.AcquireLeadership):
            await self._check_turn(call)
        if isinstance(call, c.Heartbeat) and _is_embedded(call):
            return cast(A, await self._share_heartbeat(call))
        return await super().ask(call)

    async def _share_heartbeat(self, call: c.Heartbeat) -> c.Features:
        """Let the first service whose heartbeat is due beat for all services of this process."""
        async with self._beating:
            if self._heartbeats.get(call.role) != call:
                # A service must be in the fleet before it may rely on the gates (I56).
                self._features = await super().ask(call)
                self._heartbeats[call.role] = call
            elif (now := monotonic()) >= self._beats_at:
                heartbeats = self._heartbeats
                self._heartbeats = {}  # after a failure, each service must hear of it by its own call
                self._features = await self._beat_together(list(heartbeats.values()))
                self._heartbeats = heartbeats
                self._beats_at = now + SHARED_S
            return self._features

    async def look(self) -> None:
        """Find out which services run on their own, and log a change."""
        now, fleet = await self._read_view(lambda view: (view.now(), view.fleet()), alone=True)
        before, self._standalone = self._standalone, list_standalone(fleet, now)
        if self._standalone - before and self._leads:
            log.warning(
                "standalone services use this database (%s), so this process leaves their jobs to them, and work "
                "may wait for up to 2 s: pass the event store's URL to loom.embedded",
                ", ".join(sorted(self._standalone)),
            )
        if before and not self._standalone and self._leads:
            log.warning("the standalone services are gone, so embedded processes do their jobs again")

    async def _check_turn(self, call: c.AcquireLeadership) -> None:
        """Raise LeaseHeld if the lease is for others, after resigning it."""
        role = "event-store" if call.name == "relay" else call.name.partition(".")[0]
        if role not in self._standalone and (self._leads or role != "event-store"):
            return self._acquired.add(call.name)
        if call.name in self._acquired:
            with suppress(Refused):  # another process has it
                await self.ask(c.ResignLeadership(name=call.name, owner=call.owner, term=call.term))
            self._acquired.discard(call.name)
        raise LeaseHeld(f"this process leaves the leader lease {call.name} to others")


def list_standalone(fleet: Iterable[Node], now: int) -> frozenset[str]:
    """Return the services that run in a process which isn't embedded."""
    live = (node for node in fleet if is_recent(node.seen_at, NODE_LIVE_MS, now))
    return frozenset(node.role for node in live if not _is_embedded(node))


def _is_embedded(node: Node | c.Heartbeat) -> bool:
    return node.instance.startswith(f"{node.role}.{MARK}")
