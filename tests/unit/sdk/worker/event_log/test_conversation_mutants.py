"""Each guard of conversations is needed by a test."""

import pytest

from loom.client.conversations import read_descendants
from loom.kernel.explain.conversations import fold
from loom.worker.event_log.conversations import _Members
from loom_cli.frame.conversations import format_conversation
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.unit.cli import test_show_conversations as shown
from tests.unit.sdk.worker.event_log import test_recorded_conversations as recorded

MUTANTS = {
    "an answer bypasses the codec": (
        (_Members.add, "in (INPUT, ANSWER)", "== INPUT"),
        recorded.test_a_codec_covers_prompts_and_answers_but_not_the_usage,
    ),
    "a prompt overfills its event": (
        (_Members.add, "> room:", "< 0:"),
        recorded.test_a_prompt_that_its_codec_makes_too_large_is_left_out,
    ),
    "a tool goes to the newest agent": (
        (fold._choose_turn, "pairs)))", "())))"),
        shown.test_agents_side_by_side_keep_their_own_tools_and_sub_agents,
    ),
    "a park counts as a lost attempt": (
        (fold.Conversation._resume, "event.fence + 1", "event.fence"),
        lambda: shown.test_after_a_park_only_a_further_owner_means_that_an_attempt_was_lost(is_lost=False),
    ),
    "a second call hides the first": (
        (fold.Conversation._begin_tool, "if call.seq:", "if False:"),
        shown.test_a_tool_that_is_called_again_keeps_its_first_step,
    ),
    "an attached child counts twice": (
        (read_descendants, "row.child in known", "False"),
        shown.test_a_child_that_is_attached_twice_counts_once,
    ),
    "a model controls the terminal": (
        (format_conversation, "(visible(", "(("),
        shown.test_a_models_text_can_neither_control_the_terminal_nor_pass_for_an_entry,
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_fault_is_caught(name):
    """Negative control for the tests of conversations."""
    change, check = MUTANTS[name]

    with rewrite_in_place(*change), pytest.raises(AssertionError):
        check()
