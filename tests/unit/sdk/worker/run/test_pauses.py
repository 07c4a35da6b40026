"""An operator's pause: what it holds, what it stops, and what it costs. Each guard of the worker has a mutant."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter
from itertools import pairwise
from types import SimpleNamespace

import pytest

import loom
from loom.errors import MessageTimeout, StoreUnavailable
from loom.flow import Limit
from loom.kernel import calls as c
from loom.kernel.store.pauses import WAKE_MS, put_off
from loom.worker.commands.commands import StepCommand
from loom.worker.run import pause_list
from loom.worker.run.held_steps import HeldSteps, check_attempt, locate_pause
from loom.worker.run.starter import Starter
from loom.worker.run.stopped_timeouts import StoppedTimeouts
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import list_statuses, now, on_loom, read_needs

HOUR = 3600
ITEMS = 16
ledger = []
world = {}


@pytest.fixture(autouse=True)
def _forget():
    ledger.clear()
    world.clear()


def note(name):
    ledger.append((name, now()))


def list_names():
    return [name for name, _ in ledger]


async def read_status(env, id="o"):
    return (await env.client.get(id)).display_status


async def count_debts(env, id="o"):
    head = await env.client.get(id)
    return head.doubts + head.undos_left


def count_calls(env):
    """Return the numbers of the store's calls from now on, by name."""
    calls, ask = Counter(), env.memory.ask

    async def count(call):
        calls[type(call).__name__] += 1
        return await ask(call)

    env.memory.ask = count
    return calls


# What a pause reaches.


@loom.step(retry=loom.Retry(duration=HOUR, initial=3, cap=3, jitter=False))
async def send(number: int) -> None:
    note("send")
    if world.get("is_down"):
        raise ConnectionError
    note(number)
    await asyncio.sleep(1)


@loom.job(name="send")
async def send_job(number: int) -> None:
    await send.plain(number)


@loom.step
async def other() -> None:
    note("other")


@loom.workflow
async def bystander(ctx: loom.Context, steps: int = 1) -> None:
    for _ in range(steps):
        await other()


rated, far = send.options(rate=loom.Rate("mail", 2)), send.options(queue="far")


@loom.workflow
async def part(ctx: loom.Context, number: int) -> None:
    await send(number)


@loom.workflow
async def middle(ctx: loom.Context) -> None:
    await ctx.map(part, range(ITEMS), limit=2)


@loom.workflow
async def mailing(ctx: loom.Context, how: str, first: int = 0) -> None:
    match how:
        case "map" | "retries":
            await ctx.map(send, range(ITEMS), limit=2)
        case "places":
            await asyncio.gather(*map(send, range(ITEMS)))
        case "rate":
            await asyncio.gather(*map(rated, range(ITEMS)))
        case "warm":
            for number in range(ITEMS):
                await send(number)
                await ctx.sleep(0.5)
        case "grandchildren":
            await ctx.run_child(middle)
        case "jobs":
            await ctx.map(send_job, range(ITEMS), limit=2)
        case "routed" | "routed retries":
            await ctx.map(far, range(ITEMS), limit=4)
        case "continue_as_new":
            await send(first)
            if first < ITEMS - 1:
                ctx.continue_as_new(how, first + 1)


TARGETS = {"id": {"execution_id": "m"}, "workflow": {"workflow": "mailing"}, "step": {"step": "send"}}
WAYS = ("map", "retries", "places", "rate", "warm", "grandchildren", "jobs", "routed", "routed retries")


@pytest.mark.exhaustive(every=4)
@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("how", [*WAYS, "continue_as_new"])
@on_loom
async def test_no_attempt_begins_after_the_pause_and_other_work_goes_on(env, how, target):
    """I77: after the lift, each item has its effect once."""
    world["is_down"] = "retries" in how
    env.work(mailing, middle, part, send_job, bystander, far, concurrency=2)
    await env.client.start(mailing.options(id="m"), how)
    await asyncio.sleep(2.3)

    await env.client.pause(**TARGETS[target], reason="wrong text")
    paused_at = now()
    await env.client.start(bystander)
    await asyncio.sleep(2 * HOUR)

    assert [name for name, at in ledger if at >= paused_at] == ["other"]
    assert await read_status(env, "m") == "parked"
    assert "wrong text" in (await env.client.why("m")).sentence

    world["is_down"] = False
    await env.client.unpause(**TARGETS[target])
    await asyncio.sleep(600)

    assert await read_status(env, "m") == "completed"
    assert sorted(name for name in list_names() if isinstance(name, int)) == list(range(ITEMS))


@on_loom
async def test_a_pause_of_an_id_spares_the_same_workflow_outside_its_tree(env):
    env.work(mailing, middle, part)
    await env.client.start(mailing.options(id="m"), "grandchildren")
    await env.client.pause("m")

    await (await env.client.start(part, 99)).result()

    assert await read_status(env, "m") == "parked"


@pytest.mark.parametrize("first", ["a", "b"])
@on_loom
async def test_a_pause_holds_its_own_namespace_and_no_other_of_the_worker(env, first):
    """I77: the result doesn't depend on which namespace has read its pauses last."""
    clients = {name: loom.Client(env.memory, namespace=name) for name in sorted("ab", key=first.__ne__)}
    env.work(send_job, namespace=["a", "b"], idle_ms=10)
    await clients["a"].pause(step="send")

    for number in range(5):
        for name, client in clients.items():
            await client.start(send_job, number + (100 if name == "a" else 0))
            await asyncio.sleep(0.3)
    await asyncio.sleep(60)
    assert sorted(name for name in list_names() if name != "send") == list(range(5))

    await clients["a"].unpause(step="send")
    await asyncio.sleep(60)
    assert sorted(name for name in list_names() if name != "send") == [*range(5), *range(100, 105)]


@on_loom
async def test_a_rerun_a_plain_resume_and_the_end_of_another_pause_begin_no_attempt(env):
    """I77."""

    @loom.workflow
    async def job(ctx: loom.Context) -> None:
        await send.options(retry=None)(1)

    world["is_down"] = True
    env.work(job)
    await env.client.start(job.options(id="o"))
    await env.until("o", "failed")
    await env.client.pause(step="send")
    await env.client.pause("o")

    for act in (env.client.rerun("o"), env.client.resume("o"), env.client.unpause(step="send")):
        await act
        await asyncio.sleep(60)
    assert list_names() == ["send"]

    await env.client.unpause("o")
    await asyncio.sleep(5)
    assert list_names() == ["send", "send"]


@on_loom
async def test_a_pause_with_a_duration_ends_by_itself(env):
    env.work(part)
    await env.client.pause(step="send", duration=600)
    paused_at = now()

    await (await env.client.start(part, 1)).result()

    assert 599 <= ledger[0][1] - paused_at <= 602


@on_loom
async def test_a_lift_reaches_an_execution_that_cannot_park(env):
    """`why` names the pause beside the running step."""

    @loom.workflow
    async def both(ctx: loom.Context) -> None:
        await asyncio.gather(slow(600), other())

    env.work(both)
    await env.client.pause(step="other")
    await env.client.start(both.options(id="o"))
    await asyncio.sleep(60)
    assert "the step other is paused" in (await env.client.why("o")).sentence

    await env.client.unpause(step="other")
    await asyncio.sleep(3)

    assert list_names() == ["other"]


@pytest.mark.parametrize(("kind", "expected"), [("running", ["other"]), ("open", [])])
@on_loom
async def test_a_held_execution_frees_its_running_slot_and_keeps_its_open_slot(env, kind, expected):
    env.work(part, bystander)
    await env.client.set_limit(Limit("acme", **{kind: 1}))
    await env.client.pause(step="send")

    await env.client.start(part.options(group="acme"), 1)
    await env.client.start(bystander.options(group="acme"))
    await asyncio.sleep(60)

    assert list_names() == expected


# A pause alone fails and refunds nothing.


def make_step(name, **options):
    @loom.step(name=name, **options)
    async def step() -> None:
        note(name)

    return step


@loom.step
async def slow(seconds: float) -> None:
    await asyncio.sleep(seconds)


@loom.step(retry=loom.Retry(duration=900, initial=60, cap=60, jitter=False))
async def ship() -> None:
    if world.get("failures"):
        world["failures"] -= 1
        raise ConnectionError
    note("ship")


charge = make_step("charge").options(undo=make_step("refund"))
ship = ship.options(undo=make_step("recall"))
sms, release = make_step("sms", once=True), make_step("release")
far_ship = ship.options(queue="far")


@loom.workflow
async def fulfil(ctx: loom.Context) -> None:
    await ship()


@loom.workflow(strict=True)
async def order(ctx: loom.Context, how: str = "", then_s: int = 60) -> None:
    await charge()
    async with ctx.timeout(1800 if "ctx.timeout" in how else None):
        if "parent" in how:
            await ctx.run_child(fulfil)
        elif "routed" in how:
            await far_ship()
        elif how == "once":
            await asyncio.gather(slow(30), sms())
        elif how == "attempts":
            await ship.options(retry=loom.Retry(max_attempts=5, initial=60, cap=60))()
        elif how == "cleanup":
            try:
                await ctx.sleep(9 * HOUR)
            finally:
                await release()
        elif how == "cleanup of a child":
            await ctx.run_child(order, "cleanup")
        else:
            await ship()
        await ctx.sleep(then_s)


def work(env, **options):
    return env.work(order, fulfil, far_ship, **options)


async def start_order(env, how="", then_s=60):
    timeout = 1800 if how.startswith("timeout") else None
    return await env.client.start(order.options(id="o", timeout=timeout), how, then_s)


TIMEOUTS = ("timeout", "timeout of a parent", "ctx.timeout", "ctx.timeout of a parent", "ctx.timeout, routed")


@pytest.mark.parametrize("seconds", [2 * HOUR, 1790])
@pytest.mark.parametrize("how", [*TIMEOUTS, "Retry(duration=)"])
@on_loom
async def test_timeouts_stand_still_while_a_step_is_held(env, how, seconds):
    """I78: the step fails before and after the pause, and a deploy comes in between."""
    world["failures"] = 4
    worker = work(env)
    await start_order(env, how)
    await asyncio.sleep(70)

    await env.client.pause(step="ship")
    await env.stop(worker)
    work(env)
    await asyncio.sleep(seconds - 70)
    await env.client.unpause(step="ship")
    await asyncio.sleep(HOUR)

    assert list_names() == ["charge", "ship"]
    assert await read_status(env) == "completed"


@pytest.mark.parametrize("how", ["timeout", "ctx.timeout", "ctx.timeout of a parent"])
@on_loom
async def test_timeouts_get_their_remaining_time_after_the_pause(env, how):
    work(env)
    await env.client.pause(step="ship")
    await start_order(env, how, then_s=9 * HOUR)
    await asyncio.sleep(2 * HOUR)

    await env.client.unpause(step="ship")
    lifted_at = now()
    await asyncio.sleep(2 * HOUR)

    name, refunded_at = ledger[-1]
    assert name == "refund"
    assert 1800 <= refunded_at - lifted_at <= 1803 + WAKE_MS / 1000


@pytest.mark.parametrize(
    ("spans", "expected"),
    [
        ([], 200),
        ([(150, None)], None),
        ([(201, None)], 200),
        ([(0, 100)], 200),
        ([(50, 120)], 220),
        ([(110, 150), (120, 130), (140, 160)], 250),
        ([(190, 290), (295, 300)], 305),
    ],
)
def test_a_timeout_is_put_off_by_the_holds_within_its_time(spans, expected):
    holds = [c.Hold(pause=1, since=since, until=until) for since, until in spans]

    assert put_off(holds, 100, 200) == expected


@pytest.mark.parametrize(
    ("began_s", "spans_s", "extra_s"),
    [
        (100, [(0, 110, 500)], 500),
        (100, [(0, 110, 500), (300, 505, 700)], 700),
        (100, [(0, 110, 200), (600, 250, 700)], 300),
        (100, [(0, 101 + 100, 500)], 0),
        (489, [(0, 110, 500)], 500),
        (495, [(0, 110, 500)], 5),
        (600, [(0, 110, 500)], 0),
    ],
)
def test_a_stopped_timeout_gets_back_the_whole_pause(began_s, spans_s, extra_s):
    """Each span has the beginnings of a pause and of its hold, and the hold's end, ten seconds after the turn."""
    holds = [c.Hold(pause=1, paused_at=at * 1000, since=since * 1000, until=end * 1000) for at, since, end in spans_s]
    due_at = (began_s + 100) * 1000

    assert put_off(holds, began_s * 1000, due_at) == due_at + extra_s * 1000


@loom.workflow
async def sale(ctx: loom.Context, how: str) -> None:
    async with ctx.timeout(120 if how == "ctx.timeout" else None):
        if how == "parent":
            return await ctx.run_child(sale, "child")
        if how == "rate":
            return await ship.options(rate=loom.Rate("carrier", 1, per=8))()
        await ship()
        return await slow(8)


@pytest.mark.exhaustive(every=4)
@pytest.mark.parametrize("how", ["timeout", "ctx.timeout", "parent", "rate"])
@on_loom
async def test_woken_executions_outlast_the_backlog_of_their_pause(env, how):
    """I78: the last order is held for ten seconds, and then waits behind five minutes of work."""
    env.work(sale, concurrency=1)
    await env.client.pause(step="ship")
    sales = []
    for _ in range(40):
        sales.append(await env.client.start(sale.options(timeout=None if how == "ctx.timeout" else 120), how))
        await asyncio.sleep(10)

    await env.client.unpause(step="ship")
    await asyncio.sleep(600)

    assert list_names() == ["ship"] * 40
    assert await list_statuses(env, sales) == {"completed"}


@on_loom
async def test_sleeps_and_waits_for_messages_and_approvals_run_on(env):
    @loom.workflow
    async def offer(ctx: loom.Context) -> list[str]:
        async def wait_for(awaitable):
            try:
                return await awaitable
            except MessageTimeout:
                return "late"

        held = asyncio.ensure_future(release())
        await ctx.sleep(600)
        answers = [await wait_for(ctx.receive("answer", timeout=600)) for _ in range(2)]
        answers.append(await wait_for(ctx.approval("ok", timeout=600)))
        await other()
        await held
        return answers

    env.work(offer)
    await env.client.pause(step="release")
    execution = await env.client.start(offer)
    await asyncio.sleep(900)
    await env.client.send(execution.id, "answer", "yes")
    await asyncio.sleep(HOUR)
    assert list_names() == ["other"]

    await env.client.unpause(step="release")

    assert await execution.result() == ["yes", "late", "late"]


@pytest.mark.parametrize("crash_at", [None, "STEP_STARTED", "EXECUTION_STEP_DELAYED"])
@on_loom
async def test_a_cancel_refunds_at_once_if_the_held_step_never_began(env, crash_at):
    """I76: also if the worker dies before the step's delay is in the log."""

    @loom.workflow(strict=True)
    async def later(ctx: loom.Context) -> None:
        await charge()
        await ctx.sleep(10)
        await ship()

    first = env.work(later)
    await env.client.pause(step="ship")
    await env.client.start(later.options(id="o"))
    await asyncio.sleep(5)
    await env.stop(first)
    env.work(later, crash_at=crash_at)
    await asyncio.sleep(6)

    await env.client.cancel("o")
    env.work(later)
    await asyncio.sleep(300)

    assert list_names() == ["charge", "refund"]
    assert await read_status(env) == "cancelled"
    assert await count_debts(env) == 0


@pytest.mark.parametrize(("ending", "expected"), [("cancel", ["charge", "refund"]), ("lift", ["charge", "sms"])])
@on_loom
async def test_a_step_with_once_is_not_spent_if_the_pause_comes_while_it_waits_for_a_place(env, ending, expected):
    work(env, concurrency=1)
    await start_order(env, "once")
    await asyncio.sleep(5)
    await env.client.pause(step="sms")
    await asyncio.sleep(HOUR)
    assert list_names() == ["charge"]

    await (env.client.cancel("o") if ending == "cancel" else env.client.unpause(step="sms"))
    await asyncio.sleep(120)

    assert list_names() == expected
    assert await count_debts(env) == 0


@pytest.mark.parametrize(
    ("how", "hours", "during", "after", "doubts"),
    [
        ("attempts", 2, ["charge"], ["ship", "recall", "refund"], 0),
        pytest.param("attempts", 24, ["charge", "refund"], [], 1, marks=pytest.mark.exhaustive),
        ("duration", 2, ["charge", "refund"], [], 1),
    ],
)
@on_loom
async def test_the_repeat_of_a_step_in_doubt_waits_until_its_key_or_policy_ends(env, how, hours, during, after, doubts):
    """I76: the refund waits for the repeat, and runs once the step is a listed doubt."""
    world["failures"] = 1
    work(env)
    await start_order(env, how)
    await asyncio.sleep(5)
    await env.client.pause(step="ship")
    await asyncio.sleep(600)

    await env.client.cancel("o")
    await asyncio.sleep(hours * HOUR)
    assert list_names() == during

    await env.client.unpause(step="ship")
    await asyncio.sleep(600)
    assert list_names() == during + after
    assert await count_debts(env) == doubts


@pytest.mark.parametrize(
    ("how", "target"),
    [
        ("cleanup", {"step": "refund"}),
        ("cleanup", {"step": "release"}),
        ("cleanup", {"execution_id": "o"}),
        ("cleanup of a child", {"step": "release"}),
    ],
)
@on_loom
async def test_a_held_cleanup_or_undo_outlasts_the_deadline_of_its_cancel(env, how, target):
    """I78."""
    work(env)
    await start_order(env, how)
    await asyncio.sleep(5)
    await env.client.pause(**target)
    await env.client.cancel("o")
    await asyncio.sleep(50 * HOUR)
    assert "refund" not in list_names()

    await env.client.unpause(**target)
    await asyncio.sleep(60)

    charges = list_names().count("charge")
    assert list_names()[charges:] == ["release", *["refund"] * charges]
    assert await count_debts(env) == 0


@on_loom
async def test_a_long_pause_before_a_payment_makes_no_doubt_about_its_key(env):
    work(env)
    await env.client.pause(step="charge")
    execution = await start_order(env)
    await asyncio.sleep(72 * HOUR)

    await env.client.unpause(step="charge")
    await execution.result()

    assert await count_debts(env) == 0


@loom.workflow
async def careless(ctx: loom.Context, fails: bool, seconds: int) -> None:
    asyncio.ensure_future(release())  # noqa: RUF006
    await (slow(seconds) if seconds < 60 else ctx.sleep(seconds))
    if fails:
        raise ValueError("out of stock")


@on_loom
async def test_a_run_that_returns_waits_for_its_unawaited_held_step(env):
    env.work(careless)
    await env.client.pause(step="release")
    execution = await env.client.start(careless, False, 1)
    await asyncio.sleep(HOUR)

    await env.client.unpause(step="release")
    await execution.result()

    assert list_names() == ["release"]


@pytest.mark.parametrize("seconds", [1, 600])
@on_loom
async def test_a_run_that_fails_lists_its_unawaited_held_step(env, seconds):
    """Under the owner that has held the step, and under a later one."""
    env.work(careless)
    await env.client.pause(step="release")

    await env.client.start(careless.options(id="o"), True, seconds)
    await env.until("o", "failed")

    debts = (await env.memory.ask(c.ListDebts(namespace="default"))).items
    assert [(debt.name, debt.state) for debt in debts] == [("release", "abandoned")]
    assert any("release" in text for text in (await read_needs(env)).values())


# Costs, outages and older workers.


@on_loom
async def test_a_busy_worker_reads_twice_a_second_and_an_idle_one_never(env):
    env.work(mailing)
    calls, began_at = count_calls(env), now()

    await asyncio.gather(*[(await env.client.start(mailing, "map")).result() for _ in range(3)])
    assert 0 < calls["ListPauses"] <= 2 * (now() - began_at) + 1
    assert not calls["AddHold"] + calls["ReadHolds"]

    calls.clear()
    await asyncio.sleep(HOUR)
    assert not calls["ListPauses"]


async def open_list(env, read_s):
    """Return a list that has just been read, and a head to read it for. Later reads fail after `read_s`."""

    async def ask(call):
        note("read")
        await asyncio.sleep(read_s)
        raise StoreUnavailable("away")

    head = await env.client.get((await env.client.start(part, 1)).id)
    store = SimpleNamespace(ask=env.memory.ask)
    pauses = pause_list.PauseList(store, "default", 60_000)
    await pauses.read(head)
    store.ask = ask
    return pauses, head


@loom.workflow
async def ticking(ctx: loom.Context) -> None:
    for _ in range(50):
        await other()
        await slow(0.1)


@on_loom
async def test_no_step_of_a_busy_worker_waits_for_the_list(env):
    async def ask(call):
        if isinstance(call, c.ListPauses):
            await asyncio.sleep(0.2)
        return await working(call)

    working, env.memory.ask = env.memory.ask, ask
    env.work(ticking)

    await (await env.client.start(ticking)).result()

    assert max(later - earlier for (_, earlier), (_, later) in pairwise(ledger)) < 0.11


@on_loom
async def test_a_reread_that_hangs_adds_little_to_the_timeout_of_a_read(env):
    pauses, head = await open_list(env, read_s=HOUR)
    await asyncio.sleep(0.9)
    await pauses.read(head)
    await asyncio.sleep(0.11)
    began_at = now()

    await pauses.read(head)

    assert now() - began_at < pause_list.READ_MAX_S + 0.5


@on_loom
async def test_a_failed_reread_is_not_repeated_for_each_step(env):
    pauses, head = await open_list(env, read_s=0)
    await asyncio.sleep(0.5)

    for _ in range(10):
        await pauses.read(head)
        await asyncio.sleep(0.01)

    assert list_names() == ["read"]


@on_loom
async def test_a_stop_cancels_the_reread(env):
    async def ask(call):
        if isinstance(call, c.ListPauses) and ledger:
            world["reread"] = asyncio.current_task()
            worker.stop()
            await asyncio.sleep(HOUR)
        return await working(call)

    working, env.memory.ask = env.memory.ask, ask
    worker = loom.Worker(env.memory, [ticking])
    await env.client.start(ticking)

    await worker.run()

    assert world["reread"].cancelled()


@pytest.mark.parametrize("waiting", [20, pytest.param(80, marks=pytest.mark.exhaustive)])
@on_loom
async def test_held_executions_cost_no_calls_and_ten_wake_each_second(env, waiting):
    """Each execution costs the same few calls, however many wait."""
    env.work(fulfil)
    await env.client.pause(step="ship")
    calls = count_calls(env)
    for _ in range(waiting):
        await env.client.start(fulfil.options(timeout=60))
    await asyncio.sleep(600)
    assert calls["AddHold"] == calls["Park"] == waiting

    calls.clear()
    await asyncio.sleep(2 * HOUR)
    assert not calls

    await env.client.unpause(step="ship")
    lifted_at = now()
    await asyncio.sleep(waiting / 10 + 2)
    assert len(ledger) == calls["Resume"] == waiting
    assert set(Counter(int(at - lifted_at) for _, at in ledger).values()) == {10}


@on_loom
async def test_a_schedule_skips_its_runs_while_its_last_one_is_held(env):
    env.work(fulfil)
    await env.client.pause(workflow="fulfil")
    await env.client.schedule("nightly", loom.Every(600), fulfil)
    await asyncio.sleep(HOUR)
    await env.client.pause_schedule("nightly")

    await env.client.unpause(workflow="fulfil")
    await asyncio.sleep(60)

    assert list_names() == ["ship"]


@pytest.mark.parametrize("trouble", ["refuses", "hangs"])
@on_loom
async def test_a_worker_that_cannot_read_goes_on_with_its_last_list_for_one_lease(env, trouble):
    """I77: its other calls work, so only the bound stops it."""

    async def ask(call):
        if isinstance(call, c.ListPauses) and world.get("is_away"):
            if trouble == "hangs":
                await asyncio.sleep(10)
            raise StoreUnavailable("away")
        return await working(call)

    working, env.memory.ask = env.memory.ask, ask
    env.work(mailing, ttl_ms=10_000)
    await env.client.start(mailing.options(id="m"), "warm")
    await asyncio.sleep(2)

    world["is_away"] = True
    away_at = now()
    await asyncio.sleep(120)
    late = [at - away_at for name, at in ledger if name == "send" and at > away_at + 1]
    assert late
    assert max(late) < 12
    assert await read_status(env, "m") == "running"

    world["is_away"] = False
    await env.until("m", "completed")


@pytest.mark.parametrize("arguments", [{}, {"step": "a", "workflow": "b"}, {"step": ship}])
@on_loom
async def test_a_pause_needs_one_name(env, arguments):
    with pytest.raises(TypeError, match="pass"):
        await env.client.pause(**arguments)


REACH = test_no_attempt_begins_after_the_pause_and_other_work_goes_on
STAND_STILL = test_timeouts_stand_still_while_a_step_is_held
AWAY = test_a_worker_that_cannot_read_goes_on_with_its_last_list_for_one_lease
MUTANTS = {
    "no last check": (check_attempt, "pause is not None", "False", REACH, {"how": "places", "target": "step"}),
    "no ancestors": (locate_pause, "if needs_lineage", "if False", REACH, {"how": "jobs", "target": "id"}),
    "old lists": (pause_list.PauseList._keep, "FRESH_S", "5", REACH, {"how": "map", "target": "step"}),
    "one list for all namespaces": (
        loom.Worker._make_runtime,
        "PauseList(self._store, each,",
        "PauseList(self._store, 'b',",
        test_a_pause_holds_its_own_namespace_and_no_other_of_the_worker,
        {"first": "a"},
    ),
    "timeouts fire": (
        StoppedTimeouts.locate_look,
        "not is_timeout(sleep.id)",
        "True",
        STAND_STILL,
        {"how": "ctx.timeout", "seconds": 2 * HOUR},
    ),
    "timeouts get no time back": (
        StoppedTimeouts.locate_look,
        "due_at <= now",
        "True",
        STAND_STILL,
        {"how": "ctx.timeout", "seconds": 1790},
    ),
    "only the hold counts": (
        put_off,
        "hold.paused_at is not None",
        "False",
        test_woken_executions_outlast_the_backlog_of_their_pause,
        {"how": "ctx.timeout"},
    ),
    "later timeouts get the pause": (
        put_off,
        " - WAKE_MS",
        "",
        test_a_stopped_timeout_gets_back_the_whole_pause,
        {"began_s": 495, "spans_s": [(0, 110, 500)], "extra_s": 5},
    ),
    "policies run on": (
        StepCommand.count_paused_ms,
        "self.paused_at is None",
        "True",
        STAND_STILL,
        {"how": "Retry(duration=)", "seconds": 2 * HOUR},
    ),
    "held payment counts as begun": (
        Starter._make_start_events,
        "or command in held",
        "",
        test_a_cancel_refunds_at_once_if_the_held_step_never_began,
        {"crash_at": "EXECUTION_STEP_DELAYED"},
    ),
    "dropped step is unlisted": (
        HeldSteps.list_as_dropped,
        "in steps",
        "in ()",
        test_a_run_that_fails_lists_its_unawaited_held_step,
        {"seconds": 1},
    ),
    "no reread": (
        pause_list.PauseList._keep,
        "else self._reread_at",
        "else self._fresh_until",
        test_no_step_of_a_busy_worker_waits_for_the_list,
        {},
    ),
    "long reread": (
        pause_list.PauseList._reread,
        "timeout(REREAD_S)",
        "timeout(READ_MAX_S)",
        test_a_reread_that_hangs_adds_little_to_the_timeout_of_a_read,
        {},
    ),
    "a reread for each step": (
        pause_list.PauseList.read,
        "self._reread_at = math.inf",
        "pass",
        test_a_failed_reread_is_not_repeated_for_each_step,
        {},
    ),
    "reread outlives the worker": (
        loom.Worker._run,
        "await pauses.close()",
        "pass",
        test_a_stop_cancels_the_reread,
        {},
    ),
    "last list for ever": (pause_list.PauseList.read, "ttl_ms / 1000", "ttl_ms", AWAY, {"trouble": "refuses"}),
    "no last list": (pause_list.PauseList.read, "ttl_ms / 1000", "ttl_ms * 0", AWAY, {"trouble": "refuses"}),
}


@pytest.mark.exhaustive(every=4, for_release=True)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_mutant_fails_its_test(name):
    function, old, new, test, arguments = MUTANTS[name]

    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(**arguments)
