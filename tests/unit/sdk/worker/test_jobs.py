"""Jobs: workflows of one step, which Loom writes from a function."""
# ruff: noqa: D103 - jobs, workflows and steps are named by what they do

import asyncio
import inspect
import threading
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from functools import partial
from typing import get_type_hints
from unittest.mock import patch

import pytest
from pydantic import PositiveInt

import loom
from loom.client import tracebacks
from loom.client.values import failures
from loom.clock import SystemClock
from loom.flow import Limit
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom.testing import Loom, run_virtually
from loom.worker import jobs, steps
from loom.worker.attempts.attempts import Attempts
from loom.worker.commands.commands import StepCommand
from loom.worker.process import step_workflows
from loom.worker.replay import arguments, checks
from loom.worker.run.owned_execution import OwnedExecution
from loom.worker.run.steps import Steps
from loom.worker.schemas.workflows import describe_workflow
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import now, on_loom, read_needs, read_why
from tests.fixtures.served_store import run_worker
from tests.fixtures.waiting import until

LATER = loom.Retry(3, initial=600, cap=600, jitter=False)
ledger = []


@pytest.fixture(autouse=True)
def _empty_ledger():
    ledger.clear()


@loom.job
def add(a: int, b: int = 1) -> int:
    """Add two numbers."""
    return a + b


@loom.job
async def next_day(day: date, /, *, ctx: str = "") -> date:
    return day + timedelta(days=1)


@loom.job
def read_key() -> str:
    return loom.this_step().idempotency_key


# Starts.


@on_loom
async def test_no_profile_function_slows_a_job_down(env):
    env.work(add)._has_conveyor = False  # it runs no workflow function, so it has no watcher anyway

    with patch.object(checks, "make_watcher", wraps=checks.make_watcher) as make_watcher:
        assert await (await env.client.start(add, 1)).result() == 2

    assert make_watcher.call_count == 0


@on_loom
async def test_a_job_starts_like_a_workflow(env):
    env.work(add, next_day)

    by_function = await env.client.start(add, 1, b=2)
    by_name = await env.client.start("next_day", "2027-01-01")
    with_own_ctx = await env.client.start(next_day, date(2027, 1, 1))

    assert await by_function.result() == 3
    assert await env.client.result(by_name.id, type=date) == date(2027, 1, 2)
    assert await with_own_ctx.result() == date(2027, 1, 2)
    assert await env.kinds(by_function.id) == ["STARTED", "STEP_STARTED", "STEP_COMPLETED", "COMPLETED"]


@on_loom
async def test_a_workflow_runs_a_job_as_a_child_a_step_or_a_map(env):
    @loom.workflow(strict=True)
    async def parent(ctx: loom.Context) -> list[int]:
        return [await ctx.run_child(add, 1, 2), await add.step(3, 4), *await ctx.map(add, [1, 2])]

    env.work(parent, add)

    assert await (await env.client.start(parent)).result() == [3, 7, 2, 3]


def test_a_job_is_described_by_its_own_parameters():
    described = describe_workflow(add)

    assert described.description == "Add two numbers."
    assert list(described.input_schema.parse()["properties"]) == ["a", "b"]
    assert described.result_schema.parse() == {"type": "integer"}
    assert list(inspect.signature(add).parameters) == ["a", "b"]


@on_loom
async def test_a_job_takes_the_options_of_a_workflow(env):
    @loom.job(name="count", version="2", constraints=True, on_bug="fail")
    def count_up(to: PositiveInt) -> int:
        return to

    env.work(count_up)

    assert await (await env.client.start("count@2", 3)).result() == 3
    with pytest.raises(loom.ExecutionFailed, match="greater than 0"):
        await (await env.client.start(count_up, 0)).result()


def test_the_types_of_the_options_are_those_of_the_decorator():
    """Type checkers read the dict, and programs call the function."""
    parameters = inspect.signature(loom.step).parameters.keys() - {"function", "transaction"}

    assert get_type_hints(steps.StepOptions) == {name: get_type_hints(loom.step)[name] for name in parameters}


@pytest.mark.parametrize("queue", [None, "reports"])
def test_a_late_job_reads_the_time_that_its_schedule_meant(queue):
    @loom.job(schedule=loom.Cron("0 6 * * *", zone="Europe/Berlin"), queue=queue, retry=LATER)
    def report() -> None:
        step = loom.this_step()
        ledger.append(f"{step.scheduled_at} {step.scheduled_at.tzinfo}")
        if step.attempt == 1:
            raise ConnectionError

    async def scenario():
        async with Loom(start=datetime(2027, 1, 4, tzinfo=UTC)) as env:
            env.work(report)
            await asyncio.sleep(12 * 3600)

    run_virtually(scenario)

    assert ledger == ["2027-01-04 06:00:00+01:00 Europe/Berlin"] * 2


# Direct calls.


def test_a_call_in_plain_code_runs_the_function():
    assert add(1, 2) == 3
    assert asyncio.run(next_day(date(2027, 1, 1))) == date(2027, 1, 2)
    assert read_key() != read_key()


@on_loom
async def test_a_call_in_a_step_runs_the_function_with_a_key_of_its_own(env):
    @loom.job
    def outer() -> list[str]:
        return [loom.this_step().idempotency_key, read_key(), read_key()]

    env.work(outer)

    own, *inner = await (await env.client.start(outer)).result()

    assert inner == [f"{own}/read_key/0", f"{own}/read_key/1"]


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(
    ("option", "text"), [({"once": True}, "has `once`"), ({"transaction": lambda: None}, "has a transaction")]
)
@on_loom
async def test_once_and_a_transaction_are_refused_inside_a_step(env, option, text, is_async):
    def pay(connection=None):
        ledger.append("paid")

    async def pay_async(connection=None):
        pay()

    inner = loom.job(**option)(pay_async if is_async else pay)

    @loom.job(on_bug="fail")
    async def outer() -> None:
        await inner()

    env.work(outer)

    with pytest.raises(loom.ExecutionFailed, match=text):
        await (await env.client.start(outer)).result()
    assert ledger == []


@on_loom
async def test_a_call_in_a_workflow_names_both_ways(env):
    @loom.workflow(on_bug="fail")
    async def parent(ctx: loom.Context) -> int:
        return add(1)

    env.work(parent)

    with pytest.raises(loom.ExecutionFailed, match=r"TypeError: .*ctx\.run_child\(add, .*add\.step\("):
        await (await env.client.start(parent)).result()


class Shop:
    """The owner of a method."""

    def send(self):
        """Do nothing."""


@pytest.mark.parametrize(
    ("mistake", "text"),
    [
        (lambda: add.options(delay=60)(1), r"are for a start: write `client\.start"),
        (lambda: loom.job(limits=Limit(total=1))(add.step.plain), "has `limits`, which apply to a queue"),
        (lambda: nap.options(queue="other"), "always runs on the queue naps"),
        (lambda: loom.job(retries=3), "a job has no option `retries`: use .*retry"),
        (lambda: loom.job("send"), "needs a plain function"),
        (lambda: loom.job(add.step), "needs a plain function"),
        (lambda: loom.job(Shop.send), "is a method"),
        (lambda: loom.job(schedule=loom.Every(60))(add.step.plain), "arguments don't fit add"),
    ],
)
def test_a_mistake_is_refused_with_its_fix(mistake, text):
    with pytest.raises(TypeError, match=text):
        mistake()


# Queues, limits and timeouts.


@loom.job(timeout=10, retry=None, queue="naps", limits=Limit(total=1))
async def nap(seconds: float) -> float:
    await asyncio.sleep(seconds)
    return now()


@on_loom
async def test_limits_hold_their_own_job_and_no_other(env):
    """The decorator's timeout doesn't count the wait."""
    env.work(nap, add)
    naps = [await env.client.start(each, 8) for each in (nap, "nap", nap)]
    await asyncio.sleep(1)
    began_at = now()

    await (await env.client.start(add, 1)).result()

    assert now() - began_at < 1
    first, _, last = sorted([await each.result() for each in naps])
    assert last - first >= 16


@on_loom
async def test_the_timeout_of_a_start_includes_the_wait_in_the_queue(env):
    env.work(nap)
    await env.client.start(nap, 8)
    await asyncio.sleep(1)

    late = await env.client.start(nap.options(timeout=10), 8)

    assert (await env.until(late.id, "cancelled", "timed-out", "completed")).has_timed_out


def test_a_worker_of_the_jobs_queue_runs_its_step():
    def list_keys(queue):
        return [each.key for each in step_workflows.list_workflows([nap], queue)]

    assert list_keys("naps") == ["nap@0", "step:nap@0"]
    assert list_keys("default") == ["nap@0"]


# Deploys.


@dataclass
class Mail:
    """The new type of an argument."""

    to: str


def make_old(options):
    @loom.job(**options)
    def send(mail: dict, cents: int, cc: str = "") -> str:
        raise ConnectionError

    return [send]


def make_new_body(options):
    @loom.job(**options)
    async def send(mail: dict, cents: int, cc: str = "") -> str:
        return "sent"

    return [send]


def make_new_default(options):
    @loom.job(**options)
    def send(mail: dict, cents: int, cc: str = "boss", bcc: str = "archive") -> str:
        return "sent"

    return [send]


def make_new_types(options):
    @loom.job(**options)
    def send(mail: Mail, cents: float, cc: str = "") -> str:
        return "sent" if mail.to else ""

    return [send]


def make_workflow(options):
    @loom.step(name="send", **options)
    def send_step(mail: dict, cents: int, cc: str = "") -> str:
        return "sent"

    @loom.workflow(strict=True)
    async def send(ctx: loom.Context, mail: dict, cents: int, cc: str = "") -> str:
        result = await send_step(mail, cents, cc)  # the job has passed only two arguments
        await ctx.sleep(60)
        return result

    return [send, send_step] if options["queue"] else [send]


@pytest.mark.parametrize("queue", [None, "mail"])
@pytest.mark.parametrize("make_new", [make_new_body, make_new_default, make_new_types, make_workflow])
@on_loom
async def test_an_open_job_completes_after_a_deploy(env, make_new, queue):
    options = {"retry": LATER, "queue": queue}
    (old,) = make_old(options)
    worker = env.work(old)
    execution = await env.client.start(old, {"to": "ada"}, 5)
    await asyncio.sleep(60)

    await env.stop(worker)
    env.work(*make_new(options))

    assert (await env.until(execution.id, "completed", "blocked")).display_status == "completed"
    assert await execution.result() == "sent"


# Failures.


class Declined(Exception):
    """An error with details."""

    details = (51,)


def decline() -> None:
    raise Declined("no funds")


@pytest.mark.parametrize("options", [{}, {"raises": [Declined]}, {"queue": "bank"}], ids=str)
@on_loom
async def test_a_job_fails_with_its_own_error(env, options):
    charge = loom.job(name="charge", retry=None, **options)(decline)

    @loom.workflow(strict=True)
    async def parent(ctx: loom.Context) -> str:
        try:
            return await ctx.run_child(charge)
        except loom.ChildFailed as error:
            return error.type_name

    env.work(charge, parent)
    execution = await env.client.start(charge)

    with pytest.raises(loom.ExecutionFailed) as caught:
        await execution.result()

    assert caught.value.type_name == "Declined"
    assert caught.value.message == "no funds"
    assert caught.value.details == [51]
    assert caught.value.traceback.count("Traceback") == 1
    assert "StepFailed" not in caught.value.traceback
    assert " ago: Declined at test_jobs.py:" in await read_why(env, execution)
    assert await (await env.client.start(parent)).result() == "Declined"


@on_loom
async def test_the_workers_log_has_the_jobs_own_error(env, caplog):
    env.work(charge := loom.job(retry=None)(decline))

    await env.until((await env.client.start(charge)).id, "failed")

    assert "\nDeclined\n  File" in caplog.text
    assert "StepFailed" not in caplog.text


@on_loom
async def test_a_failed_job_is_rerun_with_its_key(env):
    @loom.job(retry=None)
    def flaky() -> str:
        ledger.append(loom.this_step().idempotency_key)
        if len(ledger) == 1:
            raise ConnectionError
        return "done"

    env.work(flaky)
    execution = await env.client.start(flaky)
    await env.until(execution.id, "failed")

    await env.client.rerun(execution.id)

    assert await env.client.result(execution.id) == "done"
    assert ledger[0] == ledger[1]


@on_loom
async def test_a_job_with_a_bug_blocks_after_one_attempt(env):
    @loom.job
    def buggy() -> None:
        ledger.append("ran")
        raise KeyError("price")

    env.work(buggy)
    execution = await env.client.start(buggy)
    await env.until(execution.id, "blocked")

    assert ledger == ["ran"]
    assert "KeyError at " in await read_why(env, execution)
    assert "StepFailed" not in await read_why(env, execution)


# Cancels.


async def transfer(seconds: float) -> str:
    ledger.append("begun")
    await asyncio.sleep(seconds)
    ledger.append("paid")
    return "receipt"


@pytest.mark.parametrize("queue", [None, "bank"])
@on_loom
async def test_a_job_with_once_that_finishes_during_a_cancel_has_completed(env, queue):
    """It takes longer than a drain."""
    payout = loom.job(once=True, queue=queue)(transfer)
    env.work(payout)
    execution = await env.client.start(payout, 100)
    await asyncio.sleep(1)

    await execution.cancel()
    await env.until(execution.id, "completed", "cancelled")

    assert ledger == ["begun", "paid"]
    assert " completed " in await read_why(env, execution)
    assert await execution.result() == "receipt"
    assert await read_needs(env) == {}


async def test_a_sync_job_with_once_that_finishes_during_a_cancel_has_completed():
    """The thread only returns when it has heard of the cancel."""
    has_begun = threading.Event()

    @loom.job(once=True)
    def payout() -> str:
        has_begun.set()
        asyncio.run(until(lambda: loom.this_step().ending))
        return "receipt"

    client = loom.Client(MemoryEventStore(SystemClock()))
    async with run_worker(client, [payout], idle_ms=5, ttl_ms=3_000):
        execution = await client.start(payout)
        await until(has_begun.is_set)
        await execution.cancel()

        assert await execution.result() == "receipt"


@on_loom
async def test_a_job_with_once_that_outlasts_its_cancel_stays_in_doubt(env):
    payout = loom.job(once=True)(transfer)
    env.work(payout)
    execution = await env.client.start(payout, 3600)
    await asyncio.sleep(1)

    await execution.cancel()
    await asyncio.sleep(1800)

    assert (await env.client.get(execution.id)).status == "cancelled"
    assert ledger == ["begun"]
    (failed,) = [event async for event in env.client.events(execution.id) if event.kind == "STEP_FAILED"]
    assert failed.payload["in_doubt"]


@on_loom
async def test_a_cancel_keeps_a_waiting_job_with_once_from_beginning(env):
    payout = loom.job(once=True, rate=loom.Rate("bank", 1, per=60))(transfer)
    env.work(payout)
    await (await env.client.start(payout, 0)).result()
    waiting = await env.client.start(payout, 0)
    await asyncio.sleep(1)

    await waiting.cancel()
    await asyncio.sleep(600)

    assert (await env.client.get(waiting.id)).status == "cancelled"
    assert ledger == ["begun", "paid"]


@on_loom
async def test_a_parent_undoes_a_job_that_has_finished_during_its_cancel(env):
    payout = loom.job(once=True)(transfer)

    @loom.step
    async def take_back(receipt: str) -> None:
        ledger.append(f"took back {receipt}")

    @loom.workflow(strict=True)
    async def order(ctx: loom.Context) -> None:
        await ctx.run_child(payout.options(undo=take_back), 30)

    env.work(order, payout)
    execution = await env.client.start(order)
    await asyncio.sleep(1)

    await execution.cancel()
    await env.until(execution.id, "cancelled")

    assert ledger == ["begun", "paid", "took back receipt"]


@on_loom
async def test_a_cancel_interrupts_any_other_job(env):
    payout = loom.job(transfer)
    env.work(payout)
    execution = await env.client.start(payout, 30)
    await asyncio.sleep(1)

    await execution.cancel()
    await env.until(execution.id, "cancelled")

    assert ledger == ["begun"]


@pytest.mark.parametrize(("queue", "cancelled"), [(None, "j"), ("bank", "j"), ("bank", "its child")])
@on_loom
async def test_no_job_begins_if_the_response_to_its_start_reports_a_cancel(env, queue, cancelled):
    async def ask(call):
        calls.append(type(call))
        if isinstance(call, c.Append) and call.events[0].kind == "STEP_STARTED":
            if (call.execution_id == "j") == (cancelled == "j"):
                await env.client.cancel(call.execution_id)
        await asyncio.sleep(0.001)
        return await working(call)

    calls, working, env.memory.ask = [], env.memory.ask, ask
    env.work(loom.job(queue=queue)(transfer))._has_conveyor = False  # there, the claim records the start

    # A start of a version goes to the queue default, whose worker hands the function to the job's queue.
    await env.client.start(loom.workflow_ref("transfer@0").options(id="j"), 30)
    await env.until("j", "cancelled", "failed")

    assert not ledger
    if cancelled == "j":
        assert not {c.StartChild, c.StartChildren} & set(calls)


@on_loom
async def test_a_job_with_no_queue_goes_to_the_default_queue(env):
    unset = add.options(queue="other").options(queue=None)
    env.work(add)

    started = await env.client.start(unset, 1)
    await env.client.send("sent", "hello", start=unset, args=(2,))
    await env.client.schedule("nightly", loom.Every(3600), unset, 3)
    scheduled = await env.client.run_schedule("nightly")
    of_outbox = await env.client._outgoing.build_start(unset, (4,), {}, is_for_outbox=True)

    assert [(await env.client.get(id)).queue for id in (started.id, "sent", scheduled.id)] == ["default"] * 3
    assert of_outbox.queue == "default"
    assert await started.result() == 2


@on_loom
async def test_a_child_job_with_no_queue_keeps_the_queue_of_its_parent(env):
    @loom.workflow
    async def parent(ctx: loom.Context) -> int:
        return await ctx.run_child(add.options(queue=None), 1)

    env.work(parent, add, queue="reports")

    assert await (await env.client.start(parent.options(queue="reports"))).result() == 2


@on_loom
async def test_a_start_by_name_with_no_queue_is_a_need(env):
    """A name doesn't show whether it is that of a job."""
    env.work(add)
    await asyncio.sleep(1)

    await env.client.start(loom.workflow_ref("add").options(queue=None), 1)

    assert await read_needs(env) == {
        "unfenced": "1 execution of add was started without a queue, so no worker can take it"
    }


FINISHES = partial(test_a_job_with_once_that_finishes_during_a_cancel_has_completed, queue=None)
FAILS = partial(test_a_job_fails_with_its_own_error, options={})
DEPLOYS = partial(test_an_open_job_completes_after_a_deploy, make_new=make_new_types, queue=None)
HEARS = test_no_job_begins_if_the_response_to_its_start_reports_a_cancel
MUTANTS = (
    (Steps.begin, "self._log.cancel_seq is not None", "False", partial(HEARS, queue=None, cancelled="j")),
    (Steps.begin, "if self._is_one_step", "if False", partial(HEARS, queue="bank", cancelled="j")),
    (Steps.__init__, " or owned.workflow.serves_step", "", partial(HEARS, queue="bank", cancelled="its child")),
    (OwnedExecution.__init__, "if workflow._is_job", "if False", test_no_profile_function_slows_a_job_down),
    (arguments.compare_arguments, '"of_job" in payload', "False", DEPLOYS),
    (failures.describe_outcome, "OF_JOB in vars(error)", "False", FAILS),
    (tracebacks._describe_cause, "text == own", "False", FAILS),
    (Attempts._spares, "step._is_job", "False", FINISHES),
    (StepCommand.ends_execution, "self.future.cancelled()", "False", FINISHES),
    (jobs._make_function, "if defined.once:", "if False:", FINISHES),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
