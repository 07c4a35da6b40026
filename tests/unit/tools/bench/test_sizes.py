"""The size of a cluster follows from the CPU times that were measured."""

from __future__ import annotations

import pytest

from tools.bench.sizes import Messages, Row, compute_size, format_rows

MESSAGES = Messages(publisher_ms=0.2, reader_ms=0.1)


@pytest.fixture
def row() -> Row:
    """Return the results of one event store on two cores."""
    row = Row(event_stores=1)
    row.add(100, {"services": 7, "workers": 4.9, "Postgres": 2.1, "Kafka": 1.4, "clients": 1}, busy=0.9)
    return row


def test_cores_follow_from_the_cpu_time_per_workflow(row: Row) -> None:
    """7 ms of CPU time are 10 cores for 1,000 workflows per second, and some more to read all messages."""
    assert compute_size(1_000, row, MESSAGES) == [1, 12, 7, 3, 2]


def test_a_full_shard_needs_another_one(row: Row) -> None:
    """One event store publishes all messages of a shard, at 0.2 ms each at most 3,500 per second."""
    assert compute_size(3_500, row, MESSAGES)[0] == 1
    assert compute_size(3_501, row, MESSAGES)[0] == 2


def test_the_busiest_part_is_the_one_with_the_least_room(row: Row) -> None:
    """A process of the event store uses one core at most, so it can be full on an idle machine."""
    full = Row(event_stores=1)
    full.add(125, {"services": 8, "workers": 2, "Postgres": 1, "Kafka": 1, "clients": 1}, busy=0.7)

    assert row.find_busiest() == ("machine", 0.9)
    assert full.find_busiest() == ("event stores", 1.0)


def test_more_event_stores_are_compared_with_one(row: Row) -> None:
    """The table has no absolute figure, which would compete with that of the benchmarks."""
    two = Row(event_stores=2)
    two.add(150, {"services": 14, "workers": 4.9, "Postgres": 2.1, "Kafka": 1.4, "clients": 1}, busy=0.9)

    cells = [cell.strip() for cell in format_rows([row, two]).splitlines()[-1].split("|")]

    assert cells[1:5] == ["2", "1.50", "2.0", "1.4"]
