"""The table of legal events, compared with a second one written by hand."""

import inspect
from collections.abc import Mapping

import pytest

from loom.errors import IllegalTransition
from loom.kernel.model import legality
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Status
from loom.kernel.model.legality import CALL_OF, LEGAL, Writer, check_appendable, is_legal
from tests.fixtures.kernel.drivers import StoreHarness, check_refused, event, timer

EXPECTED = """
kind                        owner  parker  acquirer  unfenced       auditor  store  operator
STARTED                     -      -       -         -              -        -      -
SUSPENDED                   r      -       -         pr             -        pr     -
RESUMED                     -      -       k         -              -        k      -
COMPLETED                   r      -       -         pr             -        -      -
FAILED                      r      -       -         pr             -        -      prk
CANCELLED                   r      -       -         pr             -        p      prk
CONTINUED                   r      -       -         pr             -        -      -
CANCEL_REQUESTED            -      -       -         -              -        prk    -
DENIED                      -      -       -         -              prke     -      -
MIGRATED                    -      -       -         -              prke     -      -
ANNOTATED                   -      -       -         -              prke     -      -
OUTCOME_RECORDED            -      -       -         -              e        -      -
STEP_STARTED                r      k       -         prk            -        -      -
STEP_COMPLETED              r      k       -         prk            -        -      -
STEP_FAILED                 r      k       -         prk            -        -      -
STEP_RETRIED                r      k       -         prk            -        -      -
EFFECT_INTENT               r      k       -         prk            -        -      -
EFFECT_DONE                 r      k       -         prk            -        -      -
EFFECT_FAILED               r      k       -         prk            -        -      -
CANCEL_HEARD                r      -       -         pr             -        -      -
MESSAGE_CONSUMED            r      -       -         pr             -        k      -
MESSAGE_SET_ASIDE           r      -       -         pr             -        -      -
CHILD_STARTED               r      -       -         pr             -        -      -
CHILD_OUTCOME               r      -       -         pr             -        k      -
MESSAGE_REPLIED             r      -       -         pr             -        -      -
MESSAGE_REJECTED            r      -       -         pr             -        -      -
APPROVAL_REQUESTED          r      -       -         pr             -        -      -
APPROVAL_CLOSED             r      -       -         pr             -        prk    -
RERUN                       -      -       -         -              -        pr     -
CHILD_RERUN                 -      -       -         -              -        pr     -
KEPT                        -      -       -         -              -        pr     -
DEBOUNCED                   -      -       -         -              -        p      -
PATCHED                     r      -       -         pr             -        -      -
STEP_DELAYED                r      -       -         pr             -        -      -
STEP_BEGUN                  r      -       -         pr             -        -      -
DEBTS_CHANGED               r      -       -         pr             -        prke   -
UNWINDING                   r      -       -         pr             -        -      -
ITEMS_COUNTED               r      -       -         pr             -        -      -
(any-other)                 r      k       -         prk            -        -      -
"""
"""Statuses: p pending, r running, k parked, e ended. Store: events written by start, park, resume, send, cancel, claim.

"""

LETTERS = {
    "p": {Status.PENDING},
    "r": {Status.RUNNING},
    "k": {Status.PARKED},
    "e": {Status.COMPLETED, Status.FAILED, Status.CANCELLED, Status.CONTINUED},
    "-": set(),
}

Table = Mapping[EventKind | None, Mapping[Writer, frozenset[Status]]]


def read_expected() -> dict[tuple[EventKind | None, Writer], set[Status]]:
    """Return the cells of the table above."""
    header, *rows = (line.split() for line in EXPECTED.strip().splitlines())
    writers = [Writer(name) for name in header[1:]]
    return {
        (_kind(name), writer): set().union(*(LETTERS[letter] for letter in cell))
        for name, *cells in rows
        for writer, cell in zip(writers, cells, strict=True)
    }


def _kind(name: str) -> EventKind | None:
    names = (name, f"EXECUTION_{name}")
    return next((kind for kind in EventKind if kind.value in names), None)


def list_differences(table: Table) -> list[tuple[EventKind | None, Writer]]:
    """Return the cells in which a table differs from the one above."""
    return [cell for cell, statuses in read_expected().items() if table[cell[0]].get(cell[1], frozenset()) != statuses]


def test_legality_table_matches_the_expected_one():
    """I7: the table defines which kind of event each writer may append in which status."""
    assert len(read_expected()) == (len(EventKind) + 1) * len(Writer)
    assert list_differences(LEGAL) == []


@pytest.mark.exhaustive(every=23, for_release=True)
@pytest.mark.parametrize("kind", list(LEGAL))
@pytest.mark.parametrize("writer", list(Writer))
def test_changed_legality_cell_is_detected(kind, writer):
    """Adding or removing a status in any cell is detected."""
    changed = LEGAL[kind].get(writer, frozenset()) ^ {Status.RUNNING}

    assert list_differences({**LEGAL, kind: {**LEGAL[kind], writer: changed}}) == [(kind, writer)]


def test_kind_without_legality_entry_fails_at_import():
    """A kind without an entry in the table fails at import, not in production."""
    source = inspect.getsource(legality)
    without = source.replace("    EventKind.STEP_STARTED: _WORK,\n", "")

    assert without != source
    assert set(LEGAL) == {*EventKind, None}
    with pytest.raises(TypeError, match="STEP_STARTED"):
        exec(without, {"__name__": "without"})


def test_nothing_can_be_appended_to_a_deleted_execution():
    """I5: nothing can be appended to a deleted execution."""
    assert not any(is_legal(kind, writer, Status.DELETED) for kind in (*EventKind, "any") for writer in Writer)


@pytest.mark.parametrize("kind", list(CALL_OF))
def test_append_of_a_kind_with_its_own_call_names_that_call(kind):
    """Kinds that belong to a call of their own can't be appended, and the error names that call."""
    error = check_refused(IllegalTransition, lambda: check_appendable(kind.value))

    assert CALL_OF[kind] in error.detail


@pytest.mark.parametrize("kind", ["order.placed", "STEP_STARTED", "EXECUTION_COMPLETED", "EXECUTION_HIBERNATED"])
def test_kinds_without_their_own_call_can_be_appended(kind):
    """An application's kind can be appended, even if a newer server has a kernel event of this name."""
    check_appendable(kind)


def test_illegal_transition_names_kind_writer_and_status():
    """The error contains kind, writer and status."""
    driver = StoreHarness().start_parked(timer())

    error = check_refused(IllegalTransition, lambda: driver.append("EXECUTION_COMPLETED"))

    assert error.extensions == {"kind": "EXECUTION_COMPLETED", "writer": "parker", "state": "parked"}


@pytest.mark.parametrize("late", ["order.placed", "STEP_COMPLETED", "EFFECT_DONE"])
def test_ignorable_events_are_accepted_after_a_park(late):
    """The last owner may append ignorable events after its park, until its lease ends."""
    driver = StoreHarness().start_parked(timer(1_000))

    driver.append(late)

    assert (driver.kinds[-1], driver.head.park_seq) == (late, driver.park_seq)


def test_owner_can_cancel_only_after_a_request():
    """An owner may end an execution as cancelled only after a cancel request."""
    driver = StoreHarness().start_owned()

    check_refused(IllegalTransition, lambda: driver.append("EXECUTION_CANCELLED"))
    driver.cancel()
    driver.append("EXECUTION_CANCELLED")

    assert driver.head.status is Status.CANCELLED


def test_cancelled_event_names_its_cause():
    """The event that ends a cancelled execution names the cause, here a passed deadline."""
    harness = StoreHarness()
    driver = harness.start_owned(timeout_ms=1_000)
    harness.clock.advance(1_000)
    driver.cancel(by="deadline", reason="out of time")

    driver.append(event("EXECUTION_CANCELLED", {"refunded": True}))

    assert driver.log[-1].payload.parse() == {
        "by": "deadline",
        "reason": "out of time",
        "detail": {"refunded": True},
    }


def test_nothing_may_follow_a_terminal_event_in_one_append():
    """I6: nothing may follow a terminal event in the same append."""
    driver = StoreHarness().start_owned()

    for after in ("order.placed", "EXECUTION_FAILED", "EXECUTION_COMPLETED"):
        check_refused(IllegalTransition, lambda after=after: driver.append("EXECUTION_COMPLETED", after))

    assert driver.kinds == ["EXECUTION_STARTED"]
