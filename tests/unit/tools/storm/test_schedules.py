"""The check of the storm of schedules notices each kind of fault."""

from dataclasses import replace

import pytest

import loom
from loom.clock import ManualClock
from loom.stores.memory import MemoryEventStore
from loom.testing.sweeps import sweep
from tools.drills.interleavings.tables import from_memory
from tools.drills.storm.schedules import EVERY_MS, check_firings


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (lambda a, b, c: (a, c), "lost or repeated"),
        (lambda a, b, c: (a, b, b, c), "lost or repeated"),
        (lambda a, b, c: (a, b), "aren't those of its firings"),
        (lambda a, b, c: (a, replace(b, outcome="skipped"), c), "started 2 of 3"),
    ],
)
async def test_the_check_notices_wrong_firings(change, words):
    """The firings as they were recorded pass."""
    store = MemoryEventStore(clock := ManualClock())
    await loom.Client(store).schedule("s", loom.Every(EVERY_MS / 1000, overlap="allow", catch_up="all"), "w")
    for _ in range(3):
        clock.advance(EVERY_MS)
        await sweep(store)
    tables = from_memory(store.rows)
    (sound,) = tables.schedules
    firsts = {"s": sound.firings[0].time}
    assert list(check_firings(tables, firsts)) == []

    tables.schedules = [replace(sound, firings=change(*sound.firings))]

    assert words in "; ".join(check_firings(tables, firsts))
