"""The polls of a worker's quarantine. `tests/system/sdk/test_worker_quarantine.py` has real processes."""

import asyncio
from random import Random
from types import SimpleNamespace

import pytest

from loom.worker.isolation import quarantine
from loom.worker.isolation.memory import Memory
from loom.worker.isolation.quarantine import TRIALS_MAX, Quarantine, TrialRoom


class LongTrial:
    """Stands for a process that runs until its worker stops."""

    def __init__(self, claimed, **limits):
        self.stopping = asyncio.Event()
        self.stop = self.stopping.set

    async def run(self, renewals):
        await self.stopping.wait()


async def test_worker_claims_no_more_executions_than_it_can_try(monkeypatch):
    """A further execution would wait for a long step to end, with its lease and its slot, beside idle workers."""
    claims = []

    async def claim(call):
        await asyncio.sleep(0)
        claims.append(call)
        return SimpleNamespace(items=[call])

    async def stop_at_first_wait(self):
        self.stop()

    monkeypatch.setattr(quarantine, "TrialMonitor", LongTrial)
    monkeypatch.setattr(Quarantine, "_wait_for_next_poll", stop_at_first_wait)
    runtime = SimpleNamespace(store=SimpleNamespace(ask=claim), rng=Random(1), ttl_ms=30_000, drain_ms=0)
    runtime.hung_threads = SimpleNamespace(have_all_places=False)
    monkeypatch.setattr(quarantine, "read_memory", lambda: Memory(limit=0, left=0))

    await Quarantine(runtime, TrialRoom()).run(object)

    assert len(claims) == TRIALS_MAX


@pytest.mark.parametrize(("program", "copies"), [(50, 4), (126, 2), (200, 1), (400, 1)])
def test_only_copies_that_fit_start_but_at_least_one(monkeypatch, program, copies):
    """The copies start at the same moment, so the free memory doesn't show them yet."""
    monkeypatch.setattr(quarantine, "read_memory", lambda: Memory(limit=512, left=512 - program))
    monkeypatch.setattr(quarantine, "read_own_resident", lambda: program)
    trials = TrialRoom()

    assert sum(trials.take() for _ in range(10)) == copies
    trials.put_back()
    assert trials.take()


def test_no_copy_starts_beside_one_that_has_grown(monkeypatch):
    """Four copies would have fitted at first."""
    monkeypatch.setattr(quarantine, "read_memory", lambda: Memory(limit=512, left=462))
    monkeypatch.setattr(quarantine, "read_own_resident", lambda: 50)
    trials = TrialRoom()
    trials.take()

    monkeypatch.setattr(quarantine, "read_memory", lambda: Memory(limit=512, left=90))

    assert not trials.take()
