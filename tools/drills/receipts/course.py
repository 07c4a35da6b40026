"""Workers die and freeze around their commits. Each step must leave one row, and return the id of that row."""

from __future__ import annotations

import asyncio
import os
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from random import Random

import asyncpg

import loom
from loom.receipts import CREATE
from tests.fixtures.cli.processes import environ, loom_dev
from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import Postgres, running_postgres
from tools.drills.receipts.worker import FAULT_EVERY, FAULTS, LEASE_MS, book

WORKERS = 3
CONTROL_STEPS = 4 * FAULT_EVERY  # so many have the faults after the commit
PATIENCE_S = 1_200
LOOK_S = 0.1
ENTRIES = "CREATE TABLE entries (id serial PRIMARY KEY, number integer NOT NULL)"


@dataclass(frozen=True, slots=True)
class Findings:
    """`wrong`: results that aren't the id of the step's row. `undone`: inserts that were rolled back."""

    steps: int
    rows: int
    doubled: int
    missing: int
    wrong: int
    undone: int
    faults: Counter[str]

    def __str__(self) -> str:
        faults = " · ".join(f"{fault} {count}" for fault, count in sorted(self.faults.items()))
        return (
            f"steps {self.steps} · rows {self.rows} · doubled {self.doubled} · missing {self.missing} · "
            f"wrong results {self.wrong} · inserts rolled back {self.undone}\n  {faults}"
        )


def run_course(folder: Path, steps: int, say: Callable[[str], None] = print) -> bool:
    """Return whether each step has left one row after all kinds of faults, and ordinary steps have left more."""
    with running_postgres() as postgres, loom_dev(folder) as (_, started):
        found = asyncio.run(_run(started["url"], postgres, folder / "receipts", steps, has_receipts=True))
        say(f"with receipts: {found}")
        control = asyncio.run(_run(started["url"], postgres, folder / "control", CONTROL_STEPS, has_receipts=False))
        say(f"negative control, ordinary steps: {control}")
    is_exact = found.rows == steps and not (found.doubled or found.missing or found.wrong)
    return is_exact and len(found.faults) == len(set(FAULTS)) and control.doubled > 0


async def _run(url: str, postgres: Postgres, folder: Path, steps: int, *, has_receipts: bool) -> Findings:
    name = await postgres.create_database()
    await postgres.execute(CREATE + ENTRIES, name)
    database = postgres.database_url(name)
    await asyncio.to_thread(folder.mkdir)
    async with loom.Client(url) as client, asyncio.timeout(PATIENCE_S), asyncio.TaskGroup() as group:
        started = [await client.start(book, number, has_receipts) for number in range(steps)]
        keepers = [group.create_task(_keep_worker(url, database, folder, Random(nth))) for nth in range(WORKERS)]
        results = [await each.result() for each in started]
        await asyncio.sleep(3 * LEASE_MS / 1000)  # frozen workers wake up, and try their late commits
        for keeper in keepers:
            keeper.cancel()
    return await _count(database, folder, results)


async def _keep_worker(url: str, database: str, folder: Path, rng: Random) -> None:
    """Replace the worker when it has died. Wake it when it has frozen: about when its successor begins, or later."""
    words = [sys.executable, "-m", "tools.drills.receipts.worker", url, database, folder]
    with folder.with_suffix(".log").open("ab") as log:
        while True:
            worker = subprocess.Popen(words, cwd=ROOT, env=environ(), stderr=log)  # noqa: ASYNC220 - returns at once
            try:
                while worker.poll() is None:
                    if _has_halted(worker):
                        await asyncio.sleep(0 if worker.poll() else rng.uniform(0.7, 2.5) * LEASE_MS / 1000)
                        worker.send_signal(signal.SIGCONT)
                    await asyncio.sleep(LOOK_S)
                assert worker.returncode == -signal.SIGKILL, Path(log.name).read_text()[-2_000:]  # noqa: ASYNC240
            finally:
                worker.kill()
                await asyncio.to_thread(worker.wait)


def _has_halted(worker: subprocess.Popen[bytes]) -> bool:
    return os.waitid(os.P_PID, worker.pid, os.WSTOPPED | os.WEXITED | os.WNOHANG | os.WNOWAIT) is not None


async def _count(database: str, folder: Path, results: list[int]) -> Findings:
    async with asyncpg.create_pool(database, min_size=1, max_size=1) as pool:
        rows = {(row["number"], row["id"]) for row in await pool.fetch("SELECT number, id FROM entries")}
        inserts = await pool.fetchval("SELECT last_value FROM entries_id_seq")
    counts = Counter(number for number, _ in rows)
    return Findings(
        steps=len(results),
        rows=len(rows),
        doubled=sum(count > 1 for count in counts.values()),
        missing=len(results) - len(counts),
        wrong=sum(pair not in rows for pair in enumerate(results)),
        undone=inserts - len(rows),
        faults=Counter(Path(note).stem for note in os.listdir(folder)),
    )
