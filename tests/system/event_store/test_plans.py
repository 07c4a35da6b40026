"""Plans of the functions for frequent calls. A connection keeps them, even those from when the tables were empty."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator

import asyncpg
import pytest

from loom_event_store.postgres.optimistic.reads import OF_EXECUTION, OF_NAMESPACE
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.pages import count_pages
from tests.fixtures.postgres import Postgres

ROOM = 3  # allowed growth in pages, since the indexes of large tables are deeper
TABLES = ("heads", "events", "edges", "inbox", "grants", "outbox", "budgets", "reservations", "metas")

HEADS = """
INSERT INTO event_store.heads (
    namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail, workflow,
    code_version, queue, root, claims_without_progress, log_bytes, created_at, status_at, grant_hash, owner,
    lease_until, park_seq, waits, rules
) SELECT 'n', $1 || number, number, number, 1, false, (event_store.epoch() << 32) + 1, $1, 2, false, 'w', '0', $1,
         number, 0, 0, 0, 0, CASE WHEN $1 = 'running' THEN 'grant' || number END,
         CASE WHEN $1 = 'running' THEN 'me' END,
         CASE WHEN $1 = 'running' THEN event_store.instant() + 3600000 END, CASE WHEN $1 = 'parked' THEN 2 END,
         CASE WHEN $1 = 'parked' THEN
             '[{"id": "nap", "timer": {"wake_at": 0}}, {"id": "kid", "child": {"key": "child"}}]'::jsonb END, 11
    FROM generate_series($2::bigint, $3::bigint) AS number
"""
BESIDE = """
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at, answers_park)
SELECT head, 1, 'EXECUTION_STARTED', '{}', 0, true, 0, 1 FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.edges (
    parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status, on_parent_close,
    scope, ignored, outcome
) SELECT head, incarnation, 'child', 'n', execution_id, incarnation, 'completed', 'cancel', 'run', false, '1'
    FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.inbox (head, message_id, inbox_seq, name, payload, sent_at, resumed)
SELECT head, 'first', 1, 'm', '1', 0, false FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.budgets (namespace, id, unit, declared, charged, free, is_watched)
SELECT 'n', execution_id, 'usd', '1', '0', 1, false FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.reservations (namespace, budget_id, incarnation, token, reservation, amount)
SELECT 'n', 'running1', incarnation, token, 0, '1' FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.metas (head, version, fence, meta, tags)
SELECT head, 1, 0, 'null', '{}' FROM event_store.heads ON CONFLICT DO NOTHING;
INSERT INTO event_store.grants (head, token, rule, at)
SELECT head, 1, 'claim', 0 FROM event_store.heads ON CONFLICT DO NOTHING;
"""

TOKEN = "(event_store.epoch() << 32) + 1"
OWNED = "'n', 'running1', 1, TOKEN, 'grant1'"
APPEND = """append_v5(ARRAY[(OWNED, 'b', 'd', NULL, NULL, NULL, true, STATUS, NULL, '{"(STEP,1,,t,)"}', 1, 1000, NULL,
    NULL, NULL)::event_store.append_call_v5])"""
KEYS = {"seq": 1, "child_key": "child", "message_id": "first", "name": "m", "digests": ["d"]}
READS = "'{}'".format(
    json.dumps(
        [
            (name, "running1", [KEYS.get(key, "running1") for key in keys])
            for name, keys in {"head_named": (), **OF_EXECUTION, **OF_NAMESPACE}.items()
        ]
    )
)
WRITES = """(
    SELECT jsonb_agg(jsonb_build_object('write', name, 'row', result::jsonb->0, 'settled', reservations::jsonb))
      FROM unnest('{head,edge,budget}'::text[], event_store.read_rows_v1('n',
               '[["head_named", "running1"], ["edge", "running1", ["child"]], ["budget", null, ["running1"]]]'
           )) AS given (name, result),
           unnest(event_store.read_rows_v1('n', '[["own_reservations", "running1"]]')) AS reservations
)"""
CALLS = {
    "start": """start_v5('{"(n,new,999999999,w,0,q,{},,,b,d,,,,,)"}')""",
    "start child": """start_children_v5(ARRAY[(OWNED, '{"(new,999999999,new,w,0,,,,cancel,run,d,b,d,s,p,p,,,)"}',
        1000, 1000, NULL, '{}', 0)::event_store.start_children_call_v5])""",
    "start with tags": """start_tagged_v1(ARRAY[('n', 'new', '(n,new,999999999,w,0,q,{},,,b,d,,,,,)', '{"(new,{t})"}'
    )::event_store.tagged_start_v1])""",
    "claim": "claim_v2(ARRAY[('n', 'pending100001', NULL, TOKEN, 'mine', 'me', 1000)::event_store.claim_call_v2])",
    "claims": "claims_v2('n', 'pending', '{w@0}', 1, 'mine', 'me', 1000)",
    "hand over": """hand_over_v1(('n', '{pending100001}', '{"(pending,{w@0},1,mine,me,1000,5,)"}', 9, 9, 999))""",
    "exchange": """exchange_v2('n', 'pending', '{w@0}', '{w@0}', '{1}', '{1000}', 2, 'mine', 'me', 1000, 99, 999,
        ARRAY[(OWNED, '1', '1', NULL, 'd', NULL)::event_store.job_end_v1]) WHERE claimed IS NOT NULL""",
    "append": APPEND.replace("STATUS", "NULL"),
    "complete": APPEND.replace("STATUS", "'completed'"),
    "append with a meta": """append_with_metas_v1(ARRAY[('n', 'running1', (OWNED, 'b', 'd', NULL, NULL, NULL, true,
        NULL, NULL, '{"(STEP,1,,t,)"}', 1, 1000, NULL, NULL, NULL), '1', NULL, NULL)::event_store.meta_call_v1])""",
    "consume": "consume_v3(ARRAY[(OWNED, 'b', 'd', NULL, 'first', 'w', 1000, NULL, NULL, NULL, NULL)"
    "::event_store.consume_call_v3])",
    "end quietly": APPEND.replace("STATUS", "'completed'").replace("append_v5", "end_quietly_v1"),
    "take outcomes": """take_outcomes_v1(
        ARRAY[(OWNED, 'b', 'd', NULL, '{child}', '{w}', 1000, NULL)::event_store.outcomes_call_v1])""",
    "early inputs": """append_early_inputs_v1(ARRAY[('n', 'running1', (OWNED, 'b', 'd', 2, NULL, NULL, true, NULL, NULL,
        ARRAY[('MESSAGE_CONSUMED', '{"message_id":"first","name":"m","key":null,"payload":1,"wait":"w","at":1}',
               NULL, true, NULL),
              ('CHILD_OUTCOME', '{"key":"child","child":{"namespace":"n","execution_id":"running1","incarnation":"1"},'
               '"status":"completed","outcome":1,"wait":"w","at":1}', NULL, true, NULL)]::event_store.new_event_v4[],
        1, 1000, NULL, NULL, NULL), '{"(1,first,,w,1)","(2,,child,w,1)"}')::event_store.early_inputs_call_v1])""",
    "start local child": """start_local_children_v1(ARRAY[('n', 'running1', (OWNED,
        '{"(new,999999999,new,w,0,,,,cancel,run,d,b,d,s,p,p,,,)"}', 1000, 1000, NULL, '{}', 0
    ), '{}', 'mine', 'me', 1000, 99)::event_store.local_children_v1]) WHERE claims IS NOT NULL""",
    "renew": "renew_v2(ARRAY[(OWNED, 1000)::event_store.renew_call_v2])",
    "release": "release_v2(ARRAY[(OWNED, NULL, NULL)::event_store.release_call_v2])",
    "park": """park_v3(ARRAY[(OWNED, ARRAY['{"id":"nap","timer":{"wake_at":0,"delay_ms":null}}'], '{NULL}', '{timer}',
        '{child}', '{w}', '{other}', '{NULL}', NULL, 'b', 'd', 1000, NULL, '{}', 0, false, 9
    )::event_store.park_call_v3])""",
    "park with a message": """park_alone_v1(ARRAY[(OWNED, ARRAY['{"id":"w","message":{"name":"m"}}'], '{NULL}',
        '{message}', '{}', '{w}', '{m}', '{NULL}', NULL, 'b', 'd', 1000, NULL, '{}', 0, false, 9
    )::event_store.park_call_v3])""",
    "resume": """resume_v2('{"(n,parked200001,,2,nap,{},,,b,d,)"}')""",
    "resume by a child": """resume_v2('{"(n,parked200001,,2,kid,{child},,,b,d,)"}')""",
    "acquire": """acquire_if_parked_v2(
        ARRAY[('n', 'parked200001', NULL, 2, TOKEN, 'mine', 'me', 1000)::event_store.acquire_call_v2])""",
    "send": """send_v4('{"(n,running1,,second,m,,1,,,,,,1000,,,,,)"}')""",
    "send after a wait": """send_v4('{"(n,running1,,second,m,,1,,,,,,1000,,t,,,)"}')""",
    "write if same": f"""write_if_same_v1('n', {READS},
        sha256(convert_to(array_to_string(event_store.read_rows_v1('n', {READS}), ''), 'UTF8')), 0, 1e18::bigint,
        {WRITES}, '[]', NULL) AS written WHERE written""",
    "read head": "heads_named_v1('{n}', '{running1}')",
    "read inbox": "heads_named_v1('{n}', '{running1}') AS h WHERE event_store.short_inbox_v1(h) IS NOT NULL",
    "read last event": "heads_named_v1('{n}', '{running1}') AS h, event_store.last_event_v1(h)",
    "read meta": "heads_named_v1('{n}', '{running1}') AS h WHERE event_store.meta_of_v1(h) IS NOT NULL",
    "read log": "logs_v1('{1}', ARRAY[TOKEN])",
    "read tail": "tails_v1('{1}', ARRAY[TOKEN], 64, 1000)",
    "read park": """heads_named_v1('{n}', '{running1}') AS h WHERE event_store.awaited_edges_v1(
        jsonb_populate_record(h, '{"waits": [{"child": {"key": "child"}}]}')) IS NOT NULL""",
    "read end": """heads_named_v1('{n}', '{running1}') AS h,
        event_store.terminal_event_v1(jsonb_populate_record(h, '{"ended_at": 1}'))""",
}


@pytest.fixture
async def connection(postgres: Postgres) -> AsyncIterator[asyncpg.Connection]:
    """Connect to an empty database in which nothing makes the connection plan its statements again."""
    async with migrated_database(postgres) as database:
        connection = await asyncpg.connect(database.owner, server_settings={"jit": "off"})  # as the services have it
        for table in TABLES:
            await connection.execute(f"ALTER TABLE event_store.{table} SET (autovacuum_enabled = false)")
        yield connection
        await connection.close()


async def add(connection: asyncpg.Connection, first: int, last: int) -> None:
    """Insert so many running, free and parked executions, each with a message, an ended child and a grant."""
    for offset, status in enumerate(("running", "pending", "parked")):
        await connection.execute(HEADS, status, offset * 100_000 + first, offset * 100_000 + last)
    await connection.execute(BESIDE)


async def count_each(connection: asyncpg.Connection) -> dict[str, int]:
    """Return the pages that each call touches. Every call must find its execution."""
    pages = {}
    for name, call in CALLS.items():
        statement = f"SELECT * FROM event_store.{call.replace('OWNED', OWNED).replace('TOKEN', TOKEN)}"
        undone = connection.transaction()
        await undone.start()
        assert await connection.fetch(statement), name
        await undone.rollback()
        pages[name] = await count_pages(connection, statement)
    return pages


async def grown(connection: asyncpg.Connection) -> set[str]:
    """Plan all calls in almost empty tables, fill the tables, and return the calls that now touch more pages."""
    await add(connection, 1, 1)
    before = await count_each(connection)
    await add(connection, 2, 5_000)
    after = await count_each(connection)
    return {name for name in CALLS if after[name] > ROOM * before[name]}


async def test_plans_made_for_empty_tables_stay_good(connection: asyncpg.Connection) -> None:
    """H56: a frequent call finds its rows by the one index that fits, whatever the tables held when it was planned."""
    assert await grown(connection) == set()


async def test_plans_made_for_empty_tables_can_take_a_general_index(connection: asyncpg.Connection) -> None:
    """Negative control: without its condition, an index for lists ruins the calls that name an execution."""
    await connection.execute("CREATE INDEX heads_listed ON event_store.heads (namespace, head)")

    assert {"append", "claim"} <= await grown(connection)
