"""The quarantine of a worker: runs executions that may have killed workers, each in a process of its own."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable

from loom.kernel import calls as c
from loom.worker.isolation.memory import SPARED, read_memory, read_own_resident
from loom.worker.isolation.monitor import TrialMonitor
from loom.worker.leases.renewals import LeaseRenewer
from loom.worker.run.failure_hooks import report_if_blocked
from loom.worker.run.runtime import WorkerRuntime

TRIALS_MAX = 4  # processes at a time; with only one, a harmless execution with a long step would delay all others
LOOK_MS = 15_000  # longest time between two polls; quarantined executions are rare and not urgent

logger = logging.getLogger("loom.worker.quarantine")


class Quarantine:
    """Claims quarantined executions of a worker's workflows and runs each in a process of its own, until `stop`."""

    def __init__(self, runtime: WorkerRuntime, room: TrialRoom) -> None:
        self._runtime = runtime
        # This renewer runs on the worker's loop. If that is blocked, the other renewer releases all leases that it has,
        # but the process of a trial isn't affected and must keep its lease.
        self._renewals = LeaseRenewer(runtime.store, runtime.rng, runtime.ttl_ms)
        self._room = room
        self._stopping = asyncio.Event()
        self._monitors: set[TrialMonitor] = set()

    async def start(self) -> None:
        """Start to renew the leases of trials."""
        await self._renewals.start()

    def stop(self) -> None:
        """Release the executions that are running now, after their current steps."""
        self._stopping.set()
        for monitor in self._monitors:
            monitor.stop()

    async def run(self, poll: Callable[[], c.ClaimRunnable]) -> None:
        """Poll for quarantined executions: at once after one was found, otherwise every few seconds."""
        async with asyncio.TaskGroup() as trials:
            while not self._stopping.is_set():
                claimed = await self._claim(poll())
                if claimed is None:
                    await self._wait_for_next_poll()
                else:
                    trials.create_task(self.try_alone(claimed))

    async def _claim(self, call: c.ClaimRunnable) -> c.Claimed | None:
        """Return a quarantined execution, with room taken for its trial, or None."""
        if self._runtime.hung_threads.have_all_places or not self._room.take():
            return None
        try:
            claims = await self._runtime.store.ask(call)
        except Exception as error:
            logger.debug("polling for quarantined executions failed: %s", error)
            claims = c.Claims(items=())
        if not claims.items:
            self._room.put_back()
            return None
        return claims.items[0]

    async def try_alone(self, claimed: c.Claimed) -> None:
        """Run a claimed execution in its own process until it ends, parks or kills that process.

        The caller has taken room for the trial, which is free again afterwards.
        """
        try:
            monitor = TrialMonitor(claimed, ttl_ms=self._runtime.ttl_ms, drain_ms=self._runtime.drain_ms)
            release = await self._run_trial(monitor)
            if release is not None:
                await self._runtime.store.ask(release)
                if release.failure is not None:
                    await report_if_blocked(self._runtime.store, claimed.head)
        except Exception as error:  # must not end the worker
            logger.warning(
                "could not run %s in a process of its own; another worker can claim it when the lease expires: %s",
                claimed.credential,
                error,
            )
        finally:
            self._room.put_back()

    async def _run_trial(self, monitor: TrialMonitor) -> c.Release | None:
        if self._stopping.is_set():
            monitor.stop()
        self._monitors.add(monitor)
        try:
            return await monitor.run(self._renewals)
        finally:
            self._monitors.remove(monitor)

    async def _wait_for_next_poll(self) -> None:
        look_ms = min(LOOK_MS, self._runtime.ttl_ms / 4) * self._runtime.rng.uniform(0.5, 1.5)
        try:
            async with asyncio.timeout(look_ms / 1000):
                await self._stopping.wait()
        except TimeoutError:
            pass


class TrialRoom:
    """The room for a worker's trials. Each is a copy of its program, and too many get the whole container killed."""

    def __init__(self) -> None:
        self._taken = 0
        self._most = 0

    def take(self) -> bool:
        """Take room for a trial, and return whether there was any. The first trial always has room."""
        if not self._taken:
            # Count now, because copies that have just started haven't reached their size.
            self._most = min(TRIALS_MAX, _count_fitting())
        elif self._taken >= self._most or _count_fitting() < 1:
            return False
        self._taken += 1
        return True

    def put_back(self) -> None:
        """Free the room of a trial."""
        self._taken -= 1


def _count_fitting() -> int:
    """Return how many further copies of this process fit into the memory."""
    memory = read_memory()
    if not memory.limit:
        return TRIALS_MAX
    return int((memory.left - SPARED * memory.limit) // read_own_resident())
