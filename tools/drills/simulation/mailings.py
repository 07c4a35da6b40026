"""Batches of letters that wait for their time or a worker, and an operator who runs them now or cancels them all."""

from __future__ import annotations

import asyncio
import io
import json
from contextlib import nullcontext, suppress
from dataclasses import dataclass
from itertools import count
from random import Random

import loom
from loom.errors import Refused
from loom.kernel.model.heads import LIVE
from loom.stores.timer_store import TimerStore
from loom_cli.frame.command import Server
from loom_cli.running import run as run_command
from tools.drills.simulation.ledger import LETTER, Entry, Ledger, Run
from tools.drills.simulation.stories import Mailing

SHARE = 0.06  # of the stories
DELAY_S = 1_000_000  # longer than any story
PATIENCE_S = 2_000  # for the last letter, beyond every pause and outage of a story


@dataclass(frozen=True, kw_only=True, eq=False)
class Released(Entry):
    """The letter may be sent: it has no delay, or the operator is about to end that."""

    execution_id: str


@dataclass(frozen=True, kw_only=True, eq=False)
class Recalled(Entry):
    """`loom cancel` has reported the letter as cancelled."""

    execution_id: str


@dataclass(frozen=True, kw_only=True, eq=False)
class Posted(Entry):
    """The step of a letter has begun."""

    execution_id: str


def draw_mailings(seed: int) -> tuple[Mailing, ...]:
    """Return the mailings in the story of this seed."""
    rng = Random(f"mailings 94 {seed}")
    mailings = rng.randint(1, 4) if rng.random() < SHARE else 0
    return tuple(
        Mailing(rng.randint(1, 6), rng.random() < 0.6, rng.choice((None, 0, 0, 1, 3)), after=rng.choice((0, 1, 9)))
        for _ in range(mailings)
    )


def build_letter(ledger: Ledger) -> loom.Workflow[[], None]:
    """Return the workflow of a letter."""

    @loom.step
    async def post() -> None:
        ledger.add(Posted(execution_id=loom.this_step().execution_id))
        await asyncio.sleep(1.03)

    @loom.workflow(name=LETTER)
    async def letter(ctx: loom.Context) -> None:
        await post()

    return letter


def list_letters(ledger: Ledger) -> list[Run]:
    """Return the runs of all letters."""
    return [run for run in ledger.runs.values() if run.head.workflow == LETTER]


async def run_mailings(mailings: tuple[Mailing, ...], client: loom.Client, timers: TimerStore, ledger: Ledger) -> None:
    """Start each mailing, run every second delayed letter now, and perhaps cancel all open letters."""
    server = nullcontext(Server(store=client.store, timers=timers))
    numbers = count()

    async def recall() -> None:
        stdout = io.StringIO()
        await run_command(["cancel", "--workflow", LETTER, "--yes", "--json"], lambda _: server, stdout, io.StringIO())
        for id in json.loads(stdout.getvalue())["cancelled"]:
            ledger.add(Recalled(execution_id=id))

    for mailing in mailings:
        await asyncio.sleep(mailing.after + 0.413)
        ids = [f"letter{next(numbers)}" for _ in range(mailing.letters)]
        for id in ids[::2] if mailing.is_delayed else ids:
            ledger.add(Released(execution_id=id))
        for id in ids:
            delay = DELAY_S if mailing.is_delayed else None
            await client.start(loom.workflow_ref(f"{LETTER}@0").options(id=id, delay=delay))
        for id in ids[::2]:
            with suppress(Refused):  # a worker has claimed a letter without a delay
                await client.run_now(id)
        if mailing.cancel_after is not None:
            await asyncio.sleep(mailing.cancel_after)
            await recall()
    released = {each.execution_id for each in ledger.select(Released)}
    await _wait_for(ledger, released)
    for run in list_letters(ledger):
        if run.id not in released and run.head.status in LIVE:
            await client.cancel(run.id)


async def _wait_for(ledger: Ledger, ids: set[str]) -> None:
    for _ in range(PATIENCE_S // 5):
        if not any(run.head.status in LIVE for run in list_letters(ledger) if run.id in ids):
            return
        await asyncio.sleep(5)
