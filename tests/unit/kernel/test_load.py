"""The limits of the count of a queue's load."""

import pytest

from loom.kernel import calls as c
from loom.kernel.rules import load
from loom.stores.memory import MemoryEventStore


@pytest.mark.parametrize(
    ("groups", "limit", "waiting", "more"),
    [
        ({"a": 15, "b": 1, "c": 1}, None, 17, False),
        ({"a": 50, "b": 50, "c": 1}, None, 21, True),
        ({"a": 50, "b": 50}, 3, 6, False),
        ({None: 50}, None, 20, True),
        (dict.fromkeys("abcdef", 1), None, 5, True),
        (dict.fromkeys("abcdef", 1), 0, 1, True),
    ],
)
async def test_the_count_is_exact_or_says_that_it_has_stopped(monkeypatch, groups, limit, waiting, more):
    """If it can't look at all groups, it asks for a worker, because one of the others may have a free slot."""
    monkeypatch.setattr(load, "WAITING_MAX", 20)
    monkeypatch.setattr(load, "GROUPS_MAX", 5)
    store, queue = MemoryEventStore(), {"namespace": "n", "queue": "q"}
    if limit is not None:
        await store.ask(c.SetLimit(**queue, group="*", running=limit))
    for group, count in groups.items():
        for id in (f"{group}{number}" for number in range(count)):
            await store.ask(c.Start(**queue, execution_id=id, batch_id=id, workflow="w", group=group))

    assert await store.ask(c.ReadLoad(**queue)) == c.Load(places=waiting, running=0, waiting=waiting, more=more)
