"""A pipeline that processes 500 items every night, at most 20 at a time.

loom dev examples/nightly.py
loom schedule show nightly             # every night
loom start nightly 2026-12-24T00:00Z   # by hand
loom list --workflow nightly           # shows how far it is, such as "137 of 500"
"""

import asyncio
import json
import os
from datetime import datetime
from pathlib import Path

import loom

REPORTS = Path(os.environ.get("REPORTS", "reports"))
PARALLEL = 20


@loom.step
async def list_items(night: datetime) -> list[str]:
    """Ask for the items of this night."""
    return [f"item-{number:03}" for number in range(500)]


@loom.step(retry=loom.Retry(10, initial=1, cap=300))
async def process(item: str) -> str:
    """Do the work. One item in fifty fails at first, and one is broken for good."""
    if item == "item-123":
        raise loom.Fatal("it is broken")
    if item.endswith("50") and loom.this_step().attempt < 3:
        raise ConnectionError("the service is overloaded")
    await asyncio.sleep(0.2)
    return f"{item} is done".ljust(1_000, ".")


@loom.step
def write_report(night: datetime, results: dict[str, str]) -> str:
    """Write the whole file or nothing. After a crash, this step writes the same file again."""
    REPORTS.mkdir(parents=True, exist_ok=True)
    path = REPORTS / f"{night:%Y-%m-%d}.json"
    draft = path.with_suffix(".tmp")
    draft.write_text(json.dumps(results, indent=1), "utf-8")
    draft.replace(path)
    return str(path)


@loom.workflow(schedule=loom.Cron("30 2 * * *", zone="Europe/Berlin"))
async def nightly(ctx: loom.Context, night: datetime | None = None) -> str:
    """Process all items, and return the path of the report. A broken item doesn't stop the others."""
    night = night or ctx.scheduled_at or ctx.now()
    items = await list_items(night)
    results: dict[str, str] = {}
    slots = asyncio.Semaphore(PARALLEL)

    async def handle(item: str) -> None:
        async with slots:
            try:
                results[item] = await process(item)
            except loom.StepFailed as failed:
                results[item] = f"failed: {failed.message}"
        ctx.set_status(f"{len(results)} of {len(items)}")

    await asyncio.gather(*(handle(item) for item in items))
    return await write_report(night, results)
