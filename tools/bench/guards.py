"""Event stores without the guards that reject stale writes. Only benchmarks have them, to measure what guards cost."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.tables import read_scripts
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import Postgres

_GUARDS = re.compile(
    r"""\n\ +AND\ (?:
        CASE\ WHEN\ given\.token\ IS\ NULL\ THEN\ unfenced\ ELSE.*?END  # of the credential
      | status\ =\ 'parked'\ AND\ (?:h\.)?park_seq\ =[^\n]*\ AND\ NOT\ unknown_tail
    )""",
    re.DOTALL | re.VERBOSE,
)
_GUARDED = 4
"""The functions that append, park, resume and acquire have a guard each."""


@asynccontextmanager
async def postgres_store(server: Postgres, *, fenced: bool = True, size: int = 16) -> AsyncIterator[PostgresEventStore]:
    """Open a store on a new database. If it isn't `fenced`, its SQL functions have no guards."""
    async with migrated_database(server) as database:
        if not fenced:
            functions, removed = _GUARDS.subn("", "\n".join(read_scripts(SCHEMA.package, "functions").values()))
            assert removed == _GUARDED, f"{removed} guards were found: adapt the expression to the functions"
            await server.execute(functions, database.name)
        store = await PostgresEventStore.open(database.application, size=size)
        try:
            yield store
        finally:
            await store.close()
