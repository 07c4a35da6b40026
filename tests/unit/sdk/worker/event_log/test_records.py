"""Events recorded by an owner: applied to the workflow at once, and written to the log before anything waits."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import sys
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from types import FrameType
from typing import Any

import pytest

import loom
from loom.errors import NonDeterminism
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.testing.histories import replay_events
from loom.wire.codec import decode_answer
from loom.worker.attempts.attempts import Attempts
from loom.worker.event_log.batches import Batch
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.run.steps import Steps
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.kernel.drivers import StoreHarness
from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.programs import Effects, FaultyStore, completed_steps
from tests.fixtures.sdk.trip import cancel_trip, make_trip

LOGS = ROOT / "tests" / "unit" / "kernel" / "logs"
OLD = 2


async def work(n: int) -> int:
    return n


# --- number of appends ------------------------------------------------------------------------------------------------


@loom.workflow
async def three_steps(ctx: loom.Context) -> int:
    return sum([await ctx.step("one", work, n) for n in range(3)])


@loom.workflow
async def fifty_at_once(ctx: loom.Context) -> int:
    return sum(await ctx.gather(*(ctx.step("one", work, n) for n in range(50))))


def count_appends(workflow: Any, rules: int = REPLAY) -> int:
    """Return the number of appends from the start of a workflow to its result."""
    asked: Counter[str] = Counter()

    class Counting(StoreStub):
        async def ask(self, call: Any) -> Any:
            asked[c.name_of(type(call))] += 1
            return await self.real.ask(call)

    async def scenario():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            env.work(workflow, store=Counting(env.memory))
            await (await env.client.start(workflow.options(id="w"))).result(timeout=60)

    run_virtually(scenario)
    return asked["append"]


@pytest.mark.parametrize(("workflow", "appends", "before"), [(three_steps, 4, 7), (fifty_at_once, 2, 52)])
def test_end_of_a_step_and_start_of_the_next_share_one_append(workflow: Any, appends: int, before: int):
    """The last step's end shares one with the terminal event. Logs of older replay rules have an append for each."""
    assert count_appends(workflow) == appends
    assert count_appends(workflow, OLD) == before


# --- cost of concurrent steps -----------------------------------------------------------------------------------------


def steps_gathered(ctx: loom.Context, n: int) -> Any:
    return ctx.gather(*(ctx.step("one", work, k) for k in range(n)))


def steps_waited_for(ctx: loom.Context, n: int) -> Any:
    return ctx.wait([ctx.step("one", work, k) for k in range(n)])


def steps_in_branches(ctx: loom.Context, n: int) -> Any:
    async def branch(k: int) -> None:
        await ctx.step("two", work, await ctx.step("one", work, k))

    return asyncio.gather(*map(branch, range(n)))


def sleeps_beside_a_step(ctx: loom.Context, n: int) -> Any:
    return ctx.gather(ctx.step("nap", asyncio.sleep, 1), *(ctx.sleep(0.5) for _ in range(n)))


SHAPES = [steps_gathered, steps_waited_for, steps_in_branches, sleeps_beside_a_step]


def count_calls(shape: Callable[[loom.Context, int], Any], n: int, rules: int = REPLAY) -> int:
    """Return the number of function calls for `n` of them, which does not depend on other processes."""
    calls = 0

    @loom.workflow
    async def many(ctx: loom.Context) -> None:
        await shape(ctx, n)

    async def scenario():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            env.work(many)
            await (await env.client.start(many.options(id="w"))).result(timeout=60)

    def count(frame: FrameType, what: str, of: Any) -> None:
        nonlocal calls
        calls += what in ("call", "c_call")

    before = sys.getprofile()
    sys.setprofile(count)
    try:
        run_virtually(scenario)
    finally:
        sys.setprofile(before)
    return calls


@pytest.mark.exhaustive(every=11, for_release=True)
@pytest.mark.parametrize("shape", SHAPES)
def test_cost_of_concurrent_steps_grows_linearly(shape: Any):
    """Eight times as many steps or sleeps take about eight times the work: 5,000 end in seconds."""
    assert count_calls(shape, 400) < 9 * count_calls(shape, 50)


@pytest.mark.exhaustive
def test_cost_of_gather_under_old_replay_rules_grows_with_the_square():
    """Negative control for the linear cost: there `ctx.gather` looks at every member at each end."""
    assert count_calls(steps_gathered, 400, OLD) > 14 * count_calls(steps_gathered, 50, OLD)


# --- the log at that point --------------------------------------------------------------------------------------------


def kinds_in(env: Loom) -> list[str]:
    return [event.kind for event in env.memory.rows.log[1]]


def test_a_failed_attempt_is_logged_before_the_next_one_begins():
    """Loop rule 2: the number of an attempt counts all that ran before it, on any machine."""
    logs: list[list[str]] = []

    async def scenario():
        async with Loom() as env:

            @loom.step(retry=loom.Retry(max_attempts=2, initial=0, jitter=False))
            async def flaky() -> None:
                logs.append(kinds_in(env))
                if len(logs) < 2:
                    raise ConnectionError

            @loom.workflow
            async def patient(ctx: loom.Context) -> None:
                await flaky()

            env.work(patient)
            await (await env.client.start(patient.options(id="w"))).result(timeout=10)

    run_virtually(scenario)
    assert [log[1:] for log in logs] == [["STEP_STARTED"], ["STEP_STARTED", "STEP_RETRIED"]]


def test_a_seen_cancel_request_is_logged_before_an_attempt_begins():
    """Loop rule 2: also if STEP_STARTED is from an earlier owner, so that nothing else has to be appended."""
    logs: list[list[str]] = []

    async def scenario():
        async with Loom() as env:

            async def append(call: c.Append) -> Any:
                await asyncio.sleep(0.01)  # a network delay, in which an attempt could begin too early
                return await env.memory.ask(call)

            @loom.step
            async def slow() -> None:
                logs.append(kinds_in(env))
                await asyncio.sleep(1)

            @loom.workflow
            async def stubborn(ctx: loom.Context) -> None:
                step = asyncio.ensure_future(slow())
                with suppress(asyncio.CancelledError):
                    await ctx.receive("never")
                await step

            first = env.work(stubborn, drain_ms=0)
            started = await env.client.start(stubborn.options(id="w"))
            await env.until("w", "running")
            await env.stop(first)
            await started.cancel()
            env.work(stubborn, store=StoreStub(env.memory, append=append))
            await started.result(timeout=30)

    run_virtually(scenario)
    assert [log[-1] for log in logs] == ["STEP_STARTED", "CANCEL_HEARD"]


def test_a_completed_step_is_logged_before_a_message_is_sent():
    """Loop rule 2: a message may tell others of the step. If the step ran again, they would know of two."""
    logs: list[list[str]] = []

    class Looking(StoreStub):
        async def ask(self, call: Any) -> Any:
            if isinstance(call, c.Send):
                logs.append([event.kind for event in self.real.rows.log[1]])
            return await self.real.ask(call)

    @loom.workflow
    async def send_two(ctx: loom.Context) -> None:
        sent = ctx.send("other", "first", start="elsewhere")
        await ctx.send("other", "second")
        await sent

    async def scenario():
        async with Loom() as env:
            env.work(send_two, store=Looking(env.memory))
            await (await env.client.start(send_two.options(id="w"))).result(timeout=10)

    run_virtually(scenario)
    assert [log.count("STEP_COMPLETED") for log in logs] == [0, 1]


def test_a_cancel_request_is_logged_before_a_running_step_is_cancelled():
    """Loop rule 2: the log then explains why the step ended."""
    logs: list[list[str]] = []

    async def scenario():
        async with Loom() as env:

            @loom.step
            async def endless() -> None:
                try:
                    await asyncio.sleep(1000)
                except asyncio.CancelledError:
                    logs.append(kinds_in(env))
                    raise

            @loom.workflow
            async def fickle(ctx: loom.Context) -> None:
                await endless()

            env.work(fickle, ttl_ms=600)
            started = await env.client.start(fickle.options(id="w"))
            await asyncio.sleep(1)
            await started.cancel()
            await env.client.outcome("w", timeout=10)

    run_virtually(scenario)
    assert [log[-1] for log in logs] == ["CANCEL_HEARD"]


def test_a_completed_step_is_logged_even_if_the_next_event_is_refused():
    """An append that is refused for its own events does not lose events recorded before them."""

    @loom.workflow(on_bug="fail")
    async def wordy(ctx: loom.Context) -> None:
        await ctx.step("one", work, 1)
        await ctx.emit("novel", "x" * 2_000_000)

    async def scenario():
        async with Loom() as env:
            env.work(wordy)
            await env.client.start(wordy.options(id="w"))
            return (await env.client.outcome("w", timeout=10)).payload["type"], await env.kinds("w")

    assert run_virtually(scenario) == ("TooLarge", ["STARTED", "STEP_STARTED", "STEP_COMPLETED", "FAILED"])


def test_large_results_are_split_over_several_appends():
    """An append takes 2 MiB; thirty results of 200 KB are more."""

    @loom.workflow
    async def heavy(ctx: loom.Context) -> int:
        return len(await ctx.gather(*(ctx.step("read", read, n) for n in range(30))))

    async def read(n: int) -> str:
        return "x" * 200_000

    async def scenario():
        async with Loom() as env:
            env.work(heavy, concurrency=30)
            return await (await env.client.start(heavy.options(id="w"))).result(timeout=10)

    assert run_virtually(scenario) == 30


def test_a_park_names_the_cancel_request_that_the_workflow_has_seen():
    """A request that the workflow ignored does not end a later park."""

    @loom.workflow
    async def stubborn(ctx: loom.Context) -> str:
        with suppress(asyncio.CancelledError):
            await ctx.receive("never")
        word: str = await ctx.receive("word")
        return word

    async def scenario():
        async with Loom() as env:
            env.work(stubborn)
            started = await env.client.start(stubborn.options(id="w"))
            await env.until("w", "parked")
            await started.cancel()
            await asyncio.sleep(5)
            await started.send("word", "enough")
            await started.result(timeout=10)
            parks = [event for event in env.memory.rows.log[1] if event.kind == "EXECUTION_SUSPENDED"]
            acknowledged = [event for event in env.memory.rows.log[1] if event.kind == "CANCEL_HEARD"]
            return [park.payload.parse()["seen_cancel_seq"] for park in parks], [
                each.payload.parse()["request"] for each in acknowledged
            ]

    assert run_virtually(scenario) == ([None, 3], [3])


# --- kills before and after every write -------------------------------------------------------------------------------


async def play_trip(at: int, act: str, rules: int) -> tuple[FaultyStore, list[Event], Head, Effects]:
    """Run the trip with one crash. Return the store, the log, the head and the side effects."""
    effects, is_guided = Effects(seed=at), asyncio.Event()
    trip, hotel = make_trip(effects, is_guided)
    async with Loom() as env:
        env.memory.rows.replay_rules = rules
        store = FaultyStore(env.memory, at, act)
        env.work(trip, hotel, store=store, ttl_ms=400)
        await env.client.start(trip.options(id="drawn"))
        result = await cancel_trip(env, is_guided)
        assert result == [["seat 0", "seat 1", "seat 2", None, "room"], ["0", "1", "2"]]
        return store, list(env.memory.rows.log[1]), await env.client.get("drawn"), effects


def check_killed_trip(at: int, act: str, rules: int) -> None:
    """Assert that no recorded step ran again, and that others ran twice at most."""
    store, log, head, effects = run_virtually(lambda: play_trip(at, act, rules))

    recorded = completed_steps(store.log_then)
    ran = {key.partition("/")[2]: count for key, count in effects.ran.items() if key.startswith("drawn@")}
    assert {seq for seq in recorded if ran[seq] > 1} == set()
    assert max(ran.values()) <= 2
    with replay_events(make_trip(Effects(0), asyncio.Event())[0], head, log[:-1]) as body:
        assert body.outcome == log[-1].payload.parse()
        assert [command for command in body.take_new_commands() if command.open] == []


def check_kills_at_every_write(rules: int = REPLAY) -> None:
    store, *_ = run_virtually(lambda: play_trip(0, "", rules))
    for at in range(1, store.writes + 1):
        for act in ("fail", "fail-done"):
            check_killed_trip(at, act, rules)


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("rules", [REPLAY, OLD], ids=["newest-rules", "older-rules"])
def test_a_worker_killed_at_any_write_repeats_only_unrecorded_steps(rules: int):
    """I53: steps, a sleep, a child and a cancel have the same result, and no recorded step runs again."""
    check_kills_at_every_write(rules)


# --- logs of older versions -------------------------------------------------------------------------------------------


def is_replayed(written_by: int, replayed_by: int) -> bool:
    """Does the trip reach its result if its log was written under one version of the rules and replayed
    under another?
    """
    _, *lines = (LOGS / f"trip_of_replay_{written_by}.jsonl").read_text("utf-8").splitlines()
    log = [decode_answer(Event, line.encode()) for line in lines]
    head = replace(StoreHarness().start().head, replay=replayed_by)
    try:
        with replay_events(make_trip(Effects(0), asyncio.Event())[0], head, log[:-1]) as body:
            return body.done and bool(body.outcome == log[-1].payload.parse())
    except NonDeterminism:
        return False


@pytest.mark.parametrize("rules", [1, 2, 3])
def test_old_logs_replay_by_the_rules_they_began_with(rules: int):
    """I56: the same workflow has the same result, whichever rules are the newest now."""
    assert is_replayed(rules, rules)


@pytest.mark.parametrize("rules", [1, 2])
def test_old_logs_do_not_replay_by_newer_rules(rules: int):
    """Negative control for old logs: the keys of children and the position of cancel requests have changed."""
    assert not is_replayed(rules, rules + 1)


# --- faults that these tests must catch -------------------------------------------------------------------------------


def begin_attempts_before_writing(patch: pytest.MonkeyPatch) -> None:
    async def end_unwanted(steps: Steps) -> None:
        steps._attempts.end_unwanted()

    begin = Steps.begin

    async def begin_unwritten(steps: Steps, command: Any) -> None:
        with pytest.MonkeyPatch.context() as inner:
            inner.setattr(Steps, "catch_up", end_unwanted)
            await begin(steps, command)

    patch.setattr(Steps, "begin", begin_unwritten)


def make_calls_before_writing(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(OwnedLog, "ask", OwnedLog._ask)


def cancel_steps_before_writing(patch: pytest.MonkeyPatch) -> None:
    turn_away = Attempts._on_future_done

    def tell(attempts: Attempts, flight: Any) -> None:
        turn_away(attempts, flight)
        attempts.end_unwanted()

    patch.setattr(Attempts, "_on_future_done", tell)


def write_all_events_in_one_call(patch: pytest.MonkeyPatch) -> None:
    async def write(log: OwnedLog, *events: Any, release: Any = ()) -> Any:
        recorded, log._unwritten = tuple(log._unwritten.events), Batch(log._limits)
        return await log._write((*recorded, *events), release) + len(recorded)

    patch.setattr(OwnedLog, "write", write)


def write_starts_before_ends(patch: pytest.MonkeyPatch) -> None:
    write = OwnedLog._write

    async def write_endings_first(log: OwnedLog, events: Any, release: Any = ()) -> Any:
        return await write(log, tuple(sorted(events, key=lambda event: event.kind != "STEP_STARTED")), release)

    patch.setattr(OwnedLog, "_write", write_endings_first)


def never_write_recorded_events(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Batch, "add", lambda batch, *events: True)


def ignore_append_size(patch: pytest.MonkeyPatch) -> None:
    def add(batch: Batch, *events: Any) -> bool:
        if len(batch.events) + len(events) > batch._limits.append_events:
            return False
        batch.events += events
        return True

    patch.setattr(Batch, "add", add)


def park_without_seen_cancel(patch: pytest.MonkeyPatch) -> None:
    park = OwnedLog.park
    patch.setattr(OwnedLog, "park", lambda log, waits, seen_cancel_seq: park(log, waits, None))


FAULTS: list[tuple[Callable[[pytest.MonkeyPatch], None], Callable[[], None]]] = [
    (begin_attempts_before_writing, test_a_seen_cancel_request_is_logged_before_an_attempt_begins),
    (make_calls_before_writing, test_a_completed_step_is_logged_before_a_message_is_sent),
    (cancel_steps_before_writing, test_a_cancel_request_is_logged_before_a_running_step_is_cancelled),
    (write_all_events_in_one_call, test_a_completed_step_is_logged_even_if_the_next_event_is_refused),
    (ignore_append_size, test_large_results_are_split_over_several_appends),
    (park_without_seen_cancel, test_a_park_names_the_cancel_request_that_the_workflow_has_seen),
    (write_starts_before_ends, check_kills_at_every_write),
    (never_write_recorded_events, check_kills_at_every_write),
]


@pytest.mark.exhaustive(every=11, for_release=True)
@pytest.mark.parametrize(("fault", "test"), FAULTS, ids=lambda each: each.__name__)
def test_each_recording_fault_is_caught_by_its_test(fault: Any, test: Any, monkeypatch: pytest.MonkeyPatch):
    """Negative control for the tests of recorded events."""
    fault(monkeypatch)

    with pytest.raises((AssertionError, TimeoutError, NonDeterminism, loom.ExecutionFailed)):
        test()
