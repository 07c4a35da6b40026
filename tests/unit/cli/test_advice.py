"""An operator who pastes the commands of `loom why` or `loom needs` ends the trouble, and the books are right."""
# ruff: noqa: D103 - workflows are named by what they do

import asyncio
import re
import shlex
from dataclasses import dataclass, field

import pytest

import loom
from loom.flow import Limit
from tests.fixtures.cli.shell import Shell
from tests.fixtures.sdk.bank import DAY, HOUR, MINUTE, Bank, End, charge, do, pay, play

FILLED = {"JSON": '"a"', "DECISION": "true", "PAYLOAD": "1", "N": "9", "REASON": "checked"}
DOWN, LOST = {"down": {"charge a": DAY}}, {"lost": {"charge a": 1}}


async def read(env, *words):
    shell = Shell()
    shell.store = env.memory
    return await shell(*words)


async def list_advice(env, command):
    lines = re.findall(r"^ +loom (.*)", (await read(env, *shlex.split(command))).out, re.MULTILINE)
    return await list_advice(env, lines[0]) if lines == ["why w"] else lines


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
        words = shlex.split([line for line in lines if trouble.command in line][0])  # noqa: RUF015 - in a coroutine
        words = [re.sub(r"\b[A-Z]+$", lambda found: FILLED[found[0]], word) for word in words]
        done = await read(env, *words, *(["--yes"] if words[0] in ("rerun", "undo") else []))
        assert done.exit == 0, done
        await asyncio.sleep(HOUR)
        left = (await read(env, "needs", "--json")).document["items"]
        assert [need["code"] for need in left] == (["failed"] if trouble.end.status == "failed" else [])

    assert play(trouble.order, payment, script=script, **trouble.bank) == trouble.end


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
