import asyncio

import pytest

from loom.clock import ManualClock
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.harness import SHORT_LEASE_MS, Harness, event
from tools.drills.storm import holding
from tools.drills.storm.history import read_histories


async def test_a_held_result_is_sent_although_its_worker_gave_up(tmp_path, monkeypatch) -> None:
    """The store gets the late append and refuses it, and the history shows that."""
    monkeypatch.setattr(holding, "WANTED", 1)
    clock, history = ManualClock(), tmp_path / "worker.jsonl"
    store = holding.HoldingStore(MemoryEventStore(clock), history)
    execution = await Harness(Subject(name="held", store=store), "held").start_owned(SHORT_LEASE_MS)
    appending = asyncio.create_task(execution.append(event("STEP_COMPLETED")))

    async with holding.holding_results(history, asyncio.Event()):
        clock.advance(SHORT_LEASE_MS)
        appending.cancel()
        with pytest.raises(asyncio.CancelledError):
            await appending
    await asyncio.wait(asyncio.all_tasks() - {asyncio.current_task()})

    last = read_histories([history])[-1]
    assert (last.method, last.end, last.reason) == ("append", "fail", "stale")
