"""The answers of `loom resume` to a step with `once`."""

import shlex

import pytest

from loom.kernel.model.blocks import BlockCode, make_block
from loom.kernel.model.parks import Operator, OperatorWait
from loom_conformance import Subject
from loom_conformance.harness import Harness


@pytest.mark.parametrize(("nth", "verdict"), list(enumerate(["completed", "failed", "repeat"])))
async def test_why_prints_three_answers_that_work_and_a_bulk_resume_gives_none(shell, nth, verdict):
    """Only the place for the result needs filling in."""
    execution = await Harness(Subject("m", shell.store), "w").start_owned()
    await execution.park(OperatorWait(id="once", operator=Operator(reason="unknown", at="0/sms/0")))
    where = "-n", execution.ref.namespace

    assert "needs its own answer" in (await shell("resume", "--blocked", *where)).out
    why = await shell("why", execution.ref.execution_id, *where)
    answers = [line.partition("loom ")[2] for line in (why.out + why.err).splitlines() if "loom resume" in line]
    assert (await shell(*shlex.split(answers[nth].replace("JSON", "7"), comments=True))).exit == 0

    assert (await execution.log())[-1].payload.parse()["verdict"] == verdict


async def test_one_answer_repeats_all_steps_of_a_name_whose_keys_are_old(shell):
    """It doesn't reach a step of the same name that has `once`, or one with another name."""
    harness, verdicts = Harness(Subject("m", shell.store), "w"), []
    blocks = [(BlockCode.EXPIRED_KEY, "0/pay/0"), (BlockCode.EXPIRED_KEY, "0.1/pay/3")]
    blocks += [(BlockCode.VERDICT, "0/pay/0"), (BlockCode.EXPIRED_KEY, "0/sms/0")]
    executions = [await harness.start_owned() for _ in blocks]
    for execution, (code, step) in zip(executions, blocks, strict=True):
        await execution.park(OperatorWait(id="once", operator=make_block(code, "unknown", step)))
    where = "-n", harness.namespace
    why = await shell("why", executions[0].ref.execution_id, *where)
    assert "--blocked --repeat pay" in " ".join((why.out + why.err).split())

    assert (await shell("resume", "--blocked", "--repeat", "pay", *where)).exit == 0

    for execution in executions:
        verdicts.append((await execution.log())[-1].payload.parse().get("verdict"))
    assert verdicts == ["repeat", "repeat", None, None]
