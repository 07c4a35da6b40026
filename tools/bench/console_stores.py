"""Stores for `make bench NAME=console`: the sample's executions, copies of them, and long event logs."""

from __future__ import annotations

import asyncio

import asyncpg

from loom.kernel import calls as c
from loom_conformance.harness import event
from loom_event_store.postgres.store import PostgresEventStore
from tools.bench import calls
from tools.sample import day
from tools.sample.stage import NAMESPACE, QuietStore, working
from tools.sample.workflows import BY_QUEUE

FIRST = 1_000  # the row id of the first copy
WEEK_MS = 7 * 24 * 3_600_000

MODELS = """
CREATE TEMP TABLE models AS
SELECT row_number() OVER (ORDER BY md5(execution_id || copy)) - 1 AS slot, head AS model
  FROM event_store.heads CROSS JOIN generate_series(1, CASE
       WHEN status = 'completed' AND workflow IN ('order', 'shipment') THEN 400
       WHEN workflow = 'subscription' THEN 40
       WHEN status IN ('completed', 'failed') OR workflow IN ('order', 'refund') THEN 5
       ELSE 1 END) AS copy
 WHERE status <> 'running'
"""
"""Of the copies, about 85 % have completed, 10 % wait for a message, 3 % have failed and 2 % need a person."""

COPIES = f"""
CREATE TEMP TABLE copies AS
SELECT {FIRST} + n AS n, model,
       (SELECT min(created_at) FROM event_store.heads) - {WEEK_MS} + n * ({WEEK_MS} / $size) AS at
  FROM generate_series(0::bigint, $size - 1) AS n JOIN models ON slot = n % (SELECT count(*) FROM models);

INSERT INTO event_store.heads
SELECT copy.* FROM copies JOIN event_store.heads AS one ON one.head = model
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'head', n, 'incarnation', n, 'chain', n, 'root', n, 'execution_id', one.workflow || '-' || md5(n::text),
       'created_at', at, 'status_at', at + 5000, 'ended_at', at + one.ended_at - one.created_at,
       'group', CASE WHEN n % 3 = 0 THEN 'tenant-' || n % 50 END,
       'parent_incarnation', CASE WHEN one.parent_head IS NOT NULL THEN n - 1 END
 )) AS copy ORDER BY n;

INSERT INTO event_store.metas
SELECT copy.* FROM copies JOIN event_store.metas AS one ON one.head = model
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object('head', n)) AS copy;

INSERT INTO event_store.events
SELECT copy.* FROM copies JOIN event_store.heads ON heads.head = model AND heads.status <> 'completed'
  JOIN event_store.events AS one ON one.head = model
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object('head', n)) AS copy;

INSERT INTO event_store.troubles
SELECT copy.* FROM copies JOIN event_store.troubles AS one ON one.head = model
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'head', n, 'incarnation', n, 'at', copies.at
 )) AS copy;

INSERT INTO event_store.approvals OVERRIDING SYSTEM VALUE
SELECT copy.* FROM copies JOIN event_store.approvals AS one ON one.head = model JOIN event_store.heads ON heads.head = n
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'number', n, 'head', n, 'incarnation', n, 'chain', n, 'execution_id', heads.execution_id
 )) AS copy;

SELECT setval(pg_get_serial_sequence('event_store.heads', 'head'), {FIRST} + $size);
"""


async def run_sample(store: PostgresEventStore) -> None:
    """Start all executions of the sample at once, on real time, and sort their failures by cause."""
    async with working(QuietStore(store), BY_QUEUE) as client:
        for _, call in (*day.list_orders(client, 0), *day.list_starts(client), *day.list_rules(client)):
            await call()
        await client.result("report-2026-03-09")
        while [head async for head in client.list(statuses=["running"]) if head.workflow != "export_catalog"]:  # noqa: ASYNC110
            await asyncio.sleep(1)
    await store.ask(c.ListFailures(namespace=NAMESPACE))


async def add_copies(url: str, size: int) -> None:
    """Add copies of the sample's executions, started over a week. Only those that haven't completed get event logs."""
    connection = await asyncpg.connect(url)
    await connection.execute(MODELS)
    await connection.execute(COPIES.replace("$size", str(size)), timeout=3_600)
    await connection.execute("VACUUM (FREEZE, ANALYZE)", timeout=3_600)
    await connection.close()


async def write_long_log(store: PostgresEventStore, events: int) -> str:
    """Write the log of an execution with a step for every two events. Return the address of its page."""
    owner = await calls.start_owned(store, f"long-{events}")
    written = [
        event(kind, {"command": f"0/work/{number}", "type": "step", "attempt": 1, "result": number})
        for number in range(events // 2)
        for kind in ("STEP_STARTED", "STEP_COMPLETED")
    ]
    for first in range(0, len(written), 100):
        place = {"namespace": owner.namespace, "execution_id": owner.execution_id}
        await store.ask(
            c.Append(**place, credential=owner, batch_id=str(first), events=tuple(written[first : first + 100]))
        )
    return f"console/executions/{owner.namespace}/{owner.execution_id}"
