"""Reads of the Postgres that a benchmark has started."""

from __future__ import annotations

import asyncio

import asyncpg


def read_number(url: str, query: str, *, after: str = "SELECT") -> int:
    """Run the statement `after`, and return the number that the query then finds."""

    async def read() -> int:
        connection = await asyncpg.connect(url)
        try:
            await connection.execute(after)
            return int(await connection.fetchval(query))
        finally:
            await connection.close()

    return asyncio.run(read())
