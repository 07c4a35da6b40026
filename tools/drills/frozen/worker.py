"""A worker whose step answers word by word. Each attempt begins with other words, so that mixed ones are noticed."""

from __future__ import annotations

import asyncio
import os
import sys

import loom

WORDS = 12
PAUSE_S = 0.05


@loom.step
async def answer(question: str) -> str:
    """Report each word, and return them all."""
    words = []
    for number in range(WORDS):
        words.append(f"{question}-{os.getpid()}-{number} ")
        loom.this_step().report(words[-1])
        await asyncio.sleep(PAUSE_S)
    return "".join(words)


@loom.workflow
async def chat(ctx: loom.Context, question: str) -> str:
    """Return the answer."""
    return await answer(question)


if __name__ == "__main__":
    loom.run_worker(sys.argv[1], [chat], ttl_ms=2_000, concurrency=20)
