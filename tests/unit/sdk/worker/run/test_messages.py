"""Messages come in the order of arrival, also if a workflow waits for several names."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter
from dataclasses import dataclass
from random import Random

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.received import Received

NAMES = ["upgrade", "cancel"]
SENT = ["upgrade", "cancel", "upgrade", "upgrade", "cancel", "cancel", "upgrade", "cancel"]
IN_ORDER = [[name, number] for number, name in enumerate(SENT)]


@dataclass
class Plan:
    seats: int


async def nap(seconds):
    await asyncio.sleep(seconds)


async def send_all(env, names=SENT):
    for number, name in enumerate(names):
        await env.client.send("w", name, number)


def play(workflow, *args, before=None, meanwhile=None, rules=REPLAY):
    """Return the result. `before(env)` runs before there is a worker, and `meanwhile(env)` beside it."""

    async def whole():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            await env.client.start(workflow.options(id="w"), *args)
            if before:
                await before(env)
            env.work(workflow, ttl_ms=600)
            if meanwhile:
                await meanwhile(env)
            return await env.client.result("w", timeout=100)

    return run_virtually(whole)


@loom.workflow
async def collect(ctx, count, between=None, got=()):
    got = list(got)
    while len(got) < count:
        message = await ctx.receive(NAMES)
        got.append([message.name, message.payload])
        if between == "step":
            await ctx.step("nap", nap, 0.1)
        elif between == "sleep":
            await ctx.sleep(0.1)
        elif between == "continue":
            ctx.continue_as_new(count, between, got)
    return got


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("between", [None, "step", "sleep", "continue"])
@pytest.mark.parametrize("rules", [REPLAY, 1], ids=["newest rules", "first rules"])
def test_messages_of_several_names_come_in_the_order_of_arrival(between, rules):
    assert play(collect, len(SENT), between, before=send_all, rules=rules) == IN_ORDER


def test_a_message_of_any_name_ends_the_park():
    async def send_to_parks(env):
        for number, name in enumerate(SENT):
            await env.until("w", "parked")
            assert (await env.client.send("w", name, number)).resumed

    assert play(collect, len(SENT), meanwhile=send_to_parks) == IN_ORDER


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize("seed", range(12))
def test_messages_that_arrive_at_any_time_keep_their_order(seed):
    """They meet the execution while it runs, parks, is parked or continues. Other names are left in the inbox."""
    rng = Random(seed)
    names = [rng.choice([*NAMES, "other"]) for _ in range(30)]
    wanted = [[name, number] for number, name in enumerate([*names, "cancel"]) if name != "other"]

    async def send_slowly(env):
        for number, name in enumerate([*names, "cancel"]):
            await asyncio.sleep(rng.choice([0, 0, 0.01, 0.1, 0.5]))
            await env.client.send("w", name, number)

    between = [None, "step", "sleep", "continue"][seed % 4]
    assert play(collect, len(wanted), between, meanwhile=send_slowly) == wanted


def test_a_message_that_arrives_during_a_read_is_not_overtaken():
    """Both messages arrive just after the worker has found the inbox empty, and before its next call."""

    @loom.workflow(strict=False)
    async def busy(ctx):
        ctx.step("nap", nap, 5)
        return (await ctx.receive(NAMES)).name

    async def send_after_first_read(env):
        ask, unsent = env.memory.ask, [NAMES]

        async def ask_and_send(call):
            response = await ask(call)
            if isinstance(call, c.ReadInbox) and unsent:
                await send_all(env, unsent.pop())
            return response

        env.memory.ask = ask_and_send
        await env.client.send("w", "other")

    assert play(busy, before=send_after_first_read) == "upgrade"


@pytest.mark.parametrize("keeps_loser", [False, True])
def test_separate_waits_get_their_messages_in_the_order_of_arrival(keeps_loser):
    @loom.workflow
    async def racing(ctx):
        got, waits = [], {}
        while len(got) < len(SENT):
            waits = {name: waits.get(name) or ctx.receive(name) for name in NAMES}
            await ctx.wait(waits.values(), return_when=asyncio.FIRST_COMPLETED)
            for name in NAMES:
                if waits[name].done():
                    got.append([name, waits.pop(name).result()])
                elif not keeps_loser:
                    waits.pop(name).cancel()
        return got

    assert play(racing, before=send_all) == IN_ORDER


def test_many_waits_read_each_message_once():
    """Messages that nobody waits for lie before theirs."""
    calls = Counter()

    @loom.workflow
    async def votes(ctx):
        got = await ctx.gather(*(ctx.receive("vote", key=str(number)) for number in range(50)))
        return [got, calls[c.ReadInbox]]  # after its end, the worker also lists the unread ones

    async def fill(env):
        await send_all(env, ["other"] * 250)
        for number in reversed(range(50)):
            await env.client.send("w", "vote", number, key=str(number))
        ask = env.memory.ask
        env.memory.ask = lambda call: calls.update([type(call)]) or ask(call)

    assert play(votes, before=fill) == [list(range(50)), 4]  # three pages, and the last wait asks for its own key


def test_each_name_has_its_type_and_a_misfit_is_set_aside():
    @loom.workflow
    async def typed(ctx):
        first = await ctx.receive(("upgrade", "cancel"), type={"upgrade": Plan})
        second = await ctx.receive(("upgrade", "cancel"), type={"upgrade": Plan})
        third = await ctx.receive(["upgrade"], type=Plan)
        await ctx.sleep(1)
        return repr([first, second.payload, third.payload])

    async def fill(env):
        await env.client.send("w", "upgrade", "no plan")
        for name, seats in (("upgrade", 1), ("cancel", 2), ("upgrade", 3)):
            await env.client.send("w", name, {"seats": seats})

    assert play(typed, before=fill) == repr([Received("upgrade", Plan(1)), {"seats": 2}, Plan(3)])


def test_key_and_timeout_apply_to_all_names():
    @loom.workflow
    async def keyed(ctx):
        message = await ctx.receive(NAMES, key="mine", timeout=5)
        with pytest.raises(loom.MessageTimeout) as late:
            await ctx.receive(NAMES, key="mine", timeout=5)
        return message.name, str(late.value), (await ctx.receive(NAMES)).payload

    async def fill(env):
        await env.client.send("w", "upgrade", "left", key="theirs")
        await env.client.send("w", "cancel", key="mine")

    assert play(keyed, before=fill) == ("cancel", "upgrade or cancel did not come within 5000 ms", "left")


@pytest.mark.parametrize(
    ("names", "status"), [(["pause", "cancel", "upgrade"], "completed"), (["upgrade", "pause"], "blocked")]
)
def test_a_deploy_may_add_names_but_not_remove_one_that_was_received(names, status):
    def deploy(names):
        @loom.workflow(name="plan")
        async def plan(ctx):
            message = await ctx.receive(names)
            await ctx.receive("end")
            return message.name

        return plan

    async def whole():
        async with Loom() as env:
            worker = env.work(deploy(NAMES))
            await env.client.start(deploy(NAMES).options(id="w"))
            await env.until("w", "parked")
            await env.client.send("w", "cancel")
            await env.until("w", "parked")
            await env.stop(worker)
            env.work(deploy(names))
            await env.client.send("w", "end")
            return (await env.until("w", "completed", "blocked")).display_status

    assert run_virtually(whole) == status


@pytest.mark.parametrize(
    ("names", "type", "error", "text"),
    [
        ([], int, ValueError, "at least one name"),
        ({"a", "b"}, int, TypeError, "a list or tuple of names"),
        (["a", 5], int, TypeError, "a list or tuple of names"),
        (["a", ""], int, ValueError, "printable characters"),
        (["a", "b"], {"c": int}, ValueError, "`type` has the name 'c'"),
    ],
)
def test_wrong_names_are_refused_at_the_call(names, type, error, text):
    @loom.workflow
    async def wrong(ctx):
        with pytest.raises(error, match=text):
            ctx.receive(names, type=type)
        return "refused"

    assert play(wrong) == "refused"


def count_calls(calls, names):
    """Return a function that fills the inbox, and counts the calls from then on."""

    async def fill(env):
        await send_all(env, names)
        ask = env.memory.ask
        env.memory.ask = lambda call: calls.update([type(call)]) or ask(call)

    return fill


def test_a_waiting_message_and_its_step_need_one_call_and_few_reads():
    calls = Counter()

    async def echo(value):
        return value

    @loom.workflow
    async def backlog(ctx):
        return [await ctx.step("echo", echo, await ctx.receive("job")) for _ in range(100)]

    assert play(backlog, before=count_calls(calls, ["job"] * 100)) == list(range(100))
    assert 100 <= calls.total() <= 130, calls


def test_a_result_is_kept_if_the_message_that_it_travels_with_is_withdrawn():
    runs = []

    async def withdraw(value):
        runs.append(value)
        if value == 1:  # the worker has read the next message ahead
            (waiting, *_) = (await stores[0].ask(c.ReadInbox(namespace="default", execution_id="w"))).items
            call = c.WithdrawMessage(namespace="default", execution_id="w", chain="*", message_id=waiting.message_id)
            await stores[0].ask(call)
        return value

    async def fill(env):
        stores.append(env.memory)
        await send_all(env, ["job"] * 4)

    @loom.workflow
    async def backlog(ctx):
        return [await ctx.step("withdraw", withdraw, await ctx.receive("job")) for _ in range(3)]

    stores = []

    assert play(backlog, before=fill) == [0, 1, 3]
    assert runs == [0, 1, 3]


@pytest.mark.parametrize("between", ["batch", "names"])
def test_messages_that_were_read_ahead_may_go_to_other_waits(between):
    calls = Counter()

    @loom.workflow
    async def mixed(ctx):
        got = [await ctx.receive("job") for _ in range(8)]
        if between == "batch":
            got += await ctx.receive_many("job", most=4, within=1)
        else:
            got += [(await ctx.receive(["job", "other"])).payload for _ in range(4)]
        before = calls[c.Append]
        return [[*got, await ctx.receive("job")], calls[c.Append] - before]

    flushes = between == "batch"
    assert play(mixed, before=count_calls(calls, ["job"] * 13)) == [list(range(13)), flushes]
