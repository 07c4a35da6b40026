"""Runs a day for each trouble and each form of Loom. Days mostly wait, so they run side by side."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Sequence
from pathlib import Path

from loom.errors import LoomError
from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import FAST, Postgres, initialised_folder, started_postgres
from tests.fixtures.stack import running_stack
from tools.drills.bad_days import mixes
from tools.drills.bad_days.day import Broken, Day
from tools.drills.bad_days.troubles import TROUBLES
from tools.drills.findings import Findings

ORDERS = "healthy orders"
MIXES = "mixes"


def run_course(folder: Path, only: Sequence[str], forms: Sequence[str], together: int) -> Findings:
    """Give each day a namespace of the services, or a database for the library."""
    logging.disable(logging.WARNING)  # this process has clients, which meet the troubles, too
    troubles = [name for name in only if name != MIXES]
    days = [(name, form) for name in troubles for form in TROUBLES[name].forms if form in forms]
    with (
        running_stack(with_kafka=False, folder=folder) as services,
        initialised_folder() as template,
        started_postgres(template, {**FAST, "max_connections": "400"}, keepable_ports(1)[0]) as postgres,
    ):
        findings = asyncio.run(Course(folder, services["event-store-1"].url, postgres, together).run(days))
    if MIXES in only:
        findings.violations += [line for seed in mixes.SEEDS for line in mixes.list_late(seed)]
        findings.counts[MIXES] = len(mixes.SEEDS)
        findings.counts[ORDERS] += len(mixes.SEEDS) * mixes.SMALL_JOBS
    return findings


class Course:
    """The days of one run of the drill."""

    def __init__(self, folder: Path, services_url: str, postgres: Postgres, together: int) -> None:
        self._folder = folder
        self._services_url = services_url
        self._postgres = postgres
        self._room = asyncio.Semaphore(together)
        self._busy_room = asyncio.Semaphore(1)  # several would starve the healthy orders of all days
        self._opening = asyncio.Lock()  # many starts at once would be a trouble of their own
        self._findings = Findings((ORDERS,))

    async def run(self, days: Sequence[tuple[str, str]]) -> Findings:
        """Print a line for each day as it ends."""
        await asyncio.gather(*(self._run_day(name, form) for name, form in days))
        return self._findings

    async def _run_day(self, name: str, form: str) -> None:
        room = self._busy_room if TROUBLES[name].is_busy else self._room
        async with room, Day(self._folder / f"{name}-{form}", name, form) as day:
            try:
                async with self._opening:
                    await day.open(await self._locate_data(day), TROUBLES[name].options, TROUBLES[name].variables)
                await TROUBLES[name].play(day)
            except (Broken, LoomError) as broken:
                day.violations.append(str(broken))

        verdict = "BROKEN" if day.violations else "holds"
        print(f"{verdict:7}{name} ({form}): {'; '.join(day.violations + day.facts)}", flush=True)
        self._findings.violations += (f"{name} ({form}): {text}" for text in day.violations)
        self._findings.counts.update({ORDERS: day.orders, "days": 1})

    async def _locate_data(self, day: Day) -> str:
        if day.form == "services":
            return self._services_url
        if day.form == "library":
            return self._postgres.database_url(await self._postgres.create_database())
        return str(day.folder / "data")
