"""Races that are forced: one session holds a lock, the other is seen to wait, then the first commits.

Wrong forms stand beside the right ones: they show that the tests would notice a fault.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from typing import Any

import asyncpg
import pytest

from loom.errors import LeaseHeld, Stale
from loom.ids import Credential, ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.parks import Timer, TimerWait
from loom.kernel.store.digests import grant_hash
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.migrations import APPLICATION
from tests.fixtures.event_stores import EventStoreDatabase, migrated_database, until_blocked
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import Postgres

NAME: dict[str, Any] = {"namespace": Namespace("n"), "execution_id": ExecutionId("e")}
SCRATCH = """
CREATE SCHEMA IF NOT EXISTS scratch;
DROP TABLE IF EXISTS scratch.fences, scratch.log, scratch.leases;
CREATE TABLE scratch.fences (id integer PRIMARY KEY, fence integer NOT NULL);
CREATE TABLE scratch.log (id integer NOT NULL, seq integer NOT NULL, kind text NOT NULL, PRIMARY KEY (id, seq));
CREATE TABLE scratch.leases (id integer PRIMARY KEY, lease_until timestamptz);
INSERT INTO scratch.fences VALUES (1, 1), (2, 1);
INSERT INTO scratch.log VALUES (1, 1, 'SUSPENDED');
INSERT INTO scratch.leases VALUES (1, NULL);
"""
SHARE_APPEND = """
WITH f AS MATERIALIZED (SELECT fence FROM scratch.fences WHERE id = 1 FOR SHARE)
INSERT INTO scratch.log SELECT 1, 2, 'RESUMED' WHERE (SELECT fence FROM f) <= 1 RETURNING seq
"""
ACQUIRE_AT_ONCE = """
UPDATE scratch.fences SET fence = 2
 WHERE id = 1 AND fence = 1 AND NOT EXISTS (SELECT 1 FROM scratch.log WHERE id = 1 AND seq > 1) RETURNING fence
"""


@pytest.fixture(scope="module")
def module_database(postgres: Postgres) -> Iterator[EventStoreDatabase]:
    """Create a migrated database for this module."""
    with asyncio.Runner() as runner:
        opened = migrated_database(postgres)
        yield runner.run(opened.__aenter__())
        runner.run(opened.__aexit__(None, None, None))


@pytest.fixture
async def database(module_database: EventStoreDatabase) -> EventStoreDatabase:
    """Empty the module's database and add scratch tables for the wrong forms."""
    await module_database.empty()
    connection = await asyncpg.connect(module_database.owner)
    await connection.execute(SCRATCH)
    await connection.close()
    return module_database


@pytest.fixture
async def store(database: EventStoreDatabase) -> AsyncIterator[PostgresEventStore]:
    """Open a store with the application's role."""
    store = await PostgresEventStore.open(database.application, size=3)
    yield store
    await store.close()


@asynccontextmanager
async def two_sessions(url: str) -> AsyncIterator[tuple[asyncpg.Connection, asyncpg.Connection]]:
    """Open two connections and close them at the end. The block itself commits the first one's transaction."""
    first, second = [await asyncpg.connect(url) for _ in range(2)]
    try:
        yield first, second
    finally:
        await first.close()
        await second.close()


async def run_behind(database: EventStoreDatabase, first: asyncpg.Connection, held: str, waiting: Any) -> Any:
    """Start `waiting` behind the locks of `held`, commit `held`, and return the result of `waiting`."""
    await first.execute("BEGIN")
    assert await first.fetchval(held) is not None
    answer = asyncio.ensure_future(waiting)
    await until_blocked(database)
    await first.execute("COMMIT")
    return await answer


async def start_pending(store: PostgresEventStore) -> c.Started:
    """Start an execution that stays pending."""
    return await store.ask(c.Start(**NAME, batch_id="s", workflow="w", queue="q"))


def claim(start: c.Started, n: int) -> c.Claim:
    """Return a claim of the execution."""
    return c.Claim(
        **NAME,
        incarnation=start.execution.incarnation,
        token=start.token,
        grant_secret=GrantSecret(f"{n:032}"),
        owner=f"o{n}",
        ttl_ms=60_000,
    )


async def park_on_due_timer(store: PostgresEventStore) -> tuple[Credential, c.Parked]:
    """Park an execution on a timer that is due."""
    credential = (await store.ask(claim(await start_pending(store), 1))).credential
    waits = (TimerWait(id="t", timer=Timer(delay_ms=0)),)
    return credential, await store.ask(c.Park(**NAME, credential=credential, batch_id="p", waits=waits))


async def test_checking_the_log_inside_the_guard_lets_both_writers_win(database: EventStoreDatabase) -> None:
    """H24, the wrong form: the row is checked again after the wait, but the subquery keeps its old snapshot."""
    async with two_sessions(database.owner) as (first, second):
        acquired = await run_behind(database, first, SHARE_APPEND, second.fetchval(ACQUIRE_AT_ONCE))

    assert acquired == 2  # and the answer is in the log, too


async def test_second_statement_sees_commit_made_during_lock_wait(database: EventStoreDatabase) -> None:
    """H24, the right form: a new statement has a new snapshot."""

    async def acquire(connection: asyncpg.Connection) -> Any:
        async with connection.transaction():
            await connection.execute("SELECT 1 FROM scratch.fences WHERE id = 1 FOR UPDATE")
            return await connection.fetchval(ACQUIRE_AT_ONCE)

    async with two_sessions(database.owner) as (first, second):
        assert await run_behind(database, first, SHARE_APPEND, acquire(second)) is None


async def test_repeatable_read_lets_both_writers_win(database: EventStoreDatabase) -> None:
    """H25: there is no serialization error, since the fence's row was only locked."""

    async def acquire(connection: asyncpg.Connection) -> Any:
        async with connection.transaction(isolation="repeatable_read"):
            await connection.execute("SELECT 1 FROM scratch.fences WHERE id = 1 FOR UPDATE")
            return await connection.fetchval(ACQUIRE_AT_ONCE)

    async with two_sessions(database.owner) as (first, second):
        assert await run_behind(database, first, SHARE_APPEND, acquire(second)) == 2


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("lock", "acquired"), [("FOR UPDATE", None), ("FOR NO KEY UPDATE", 2)])
async def test_key_share_lock_conflicts_only_with_for_update(
    database: EventStoreDatabase, lock: str, acquired: int | None
) -> None:
    """H26: a plain UPDATE takes a lock that does not conflict with FOR KEY SHARE, so every bump must use FOR UPDATE."""
    append = SHARE_APPEND.replace("FOR SHARE", "FOR KEY SHARE")

    async def acquire(connection: asyncpg.Connection) -> Any:
        async with connection.transaction():
            await connection.execute(f"SELECT 1 FROM scratch.fences WHERE id = 1 {lock}")
            return await connection.fetchval(ACQUIRE_AT_ONCE)

    async with two_sessions(database.owner) as (first, second):
        if acquired is None:
            assert await run_behind(database, first, append, acquire(second)) is None
        else:
            await first.execute("BEGIN")
            await first.fetchval(append)
            assert await acquire(second) == acquired  # it did not even wait
            await first.execute("COMMIT")


async def test_a_lease_counted_from_now_is_already_expired_after_a_lock_wait(database: EventStoreDatabase) -> None:
    """H30: now() is the start of the transaction, before its wait. clock_timestamp() is when it got the row."""
    lease = "UPDATE scratch.leases SET lease_until = {}() + interval '1 millisecond'"
    held = "UPDATE scratch.leases SET lease_until = NULL RETURNING id"

    for clock, expired in (("now", True), ("clock_timestamp", False)):
        async with two_sessions(database.owner) as (first, second):
            await first.execute("BEGIN")
            await first.fetchval(held)
            waiting = asyncio.ensure_future(second.execute(lease.format(clock)))
            await until_blocked(database)
            let_go = await first.fetchval("SELECT clock_timestamp()")
            await first.execute("COMMIT")
            await waiting

            assert await taken_before(first, let_go) is expired


async def taken_before(connection: asyncpg.Connection, instant: Any) -> Any:
    """Was the lease counted from before `instant`?"""
    born = "SELECT lease_until - interval '1 millisecond' < $1 FROM scratch.leases"
    return await connection.fetchval(born, instant)


async def test_deleting_in_one_statement_leaves_a_concurrent_event(database: EventStoreDatabase) -> None:
    """H24, the wrong form: the statement misses the event that was appended during its lock wait."""
    delete = """
        WITH gone AS (UPDATE scratch.fences SET fence = 9 WHERE id = 1 RETURNING id)
        DELETE FROM scratch.log USING gone WHERE log.id = gone.id
    """
    held = "UPDATE scratch.fences SET fence = 1 WHERE id = 1 RETURNING id"

    async with two_sessions(database.owner) as (first, second):
        await first.execute("BEGIN")
        await first.fetchval(held)
        await first.execute("INSERT INTO scratch.log VALUES (1, 2, 'LATE')")
        waiting = asyncio.ensure_future(second.execute(delete))
        await until_blocked(database)
        await first.execute("COMMIT")
        await waiting

        assert await second.fetchval("SELECT count(*) FROM scratch.log") == 1


async def test_delete_removes_an_event_appended_during_its_lock_wait(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """H24: the head is locked first, and its rows are removed in a later statement."""
    credential = (await store.ask(claim(await start_pending(store), 1))).credential
    end = (NewEvent(kind="EXECUTION_COMPLETED"),)
    await store.ask(c.Append(**NAME, credential=credential, batch_id="e", events=end))
    note = """
        WITH h AS (UPDATE event_store.heads SET last_seq = last_seq + 1 RETURNING head, last_seq, token)
        INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at)
        SELECT head, last_seq, 'ANNOTATED', 'null', token, true, 0 FROM h RETURNING seq
    """

    async with two_sessions(database.owner) as (first, second):
        delete = store.ask(c.Delete(**NAME, incarnation=credential.incarnation))
        await run_behind(database, first, note, delete)

        assert await second.fetchval("SELECT count(*) FROM event_store.events") == 0


async def test_only_one_of_two_racing_claims_succeeds(database: EventStoreDatabase, store: PostgresEventStore) -> None:
    """H24, I24: the second one waits, is checked against the row that the first one left, and is refused."""
    start = await start_pending(store)
    held = f"""
        SELECT (claimed).token FROM event_store.claim_v2(
            ARRAY[('n', 'e', {start.execution.incarnation}, 0, 'hash', 'rival', 60000)::event_store.claim_call_v2]
        )
    """

    async with two_sessions(database.owner) as (first, _):
        with pytest.raises(LeaseHeld):
            await run_behind(database, first, held, store.ask(claim(start, 1)))


async def test_a_poll_retried_at_once_gets_the_same_claims(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """I20: the retry waits for the first poll, even through another replica, and claims nothing else."""
    await start_pending(store)
    await store.ask(
        c.Start(namespace=NAME["namespace"], execution_id=ExecutionId("f"), batch_id="s", workflow="w", queue="q")
    )
    grant_secret = GrantSecret("n" * 32)
    twin = f"""
        SELECT token FROM event_store.claims_v2(
            p_namespace => 'n', p_queue => 'q', p_workflows => ARRAY['w@0'], p_max => 1,
            p_grant_hash => '{grant_hash(grant_secret)}', p_owner => 'me', p_ttl_ms => 60000
        )
    """
    poll = c.ClaimRunnable(
        namespace=NAME["namespace"],
        queue="q",
        workflows=("w@0",),
        max=1,
        grant_secret=grant_secret,
        owner="me",
        ttl_ms=60_000,
    )

    async with two_sessions(database.owner) as (first, second):
        claims = await run_behind(database, first, twin, store.ask(poll))
        owned = await second.fetch("SELECT execution_id FROM event_store.heads WHERE owner IS NOT NULL")

    assert [item.credential.execution_id for item in claims.items] == [row["execution_id"] for row in owned] == ["e"]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("first_wins", [True, False])
async def test_late_append_and_acquire_do_not_both_succeed(
    database: EventStoreDatabase, store: PostgresEventStore, first_wins: bool
) -> None:
    """H24: both change the head, so the one that waits sees what the other left, in either order."""
    credential, park = await park_on_due_timer(store)
    acquire = f"""
        SELECT item FROM event_store.acquire_if_parked_v2(ARRAY[(
            'n', 'e', {credential.incarnation}, {park.park_seq}, {credential.token}, 'hash', 'rival', 60000
        )::event_store.acquire_call_v2])
    """
    late = store.ask(c.Append(**NAME, credential=credential, batch_id="l", events=(NewEvent(kind="STEP_COMPLETED"),)))

    async with two_sessions(database.owner) as (first, second):
        if first_wins:
            with pytest.raises(Stale):
                await run_behind(database, first, acquire, late)
        else:
            assert (await late).last_seq == 3
            assert await second.fetchval(acquire) is not None  # a late event never blocks an acquirer
        fences = await second.fetch("SELECT fence FROM event_store.events ORDER BY seq")

    assert {row["fence"] for row in fences} <= {0, int(credential.token)}


async def test_locks_in_different_order_deadlock(database: EventStoreDatabase) -> None:
    """H27, the wrong form: negative control for the lock order of batches."""
    lock = "SELECT 1 FROM scratch.fences WHERE id = $1 FOR UPDATE"

    async with two_sessions(database.owner) as (first, second):
        await first.execute("BEGIN")
        await second.execute("BEGIN")
        await first.execute(lock, 1)
        await second.execute(lock, 2)
        both = await asyncio.gather(first.execute(lock, 2), second.execute(lock, 1), return_exceptions=True)

    assert sum(isinstance(each, asyncpg.DeadlockDetectedError) for each in both) == 1


async def test_batches_in_opposite_order_do_not_deadlock(store: PostgresEventStore) -> None:
    """H27: heads are locked by one statement in one order, whatever order a batch names them in."""
    credentials = []
    for name in ("a", "b"):
        at: dict[str, Any] = {"namespace": Namespace("n"), "execution_id": ExecutionId(name)}
        start = await store.ask(c.Start(**at, batch_id="s", workflow="w", queue="q"))
        call = c.Claim(
            **at,
            incarnation=start.execution.incarnation,
            token=start.token,
            grant_secret=GrantSecret("n" * 32),
            owner="o",
            ttl_ms=60_000,
        )
        credentials.append((await store.ask(call)).credential)
    items = [
        c.AppendItem(
            execution_id=credential.execution_id, credential=credential, events=(NewEvent(kind="AuditAppended"),)
        )
        for credential in credentials
    ]
    batches = [
        c.AppendBatch(
            namespace=Namespace("n"), batch_id=f"b{n}", items=tuple(items if n % 2 else list(reversed(items)))
        )
        for n in range(30)
    ]

    answers = await asyncio.gather(*map(store.ask, batches))

    assert sorted(answer.items[0].last_seq for answer in answers) == list(range(2, 32))


async def test_a_statement_cache_fails_behind_a_transaction_pooler(
    postgres: Postgres, database: EventStoreDatabase
) -> None:
    """H29: LOOM_DB_POOLER=transaction switches the cache off, and then nothing fails."""

    async def count_failures(url: str, cache: int) -> int:
        clients = [await asyncpg.connect(url, statement_cache_size=cache) for _ in range(6)]
        try:
            failures = 0
            for turn in range(40):
                answers = await asyncio.gather(
                    *(client.fetchval(f"SELECT $1::integer + {turn % 5}", turn) for client in clients),
                    return_exceptions=True,
                )
                failures += sum(isinstance(answer, asyncpg.PostgresError) for answer in answers)
            return failures
        finally:
            for client in clients:
                await client.close()

    with running_pgbouncer(postgres, APPLICATION, size=2) as pooler:
        url = f"{pooler}/{database.name}"

        assert await count_failures(url, 0) == 0
        for _ in range(20):  # two clients have to meet on one connection
            if failures := await count_failures(url, 100):
                break
        assert failures > 0


async def test_only_one_poll_waits_for_a_locked_execution(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """I27: if each poll did, a stuck transaction would use up the connections, and delay all other calls."""

    def poll(n: int) -> c.ClaimRunnable:
        return c.ClaimRunnable(
            namespace=NAME["namespace"],
            queue="q",
            workflows=("w@0",),
            max=1,
            grant_secret=GrantSecret(f"{n:032}"),
            owner=f"o{n}",
            ttl_ms=60_000,
        )

    await start_pending(store)
    async with two_sessions(database.owner) as (holder, _):
        await holder.execute("BEGIN")
        await holder.execute("SELECT 1 FROM event_store.heads FOR UPDATE")
        first = asyncio.ensure_future(store.ask(poll(1)))
        await until_blocked(database)

        assert (await store.ask(poll(2))).items == ()

        assert not first.done()
        await holder.execute("COMMIT")
        assert len((await first).items) == 1
