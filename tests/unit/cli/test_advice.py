"""An operator who follows the advice of `loom why`, `loom needs` or the console ends the trouble, with right books.

The stories are in `tests/fixtures/advice/stories`, and `plots.py` beside them explains how to add one.
"""

import asyncio
import re
from pathlib import Path

import pytest

import loom
import tests.fixtures.advice.stories  # noqa: F401 - adds the stories
from loom.kernel import calls as c
from loom.kernel.explain.culprits import BY_URGENCY
from loom.kernel.model.blocks import BlockCode
from tests.fixtures.advice.plots import STORIES, play
from tests.fixtures.advice.world import DAY, HOUR
from tests.fixtures.sdk.virtually import virtually

ROOT = Path(__file__).parents[3]
SYSTEM_STORIES = ROOT / "tests/system/cli/test_advice.py"

pytestmark = pytest.mark.filterwarnings("ignore:coroutine 'notify' was never awaited")  # the mistake of one story

PASSES = "it passes by itself, so there is no advice to follow"
WITHOUT_STORY = {
    **dict.fromkeys(("satisfied", "replacement", "debounced", "runnable", "owned", "pause-over"), PASSES),
    **dict.fromkeys(("budget-held", "rate", "slow-retry", "timer", "children"), PASSES),
    "unknown-tail": "only a later release of Loom writes such an event, and the advice is to install that release",
    "blocked-parent": "its advice is to ask about the parent, whose stories have the code `dropped-child`",
    "child-work": "it takes over 500 failed children, so tests/unit/sdk/reruns/test_rerun_rule.py lowers that limit",
    "unfit-result": "only an operator causes it, and tests/unit/sdk/reruns/test_rerun_rule.py follows the advice",
    "circle": "Loom refuses the attach that would close a circle, so no workflow can be made to show it",
    "no-queue": "only another engine, which claims by id, starts a fenced execution without a queue",
}
"""The codes that have no story, each with its reason."""


def list_plays(*, is_main):
    """Return the main plays, or all others. The main ones have each screen of a story, with its first form."""
    return [
        pytest.param(name, form, screen, id=f"{name}-{form}-{screen}")
        for name, story in STORIES.items()
        for form in story.forms
        for screen in story.first_screens
        if is_main == (form == story.forms[0])
    ]


@pytest.mark.exhaustive(every=37)
@pytest.mark.parametrize(("name", "form", "screen"), list_plays(is_main=True))
def test_the_advice_ends_the_trouble(name, form, screen):
    """The ledger has each wanted effect once, and `loom needs` is empty."""
    play(name, form, screen)


@pytest.mark.exhaustive(for_release=True)
@pytest.mark.parametrize(("name", "form", "screen"), list_plays(is_main=False))
def test_the_advice_ends_the_trouble_in_each_form_on_each_screen(name, form, screen):
    """These are the remaining combinations."""
    play(name, form, screen)


def list_documented_needs():
    """Return the codes in the first column of the manual's tables of needs."""
    page = (ROOT / "docs/reference/needs.md").read_text()
    tables = re.findall(r"^\| need \| cause .*?\n\n", page, re.MULTILINE | re.DOTALL)
    cells = [
        line.split("|")[1].partition(", with the error")[0] for table in tables for line in table.splitlines()[:-1]
    ]
    return {code for cell in cells for code in re.findall(r"`([a-z-]+)`", cell)}


def test_the_manual_lists_each_need_of_the_source():
    """The next test takes the needs from the manual, so a new need must get there first."""
    source = "".join(file.read_text() for file in (ROOT / "shared/sdk/src/loom/kernel").rglob("*.py"))
    made = re.findall(r'(?:Need\(\s*code=|_make_need\(|NeedyExecution.of\(head, c.Reason\(code=)"([a-z-]+)"', source)
    found = re.findall(r'"([a-z-]+)": _find_', source)
    of_schedules = [f"schedule-{kind}" for kind in re.findall(r'\b_trouble\("([a-z-]+)"', source)]

    assert made
    assert found
    assert of_schedules
    assert {*made, *found, *of_schedules} <= list_documented_needs()


def test_each_code_has_a_story_or_a_reason():
    """A story fails if it doesn't show the codes that it claims, so the claims can be trusted here."""
    claimed = {code for story in STORIES.values() for code in story.codes.split()}
    claimed |= {f"need:{code}" for code in re.findall(r'await_need\("([a-z-]+)"\)', SYSTEM_STORIES.read_text())}
    needs = list_documented_needs()
    known = {f"need:{code}" for code in needs} | {f"block:{code}" for code in BlockCode}
    known |= {f"why:{code}" for code in BY_URGENCY if code not in needs}

    assert {code.partition(":")[2] for code in known - claimed} == WITHOUT_STORY.keys()
    assert {code for code in claimed if code.startswith("need:")} <= known, "the manual's tables lack a need"


@pytest.mark.parametrize(("overlap", "is_held"), [("skip", True), ("wait", True), ("allow", False)])
@virtually
async def test_the_need_of_a_blocked_run_names_the_schedule_that_waits_for_it(env, overlap, is_held):
    """Otherwise the operator wouldn't know that the block is urgent."""

    @loom.job(schedule=loom.Every(DAY, overlap=overlap), on_bug="block")
    def report():
        raise KeyError("total")

    env.work(report)
    await asyncio.sleep(DAY + HOUR)

    (need,) = (await env.memory.ask(c.ListNeeds())).items
    assert need.code == "blocked"
    assert need.text.endswith("(the schedule report starts no run meanwhile)") == is_held
