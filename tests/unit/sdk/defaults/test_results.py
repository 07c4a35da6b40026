"""Work that is done never looks like a failure, even if its result doesn't fit its type or can't be stored."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
from functools import partial

import pytest
from pydantic import BaseModel

import loom
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run.step_ends import StepEnds
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.outside import HOUR, charge, courier, on_each_worker, outside, refund, ship

WAYS = ("step", "ctx.step", "queue", "job step", "job", "child", "gather", "map")


class Receipt(BaseModel):
    """The bank's answer to a charge."""

    number: int


class Unstorable:
    """An object of the bank's library."""


results = []  # of the next charges


def make_code(way, next_results, annotation=Receipt, **options):
    """Return the workflow, and the work for the queue `bank`. Each charge returns the next of the results."""
    results[:] = next_results

    async def pay(item: int = 0):
        outside.call("charge")
        return results.pop(0)

    async def pay_in_child(ctx):
        await charge()
        return results[0]

    pay.__annotations__["return"] = pay_in_child.__annotations__["return"] = annotation
    step, far, job = loom.step(pay), loom.step(queue="bank")(pay), loom.job(name="pay_job")(pay)
    child = loom.workflow(pay_in_child)

    @loom.workflow(**options)
    async def main(ctx):
        calls = {
            "step": step,
            "undo": step.options(undo=refund),
            "ctx.step": partial(ctx.step, "pay", pay),
            "queue": far,
            "job step": job.step,
            "job": partial(ctx.run_child, job),
            "child": partial(ctx.run_child, child),
            "gather": lambda: ctx.gather(step()),
            "map": lambda: ctx.map(step, [1]),
        }
        try:
            await calls[way]()
        except Exception:
            await courier()  # stands for a second card
        await ship()

    return (main, job, child), far


@pytest.mark.parametrize("way", WAYS)
@on_each_worker
async def test_an_unfit_result_blocks_until_the_annotation_is_corrected(day, way):
    code, far = make_code(way, [{"number": "A7"}])
    day.env.work(far, queue="bank")
    await day.run(*code)
    assert outside.ledger == ["charge"]
    [blocked] = [head.execution_id async for head in day.client.list() if head.display_status == "blocked"]
    assert "has run, but its result doesn't fit" in await day.why(blocked)

    await day.deploy(*make_code(way, [], dict)[0])
    await day.resume(blocked)

    assert await day.read() == ("completed", "charge", "ship")


@on_each_worker
async def test_a_rerun_replaces_an_unfit_result(day):
    await day.run(*make_code("step", [{"number": "A7"}])[0])

    await day.client.rerun("x", results={"pay": {"number": 7}})
    await asyncio.sleep(HOUR)

    assert await day.read() == ("completed", "charge", "ship")


@on_each_worker
async def test_a_payment_with_an_unfit_result_can_be_undone(day):
    await day.run(*make_code("undo", [{"number": "A7"}])[0])

    await day.client.terminate("x")
    await day.client.undo("x")
    await asyncio.sleep(HOUR)

    assert outside.ledger == ["charge", "refund"]


@pytest.mark.parametrize(
    ("answer", "ledger"),
    [
        ({"results": {"0/pay/0": {"number": 7}}}, ("charge", "ship")),
        ({"repeat": ["0/pay/0"]}, ("charge", "charge", "ship")),
    ],
)
@pytest.mark.parametrize("result", [Unstorable(), "x" * 20_000_000], ids=["unsupported", "too large"])
@on_each_worker
async def test_a_result_that_cannot_be_stored_needs_an_answer(day, result, answer, ledger):
    await day.run(*make_code("step", [result, Receipt(number=7)])[0])
    assert "the step has run, but Loom can't store its result" in await day.why()

    await day.resume()
    assert await day.read() == ("blocked", "charge")

    await day.resume(**answer)
    assert await day.read() == ("completed", *ledger)


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("result", [Unstorable(), "x" * 20_000_000], ids=["unsupported", "too large"])
@on_each_worker
async def test_no_way_to_call_falls_back_after_a_result_that_cannot_be_stored(day, result, way):
    code, far = make_code(way, [result])
    day.env.work(far, queue="bank")

    await day.run(*code)

    assert outside.ledger == ["charge"]


@on_each_worker
async def test_a_result_that_cannot_be_encrypted_needs_an_answer(day):
    class Failing:
        name = "vault"

        def encode(self, data, *rest, **more):
            if b"4242" in data:
                raise RuntimeError("the vault refuses card numbers")
            return data

        def decode(self, data, *rest, **more):
            return data

    code, _ = make_code("step", [Receipt(number=4242)])
    await day.deploy(*code, codec=Failing())
    await day.client.start(day.main.options(id="x"))
    await asyncio.sleep(HOUR)

    assert await day.read() == ("blocked", "charge")
    assert "the step has run" in await day.why()


@pytest.mark.parametrize("result", [{"number": "A7"}, "x" * 20_000_000], ids=["unfit", "too large"])
@pytest.mark.parametrize(("rules", "options"), [(12, {}), (13, {"on_bug": "fail"})])
@on_each_worker
async def test_old_executions_and_those_that_fail_at_bugs_get_the_error(day, rules, options, result):
    day.env.memory.rows.replay_rules = rules

    await day.run(*make_code("step", [result], **options)[0])

    assert await day.read() == ("completed", "charge", "courier", "ship")


UNFIT = test_an_unfit_result_blocks_until_the_annotation_is_corrected
LOST = partial(
    test_a_result_that_cannot_be_stored_needs_an_answer,
    result=Unstorable(),
    answer={"repeat": ["0/pay/0"]},
    ledger=("charge", "charge", "ship"),
)
MUTANTS = (
    (WorkflowInstance._complete_command, "self._block_for_unfit(result)", "pass", partial(UNFIT, way="step")),
    (WorkflowInstance._complete_command, " and self.step_end is not event", "", partial(UNFIT, way="queue")),
    (WorkflowInstance._deliver_outcome, "self._block_for_unfit(outcome)", "pass", partial(UNFIT, way="child")),
    (StepEnds._report_lost_result, "not step.needs_verdict", "False", LOST),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[each[1] for each in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
