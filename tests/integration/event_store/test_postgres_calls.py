"""Calls on Postgres while locks are held, connections break and callers hang up."""

from __future__ import annotations

import asyncio
import json
import traceback
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from random import Random
from typing import Any
from unittest.mock import AsyncMock, Mock, patch

import asyncpg
import pytest

from loom import metrics
from loom.errors import Busy, NotParked, OrderViolation, ResumeContended, StoreUnavailable
from loom.ids import Credential, ExecutionId, GrantSecret, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.hints import ChildDone
from loom.kernel.model.parks import Group, GroupWait, Message, MessageWait, Timer, TimerWait
from loom_event_store.postgres import frequent
from loom_event_store.postgres import store as module
from loom_event_store.postgres.calls import _BUILDERS
from loom_event_store.postgres.claims import read_logs
from loom_event_store.postgres.statements import STATEMENTS, Statements
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.storage.best_effort import PollKey
from loom_servicekit.database.postgres import Connection, Database, open_pool
from loom_servicekit.database.tables import CannotWrite, OutcomeUnknown
from tests.fixtures.event_stores import EventStoreDatabase, migrated_database
from tests.fixtures.postgres import Postgres

NAME: dict[str, Any] = {"namespace": Namespace("n"), "execution_id": ExecutionId("e")}
START = c.Start(**NAME, batch_id="start", workflow="w", code_version="0", queue="q")
HEAD = c.ReadHead(**NAME)
CHILDREN = 2_000
COPY_EDGE = """
INSERT INTO event_store.edges OVERRIDING USER VALUE
SELECT copy.* FROM unnest($1::text[]) WITH ORDINALITY AS new (key, number), event_store.edges AS one,
       jsonb_populate_record(one, jsonb_build_object('child_key', new.key, 'child_incarnation', new.number)) AS copy
"""
HOLD_MESSAGE = """
INSERT INTO event_store.inbox (head, message_id, inbox_seq, name, payload, sent_at, resumed)
SELECT head, 'm', 1, 'mail', '1', 0, false FROM event_store.heads
"""
WAITING = "SELECT count(*) FROM pg_stat_activity WHERE cardinality(pg_blocking_pids(pid)) > 0"


@pytest.fixture(scope="module")
def module_database(postgres: Postgres) -> Any:
    """Create a migrated database for this module."""
    with asyncio.Runner() as runner:
        opened = migrated_database(postgres)
        yield runner.run(opened.__aenter__())
        runner.run(opened.__aexit__(None, None, None))


@pytest.fixture
async def database(module_database: EventStoreDatabase) -> EventStoreDatabase:
    """Empty the module's database."""
    await module_database.empty()
    return module_database


@pytest.fixture
async def store(database: EventStoreDatabase) -> AsyncIterator[PostgresEventStore]:
    """Open a store with few connections."""
    store = await PostgresEventStore.open(database.application, size=3)
    yield store
    await store.close()


@pytest.fixture
async def patient_store(database: EventStoreDatabase) -> AsyncIterator[PostgresEventStore]:
    """Open a store that waits for a lock as long as a test holds it, even on a slow machine."""
    store = await PostgresEventStore.open(f"{database.application}?lock_timeout=60s", size=3)
    yield store
    await store.close()


@pytest.fixture
async def pool(database: EventStoreDatabase) -> AsyncIterator[Database]:
    """Open a pool whose calls may take half a second."""
    pool = await open_pool(database.application, size=2, call_s=0.5)
    yield pool
    await pool.close()


QUOTING = "DO $$ BEGIN RAISE 'odd' USING DETAIL = 'Failing row contains (secret).'; END $$"


async def test_database_errors_do_not_contain_row_data(pool: Database) -> None:
    """Logs print the whole exception, and Postgres puts the refused row into its details."""
    with pytest.raises(asyncpg.RaiseError) as raised:
        await pool.run(lambda connection: connection.execute(QUOTING))

    assert "secret" not in "".join(traceback.format_exception(raised.value))


async def start_and_claim(store: PostgresEventStore, *, started: bool = False) -> Credential:
    """Start the execution, unless it is `started`, and claim it."""
    if not started:
        await store.ask(START)
    call = c.ClaimRunnable(
        namespace=START.namespace, queue="q", workflows=("w@0",), max=1, grant_secret=GrantSecret("n" * 32), owner="o"
    )
    return (await store.ask(call)).items[0].credential


async def test_a_claim_gets_no_log_that_may_belong_to_others_by_now(store: PostgresEventStore, pool: Database) -> None:
    """A poll reads the logs after its claims are committed. Until then, the row may have got a new execution."""
    credential = await start_and_claim(store)
    claimed = c.Claimed(credential=credential, lease_until=0, ttl_ms=1, head=await store.ask(HEAD))
    poll = c.ClaimRunnable(namespace="n", queue="q", workflows=(), max=1, grant_secret="s", owner="o", replay=1)

    async def read_kinds() -> list[str]:
        logs = await pool.run(lambda connection: read_logs(Statements(connection), poll, (claimed,)))
        return [event.kind for log in logs.values() for event in log]

    before = await read_kinds()
    await store.ask(c.Evict(**NAME, incarnation=credential.incarnation, token=credential.token))

    assert (before, await read_kinds()) == (["EXECUTION_STARTED"], [])


async def test_a_poll_waits_for_a_locked_execution_if_there_is_no_other(
    database: EventStoreDatabase, patient_store: PostgresEventStore
) -> None:
    """I38: its hint may have come while another call had the lock. No second hint follows."""
    await patient_store.ask(START)

    async with lock_table(database):
        claim = asyncio.ensure_future(start_and_claim(patient_store, started=True))
        await wait_for_lock_waiters(database)

    assert (await claim).execution_id == START.execution_id


def append(credential: Credential, key: str = "k") -> c.Append:
    """Return a call that appends one step."""
    return c.Append(**NAME, credential=credential, batch_id=key, events=(NewEvent(kind="STEP_STARTED"),))


async def park_on_due_timer(store: PostgresEventStore) -> c.Resume:
    """Park on a timer that is due; return the call that resumes it."""
    credential = await start_and_claim(store)
    waits = (TimerWait(id="t", timer=Timer(delay_ms=0)),)
    park = await store.ask(c.Park(**NAME, credential=credential, batch_id="p", waits=waits))
    return c.Resume(**NAME, incarnation=credential.incarnation, park_seq=park.park_seq, wait="t")


@asynccontextmanager
async def lock_table(database: EventStoreDatabase, table: str = "heads") -> AsyncIterator[None]:
    """Hold locks on all rows of a table, as another client would."""
    holder = await asyncpg.connect(database.owner)
    try:
        async with holder.transaction():
            await holder.execute(f"SELECT 1 FROM event_store.{table} FOR UPDATE")
            yield
    finally:
        await holder.close()


async def wait_for_lock_waiters(database: EventStoreDatabase, sessions: int = 1) -> None:
    """Wait until this many sessions wait for a lock.

    The query runs outside of a transaction, which would repeat its first result.
    """
    connection = await asyncpg.connect(database.owner)
    async with asyncio.timeout(30):
        while await connection.fetchval(WAITING) < sessions:  # noqa: ASYNC110 - what changes is elsewhere
            await asyncio.sleep(0.01)
    await connection.close()


async def test_lock_timeout_is_reported_as_busy_or_resume_contended(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """H27, I11: 55P03 becomes ResumeContended for a resume, else Busy. Both may be retried, and then succeed."""
    resume = await park_on_due_timer(store)
    cancel = c.Cancel(**NAME, chain="*", batch_id="x")

    async with lock_table(database):
        with pytest.raises(ResumeContended) as contended:
            await store.ask(resume)
        with pytest.raises(Busy):
            await store.ask(cancel)

    assert contended.value.extensions["attempts"] == 1
    assert (await store.ask(resume)).resumed_seq == 3


async def test_cancelling_the_caller_does_not_cancel_its_commit(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """H23: a cancelled commit would not wait for its standby. A retry gets the original response."""
    credential = await start_and_claim(store)

    async with lock_table(database):
        call = asyncio.ensure_future(store.ask(append(credential)))
        await wait_for_lock_waiters(database)
        call.cancel()
        await asyncio.wait([call])
    assert call.cancelled()

    async with asyncio.timeout(30):
        while (await store.ask(HEAD)).last_seq < 2:  # noqa: ASYNC110 - what changes is elsewhere
            await asyncio.sleep(0.01)
    assert (await store.ask(append(credential))).last_seq == 2


async def test_without_its_own_task_a_statement_is_cancelled_with_its_caller(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """Negative control for H23, H37: the driver cancels a statement in the server when its task is cancelled."""
    await start_and_claim(store)
    connection = await asyncpg.connect(database.owner)

    async with lock_table(database):
        statement = asyncio.ensure_future(connection.execute("UPDATE event_store.heads SET last_seq = 2"))
        await wait_for_lock_waiters(database)
        statement.cancel()
        await asyncio.wait([statement])
        assert await connection.fetchval("SELECT 1") == 1  # the server has ended the statement
    await connection.close()

    assert (await store.ask(HEAD)).last_seq == 1


@pytest.mark.exhaustive
async def test_append_cancelled_at_any_await_can_be_retried_with_its_key(store: PostgresEventStore) -> None:
    """H37: whatever the caller saw, a retry returns what happened, and it happened once."""
    credential = await start_and_claim(store)
    tries = 60

    for awaits in range(tries):
        call = asyncio.ensure_future(store.ask(append(credential, f"k{awaits}")))
        for _ in range(awaits):
            await asyncio.sleep(0)
        call.cancel()
        await asyncio.wait([call])
        again = await store.ask(append(credential, f"k{awaits}"))
        assert again.last_seq == awaits + 2

    assert (await store.ask(HEAD)).last_seq == tries + 1


async def test_frequent_calls_are_decided_by_their_sql_function(
    store: PostgresEventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each function needs one round trip, and no locks of the kernel in the usual case."""

    async def decide_with_kernel(connection: Any, call: Any, *others: Any) -> Any:
        raise AssertionError(f"{type(call).__name__} was decided by the kernel")

    monkeypatch.setattr(module, "decide_with_kernel", decide_with_kernel)
    monkeypatch.setattr(module.OptimisticCalls, "make", AsyncMock(return_value=None))
    done: set[type[c.Call[Any]]] = {type(START)}
    seen: dict[str, Any] = {**NAME, "incarnation": (await store.ask(START)).execution.incarnation}
    await store.ask(replace(START, execution_id=ExecutionId("by-name"), code_version=None))

    async def claim(token: int, grant_secret: str) -> Credential:
        call = c.Claim(
            **seen, token=Token(token), grant_secret=GrantSecret(grant_secret * 32), owner="o", ttl_ms=60_000
        )
        done.add(type(call))
        return (await store.ask(call)).credential

    async def ask(call: Any) -> Any:
        done.add(type(call))
        return await store.ask(call)

    first = await claim(0, "a")
    await ask(c.Renew(**NAME, credential=first, ttl_ms=60_000))
    await ask(c.RenewBatch(namespace=first.namespace, credentials=(first,), ttl_ms=60_000))
    await ask(append(first))
    await ask(c.RequestPermit(**NAME, credential=first, rate="r", interval_us=1_000))
    child: dict[str, Any] = {"workflow": "w", "code_version": "0"}
    await ask(c.StartChild(**NAME, credential=first, batch_id="c1", child_key="c1", **child))
    children = tuple(c.NewChild(batch_id=key, child_key=key, **child) for key in ("c2", "c3"))
    await ask(c.StartChildren(**NAME, credential=first, children=children))
    await ask(replace(START, execution_id=ExecutionId("tagged"), tags=("t",)))
    mixed = tuple(
        c.NewChild(batch_id=key, child_key=key, tags=tags, **child) for key, tags in (("c4", ()), ("c5", ("t",)))
    )
    await ask(c.StartChildren(**NAME, credential=first, children=mixed))
    tagged = await store.ask(c.ListExecutions(namespace=first.namespace, tags=("t",)))
    assert [head.parent_key for head in tagged.items] == ["c5", None]
    await ask(c.Send(**NAME, chain="*", message_id="m1", name="letter"))
    waits = (TimerWait(id="t", timer=Timer(delay_ms=0)), MessageWait(id="m", message=Message(name="mail")))
    park = await ask(c.Park(**NAME, credential=first, batch_id="p", waits=waits))
    taken = c.AcquireIfParked(
        **seen, park_seq=park.park_seq, token=first.token, grant_secret=GrantSecret("q" * 32), owner="q", ttl_ms=60_000
    )
    grant = (await ask(taken)).credential
    resumed = await ask(c.Resume(**seen, park_seq=park.park_seq, wait="t", credential=grant))
    second = await claim(int(resumed.token), "b")
    again = await ask(c.Park(**NAME, credential=second, batch_id="p2", waits=waits))
    assert (await ask(c.Send(**NAME, chain="*", message_id="m2", name="mail", sender=None))).resumed
    head = await store.ask(HEAD)
    third = await claim(int(head.token), "c")
    letter = (MessageWait(id="l", message=Message(name="letter")),)
    answered = await ask(c.Park(**NAME, credential=third, batch_id="p3", waits=letter))
    await ask(c.Release(**NAME, credential=await claim(int(answered.token), "d")))

    assert done == {*_BUILDERS, c.Append, c.RenewBatch}
    assert again.park_seq < head.last_seq


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("stores", "broken", "fallbacks", "parks"),
    [(1, None, 0, 1), (2, None, 0, 2), (1, module, 0, 2), (2, frequent, 1, 1)],
    ids=["one store", "two stores", "mutant without a turn", "mutant without a second try"],
)
async def test_a_park_that_races_with_its_message_needs_no_kernel(
    database, patient_store, monkeypatch, stores, broken, fallbacks, parks
):
    """The send has the head while the park arrives. In the sender's process, the park needs only one statement."""
    sender = patient_store if stores == 1 else await PostgresEventStore.open(f"{database.application}?lock_timeout=60s")
    waits = (MessageWait(id="m", message=Message(name="mail")),)
    park = c.Park(**NAME, credential=await start_and_claim(patient_store), batch_id="p", waits=waits)
    monkeypatch.setattr(metrics, "KERNEL_FALLBACKS", counter := Mock())
    monkeypatch.setattr(frequent, "make_and_hand_over", made := Mock(wraps=frequent.make_and_hand_over))
    if broken:
        monkeypatch.setattr(broken, "awaits_messages", lambda _: False)
    holder = await asyncpg.connect(database.owner)

    async with holder.transaction():
        await holder.execute(HOLD_MESSAGE)
        sending = asyncio.create_task(sender.ask(c.Send(**NAME, chain="*", message_id="m", name="mail")))
        await wait_for_lock_waiters(database)
        parking = asyncio.create_task(patient_store.ask(park))
        await wait_for_lock_waiters(database, parks + fallbacks)
        await holder.execute("DELETE FROM event_store.inbox")
    _, parked = await asyncio.gather(sending, parking)
    await asyncio.gather(holder.close(), sender.close())

    assert parked.answered_seq is not None
    assert (counter.add.call_count, made.call_count - 1) == (fallbacks, parks)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("position", [0, -(2**63), 2**63 - 1])
async def test_append_accepts_the_greatest_position_and_refuses_later_ones(
    store: PostgresEventStore, position: int
) -> None:
    """I1: nothing may follow the greatest number that a column holds, and comparing with it must not overflow."""
    credential = await start_and_claim(store)

    async def at(position: int, key: str) -> c.Appended:
        events = (NewEvent(kind="AuditAppended", position=position),)
        return await store.ask(c.Append(**NAME, credential=credential, batch_id=key, events=events))

    await at(2**63 - 2, "great")
    assert (await at(2**63 - 1, "greatest")).last_seq == 3

    with pytest.raises(OrderViolation):
        await at(position, "next")


async def test_only_one_of_two_racing_resumes_succeeds(database: EventStoreDatabase, store: PostgresEventStore) -> None:
    """I9: both wait for the head. The second one is checked against the row that the first one left."""
    resume = await park_on_due_timer(store)

    async with lock_table(database):
        both = [asyncio.ensure_future(store.ask(resume)) for _ in range(2)]
        await wait_for_lock_waiters(database, 2)
    answers = await asyncio.gather(*both, return_exceptions=True)

    assert {type(answer) for answer in answers} == {c.Resumed, NotParked}


async def test_a_call_over_its_time_limit_is_aborted_with_unknown_outcome(pool: Database) -> None:
    """H28: the connection is aborted after 10 s. The next call gets another one."""
    with pytest.raises(OutcomeUnknown):
        await pool.run(lambda connection: connection.execute("SELECT pg_sleep(60)"))

    assert await pool.run(lambda connection: connection.fetchval("SELECT 1")) == 1


async def test_call_and_retry_share_one_time_limit(database: EventStoreDatabase) -> None:
    """H28: the retry that settles an unknown outcome has the rest of the time. Without an answer the outcome stays
    unknown.
    """
    pool = await open_pool(database.application, size=2, call_s=0.5)
    asked: list[int] = []

    async def hang(connection: Connection) -> None:
        asked.append(connection.get_server_pid())
        await connection.execute("SELECT pg_sleep(60)")

    async def die_once(connection: Connection) -> int:
        asked.append(connection.get_server_pid())
        if len(asked) == 1:
            await connection.execute("SELECT pg_terminate_backend(pg_backend_pid())")
        return 1

    try:
        assert await pool.run(die_once, again=True) == 1
        with pytest.raises(OutcomeUnknown):
            await pool.run(hang, again=True)
    finally:
        await pool.close()

    assert len(asked) == 3


async def test_connection_lost_on_release_does_not_lose_the_result(
    database: EventStoreDatabase, pool: Database
) -> None:
    """H28: the result is known by then."""

    async def leave_it_dying(connection: Connection) -> str:
        await connection.execute("BEGIN")  # so that the pool has something to roll back on release
        owner = await asyncpg.connect(database.owner)
        await owner.execute("SELECT pg_terminate_backend($1)", connection.get_server_pid())
        await owner.close()
        return "done"

    assert await pool.run(leave_it_dying) == "done"
    assert await pool.run(lambda connection: connection.fetchval("SELECT 1")) == 1


async def test_a_killed_connection_is_reported_as_unavailable_and_replaced(
    database: EventStoreDatabase, pool: Database
) -> None:
    """H28: 57P01 and a closed socket are `unavailable`. The pool keeps working."""

    async def kill_connection(connection: Connection) -> None:
        owner = await asyncpg.connect(database.owner)
        await owner.execute("SELECT pg_terminate_backend($1)", connection.get_server_pid())
        await owner.close()
        await connection.execute("SELECT 1")

    with pytest.raises(StoreUnavailable):
        await pool.run(kill_connection)

    assert await pool.run(lambda connection: connection.fetchval("SELECT 1")) == 1


async def test_a_connection_in_an_invalid_driver_state_is_replaced(pool: Database) -> None:
    """H28: a connection lost between two messages looks like a bug in the driver, but it is an outage."""
    pid = await pool.run(_pid)

    async def raise_driver_error(connection: Connection) -> None:
        raise asyncpg.InternalClientError("cannot switch to state 15; another operation (2) is in progress")

    with pytest.raises(StoreUnavailable):
        await pool.run(raise_driver_error)

    assert pid not in {await pool.run(_pid) for _ in range(4)}


async def test_a_read_only_error_replaces_every_connection(pool: Database) -> None:
    """H28: 25006 comes from a server that is not the primary any more, so its other connections are useless too."""
    pids = {await pool.run(_pid) for _ in range(4)}

    with pytest.raises(CannotWrite, match="the primary"):
        await pool.run(_write_read_only)

    assert pids.isdisjoint({await pool.run(_pid) for _ in range(4)})


async def _pid(connection: Connection) -> int:
    return int(await connection.fetchval("SELECT pg_backend_pid()"))


async def _write_read_only(connection: Connection) -> None:
    async with connection.transaction(readonly=True):
        await connection.execute("DELETE FROM event_store.outbox")


@pytest.mark.parametrize(
    ("statement", "argument", "fault"),
    [("SELECT 1 / $1::integer", 0, asyncpg.DivisionByZeroError), ("SELECT $1::bigint", 2**70, asyncpg.DataError)],
)
async def test_a_wrong_statement_is_not_reported_as_an_outage(
    pool: Database, statement: str, argument: int, fault: type[Exception]
) -> None:
    """A wrong statement is a bug: the error is raised as it is, and the connection stays."""
    pid = await pool.run(_pid)

    with pytest.raises(fault):
        await pool.run(lambda connection: connection.execute(statement, argument))

    assert await pool.run(_pid) == pid


async def test_an_append_whose_response_was_lost_is_retried_with_its_key(
    store: PostgresEventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    """H23, I3: the append was committed. The retry returns the original response and adds no event."""
    credential = await start_and_claim(store)
    run, lost = store._database._run_prepared, [True]

    async def lose_result(connection: Any, work: Any) -> Any:
        answer = await run(connection, work)
        if lost.pop() if lost else False:
            raise OutcomeUnknown
        return answer

    monkeypatch.setattr(store._database, "_run_prepared", lose_result)

    answer = await store.ask(append(credential))

    assert (answer.first_seq, (await store.ask(HEAD)).last_seq) == (2, 2)


async def test_a_resume_whose_response_was_lost_is_not_retried(
    store: PostgresEventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    """H23: a resume has no key, so a retry could not be recognised. The caller reads the park again."""
    resume = await park_on_due_timer(store)
    run = store._database._run_prepared

    async def lose_result(connection: Any, work: Any) -> Any:
        await run(connection, work)
        raise OutcomeUnknown

    monkeypatch.setattr(store._database, "_run_prepared", lose_result)
    with pytest.raises(StoreUnavailable):
        await store.ask(resume)
    monkeypatch.undo()

    with pytest.raises(NotParked):
        await store.ask(resume)


async def test_concurrent_starts_of_one_id_create_one_execution(store: PostgresEventStore) -> None:
    """I5: the calls that wait for the insert return its result."""
    calls = [c.Start(**NAME, batch_id=f"s{n}", workflow="w", if_exists="return") for n in range(8)]

    answers = await asyncio.gather(*map(store.ask, calls))

    assert len({answer.execution.incarnation for answer in answers}) == 1
    assert sum(answer.created for answer in answers) == 1


async def test_concurrent_polls_claim_each_execution_once(store: PostgresEventStore) -> None:
    """I24: polls skip executions that another poll has locked."""
    for number in range(20):
        await store.ask(
            c.Start(
                namespace=Namespace("n"), execution_id=ExecutionId(f"e{number}"), batch_id="s", workflow="w", queue="q"
            )
        )
    polls = [
        c.ClaimRunnable(
            namespace=Namespace("n"),
            queue="q",
            workflows=("w@0",),
            max=5,
            grant_secret=GrantSecret(f"{n:032}"),
            owner=f"o{n}",
        )
        for n in range(6)
    ]

    claims = await asyncio.gather(*map(store.ask, polls))

    handed = [item.credential.execution_id for claim in claims for item in claim.items]
    assert len(handed) == len(set(handed)) == 20


async def test_polls_accept_names_of_the_maximum_length(store: PostgresEventStore) -> None:
    """A name that the API accepts must fit into every index. `why` does not count polls with such names."""
    rng = Random(5)
    queue, worker, workflow = ["".join(chr(rng.randrange(0x10000, 0x10FFFF)) for _ in range(255)) for _ in range(3)]
    start = c.Start(**NAME, batch_id="s", workflow=workflow[:253], queue=queue)
    await store.ask(start)
    call = c.ClaimRunnable(
        namespace=NAME["namespace"],
        queue=queue,
        workflows=(f"{workflow[:253]}@0",),
        max=1,
        grant_secret=GrantSecret("n" * 32),
        owner=worker,
    )

    claims = await store.ask(call)

    assert [item.head.queue for item in claims.items] == [queue]
    await store.ask(replace(start, execution_id=ExecutionId("long"), code_version=worker))
    await store._write_polls((PollKey(call.namespace, queue, call.workflows[0], worker, False),), None)


@pytest.mark.exhaustive
async def test_read_park_needs_one_statement_for_all_children(
    store: PostgresEventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The supervisor reads the park whenever a child ends: one statement per child would add up to their square."""
    credential = await start_and_claim(store)
    keys = tuple(map(str, range(40)))
    for key in keys:
        await store.ask(c.StartChild(**NAME, credential=credential, batch_id=key, child_key=key, workflow="w"))
    waits = (GroupWait(id="all", group=Group(members=keys, policy="all")),)
    await store.ask(c.Park(**NAME, credential=credential, batch_id="p", waits=waits))
    run: list[str] = []
    read_all = Statements.all

    async def record_statement(self: Statements, name: str, /, *given: Any, **parameters: Any) -> Any:
        run.append(name)
        return await read_all(self, name, *given, **parameters)

    monkeypatch.setattr(Statements, "all", record_statement)

    park = await store.ask(c.ReadPark(**NAME))

    assert len(park.edges) == len(keys)
    assert run == ["heads_with_edges"]


async def test_reads_of_metas_share_one_statement(store: PostgresEventStore) -> None:
    """A worker reads the status after each replay, so every wake of a workflow with a status pays for this."""
    credential = await start_and_claim(store)
    await store.ask(c.SetMeta(**NAME, credential=credential, state="busy"))

    with patch.object(Statements, "all", autospec=True, side_effect=Statements.all) as sent:
        own, missing = await asyncio.gather(store.ask(c.ReadMeta(**NAME)), store.ask(c.ReadMeta(**OTHER)))

    assert own.state == "busy"
    assert missing.version == 0
    assert [call.args[1] for call in sent.call_args_list] == ["heads_with_metas"]


async def test_concurrent_calls_acquire_a_leader_lease_once(store: PostgresEventStore) -> None:
    """I54: no row exists yet; one of many calls gets the term that all of them have seen."""
    calls = [c.AcquireLeadership(name="sweep", owner=f"o{n}", term=0, ttl_ms=60_000) for n in range(8)]

    answers = await asyncio.gather(*map(store.ask, calls), return_exceptions=True)

    assert sum(not isinstance(answer, BaseException) for answer in answers) == 1


OTHER: dict[str, Any] = {"namespace": Namespace("n"), "execution_id": ExecutionId("other")}
ADDRESSED: dict[str, Any] = {
    "send": c.Send(**NAME, chain="*", message_id="m", name="news"),
    "cancel": c.Cancel(**NAME, chain="*", batch_id="x"),
    "start": c.Start(**NAME, batch_id="again", workflow="w", if_exists="return"),
    "attach": c.Attach(**OTHER, incarnation="*", batch_id="a", child_key="k", child_id=START.execution_id, chain="*"),
    "send_with_start": c.Send(**NAME, chain="*", message_id="m", name="news", start=c.StartIfAbsent(workflow="w")),
}
"""Calls that address a chain by its id, each made while the chain's current run continues as a new one."""


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("name", ADDRESSED)
async def test_calls_to_a_chain_reach_its_new_run_while_it_continues(
    database: EventStoreDatabase, patient_store: PostgresEventStore, name: str
) -> None:
    """H24: finding no row after a lock wait proves nothing. The call looks again and finds the next run, locked."""
    credential = await start_and_claim(patient_store)
    await patient_store.ask(c.Start(**OTHER, batch_id="other", workflow="w"))

    async with lock_table(database):
        continuing = asyncio.ensure_future(patient_store.ask(continuation(credential)))
        await wait_for_lock_waiters(database)
        addressing = asyncio.ensure_future(patient_store.ask(ADDRESSED[name]))
        await wait_for_lock_waiters(database, 2)
    following = (await continuing).execution
    await addressing

    assert (await patient_store.ask(HEAD)).ref == following
    assert await read_effects(patient_store) == EXPECTED[name]


def continuation(credential: Credential) -> c.ContinueAsNew:
    """Return the owner's call that continues the execution as new."""
    return c.ContinueAsNew(**NAME, credential=credential, batch_id="continue")


EXPECTED = {
    "send": ["m"],
    "cancel": ["EXECUTION_CANCEL_REQUESTED"],
    "start": [],
    "attach": ["k"],
    "send_with_start": ["m"],
}


async def read_effects(store: PostgresEventStore) -> list[str]:
    """Return what a call left on the newest run: messages, events after the first, and edges that name it as child."""
    head = await store.ask(HEAD)
    inbox = await store.ask(c.ReadInbox(**NAME))
    log = await store.ask(c.ReadEvents(**NAME, from_seq=Sequence(2)))
    children = await store.ask(c.ReadChildren(**OTHER))
    keys = [edge.child_key for edge in children.items if edge.child == head.ref]
    return [*(message.message_id for message in inbox.items), *(event.kind for event in log.events), *keys]


async def test_child_outcome_reaches_the_parents_new_run_while_it_continues(
    database: EventStoreDatabase, patient_store: PostgresEventStore
) -> None:
    """I41: the child's end finds its edges by child and notifies the run that has them by then."""
    credential = await start_and_claim(patient_store)
    child = await patient_store.ask(
        c.StartChild(**NAME, credential=credential, batch_id="child", child_key="k", workflow="w", queue="other")
    )

    async with lock_table(database, "edges"):
        continuing = asyncio.ensure_future(patient_store.ask(continuation(credential)))
        await wait_for_lock_waiters(database)
        ending = asyncio.ensure_future(patient_store.ask(terminate_call(child)))
        await wait_for_lock_waiters(database, 2)
    following = (await continuing).execution
    await ending

    (edge,) = (await patient_store.ask(c.ReadChildren(**NAME))).items
    hints = [
        message.hint for _, message in await patient_store.read_outbox(0, 100) if isinstance(message.hint, ChildDone)
    ]
    assert (edge.parent, edge.status) == (following, "cancelled")
    assert [hint.parent_incarnation for hint in hints] == [following.incarnation]


async def test_hints_refused_too_often_are_not_read_from_postgres(store: PostgresEventStore) -> None:
    """The application's role may update only the column of refusals in the outbox."""
    for execution in ("a", "b"):
        at: dict[str, Any] = {"namespace": Namespace("shop"), "execution_id": ExecutionId(execution)}
        await store.ask(c.Start(**at, batch_id="s", workflow="w", queue="q"))
    (first, _), (second, _) = await store.read_outbox(0, 10)

    assert await store.refuse_outbox((first,), attempts_max=2) == ()
    assert [id for id, _ in await store.read_outbox(0, 10)] == [first, second]
    assert await store.refuse_outbox((first,), attempts_max=2) == (first,)
    assert [id for id, _ in await store.read_outbox(0, 10)] == [second]


def terminate_call(child: c.ChildStarted) -> c.Terminate:
    """Return an operator's call that terminates the child."""
    at = child.child
    return c.Terminate(
        namespace=at.namespace,
        execution_id=at.execution_id,
        incarnation=at.incarnation,
        batch_id="end",
        by="terminate",
        reason="enough",
    )


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("order", [("attach", "append"), ("append", "attach")])
async def test_attach_racing_the_childs_end_gets_its_outcome(
    database: EventStoreDatabase, patient_store: PostgresEventStore, order: tuple[str, str]
) -> None:
    """I41: attach locks the child's head first, so either the end finds the edge, or the edge gets the
    outcome at once.
    """
    events = (NewEvent(kind="EXECUTION_COMPLETED"),)
    end = c.Append(**NAME, credential=await start_and_claim(patient_store), batch_id="end", events=events)
    await patient_store.ask(c.Start(**OTHER, batch_id="other", workflow="w"))
    calls, made = {"attach": ADDRESSED["attach"], "append": end}, []

    async with lock_table(database):
        for number, name in enumerate(order, start=1):
            made.append(asyncio.ensure_future(patient_store.ask(calls[name])))
            await wait_for_lock_waiters(database, number)
    await asyncio.gather(*made)

    (edge,) = (await patient_store.ask(c.ReadChildren(**OTHER))).items
    assert edge.status == "completed"


async def test_finding_the_ended_children_of_a_large_group_reads_each_once(
    database: EventStoreDatabase, store: PostgresEventStore
) -> None:
    """Whatever plan Postgres prefers for other parents: it must not read all children for each child."""
    credential = await start_and_claim(store)
    await store.ask(c.StartChild(**NAME, credential=credential, batch_id="k", child_key="k", workflow="w"))
    parents, keys = [int(credential.incarnation)] * CHILDREN, [f"k{number}" for number in range(CHILDREN)]
    statement = STATEMENTS["awaited_edges"]
    connection = await asyncpg.connect(database.owner)
    try:
        await connection.execute(COPY_EDGE, keys)
        await connection.execute("SET enable_seqscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off")
        explained = f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {statement.text}"
        plan = json.loads(await connection.fetchval(explained, *statement.bind({"parents": parents, "keys": keys})))
    finally:
        await connection.close()

    assert plan[0]["Plan"]["Actual Rows"] == CHILDREN
    assert plan[0]["Plan"]["Shared Hit Blocks"] < 16 * CHILDREN


async def test_busy_callers_take_turns_at_the_only_connection(database: EventStoreDatabase) -> None:
    """A caller that has just got its result must not take the connection away from one that waits."""
    pool, served = await open_pool(database.application, size=1), []

    async def call_often(name: str) -> None:
        for _ in range(5):
            await pool.run(_pid)
            served.append(name)

    await asyncio.gather(call_often("a"), call_often("b"))
    await pool.close()

    assert served == ["a", "b"] * 5
