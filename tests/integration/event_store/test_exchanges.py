"""Exchanges of jobs beyond the contract: their races in Postgres, each with a mutant."""

import asyncio
from contextlib import asynccontextmanager

import asyncpg
import pytest
import pytest_asyncio

from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.kernel.store.digests import grant_hash
from loom_conformance import Subject
from loom_conformance.flow import name_queue
from loom_conformance.harness import Harness
from loom_conformance.jobs import exchange_call, start_begun
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.event_stores import migrated_database

pytestmark = pytest.mark.asyncio(loop_scope="module")

FUNCTIONS = SCHEMA.read("functions/exchange_v2.sql")
WAITS = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
LOCK_HEAD = "SELECT FROM event_store.heads WHERE incarnation = $1 FOR UPDATE"


class Scene(Harness):
    """A queue of its own. `owner` and `rival` are connections with all rights."""

    def __init__(self, store, owner, rival):
        super().__init__(Subject(name="exchanges", store=store), "exchanges")
        self.owner, self.rival = owner, rival

    @asynccontextmanager
    async def uncommitted(self, statement, *parameters):
        """Run a statement of the rival, and commit it after the block."""
        async with self.rival.transaction():
            await self.rival.execute(statement, *parameters)
            yield

    async def send(self, call, waiting=0):
        """Return the task of a call once it has ended, or waits for a lock as so many others do."""
        task = asyncio.ensure_future(self.store.ask(call))
        while not task.done() and await self.owner.fetchval(WAITS) <= waiting:
            await asyncio.wait([task], timeout=0.002)
        return task


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def opened(postgres):
    """Yield a store that waits for a lock as long as a test holds it, and two connections of the database's owner."""
    async with migrated_database(postgres) as database:
        store = PostgresEventStore(await open_pool(f"{database.application}?lock_timeout=60s", size=3, call_s=120))
        connections = [await asyncpg.connect(database.owner) for _ in range(2)]
        yield store, *connections
        await asyncio.gather(store.close(), *(each.close() for each in connections))


async def an_end_does_not_wait_for_the_queue(scene):
    """Another worker's claim has the queue's lock. A crash during that wait would repeat the finished job."""
    await scene.store.ask(c.SetLimit(**name_queue(scene), group="*", running=5))
    finished = await start_begun(scene, group="a")
    await scene.start(group="a")

    async with scene.uncommitted("SELECT event_store.lock_queue($1)", f"{scene.namespace}/{scene.queue}"):
        exchange = await scene.send(exchange_call(scene, finished, room=1))
        has_waited = not exchange.done()

    assert (await exchange).stored == (True,)
    assert not has_waited


async def a_claim_goes_past_locked_jobs(scene):
    """Otherwise workers that ask at the same moment would take a backlog for an empty queue."""
    locked, free = await scene.start(), await scene.start()

    async with scene.uncommitted(LOCK_HEAD, locked.ref.incarnation):
        answer = await scene.store.ask(exchange_call(scene, room=1))

    assert [job.execution_id for job in answer.begun] == [free.ref.execution_id]


async def an_end_does_not_wait_for_a_locked_job(scene):
    """The others are stored, and the locked job keeps its place."""
    locked, free = await start_begun(scene), await start_begun(scene)
    await scene.start(), await scene.start()

    async with scene.uncommitted(LOCK_HEAD, locked.ref.incarnation):
        exchange = await scene.send(exchange_call(scene, locked, free, room=2))
    answer = await exchange

    assert (answer.stored, len(answer.begun)) == ((False, True), 1)


async def a_copy_of_a_call_waits_for_the_original(scene):
    """The worker has sent the call again after a timeout. Together they must claim no more than its places."""
    await scene.start(), await scene.start()
    call = exchange_call(scene, room=1)

    async with scene.uncommitted("LOCK event_store.grants IN SHARE MODE"):
        tries = [await scene.send(call), await scene.send(call, waiting=1)]
    await asyncio.gather(*tries)

    owned = "SELECT count(*) FROM event_store.heads WHERE grant_hash = $1"
    assert await scene.owner.fetchval(owned, grant_hash(call.grant_secret)) == 1


async def a_new_owner_keeps_its_job(scene):
    """The job has been claimed again, and still has only two events."""
    job = await start_begun(scene)
    call = exchange_call(scene, job)
    await scene.owner.execute(
        "UPDATE event_store.heads SET token = token + 1 WHERE incarnation = $1", job.ref.incarnation
    )

    assert (await scene.store.ask(call)).stored == (False,)
    assert len(await job.log()) == 2


MUTANTS = {
    an_end_does_not_wait_for_the_queue: ("ELSIF cardinality(stored) > 0 THEN", "ELSIF false THEN"),
    a_claim_goes_past_locked_jobs: (" OR page.looked < wanted", " OR true"),
    an_end_does_not_wait_for_a_locked_job: ("p_room - (cardinality(p_ends) - cardinality(stored))", "p_room"),
    a_copy_of_a_call_waits_for_the_original: ("PERFORM pg_advisory_xact_lock(hashtextextended(p_grant_hash, 0));", ""),
    a_new_owner_keeps_its_job: (
        "holds_grant(h, given.incarnation, given.token,",
        "holds_grant(h, h.incarnation, h.token,",
    ),
}


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
async def test_each_guard_holds_and_is_needed(opened, check):
    """The check passes on the real functions, and fails without its guard."""
    await check(Scene(*opened))

    scene = Scene(*opened)
    await scene.owner.execute(FUNCTIONS.replace(*MUTANTS[check]))
    try:
        with pytest.raises(AssertionError):
            await check(scene)
    finally:
        await scene.owner.execute(FUNCTIONS)


async def test_workers_that_exchange_at_once_get_each_job_once(opened):
    """Each job is begun by one of them, and ends with four events."""
    scene = Scene(*opened)
    jobs = [await scene.start() for _ in range(60)]
    begun = []

    async def work():
        ends = ()
        while True:
            call = exchange_call(scene, room=4, ends=ends)
            answer = await scene.store.ask(call)
            begun.extend(job.execution_id for job in answer.begun)
            ends = tuple(describe_end(call, job) for job in answer.begun) + tuple(
                end for end, is_stored in zip(ends, answer.stored, strict=True) if not is_stored
            )
            if not ends:
                return

    await asyncio.gather(work(), work(), work())

    assert sorted(begun) == sorted(job.ref.execution_id for job in jobs)
    assert {len(await job.log()) for job in jobs} == {4}


def describe_end(call, job):
    """Return the end of a job that this call has begun."""
    own = Credential(
        namespace=call.namespace,
        execution_id=job.execution_id,
        incarnation=job.incarnation,
        token=job.token,
        grant_secret=call.grant_secret,
    )
    return c.JobEnd(credential=own, payload=RawJson("{}"), result=RawJson("7"))
