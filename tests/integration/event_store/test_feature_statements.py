"""The statements on Postgres for each feature of a step or a wait. A feature that leaves the fast paths fails here."""

import asyncio
import inspect
from collections import Counter
from contextlib import suppress
from contextvars import ContextVar
from functools import partial

import asyncpg

import loom
from loom.flow import Limit
from loom.kernel import calls as c
from loom.worker.run import local_children
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.shapes import child, work

USES = 3
ITEMS = 20  # of a map, which runs ten at a time
UNCOUNTED = (c.ReadEvents, c.ReadHead, c.ReadPark, c.ReadReply, c.Renew)
"""Time decides how often these are made, like the calls that name no execution."""

UNLISTED = {
    *("function", "name", "now", "random", "uuid", "unchecked", "process"),  # make no call
    *("wait", "as_completed", "gather", "start_child", "await_child"),  # make those of their members, or of `run_child`
    "transaction",  # its receipts are in the application's database
    "continue_as_new",  # ends the run
}

FEATURES = {}
reported = asyncio.Queue()
items = ContextVar("items")


def feature(name, most, use, answer=None):
    """List a feature with the most statements for one `use(ctx)`. `answer(execution, wait)` ends each of its parks."""
    FEATURES[name] = most, use, answer


def step_with(**options):
    """Return the use of a step with these options."""
    return lambda ctx: work.options(**options)()


def before_step(act, **options):
    """Return a use that calls `act(ctx)`, and then runs a step."""

    async def use(ctx):
        act(ctx)
        await work.options(**options)()

    return use


def map_with(**options):
    """Return the use of a map, whose steps have these options."""

    def use(ctx):
        declare_budgets(ctx)
        return ctx.map(echo.options(**options), items.get())

    return use


def set_status(ctx):
    """Set a status that differs from the last one."""
    ctx.set_status(str(ctx.uuid()))


def declare_budgets(ctx):
    """Declare the two budgets that the manual recommends."""
    ctx.budget(100, "usd")
    ctx.budget(1_000, "usd", name="tenant", key="acme")


@loom.step
async def report() -> None:
    """End once the store has the report."""
    loom.this_step().report("half")
    await reported.get()


@loom.step
async def spend() -> None:
    """Spend without a reservation."""
    loom.this_step().spend(usd=1)


@loom.step
async def save() -> None:
    """Save a checkpoint."""
    await loom.this_step().checkpoint.put(b"half")


@loom.step(retry=loom.Retry(2, initial=0.001))
async def fail_once() -> None:
    """Succeed in the second attempt."""
    if loom.this_step().attempt == 1:
        raise ConnectionError


@loom.step(once=True)
async def pay() -> None:
    """Do nothing, at most once."""


@loom.step(raises=[KeyError])
async def decline() -> None:
    """Raise a declared error."""
    raise KeyError


@loom.step
async def write_book() -> str:
    """Return a new value that is too large for an event."""
    return loom.this_step().idempotency_key.ljust(2_000_000)


@loom.step(queue="vendor", limits=[Limit(total=3)])
async def look_up():
    """Do nothing, on a queue with a total."""


@loom.step(queue="gpu")
async def train() -> None:
    """Do nothing, on another queue."""


@loom.step
async def echo(item: int) -> int:
    """Return the item."""
    return item


@loom.workflow
async def echo_in_child(ctx, item: int):
    """Run one step for the item."""
    return await echo(item)


@loom.workflow
async def listener(ctx):
    """Stay open for messages and parents."""
    await ctx.receive("end")


@loom.workflow
async def child_with_status(ctx):
    """End with a status."""
    await work()
    set_status(ctx)


async def spend_unreserved(ctx):
    """Charge both budgets afterwards."""
    declare_budgets(ctx)
    await spend()


async def catch_error(ctx):
    """Go on after a declared error."""
    with suppress(KeyError):
        await decline()


async def run_saga(ctx):
    """Owe an undo until the block ends."""
    async with ctx.saga():
        await work.options(undo=work)()


async def run_in_time(ctx):
    """Run a step under a timer that never fires."""
    async with ctx.timeout(60):
        await work()


async def receive_with_status(ctx):
    """Let a park carry the status."""
    set_status(ctx)
    await ctx.receive("go")


async def attach(ctx):
    """Adopt the execution that the feature `send` has started."""
    await ctx.attach("listener", key=str(ctx.uuid()))


async def reply(ctx):
    """Answer a request."""
    await (await ctx.request("go")).reply(1)


def send(execution, wait):
    """End a park with a message."""
    return execution.send("go")


RATE = partial(loom.Rate, "api", 1_000_000)

feature("step", 1, step_with())
feature("timeout", 1, step_with(timeout=60))
feature("heartbeat", 1, step_with(heartbeat=60))
feature("label", 1, step_with(label="order"))
feature("record_arguments", 1, step_with(record_arguments=True))
feature("raises", 1, catch_error)
feature("retry", 3, lambda ctx: fail_once())
feature("once", 3, lambda ctx: pay())
feature("undo", 1, step_with(undo=work))
feature("saga", 1, run_saga)
feature("timeout of a block", 1, run_in_time)
feature("set_status", 1, before_step(set_status))
feature("tag", 1, before_step(lambda ctx: ctx.tag(str(ctx.uuid()))))
feature("patched", 2, before_step(lambda ctx: ctx.patched(str(ctx.uuid()))))
feature("report", 4, lambda ctx: report())
feature("checkpoint", 4, lambda ctx: save())
feature("budget", 1, before_step(declare_budgets))
feature("reserve", 4, before_step(declare_budgets, reserve={"usd": 1}))
feature("spend", 4, spend_unreserved)
feature("rate", 2, step_with(rate=RATE()))
feature("rate with a cost", 3, step_with(rate=RATE(cost=lambda: 2)))
feature("large value", 9, lambda ctx: write_book())
feature("limits", 7, lambda ctx: look_up())
feature("queue", 7, lambda ctx: train())
feature("emit", 1, lambda ctx: ctx.emit("shipped"))
feature("send", 2, lambda ctx: ctx.send("listener", "news", start=listener))
feature("sleep", 2, lambda ctx: ctx.sleep(0.1))  # a sleep that is over before its park needs no statement
feature("receive", 2, lambda ctx: ctx.receive("go"), send)
feature("receive with a timeout", 2, lambda ctx: ctx.receive("go", timeout=60), send)
feature("receive with a status", 7, receive_with_status, send)
feature("receive_many", 14, lambda ctx: ctx.receive_many("go", most=1), send)
feature("request", 5, reply, send)
feature(
    "approval", 11, lambda ctx: ctx.approval("ok"), lambda execution, wait: execution.decide(wait.message.key, True)
)
feature("run_child", 5, lambda ctx: ctx.run_child(child))
feature("run_child with a status", 5, lambda ctx: ctx.run_child(child_with_status))
feature("map", ITEMS, map_with())
feature("map with a rate", 2 * ITEMS, map_with(rate=RATE()))
feature("map with a cost", 3 * ITEMS, map_with(rate=RATE(cost=lambda: 2)))
feature("map with a budget", 4 * ITEMS, map_with(reserve={"usd": 0.01}))
feature("map of children", 4 * ITEMS, lambda ctx: ctx.map(echo_in_child, items.get()))
feature("attach", 11, attach)


@loom.workflow
async def repeat(ctx, name: str, times: int):
    """Use a feature several times.

    The first use is subtracted, so its map has one item. More items may share a write by luck, which would count
    against the other uses.
    """
    for use in range(times):
        items.set(range(ITEMS if use else 1))
        await FEATURES[name][1](ctx)


def is_counted(call):
    """Return whether the call is made for a workflow."""
    return isinstance(call, c.PutValue) or (hasattr(call, "execution_id") and not isinstance(call, UNCOUNTED))


class Meter:
    """Counts statements, even BEGIN and COMMIT, by the call that has sent them."""

    def __init__(self, monkeypatch):
        self.counts, self.parks = Counter(), asyncio.Queue()
        current, ask, loop = ContextVar("call", default=None), PostgresEventStore.ask, asyncio.get_running_loop()

        async def watch(store, call):
            token = current.set(call)
            try:
                response = await ask(store, call)
            finally:
                current.reset(token)
            if queue := {c.Park: self.parks, c.AddReport: reported}.get(type(call)):
                loop.call_soon_threadsafe(queue.put_nowait, call)
            return response

        def count(run):
            def counted(*arguments, **options):
                if is_counted(call := current.get()):
                    self.counts[type(call).__name__] += 1
                return run(*arguments, **options)

            return counted

        monkeypatch.setattr(PostgresEventStore, "ask", watch)
        for name in ("execute", "executemany", "fetch", "fetchrow", "fetchval"):
            monkeypatch.setattr(asyncpg.Connection, name, count(getattr(asyncpg.Connection, name)))

    async def count_run(self, client, name, times):
        self.counts, self.parks, answer = Counter(), asyncio.Queue(), FEATURES[name][2]
        execution = await client.start(repeat, name, times)
        for _ in range(times if answer else 0):
            await answer(execution, (await self.parks.get()).waits[0])
        await execution.result()
        return self.counts

    async def count_use(self, client, name):
        """Return the statements of USES further uses.

        The least of the long runs counts, because a lost race adds statements. Of the short runs the median is
        subtracted, or a single lucky run would fail every further try.
        """
        short, long = [], []
        for _ in range(6):
            short.append(await self.count_run(client, name, 1))
            long.append(await self.count_run(client, name, 1 + USES))
            further = min(long, key=Counter.total) - sorted(short, key=Counter.total)[(len(short) - 1) // 2]
            if 0 < further.total() <= USES * FEATURES[name][0]:
                break
        return further


async def test_no_feature_needs_more_statements_than_listed(postgres, monkeypatch):
    """The counts include the calls that end a wait, but no claims."""
    monkeypatch.setattr(local_children, "SHORT_S", 0)  # so that parents park
    meter, workflows = Meter(monkeypatch), [repeat, child, child_with_status, echo_in_child, listener, train, look_up]

    async with migrated_database(postgres) as database, loom.embedded(database.application, workflows) as client:
        found = {name: await meter.count_use(client, name) for name in FEATURES}

    assert {name: calls for name, calls in found.items() if not 0 < calls.total() <= USES * FEATURES[name][0]} == {}


def test_each_option_of_a_step_and_each_method_of_the_context_is_listed():
    """So a new feature needs a bound."""
    methods = {name for name, _ in inspect.getmembers(loom.Context, inspect.isfunction) if not name.startswith("_")}

    assert (methods | inspect.signature(loom.step).parameters.keys()) - FEATURES.keys() == UNLISTED
