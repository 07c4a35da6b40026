"""A request for many ends hears of those that came just before it. Each guard has a check and a mutant."""

from unittest.mock import Mock

import pytest

from loom.kernel import calls as c
from loom_event_store.polls import long_polls
from loom_event_store.polls.long_polls import LongPolls
from tests.fixtures.mutants.rewriting import rewrite


def end(polls, *ids, namespace="shop"):
    """Tell the polls that these executions have ended."""
    for id in ids:
        polls.notify_written(c.Terminate(namespace=namespace, execution_id=id, incarnation="*"))


def list_reported(polls, *ids):
    """Return those of the executions that a new request hears of at once."""
    reported = []
    with polls.watch_ends("shop", ids, reported.append):
        return sorted(reported)


def check_only_the_awaited_ends_are_reported(polls):
    """Not an execution that goes on, nor one with the same id in another namespace."""
    with polls.watch_ends("shop", ["other"], Mock()):
        end(polls, "a")
        end(polls, "b", namespace="bank")
        assert list_reported(polls, "a", "b", "c") == ["a"]
        assert list_reported(polls, "c") == []


def check_nothing_is_kept_while_nobody_waits(polls):
    """Most event stores never get such a request."""
    end(polls, "a")
    assert list_reported(polls, "a") == []


def check_the_oldest_ends_are_forgotten(polls):
    """The memory is limited."""
    with polls.watch_ends("shop", ["other"], Mock()):
        end(polls, "a", "b", "c")
        assert list_reported(polls, "a", "b", "c") == ["b", "c"]


MUTANTS = {
    check_only_the_awaited_ends_are_reported: ("_notify", "self._track_ended(subject)", "pass"),
    check_nothing_is_kept_while_nobody_waits: ("_track_ended", "not self._watchers", "False"),
    check_the_oldest_ends_are_forgotten: ("_track_ended", "last=False", "last=True"),
}


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
def test_a_check_passes_and_fails_its_mutant(check, monkeypatch):
    """With room for two ends."""
    monkeypatch.setattr(long_polls, "ENDED_MAX", 2)
    check(LongPolls(Mock(), Mock()))

    with rewrite(LongPolls, *MUTANTS[check]), pytest.raises(AssertionError):
        check(LongPolls(Mock(), Mock()))
