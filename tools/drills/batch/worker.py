"""A worker with the shape of `examples/pipeline.py`, and with another tenant's orders. Each effect goes to a ledger."""

from __future__ import annotations

import logging
import sys
import time
from functools import partial
from pathlib import Path

from pydantic import TypeAdapter, ValidationError

import loom

STEPS = ("download", "compute", "classify", "store")
CONCURRENCY = 20
PARTS_AT_ONCE = 4
LEASE_MS = 10_000
_TEXT = TypeAdapter(str)


def is_bad(item: int) -> bool:
    """Return whether the item's document is invalid until the source has mended it."""
    return item % 100 == 42


def note(folder: str, item: int) -> None:
    """Add the running step to the ledger, which all workers share."""
    step = loom.this_step()
    with Path(folder, "ledger").open("a") as lines:
        lines.write(f"{step.name} {item} {step.idempotency_key}\n")


def has_flag(folder: str, name: str) -> bool:
    """Return whether the drill has made this file."""
    return Path(folder, name).exists()


@loom.step(raises=[ValidationError])
async def download(folder: str, item: int) -> str:
    """Return a document of 1 KB."""
    text = _TEXT.validate_python(None if is_bad(item) and not has_flag(folder, "mended") else f"{item:9} " * 100)
    note(folder, item)
    return text


@loom.step
def compute(folder: str, item: int, text: str) -> int:
    """Count words in a thread."""
    note(folder, item)
    return len(text.split())


@loom.step(rate=loom.Rate("classifier", 2_000), retry=loom.Retry(3, initial=0.5))
async def classify(folder: str, item: int, text: str) -> str:
    """Call an API whose outage outlasts the retries."""
    if has_flag(folder, "down"):
        raise ConnectionError("the classifier is down")
    note(folder, item)
    return "invoice"


@loom.step
async def store(folder: str, item: int, words: int, kind: str) -> None:
    """Have the item's last effect."""
    note(folder, item)


async def handle(folder: str, item: int) -> None:
    """Take one item through all steps."""
    text = await download(folder, item)
    await store(folder, item, await compute(folder, item, text), await classify(folder, item, text))


@loom.workflow(strict=True)
async def part(ctx: loom.Context, folder: str, first: int, end: int) -> None:
    """Handle the items of one part, with the limit of this worker's release."""
    await ctx.map(partial(handle, folder), range(first, end), limit=int(sys.argv[2]), on_error="collect")


@loom.workflow(strict=True)
async def pipeline(ctx: loom.Context, folder: str, items: int, size: int) -> None:
    """Run the parts."""
    firsts = range(0, items, size)
    await ctx.map(lambda at: ctx.run_child(part, folder, at, min(at + size, items)), firsts, limit=PARTS_AT_ONCE)


@loom.step
async def read_clock() -> float:
    """Return the time at which the step got its place."""
    return time.time()


@loom.workflow
async def order(ctx: loom.Context) -> float:
    """Run one step."""
    return await read_clock()


if __name__ == "__main__":
    logging.basicConfig(format="%(asctime)s %(name)s %(message)s")
    loom.run_worker(sys.argv[1], [pipeline, part, order], ttl_ms=LEASE_MS, concurrency=CONCURRENCY)
