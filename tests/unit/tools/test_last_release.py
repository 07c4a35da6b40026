"""The drill `last-release` only excuses listed differences, and private names that have moved."""

import pytest

from tools.drills.last_release.judging import EXPECTED, MOVED, PASSED, Judge, Outcome

JUDGE = Judge({"a.py::listed": "a reason", "a.py::some[1]": "a reason"}, ["loom.flow.Limit", "loom.Client > start"])
PASSES = [Outcome(test=f"b.py::test[{number}]") for number in range(20)]
GONE = "ImportError: cannot import name 'Line' from 'loom.worker.places' (places.py)"


@pytest.mark.parametrize(
    "error",
    [
        GONE,
        "ModuleNotFoundError: No module named 'loom.worker.places'",
        "AttributeError: <module 'loom.flow' from 'flow.py'> has no attribute 'check'",
        "AttributeError: type object 'Client' has no attribute 'sta'",
        "AttributeError: 'Client' object has no attribute '_store'",
        "ValueError: _rank must contain 'waitlist.in_use' once",
    ],
)
def test_a_moved_private_name_is_only_counted(error):
    """Nobody has to list the test, or keep an alias."""
    findings = JUDGE.assess([*PASSES, Outcome(test="a.py", error=error, count=2)])

    assert findings.violations == []
    assert findings.counts == {PASSED: 20, MOVED: 2}


@pytest.mark.parametrize(
    ("error", "raised_in"),
    [
        ("assert 5 == 1", "a.py"),
        (GONE, "shared/sdk/src/loom/worker/runner.py"),
        ("ImportError: cannot import name 'Limit' from 'loom.flow' (flow.py)", "a.py"),
        ("ModuleNotFoundError: No module named 'loom.flow'", "a.py"),
        ("ModuleNotFoundError: No module named 'django.db'", "a.py"),
        ("AttributeError: <class 'loom.client.Client'> has no attribute 'start'", "a.py"),
        ("AttributeError: 'dict' object has no attribute 'cents'", "a.py"),
        ("AttributeError: 'NoneType' object has no attribute '_store'", "a.py"),
    ],
)
def test_any_other_failure_is_a_violation(error, raised_in):
    """A public name is gone, Loom has a bug, or a value has changed."""
    outcome = Outcome(test="a.py::test", error=error, raised_in=raised_in)

    assert JUDGE.is_unexpected(outcome)
    assert JUDGE.assess([*PASSES, outcome]).violations == [f"a.py::test: {error}"]


def test_an_entry_covers_one_variant_or_all():
    """The variant that passes doesn't make the entry of its function needless."""
    failures = [Outcome(test=f"a.py::{name}", error="no") for name in ("listed[1]", "some[1]", "some[2]")]

    findings = JUDGE.assess([Outcome(test="a.py::listed[2]"), *failures])

    assert findings.counts[EXPECTED] == 2
    assert findings.violations == ["a.py::some[2]: no"]


def test_a_listed_test_must_fail():
    """The other entry's test hasn't run, which is no fault."""
    (violation,) = JUDGE.assess([Outcome(test="a.py::listed[1]")]).violations

    assert violation.startswith("a.py::listed passes")


def test_a_listed_test_may_pass_in_a_sample():
    """The variant that fails may be one of those that the sample leaves out."""
    assert JUDGE.assess([Outcome(test="a.py::listed[1]")], is_sample=True).violations == []


def test_moved_names_must_leave_most_tests():
    """A broken fixture is no proof."""
    (violation,) = JUDGE.assess([*PASSES, Outcome(test="a.py", error=GONE, count=3)]).violations

    assert violation.startswith("too many")
