"""Workflows read their callers, and keep them from approving their own requests."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from contextlib import nullcontext, suppress

import pytest

import loom
from loom.errors import Forbidden
from loom.kernel import calls as c
from loom.testing import explore
from loom.worker.received import Received
from loom.worker.run.starter import Starter
from tests.fixtures.documents import list_blocks
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.sdk.scenes import scene


@loom.workflow
async def refund(ctx):
    with suppress(Exception):
        return await ctx.approval("refund", by=["cfo"], groups=["finance"], not_by=ctx.caller), ctx.caller


@loom.workflow
async def whose(ctx):
    return ctx.caller


async def start_refund(env, status="parked"):
    env.work(refund)
    with env.signed_in("ada"):
        await env.client.start(refund.options(id="w"))
    await env.until("w", status)


async def check_deciders(env, id="w", name="bob", groups="finance"):
    for barred, own in (("ada", "finance"), ("eve", "sales"), ("finance", "cfo")):
        with env.signed_in(barred, groups=own), pytest.raises(Forbidden):
            await env.client.decide(id, "refund", False)
    with env.signed_in(name, groups=groups):
        await env.client.decide(id, "refund", True)
    assert list(await env.client.result(id)) == [True, "ada"]


@pytest.mark.parametrize(("name", "groups"), [("bob", ["sales", "finance"]), ("cfo", [])])
@scene
async def test_a_name_or_a_group_admits_all_but_the_caller(env, name, groups):
    await start_refund(env)

    assert "by cfo or the group finance other than ada" in (await env.client.why("w")).sentence
    await check_deciders(env, "w", name, groups)


@scene
async def test_the_advice_of_a_server_without_keys_works(env):
    await start_refund(env)

    with pytest.raises(Forbidden, match=r"your name as `decided_by`.*your group as `groups`"):
        await env.client.decide("w", "refund", True)
    decided = await env.client.decide("w", "refund", True, decided_by="bob", groups="finance")

    assert (decided.decided_by, decided.groups, decided.not_by) == ("bob", ("finance",), ("ada",))


@pytest.mark.parametrize("new_id", [None, "fork"])
@scene
async def test_a_rerun_keeps_the_caller_and_the_deciders(env, new_id):
    await start_refund(env)
    place = {"namespace": env.client.namespace, "execution_id": "w", "incarnation": "*"}
    await env.memory.ask(c.Terminate(**place))

    with env.signed_in("operator"):
        await env.memory.ask(c.Rerun(**place, new_id=new_id))
    await env.until(new_id or "w", "parked")

    await check_deciders(env, new_id or "w")


@scene
async def test_an_unknown_caller_blocks_although_the_workflow_catches_errors(env):
    env.work(refund)
    await env.client.start(refund.options(id="w"))
    await env.until("w", "blocked")

    assert "pass the name as an argument" in (await env.client.why("w")).sentence
    assert not env.memory.rows.approval_rows


@pytest.mark.parametrize("is_mutant", [False, True])
@scene
async def test_the_block_for_an_unknown_caller_has_the_line_of_the_approval(env, is_mutant):
    with patch_function("_locate_block", nullcontext, Starter)() if is_mutant else nullcontext():
        env.work(refund)
        await env.client.start(refund.options(id="w"))
        await env.until("w", "blocked")

    assert ("await ctx.approval(" in (await env.client.why("w")).sentence) != is_mutant


@scene
async def test_approvals_with_different_exclusions_are_one_need(env):
    await start_refund(env)
    with env.signed_in("bob"):
        await env.client.start(refund.options(id="other"))
    await env.until("other", "parked")

    (need,) = (await env.memory.ask(c.ListNeeds())).items

    assert (need.count, "other than" in need.text) == (2, False)


@scene
async def test_a_deploy_that_adds_an_exclusion_lets_waiting_executions_finish(env):
    @loom.workflow(name="refund")
    async def before(ctx):
        return await ctx.approval("refund")

    old = env.work(before)
    execution = await env.client.start(before)
    await env.until(execution.id, "parked")
    await env.stop(old)
    env.work(refund)
    await execution.decide("refund", True)

    assert list(await execution.result()) == [True, None]


@pytest.mark.parametrize(
    ("options", "reason"),
    [({"groups": []}, "pass None"), ({"not_by": [7]}, "as a text"), ({"not_by": ""}, "empty name")],
)
@scene
async def test_mistaken_deciders_block(env, options, reason):
    @loom.workflow
    async def mistaken(ctx):
        await ctx.approval("refund", **options)

    env.work(mistaken)
    await env.client.start(mistaken.options(id="w"))
    await env.until("w", "blocked")

    assert reason in (await env.client.why("w")).sentence


@scene
async def test_messages_and_requests_have_callers_and_keep_their_form(env):
    @loom.workflow
    async def listen(ctx):
        message, request = await ctx.receive(["note"]), await ctx.request("who")
        assert message == Received("note", 1)
        await request.reply([message.caller, request.caller, message])

    env.work(listen)
    execution = await env.client.start(listen)
    with env.signed_in("ada"):
        await execution.send("note", 1)
    with env.signed_in("bob"):
        callers = await execution.ask("who")

    assert callers[:2] == ["ada", "bob"]
    replied = [each async for each in env.client.events(execution.id) if each.kind.endswith("REPLIED")]
    assert replied[0].payload["payload"][2] == {"name": "note", "payload": 1}


@scene
async def test_a_debounced_start_without_a_caller_does_not_inherit_one(env):
    env.work(whose)
    with env.signed_in("ada"):
        await env.client.start(whose.options(id="w", debounce=5))
    execution = await env.client.start(whose.options(id="w", debounce=5))

    assert await execution.result() is None


@scene
async def test_the_manuals_example_passes(env):
    names = {"loom": loom}
    for block in list_blocks("docs/workflows/approvals.md", "Approvals"):
        exec(block, names)

    await names["test_a_colleague_approves"](env)


def test_an_exploration_has_a_caller_and_an_admitted_decider():
    results = []

    explore(refund, decisions={"refund": True}, compare=results.append)

    assert {tuple(result) for result in results} == {(True, "explorer")}
