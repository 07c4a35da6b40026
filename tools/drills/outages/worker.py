"""A worker with the default lease. Its steps wait for the outage, and then write to a ledger that has no keys."""

from __future__ import annotations

import logging
import sys
import threading
from pathlib import Path

import loom
from tools.drills.waiting import wait_for

CONCURRENCY = 34  # three workers run 100 steps at once


def note(file: Path, number: int) -> None:
    """Add a line to a file that all workers share."""
    with file.open("a") as lines:
        lines.write(f"{number}\n")


@loom.step
async def pay(folder: str, number: int) -> int:
    """Have the effect once the database is down."""
    note(Path(folder, "begun"), number)
    await wait_for(Path(folder, "down").exists, every_s=0.5)
    note(Path(folder, "ledger"), number)
    return number


@loom.workflow
async def order(ctx: loom.Context, folder: str, number: int) -> int:
    """Pay once."""
    return await pay(folder, number)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(name)s %(message)s")
    with loom.embedded(sys.argv[1], [order], concurrency=CONCURRENCY):
        threading.Event().wait()
