"""Tenants whose jobs fill the workers, and their small neighbours. They meet the kills and deploys of a story."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from random import Random

import loom
from loom.kernel.model.heads import LIVE
from tools.drills.simulation.errands import PATIENCE_S
from tools.drills.simulation.ledger import FLOOD, Entry, Ledger, Run
from tools.drills.simulation.stories import Flood

SHARE = 0.05  # of the stories
PLACES = 8  # of each worker
STEPS, STEP_S = 80, 2.03


@dataclass(frozen=True, kw_only=True, eq=False)
class Poured(Entry):
    """A step of a flood or of a neighbour has begun."""

    execution_id: str
    number: int


@dataclass(frozen=True, kw_only=True, eq=False)
class Arrived(Entry):
    """A neighbour, which has one step, has been started."""

    execution_id: str


def draw_floods(seed: int) -> tuple[Flood, ...]:
    """Return the floods in the story of this seed."""
    rng = Random(f"floods 13 {seed}")
    return tuple(
        Flood(rng.choice((0, 0, 10)), rng.choice((0, 0, -5)), rng.choice(("bulk", "bulk", "more")), after=after)
        for after in rng.choices((0, 0, 5), k=rng.randint(1, 3) * (rng.random() < SHARE))
    )


def build_flood(ledger: Ledger) -> loom.Workflow[[int, int], None]:
    """Return the workflow of floods and neighbours."""

    @loom.step
    async def pour(number: int) -> None:
        ledger.add(Poured(execution_id=loom.this_step().execution_id, number=number))
        await asyncio.sleep(STEP_S)

    @loom.workflow(name=FLOOD)
    async def flood(ctx: loom.Context, steps: int, limit: int) -> None:
        await (ctx.map(pour, range(steps), limit=limit) if limit else ctx.gather(*map(pour, range(steps))))

    return flood


def list_floods(ledger: Ledger) -> list[Run]:
    """Return the runs of the floods and their neighbours."""
    return [run for run in ledger.runs.values() if run.head.workflow == FLOOD]


async def run_floods(floods: tuple[Flood, ...], client: loom.Client, ledger: Ledger) -> None:
    """Start the floods and then a neighbour for each, and wait for their ends."""
    flood = build_flood(ledger)
    for number, each in enumerate(floods):
        if each.after:  # otherwise one poll gets several jobs
            await asyncio.sleep(each.after)
        await client.start(flood.options(id=f"b{number}", group=each.group, priority=each.priority), STEPS, each.limit)
    for number in range(len(floods)):
        await asyncio.sleep(3.17)
        neighbour = await client.start(flood.options(id=f"n{number}", group="neighbour"), 1, 0)
        ledger.add(Arrived(execution_id=neighbour.id))
    for _ in range(PATIENCE_S // 5):
        if not any(run.head.status in LIVE for run in list_floods(ledger)):
            return
        await asyncio.sleep(5)
