"""Renewals of executions that another session has locked leave the connections to other calls."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace

import asyncpg
import pytest

import loom
from loom.errors import Busy, Superseded
from loom.kernel import calls as c
from loom_event_store.postgres import locked_renewals
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database import frugal_pool
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.polls import claims
from tests.fixtures.postgres import fetch
from tests.fixtures.waiting import until

LOCKED = 8
NEVER_S = 3600
WAITING = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"


@dataclass
class Scene:
    """A store whose first executions are locked by `rival`. A call that waits for such a lock never gives up."""

    store: PostgresEventStore
    rival: asyncpg.Connection
    owner_url: str
    locked: list
    free: loom.ids.Credential

    def renew(self, own):
        call = c.Renew(namespace=own.namespace, execution_id=own.execution_id, credential=own, ttl_ms=600_000)
        return asyncio.create_task(self.store.ask(call))


@asynccontextmanager
async def lock_executions(postgres, size, idle_s=NEVER_S):
    async with migrated_database(postgres) as database:
        pool = await open_pool(
            database.application, size=size, idle_s=idle_s, checks_role=False, settings={"lock_timeout": "0"}
        )
        store = PostgresEventStore(pool)
        for _ in range(LOCKED + 1):
            await loom.Client(store).start(loom.workflow_ref("w@0"))
        claimed = await store.ask(replace(claims(0), namespace="default", queue="default", max=LOCKED + 1))
        *locked, free = (item.credential for item in claimed.items)
        rival = await asyncpg.connect(database.owner)
        await rival.execute("BEGIN")
        await rival.execute("SELECT FROM event_store.heads WHERE execution_id <> $1 FOR UPDATE", free.execution_id)
        try:
            yield Scene(store, rival, database.owner, locked, free)
        finally:
            await rival.close()
            await store.close()


@pytest.mark.parametrize("idle_s", [0, NEVER_S], ids=["service", "library"])
async def test_one_renewal_waits_for_its_lock_and_other_calls_pass(postgres, idle_s, monkeypatch):
    """The one that waits succeeds when the lock is free, as that of an execution with many senders must."""
    monkeypatch.setattr(locked_renewals, "TURN_S", NEVER_S)
    async with lock_executions(postgres, 2, idle_s) as scene:
        renewals = [scene.renew(own) for own in scene.locked]
        await until(lambda: sum(renewal.done() for renewal in renewals) >= LOCKED - 1)
        (waiting,) = [renewal for renewal in renewals if not renewal.done()]
        await until(lambda: fetch(scene.owner_url, WAITING))

        assert {type(renewal.exception()) for renewal in renewals if renewal.done()} == {Busy}
        assert await scene.renew(scene.free)
        with pytest.raises(Superseded):
            await scene.renew(replace(scene.free, token=loom.ids.Token(scene.free.token - 1)))

        await scene.rival.execute("COMMIT")
        assert await waiting


@pytest.mark.parametrize("is_server_full", [False, True])
async def test_no_renewal_waits_on_the_only_connection(postgres, is_server_full, monkeypatch):
    monkeypatch.setattr(frugal_pool, "FULL_S", NEVER_S)
    async with lock_executions(postgres, 5 if is_server_full else 1) as scene:
        if is_server_full:
            pool = scene.store._database
            await postgres.execute(f'ALTER DATABASE "{scene.owner_url.rpartition("/")[2]}" CONNECTION LIMIT 2')
            await until(lambda: crowd(pool))

        errors = await asyncio.gather(*map(scene.renew, scene.locked), return_exceptions=True)

        assert {type(error) for error in errors} == {Busy}
        assert await scene.renew(scene.free)


async def crowd(pool):
    """Make so many calls that the pool tries to grow. Return whether it has noticed that it can't."""
    await asyncio.gather(*(pool.run(lambda connection: connection.fetchval("SELECT 1")) for _ in range(50)))
    return pool._pool.has_paused_logins()


async def test_an_ordinary_call_does_not_wait_behind_all_locked_renewals(postgres, monkeypatch):
    """Workers repeat them without a pause, so it would never get its turn."""
    monkeypatch.setattr(locked_renewals, "TURN_S", NEVER_S)
    async with lock_executions(postgres, 1) as scene:
        renewals = [scene.renew(own) for own in scene.locked]
        await asyncio.wait(renewals, return_when=asyncio.FIRST_COMPLETED)

        async def count_ended(connection):
            return sum(renewal.done() for renewal in renewals)

        ended = await scene.store._database.run(count_ended)
        await asyncio.gather(*renewals, return_exceptions=True)

    assert ended < LOCKED // 2
