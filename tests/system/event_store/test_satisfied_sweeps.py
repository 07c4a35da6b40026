"""The sweep that wakes parents loses no wake-up on SQLite or Postgres, in any order of events."""

import pytest

from loom_conformance import Subject
from tests.integration.event_store.families import EVENTS, Family, SqlSweeper, begin_in_memory, explore

FEWER_PARKS = tuple(event for event in EVENTS if event not in ("waits for a", "waits for a message"))
"""For the databases: with these, every rule of the flag still matters."""


@pytest.mark.exhaustive
@pytest.mark.parametrize("subject", ["sqlite", "postgres"], indirect=True)
async def test_no_order_of_events_loses_a_wake_up_in_a_database(subject: Subject) -> None:
    """The same events are possible at the same times, and a sweep always finds a parent that can continue."""
    driver = await explore(begin_in_memory, FEWER_PARKS)

    for way in driver:
        family = await Family(subject, SqlSweeper(subject.store)).begin()
        assert [event for event in way if not await family.play(event)] == []
