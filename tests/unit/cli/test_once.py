"""The answers of `loom resume` to a step with `once`."""

import shlex

import pytest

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
