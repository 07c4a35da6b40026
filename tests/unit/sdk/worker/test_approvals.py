"""Approvals, from a workflow's question to its decision."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import re
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

import pytest
from pydantic import AliasChoices, BaseModel, Field

import loom
from loom.errors import AlreadyDecided, Forbidden, Invalid, NotFound
from loom.kernel import calls as c
from loom.worker.approvals import Decided
from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.scenes import read_payloads, scene


@dataclass
class Refund:
    amount: Decimal
    on: date


class Account(BaseModel):
    number: str = Field(pattern="^[0-9]+$", alias="accountNumber")


class Approve(BaseModel):
    note: str = ""


class Reject(BaseModel):
    note: str = ""
    final: bool = False


class Capped(Approve):
    limit: Decimal | None = Field(None, validation_alias=AliasChoices("maxAmount", "max"), serialization_alias="cap")


class Open(BaseModel, extra="allow"):
    pass


@dataclass
class Limit:
    cents: int | None = None


@loom.step
async def nap(seconds):
    await asyncio.sleep(seconds)


@loom.workflow
async def refund(ctx, timeout=None):
    try:
        return await ctx.approval("refund", show={"cents": 900}, timeout=timeout)
    except loom.MessageTimeout:
        return "expired"


async def start(env, workflow, *args, **options):
    worker = env.work(workflow, **options)
    execution = await env.client.start(workflow.options(id="w"), *args)
    await asyncio.sleep(2)
    return execution, worker


async def list_keys(env):
    return [approval.key async for approval in env.client.approvals()]


@scene
async def test_a_decision_is_checked_and_recorded_while_no_worker_runs(env):
    """I65: the next worker gets the first decision that fits."""
    execution, worker = await start(env, refund)
    await env.stop(worker)
    (approval,) = [each async for each in env.client.approvals("w")]

    with pytest.raises(Invalid, match="decision must be true or false"):
        await execution.decide("refund", "yes")
    with pytest.raises(NotFound, match="it waits for refund"):
        await execution.decide("refnud", True)
    decided = await execution.decide("refund", False, decided_by="ada")
    with pytest.raises(AlreadyDecided, match="already decided by ada"):
        await execution.decide("refund", True, decided_by="bob")
    env.work(refund)

    assert (approval.show, approval.schema) == ({"cents": 900}, {"type": "boolean"})
    assert (decided.show, decided.decision, decided.decided_by) == ({"cents": 900}, False, "ada")
    assert await execution.result() is False


@scene
async def test_a_decision_arrives_with_its_type_and_its_decider(env):
    """Numbers keep their digits."""

    @loom.workflow
    async def typed(ctx) -> Decided[Refund]:
        return await ctx.approval("refund", type=Decided[Refund], by="finance")

    execution, _ = await start(env, typed)
    decision = Refund(Decimal("12.50"), date(2030, 1, 2))

    with pytest.raises(Forbidden, match="only finance may decide refund, not ada"):
        await execution.decide("refund", decision, decided_by="ada")
    await execution.decide("refund", decision, decided_by="finance")

    assert repr(await execution.result()) == repr(Decided(decision, "finance"))
    assert not Decided(False, "finance")


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("type", "sent", "arrived"),
    [
        (Approve | Reject, Reject(note="fraud"), None),
        (list[Approve] | list[Reject], [Reject(note="fraud")], None),
        (dict[str, Approve | Reject], {"a": Reject(), "b": Approve()}, None),
        (Capped, Capped(maxAmount=5), None),
        (Approve, Capped(maxAmount=5), None),
        (Approve | Reject, {"final": True}, Reject(final=True)),
        (Capped, {"limit": 5}, Capped(maxAmount=5)),
        (Capped, {"max": 5}, Capped(maxAmount=5)),
        (Account, {"number": "7"}, Account(accountNumber="7")),
        (Open, {"more": 1}, Open(more=1)),
    ],
)
@scene
async def test_decisions_requests_and_replies_arrive_whole(env, type, sent, arrived):
    """Members of unions, subclasses and fields with aliases stay what they are."""

    @loom.workflow
    async def echo(ctx):
        request = await ctx.request("echo", type=type)
        await request.reply(request.payload)
        return repr(await ctx.approval("it", type=type))

    execution, _ = await start(env, echo)
    reply = await env.client.ask("w", "echo", sent, type=type)
    await asyncio.sleep(1)
    await execution.decide("it", sent)

    assert await execution.result() == repr(reply) == repr(arrived or sent)


@pytest.mark.parametrize(
    ("type", "sent", "fault"),
    [
        (Approve | Reject, {"note": "fraud"}, "decision fits Approve and Reject"),
        (Approve | Reject, Open(note="fraud"), "decision fits Approve and Reject"),
        (list[Approve] | list[Reject], [{}], "decision fits Approve and Reject"),
        (Capped, {"maxAmmount": 5}, r"decision.maxAmmount isn't allowed \(did you mean maxAmount"),
        (Capped, {"max": 5, "limit": 6}, "has a member twice"),
        (list[Limit], [{"cnets": 5}], r"decision\[0\].cnets isn't allowed"),
        (Approve, Reject(), "decision.final isn't allowed"),
    ],
)
@scene
async def test_a_decision_that_would_arrive_changed_is_refused(env, type, sent, fault):
    """The approval stays open."""

    @loom.workflow
    async def strict(ctx):
        await ctx.approval("it", type=type)

    execution, _ = await start(env, strict)

    with pytest.raises(Invalid, match=fault):
        await execution.decide("it", sent)
    assert await list_keys(env) == ["it"]


@scene
async def test_a_decision_that_only_the_workflow_can_refuse_is_asked_for_again(env):
    """The store runs no patterns or validators."""

    @loom.workflow
    async def pay(ctx):
        return (await ctx.approval("account", type=Account)).number

    execution, _ = await start(env, pay)

    await execution.decide("account", {"accountNumber": "x"})
    await asyncio.sleep(1)
    (again,) = [each async for each in env.client.approvals()]
    assert (await env.client.why("w")).sentence.endswith(f"has refused a decision: {again.problem}.")
    await execution.decide(again.key, Account(accountNumber="7"))

    assert (again.key, "should match pattern" in again.problem) == ("account~2", True)
    assert await execution.result() == "7"


@scene
async def test_every_question_of_a_chain_has_a_key_of_its_own(env):
    """I65: a repeated command can't decide the next question."""

    @loom.workflow
    async def again(ctx, runs):
        for name in ("go", "go~2", "go"):
            await ctx.approval(name)
        if runs > 1:
            ctx.continue_as_new(runs - 1)

    execution, _ = await start(env, again, 2)
    keys = []
    for _ in range(6):
        keys += await list_keys(env)
        await execution.decide(keys[-1], True)
        await asyncio.sleep(1)

    assert keys == ["go", "go~2", "go~3", "go@2", "go~2@2", "go@2~2"]


@scene
async def test_a_timeout_closes_the_approval(env):
    """I65: a later decision learns of it."""
    execution, _ = await start(env, refund, 60)

    assert await execution.result() == "expired"
    with pytest.raises(AlreadyDecided, match="timed out"):
        await execution.decide("refund", True)


@scene
async def test_a_decision_wins_if_it_reaches_the_store_before_the_timeout(env):
    """I65: the workflow has seen its timer fire, but gets the decision that the store accepted."""

    class Slow:
        async def ask(self, call):
            if any(event.kind.endswith("APPROVAL_CLOSED") for event in getattr(call, "events", ())):
                ((key, row),) = env.memory.rows.approval_rows.items()
                env.memory.rows.approval_rows[key] = replace(row, expires_at=None)  # as if the clock had gone back
                await env.client.decide("w", "refund", True)
            return await env.memory.ask(call)

    execution, _ = await start(env, refund, 60, store=Slow())

    assert await execution.result() is True


@pytest.mark.parametrize("beside", [0, 3600])
@scene
async def test_a_cancelled_wait_withdraws_its_approval(env, beside):
    """The workflow goes on, and nobody is asked any more."""

    @loom.workflow(strict=False)
    async def impatient(ctx):
        nap(beside)
        with suppress(TimeoutError):
            async with ctx.timeout(10):
                await ctx.approval("refund")
        await ctx.receive("end")

    await start(env, impatient)
    assert await list_keys(env) == ["refund"]
    await asyncio.sleep(20)

    assert await list_keys(env) == []
    assert [each["status"] for each in await read_payloads(env, "w", "APPROVAL_CLOSED")] == ["withdrawn"]
    assert [reason.message for reason in (await env.client.why("w")).reasons if reason.code == "message"] == ["end"]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("crash_at", [1, 2, 3, 4])
@pytest.mark.parametrize("decides", [True, False])
@scene
async def test_a_crash_asks_nobody_twice(env, crash_at, decides):
    """I53: whichever write a worker dies before, there is one question and one end of it."""

    @loom.workflow
    async def twice(ctx):
        await nap(1)
        return await refund.function(ctx, 3600)

    execution, _ = await start(env, twice, crash_at=crash_at)
    await asyncio.sleep(600)
    if decides:
        await execution.decide("refund", True)

    assert await execution.result() == (decides or "expired")
    assert len(await read_payloads(env, "w", "APPROVAL_REQUESTED")) == 1
    assert len(await read_payloads(env, "w", "APPROVAL_CLOSED")) == 1


@scene
async def test_why_and_needs_show_every_wait_beside_a_running_step(env):
    """A park isn't needed to see them, and those that have ended disappear."""

    @loom.workflow
    async def child(ctx):
        await ctx.sleep(7200)

    @loom.workflow
    async def busy(ctx):
        await asyncio.gather(nap(3600), ctx.approval("ship"), ctx.receive("paid"), ctx.sleep(99), ctx.run_child(child))

    env.work(child)
    execution, _ = await start(env, busy)
    why, needs = await env.client.why("w"), await env.memory.ask(c.ListNeeds())
    await execution.decide("ship", True)
    await asyncio.sleep(60)
    decided = await env.client.why("w")
    await execution.send("paid")
    await asyncio.sleep(60)

    assert {reason.code for reason in why.reasons} >= {"owned", "approval", "message", "timer", "child"}
    assert why.sentence.endswith('for the approval "ship", and also waits for the message "paid".')
    assert [(need.text, need.key) for need in needs.items] == [("1 execution of busy waits for an approval", "ship")]
    assert " is being run by " in decided.sentence
    assert decided.sentence.endswith('the message "paid".')
    assert not {reason.code for reason in (await env.client.why("w")).reasons} & {"approval", "message", "timer"}


@pytest.mark.parametrize("rules", [1, 2, 3, 4])
@scene
async def test_a_log_of_earlier_rules_gets_an_approval_and_keeps_its_rules(env, rules):
    """I56: its replay number shows the store that the end must close approvals."""
    env.memory.rows.replay_rules = rules
    execution, _ = await start(env, refund)

    await execution.decide("refund", True)

    assert await execution.result() is True
    assert ((head := await env.client.get("w")).replay, head.replay_rules) == (5, rules)


@pytest.mark.parametrize(("options", "reason"), [({"by": []}, "pass None"), ({"type": asyncio.Lock}, "no JSON Schema")])
@scene
async def test_a_mistaken_question_blocks_the_execution(env, options, reason):
    """An empty list of approvers doesn't let everybody decide."""

    @loom.workflow
    async def mistaken(ctx):
        await ctx.approval("refund", **options)

    await start(env, mistaken)

    assert reason in (await env.client.why("w")).sentence


@scene
async def test_an_approval_is_open_before_the_reply_that_tells_of_it(env):
    """Otherwise a decision right after the reply would find no approval."""

    @loom.workflow
    async def review(ctx):
        request = await ctx.request("submit")
        return (await asyncio.gather(ctx.approval("publish"), request.reply("please decide")))[0]

    class SlowToAsk:
        async def ask(self, call):
            await asyncio.sleep(any("APPROVAL" in event.kind for event in getattr(call, "events", ())))
            return await env.memory.ask(call)

    execution, _ = await start(env, review, store=SlowToAsk())

    await execution.ask("submit")
    await execution.decide("publish", True)

    assert await execution.result() is True


@scene
async def test_the_programs_in_the_manual_run(env):
    """docs/workflows/approvals.md: its workflows for an approval and for requests."""
    names = {"__name__": __name__}
    for block in re.findall(
        r"```python\n(.*?)```", (ROOT / "docs/workflows/approvals.md").read_text("utf-8"), re.DOTALL
    ):
        if "async def " in block:
            exec(block, names)
    env.work(names["cart"], names["refund"])
    execution = await env.client.start(names["refund"], "A-17", 900)
    await env.until(execution.id, "parked")

    await execution.decide("refund", True)

    assert await execution.result() == "refunded"
    assert await env.client.ask("cart-7", "add-item", names["Item"]("tea", 450), start=names["cart"]) == 450
