"""Writes that claim their work for a waiting poll (ADR 16). Each guard has a check, and a mutant that fails it.

The polls have no bus and never look again. So they only get work that a write hands over.
"""

from __future__ import annotations

import asyncio
from contextlib import asynccontextmanager

import asyncpg
import pytest
import pytest_asyncio

from loom.errors import Stale
from loom.kernel import calls as c
from loom.kernel.model.hints import NotifyResume
from loom_conformance import Subject
from loom_conformance.harness import WORKFLOW, Harness, mint, mint_grant_secret
from loom_conformance.jobs import START
from loom_conformance.waits import child, message
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.waiting_claims import WaitingClaim, WaitingClaims
from loom_event_store.postgres import hand_overs
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.bus.in_process import InProcessBus
from tests.fixtures.event_stores import migrated_database

pytestmark = pytest.mark.asyncio(loop_scope="module")

FUNCTIONS = SCHEMA.read("functions/hand_over_v1.sql")


class Scene(Harness):
    """A store on Postgres with its long polls, in a namespace of its own. `owner` is a connection with all rights."""

    def __init__(self, store, owner, monkeypatch):
        super().__init__(Subject(name="postgres", store=store), "hand-over")
        self.namespace = mint("shop")
        self.owner = owner
        self.patch = monkeypatch.setattr
        self.polls = LongPolls(store, InProcessBus(), look_again_s=3600)
        self.tasks = []
        self.time_is_up = asyncio.Event()
        self._waiting = asyncio.Semaphore(0)
        self.patch(self.polls, "_wait_for_turn", self._wait_for_turn)

    async def _wait_for_turn(self, queue, waiter, deadline):
        self._waiting.release()
        waits = [asyncio.create_task(each.wait()) for each in (waiter, self.time_is_up)]
        await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
        for wait in waits:
            wait.cancel()
        return waiter.is_set()

    async def poll(self, **members):
        """Return the task of a poll, once that waits."""
        given = {"namespace": self.namespace, "queue": self.queue, "workflows": (f"{WORKFLOW}@0",), "max": 5}
        given |= {"grant_secret": mint_grant_secret(), "owner": mint("worker"), "wait_ms": 10_000, "replay": 99}
        self.tasks.append(asyncio.create_task(self.polls.ask(c.ClaimRunnable(**given | members), asyncio.Future)))
        await self._waiting.acquire()
        return self.tasks[-1]

    async def list_claimed(self):
        """Let all polls reach their deadline. Return the ids that each has got."""
        self.time_is_up.set()
        return [[item.head.execution_id for item in claims.items] for claims in await asyncio.gather(*self.tasks)]

    async def list_announced(self):
        """Return the ids of the executions that the outbox announces as runnable."""
        hints = [envelope.hint for _, envelope in await self.store.read_outbox(0, 10_000)]
        return [each.execution for each in hints if isinstance(each, NotifyResume) and each.namespace == self.namespace]

    def around_statements_with_polls(self, around):
        """Call `around(make)` instead of making a statement that has polls."""
        make = Statements.make

        def make_around(*arguments, **others):
            return around(lambda: make(*arguments, **others)) if others.get("offer") else make(*arguments, **others)

        self.patch(Statements, "make", make_around)


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def opened(postgres):
    """Yield a store that waits for a lock as long as a test holds it, and a connection of the database's owner."""
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(f"{database.application}?lock_timeout=60s", size=3)
        owner = await asyncpg.connect(database.owner)
        yield store, owner
        await owner.close()
        await store.close()


@pytest_asyncio.fixture(loop_scope="module")
async def scene(opened, monkeypatch):
    """Yield a new scene. Afterwards restore the SQL functions."""
    scene = Scene(*opened, monkeypatch)
    yield scene
    await scene.list_claimed()
    await scene.owner.execute(FUNCTIONS)


async def test_start_is_claimed_in_its_own_transaction(scene):
    """The poll gets what it would have got by asking: a valid credential, the head and the log."""
    poll = await scene.poll()

    execution = await scene.start()

    (claimed,) = (await poll).items
    writers = "SELECT e.xmin = g.xmin FROM event_store.events AS e JOIN event_store.grants AS g USING (head)"
    assert await scene.owner.fetchval(f"{writers} WHERE head = $1", claimed.head.row_id)
    assert claimed.head == await execution.head()
    assert "EXECUTION_STARTED" in claimed.log
    assert await scene.list_announced() == []
    await execution.append("STEP_STARTED", credential=claimed.credential, incarnation=None)


async def test_start_is_left_to_a_poll_that_can_begin_it(scene):
    """A job that was handed over would need a run, and another commit for the start of its step."""
    await scene.poll(workflows=(START.workflow_key, "other@0"), starts=(START,))

    job = await scene.start()

    assert (await job.head()).owner is None
    assert await scene.list_announced() == [job.ref.execution_id]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("cause", ["message", "message of an execution", "timer", "child"])
async def test_resumed_execution_is_handed_over_and_its_last_owner_is_stale(scene, cause):
    """I19: the resume and the claim each take a token, as they do in two transactions."""
    execution, sender = await scene.start_owned(), await scene.start_owned()
    if cause == "child":
        await (await execution.start_child("a")).end()
    await execution.park(*{"timer": (), "child": (child("a"),)}.get(cause, (message("mail"),)))
    poll = await scene.poll()

    if cause in ("timer", "child"):
        await execution.resume(*(("timer",) if cause == "timer" else (child("a").id, "a")))
    else:
        await execution.send(sender=None if cause == "message" else sender.credential)

    (claimed,) = (await poll).items
    assert claimed.credential.token == execution.credential.token + 2
    with pytest.raises(Stale):
        await execution.append("STEP_COMPLETED")


async def test_park_that_finds_its_message_is_handed_over(scene):
    """In a quick conversation, the next message often comes before the park."""
    execution = await scene.start_owned()
    await execution.send("mail")
    poll = await scene.poll()

    parked = await execution.park(message("mail"))

    (claimed,) = (await poll).items
    assert (claimed.head.last_seq, claimed.credential.token) == (parked.answered_seq, parked.token + 1)
    assert claimed.pending == c.PendingWork()


async def test_long_log_is_handed_over_as_its_tail(scene):
    """A warm worker needs no more, and the poll would have got the same by asking."""
    execution = await scene.start_parked(message("mail"))
    poll = await scene.poll(tails_from=2, grant_secret="s" * 32)

    await execution.send("mail")

    (claimed,) = (await poll).items
    members = {"namespace": scene.namespace, "queue": scene.queue, "workflows": (), "max": 1, "owner": "o"}
    again = c.ClaimRunnable(**members, grant_secret="s" * 32, replay=99, tails_from=2)
    assert (await scene.store.ask(again)).items == (claimed,)
    assert "EXECUTION_STARTED" not in claimed.log


async def test_children_are_divided_among_the_polls_and_the_rest_is_announced(scene):
    """No poll gets more than its `max`."""
    parent = await scene.start_owned()
    await scene.poll(max=2)
    await scene.poll(max=2)
    children = [c.NewChild(child_key=key, batch_id=key, workflow=WORKFLOW, code_version="0") for key in "abcde"]

    started = await scene.store.ask(c.StartChildren(**parent.as_owner, children=tuple(children)))

    ids = [item.child.execution_id for item in started.items]
    assert await scene.list_announced() == [parent.ref.execution_id, ids[4]]
    assert await scene.list_claimed() == [ids[:2], ids[2:4]]


@pytest.mark.parametrize(
    "members",
    [{"workflows": (f"{WORKFLOW}@1",)}, {"replay": 13}, {"queue": "other"}, {"quarantined": True}, {"namespace": "n"}],
    ids=lambda members: next(iter(members)),
)
async def test_poll_that_cannot_run_an_execution_is_passed_over(scene, members):
    """Its namespace is what its caller was admitted to."""
    execution = await scene.start_parked()
    await scene.poll(**members)
    await scene.poll()

    await execution.resume()

    assert await scene.list_claimed() == [[], [execution.ref.execution_id]]


async def test_delayed_start_and_message_for_a_busy_owner_are_not_handed_over(scene):
    """Neither makes an execution runnable."""
    owned = await scene.start_owned()
    await scene.poll()

    delayed = await scene.start(delay_ms=60_000)
    await owned.send()

    assert await scene.list_claimed() == [[]]
    assert delayed.ref.execution_id in await scene.list_announced()


async def older_execution_comes_first(scene):
    """Another replica has started it, and its hint is still under way."""
    await scene.poll(max=1)
    with scene.store.waiting_claims.lend(scene.namespace, {None}):
        older = await scene.start()

    newer = await scene.start()

    assert await scene.list_claimed() == [[older.ref.execution_id]]
    assert newer.ref.execution_id in await scene.list_announced()


async def last_owner_is_preferred(scene):
    """It may have the workflow in memory, although the other poll has waited longer."""
    execution = await scene.start()
    await execution.claim(owner="warm")
    await execution.park()
    await scene.poll(owner="cold")
    await scene.poll(owner="warm")

    await execution.resume()

    assert await scene.list_claimed() == [[], [execution.ref.execution_id]]


async def poll_outlasts_its_deadline_while_a_write_claims_for_it(scene):
    """Otherwise the execution would wait for a whole lease."""

    async def make_after_the_deadline(make):
        scene.time_is_up.set()
        while scene.namespace in scene.store.waiting_claims:  # noqa: ASYNC110 - only turns of the loop
            await asyncio.sleep(0)
        return await make()

    await scene.poll()
    scene.around_statements_with_polls(make_after_the_deadline)

    execution = await scene.start()

    assert await scene.list_claimed() == [[execution.ref.execution_id]]


async def poll_is_lent_to_one_write_at_a_time(scene):
    """Otherwise it would return after the first, while the second claims for it."""
    await scene.poll()

    with scene.store.waiting_claims.lend(scene.namespace, {None}) as lent:
        execution = await scene.start()

    assert len(lent) == 1
    assert (await execution.head()).owner is None


async def poll_gets_its_claim_although_the_response_of_the_database_is_lost(scene):
    """It asks again with its secret."""

    async def lose_response(make):
        made = await make()
        if any(made):  # not the retry, which finds the execution
            raise asyncpg.ConnectionDoesNotExistError("the connection was closed")
        return made

    await scene.poll()
    scene.around_statements_with_polls(lose_response)

    execution = await scene.start()

    assert await scene.list_claimed() == [[execution.ref.execution_id]]


async def write_succeeds_although_its_claim_fails(scene):
    """The claim waits for a lock, as it does if a stuck transaction has the same poll."""
    secret = mint_grant_secret()
    await scene.poll(grant_secret=secret)
    async with scene.owner.transaction():
        await scene.owner.execute(
            "SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", hand_overs.grant_hash(secret)
        )

        (started,) = await asyncio.gather(scene.start(), return_exceptions=True)

    assert not isinstance(started, Exception)


async def write_succeeds_although_its_claim_cannot_be_read(scene):
    """It is committed by then. The poll asks for itself."""
    await scene.poll()
    scene.patch(hand_overs, "claimed_from", lambda call, row: int("damaged"))

    (started,) = await asyncio.gather(scene.start(), return_exceptions=True)

    assert not isinstance(started, Exception)
    assert await scene.list_claimed() == [[started.ref.execution_id]]


async def write_that_waits_for_a_lock_gives_its_polls_back(scene):
    """Otherwise one stuck transaction would keep all workers of the namespace idle."""
    parent = await scene.start_owned()
    await (await parent.start_child("a")).end()
    await parent.park(child("a"))
    await scene.poll()
    timeouts = []

    async def note_timeout(make):
        try:
            return await make()
        except asyncpg.LockNotAvailableError as error:
            timeouts.append(error)
            raise

    scene.around_statements_with_polls(note_timeout)
    async with scene.owner.transaction():
        await scene.owner.execute("SELECT FROM event_store.edges FOR UPDATE")
        resuming = asyncio.create_task(parent.resume(child("a").id, "a"))
        waited = "SELECT EXISTS (SELECT FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))"
        while not await scene.owner.fetchval(f"{waited} AND waitstart < clock_timestamp() - interval '0.3 s')"):  # noqa: ASYNC110
            await asyncio.sleep(0.05)
    await resuming

    assert len(timeouts) == 1


def in_sql(old, new):
    """Return a mutation of the SQL functions."""

    async def mutate(scene):
        assert old in FUNCTIONS
        await scene.owner.execute(FUNCTIONS.replace(old, new))

    return mutate


def in_python(target, name, value):
    """Return a mutation of an attribute."""

    async def mutate(scene):
        scene.patch(target, name, value)

    return mutate


@asynccontextmanager
async def open_without_waiting(self, call, waiter):
    """Let a poll wait, and return although a write has it."""
    self._waiting[call.namespace] = {WaitingClaim(call, waiter): None}
    yield None
    del self._waiting[call.namespace]


def init_never_lent(self, call, waiter, init=WaitingClaim.__init__):
    """Make a waiting claim that looks free although a write has it."""
    init(self, call, waiter)
    self.is_back.clear = lambda: None


MUTANTS = {
    older_execution_comes_first: in_sql("WHERE head = claimed.head AND", "WHERE"),
    last_owner_is_preferred: in_sql("poll.owner IS DISTINCT FROM", "poll.owner IS NOT DISTINCT FROM"),
    poll_outlasts_its_deadline_while_a_write_claims_for_it: in_python(WaitingClaims, "open", open_without_waiting),
    poll_is_lent_to_one_write_at_a_time: in_python(WaitingClaim, "__init__", init_never_lent),
    poll_gets_its_claim_although_the_response_of_the_database_is_lost: in_python(
        WaitingClaim, "doubt", lambda self: None
    ),
    write_succeeds_although_its_claim_fails: in_python(hand_overs, "is_lost", lambda error: True),
    write_succeeds_although_its_claim_cannot_be_read: in_python(hand_overs, "_serve_or_doubt", hand_overs._serve),
    write_that_waits_for_a_lock_gives_its_polls_back: in_sql("'100ms'", "'60s'"),
}


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
async def test_guard_holds(scene, check):
    """The checks above pass on the real code."""
    await check(scene)


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
async def test_mutant_of_the_guard_is_caught(scene, check):
    """Negative control: each check fails without its guard."""
    await MUTANTS[check](scene)

    with pytest.raises(AssertionError):
        await check(scene)
