"""The work of a list is limited, and its cursors still lead to every match."""

from dataclasses import replace

import pytest

from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.model.times import read_moment
from loom.kernel.rules import lists
from tests.fixtures.kernel.drivers import StoreHarness


@pytest.fixture
def harness(monkeypatch):
    """Return a store whose index ignores all filters, and is read in batches of two."""
    harness = StoreHarness()
    monkeypatch.setattr(lists, "BATCH", 2)
    monkeypatch.setattr("loom.stores.memory.matches", lambda head, call: True)
    return harness


def read_pages(harness, **filters):
    """Return the ids on each page."""
    call = c.ListExecutions(namespace="shop", limit=2, **filters)
    pages = [harness.do(call)]
    while pages[-1].cursor:
        pages.append(harness.do(replace(call, cursor=pages[-1].cursor)))
    return [[head.execution_id for head in page.items] for page in pages]


def test_a_search_that_gives_up_goes_on_at_its_cursor(harness):
    """Each call checks eleven rows, and the matches are at the edges of the calls."""
    for number in range(33, 0, -1):
        harness.start(f"e{number}", workflow="rare" if number in (11, 12, 33) else "w")

    assert read_pages(harness, workflow="rare") == [["e11"], ["e12"], ["e33"], []]


def test_a_search_skips_the_rows_outside_its_time(harness):
    """One call is enough, although many are newer and many are older."""
    began_at = harness.clock.now()
    for number in range(60):
        harness.start(f"e{number}")
        harness.clock.advance(1)

    assert read_pages(harness, started_since=began_at + 30, started_before=began_at + 32) == [["e31", "e30"]]
    assert read_pages(harness, started_since=began_at + 60) == [[]]


@pytest.mark.parametrize(("tags", "expected"), [((), ["untagged", "tagged"]), (("eu",), ["tagged"])])
def test_a_search_by_the_end_skips_the_history_before_a_long_run(harness, tags, expected):
    """One call is enough. The index of ends knows no tags."""
    long_runs = [harness.start("tagged", tags=("eu",)), harness.start("untagged")]
    for number in range(60):
        harness.start(f"e{number}", tags=("eu",)).terminate()
    harness.clock.advance(1)
    for each in long_runs:
        each.terminate()

    assert read_pages(harness, ended_since=harness.clock.now(), tags=tags) == [expected]


@pytest.mark.parametrize(
    ("text", "at"),
    [("1m30s", 10_000), ("9d", 0), ("1970-01-01 00:01", 60_000), ("1970-01-01T02:01+02:00", 60_000), ("0001-01-01", 0)],
)
def test_a_moment_is_a_duration_ago_or_a_date(text, at):
    """A date without an offset is in UTC, whatever the zone of the machine."""
    assert read_moment(text, 100_000) == at


@pytest.mark.parametrize("text", ["", "5", "yesterday", "2026-13-01", "\x00"])
def test_any_other_moment_is_rejected(text):
    """The message shows both forms."""
    with pytest.raises(Invalid, match="such as 2h, or 2026"):
        read_moment(text, 0)
