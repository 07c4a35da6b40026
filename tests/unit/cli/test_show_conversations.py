"""The fold of conversations, as `loom show` prints it."""

import asyncio
import re
import zlib
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.explain.conversations.entries import Entry
from loom.kernel.explain.conversations.lines import Line
from loom.kernel.model.conversations import ToolCall
from loom.kernel.model.parks import Message, MessageWait
from loom.kernel.model.raw_json import RawJson
from loom.kernel.text.events import format_value
from loom.worker.commands.conversations import under_call
from tests.fixtures.cli.shell import Shell
from tests.fixtures.conversations import USAGE, make_turn, research, run, say, start, support, use
from tests.fixtures.kernel.drivers import LEASE_MS, event


def show(store, *options):
    """Return the totals, and the conversation without the facts behind each title."""
    shell = Shell()
    shell.store = store
    totals, _, talk = asyncio.run(shell("show", "e", "--conversation", *options)).out.partition("\n\n")
    return " ".join(totals.split()), re.sub(r"(?<=\w) \(.*\)$", "", talk, flags=re.MULTILINE).splitlines()


def test_a_conversation_has_tools_children_handoffs_and_approvals_in_their_places():
    """The totals include the child. Each answer has used the id 1 for its tool call."""
    totals, talk = show(run(support, "lost"))

    assert totals == "model calls 5 tokens 500 in · 50 out cost $0.0500"
    assert talk == [
        *("user", "  | lost", "support", "  | Let me look."),
        *("tool track", '  > {"order":17}', "  < lost", "  ! Retried after ConnectionError: no route"),
        *("tool consult", "  < covered", "    child research"),
        *("        user", "          | lost", "        researcher"),
        *("        tool search", '          > {"for":"lost"}', '          < ["rule 4"]'),
        *("        researcher", "          | It is covered."),
        *("support", "handoff to billing", "billing", "  | lost"),
        *("tool refund", '  > {"cents":5}', "    approval refund"),
    ]


def test_the_plain_command_has_the_conversation_and_readable_rows():
    """The steps are named `request` and `call_tool`."""
    shell = Shell()
    shell.store = run(research, "lost")

    printed = asyncio.run(shell("show", "e")).out

    assert "researcher (small · 100 in · 10 out · $0.0100 · 1s)" in printed
    assert re.search(r"model +researcher: small +completed +calls search\n.* tool +search +completed", printed)


def test_a_denial_with_a_reason_shows_both():
    """Its decision isn't `false`."""
    row = SimpleNamespace(kind="approval", state="completed", text=format_value({"deny": "too much"}))
    line = Line(Entry(seq=1), row, tree=None, depth=0, totals=None)

    assert (line.state, line.text) == ("denied", '{"deny":"too much"}')


def test_agents_side_by_side_keep_their_own_tools_and_sub_agents():
    """All tool calls have the same id, and their events alternate."""

    async def agent(name):
        await say(name, None, ToolCall(id="1", name="delegate"), run=name)
        with under_call("1"):
            await say("inner", None, call := ToolCall(id="1", name="search"), run=f"{name}-inner")
            await use(call, name)
        await say(name, run=name)

    @loom.workflow
    async def both(ctx):
        await asyncio.gather(agent("a"), agent("b"))

    _, talk = show(run(both))

    assert talk == [
        line
        for name in "ab"
        for line in (name, "tool delegate", "    inner", "    tool search", f"      < {name}", name)
    ]


def test_a_coded_conversation_keeps_its_shape_and_its_totals():
    """Only the steps show which tools an answer has asked for."""
    totals, talk = show(run(support, "secret", codec=SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)))

    assert totals.endswith("cost $0.0500")
    assert talk[:7] == ["prompt", "  | (coded)", "support", "  | (coded)", "tool track", "  > (coded)", "  < (coded)"]
    assert talk[-4:] == ["  | (coded)", "tool", "  > (coded)", "    approval refund"]


def test_a_models_text_can_neither_control_the_terminal_nor_pass_for_an_entry():
    """Its line breaks stay."""
    driver = start()
    driver.append(*make_turn(0, "\x1b[2J\rok\napproval refund\u202e"))

    assert show(driver.harness.store)[1] == ["chat", r"  | \x1b[2J\rok", r"  | approval refund\u202e"]


def test_a_running_model_call_shows_what_its_last_attempt_has_written():
    """An attempt replaces the reports of the one before."""
    driver = start()
    driver.append(make_turn(0)[0])
    for place, text in ((0, "Stale"), (0, "Hel"), (1, "lo")):
        driver.harness.do(c.AddReport(**driver.writer, step="0/ask/0", start=place, values=RawJson.of([text])))

    assert show(driver.harness.store)[1] == ["chat", "  | Hello"]


@pytest.mark.parametrize(
    ("usage", "cost"),
    [
        ([USAGE | {"cost": None}], "at least $0.0100 note The price of small is unknown."),
        ([USAGE | {"cost": 0.000012, "currency": "EUR"}], "0.000012 EUR + $0.0100 note Prompts"),
        (None, "at least $0.0100 note The usage of 1 attempt is unknown."),
        ([{"model": 1}], "at least $0.0100 note The usage of 1 attempt is unknown."),
    ],
)
def test_a_total_never_hides_what_it_lacks(usage, cost):
    """Nor does it add up different currencies."""
    driver = start()
    driver.append(*make_turn(0), *make_turn(1, usage=usage))

    assert f"cost {cost}" in show(driver.harness.store)[0]


def test_attempts_that_were_lost_or_never_ended_make_the_total_partial():
    """The provider may have charged for them."""
    driver, (begin, end) = start(), make_turn(0)
    driver.append(begin)
    driver.harness.clock.advance(LEASE_MS + 1)
    driver.claim().append(end, make_turn(1)[0], "EXECUTION_COMPLETED")

    assert "at least $0.0100 note The usage of 2 attempts is unknown." in show(driver.harness.store)[0]


@pytest.mark.parametrize("is_lost", [False, True])
def test_after_a_park_only_a_further_owner_means_that_an_attempt_was_lost(is_lost):
    """The model call has waited for a rate."""
    driver, (begin, end) = start(), make_turn(0)
    driver.append(begin, event("EXECUTION_STEP_DELAYED", {"command": "0/ask/0", "type": "step", "rate": "models"}))
    driver.park(MessageWait(id="w", message=Message(name="go")))
    driver.send("go")
    for _ in range(1 + is_lost):
        driver.harness.clock.advance(LEASE_MS + 1)
        driver.claim()
    driver.append(end)

    assert ("at least" in show(driver.harness.store)[0]) == is_lost


def test_a_deleted_child_is_counted_as_left_out():
    """Its parent may be kept for longer."""
    driver = start()
    child = driver.start_child("a").claim()
    for each in (child, driver):
        each.append(*make_turn(0), "EXECUTION_COMPLETED")
    child.delete()

    assert "at least $0.0100 note The totals leave out 1 child:" in show(driver.harness.store)[0]


def test_failed_attempts_and_agents_inside_ordinary_steps_count():
    """The start of such a step doesn't show that it has an agent."""
    driver, step = start(), {"command": "0/summarize/0", "type": "step"}
    end = step | {"usage": [USAGE], "failure": {"type": "Late", "message": "too late"}}
    driver.append(event("STEP_STARTED", step), event("STEP_RETRIED", end), event("STEP_FAILED", end))

    totals, talk = show(driver.harness.store)

    assert (totals.endswith("cost $0.0200"), talk) == (True, ["step summarize", "  ! Late: too late"])


@pytest.mark.parametrize(("limit", "value"), [("EXECUTIONS_MAX", 2), ("EVENTS_MAX", 6), ("BYTES_MAX", 700)])
def test_children_beyond_the_limits_are_counted_as_left_out(monkeypatch, limit, value):
    """The parent has no agent of its own."""
    monkeypatch.setattr(f"loom.client.conversations.{limit}", value)
    driver = start()
    for key in "abc":
        driver.start_child(key).claim().append(*make_turn(0))

    assert "at least $0.0200 note The totals leave out 1 child:" in show(driver.harness.store)[0]


def test_a_later_run_says_that_earlier_ones_are_left_out():
    """Each run has its own conversation."""

    @loom.workflow
    async def chat(ctx, is_first):
        await say("chat")
        if is_first:
            ctx.continue_as_new(False)

    assert "at least $0.0100 note The totals leave out earlier runs" in show(run(chat, True))[0]


def test_only_all_prints_a_long_conversation_whole():
    """The totals cover it either way."""
    driver = start()
    for number in range(70):
        driver.append(*make_turn(number, "x" * 9_000))

    (totals, talk), (_, whole) = show(driver.harness.store), show(driver.harness.store, "--all")

    assert ("$0.7000" in totals, "10 earlier entries" in totals, len(talk)) == (True, True, 120)
    assert talk[-1].endswith("(--all shows the rest)")
    assert whole == ["chat", "  | " + "x" * 9_000] * 70


def test_a_child_that_is_attached_twice_counts_once():
    """It has only spent the money once."""
    driver = start()
    driver.harness.start_owned(id="shared", namespace="default").append(*make_turn(0))
    for key in "ab":
        driver.harness.do(c.Attach(**driver.writer, batch_id=key, child_key=key, child_id="shared", chain="*"))

    assert "cost $0.0100" in show(driver.harness.store)[0]


def test_a_tool_that_is_called_again_keeps_its_first_step():
    """Frameworks do that after an approval for which the tool itself has asked."""

    @loom.workflow
    async def twice(ctx):
        await say("chat", None, call := ToolCall(id="1", name="pay"))
        await use(call, "ask first")
        await use(call, "paid")

    assert show(run(twice))[1] == ["chat", "tool pay", "  < paid", "    step pay", '      | "ask first"']
