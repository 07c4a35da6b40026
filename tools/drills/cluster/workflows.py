"""The workflows in the image of the chart's workers: the demo's, and one whose step outlasts its pod's deletion."""

from __future__ import annotations

import asyncio
import socket
from pathlib import Path

from audit import audit, audit_one  # type: ignore[import-not-found]  # the image has it beside this file

import loom

__all__ = ["audit", "audit_one", "slow"]

STEP_S = 15  # less than the chart's drain time
DELETED = Path("/tmp/deleted")  # the drill creates this file once it has deleted the pod


@loom.step
async def name_pod() -> str:
    """Return the name of the pod that ran this step to its end."""
    print("the slow step has begun")
    await asyncio.sleep(STEP_S)
    while not await asyncio.to_thread(DELETED.exists):  # noqa: ASYNC110 - in another process
        await asyncio.sleep(0.1)
    return socket.gethostname()


@loom.workflow
async def slow(ctx: loom.Context) -> str:
    """Run the slow step."""
    return await name_pod()
