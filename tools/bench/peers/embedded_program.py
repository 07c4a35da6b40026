"""The workflows of the benchmark on Loom as a library. `embedded_program URL CONCURRENCY` starts and runs them."""

from __future__ import annotations

import asyncio
import sys

import loom
from tools.bench.peers.loom_program import WORKFLOWS, child, start_workflows


async def run_workflows(url: str, concurrency: int) -> None:
    """Be client, worker and all services on the Postgres of this URL, or on SQLite in this folder."""
    async with loom.embedded(url, [*WORKFLOWS.values(), child], concurrency=concurrency) as client:
        await start_workflows(client)


if __name__ == "__main__":
    asyncio.run(run_workflows(sys.argv[1], int(sys.argv[2])))
