"""Kinds of events, and which of them answer a park."""

import inspect

import pytest

from loom.kernel.model import events
from loom.kernel.model.events import AUDIT_KINDS, TERMINAL_KINDS, EventKind, is_answering, is_progress, kind_of

ANSWERING = {
    "EXECUTION_RESUMED",
    "EXECUTION_SUSPENDED",
    "EXECUTION_COMPLETED",
    "EXECUTION_FAILED",
    "EXECUTION_CANCELLED",
    "EXECUTION_CONTINUED",
}


def test_answering_kinds_are_as_listed():
    """Exactly these kinds answer a park."""
    assert {kind.value for kind in EventKind if kind.answering} == ANSWERING


@pytest.mark.parametrize("kind", list(EventKind))
def test_kind_without_answering_flag_fails_at_import(kind):
    """I15: each kind must say whether it is answering. There is no default."""
    source = inspect.getsource(events)
    silent = source.replace(f'"{kind}", {kind.answering}', f'"{kind}"')

    assert silent != source
    with pytest.raises(TypeError):
        exec(silent, {"__name__": events.__name__})


def test_unchanged_kinds_can_be_imported():
    """The unchanged module can be imported, so the test above fails for the right reason."""
    exec(inspect.getsource(events), {"__name__": events.__name__})


@pytest.mark.parametrize("kind", list(EventKind))
@pytest.mark.parametrize("stamped", [True, False])
def test_stamp_does_not_matter_for_known_kinds(kind, stamped):
    """I15: for a known kind the table decides, not the stamp."""
    assert is_answering(kind.value, stamped) is kind.answering


def test_unknown_kind_is_answering_only_if_stamped():
    """I15: an unknown kind is answering if a newer server stamped it, and ignorable if an application wrote it."""
    assert is_answering("EXECUTION_HIBERNATED", True) is True
    assert is_answering("EXECUTION_HIBERNATED", False) is False


@pytest.mark.parametrize("stamp", ["true", 1, "yes"])
def test_only_json_true_is_a_stamp(stamp):
    """I15, H18: only the JSON value `true` is a stamp, not the string "true"."""
    assert is_answering("EXECUTION_HIBERNATED", stamp) is False


def test_terminal_kinds_are_answering_and_audit_kinds_are_not():
    """I14: an event that ends an execution also answers its park. An audit event never does."""
    assert all(kind.answering for kind in TERMINAL_KINDS)
    assert not any(kind.answering for kind in AUDIT_KINDS)


def test_every_kind_is_progress_unless_it_begins_something():
    """I27: kinds that only begin something are no progress. Unknown kinds count as progress."""
    beginnings = {kind for kind in EventKind if not is_progress(kind)}

    assert beginnings == {
        EventKind.STEP_STARTED,
        EventKind.STEP_RETRIED,
        EventKind.EXECUTION_STEP_DELAYED,
        EventKind.EXECUTION_STEP_BEGUN,
        EventKind.EFFECT_INTENT,
    }
    assert is_progress("order.placed")


def test_kinds_are_compared_exactly():
    """I15: kinds are compared exactly, including case and spaces."""
    assert all(kind_of(kind.value) is kind for kind in EventKind)
    assert kind_of("execution_resumed") is kind_of(" EXECUTION_RESUMED") is kind_of("order.placed") is None
