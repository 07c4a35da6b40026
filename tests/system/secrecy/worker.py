"""A worker whose steps fail and whose grants have marked grant secrets. Its argument is the URL."""

from __future__ import annotations

import asyncio
import logging
import os
import secrets
import sys
from types import SimpleNamespace
from unittest.mock import patch

import loom
from loom.worker import runner
from loom_servicekit.observing.span_export import export_spans, tracing_settings
from tests.system.secrecy.marks import Mark


@loom.step
async def fail(secret: str) -> str:
    """Fail with a secret in the exception."""
    raise ValueError(f"{Mark.FAILURE} while at {secret}")


_lost: list[str] = []


@loom.step
async def linger(secret: str) -> None:
    """Wait forever the first time, so that the execution can be evicted meanwhile."""
    if not _lost:
        _lost.append(secret)
        await asyncio.Event().wait()


@loom.workflow
async def secretive(ctx: loom.Context, secret: str) -> str:
    """Get a secret, lose the execution, fail in a step, receive another secret, and return a third."""
    await linger(secret)
    try:
        await fail(secret)
    except loom.StepFailed:
        await ctx.receive("paid")
    return Mark.RESULT


@loom.workflow
async def always_fails(ctx: loom.Context, secret: str) -> str:
    """Fail."""
    return await fail(secret)


async def run(url: str) -> None:
    """Work until SIGTERM."""
    worker = loom.Worker(url, [secretive, always_fails])
    worker.owner = "secretive-worker"
    await worker.run(owns_process=True)


if __name__ == "__main__":
    marked = SimpleNamespace(token_hex=lambda size: f"{Mark.GRANT_SECRET}-{secrets.token_hex(size)}")
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s %(message)s")
    with patch.object(runner, "secrets", marked), export_spans("worker", tracing_settings(os.environ, ratio=1.0)):
        asyncio.run(run(sys.argv[1]))
