"""The number of pages that lists and counts read in Postgres: it doesn't depend on how many executions there are."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from itertools import product
from typing import Any

import asyncpg
import pytest

from loom.ids import Namespace
from loom.kernel import calls as c
from loom_event_store.postgres.statements import STATEMENTS
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.pages import count_pages
from tests.fixtures.postgres import Postgres

ROOM = 2  # allowed growth in pages for the same list, since the indexes of large tables are deeper
READS_OTHERS = re.compile("Rows Removed by Filter: [1-9]")
HEADS = """
INSERT INTO event_store.heads (
    namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail, workflow,
    code_version, root, claims_without_progress, log_bytes, created_at, status_at
) SELECT 'n', md5(number::text), number, number, 1, false, 0, $1, 1, false, $2, '0', number, 0, 0, 0, 0
    FROM generate_series($3::bigint, $4::bigint) AS number
"""
METAS = """
INSERT INTO event_store.metas (head, version, fence, meta, tags)
SELECT head, 1, 0, '{}', CASE WHEN incarnation <= 110 THEN '{rare}'::text[] ELSE '{w}' END
  FROM event_store.heads WHERE incarnation BETWEEN $1 AND $2
"""
NOTES_AND_MESSAGES = """
WITH notes AS (
    INSERT INTO event_store.blobs SELECT head, 'loom/failing', 0, '', '' FROM event_store.heads WHERE incarnation >= $1
    RETURNING head
)
INSERT INTO event_store.inbox (head, message_id, inbox_seq, name, payload, sent_at, resumed, next_start)
SELECT head, 'm', 1, 'mail', 'null', 0, false, '{}' FROM notes
"""
UNWINDING_IN_DOUBT = """
UPDATE event_store.heads SET debts = '{}', debt_list = 'doubts', status = 'parked',
       waits = '[{"id": "~cancelled children"}]' WHERE debts IS NULL
"""
FILTERS: dict[str, dict[str, Any]] = {
    "none": {},
    "a rare status": {"statuses": ["failed"]},
    "a status that none has": {"statuses": ["cancelled"]},
    "a rare workflow": {"workflow": "rare"},
    "a workflow that none has": {"workflow": "unknown"},
    "a status that no execution of the workflow has": {"workflow": "w", "statuses": ["failed"]},
}


@pytest.fixture
async def connection(postgres: Postgres) -> AsyncIterator[asyncpg.Connection]:
    """Connect to a database with ten failed executions of a rare workflow, older than all others."""
    async with migrated_database(postgres) as database:
        connection = await asyncpg.connect(database.owner, server_settings={"plan_cache_mode": "force_custom_plan"})
        await connection.execute(HEADS, "failed", "rare", 1, 10)
        yield connection
        await connection.close()


async def count_each(connection: asyncpg.Connection, first: int, last: int) -> dict[str, int]:
    """Add completed executions with these numbers. Return the pages that each list reads, and those of counts."""
    await connection.execute(HEADS, "completed", "w", first, last)
    await connection.execute(METAS, first, last)
    await connection.execute("VACUUM ANALYZE event_store.heads, event_store.metas")
    lists, tagged, counts = (STATEMENTS[name] for name in ("executions", "executions_by_meta", "counts"))
    unset = dict.fromkeys((*lists.names, *tagged.names)) | {"namespace": "n", "before": 2**62, "limit": 10}
    pages = {
        name: await count_pages(connection, lists.text, *lists.bind({**unset, **filters}))
        for name, filters in FILTERS.items()
    }
    pages["a rare tag"] = await count_pages(connection, tagged.text, *tagged.bind({**unset, "tags": ["rare"]}))
    for name, filters in {
        "a tag that none has": {"tags": ["unknown"]},
        "a common tag": {"tags": ["w"], "recent": 400},
    }.items():
        pages[name] = await count_pages(connection, tagged.text, *tagged.bind({**unset, **filters}))
    pages["counts"] = await count_pages(connection, counts.text, *counts.bind({"namespace": "n", "limit": 100}))
    for index, key in {"parent": 7, "group": "nobody", "queue": "idle", "blocked": None, "rerun_of": "nobody"}.items():
        listed = STATEMENTS[f"listed_by_{index}"]
        filters = {**unset, index: key, "statuses": ["completed", "parked"]}
        pages[index] = await count_pages(connection, listed.text, *listed.bind(filters))
    return pages


async def test_cost_of_lists_and_counts_does_not_grow_with_the_store(connection: asyncpg.Connection) -> None:
    """You find the failed executions of a large store as fast as in a small one, and see how many there are."""
    few = await count_each(connection, 101, 600)
    many = await count_each(connection, 601, 30_000)

    assert {name for name in many if many[name] > ROOM * few[name]} == set()


async def test_cost_of_the_latest_ends_does_not_grow_with_the_history(connection: asyncpg.Connection) -> None:
    """The oldest executions have failed just now, and all others have ended long ago."""
    costs, listed = [], STATEMENTS["listed_by_end"]
    page = {"namespace": "n", "workflow": None, "ended_since": 10**6, "before": 2**62, "limit": 250}
    bound = listed.bind(page | {"statuses": ["completed", "failed", "parked"]})
    await connection.execute("UPDATE event_store.heads SET ended_at = 1000000")
    for first, last in ((101, 2_000), (2_001, 30_000)):
        await connection.execute(HEADS, "completed", "w", first, last)
        await connection.execute("UPDATE event_store.heads SET ended_at = incarnation WHERE ended_at IS NULL")
        await connection.execute("VACUUM ANALYZE event_store.heads")
        costs.append(await count_pages(connection, listed.text, *bound))

    assert costs[1] <= ROOM * costs[0]
    assert [row["incarnation"] for row in await connection.fetch(listed.text, *bound)] == list(range(10, 0, -1))


async def test_many_doubts_make_no_list_of_debts_dearer(connection: asyncpg.Connection) -> None:
    """I76: an outage may leave a doubt in every execution."""
    costs, page = [], {"first": "n", "last": "n", "after": 0, "limit": 10}
    for first, last in ((101, 600), (601, 10_000)):
        await connection.execute(HEADS, "completed", "w", first, last)
        await connection.execute("UPDATE event_store.heads SET debts = '{}', debt_list = 'doubts' WHERE debts IS NULL")
        await connection.execute("VACUUM ANALYZE event_store.heads")
        reads = [(STATEMENTS["heads_in_debt"], page | {"debt_list": name}) for name in ("owed", "doubts")]
        reads.append((STATEMENTS["unwinding_heads"], page))
        costs.append(sum([await count_pages(connection, read.text, *read.bind(given)) for read, given in reads]))

    assert costs[1] <= ROOM * costs[0]


async def test_skipping_a_large_kind_of_debt_costs_the_same_as_a_small_one(connection: asyncpg.Connection) -> None:
    """I76: the rare workflow comes after the crowd, and no head has a digest, as if an older Loom had written them."""
    costs, page = [], {"first": "", "last": "z", "debt_list": "doubts", "kinds_max": 101, "alike_max": 10}
    reads = [STATEMENTS[name] for name in ("debtors_by_kind", "unwinding_by_workflow")]
    for first, last in ((101, 2_000), (2_001, 20_000)):
        await connection.execute(HEADS, "parked", "crowd", first, last)
        await connection.execute(UNWINDING_IN_DOUBT)
        await connection.execute("VACUUM ANALYZE event_store.heads")
        costs.append([await count_pages(connection, read.text, *read.bind(page)) for read in reads])

    assert all(many <= ROOM * few for few, many in zip(*costs, strict=True)), costs
    for read in reads:
        found = await connection.fetch(read.text, *read.bind(page))
        assert [row["workflow"] for row in found] == ["crowd"] * 10 + ["rare"] * 10


async def test_failing_steps_and_waiting_messages_cost_the_same_among_100_000(connection: asyncpg.Connection) -> None:
    """In an outage, every execution may have both. Those of another namespace are the dearest to skip."""
    costs = []
    for first, last in ((101, 5_000), (5_001, 100_000)):
        await connection.execute(HEADS, "parked", "w", first, last)
        await connection.execute(NOTES_AND_MESSAGES, first)
        await connection.execute("VACUUM ANALYZE event_store.heads, event_store.blobs, event_store.inbox")
        pages = [
            {"first": name, "last": name, "searched": 100, "limit": 10, "overdue_at": 0} for name in ("n", "other")
        ]
        reads = product(
            [STATEMENTS[name] for name in ("failing_notices", "ended_before_messages", "unsearched")], pages
        )
        costs.append([await count_pages(connection, read.text, *read.bind(page)) for read, page in reads])

    assert all(many <= ROOM * few for few, many in zip(*costs, strict=True)), costs


async def test_needs_say_that_another_namespace_has_used_up_a_search(
    postgres: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The search for notes and messages covers all namespaces."""
    monkeypatch.setattr("loom_event_store.storage.failures.HEADS_SEARCHED", 3)
    async with migrated_database(postgres) as database:
        connection, said = await asyncpg.connect(database.owner), []
        store = await PostgresEventStore.open(database.application)
        for first, last in ((1, 3), (4, 4)):
            await connection.execute(HEADS, "parked", "w", first, last)
            await connection.execute(NOTES_AND_MESSAGES, first)
            needs = await store.ask(c.ListNamespaceNeeds(namespace=Namespace("other")))
            said.append(re.findall("further groups of ([a-z ]+):", needs.others))
        await connection.close()
        await store.close()

    assert said == [[], ["failing steps", "waiting messages"]]


@pytest.mark.exhaustive
async def test_cost_grows_without_the_indexes(connection: asyncpg.Connection) -> None:
    """Negative control: the number of pages shows the difference."""
    await connection.execute("DROP INDEX event_store.heads_by_status, event_store.heads_by_workflow")

    few = await count_each(connection, 101, 600)
    many = await count_each(connection, 601, 30_000)

    assert many["a rare status"] > 10 * few["a rare status"]
    assert many["counts"] > 10 * few["counts"]


async def test_list_by_prefix_skips_the_rows_of_other_executions(connection: asyncpg.Connection) -> None:
    """The index has the ids. The negative control is an index without them."""
    await connection.execute(HEADS, "completed", "w", 101, 30_000)
    await connection.execute("ANALYZE event_store.heads")
    lists = STATEMENTS["executions"]
    page = dict.fromkeys(lists.names) | {"namespace": "n", "before": 2**62, "limit": 10, "id_prefix": "ab"}
    explain = (f"EXPLAIN (ANALYZE, FORMAT YAML) {lists.text}", *lists.bind(page | {"after": 25_000}))

    assert not READS_OTHERS.search(await connection.fetchval(*explain))

    await connection.execute("DROP INDEX event_store.heads_by_status")
    await connection.execute("CREATE INDEX ON event_store.heads (namespace, status, (-head)) WHERE head > 0")
    assert READS_OTHERS.search(await connection.fetchval(*explain))


async def test_pages_of_a_prefix_leave_nothing_out(postgres: Postgres, monkeypatch: pytest.MonkeyPatch) -> None:
    """Every 16th id has the prefix, so the newest executions fill some pages and not others."""
    monkeypatch.setattr("loom_event_store.postgres.view.RECENT_PAGES", 16)
    async with migrated_database(postgres) as database:
        connection = await asyncpg.connect(database.owner)
        await connection.execute(HEADS, "completed", "w", 1, 1_000)
        ids = await connection.fetchval("SELECT array_agg(execution_id ORDER BY head DESC) FROM event_store.heads")
        await connection.close()
        store = await PostgresEventStore.open(database.application)
        call = c.ListExecutions(namespace=Namespace("n"), id_prefix="a", limit=3)

        pages = [await store.ask(call)]
        while pages[-1].cursor:
            pages.append(await store.ask(replace(call, cursor=pages[-1].cursor)))
        await store.close()

    assert [head.execution_id for page in pages for head in page.items] == [id for id in ids if id.startswith("a")]
