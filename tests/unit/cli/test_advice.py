"""An operator who pastes the commands of `loom why` or `loom needs` ends the trouble, and the books are right."""
# ruff: noqa: D103 - workflows are named by what they do

import asyncio
import re
import shlex
from dataclasses import dataclass, field

import pytest

import loom
from loom.flow import Limit
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.replay_rules import REPLAY
from loom.worker.process.schedules import list_declared
from tests.fixtures.cli.shell import Shell
from tests.fixtures.sdk.bank import DAY, HOUR, MINUTE, Bank, End, charge, do, pay, play
from tests.fixtures.sdk.virtually import virtually

FILLED = {"JSON": '"a"', "DECISION": "true", "PAYLOAD": "1", "N": "9", "REASON": "checked"}
DOWN, LOST = {"down": {"charge a": DAY}}, {"lost": {"charge a": 1}}


async def read(env, *words):
    shell = Shell()
    shell.store = env.memory
    return await shell(*words)


async def list_advice(env, command):
    lines = re.findall(r"^ +loom (.*)", (await read(env, *shlex.split(command))).out, re.MULTILINE)
    only_explain = lines and lines[0].startswith("why ") and lines[1:] in ([], ["audit w"])
    return await list_advice(env, lines[0]) if only_explain else lines


async def paste(env, line):
    words = [re.sub(r"\b[A-Z]+$", lambda found: FILLED[found[0]], word) for word in shlex.split(line)]
    done = await read(env, *words, *(["--yes"] if words[0] in ("rerun", "undo") else []))
    assert done.exit == 0, done


async def list_needs(env):
    return [need["code"] for need in (await read(env, "needs", "--json")).document["items"]]


def charge_with(**options):
    async def order(ctx):
        await charge.options(**options)()

    return order


async def charge_once(ctx):
    await loom.step(once=True)(charge.plain)()


async def collect(ctx):
    await ctx.map(charge.options(retry=None), ["a", "b"], on_error="collect")


async def approve(ctx):
    await ctx.approval("refund")


async def pay_and_wait(ctx):
    await pay()
    await ctx.receive("packed")


async def sleep_first(ctx):
    await ctx.sleep(MINUTE)


@loom.workflow
async def payment(ctx):
    await charge()


async def pay_in_group(ctx):
    await ctx.sleep(MINUTE)
    await ctx.run_child(payment.options(group="shop"))


async def overspend(ctx):
    ctx.budget(3, "usd")
    for card in "ab":
        await charge.options(reserve={"usd": 2})(card)


async def damage(env):
    await env.memory.overwrite((await env.client.get("w")).ref, {"status": Status.COMPLETED}, {})
    await read(env, "audit")


async def lose_owners(env):
    await env.stop(env.worker)
    for secret in "012":
        await asyncio.sleep(5 * MINUTE)
        poll = {"workflows": ("order@0",), "max": 1, "grant_secret": secret * 32, "owner": secret}
        await env.memory.ask(c.ClaimRunnable(namespace="default", queue="default", replay=REPLAY, **poll))
    env.work(loom.workflow(name="order")(sleep_first))


@dataclass
class Trouble:
    """`command`: a part of the advised line. `cause`: what happens after ten seconds."""

    order: object
    command: str
    end: End
    bank: dict = field(default_factory=dict)
    cause: object = None
    sources: tuple = ("why w", "needs")


PAID, DONE = End("completed", ["charge a"]), End("completed", [])
TROUBLES = {
    "blocked": Trouble(charge_with(retry=loom.Retry(1, then="block")), "resume", PAID, DOWN),
    "failed": Trouble(charge_with(retry=None), "rerun", PAID, DOWN),
    "failed items": Trouble(collect, "rerun", End("completed", ["charge b", "charge a"]), DOWN),
    "once, with an effect": Trouble(charge_once, "--result", PAID, LOST),
    "once, without one": Trouble(charge_once, "--repeat", PAID, DOWN),
    "once, given up": Trouble(charge_once, "--fail", End("failed", []), DOWN),
    "approval": Trouble(approve, "decide", DONE),
    "message": Trouble(pay_and_wait, "send", PAID, sources=("why w",)),
    "paused": Trouble(sleep_first, "queues", DONE, cause=lambda env: read(env, "queues", "pause", "default")),
    "budget": Trouble(overspend, "budget", End("completed", ["charge a", "charge b"])),
    "finding": Trouble(sleep_first, "--repair", DONE, cause=damage),
    "quarantine": Trouble(sleep_first, "resume", DONE, cause=lose_owners),
    "limit": Trouble(
        pay_in_group,
        "limit",
        PAID,
        cause=lambda env: env.client.set_limit(Limit("shop", running=0)),
        sources=("why w",),
    ),
    "owed undo": Trouble(
        pay_and_wait, "undo", End("cancelled", ["charge a", "refund a"]), cause=lambda env: env.client.terminate("w")
    ),
    "doubt": Trouble(charge_with(retry=None, undo=pay.undo), "--dismiss", End("failed", ["charge a"]), LOST),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("name", "source"), [(name, each) for name in TROUBLES for each in TROUBLES[name].sources])
def test_the_advised_command_ends_the_trouble(name, source):
    trouble = TROUBLES[name]

    async def script(env):
        await asyncio.sleep(10)
        if trouble.cause:
            await trouble.cause(env)
        await asyncio.sleep(HOUR)
        Bank.current.down = {}
        lines = await list_advice(env, source)
        await paste(env, [line for line in lines if trouble.command in line][0])  # noqa: RUF015 - in a coroutine
        await asyncio.sleep(HOUR)
        assert await list_needs(env) == (["failed"] if trouble.end.status == "failed" else [])

    assert play(trouble.order, payment, script=script, **trouble.bank) == trouble.end


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("source", ["why w", "needs"])
def test_a_cancel_is_only_advised_while_it_helps(source):
    async def order(ctx):
        await pay()
        await do("ship")

    async def script(env):
        for remedy, other in (("cancel", "terminate"), ("terminate", "cancel")):
            await asyncio.sleep(5 * MINUTE)
            advice = " ".join((await read(env, *source.split())).out.split())
            assert f"{other} the execution" not in advice
            assert f"{remedy} the execution" in advice
            await getattr(env.client, remedy)("w")
        await env.client.dismiss("w", reason="refunded by hand")

    assert play(order, script=script, down={"ship": DAY, "refund a": DAY}) == End("cancelled", ["charge a"])


@pytest.mark.parametrize(("overlap", "is_held"), [("skip", True), ("wait", True), ("allow", False)])
@virtually
async def test_the_need_of_a_blocked_run_names_the_schedule_that_waits_for_it(env, overlap, is_held):
    @loom.job(schedule=loom.Every(DAY, overlap=overlap))
    def report():
        raise KeyError("total")

    env.work(report)
    await asyncio.sleep(DAY + HOUR)

    (need,) = (await env.memory.ask(c.ListNeeds())).items
    assert need.code == "blocked"
    assert need.text.endswith("(the schedule report starts no run meanwhile)") == is_held


@virtually
async def test_the_advice_frees_a_held_schedule(env):
    @loom.workflow(schedule=loom.Every(HOUR))
    async def report(ctx):
        await ctx.receive("figures")

    env.work(report)
    await asyncio.sleep(5 * HOUR)
    assert await list_needs(env) == ["schedule-held"]

    await paste(env, *await list_advice(env, "needs"))
    await asyncio.sleep(HOUR)

    assert await list_needs(env) == []
    assert [head.display_status async for head in env.client.list()] == ["parked", "completed"]


@virtually
async def test_the_advice_ends_a_schedule_that_the_code_has_lost(env):
    declared = list_declared([loom.workflow(schedule=loom.Every(HOUR))(sleep_first)], "default")
    await env.memory.ask(c.DeclareSchedules(namespace="default", items=tuple(declared), running_ms=0))
    env.work(loom.workflow(sleep_first))
    await asyncio.sleep(2 * HOUR)
    assert await list_needs(env) == ["schedule-undeclared"]

    await paste(env, *await list_advice(env, "needs"))
    runs = [head.execution_id async for head in env.client.list()]
    await asyncio.sleep(DAY)

    assert await list_needs(env) == []
    assert [head.execution_id async for head in env.client.list()] == runs


@virtually
async def test_the_advice_completes_a_run_that_has_timed_out(env):
    Bank({"charge a": HOUR}).open()
    env.work(payment)
    await env.client.start(payment.options(id="w", timeout=5 * MINUTE))
    await asyncio.sleep(2 * HOUR)
    assert await list_needs(env) == ["timed-out"]

    await paste(env, (await list_advice(env, "needs"))[-1])
    await env.until("w", "completed")

    assert (await list_needs(env), [*Bank.current.entries.values()]) == ([], ["charge a"])
