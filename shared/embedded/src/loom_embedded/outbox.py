"""The relay of an application's outbox, in its own process."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from loom.client.executions import Client
from loom.outbox.outbox import Outbox
from loom_servicekit.database.postgres import make_pool
from loom_servicekit.database.urls import check_url

STOP_S = 1.0  # for a rollback; the next relay delivers the rows of an interrupted round


@asynccontextmanager
async def run_relay(url: str, client: Client) -> AsyncIterator[None]:
    """Relay during the block. The relay keeps its connection while it calls the store, so they share no pool."""
    pool = await make_pool(check_url(url), pooler="transaction", size=1)
    relaying = asyncio.create_task(Outbox(client).relay(pool), name="loom outbox")
    try:
        yield
    finally:
        relaying.cancel()
        await asyncio.wait([relaying], timeout=STOP_S)
        pool.terminate()
