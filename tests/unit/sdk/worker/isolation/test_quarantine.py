"""The polls of a worker's quarantine. `tests/system/sdk/test_worker_quarantine.py` has real processes."""

import asyncio
from random import Random
from types import SimpleNamespace

from loom.worker.isolation import quarantine
from loom.worker.isolation.quarantine import TRIALS_MAX, Quarantine


class LongTrial:
    """Stands for a process that runs until its worker stops."""

    def __init__(self, claimed, **limits):
        self.stopping = asyncio.Event()
        self.stop = self.stopping.set

    async def run(self, renewals, room):
        async with room:
            await self.stopping.wait()


async def test_worker_claims_no_more_executions_than_it_can_try(monkeypatch):
    """A further execution would wait for a long step to end, with its lease and its slot, beside idle workers."""
    claims = []

    async def claim(call):
        await asyncio.sleep(0)
        claims.append(call)
        return SimpleNamespace(items=[call])

    async def stop_at_first_pause(self):
        self.stop()

    monkeypatch.setattr(quarantine, "TrialMonitor", LongTrial)
    monkeypatch.setattr(Quarantine, "_pause", stop_at_first_pause)
    runtime = SimpleNamespace(store=SimpleNamespace(ask=claim), rng=Random(1), ttl_ms=30_000, drain_ms=0)

    await Quarantine(runtime).run(object)

    assert len(claims) == TRIALS_MAX
