"""The operator's rollouts of one workflow, and its starts. They meet the kills, pauses and upgrades of a story."""

from __future__ import annotations

import asyncio
import io
from contextlib import nullcontext
from dataclasses import dataclass
from random import Random

import loom
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE
from loom.stores.timer_store import TimerStore
from loom.worker.schemas.workflows import describe_workflow
from loom_cli.frame.command import Server
from loom_cli.running import run as run_command
from tools.drills.simulation.errands import PATIENCE_S
from tools.drills.simulation.ledger import ROLLED, Entry, Ledger, Run
from tools.drills.simulation.stories import Roll

SHARE = 0.08  # of the stories
STARTS = ((ROLLED, 0), (ROLLED, 9), (f"{ROLLED}@2", 9))  # after each act, with their delays


@dataclass(frozen=True, kw_only=True, eq=False)
class Rolled(Entry):
    """The store has accepted the act."""

    roll: Roll


@dataclass(frozen=True, kw_only=True, eq=False)
class Launched(Entry):
    """A start by name, with the `pinned` version, or with the function of the version `own`."""

    execution_id: str
    pinned: str
    own: str | None = None


@dataclass(frozen=True, kw_only=True, eq=False)
class Worked(Entry):
    """A step of this version has begun."""

    execution_id: str
    version: str


def draw_rolls(seed: int) -> tuple[Roll, ...]:
    """Return the acts in the story of this seed."""
    rng = Random(f"rollouts 41 {seed}")
    count = rng.randint(2, 5) if rng.random() < SHARE else 0
    return tuple(
        Roll(act, rng.choice("1223"), rng.choice((50, 100)), rng.random() < 0.7, after=rng.choice((0, 1, 3, 9)))
        for act in rng.choices(("set", "set", "back"), k=count)
    )


def build_rolled(ledger: Ledger, version: str) -> loom.Workflow[[], None]:
    """Return one version of the workflow."""

    @loom.step
    async def work() -> None:
        ledger.add(Worked(execution_id=loom.this_step().execution_id, version=version))
        await asyncio.sleep(1.03)

    @loom.workflow(name=ROLLED, version=version, follows_rollout=True)
    async def rolled(ctx: loom.Context) -> None:
        await work()
        await ctx.sleep(3)
        await work()

    return rolled


def list_rolled(ledger: Ledger) -> list[Run]:
    """Return the runs of the workflow."""
    return [run for run in ledger.runs.values() if run.head.workflow == ROLLED]


async def run_rolls(rolls: tuple[Roll, ...], client: loom.Client, timers: TimerStore, ledger: Ledger) -> None:
    """Carry out the acts, return to version 1, and wait for the ends."""
    server = nullcontext(Server(store=client.store, timers=timers))

    async def command(*words: str) -> bool:
        line = ["rollout", *words, "--queue", "default", "--force"]
        return await run_command(line, lambda _: server, io.StringIO(), io.StringIO()) == 0

    if not rolls:
        return
    await command("set", f"{ROLLED}@1")
    items = tuple(describe_workflow(build_rolled(ledger, version)) for version in "12")  # as a served store has them
    await client.store.ask(c.DescribeWorkflows(namespace=client.namespace, queue="default", items=items))
    for roll in (Roll(), Roll("back"), *rolls, Roll(version="1", moves=True)):
        await asyncio.sleep(roll.after)
        words = (ROLLED,) if roll.act == "back" else (f"{ROLLED}@{roll.version}", f"--percent={roll.percent}")
        if await command(roll.act, *words):
            ledger.add(Rolled(roll=roll))
        await asyncio.gather(_start_some(client, ledger), *([command("move", ROLLED)] if roll.moves else []))
    for _ in range(PATIENCE_S // 5):
        if not any(run.head.status in LIVE for run in list_rolled(ledger)):
            return
        await asyncio.sleep(5)


async def _start_some(client: loom.Client, ledger: Ledger) -> None:
    for key, delay in STARTS:
        id = f"r{len(ledger.select(Launched))}"
        await client.start(loom.workflow_ref(key).options(id=id, delay=delay))
        ledger.add(Launched(execution_id=id, pinned=key.partition("@")[2]))
    id = f"r{len(ledger.select(Launched))}"
    await client.start(build_rolled(ledger, "2").options(id=id, delay=9))
    ledger.add(Launched(execution_id=id, pinned="", own="2"))
