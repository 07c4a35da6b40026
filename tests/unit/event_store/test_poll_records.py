"""The rows of `polls` rest between two records, because a fleet would otherwise rewrite all of them with each poll."""

from dataclasses import replace

import pytest

from loom_event_store.storage.best_effort import Polls
from tests.fixtures.polls import claims

POLL = replace(claims(), workflows=("a@1", "b@1"), replay=11)


@pytest.fixture
def record(monkeypatch):
    """Return a function that records a poll at a time, and returns the workflows of the rows that it has written."""
    polls = Polls()

    def record(at_s, poll=POLL, *, fails=False):
        monkeypatch.setattr("time.time", lambda: at_s)
        monkeypatch.setattr("time.monotonic", lambda: abs(at_s))
        due = polls.take_due(poll)
        if not fails:
            polls.track_stored(due, poll.replay)
        return [row.workflow for row in due]

    return record


def test_a_stored_row_rests_for_fifteen_seconds(record):
    """The readers allow for a minute."""
    assert [at_s for at_s in range(0, 40, 2) if record(at_s)] == [0, 16, 32]


def test_a_row_whose_write_has_failed_is_soon_due_again(record):
    """Otherwise starts would get an old version for that long."""
    record(0, fails=True)

    assert record(0.5) == []
    assert record(2) == ["a@1", "b@1"]


def test_a_new_version_and_a_new_loom_are_recorded_at_once(record):
    """A worker may restart under its old name."""
    record(0)

    assert record(2, replace(POLL, workflows=("a@1", "a@2"))) == ["a@2"]
    assert record(4, replace(POLL, replay=12)) == ["a@1", "b@1"]


def test_all_rows_are_due_after_the_clock_has_gone_back(record):
    """Otherwise they would rest for as long as the jump."""
    record(0)

    assert record(-3600) == ["a@1", "b@1"]
