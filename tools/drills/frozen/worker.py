"""A worker whose step answers word by word. Each attempt begins with other words, so that mixed ones are noticed."""

from __future__ import annotations

import asyncio
import os
import sys
from pathlib import Path

import loom
from tools.drills.holds import is_held

WORDS = 12
PAUSE_S = 0.05
HELD_PAUSE_S = 0.5  # between further words, which would otherwise keep a slow server from renewing leases
POLL_WAIT_MS = 500  # less than a lease, or the poll of a frozen worker would claim its own executions again


@loom.step
async def answer(question: str) -> str:
    """Report each word, and return them all. The answer goes on for as long as the drill holds it."""
    words = []
    while is_held(Path(sys.argv[2])) or len(words) < WORDS:
        words.append(f"{question}-{os.getpid()}-{len(words)} ")
        loom.this_step().report(words[-1])
        await asyncio.sleep(PAUSE_S if len(words) < WORDS else HELD_PAUSE_S)
    return "".join(words)


def read_speaker(text: str) -> int:
    """Return the pid of the process that said the last word."""
    return int(text.split("-")[-2])


@loom.workflow
async def chat(ctx: loom.Context, question: str) -> str:
    """Return the answer."""
    return await answer(question)


if __name__ == "__main__":
    loom.run_worker(sys.argv[1], [chat], ttl_ms=2_000, concurrency=20, poll_wait_ms=POLL_WAIT_MS)
