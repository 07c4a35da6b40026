"""An operator runs a waiting retry now, or gives a result to a step that waits for a retry or a pause."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio

import pytest

import loom
from loom.errors import IllegalTransition, RetryAfter
from loom.worker.commands.commands import StepCommand
from loom.worker.replay import once
from loom.worker.run import once as verdicts
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom
from tools.drills.simulation.database import Database

HOUR = 3600
SLOW = loom.Retry(max_attempts=3, initial=HOUR, cap=HOUR, jitter=False)
STEP = "0/ship/0"
ledger = []
world = {}


@pytest.fixture(autouse=True)
def _forget():
    ledger.clear()
    world.clear()


@loom.step(retry=SLOW)
async def ship(asks: bool = False) -> int:
    ledger.append("attempt")
    if not world.get("is_mended"):
        raise RetryAfter(24 * HOUR) if asks else ConnectionError()
    ledger.append("ship")
    return 1


@loom.step
async def charge() -> None: ...


@loom.step(retry=SLOW)
async def refund() -> None:
    if world.get("refund_fails"):
        await ship.plain()
    ledger.append("refund")


@loom.step
async def recall(parcel: int) -> None:
    ledger.append(f"recall {parcel}")


@loom.workflow(strict=True)
async def order(ctx: loom.Context, how: str = "") -> int:
    for _ in range(40 if how == "warm" else 1):
        await charge.options(undo=refund)()
    if how == "many":
        return sum(await asyncio.gather(*(ship() for _ in range(20))))
    if how == "with an undo":
        await ship.options(undo=recall)()
    if "undo" in how:
        raise ValueError("out of stock")
    return await ship(how == "RetryAfter")


async def begin(env, how="", waits_for="a retry"):
    if waits_for == "a pause":
        await env.client.pause(step="ship")
    env.work(order)
    execution = await env.client.start(order.options(id="o"), how)
    await asyncio.sleep(120)
    return execution


@pytest.mark.parametrize(
    ("how", "step", "calls"),
    [("", STEP, 1), ("RetryAfter", STEP, 1), ("warm", STEP, 1), ("many", "ship", 20), ("an undo", "refund", 1)],
)
@on_loom
async def test_a_repeat_runs_the_retry_now(env, how, step, calls):
    world["refund_fails"] = how == "an undo"
    await begin(env, how)
    world["is_mended"] = True

    await env.client.resume("o", repeat=[step])
    await asyncio.sleep(2)

    assert ledger.count("ship") == calls


@on_loom
async def test_impatient_repeats_use_up_no_attempt_of_the_policy(env):
    await begin(env)
    for _ in range(5):
        await env.client.resume("o", repeat=[STEP])
        await asyncio.sleep(10)
        assert "refund" not in ledger

    await env.until("o", "failed")

    assert ledger == ["attempt"] * (5 + 3) + ["refund"]


@on_loom
async def test_a_plain_resume_leaves_the_retry_waiting(env):
    await begin(env)

    for _ in range(2):
        await env.client.resume("o")
        await asyncio.sleep(10)

    assert ledger == ["attempt"]


@on_loom
async def test_a_repeat_obeys_a_pause(env):
    """I77."""
    await begin(env)
    await env.client.pause(step="ship")

    await env.client.resume("o", repeat=[STEP])
    await asyncio.sleep(60)

    assert ledger == ["attempt"]


WAITS = pytest.mark.parametrize("waits_for", ["a retry", "a pause"])


@WAITS
@on_loom
async def test_the_undo_gets_the_given_result_and_no_attempt_follows(env, waits_for):
    await begin(env, "with an undo", waits_for)
    ledger.clear()

    await env.client.resume("o", results={STEP: 17})
    head = await env.until("o", "failed")

    assert ledger == ["recall 17", "refund"]
    assert head.doubts + head.undos_left == 0


@WAITS
@on_loom
async def test_a_result_that_does_not_fit_asks_again_and_allows_no_attempt(env, waits_for):
    execution = await begin(env, "", waits_for)
    ledger.clear()

    await env.client.resume("o", results={STEP: "seventeen"})
    await env.until("o", "blocked")
    await env.client.resume("o")
    await asyncio.sleep(60)
    assert ledger == []

    await env.client.resume("o", results={STEP: 17})
    assert await execution.result() == 17


@WAITS
@on_loom
async def test_a_rerun_keeps_the_given_result(env, waits_for):
    @loom.step
    async def notify() -> None:
        if not world.get("is_mended"):
            raise loom.Fatal("no address")

    @loom.workflow
    async def parcel(ctx: loom.Context) -> int:
        number = await ship()
        await notify()
        return number

    if waits_for == "a pause":
        await env.client.pause(step="ship")
    env.work(parcel)
    await env.client.start(parcel.options(id="o"))
    await asyncio.sleep(120)
    await env.client.resume("o", results={STEP: 17})
    await env.until("o", "failed")
    world["is_mended"] = True

    await env.client.rerun("o")

    assert await env.client.result("o") == 17
    assert "ship" not in ledger


@WAITS
@on_loom
async def test_a_step_with_a_transaction_gets_no_result(env, waits_for):
    @loom.step(name="ship", transaction=Database().connect, retry=SLOW)
    async def book(connection) -> int:
        raise ConnectionError

    @loom.workflow
    async def booking(ctx: loom.Context) -> int:
        return await book()

    if waits_for == "a pause":
        await env.client.pause(step="ship")
    env.work(booking)
    await env.client.start(booking.options(id="o"))
    await asyncio.sleep(120)

    with pytest.raises(IllegalTransition, match="has a transaction"):
        await env.client.resume("o", results={STEP: 17})


@on_loom
async def test_a_transaction_that_an_older_log_does_not_show_gets_no_result_either(env):
    @loom.step(name="ship", transaction=Database().connect, retry=SLOW)
    async def book(connection) -> int:
        if not world.get("is_mended"):
            raise ConnectionError
        return 1

    @loom.workflow
    async def booking(ctx: loom.Context) -> int:
        return await book()

    with pytest.MonkeyPatch.context() as older:
        older.setattr(StepCommand, "has_transaction", False)
        env.work(booking)
        execution = await env.client.start(booking.options(id="o"))
        await asyncio.sleep(120)
    world["is_mended"] = True

    await env.client.resume("o", results={STEP: 17})
    await env.until("o", "blocked")

    await env.client.resume("o")
    assert await execution.result() == 1


MUTANTS = {
    "result for an older transaction": (
        verdicts._make_end,
        "if step.has_transaction:",
        "if False:",
        test_a_transaction_that_an_older_log_does_not_show_gets_no_result_either,
        {},
    ),
    "repeats count": (
        once._repeat_now,
        "command.extra_attempts += 1",
        "pass",
        test_impatient_repeats_use_up_no_attempt_of_the_policy,
        {},
    ),
    "attempt after a misfit": (
        once.apply_verdict,
        "step.needs_verdict or not step.has_transaction",
        "False",
        test_a_result_that_does_not_fit_asks_again_and_allows_no_attempt,
        {"waits_for": "a retry"},
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_mutant_fails_its_test(name):
    function, old, new, test, arguments = MUTANTS[name]

    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(**arguments)
