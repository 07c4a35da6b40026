"""The last step of an upgrade: the new feature gates turn on once the previous release is gone."""

from __future__ import annotations

import logging

from loom.errors import FleetBehind
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import is_recent
from loom.kernel.model.gates import QUIET_MS, describe_risk, list_pending
from loom.kernel.model.replay_rules import REPLAY
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop

PENDING_MS = 30_000  # between two looks while a gate waits
IDLE_MS = 24 * 3600 * 1000  # and while none does
WORKERS_MAX = 1_000  # of each namespace

log = logging.getLogger(__name__)


class GateOpener(Loop):
    """A background that turns on each pending gate once no older process has been seen for `QUIET_MS`."""

    def __init__(self, store: EventStore) -> None:
        super().__init__("pending gates", self._look, every_ms=IDLE_MS)
        self._store = store
        self._announced: set[str] = set()

    def why_unready(self) -> None:
        return None

    async def _look(self) -> int | None:
        info = await self._store.ask(c.ReadStore())
        pending = list_pending(info.features, info.kept_off)
        for name in pending:
            older = _locate_older_node(info, name) or await self._locate_older_worker()
            if older is None:
                await self._turn_on(name)
            elif name not in self._announced:
                self._announced.add(name)
                log.warning(
                    "%s: Loom turns it on once all older processes, such as %s, are gone", describe_risk(name), older
                )
        return PENDING_MS if pending else None

    async def _locate_older_worker(self) -> str | None:
        """Return the name of a worker that would get no new executions."""
        for namespace in (await self._store.ask(c.ListNamespaces())).items:
            workers = await self._store.ask(c.ListWorkers(namespace=namespace, limit=WORKERS_MAX))
            for worker in workers.items:
                is_older = worker.replay is not None and worker.replay < REPLAY
                # A full worker doesn't poll.
                is_present = worker.running > 0 or is_recent(worker.polled_at, QUIET_MS, workers.now)
                if is_older and is_present:
                    return f"worker {worker.owner}"
        return None

    async def _turn_on(self, name: str) -> None:
        try:
            await self._store.ask(c.SwitchFeature(name=name, on=True))
        except FleetBehind:
            # An older process has just started.
            return
        log.warning("turned on the feature gate %s, because no process of the previous release is left", name)


def _locate_older_node(info: c.StoreInfo, gate: str) -> str | None:
    """Return the name of a service, or of a program that opens the database, that doesn't know the gate."""
    assert info.now is not None
    for node in info.fleet:
        if gate not in node.features and is_recent(node.seen_at, QUIET_MS, info.now):
            return node.instance
    return None
