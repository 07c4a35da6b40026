"""Event stores with many executions, which are copies of one."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from hashlib import md5

import asyncpg

from loom.ids import Credential, ExecutionId, Incarnation
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import Postgres
from tools.bench import calls

EVENTS = 20  # of each execution
FIRST = 1000
"""The number of the first copy. Every thousandth has failed, and the one after it is of a rare workflow."""

FILL = f"""
INSERT INTO event_store.heads
SELECT copy.* FROM event_store.heads AS one
 CROSS JOIN generate_series({FIRST}, {FIRST} + :size - 1) AS n
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'head', n, 'incarnation', n, 'chain', n, 'root', n, 'execution_id', md5(n::text), 'last_seq', {EVENTS},
       'workflow', CASE n % 1000 WHEN 1 THEN 'rare' ELSE 'w' END
 )) AS copy;
UPDATE event_store.heads
   SET status = 'failed', owner = NULL, grant_hash = NULL, lease_until = NULL, ended_at = status_at
 WHERE head % 1000 = 0;
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, batch_id, recorded_at)
SELECT head, n, 'STEP_COMPLETED', '{calls.PAYLOAD}', token, false, md5(n::text), created_at
  FROM event_store.heads CROSS JOIN generate_series(1, {EVENTS}) AS n WHERE head >= {FIRST};
INSERT INTO event_store.edges (
    parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status, on_parent_close,
    scope, ignored
) SELECT head - head % 10, head - head % 10, execution_id, namespace, execution_id, head, 'open', 'cancel',
         'chain', false
    FROM event_store.heads WHERE head >= {FIRST};
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class FilledStore:
    """A store with `size` executions. Their owner has the same grant secret for all of them."""

    store: PostgresEventStore
    size: int
    owner: Credential

    def list_owners(self, numbers: Iterable[int]) -> list[Credential]:
        """Return the credentials for the executions that have these numbers, from 0, except for those that failed."""
        copies = [FIRST + number for number in numbers if number % 1000]
        return [replace(self.owner, execution_id=name_copy(copy), incarnation=Incarnation(copy)) for copy in copies]


def name_copy(number: int) -> ExecutionId:
    """Return the id of a copy. Ids are in random order, as most are in practice."""
    return ExecutionId(md5(str(number).encode(), usedforsecurity=False).hexdigest())


@asynccontextmanager
async def filled_store(server: Postgres, size: int) -> AsyncIterator[FilledStore]:
    """Open a store with so many executions."""
    async with migrated_database(server) as database:
        store = await PostgresEventStore.open(database.application)
        try:
            owner = await calls.start_owned(store, "one")
            connection = await asyncpg.connect(database.owner)
            await connection.execute(FILL.replace(":size", str(size)), timeout=3600)
            await connection.execute("VACUUM (FREEZE, ANALYZE)", timeout=3600)
            await connection.close()
            yield FilledStore(store=store, size=size, owner=owner)
        finally:
            await store.close()
