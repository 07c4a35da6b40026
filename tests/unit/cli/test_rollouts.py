"""Rollouts of programs that pass their workflow functions, with real workers on virtual time."""
# ruff: noqa: D103 - the names say what is shown

import asyncio
from collections import Counter

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.rollouts import moves
from loom.kernel.store.digests import is_in_share
from loom.outbox.table import Entry
from loom.testing import Loom, run_virtually
from loom.worker.replay import arguments, children
from tests.fixtures.cli.shell import Shell
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.deploys import is_block, load, run_until_idle
from tests.fixtures.sdk.scenes import scene
from tests.fixtures.sdk.values import read_end

SHOP = """
@loom.workflow(version=VERSION, follows_rollout=FOLLOWS)
async def invoice(ctx: loom.Context, number: int) -> type(RESULT):
    return RESULT

@loom.workflow
async def order(ctx: loom.Context, number: int) -> str:
    try:
        made = await ctx.run_child(invoice, number)
    except loom.ChildFailed:
        made = "by the handler"
    await ctx.sleep(60)
    return str(made)
"""


def release(version, *, follows=True, result=None, source=SHOP):
    return load(source, VERSION=version, FOLLOWS=follows, RESULT=result or f"v{version}")


async def command(env, line):
    """Return all that a successful command prints, with single spaces."""
    shell = Shell()
    shell.store = env.memory
    ran = await shell(*line.split())
    assert ran.exit == 0, ran.err
    return " ".join(f"{ran.out} {ran.err}".split())


async def work(env, *releases):
    """Start a worker for each release, one after the other."""
    workers = []
    for each in releases:
        workers.append(env.work(*each.work))
        await asyncio.sleep(1)
    return workers


async def count_results(env, workflow, numbers):
    started = [await env.client.start(workflow.options(id=f"e{n}"), n) for n in numbers]
    return Counter([await read_end(env, each) for each in started])


def play(scenario, *args, **kwargs):
    async def run():
        async with Loom() as env:
            return await scenario(env, *args, **kwargs)

    return run_virtually(run)


@scene
async def test_a_function_with_the_option_gets_a_tenth_and_then_none(env):
    old, new = release("1"), release("2")
    await work(env, old, new)
    share = sum(is_in_share(f"e{n}", "2", 10) for n in range(40))
    assert 0 < share < 10

    await command(env, "rollout set invoice@2 --percent 10")
    assert await count_results(env, new.invoice, range(40)) == {"v1": 40 - share, "v2": share}

    assert "pinned" not in await command(env, "rollout back invoice")
    assert await count_results(env, new.invoice, range(40, 60)) == {"v1": 20}
    assert await count_results(env, new.order, range(60, 65)) == {"v1": 5}
    assert (await command(env, "rollout show invoice")).endswith("yes")


@scene
async def test_without_the_option_each_command_counts_the_pinned_starts(env):
    new = release("2", follows=False)
    await work(env, release("1", follows=False), new)
    await command(env, "rollout set invoice@1")
    assert await count_results(env, new.invoice, range(3)) == {"v2": 3}

    for line in ("set invoice@2 --percent 10", "back invoice", "show invoice"):
        printed = await command(env, f"rollout {line}")
        assert "3 starts of the last hour are pinned to invoice@2" in printed
        assert "follows_rollout=True" in printed
    assert "no: recent starts are pinned to it" in printed


@scene
async def test_a_message_and_a_next_run_follow_with_the_function(env):
    new = release("2")

    @loom.workflow
    async def relay(ctx):
        await ctx.send("of-workflow", "hello", start=new.invoice, args=(1,))
        ctx.continue_as_new(1, workflow=new.invoice)

    await work(env, release("1"), new)
    env.work(relay)
    await command(env, "rollout back invoice")
    await env.client.send("of-client", "hello", start=new.invoice, args=(1,))
    await env.client.start(relay.options(id="continued"))

    for id in ("continued", "of-client", "of-workflow"):
        assert await env.client.result(id) == "v1"


async def withdraw(env, before, after, rules=REPLAY):
    """Begin an order with one release, and end it with the other."""
    env.memory.rows.replay_rules = rules
    execution = await env.client.start(before.order, 1)
    await run_until_idle(env, *before.work)
    env.work(*after.work)
    return await read_end(env, execution)


@pytest.mark.parametrize("rules", [REPLAY, 9, 3])
def test_a_parent_replays_with_another_version_of_its_child(rules):
    assert play(withdraw, release("2"), release("1"), rules) == "v2"
    assert play(withdraw, release("1", follows=False), release("2"), rules) == "v1"
    assert is_block(play(withdraw, release("2"), release("1", follows=False), rules), "follows_rollout=True")


def test_another_input_of_the_child_still_blocks():
    changed = release("2", source=SHOP.replace("(invoice, number)", "(invoice, 7)"))

    assert is_block(play(withdraw, release("1"), changed), "a different argument `input`")
    with rewrite_in_place(arguments.compare_arguments, "if not differing:", "if True:"):
        assert play(withdraw, release("1"), changed) == "v1"


def test_a_result_of_another_version_that_does_not_fit_reaches_no_handler():
    releases = release("2", result=["a list"]), release("1")

    assert is_block(play(withdraw, *releases), "a result of the child invoice")
    with rewrite_in_place(children.check_unfit_result, "started.follows_rollout", "False"):
        assert play(withdraw, *releases, 12) == "by the handler"


@scene
async def test_a_rerun_keeps_the_child_of_another_version(env):
    source = SHOP.replace("    try:", "    checked = check()\n    try:").replace("ctx.sleep(60)", "checked")
    source += "@loom.step(retry=None)\nasync def check():\n    if VERSION == '2': raise OSError"
    bad = release("2", source=source)
    await env.client.start(bad.order.options(id="o"), 1)
    await run_until_idle(env, *bad.work)
    await work(env, release("3", source=source))

    await env.client.rerun("o")

    assert await env.client.result("o") == "v2"


REFUND = """
from typing import Literal
class Refund(BaseModel):
    order: str
    {fields}
class Gift(BaseModel):
    kind: Literal["gift"]
    order: str
    cents: int

@loom.workflow(version=VERSION, follows_rollout=True)
async def refund(ctx, {parameters}) -> str:
    return RESULT
"""
CENTS, PART = "cents: int | None = None", {"order": "o", "cents": 500}


async def move_back(env, old, new, *args, **kwargs):
    """Return the output of `back`, and whether a waiting start by name has moved from `new` to `old`."""
    old, new = (
        release(version, source=REFUND.format(parameters=parameters, fields=fields))
        for version, parameters, fields in (("1", old, ""), ("2", new, CENTS))
    )
    await work(env, old, new)
    await env.client.start(loom.workflow_ref("refund").options(delay=60), *args, **kwargs)
    printed = await command(env, "rollout back refund")
    has_moved = "1 moved" in await command(env, "rollout move refund")
    assert has_moved or "1 moved" in await command(env, "rollout move refund --force")
    return printed, has_moved


@pytest.mark.parametrize(
    ("old", "new", "args", "moves", "words"),
    [
        ("it: Refund", None, [PART], False, "compared with refund@2, refund@1 lacks it.cents"),
        ("it: dict[str, list[Refund | None]]", None, [{"k": [None, PART]}], False, "lacks it[][].cents"),
        ("it: Gift | Refund", None, [PART], False, "compared with"),
        ("*all: Refund", None, [PART], False, "compared with"),
        ("payer, payee", "payee, payer", ["A", "B"], False, "takes (payer, payee) instead of (payee, payer)"),
        ("id, note=''", "id, cents=0, note=''", ["o", 5], False, "lacks cents"),
        ("it: Refund", None, [{"order": "o", "ignored": "by both"}], True, "lacks it.cents"),
        ("it: Gift | Refund", None, [{**PART, "kind": "gift"}], True, "compared with"),
        ("it: dict", "it: Refund", [PART], True, "compared with"),
        ("id: int", "id: float, cents=0", [1], True, "takes id as integer instead of number"),
        ("id", "order_id", ["o"], True, "takes (id) instead of (order_id)"),
    ],
)
def test_a_start_only_moves_if_its_arguments_keep_their_meaning(old, new, args, moves, words):
    printed, has_moved = play(move_back, old, new or old, *args)

    assert has_moved == moves
    assert words in printed


def test_keywords_move_between_reordered_parameters_but_lose_no_member():
    assert play(move_back, "payer, payee", "payee, payer", payer="A", payee="B")[1]
    assert not play(move_back, "it: Refund", "it: Refund", it=PART)[1]
    with rewrite_in_place(moves._keeps_meaning, "not list_lost(source, target, input)", "True"):
        assert play(move_back, "it: Refund", "it: Refund", it=PART)[1]
    with rewrite_in_place(moves._keeps_meaning, "len(args)", "0"):
        assert play(move_back, "payer, payee", "payee, payer", "A", "B")[1]


@scene
async def test_why_and_needs_name_the_choice_that_holds_the_fix_back(env):
    fixed = release("3")
    workers = await work(env, release("1"), release("2"))
    await command(env, "rollout back invoice")
    for worker in workers:
        await env.stop(worker)
    waiting = await env.client.start("invoice", 1)
    await asyncio.sleep(600)
    await work(env, fixed)

    for line in (f"why {waiting.id}", "needs"):
        printed = await command(env, line)
        assert "rollout gives starts to invoice@1" in printed
        assert "loom rollout set invoice@3" in printed
    assert "next: loom rollout move invoice" in await command(env, "rollout set invoice@3")
    await command(env, "rollout move invoice")
    assert await waiting.result() == "v3"


@scene
async def test_a_rollback_after_holding_a_version_back_changes_nothing(env):
    await work(env, release("1"), release("2"))
    await command(env, "rollout set invoice@1")

    printed = await command(env, "rollout back invoice")

    assert "get invoice@1" in printed
    assert "nothing has changed" in printed


@scene
async def test_a_worker_warns_if_its_highest_version_is_not_current(env, caplog):
    await run_until_idle(env, release("9").invoice, release("10").invoice)
    assert "rollout set" not in caplog.text

    env.work(release("1.10").invoice, release("2.0").invoice)
    await asyncio.sleep(1)

    assert await (await env.client.start("invoice", 1)).result() == "v1.10"
    assert "`loom rollout set invoice@2.0`" in caplog.text


@scene
async def test_a_worker_drops_a_moved_time_that_is_too_late(env):
    await env.client.schedule("daily", loom.Every(86_400, start_within=7_200), "invoice", 1)
    while not (heads := [head async for head in env.client.list()]):  # noqa: ASYNC110 - virtual time
        await asyncio.sleep(3_600)
    at = {"namespace": "default", "execution_id": heads[0].execution_id, "incarnation": heads[0].incarnation}
    await env.memory.ask(c.Migrate(**at, last_seq=1, code_version="2"))
    await asyncio.sleep(10_000)

    await work(env, release("2"))

    assert await env.kinds(heads[0].execution_id) == ["STARTED", "MIGRATED", "CANCELLED"]


@pytest.mark.parametrize("follows", [True, False])
@scene
async def test_a_row_of_the_outbox_keeps_the_mark(env, follows):
    outgoing, invoice = env.client._outgoing, release("2", follows=follows).invoice
    start = await outgoing.build_start(invoice, (1,), {})
    send = await outgoing.build_send("i", "paid", None, key=None, id=None, start=invoice, args=(1,))
    assert start.follows_rollout == send.start.follows_rollout == follows

    for call in (start, send):
        row = Entry(call, ()).encode()

        assert Entry.decode(row).call == call


@scene
async def test_a_row_that_an_earlier_release_has_written_keeps_the_mark(env):
    """Up to 0.10.0, a newline after the call stood for the mark. Such rows may still wait in users' databases."""
    outgoing, invoice = env.client._outgoing, release("2", follows=False).invoice
    start = Entry(await outgoing.build_start(invoice, (1,), {}), ()).encode()
    send = Entry(await outgoing.build_send("i", "paid", None, key=None, id=None, start=invoice, args=(1,)), ()).encode()

    assert Entry.decode(start._replace(call=f"{start.call}\n")).call.follows_rollout
    assert Entry.decode(send._replace(call=f"{send.call}\n")).call.start.follows_rollout
