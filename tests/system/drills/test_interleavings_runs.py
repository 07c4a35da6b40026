"""`make drill NAME=interleavings` continues where it stopped, and a part that crashes fails alone."""

import multiprocessing

import pytest

from tools.drills.interleavings import jobs
from tools.drills.interleavings.__main__ import complete_parts
from tools.drills.interleavings.journal import Journal, digest_sources
from tools.drills.interleavings.parts import Part, Report, list_parts

FIRST, SECOND, THIRD = (Part("pair", f"{call} x {call}") for call in ("renew", "release", "heartbeat"))
BROKEN = Part("pair", "renew x no_such_call")


def test_run_only_repeats_parts_that_have_not_passed(postgres, tmp_path):
    """A failed part runs again, and the error of one part doesn't stop the next."""
    journal = Journal(tmp_path)
    journal.add(Report(part=FIRST, interleavings=999))
    journal.add(Report(part=SECOND, interleavings=999, violations=["a deadlock"]))

    reports = complete_parts(postgres, [FIRST, BROKEN, SECOND], journal, jobs=1, most=10)

    kept, crashed, repeated = reports
    assert kept == Report(part=FIRST, interleavings=999)
    assert "KeyError: 'no_such_call'" in crashed.violations[0]
    assert (repeated.violations, 0 < repeated.interleavings < 999) == ([], True)
    assert list(Journal(tmp_path).read())[2:] == [crashed, repeated]


@pytest.mark.parametrize(("replacements", "rest"), [(1, [(THIRD, [])]), (0, [])])
def test_killed_process_fails_only_its_part(postgres, monkeypatch, replacements, rest):
    """Another process runs the remaining parts, unless too many have died."""
    monkeypatch.setattr(jobs, "REPLACEMENTS_MAX", replacements)
    others = set(multiprocessing.active_children())
    reports = jobs.run_parts(postgres, [FIRST, SECOND, THIRD], jobs=1, most=10)
    assert next(reports).violations == []

    (process,) = set(multiprocessing.active_children()) - others
    process.kill()
    process.join()

    death = (SECOND, ["release x release crashed: its process ended with exit code -9"])
    assert [(report.part, report.violations) for report in reports] == [death, *rest]


def test_torn_line_loses_only_its_own_report(tmp_path):
    """A run may be killed after any byte."""
    journal = Journal(tmp_path)
    journal.add(Report(part=FIRST))
    start = journal.file.stat().st_size
    journal.add(Report(part=SECOND))
    whole = journal.file.read_bytes()

    for end in range(start, len(whole)):
        journal.file.write_bytes(whole[:end])
        Journal(tmp_path).add(Report(part=THIRD))

        assert [report.part for report in journal.read()] == [FIRST, THIRD]


def test_reports_only_count_for_their_conditions_and_until_cleared(tmp_path):
    """A run with another `--most` neither uses nor destroys the reports."""
    Journal(tmp_path, "sources", 30).add(Report(part=FIRST))

    assert list(Journal(tmp_path, "sources", 31).read()) == []
    assert list(Journal(tmp_path, "sources", 30).read()) == [Report(part=FIRST)]
    Journal(tmp_path, "sources", 30).clear()
    assert list(Journal(tmp_path, "sources", 30).read()) == []


@pytest.mark.parametrize(
    ("name", "matters"),
    [
        ("shared/sdk/src/loom/ids.py", True),
        ("services/event-store/src/loom_event_store/postgres/functions/fence.sql", True),
        ("tests/fixtures/postgres.py", True),
        ("tools/drills/interleavings/oracle.py", True),
        ("tools/pins/dev.txt", True),
        ("tools/drills/interleavings/__pycache__/oracle.pyc", False),
        ("docs/index.md", False),
    ],
)
def test_digest_changes_with_the_sources(tmp_path, name, matters):
    """An edit of the code makes all parts run again, an edit of the manual doesn't."""
    file = tmp_path / name
    for each in (file, tmp_path / "tools/pins/dev.txt"):
        each.parent.mkdir(parents=True, exist_ok=True)
        each.touch()
    before = digest_sources(tmp_path)

    file.write_text("changed")

    assert (digest_sources(tmp_path) != before) == matters


def test_parts_have_different_names():
    """Otherwise the report of one would count for another."""
    parts = list_parts()

    assert len(set(parts)) == len(parts)
