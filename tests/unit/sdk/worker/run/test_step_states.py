"""Every cell of the table of fates. A real worker ends a run beside a step that nobody awaits, on virtual time."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import product
from unittest.mock import patch

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.earlier.steps import UNORDERED_FATES
from loom.worker.run.run import Run
from loom.worker.run.step_states import FATES, Cause, Fate, StepState

DRAIN_S = 30
SOON_S, LATE_S = 15, 300  # until the step could finish: within the drain limit, and long after it
CANCEL_S, END_S, BUSY_S = 1, 5, 8  # another step keeps the run from parking until the function has ended

OUTCOMES = {
    Fate.START: ("in time", "never"),  # its new state is PLACE
    Fate.DRAIN: ("in time", "never"),
    Fate.AWAIT: ("in time", "in time"),
    Fate.DROP: ("never", "never"),
    Fate.LEAVE: ("next owner", "next owner"),
    Fate.NONE: ("before", "before"),
}
"""The moment at which a step finishes, by its fate: first for a step that can finish soon, then for a slow step."""


async def subject(is_forerunner: bool = False) -> None:
    """Be the step under test. A step with a queue can't be a closure, so it finds its scene in the class."""
    scene = Scene.playing
    if is_forerunner:
        return
    if scene.state in (StepState.RETRY, StepState.OPERATOR) and loom.this_step().attempt == 1:
        raise ConnectionError
    if scene.state in (StepState.READY, StepState.RUNNING, StepState.QUEUE):
        await asyncio.sleep(scene.delay_s)
    scene.finished.append(scene.moment)


@dataclass
class Scene:
    """One execution, whose step `subject` is in `state` when `cause` ends the run, and could finish after `delay_s`."""

    state: StepState
    cause: Cause
    delay_s: int
    is_cleanup: bool = False
    is_old: bool = False  # the log lacks the rule `ends_in_order`
    moment: str = "before"  # the function's end; then "in time", or "next owner" once the worker has stopped
    finished: list[str] = field(default_factory=list)  # the moments at which the subject has finished
    seen: list[StepState] = field(default_factory=list)  # its state whenever a run began to end

    def choose_options(self):
        """Return the options with which the subject gets into its state."""
        return {
            StepState.RETRY: {"retry": loom.Retry(2, initial=self.delay_s, cap=self.delay_s, jitter=False)},
            StepState.RATE: {"rate": loom.Rate("rare", 1, per=self.delay_s)},
            StepState.BUDGET: {"reserve": {"usd": 1}},
            StepState.QUEUE: {"queue": "far"},
            StepState.OPERATOR: {"retry": loom.Retry(1, then="block")},
        }.get(self.state, {})

    def call(self, step):
        """Call the subject, perhaps as a cleanup."""
        if not self.is_cleanup:
            return step()
        try:
            pass
        finally:
            future = step()
        return future

    async def work(self, ctx, step, worker):
        """Be the workflow function."""
        if self.state in (StepState.RATE, StepState.BUDGET):
            ctx.budget(1, "usd")
            await step(is_forerunner=True)  # uses up the rate or the budget
        with ctx.unchecked():
            ctx.step("busy", asyncio.sleep, self.delay_s if self.state is StepState.PLACE else BUSY_S)
        future = None if self.state is StepState.READY else self.call(step)
        with suppress(asyncio.CancelledError):  # in a handler, each step would be a cleanup
            await ctx.sleep(END_S)
        future = future or self.call(step)
        self.moment = "in time" if self.moment == "before" else self.moment
        match self.cause:
            case Cause.CANCEL:
                raise asyncio.CancelledError
            case Cause.CONTINUE:
                ctx.continue_as_new(True)
            case Cause.FAILURE:
                raise loom.Fatal("sold out")
            case Cause.RACE:
                await ctx.wait([future, asyncio.sleep(0)], return_when=asyncio.FIRST_COMPLETED)
            case Cause.STOP:
                worker.stop()
                await future

    async def play(self):
        """Run the execution to its end, and wait until nothing more can happen."""
        Scene.playing, step = self, loom.step(**self.choose_options())(subject)

        @loom.workflow
        async def job(ctx, is_last: bool = False):
            if not is_last:
                await self.work(ctx, step, worker)

        async with Loom() as env:
            env.memory.rows.replay_rules = 7 if self.is_old else REPLAY
            if self.state is StepState.QUEUE:
                env.work(step, queue="far")
            worker = env.work(job, drain_ms=DRAIN_S * 1000, concurrency=1 if self.state is StepState.PLACE else 9)
            if self.state is StepState.PAUSE:
                await env.client.pause(step="subject")
            await env.client.start(job.options(id="job"))
            lifting = asyncio.create_task(self.lift_obstacle(env))
            await asyncio.sleep(CANCEL_S)
            if self.cause is Cause.CANCEL:
                await env.client.cancel("job")
            if self.cause is Cause.STOP:
                await asyncio.sleep(END_S + DRAIN_S + 10)
                self.moment = "next owner"
                env.work(job)
            await lifting
            await asyncio.sleep(3 * LATE_S)
            assert (await env.client.get("job")).ended

    async def lift_obstacle(self, env):
        """Act as the operator for whom the subject may wait."""
        await asyncio.sleep(self.delay_s + (2 * DRAIN_S if self.cause is Cause.STOP else 0))
        head = await env.client.get("job")
        if self.state is StepState.BUDGET and not head.ended:
            await env.memory.ask(c.SetBudget(namespace="default", budget_id=head.budgets[0].id, amount="2"))
        if self.state is StepState.PAUSE:
            await env.client.unpause(step="subject")
        if self.state is StepState.OPERATOR and not head.ended:
            await env.client.resume("job")

    def observe(self):
        """Return when the subject has finished. Check that it was in its state, and that it has finished only once."""
        with self.spy_on("_wind_down"), self.spy_on("_stop_function"):
            run_virtually(self.play)

        assert self.seen[0] is self.state
        assert len(self.finished) <= 1
        return self.finished[0] if self.finished else "never"

    def spy_on(self, method):
        """Return a context that notes the subject's state when a run calls this method."""
        right = getattr(Run, method)

        def spy(run, end):
            if run._log.credential.execution_id == "job" and not self.seen:
                *_, step = (each for each in run._instance.commands.by_id.values() if "/subject/" in each.id)
                self.seen.append(run._steps.state_of(step))
            return right(run, end)

        return patch.object(Run, method, spy)


def observe(state, cause, **options):
    """Return when a step finishes that could do so soon, and when one that could only late."""
    return tuple(Scene(state, cause, delay_s, **options).observe() for delay_s in (SOON_S, LATE_S))


CELLS = [(*cell, False) for cell in product(StepState, Cause)]
OLD_CELLS = [(*cell, True) for cell in product(StepState, Cause) if cell[1] is not Cause.RACE]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("state", "cause", "is_old"), CELLS + OLD_CELLS)
def test_a_step_gets_the_fate_in_its_cell(state, cause, is_old):
    """The table says what a worker does. After a stop, the next owner finishes what the drain has left."""
    fate = (UNORDERED_FATES if is_old else FATES)[state, cause]

    outcomes = observe(state, cause, is_old=is_old)

    if is_old and state is StepState.BUDGET and cause.is_failure:
        assert outcomes == OUTCOMES[Fate.DROP]
        assert observe(state, cause, is_cleanup=True, is_old=is_old) == OUTCOMES[Fate.AWAIT]
    elif cause is Cause.STOP and (fate is Fate.DRAIN or state is StepState.QUEUE):  # a child goes on meanwhile
        assert outcomes == ("in time", "next owner")
    else:
        assert outcomes == OUTCOMES[fate]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("state", "cause", "fate"),
    [
        (StepState.PLACE, Cause.RETURN, Fate.DROP),
        (StepState.RETRY, Cause.FAILURE, Fate.AWAIT),
        (StepState.RATE, Cause.FAILURE, Fate.DROP),
        (StepState.BUDGET, Cause.RETURN, Fate.DROP),
        (StepState.QUEUE, Cause.CANCEL, Fate.AWAIT),
    ],
)
def test_the_worker_follows_a_changed_cell(state, cause, fate, monkeypatch):
    """Negative control: the table decides, and the test above can tell the fates apart."""
    assert OUTCOMES[FATES[state, cause]] != OUTCOMES[fate]

    monkeypatch.setitem(FATES, (state, cause), fate)

    assert observe(state, cause) == OUTCOMES[fate]
