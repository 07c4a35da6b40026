"""A backtest of unchanged code finds nothing, whatever has happened to the executions."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from loom.worker.replay.differences import Comparison
from loom_cli.commands.replay.verdicts import ReplayJob, judge
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tools.drills.shop import trials
from tools.drills.shop.drawing import draw_story
from tools.drills.shop.programs import Program, Release
from tools.drills.shop.stories import Deploy, Order, Story, Terminate
from tools.drills.shop.world import Store


def list_differences(story, **release):
    """Play the story without its deploys, and backtest each ended run with this release."""
    stores = []
    story = replace(story, events=tuple(each for each in story.events if not isinstance(each, Deploy)))
    with patch.object(trials, "Store", lambda: stores.append(Store()) or stores[0]):
        trials.play(story)
    rows, workflows = (
        stores[0].rows,
        Program(story, Release(has_undo=not story.has("order unprotected"), **release), None, None).workflows,
    )
    for head in (each for each in rows.heads.values() if each.ended):
        job = ReplayJob(workflow="", head=head, events=tuple(rows.log[head.row_id]), has_codec=False, is_backtest=True)
        yield judge(workflows[head.workflow], job).difference


@pytest.mark.exhaustive(every=5, for_release=True)
@pytest.mark.parametrize("seed", range(20))
def test_unchanged_code_has_no_difference(seed):
    """The stories have cancels, terminates, crashes, reruns and undos."""
    differences = list(list_differences(draw_story(seed)))

    assert differences
    assert not any(differences)


def test_an_undo_run_shows_the_difference_in_the_log_that_it_has_copied():
    """Lists only have the undo run, because it replaces the terminated one."""
    story = Story((Order(), Terminate(when="ship")), settles="undo")

    assert [each.change for each in list_differences(story, has_bug=True)] == [
        "would raise KeyError without step ship"
    ] * 2
    with rewrite_in_place(Comparison.apply, "is_undo_run = False", "is_undo_run"):
        assert None in list_differences(story, has_bug=True)


def test_a_terminate_is_no_difference():
    """The function never got to its end."""
    story = Story((Order(), Terminate(when="ship")))

    assert not any(list_differences(story))
    with rewrite_in_place(Comparison.conclude, "self._is_imposed(self._end)", "False"):
        assert any(list_differences(story))
