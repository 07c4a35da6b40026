"""The last step of a folder's upgrade. Only one process can have a folder, so Loom turns on the gates itself."""

from __future__ import annotations

import logging
import math
from collections.abc import Iterable
from contextlib import suppress

from loom.errors import FleetBehind
from loom.kernel import calls as c
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom.kernel.model.gates import REPLAY_7, REPLAY_8, REPLAY_9, REPLAY_10, REPLAY_11, REPLAY_12, list_pending
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.heartbeats import Heartbeats

GATES = {REPLAY_8: 8, REPLAY_9: 9, REPLAY_10: 10, REPLAY_11: 11, REPLAY_12: 12}
"""The gates that follow `replay-7` by themselves, each with the replay number that workers must know."""

WORKERS_MAX = 1_000  # of each namespace

log = logging.getLogger(__name__)


class FolderGates:
    """A background that turns on the later replay gates, before the first call if no older remote worker may return.

    A folder doesn't record which workers were remote. `own_workers`: how many of them this process replaces.
    `services`: the heartbeats of this process, which replace those of the folder's last version.
    """

    def __init__(self, store: SqliteEventStore, services: Iterable[Heartbeats], own_workers: float) -> None:
        self._store = store
        self._services = services
        self._own_workers = own_workers
        self._loop = Loop("folder gates", self._look_again, every_ms=POLL_SEEN_MS)

    async def start(self) -> None:
        if not await self._list_due():
            return
        workers = await self._store.list_workers_at_last_heartbeat(WORKERS_MAX)
        for service in self._services:
            await service.step()
        await self._turn_on(workers if len(workers) > self._own_workers else [])
        if left := await self._list_due():
            log.warning("%s will be turned on once no older worker has polled for a minute", " and ".join(left))
            await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> None:
        return None

    async def _look_again(self) -> None:
        if self._loop.rounds:  # in the first round, no worker has had the time to come back
            await self._turn_on(await self._store.list_workers_at_last_heartbeat(WORKERS_MAX))

    async def _list_due(self) -> list[str]:
        info = await self._store.ask(c.ReadStore())
        pending = list_pending(info.features, info.kept_off)
        return [name for name in GATES if name in pending] if REPLAY_7 in info.features else []

    async def _turn_on(self, workers: list[c.KnownWorker]) -> None:
        known = min((worker.replay or math.inf for worker in workers), default=math.inf)
        turned = []
        with suppress(FleetBehind):  # an older service runs in another process
            for name in await self._list_due():
                if GATES[name] <= known:
                    await self._store.ask(c.SwitchFeature(name=name, on=True))
                    turned.append(name)
        if turned:
            log.warning(
                "turned on %s in the upgraded folder, so new executions get the new rules", " and ".join(turned)
            )
