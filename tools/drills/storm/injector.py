"""Applies faults to processes, Postgres and Kafka, and restarts dead processes as an orchestrator would."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterable, Mapping
from contextlib import nullcontext

from loom_embedded.stand_by import MARK
from loom_servicekit.database.connecting import FAULTS
from tests.fixtures.replicas import Process, Replica
from tests.fixtures.stack import Stack
from tools.drills.storm.faults import SERVERS, Fault
from tools.drills.storm.gauges import Gauges
from tools.drills.storm.holding import holding_results
from tools.drills.storm.quorum import Progress
from tools.drills.storm.replicas import WorkerReplica
from tools.drills.waiting import is_set_within


class FaultInjector:
    """Applies faults to `replicas`, which are listed by name, and to the servers. Completed faults are counted in
    `progress`.
    """

    def __init__(self, stack: Stack, replicas: Mapping[str, Process], progress: Progress, over: asyncio.Event) -> None:
        self._stack = stack
        self._replicas = replicas
        self._progress = progress
        self._over = over
        self._down: set[str] = set()  # killed, and not to be restarted yet
        self._began = time.monotonic()
        self.fell: list[str] = []

    async def do_all(self, faults: Iterable[Fault]) -> None:
        """Apply the faults in order, each at its time or when the one before is over, until the storm ends."""
        for fault in faults:
            if await is_set_within(self._over, fault.at_s - (time.monotonic() - self._began)):
                return
            if await self._do(fault):
                self._progress.count(fault)

    def restart_dead(self) -> None:
        """Restart processes that exited by themselves, as an orchestrator would, and remember them."""
        for name, replica in self._replicas.items():
            if not replica.runs and name not in self._down:
                self.fell.append(name)
                replica.start()

    async def _do(self, fault: Fault) -> bool:
        """Apply one fault. Was it completed?"""
        match fault.role, fault.act:
            case "postgres", _:
                await asyncio.to_thread(self._stack.restart_postgres)
            case "kafka", _:
                await asyncio.to_thread(self._stack.restart_kafka)
            case _, "freeze":
                return await self._freeze(self._replicas[fault.target], fault.for_s)
            case _:
                await self._kill(self._replicas[fault.target], fault.for_s)
        return True

    async def _freeze(self, replica: Process, for_s: float) -> bool:
        is_worker = isinstance(replica, WorkerReplica)
        async with holding_results(replica.history, self._over) if is_worker else nullcontext():
            replica.freeze()
        cut_short = await is_set_within(self._over, for_s)
        replica.thaw()
        return not cut_short

    async def _kill(self, replica: Process, for_s: float) -> None:
        self._down.add(replica.name)
        await asyncio.to_thread(replica.kill)
        await asyncio.sleep(for_s)
        replica.start()
        self._down.discard(replica.name)
        await self._await_alive(replica)

    async def _await_alive(self, replica: Process) -> None:
        """Wait until a restarted process is alive. Killing it before it has begun would not count."""
        while isinstance(replica, Replica) and not self._over.is_set():
            status, _ = await asyncio.to_thread(replica.ask, "/healthz/live")
            if status == 200:
                return
            await asyncio.sleep(0.1)


class EmbeddedInjector(FaultInjector):
    """Applies each fault of the roles `leader` and `follower` to a process that has this role at that time."""

    def __init__(self, stack: Stack, replicas: Mapping[str, Process], progress: Progress, over: asyncio.Event) -> None:
        super().__init__(stack, replicas, progress, over)
        self._spared = list(replicas.values())  # those without a fault, the longest spared first

    async def _do(self, fault: Fault) -> bool:
        if fault.role in SERVERS:
            return await super()._do(fault)
        while (replica := await self._take(fault.role)) is None:
            if await is_set_within(self._over, 0.5):
                return False
        try:
            if fault.act == "freeze":
                return await self._freeze(replica, fault.for_s)
            await self._kill(replica, fault.for_s)
            return True
        finally:
            self._spared.append(replica)

    async def _take(self, role: str) -> Process | None:
        """Return a process with this role that has no fault now, or None."""
        try:
            leader = await Gauges(self._stack).read_leader()
        except FAULTS:
            return None
        fitting = (each for each in self._spared if leader.startswith(f"{MARK}{each.pid}-") == (role == "leader"))
        if replica := next(fitting, None):
            self._spared.remove(replica)
        return replica
