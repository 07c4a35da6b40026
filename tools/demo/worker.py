"""A worker process of the demo: `python -m tools.demo.worker NAME URL FOLDER`."""

from __future__ import annotations

import asyncio
import logging
import os
import sys
from pathlib import Path

import loom
from loom.client.event_store import HttpEventStore
from loom_servicekit.observing.span_export import export_spans, tracing_settings
from tools.demo.audit import WORKFLOWS
from tools.drills.storm.history import Record, RecordingStore

LEASE_MS = 2_000
POLL_WAIT_MS = 500  # a worker that is stopped waits for the end of its poll


async def run(name: str, url: str, folder: Path) -> None:
    """Work as the owner `name` until SIGTERM, and record each call with its response."""
    async with HttpEventStore(url) as server:
        store = RecordingStore(server, Record(folder / f"{name}.jsonl"))
        worker = loom.Worker(store, WORKFLOWS, ttl_ms=LEASE_MS, concurrency=1, poll_wait_ms=POLL_WAIT_MS)
        worker.owner = name
        await worker.run(owns_process=True)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s %(message)s")
    with export_spans("worker", tracing_settings(os.environ, ratio=1.0)):
        asyncio.run(run(sys.argv[1], sys.argv[2], Path(sys.argv[3])))
