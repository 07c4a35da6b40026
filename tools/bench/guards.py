"""Event stores without the guards that reject stale writes. Only benchmarks have them, to measure what guards cost."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Iterator
from contextlib import ExitStack, asynccontextmanager, contextmanager
from typing import Any
from unittest.mock import patch

from loom.kernel.model.legality import Writer
from loom.kernel.rules import append, park, resume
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


@contextmanager
def without_guards() -> Iterator[None]:
    """Replace the kernel's guards by one that lets every call pass."""

    def passes(*_: Any) -> Writer:
        return Writer.OWNER

    with ExitStack() as stack:
        for module in (append, park):
            stack.enter_context(patch.object(module, "authorize_writer", passes))
        stack.enter_context(patch.object(resume, "is_parked_at", lambda *_: True))
        yield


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
