"""The operator's pauses and repeats. Short pauses meet the orders of a story, and a long one has its own workflow."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from random import Random

import loom
from loom.errors import Refused, ResumeContended
from tools.drills.simulation.ledger import HURRIED, NEIGHBOUR, Entry, Ledger, read_time
from tools.drills.simulation.stories import Pause, Story

SHARE = 0.1  # of the stories
TARGETS = (("step", "ship"), ("step", "charge"), ("step", "undo"), ("workflow", "order"), ("execution", "o1"))
LIMIT_S = 120  # of each timeout of the hurried workflow, which needs half of that
LONG_S = 150
HURRIED_ID = "hurried"
NEIGHBOUR_STEPS = 60  # half a second apart, so that the neighbour is busy when the hurried workflow's retry is due


@dataclass(frozen=True, kw_only=True, eq=False)
class Paused(Entry):
    """The pause has been in force from `since` until now."""

    pause: Pause
    since: float


@dataclass(frozen=True, kw_only=True, eq=False)
class Hurried(Entry):
    """An attempt at this step of the hurried workflow has begun."""

    name: str


@dataclass(frozen=True, kw_only=True, eq=False)
class Delivered(Entry):
    """The neighbour has made an attempt at its step, which has the name of the paused one."""


def draw_pauses(seed: int) -> tuple[Pause, ...]:
    """Return the pauses in the story of this seed."""
    rng = Random(f"pauses 845 {seed}")  # with another text, some mutants need new seeds
    count = rng.randint(1, 3) if rng.random() < SHARE else 0
    return tuple(
        Pause(*target, rng.choice((3, 20, 90)), rng.random() < 0.3, rng.random() < 0.5, after=rng.choice((0, 1, 3, 9)))
        for target in rng.choices(TARGETS, k=count)
    )


async def run_pauses(story: Story, client: loom.Client, ledger: Ledger) -> None:
    """Carry out the pauses one after another."""
    for pause in story.pauses:
        await asyncio.sleep(pause.after + 0.291)  # off the moments of programs and of the other actions
        with suppress(Refused):  # the order may not exist yet
            await _hold(pause, client, ledger)
        if pause.repeats:
            await _repeat_all(client, ledger)


async def _hold(pause: Pause, client: loom.Client, ledger: Ledger) -> None:
    target = {"execution_id" if pause.scope == "execution" else pause.scope: pause.name}
    await client.pause(**target, duration=pause.seconds + 1 if pause.timed else None)
    since = read_time()
    await asyncio.sleep(pause.seconds - 0.01)
    ledger.add(Paused(pause=pause, since=since))
    if not pause.timed:
        await client.unpause(**target)


async def _repeat_all(client: loom.Client, ledger: Ledger) -> None:
    for run in ledger.list_newest():
        for wait in run.head.waits:
            if wait.id in run.read_effects():
                with suppress(Refused, ResumeContended):
                    await client.resume(run.id, repeat=[wait.id])


def build_hurried(ledger: Ledger) -> loom.Workflow[[bool], None]:
    """Return a workflow that pays, and then delivers in a child. Its timeouts and its policy have little to spare."""

    def make_step(name: str, failures: int = 0) -> loom.Step[[], None]:
        @loom.step(name=name, retry=loom.Retry(3, duration=LIMIT_S, initial=20, cap=20, jitter=False))
        async def step() -> None:
            ledger.add(Hurried(name=name))
            if loom.this_step().attempt <= failures:
                raise ConnectionError("no response")

        return step

    pay = make_step("pay").options(undo=make_step("pay back"))
    deliver = make_step("deliver", failures=3)  # the policy has no attempt left if it counts the operator's repeat

    @loom.workflow(name=HURRIED)
    async def hurried(ctx: loom.Context, is_child: bool) -> None:
        if is_child:
            return await deliver()
        await pay()
        async with ctx.timeout(LIMIT_S):
            return await ctx.run_child(hurried, True)

    return hurried


def build_neighbour(ledger: Ledger) -> loom.Workflow[[], None]:
    """Return a workflow that keeps its worker reading the pauses of the second namespace."""

    @loom.step
    async def deliver() -> None:
        ledger.add(Delivered())
        await asyncio.sleep(0.5)

    @loom.workflow(name=NEIGHBOUR)
    async def neighbour(ctx: loom.Context) -> None:
        for _ in range(NEIGHBOUR_STEPS):
            await deliver()

    return neighbour


async def run_long_pause(
    client: loom.Client, neighbour: loom.Client, ledger: Ledger, deploy: Callable[[], None]
) -> None:
    """Hold the hurried workflow's retry for longer than its timeouts, through a deploy and beside the neighbour."""
    deploy()  # so that no worker is about to be killed
    await client.start(loom.workflow_ref(f"{HURRIED}@0").options(id=HURRIED_ID, timeout=LIMIT_S), False)
    for _ in range(LIMIT_S):
        await asyncio.sleep(1)
        children = [run for run in ledger.runs.values() if run.family == HURRIED_ID and run.is_child]
        if children and children[0].head.waits:
            await client.resume(children[0].id, repeat=["deliver"])
            break
    await client.pause(step="deliver")
    since = read_time()
    deploy()
    await neighbour.start(loom.workflow_ref(f"{NEIGHBOUR}@0").options(id=NEIGHBOUR))
    await asyncio.sleep(LONG_S)
    ledger.add(Paused(pause=Pause(name="deliver"), since=since))
    await client.unpause(step="deliver")
    await asyncio.sleep(LIMIT_S)
