"""Steps under budgets, on virtual time."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import asynccontextmanager, suppress
from decimal import Decimal
from types import SimpleNamespace

import pytest

import loom
from loom.errors import ExecutionFailed
from loom.kernel import calls as c
from loom.kernel.model.budgets import make_shared_id
from tests.fixtures.sdk.virtually import virtually

BOUGHT = []  # what each attempt has reserved


@pytest.fixture(autouse=True)
def _forget_purchases():
    BOUGHT.clear()


@loom.step(reserve=lambda most: {"usd": most})
async def buy(most, used=None, takes=0):
    BOUGHT.append(most)
    await asyncio.sleep(takes)
    if used is not None:
        loom.this_step().spend(usd=used)


@loom.step(queue="far")
async def buy_far():
    BOUGHT.append(loom.this_step().reserved["usd"])


@loom.workflow
async def buyer(ctx, *purchase):
    await buy(*purchase)


async def in_child(ctx, *purchase):
    await (await ctx.start_child(buyer, *purchase))


def now():
    return asyncio.get_running_loop().time()


async def start(env, body, amount=10, *, then="wait", **options):
    """Start `job`, which runs the body under a budget."""

    @loom.workflow
    async def job(ctx):
        ctx.budget(amount, "usd", then=then)
        return await body(ctx)

    env.work(job, buyer, buy_far, **options)
    return await env.client.start(job.options(id="job"))


async def run(env, body, amount=10, **options):
    return await (await start(env, body, amount, **options)).result()


async def read(env, id="job"):
    (state,) = (await env.memory.ask(c.ListBudgets(namespace="default", execution_id=id))).items
    return state


async def raise_to(env, amount):
    await env.memory.ask(c.SetBudget(namespace="default", budget_id=(await read(env)).id, amount=str(amount)))


def watch_calls(env, before=None):
    """Return a list that gets the store's calls. `before` may delay one."""
    calls, ask = [], env.memory.ask

    async def note(call):
        calls.append(call)
        if before:
            await before(call)
        return await ask(call)

    env.memory.ask = note
    return calls


@virtually
async def test_a_tree_stops_at_its_budget_and_goes_on_after_a_raise(env):
    """I73."""
    execution = await start(env, lambda ctx: asyncio.gather(*(in_child(ctx, 3, 1, 5) for _ in range(12))))
    await asyncio.sleep(100)
    calls = watch_calls(env)
    await asyncio.sleep(3600)
    assert not [call for call in calls if isinstance(call, c.Reserve | c.ListBudgets | c.Resume)]
    why, state = await env.client.why("job"), await read(env)

    assert (len(BOUGHT), state.spent, state.reserved, state.waiting) == (8, "8", "0", 4)
    assert "has a step that needs 3 usd from the budget of job, which has 8 of 10 spent." in why.sentence
    assert why.next.startswith("The budget isn't spent, but has less left than the step reserves.")

    await raise_to(env, 8)
    assert (await env.client.why("job")).next == "The budget is used up. The step waits until you raise the budget."

    await raise_to(env, 14)
    await execution.result()
    assert (len(BOUGHT), (await read(env)).spent) == (12, "12")


@pytest.mark.parametrize("then", ["wait", "raise"])
@virtually
async def test_a_fan_out_goes_on_with_each_settlement_and_asks_twice_for_each_step(env, then):
    calls, began = watch_calls(env), now()

    await run(env, lambda ctx: asyncio.gather(*(buy(5, 0, 0.25) for _ in range(40))), then=then, concurrency=3)

    assert now() - began == pytest.approx(5, abs=0.1)
    assert sum(isinstance(call, c.Reserve) for call in calls) <= 80


@virtually
async def test_a_raise_reaches_a_step_beside_a_running_one(env):
    async def body(ctx):
        await buy(10)
        await asyncio.gather(buy(1), buy(0, None, 100))

    await start(env, body)
    await asyncio.sleep(10)
    assert "needs 1 usd" in (await env.client.why("job")).sentence

    await raise_to(env, 11)
    await asyncio.sleep(1.1)

    assert BOUGHT == [10, 0, 1]


@pytest.mark.parametrize(
    ("body", "spent"),
    [
        (lambda ctx: buy(4), "4"),
        (lambda ctx: buy(4, 0), "0"),
        (lambda ctx: buy(4, 25), "25"),
        (lambda ctx: buy(4, 0.1 + 0.2), "0.3"),
        (lambda ctx: buy(4, Decimal("4e-7")), "0.0000004"),
        (lambda ctx: buy.options(reserve=None)(4, 25), "25"),
        (lambda ctx: buy.options(reserve={"tokens": 99})(4), "0"),
        (lambda ctx: ctx.step("outer", lambda: loom.this_step().spend(usd=2, mails=1)), "2"),
        (lambda ctx: buy_far.options(reserve={"usd": 0.7})(), "0.7"),
        (lambda ctx: asyncio.gather(*map(buy.options(rate=loom.Rate("r", 1, per=60)), (1, 2, 3))), "6"),
    ],
)
@virtually
async def test_an_attempt_costs_its_reports_or_else_its_reservation(env, body, spent):
    await run(env, body)

    assert (await read(env)).spent == spent


@pytest.mark.parametrize(("takes", "spent"), [(0, "2"), (60, "8")], ids=["failure", "timeout"])
@virtually
async def test_each_failed_attempt_pays_and_one_that_is_cut_off_pays_its_reservation(env, takes, spent):
    @loom.step(reserve={"usd": 4}, retry=loom.Retry(2), timeout=5)
    async def fail():
        loom.this_step().spend(usd=1)
        await asyncio.sleep(takes)
        raise ConnectionError

    with pytest.raises(ExecutionFailed):
        await run(env, lambda ctx: fail())

    assert (await read(env)).spent == spent


@virtually
async def test_an_attempt_whose_end_gets_no_event_is_settled(env):
    @loom.step(reserve={"usd": 4}, retry=None)
    async def buggy():
        loom.this_step().spend(usd=7)
        raise TypeError

    await start(env, lambda ctx: buggy())
    await env.until("job", "blocked")

    assert (await read(env)).spent == "7"


@pytest.mark.parametrize("after", [lambda ctx: ctx.sleep(60), lambda ctx: in_child(ctx, 0), lambda ctx: ctx.sleep(0)])
@virtually
async def test_the_call_with_the_result_has_the_settlement(env, after):
    async def body(ctx):
        await buy(4, 1)
        await after(ctx)

    calls = watch_calls(env)
    await run(env, body)

    assert [call.events[0].kind for call in calls if getattr(call, "settlements", ())] == ["STEP_COMPLETED"]
    assert sum(isinstance(call, c.DeclareBudgets) for call in calls) == 1


@virtually
async def test_a_lost_attempt_costs_its_reservation_and_a_replay_nothing(env):
    async def body(ctx):
        await buy(4, 1)
        await ctx.sleep(60)

    await run(env, body, crash_at="STEP_COMPLETED")

    assert (BOUGHT, (await read(env)).spent) == ([4, 4], "5")


@virtually
async def test_a_step_that_is_cancelled_during_its_reservation_gives_it_back(env):
    async def body(ctx):
        with suppress(TimeoutError):
            async with ctx.timeout(1):
                await buy(4)
        await ctx.sleep(60)

    watch_calls(env, lambda call: asyncio.sleep(2 * isinstance(call, c.Reserve)))
    await run(env, body)

    assert (BOUGHT, (await read(env)).spent) == ([], "0")


@virtually
async def test_without_a_budget_nothing_is_reserved(env):
    calls = watch_calls(env)
    env.work(buyer)

    await (await env.client.start(buyer, "no amount", 1)).result()

    assert not [call for call in calls if isinstance(call, c.Reserve | c.Settle) or getattr(call, "settlements", ())]


@pytest.mark.parametrize("second", [lambda: buy(6), buy_far.options(reserve={"usd": 6})], ids=["here", "routed"])
@virtually
async def test_a_used_up_budget_raises_if_the_user_chose_so(env, second):
    async def body(ctx):
        await buy(6)
        try:
            await second()
        except loom.errors.BudgetUsedUp as error:
            return error.message

    assert await run(env, body, then="raise") == (
        "the step needs 6 usd from the budget of job, which has 6 of 10 spent: "
        "raise that with `loom budget` before a rerun"
    )


def in_except(refund):
    async def body(ctx):
        await buy(10)
        try:
            await buy(1)
        except loom.errors.BudgetUsedUp:
            await refund(ctx)

    return body


async def in_finally(ctx):
    try:
        await buy(10)
    finally:
        await buy(2)


async def in_context_manager(ctx):
    @asynccontextmanager
    async def lent():
        yield
        await buy(2)

    async with lent():
        await buy(10)


async def as_undo(ctx):
    await buy.options(undo=buy_far.options(reserve={"usd": 2}, queue=None))(10)
    await buy(1)


async def not_awaited(ctx):
    with ctx.unchecked():
        buy(2)
    raise ValueError


CLEANUPS = {
    "except": in_except(lambda ctx: buy(2)),
    "task": in_except(lambda ctx: asyncio.gather(buyer(ctx, 2))),
    "child": in_except(lambda ctx: in_child(ctx, 2)),
    "routed": in_except(lambda ctx: buy_far.options(reserve={"usd": 2})()),
    "not awaited": in_except(not_awaited),
    "finally": in_finally,
    "async with": in_context_manager,
    "undo": as_undo,
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("kind", CLEANUPS)
@virtually
async def test_a_cleanup_waits_instead_of_raising(env, kind):
    await start(env, CLEANUPS[kind], then="raise")
    await asyncio.sleep(3600)
    assert BOUGHT == [10]

    await raise_to(env, 12)
    await env.until("job", "completed", "failed")

    assert BOUGHT == [10, 2]


@virtually
async def test_a_cancel_never_runs_the_waiting_step_and_its_deadline_waits_for_the_undo(env):
    async def body(ctx):
        undoable = buy.options(undo=buy_far.options(reserve={"usd": 2}))
        await undoable(10)
        await asyncio.gather(undoable(1), buy(0, None, 100))

    execution = await start(env, body)
    await asyncio.sleep(10)
    await execution.cancel()
    await asyncio.sleep(86_400)
    await raise_to(env, 20)
    await env.until("job", "cancelled")

    assert BOUGHT == [10, 0, 2]


async def nest():
    await buy(1)


async def mix_keys(ctx):
    for key in "ab":
        ctx.budget(1, "mails", name="tenant", key=key)
        with ctx.unchecked():
            buy(0)


@pytest.mark.parametrize(
    ("body", "text"),
    [
        (lambda ctx: buy(11), "a reservation of 11 usd is more than the budget of job has in all, which is 10"),
        (lambda ctx: ctx.step("outer", nest), "step buy can't reserve from a budget inside another step"),
        (lambda ctx: buy(-1), "the reservation of step buy in usd must be from 0 to"),
        (lambda ctx: buy("1"), "must be an int, a float or a Decimal, not str"),
        (lambda ctx: buy.options(reserve=5), "reserve must have an amount for each unit"),
        (lambda ctx: ctx.budget(float("nan"), "usd"), "the amount of a budget must be from 0"),
        (lambda ctx: ctx.budget(5, "USD"), "a unit must be one word in lowercase"),
        (lambda ctx: ctx.budget(5, "usd", key="acme"), "a budget with a key needs a name"),
        (mix_keys, "the budget tenant can't get another key while"),
    ],
)
@virtually
async def test_a_mistake_blocks_the_execution_before_anything_is_spent(env, body, text):
    await start(env, body)
    await env.until("job", "blocked")

    assert text in (await env.client.why("job")).sentence
    assert not BOUGHT


@virtually
async def test_next_runs_and_reruns_keep_the_balance_and_the_operators_amount(env):
    async def body(ctx):
        await buy(4)
        if len(BOUGHT) < 3:
            ctx.continue_as_new()
        await ctx.step("check", check)

    def check():
        if is_broken:
            raise loom.Fatal

    is_broken = True
    await start(env, body)
    await env.until("job", "parked")
    await raise_to(env, 12)
    await env.until("job", "failed")
    is_broken = False

    await env.client.rerun("job")
    await env.until("job", "completed")

    state = await read(env)
    assert (BOUGHT, state.spent, state.amount, state.declared) == ([4, 4, 4], "12", "12", "10")


@pytest.mark.parametrize("has_codec", [False, True])
@virtually
async def test_executions_share_a_budget_by_key_and_a_codec_hides_the_key(env, has_codec):
    @loom.workflow
    async def order(ctx, tenant):
        ctx.budget(5, "usd", name="tenant", key=tenant)
        await in_child(ctx, 3)

    calls, codec = watch_calls(env), SimpleNamespace(encode=lambda data: data[::-1], decode=lambda data: data[::-1])
    client = loom.Client(env.memory, codec=codec if has_codec else None)
    env.work(order, buyer, store=client)
    for id, tenant in enumerate(["acme inc", "acme inc", "other"]):
        await client.start(order.options(id=str(id)), tenant)
    await asyncio.sleep(60)

    state = await read(env, "0")
    assert (BOUGHT, state.id, state.waiting) == ([3, 3], make_shared_id("tenant", "acme inc", "usd"), 1)
    assert ("acme inc" in repr(calls)) is not has_codec


@pytest.mark.parametrize("then", ["wait", "raise"])
@virtually
async def test_a_reservation_above_the_whole_budget_runs_after_a_raise_and_a_resume(env, then):
    execution = await start(env, lambda ctx: buy(11), then=then)
    await env.until("job", "blocked")

    await raise_to(env, 11)
    await env.client.resume("job")
    await execution.result()

    assert BOUGHT == [11]


@virtually
async def test_a_child_with_another_key_spends_from_that_and_a_wake_declares_nothing_again(env):
    @loom.workflow
    async def month(ctx, key, amount):
        ctx.budget(amount, "usd", name="plan", key=key)
        await ctx.sleep(60)
        await (ctx.run_child(month, "june", 7) if key == "may" else buy(1))

    env.work(month, warm=None)
    old = await env.client.start(month, "may", 5)
    await asyncio.sleep(30)
    await env.client.start(month.options(timeout=5), "may", 6)
    await old.result()

    states = (await env.memory.ask(c.ListBudgets(namespace="default"))).items
    assert {state.key: (state.amount, state.spent) for state in states} == {"may": ("6", "0"), "june": ("7", "1")}
