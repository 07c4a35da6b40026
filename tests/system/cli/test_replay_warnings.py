"""`loom replay` names what it has guessed, and what a deploy or a move would leave behind."""

import asyncio

import pytest

import loom
from loom.testing import Loom, run_virtually
from tests.fixtures.cli.desks import Desk, write

SHOP = """
import loom, pydantic

class Cart(pydantic.BaseModel):
    cents: int = 0

@loom.step
async def refund(order_id): ...

@loom.step
async def charge(order_id):
    return "a receipt"

@loom.workflow(version="1", follows_rollout=True)
async def invoice(ctx): ...

@loom.workflow(schedule=loom.Every(86_400))
async def report(ctx): ...

@loom.workflow(version="7")
async def order(ctx, cart: Cart, notify=False):
    await charge.options(undo=refund)("o")
    await ctx.run_child(invoice)
    await ctx.receive("delivered")
"""
CHANGES = {
    "refund(order_id) has become refund(order_id=<result>)": ("charge(order_id)", "charge(reference)"),
    "`dry_run` gets the values that were meant for `notify`": ("notify", "dry_run"),
    "with another version than invoice@2": ('"1"', '"2"'),
    "a move from order@7 to order@6": ('"7"', '"6"'),
    "drops a part of the arguments: cart.cents": ("cents: int = 0", "pass"),
}


@pytest.fixture
def desk(tmp_path, monkeypatch):
    """Return the shell, in an empty folder."""
    monkeypatch.chdir(tmp_path)
    return Desk()


def replay(desk, code, *flags):
    """Run the command on this code."""
    write(code)
    return asyncio.run(desk("replay", "orders.py", *flags))


def test_each_risk_is_named_once_and_the_exit_code_stays(desk):
    """Unchanged code gets no warning. A child's new version differs without the option."""
    shop = write(SHOP)

    async def run():
        async with Loom() as env:
            env.memory.rows.replay_rules = 12  # under later rules, the replaced parameter blocks
            env.work(shop["order"], shop["invoice"], shop["report"])
            for _ in range(2):
                await env.client.start(shop["order"], shop["Cart"](cents=5), notify=True)
            await asyncio.sleep(60)
            return env.memory

    desk.store = run_virtually(run)
    code = SHOP
    for change in CHANGES.values():
        code = code.replace(*change)

    same = replay(desk, SHOP, "--strict")
    changed = replay(desk, code, "--strict")
    pinned = replay(desk, code.replace("follows_rollout=True", ""))

    assert same.out + same.err == "2 fit\n"
    assert {words: (changed.out + changed.err).count(words) for words in CHANGES} == dict.fromkeys(CHANGES, 1)
    assert changed.exit == 0
    assert "`follows_rollout=True`" in pinned.out
    assert pinned.exit == 1


@pytest.mark.parametrize("rules", [13, 9])
def test_a_scheduled_start_with_a_limit_moves(desk, rules):
    """The limit outlasts the move under all rules."""

    async def run():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            await env.client.schedule("hourly", loom.Every(3_600, start_within=3_600), "invoice")
            await asyncio.sleep(3_600)
            return env.memory

    desk.store = run_virtually(run)

    assert "1 moved" in replay(desk, SHOP, "--move").out
