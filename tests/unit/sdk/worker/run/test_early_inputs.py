"""The function gets a waiting message or a local child's result before it is written, and no effect does (ADR 12)."""
# ruff: noqa: D103 - workflows, steps and tests are named by what they do

import asyncio
import threading
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from functools import partial
from types import SimpleNamespace
from unittest.mock import patch

import pytest

import loom
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom.worker.earlier.log import EarlierLog
from loom.worker.event_log import early_inputs
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run.exits import Exits
from loom.worker.run.local_children import OF_PARENT_MAX, ChildHost, LocalChildren
from loom.worker.run.other_executions import OtherExecutions
from loom.worker.run.steps import Steps
from loom.worker.run.waits import Waits
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.sdk.virtually import virtually
from tests.fixtures.served_store import run_worker

SEVEN = list(range(7))  # the worker reads one, two and then four messages, so it has read 4, 5 and 6 ahead


class Desk:
    """A ledger of payments, and the store of the worker. A write takes 10 ms, and `during` has work for a payment."""

    def __init__(self, env):
        Desk.current = self
        self.env, self.calls, self.paid, self.during, self.refusals = env, [], [], {}, 0
        self.before_early = None
        self.claim_s = 0

    async def ask(self, call):
        self.calls.append(call)
        if isinstance(call, c.Append):
            await asyncio.sleep(0.01)
            if call.expected_seq and self.before_early:
                call = await self.before_early(call)
        self.refusals += isinstance(call, c.Release)
        response = await self.env.memory.ask(call)
        if isinstance(call, c.ClaimRunnable) and response.items:
            await asyncio.sleep(self.claim_s)
        return response

    async def start(self, workflow, *arguments, values=(), **options):
        self.execution = await self.env.client.start(workflow.options(id="desk"), *arguments)
        for number, value in enumerate(values):
            await self.execution.send("bill", value, id=f"m{number}")
        self.env.work(workflow, child, store=self, warm=None, **options)

    async def run(self, workflow, *arguments, **options):
        """Return the result, or None if the execution doesn't complete."""
        with patch.object(ChildHost, "_is_short", lambda *_: True):
            await self.start(workflow, *arguments, **options)
            await asyncio.sleep(200)
        head = await self.env.memory.ask(c.ReadHead(namespace="default", execution_id="desk"))
        return await self.execution.result() if head.status == "completed" else None

    async def withdraw(self, *numbers):
        for number in numbers:
            call = c.WithdrawMessage(namespace="default", execution_id="desk", message_id=f"m{number}")
            await self.env.memory.ask(call)

    def list_appends(self):
        own = [call for call in self.calls if isinstance(call, c.Append) and call.execution_id == "desk"]
        return [[event.kind for event in call.events] for call in own]

    def count_early(self):
        return sum(event.seen_at is not None for call in self.calls for event in getattr(call, "events", ()))


@loom.step
async def pay(value, at=None) -> None:
    Desk.current.paid.append(value)
    if work := Desk.current.during.pop(value, None):
        await work()


@loom.step
async def refund(value, at=None) -> None:
    pass


@loom.step
async def linger() -> None:
    await asyncio.sleep(5)


@loom.step
async def pay_with_checkpoint(value, at) -> None:
    Desk.current.paid.append(value)
    await loom.this_step().checkpoint.put(b"half")


@loom.step
async def pay_with_long_receipt(value, at) -> list[str]:
    Desk.current.paid.append(value)
    return ["x" * 70_000]


STEPS = {
    "once": loom.step(once=True)(pay.plain),
    "undo": pay.options(undo=refund),
    "budget": pay.options(reserve={"coins": 1}),
    "checkpoint": pay_with_checkpoint,
    "long result": pay_with_long_receipt,
}


@loom.workflow(strict=False)
async def bills(ctx, how: str = ""):
    """Pay each bill with the time of its arrival, then park, so that a replay compares the arguments."""
    step = STEPS.get(how, pay)
    if how == "budget":
        ctx.budget(100, "coins")
    beside = linger() if how == "beside" else None
    if how == "cleanup":
        with suppress(asyncio.CancelledError):
            await ctx.sleep(100)
    with suppress(loom.MessageTimeout):
        while True:
            if how == "request":
                request = await ctx.request("bill", timeout=10)
                await request.reply(await step(request.payload))
            else:
                await step(await ctx.receive("bill", timeout=10), ctx.now())
    if beside:
        await beside
    return "done"


@loom.workflow
async def child(ctx, how: str):
    if how == "slow":
        await linger()
    if how == "items":
        return await ctx.map(pay, ["item"], on_error="collect")
    return {"large": "x" * 20_000, "time": ctx.now()}.get(how, Decimal("1.50"))


@loom.workflow
async def parent(ctx, how: str = ""):
    results = await ctx.gather(ctx.run_child(child, how), ctx.run_child(child, how))
    if how == "twice":
        await ctx.run_child(child, how)
    now = ctx.now()
    await pay("sum", now)
    await ctx.sleep(10)
    return now >= max(results) if how == "time" else results


# One commit.


@virtually
async def test_a_waiting_message_is_written_between_two_steps(env):
    desk, values = Desk(env), [Decimal(number) for number in SEVEN]

    assert await desk.run(bills, values=values) == "done"

    assert list(map(repr, desk.paid)) == list(map(repr, values))
    assert desk.list_appends().count(["STEP_COMPLETED", "MESSAGE_CONSUMED", "STEP_STARTED"]) == 4
    assert desk.refusals == 0


@virtually
async def test_results_of_children_are_written_with_the_next_step(env):
    desk = Desk(env)

    assert await desk.run(parent) == [Decimal("1.50")] * 2

    assert desk.list_appends()[0] == ["CHILD_OUTCOME", "CHILD_OUTCOME", "STEP_STARTED"]
    assert desk.refusals == 0


@virtually
async def test_a_child_after_an_early_input_is_still_local(env):
    desk = Desk(env)

    await desk.run(parent, "twice")

    assert sum(bool(call.claim) for call in desk.calls if isinstance(call, c.StartChildren)) == 2


@virtually
async def test_the_time_of_a_message_is_not_before_its_sending(env):
    desk = Desk(env)
    desk.claim_s = 0.5
    desk.during[0] = lambda: desk.execution.send("bill", 2)

    await desk.run(bills, values=[0, 1])

    (inbox,) = env.memory.rows.inboxes.values()
    *_, late = inbox.values()
    *_, early = (event for call in desk.calls for event in getattr(call, "events", ()) if event.seen_at)
    assert early.seen_at >= late.sent_at


@virtually
async def test_the_time_of_a_parent_is_not_before_that_of_its_child(env):
    desk = Desk(env)
    desk.claim_s = 0.5

    assert await desk.run(parent, "time") is True


# Inputs that are written first.


@pytest.mark.parametrize("how", ["undo", "beside", "request", "cleanup", "large", "older rules"])
@virtually
async def test_some_messages_are_never_early(env, how):
    desk, values = Desk(env), [str(number) * (20_000 if how == "large" else 1) for number in SEVEN]
    if how == "older rules":
        env.memory.rows.replay_rules = 2
    await desk.start(bills, how, values=values)
    if how == "cleanup":
        await asyncio.sleep(1)
        await desk.execution.cancel()

    await asyncio.sleep(30)

    assert desk.paid == values
    assert desk.count_early() == 0


@pytest.mark.parametrize("how", ["once", "budget", "checkpoint", "long result"])
@virtually
async def test_a_result_that_is_dear_to_lose_is_not_held_back(env, how):
    desk = Desk(env)

    await desk.run(bills, how, values=SEVEN)

    assert desk.paid == SEVEN
    assert ["STEP_COMPLETED", "MESSAGE_CONSUMED", "STEP_STARTED"] not in desk.list_appends()


@pytest.mark.parametrize("how", ["large", "items"])
@virtually
async def test_some_results_are_never_early(env, how):
    desk = Desk(env)

    assert await desk.run(parent, how)

    assert desk.count_early() == 0


@virtually
async def test_a_run_keeps_few_results_that_nothing_awaits_yet(env):
    @loom.workflow
    async def hoard(ctx):
        children = []
        for number in range(OF_PARENT_MAX + 4):
            children.append(await ctx.start_child(child, ""))
            await pay(number)
        return [await each for each in children]

    desk = Desk(env)

    assert await desk.run(hoard) == [Decimal("1.50")] * (OF_PARENT_MAX + 4)

    assert desk.count_early() == OF_PARENT_MAX


@virtually
async def test_a_message_still_frees_the_loser_of_a_race(env):
    @loom.workflow
    async def race(ctx):
        await ctx.gather(await ctx.start_child(child, "slow"), await ctx.start_child(child, ""), policy="any")
        await ctx.receive("bill")
        await ctx.sleep(1000)

    desk = Desk(env)

    await desk.run(race, values=[0])

    assert any(call.ignore_outcomes for call in desk.calls if isinstance(call, c.Append))


def test_no_message_is_early_beside_a_thread_that_has_timed_out():
    """After a refusal, the next owner wouldn't wait for that thread. Virtual time stands still while a thread runs."""
    has_begun, may_end = threading.Event(), threading.Event()

    @loom.step(timeout=0.01, retry=loom.Retry(1))
    def hang() -> None:
        has_begun.set()
        may_end.wait()

    @loom.step
    async def end_thread() -> None:
        may_end.set()

    @loom.workflow
    async def impatient(ctx):
        with suppress(loom.StepFailed):
            await hang()
        await ctx.receive("bill")
        await end_thread()

    async def count_early():
        desk = Desk(SimpleNamespace(memory=MemoryEventStore()))
        execution = await loom.Client(desk).start(impatient)
        await execution.send("bill", 0)
        async with run_worker(loom.Client(desk), [impatient]):
            await execution.result()
        return desk.count_early()

    while not has_begun.is_set():  # on a busy machine, the timeout may come before the thread gets its turn
        may_end.clear()
        early = asyncio.run(count_early())

    assert early == 0


# Refusals and crashes.


@virtually
async def test_withdrawn_messages_have_no_effect_and_cost_one_replay(env):
    """I16: the payment before them keeps its result."""
    desk = Desk(env)
    desk.during = {4: partial(desk.withdraw, 5), 7: partial(desk.withdraw, 8)}

    assert await desk.run(bills, values=range(10)) == "done"

    assert desk.paid == [0, 1, 2, 3, 4, 6, 7, 9]
    assert desk.refusals == 1


@virtually
async def test_no_payment_begins_after_a_cancel(env):
    desk = Desk(env)
    desk.during[4] = lambda: desk.execution.cancel()

    await desk.run(bills, values=SEVEN)

    assert desk.paid == [0, 1, 2, 3, 4]


@virtually
async def test_a_store_that_refuses_every_early_input_stops_nothing(env):
    """A store of the last release does that after a rollback."""

    async def spoil(call):
        return replace(call, expected_seq=None)

    desk = Desk(env)
    desk.before_early = spoil

    assert await desk.run(bills, values=SEVEN) == "done"

    assert desk.paid == SEVEN
    assert [call.failure for call in desk.calls if isinstance(call, c.Release)] == [None]


@pytest.mark.parametrize("continues", [False, True])
@virtually
async def test_the_status_never_shows_a_withdrawn_message(env, continues):
    @loom.workflow
    async def shown(ctx):
        while (value := await ctx.receive("bill")) != 5:
            await pay(value)
        ctx.set_status("five")
        if continues:
            ctx.continue_as_new()

    desk = Desk(env)
    desk.during[4] = partial(desk.withdraw, 5)

    await desk.run(shown, values=SEVEN)

    assert desk.paid == [0, 1, 2, 3, 4, 6]
    assert "five" not in repr(await env.memory.ask(c.ReadMeta(namespace="default", execution_id="desk")))


@virtually
async def test_an_outage_beyond_the_lease_repeats_no_payment(env):
    class Away(Desk):
        until = 0

        async def ask(self, call):
            if asyncio.get_running_loop().time() < self.until:
                raise StoreUnavailable("away")
            return await super().ask(call)

        async def leave(self):
            self.until = asyncio.get_running_loop().time() + 90

    desk = Away(env)
    desk.during[4] = desk.leave

    assert await desk.run(bills, values=SEVEN) == "done"

    assert desk.paid == SEVEN


@virtually
async def test_inputs_that_cost_their_owner_only_repeat_one_step(env):
    """Each early input after a result is poison here. The next owner writes first, so no step gets the blame."""

    async def lose_owner(call):
        if call.events[0].kind == "STEP_COMPLETED":
            await env.memory.ask(c.Evict(namespace="default", execution_id="desk", token=call.credential.token))
        return call

    desk = Desk(env)
    desk.before_early = lose_owner

    assert await desk.run(bills, values=SEVEN) == "done"

    assert desk.paid == [0, 1, 1, 2, 3, 4, 5, 6]


@virtually
async def test_a_message_that_a_batch_has_taken_costs_no_replay(env):
    @loom.workflow
    async def mixed(ctx):
        firsts = [await ctx.receive("bill") for _ in range(4)]
        return [*firsts, *await ctx.receive_many("bill", most=2, within=1), await ctx.receive("bill")]

    desk = Desk(env)

    assert await desk.run(mixed, values=SEVEN) == SEVEN

    assert desk.refusals == 0


NEVER = partial(partial, test_some_messages_are_never_early)
NEVER_OF_CHILD = partial(partial, test_some_results_are_never_early)
DEAR = partial(partial, test_a_result_that_is_dear_to_lose_is_not_held_back)
STATUS = partial(partial, test_the_status_never_shows_a_withdrawn_message)
WITHDRAWN = test_withdrawn_messages_have_no_effect_and_cost_one_replay
REFUSING = test_a_store_that_refuses_every_early_input_stops_nothing
POISON = test_inputs_that_cost_their_owner_only_repeat_one_step
THREAD = test_no_message_is_early_beside_a_thread_that_has_timed_out
STILL_LOCAL = test_a_child_after_an_early_input_is_still_local
MUTANTS = [
    (
        EarlierLog,
        "allows_early_inputs",
        "self._rules.hears_cancels and super().allows_early_inputs()",
        "True",
        NEVER("older rules"),
    ),
    (OwnedLog, "allows_early_inputs", "not self._pickup.is_first_owner", "False", POISON),
    (OwnedLog, "allows_early_inputs", "self._instance.debts.is_used", "False", NEVER("undo")),
    (OwnedLog, "allows_early_inputs", "self.cancel_seq is not None", "False", NEVER("cleanup")),
    (OwnedLog, "_write_early_inputs", "event.seen_at is None", "False", WITHDRAWN),
    (OwnedLog, "_write_early_inputs", "EventRejected, ", "", REFUSING),
    (OwnedLog, "_write_early_inputs", "self._board.mark_written(status)", "pass", STATUS(False)),
    (OwnedLog, "write_status", "self._unwritten.has_early_inputs", "False", STATUS(True)),
    (Steps, "allow_early_inputs", "self.are_open", "False", NEVER("beside")),
    (Steps, "allow_early_inputs", "is_once", "is_undo", DEAR("once")),
    (OwnedLog, "allows_early_inputs", "self._settlements", "False", DEAR("budget")),
    (OwnedLog, "allows_early_inputs", "self._spent", "False", DEAR("checkpoint")),
    (OwnedLog, "allows_early_inputs", "CARRIED_BYTES", "1e9", DEAR("long result")),
    (Steps, "allow_early_inputs", "self.cancelled.have_threads", "False", THREAD),
    (Waits, "advance", "self.ignored_children", "False", test_a_message_still_frees_the_loser_of_a_race),
    (Waits, "_take_message", " and is_plain", "", NEVER("request")),
    (Waits, "_take_batch", "forget_ahead()", "forget_ahead", test_a_message_that_a_batch_has_taken_costs_no_replay),
    (LocalChildren, "keep_result", "is_small(result.value.json, result.value.types)", "True", NEVER_OF_CHILD("large")),
    (LocalChildren, "keep_result", "OF_PARENT_MAX", "1e9", test_a_run_keeps_few_results_that_nothing_awaits_yet),
    (Exits, "_write_end", "self._instance.state.maps.has_items", "False", NEVER_OF_CHILD("items")),
    (OtherExecutions, "begin_with_events", "await self._log.flush_early_inputs()", "", STILL_LOCAL),
    (WorkflowInstance, "_deliver_message", '"at"', '""', test_a_waiting_message_is_written_between_two_steps),
    (WorkflowInstance, "_deliver_outcome", '"at"', '""', test_results_of_children_are_written_with_the_next_step),
    (early_inputs, "add_message", "message.sent_at", "0", test_the_time_of_a_message_is_not_before_its_sending),
    (early_inputs, "add_result", "result.ended_at", "0", test_the_time_of_a_parent_is_not_before_that_of_its_child),
]


@pytest.mark.exhaustive(every=10)
@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: f"{mutant[1]} without {mutant[2]}")
def test_each_guard_is_needed(mutant):
    *change, test = mutant

    with rewrite(*change), pytest.raises(AssertionError):
        test()
