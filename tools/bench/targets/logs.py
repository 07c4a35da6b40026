"""Calls on an execution with a long event log."""

from __future__ import annotations

import secrets
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import repeat, takewhile

from loom.ids import Credential, Sequence
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tools.bench import calls
from tools.bench.callers import call_for_each
from tools.bench.targets.appends import append_for
from tools.bench.targets.measurements import Bench, Round

LONG = 100_000
TAIL = 10
FILL = f"""
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at)
SELECT head, last_seq + n, 'STEP_COMPLETED', '{calls.PAYLOAD}', token, false, created_at
  FROM event_store.heads, generate_series(1, {LONG}) AS n;
UPDATE event_store.heads SET last_seq = last_seq + {LONG};
"""


@asynccontextmanager
async def use_long_log(bench: Bench) -> AsyncIterator[Round]:
    """Measure appends and reads of the last events, one at a time, on a long and on a short log."""
    async with migrated_database(bench.server) as database:
        store = await PostgresEventStore.open(database.application, limits=Limits(log_events=10 * LONG))
        long = await calls.start_owned(store, "long")
        await bench.server.execute(FILL, database.name)
        await bench.server.execute("VACUUM ANALYZE", database.name)

        async def run_round() -> None:
            short = await calls.start_owned(store, secrets.token_hex(8))
            for name, owner in (("a long log", long), ("a short log", short)):
                with bench.measure(f"append to {name}") as took:
                    took += await append_for(store, [owner], 1, bench.seconds / 2)
                with bench.measure(f"read the end of {name}") as took:
                    took += await read_for(store, owner, bench.seconds / 2)

        try:
            yield run_round
        finally:
            await store.close()


async def read_for(store: PostgresEventStore, owner: Credential, seconds: float) -> list[float]:
    """Read the last events until the time is over. Return the seconds that each read took."""
    head = await store.ask(c.ReadHead(namespace=calls.NAMESPACE, execution_id=owner.execution_id))
    first = Sequence(head.last_seq - TAIL + 1)
    read = c.ReadEvents(namespace=calls.NAMESPACE, execution_id=owner.execution_id, from_seq=first)
    until = time.perf_counter() + seconds
    return await call_for_each(takewhile(lambda _: time.perf_counter() < until, repeat(read)), store.ask, 1)
