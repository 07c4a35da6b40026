"""The flags of each replay number."""

from dataclasses import asdict

import pytest

from loom.kernel.model.gates import FEATURES, replay_of
from loom.kernel.model.replay_rules import REPLAY, rules_of

ADDED = {
    1: "",
    2: "numbers_child_keys",
    3: "hears_cancels writes_later gathers_one_by_one",
    4: "keeps_types records_defaults compares_fields codes_everything",
    5: "",
    6: "",
    7: "reads_base64 tolerates_data digests_inputs stops_children finishes_cleanups marks_cleanups records_zones "
    "blocks_begun_maps",
    8: "keeps_debts renews_with_appends ends_in_order binds_arguments calls_approved_once",
    9: "narrows_repeats "
    "keeps_doubts lists_iterables follows_names converts_libraries records_waits lists_kept numbers_agents "
    "defers_payments counts_items",
    10: "expires_after_moves tables_notes blocks_after_quit",
    11: "reads_late_time blocks_after_exit takes_early_inputs",
    12: "forgets_cancels marks_cleanup_tasks",
}


@pytest.mark.parametrize("number", range(1, REPLAY + 1))
def test_a_number_has_the_rules_that_it_was_released_with(number):
    """If a flag moved to another number, stored logs would replay differently."""
    flags = {name for name, value in asdict(rules_of(number)).items() if value is True}

    assert flags == {name for each in range(1, number + 1) for name in ADDED[each].split()}


def test_a_log_in_a_new_database_has_all_rules():
    """A new flag needs a gate that leads to its number."""
    assert all(asdict(rules_of(replay_of(FEATURES))).values())
