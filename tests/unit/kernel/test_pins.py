"""Pins: an ended execution is kept while something still needs it."""

from dataclasses import replace

import pytest

from loom.errors import ExecutionPinned, IllegalTransition
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import RawJson
from tests.fixtures.kernel.drivers import StoreHarness, check_refused, child, event, group, timer


def start_family():
    """Return a running parent and its child, which has ended."""
    harness = StoreHarness()
    parent = harness.start_owned()
    kid = parent.start_child("kid")
    kid.claim().append(event("EXECUTION_COMPLETED", 42))
    return harness, parent, kid


def check_pinned_before_its_parent_parks() -> None:
    """H7: a child is kept even if its parent doesn't wait for it yet."""
    _, _, kid = start_family()
    check_refused(ExecutionPinned, kid.delete)


def check_pinned_while_its_parent_waits() -> None:
    """I41: a child is kept until its outcome is in the parent's log."""
    _, parent, kid = start_family()
    parent.park(child("kid"))
    check_refused(ExecutionPinned, kid.delete)


def check_pinned_while_its_parent_waits_for_something_else() -> None:
    """H7: a child is kept while its parent waits for something else."""
    _, parent, kid = start_family()
    parent.park(timer(1_000))
    check_refused(ExecutionPinned, kid.delete)


RULES = (
    check_pinned_before_its_parent_parks,
    check_pinned_while_its_parent_waits,
    check_pinned_while_its_parent_waits_for_something_else,
)


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.__name__)
def test_child_is_kept_until_its_outcome_is_consumed(rule):
    """I41, H7: each of these rules holds."""
    rule()


@pytest.mark.parametrize(
    "mutant",
    [
        lambda edge, parent: parent is not None and parent.status is Status.PARKED,
        lambda edge, parent: (
            parent is not None
            and any(getattr(getattr(wait, "child", None), "key", None) == edge.child_key for wait in parent.waits)
        ),
        lambda edge, parent: False,
    ],
    ids=["pinned only while parked", "pinned only while awaited", "never pinned"],
)
def test_wrong_pin_rule_is_detected(monkeypatch, mutant):
    """H7: each wrong rule is detected by one of the checks."""
    monkeypatch.setattr("loom.kernel.model.pins.is_pinning", mutant)
    noticed = 0
    for rule in RULES:
        try:
            rule()
        except AssertionError:
            noticed += 1

    assert noticed


def _consume_by_append(parent) -> None:
    parent.append(event("CHILD_OUTCOME", child_key="kid"))


def _consume_by_resume(parent) -> None:
    parent.park(child("kid"))
    parent.resume("child", "kid")


def _release(parent) -> None:
    parent.append("order.placed", ignore_outcomes=("kid",))


@pytest.mark.parametrize(
    "unpin",
    [_consume_by_append, _consume_by_resume, _release, lambda parent: parent.terminate()],
    ids=["consumed by an append", "consumed by a resume", "released", "the parent has ended"],
)
def test_child_can_be_deleted_once_its_parent_is_done_with_it(unpin):
    """I41: a child can be deleted once its outcome is in the parent's log or ignored, or the parent has ended."""
    _, parent, kid = start_family()

    unpin(parent)
    kid.delete()

    assert kid.head.status is Status.DELETED


def test_other_members_of_a_met_group_can_be_deleted():
    """H50: when a group is met, its other members can be deleted."""
    parent = StoreHarness().start_owned()
    winner, loser = parent.start_child("a"), parent.start_child("b")
    parent.park(group("a", "b", policy="any"))
    winner.claim().append("EXECUTION_COMPLETED")
    parent.resume("group", "a")

    loser.claim().append("EXECUTION_COMPLETED")
    loser.delete()

    assert parent.edges["b"].status == "removed"


def test_resume_with_null_keeps_the_child():
    """H55: a resume with `null` consumes no outcome, so the child is still kept."""
    _, parent, kid = start_family()
    parent.park(child("kid"))

    parent.resume(None)

    check_refused(ExecutionPinned, kid.delete)


def test_parent_is_kept_until_its_children_are_closed():
    """A parent is kept while a child must still be closed. An abandoned child doesn't keep it."""
    for close, pinned in (("cancel", True), ("terminate", True), ("abandon", False)):
        parent = StoreHarness().start_owned()
        parent.start_child("kid", on_parent_close=close)
        parent.append("EXECUTION_COMPLETED")

        if pinned:
            check_refused(ExecutionPinned, parent.delete)
        else:
            parent.delete()


def test_operators_pin_keeps_an_execution_until_it_expires_or_is_removed():
    """A pin has an owner, a reason and perhaps an expiry. Setting it again replaces it."""
    harness = StoreHarness()
    driver = harness.start_ended()
    harness.do(c.SetPin(**driver.seen, owner="ada", reason="audit"))
    harness.do(c.SetPin(**driver.seen, owner="ada", reason="audit again", ttl_ms=1_000))
    harness.do(c.SetPin(**driver.seen, owner="bob", reason="curious"))

    assert "ada: audit again" in check_refused(ExecutionPinned, driver.delete).detail
    harness.do(c.RemovePin(**driver.seen, owner="bob"))
    harness.clock.advance(999)
    check_refused(ExecutionPinned, driver.delete)
    harness.clock.advance(1)

    driver.delete()


def test_execution_must_be_fully_archived_before_deletion():
    """I45, H22: with archiving on, an execution can only be deleted if its last event is archived."""
    harness = StoreHarness()
    driver = harness.start_ended()
    check_refused(ExecutionPinned, lambda: driver.delete(archived=True))
    harness.do(c.MarkArchived(**driver.seen, seq=driver.head.last_seq))
    driver.note("OUTCOME_RECORDED")

    check_refused(ExecutionPinned, lambda: driver.delete(archived=True))
    harness.do(c.MarkArchived(**driver.seen, seq=driver.head.last_seq))
    driver.delete(archived=True)


def test_only_ended_executions_can_be_deleted():
    """I45: only an ended execution can be deleted."""
    for driver in (StoreHarness().start(), StoreHarness().start_owned(), StoreHarness().start_parked()):
        check_refused(IllegalTransition, driver.delete)


def test_dry_run_reports_the_deletion_and_removes_nothing():
    """A dry run returns what a deletion would and removes nothing."""
    _, _, kid = start_family()
    ended = StoreHarness().start_ended()

    check_refused(ExecutionPinned, lambda: kid.delete(dry_run=True))
    would = ended.delete(dry_run=True)

    assert ended.kinds == ["EXECUTION_STARTED", "EXECUTION_COMPLETED"]
    assert ended.delete() == would


def test_pins_do_not_parse_payloads():
    """I47: pins work without parsing payloads, so a log with destroyed payloads can still be kept or deleted."""
    _, parent, kid = start_family()
    rows = kid.harness.store.rows
    (key,) = rows.edges
    rows.edges[key] = replace(rows.edges[key], outcome=RawJson("not JSON at all"))

    check_refused(ExecutionPinned, kid.delete)
    parent.terminate()
    kid.delete()
