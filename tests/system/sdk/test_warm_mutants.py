"""Workers whose cache or whose parks for many children are broken on purpose. Each must fail a test."""

import pytest

from loom.worker.event_log import key_samples
from loom.worker.replay.child_waits import ChildWaits
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run import warm_cache
from tests.fixtures.mutants.mutant import always_false, always_true, no_op
from tests.system.sdk import test_replay_laws as laws
from tests.unit.sdk import test_subjects as subjects
from tests.unit.sdk.worker.commands import test_fan_out as fan_out
from tests.unit.sdk.worker.run import test_warm as warm

TWO_WAITS = [("gather", [[("sleep", 60), ("sleep", 60)], [("child", "a"), ("sleep", 10)]])]

MUTANTS = {
    "warm after another owner": (
        (warm_cache, "is_next_claim", lambda parked, claimed: claimed.epoch == parked.epoch),
        warm.test_an_execution_that_another_worker_has_owned_is_replayed,
    ),
    "warm in a new epoch": (
        (warm_cache, "is_next_claim", lambda parked, claimed: claimed.counter == parked.counter + 2),
        warm.test_an_execution_is_replayed_in_a_new_epoch,
    ),
    "warm with other code": (
        (warm_cache, "is_same_code", always_true),
        warm.test_an_execution_whose_version_has_changed_is_replayed_with_the_new_code,
    ),
    "warm without its key": (
        (key_samples.KeySamples, "are_readable", always_true),
        lambda: subjects.test_no_step_gets_a_value_whose_key_was_destroyed_during_a_park("input", subjects.WARM),
    ),
    "one sample for all subjects": (
        (key_samples, "split_label", lambda coded: (None, coded)),
        lambda: subjects.test_no_step_gets_a_value_whose_key_was_destroyed_during_a_park("attached", subjects.WARM),
    ),
    "never warm with a codec": (
        (key_samples.KeySamples, "are_readable", always_false),
        subjects.test_an_execution_stays_warm_while_its_own_keys_are_whole,
    ),
    "open waits forgotten": (
        (WorkflowInstance, "offer_again", no_op),
        lambda: laws.check_cache_changes_nothing(TWO_WAITS),
    ),
    "children awaited for ever": (
        (ChildWaits, "_cease", no_op),
        lambda: fan_out.test_children_that_are_no_longer_awaited_do_not_wake_their_parent(None),
    ),
    "ignored child not marked again": (
        (ChildWaits, "doubt", no_op),
        lambda: fan_out.test_a_marked_child_is_awaited_again_after_a_named_group_has_ignored_it(None),
    ),
    "rest of a large group kept": (
        (WorkflowInstance, "take_left_over", lambda instance: set()),
        lambda: fan_out.test_a_large_gather_follows_its_rule({"policy": "any"}, 1, 1, None),
    ),
}


@pytest.mark.exhaustive
@pytest.mark.parametrize(("fault", "check"), MUTANTS.values(), ids=MUTANTS)
def test_each_fault_is_caught(fault, check, monkeypatch):
    """Negative control for the tests of warm executions and of many children."""
    check()

    monkeypatch.setattr(*fault)

    with pytest.raises((AssertionError, TimeoutError)):
        check()
