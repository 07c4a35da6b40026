"""The codes of blocks, and the ids of commands."""

import pytest

from loom.kernel.model import command_ids as ids
from loom.kernel.model.blocks import BlockCode, make_block, read_code
from loom.kernel.model.parks import Operator

RELEASED = {
    "KeyError at a.py:3 in order: 'x'": "error",
    "KeyError: 'x'. A resume can't help, because the event log has this error or the workflow's": "logged-error",
    "MapTooLarge at a.py:1 in order: the map of f over 9,000 items needs": "map-too-large",
    "UnawaitedFailure at a.py:3 in f: nobody has awaited a call that failed": "unawaited-failure",
    "step 0/f/0 has other arguments than in the old run: resume with --keep f": "outcome-of-other-call",
    "step 0/f/0 has other arguments than in the old run: to use the old idempotency key": "key-of-other-call",
    "step 0/f/0 may have been reversed: resume with --keep f to use the old idempotency key": "key",
}


@pytest.mark.parametrize("reason", RELEASED)
def test_only_an_old_block_is_recognised_by_its_words(reason):
    """The message of a user's exception may have the same words."""
    assert read_code(Operator(reason=reason)) == RELEASED[reason]
    assert read_code(make_block(BlockCode.ERROR, reason)) == "error"


@pytest.mark.parametrize("name", ["charge", "GET /orders/1", "#1/#2", "/"])
def test_a_name_may_contain_the_separators_of_an_id(name):
    """Users choose the names of steps and messages."""
    id = ids.make_command_id("0.12", name, 3)

    assert (ids.branch_in(id), ids.name_in(id), ids.command_of(f"{id}#1")) == ("0.12", name, id)
    assert (ids.is_command_id(id), ids.is_command_id(name), ids.branch_in_label(f"step {id}")) == (True, False, "0.12")


@pytest.mark.parametrize(
    ("advice", "code"),
    [
        ("resume with --repeat x to run it for such items, or put the change under ctx.patched", BlockCode.NEW_WORK),
        ("resume with --keep x to use the old outcome, or with --repeat x to run it again", BlockCode.OUTCOME),
    ],
)
def test_a_question_of_0_5_0_gets_its_code(advice, code):
    """A step's name may have the words of the question, but can't end the reason."""
    reason = f"step 0/x/0 is new to an item that had finished in the old run: {advice}"

    assert read_code(make_block(BlockCode.OUTCOME, reason)) == code
