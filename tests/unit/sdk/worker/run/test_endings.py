"""The ends of a workflow function: a cancel request, a lost grant, a stopping worker, a park for an operator."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress
from typing import Any

import loom
from loom.errors import Busy
from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.text.events import format_block
from loom.testing import Loom, run_virtually
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.sdk.bad_days import on_loom, read_why, start_many


async def nap(seconds: float) -> float:
    await asyncio.sleep(seconds)
    return seconds


async def undo(what: str) -> str:
    return f"undone {what}"


def test_cancel_request_is_raised_in_the_first_task_and_may_run_steps():
    """This holds for busy and for parked workflows. The execution is cancelled when the error leaves the function."""
    for wait in ("busy", "parked"):

        @loom.workflow
        async def book_trip(ctx: loom.Context, wait: str) -> None:
            try:
                await (ctx.step("nap", nap, 1000) if wait == "busy" else ctx.receive("never"))
            except asyncio.CancelledError:
                await ctx.step("undo", undo, "booking")
                raise

        async def scenario(wait=wait, book_trip=book_trip):
            async with Loom() as env:
                env.work(book_trip, ttl_ms=600)
                started = await env.client.start(book_trip.options(id="w"), wait)
                await asyncio.sleep(1)
                await started.cancel(reason="changed my mind")
                return await env.client.outcome("w", timeout=30), await env.kinds("w")

        outcome, kinds = run_virtually(scenario)
        assert (outcome.status, outcome.payload["by"]) == ("cancelled", "request")
        assert kinds.count("STEP_COMPLETED") == 1
        assert kinds[-1] == "CANCELLED"


happened: list[str] = []


async def pay() -> None:
    """Ignore a cancel for ten seconds, as a payment does that is already on its way."""
    try:
        await asyncio.sleep(100)
    finally:
        await asyncio.sleep(10)
        happened.append("paid")


async def refund() -> None:
    happened.append("refunded")


@loom.workflow
async def order(ctx: loom.Context) -> None:
    try:
        await ctx.step("pay", pay)
    finally:
        await ctx.step("refund", refund)


def cancel_during_the_payment(**options: Any) -> str:
    """Cancel `order` while it pays. Return what `why` says two seconds later."""
    happened.clear()

    async def scenario() -> str:
        async with Loom() as env:
            env.work(order)
            started = await env.client.start(order.options(id="w"))
            await asyncio.sleep(1)
            await started.cancel(**options)
            await asyncio.sleep(2)
            why = await env.memory.ask(c.ReadWhy(namespace=env.client.namespace, execution_id=ExecutionId("w")))
            await env.until("w", "cancelled")
            return "; ".join(reason.text for reason in why.reasons)

    return run_virtually(scenario)


def test_a_cancelled_workflow_cleans_up_only_after_its_running_steps_have_ended():
    """Otherwise a refund could overtake the payment. `loom why` names the step."""
    why = cancel_during_the_payment()

    assert happened == ["paid", "refunded"]
    assert "cleans up when its running steps have ended: 0/pay/0" in why


def test_half_of_the_time_after_a_cancel_request_is_left_for_the_cleanup():
    """A step that doesn't end must not prevent it."""
    cancel_during_the_payment(deadline=12)

    assert happened[0] == "refunded"


def test_a_shorter_cancel_deadline_also_leaves_time_for_the_cleanup():
    """An operator may send a second request while a step still doesn't end."""
    happened.clear()

    async def pay_slowly() -> None:
        clock = asyncio.get_running_loop().time
        end = clock() + 300
        while clock() < end:
            with suppress(asyncio.CancelledError):
                await asyncio.sleep(end - clock())

    @loom.workflow
    async def stuck(ctx: loom.Context) -> None:
        try:
            await ctx.step("pay", pay_slowly)
        finally:
            await ctx.step("refund", refund)

    async def scenario() -> None:
        async with Loom() as env:
            env.work(stuck)
            started = await env.client.start(stuck.options(id="w"))
            await asyncio.sleep(1)
            await started.cancel()
            await asyncio.sleep(60)
            await started.cancel(deadline=120)
            await env.until("w", "cancelled")

    run_virtually(scenario)

    assert happened == ["refunded"]


def test_other_steps_are_tried_again_while_a_cancelled_step_ends():
    """The worker waits for the cancelled step without holding up a retry that is due."""
    happened.clear()
    tries: list[int] = []

    @loom.step(retry=loom.Retry(5, initial=2, jitter=False))
    async def notify() -> None:
        tries.append(len(tries))
        if len(tries) < 3:
            raise OSError

    @loom.workflow
    async def pay_and_notify(ctx: loom.Context) -> None:
        notifying = notify()
        try:
            await ctx.step("pay", pay)
        finally:
            await notifying

    async def scenario() -> None:
        async with Loom() as env:
            env.work(pay_and_notify)
            started = await env.client.start(pay_and_notify.options(id="w"))
            await asyncio.sleep(0.1)
            await started.cancel()
            await env.until("w", "cancelled")

    run_virtually(scenario)

    assert (len(tries), happened) == (3, ["paid"])


def test_a_workflow_may_ignore_a_cancel_request():
    """It continues, and may complete."""

    @loom.workflow
    async def stubborn(ctx: loom.Context) -> str:
        try:
            await ctx.receive("never")
        except asyncio.CancelledError:
            return await ctx.step("undo", undo, "nothing")
        return ""

    async def scenario():
        async with Loom() as env:
            env.work(stubborn)
            started = await env.client.start(stubborn.options(id="w"))
            await env.until("w", "parked")
            await started.cancel()
            return await started.result(timeout=10)

    assert run_virtually(scenario) == "undone nothing"


def test_cancelled_error_without_a_request_fails_the_execution():
    """The workflow raised it itself, so the execution does not count as cancelled."""

    @loom.workflow
    async def giving_up(ctx: loom.Context) -> None:
        raise asyncio.CancelledError

    async def scenario():
        async with Loom() as env:
            env.work(giving_up)
            await env.client.start(giving_up.options(id="w"))
            return await env.client.outcome("w", timeout=10)

    outcome = run_virtually(scenario)
    assert (outcome.status, outcome.payload["type"]) == ("failed", "CancelledError")


def test_an_exception_that_is_false_fails_the_execution():
    """An exception with `__len__` is False while it is empty, and its `__bool__` may even raise."""

    class Empty(Exception):
        def __len__(self) -> int:
            return 0

    class Undecided(Exception):
        def __bool__(self) -> bool:
            raise ValueError

    @loom.workflow
    async def raising(ctx: loom.Context, in_step: bool) -> None:
        async def fail() -> None:
            raise Undecided from Empty()

        if in_step:
            await ctx.step("fail", fail)
        raise Empty

    async def scenario():
        async with Loom() as env:
            env.work(raising)
            for in_step in (True, False):
                await env.client.start(raising.options(id=f"w{in_step}"), in_step)
            return [await env.client.outcome(f"w{in_step}", timeout=10) for in_step in (True, False)]

    outcomes = run_virtually(scenario)
    assert [outcome.status for outcome in outcomes] == ["failed", "failed"]
    assert [outcome.payload["type"] for outcome in outcomes] == ["StepFailed", "Empty"]


def test_gather_returns_exceptions_that_are_false():
    """A member that ended counts, whatever the truth value of its exception."""

    class Empty(Exception):
        def __len__(self) -> int:
            return 0

    async def fail() -> None:
        raise Empty

    @loom.workflow
    async def gathering(ctx: loom.Context) -> str:
        async def member() -> None:
            try:
                await ctx.step("fail", fail)
            except loom.StepFailed:
                raise Empty from None

        (error,) = await ctx.gather(asyncio.create_task(member()), on_error="collect")
        return type(error).__name__

    async def scenario():
        async with Loom() as env:
            env.work(gathering)
            started = await env.client.start(gathering.options(id="w"))
            return await started.result(timeout=10)

    assert run_virtually(scenario) == "Empty"


def test_losing_the_grant_ends_the_workflow_without_compensation(caplog):
    """Loop rule 11: nothing is raised or appended. One log line names the token, and the step can read the reason."""
    seen: list[Any] = []

    async def endless() -> None:
        try:
            await asyncio.sleep(1000)
        except asyncio.CancelledError:
            seen.append(loom.this_step().ending)
            raise

    @loom.workflow
    async def careful(ctx: loom.Context) -> None:
        try:
            await ctx.step("endless", endless)
        except BaseException as error:
            seen.append(error)
            await ctx.step("undo", undo, "all")
            raise

    async def scenario():
        async with Loom() as env:
            env.work(careful, ttl_ms=600)
            await env.client.start(careful.options(id="w"))
            await env.until("w", "running")
            await asyncio.sleep(0.3)
            head = await env.client.get("w")
            await env.client.fail("w", "enough")
            await asyncio.sleep(5)
            return head.token, await env.kinds("w")

    token, kinds = run_virtually(scenario)

    assert kinds == ["STARTED", "STEP_STARTED", "FAILED"]
    assert [type(one) for one in seen] in ([str], [str, GeneratorExit], [GeneratorExit, str])
    assert "detached" in seen
    (line,) = [record.getMessage() for record in caplog.records if "OwnershipLost" in record.getMessage()]
    assert token.display in line


def test_a_cancelled_worker_leaves_no_step_running():
    """Nothing renews its leases, so the step would soon run in two workers at once."""
    running = []

    @loom.step
    async def work() -> int:
        running.append(None)
        try:
            await asyncio.sleep(3600)
            return len(running)
        finally:
            running.pop()

    @loom.workflow
    async def order(ctx: loom.Context) -> int:
        return await work()

    async def scenario():
        async with Loom() as env:
            first = asyncio.create_task(loom.Worker(env.client, [order]).run())
            started = await env.client.start(order)
            await asyncio.sleep(10)
            before = len(running)
            first.cancel()
            await asyncio.wait([first])
            await asyncio.sleep(1)
            after = len(running)
            env.work(order)
            return before, after, await started.result()

    assert run_virtually(scenario) == (1, 0, 1)


def test_draining_worker_records_running_steps_and_the_next_one_continues():
    """A deploy must not cause compensation. Leases are renewed until the last step is recorded."""
    ran: list[str] = []

    async def work(name: str) -> str:
        ran.append(name)
        await asyncio.sleep(2)
        return name

    @loom.workflow
    async def long(ctx: loom.Context) -> list[str]:
        try:
            return [await ctx.step("a", work, "a"), await ctx.step("b", work, "b")]
        except asyncio.CancelledError:
            ran.append("cancelled")
            raise

    async def scenario():
        async with Loom() as env:
            first = env.work(long, ttl_ms=600)
            started = await env.client.start(long.options(id="w"))
            await env.until("w", "running")
            await env.stop(first)
            head = await env.client.get("w")
            env.work(long)
            return head, await started.result(timeout=10), await env.kinds("w")

    head, result, kinds = run_virtually(scenario)

    assert (head.display_status, head.claims_without_progress) == ("runnable", 0)
    assert result == ["a", "b"]
    assert ran == ["a", "b"]
    assert kinds[1:4] == ["STEP_STARTED", "STEP_COMPLETED", "STEP_STARTED"]


def test_a_step_longer_than_the_drain_time_runs_again_elsewhere():
    """`this_step().ending` is `detached`, and no failure is recorded."""
    seen: list[Any] = []

    async def slow() -> str:
        try:
            await asyncio.sleep(0.5 if seen else 1000)
        except asyncio.CancelledError:
            seen.append(loom.this_step().ending)
            raise
        return "done"

    @loom.workflow
    async def long(ctx: loom.Context) -> str:
        return await ctx.step("slow", slow)

    async def scenario():
        async with Loom() as env:
            first = env.work(long, drain_ms=3_000)
            started = await env.client.start(long.options(id="w"))
            await env.until("w", "running")
            await asyncio.sleep(1)  # the step begins
            await env.stop(first)
            env.work(long)
            return await started.result(timeout=10), await env.kinds("w")

    result, kinds = run_virtually(scenario)

    assert (result, seen) == ("done", ["detached"])
    assert kinds == ["STARTED", "STEP_STARTED", "STEP_COMPLETED", "STEP_COMPLETED", "COMPLETED"]  # one is the hand-back


def test_returning_cancels_open_branches_but_finishes_running_steps():
    """Loop rule 10: the terminal event drops the waits of the branches."""
    seen: list[Any] = []

    async def quick() -> None:
        await asyncio.sleep(1)
        seen.append("quick")

    @loom.workflow(strict=False)
    async def leave_branch(ctx: loom.Context) -> str:
        async def branch() -> None:
            try:
                await ctx.sleep(10_000)
            except asyncio.CancelledError:
                seen.append("branch")

        leave_branch.kept = asyncio.ensure_future(branch())  # type: ignore[attr-defined]
        await ctx.step("nap", nap, 0)
        ctx.step("quick", quick)
        ctx.emit("bye")
        return "gone"

    async def scenario():
        async with Loom() as env:
            env.work(leave_branch)
            return await (await env.client.start(leave_branch.options(id="w"))).result(timeout=10), await env.kinds("w")

    result, kinds = run_virtually(scenario)

    assert (result, sorted(seen)) == ("gone", ["branch", "quick"])
    assert kinds[-1] == "COMPLETED"
    assert "bye" in kinds


def cut_place(operator):
    """Return what the code has, without its line."""
    return operator.actual.rpartition(f" at {__file__}:")[0]


def _read_operator_wait(*workflows: Any, until: str = "parked") -> Any:
    """Run the last of `workflows` until it blocks and return its operator wait. Another worker began it with the first
    one.
    """

    async def scenario():
        async with Loom() as env:
            first = env.work(workflows[0])
            await env.client.start(workflows[0].options(id="w"))
            if len(workflows) > 1:
                await env.until("w", until)
                await env.stop(first)
                env.work(workflows[-1])
                await env.client.send("w", "go")
            head: Any = await env.until("w", "blocked", "completed", "failed")
            assert head.display_status == "blocked"
            return head.waits[0].operator

    return run_virtually(scenario)


def test_a_changed_workflow_is_blocked_with_expected_and_actual_command():
    """Loop rule 4, I53: another step, argument or order within a branch is NonDeterminism."""

    @loom.workflow(name="flow")
    async def old(ctx: loom.Context) -> None:
        await ctx.step("a", undo, "x")
        await ctx.step("b", undo, "y")
        await ctx.receive("go")

    @loom.workflow(name="flow")
    async def rename_step(ctx: loom.Context) -> None:
        await ctx.step("other", undo, "x")

    @loom.workflow(name="flow")
    async def change_argument(ctx: loom.Context) -> None:
        await ctx.step("a", undo, "z")

    @loom.workflow(name="flow")
    async def reorder_steps(ctx: loom.Context) -> None:
        await ctx.step("b", undo, "y")
        await ctx.step("a", undo, "x")

    @loom.workflow(name="flow")
    async def slept(ctx: loom.Context) -> None:
        await ctx.step("a", undo, "x")
        await ctx.step("b", undo, "y")
        await ctx.sleep(1)

    renamed_, argued_, reordered_, slept_ = (
        _read_operator_wait(old, new) for new in (rename_step, change_argument, reorder_steps, slept)
    )

    assert (renamed_.expected, cut_place(renamed_), renamed_.at) == ("step 0/a/0", "step 0/other/0", "event 2")
    assert (argued_.expected, cut_place(argued_)) == ("step 0/a/0", "step 0/a/0 with a different argument `what`")
    assert (reordered_.expected, cut_place(reordered_)) == ("step 0/a/0", "step 0/b/0")
    assert (slept_.expected, cut_place(slept_)) == ("wait 0/go/0", "sleep 0/sleep/0")
    assert format_block(renamed_).startswith("NonDeterminism: at event 2 the event log has step 0/a/0, but")


def test_an_unsafe_call_blocks_the_workflow_even_if_its_error_is_swallowed():
    """Loop rule 1: the runner checks the loop after each run, before it appends anything."""

    @loom.workflow
    async def sloppy(ctx: loom.Context) -> None:
        try:
            await asyncio.sleep(1)
        except Exception:
            return

    assert _read_operator_wait(sloppy).reason.startswith(f"NotReplaySafe at {__file__}:")
    assert "a timeout or asyncio.sleep is not replay-safe" in _read_operator_wait(sloppy).reason


def test_a_deadlocked_workflow_is_blocked_with_a_reason():
    """Loop rule 3: no command is open, for example because a lock was taken twice."""

    @loom.workflow
    async def take_lock_twice(ctx: loom.Context) -> None:
        lock = asyncio.Lock()
        await lock.acquire()
        await lock.acquire()

    assert "deadlock" in _read_operator_wait(take_lock_twice).reason


@on_loom
async def test_executions_that_share_a_semaphore_get_the_cause_and_the_remedy(env):
    """The first execution's release can't wake the function of the second."""
    shared = asyncio.Semaphore(1)

    @loom.workflow
    async def ask_model(ctx: loom.Context) -> None:
        async with shared:
            await ctx.sleep(5)

    env.work(ask_model)
    _, second = await start_many(env, 2, ask_model)
    await env.until(second.id, "blocked")

    why = await read_why(env, second)
    assert "share a lock, a semaphore or an agent's `max_concurrency`" in why
    assert "give the workflow `limits`" in why


def test_a_fixed_workflow_continues_after_an_operators_resume():
    """Only an operator's resume, cancel, fail or terminate ends a blocked park."""

    @loom.workflow(name="flow")
    async def sleep_unsafely(ctx: loom.Context) -> str:
        await ctx.step("a", undo, "x")
        await asyncio.sleep(1)
        return ""

    @loom.workflow(name="flow")
    async def sleep_no_more(ctx: loom.Context) -> str:
        return await ctx.step("a", undo, "x")

    async def scenario():
        async with Loom() as env:
            first = env.work(sleep_unsafely)
            started = await env.client.start(sleep_unsafely.options(id="w"))
            await env.until("w", "blocked")
            await env.stop(first)
            env.work(sleep_no_more)
            await env.client.resume("w")
            return await started.result(timeout=10)

    assert run_virtually(scenario) == "undone x"


def test_a_blocked_workflow_handles_a_cancel_request_once():
    """The park names the request that was seen. Otherwise the request would end each such park again, forever."""

    @loom.workflow
    async def sleep_unsafely(ctx: loom.Context) -> None:
        await asyncio.sleep(1)

    async def scenario():
        async with Loom() as env:
            env.work(sleep_unsafely)
            started = await env.client.start(sleep_unsafely.options(id="w"))
            await env.until("w", "blocked")
            await started.cancel()
            await asyncio.sleep(2)
            return (await env.client.get("w")).display_status, await env.kinds("w")

    shown, kinds = run_virtually(scenario)
    assert shown == "blocked"
    assert kinds == ["STARTED", "SUSPENDED", "CANCEL_REQUESTED", "RESUMED", "SUSPENDED"]


def test_worker_renews_an_expired_lease_before_it_writes():
    """After a suspended process wakes up, the renewal is refused, so its late result is not even sent."""
    calls: list[str] = []

    @loom.workflow
    async def slow(ctx: loom.Context) -> float:
        return await ctx.step("nap", nap, 2)

    class Recording(StoreStub):
        async def ask(self, call: Any) -> Any:
            calls.append(c.name_of(type(call)))
            return await self.real.ask(call)

    async def scenario():
        async with Loom() as env:
            worker = env.work(slow, store=Recording(env.memory))
            await env.client.start(slow.options(id="w"))
            await env.until("w", "running")
            run = next(iter(worker._runs.values()))
            run._log._lease.valid_until = 0.0  # as if the process had been suspended
            await env.client.terminate("w")
            calls.clear()
            await asyncio.sleep(15)

    run_virtually(scenario)

    assert [name for name in calls if name != "claim_runnable"] == ["renew"]


def test_worker_retries_contended_appends_with_the_same_key():
    """If the response was lost, the retry returns the original one."""
    keys: list[str] = []

    class Shaky(StoreStub):
        async def ask(self, call: Any) -> Any:
            answer = await self.real.ask(call)
            if isinstance(call, c.Append):
                keys.append(call.batch_id)
                if len(keys) % 2:
                    raise Busy("the answer was lost")
            return answer

    @loom.workflow
    async def one(ctx: loom.Context) -> str:
        return await ctx.step("a", undo, "x")

    async def scenario():
        async with Loom() as env:
            env.work(one, store=Shaky(env.memory))
            return await (await env.client.start(one.options(id="w"))).result(timeout=10), await env.kinds("w")

    assert run_virtually(scenario) == ("undone x", ["STARTED", "STEP_STARTED", "STEP_COMPLETED", "COMPLETED"])
    assert len(keys) == 4
    assert len(set(keys)) == 2


def test_a_failed_execution_is_logged_with_its_traceback_but_no_data(caplog: Any):
    """The log has types and places, of the workflow and of the failed step. Messages are left out because they quote
    data.
    """

    async def charge() -> None:
        raise ValueError("a secret")

    @loom.workflow
    async def order(ctx: loom.Context) -> None:
        await ctx.step("charge", charge)

    async def scenario():
        async with Loom() as env:
            env.work(order)
            await env.client.start(order.options(id="w"))
            return (await env.client.outcome("w", timeout=10)).status

    assert run_virtually(scenario) == "failed"
    (line,) = [record.getMessage() for record in caplog.records if "failed" in record.getMessage()]
    assert "StepFailed" in line
    assert "ValueError" in line
    assert "in order" in line
    assert "in charge" in line
    assert "a secret" not in line
