"""The one SQL function that is the fence: every write of an owner passes it, and each of its conditions is needed."""

from __future__ import annotations

from dataclasses import replace

import asyncpg
import pytest

from loom.ids import Incarnation, Token
from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.harness import Harness, event, mint, mint_grant_secret
from loom_conformance.waits import timer
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database

FENCE = SCHEMA.read("functions/fence.sql")
CHILD = c.NewChild(child_key="c", batch_id="c", workflow="w", code_version="0")


@pytest.fixture
async def database(postgres):
    """Create a migrated database of the test's own."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def owner(database):
    """Connect as the database's owner."""
    connection = await asyncpg.connect(database.owner)
    yield connection
    await connection.close()


@pytest.fixture
async def harness(database):
    """Open a store with the role of the services."""
    store = await PostgresEventStore.open(database.application, size=2)
    yield Harness(Subject(name="postgres", store=store), "fence")
    await store.close()


def append(execution, credential, *events):
    """Return an append with this credential."""
    return c.Append(**execution.at, credential=credential, batch_id=mint(), events=events or (event("STEP_COMPLETED"),))


async def prepare_writes(harness):
    """Return a valid call for each function that writes for an owner, by name."""
    owned = [await harness.start_owned() for _ in range(8)]
    await (await owned[7].start_child("k")).terminate()
    await harness.store.ask(c.Send(**owned[1].at, chain="*", message_id="m", name="go"))
    acquired = await harness.start_parked()
    acquired.credential = await acquired.acquire()
    return {
        "append": append(owned[0], owned[0].credential),
        "consume": append(owned[1], owned[1].credential, event("MESSAGE_CONSUMED", message_id="m")),
        "take outcomes": append(owned[7], owned[7].credential, event("CHILD_OUTCOME", child_key="k")),
        "park": c.Park(**owned[2].as_owner, batch_id=mint(), waits=(timer(),)),
        "renew": c.Renew(**owned[3].as_owner, ttl_ms=60_000),
        "release": c.Release(**owned[4].as_owner),
        "start children": c.StartChildren(**owned[5].as_owner, children=(CHILD,)),
        "send": c.Send(**acquired.at, chain="*", message_id="m", name="go", sender=owned[6].credential),
        "resume": c.Resume(**acquired.seen, credential=acquired.credential, park_seq=acquired.park_seq),
    }


async def test_every_function_that_writes_for_an_owner_asks_the_fence(harness, owner):
    """I21: if the fence lets nobody pass, no function makes its call."""
    writes = await prepare_writes(harness)

    await owner.execute(FENCE.replace("IS TRUE\n$$", "AND false\n$$"))
    closed = [name for name, call in writes.items() if await harness.store._frequent.make(call)]
    await owner.execute(FENCE)
    opened = [name for name, call in writes.items() if await harness.store._frequent.make(call)]

    assert (closed, opened) == ([], list(writes))


@pytest.mark.parametrize(
    ("condition", "members", "statement"),
    [
        ("h.incarnation = incarnation", {"incarnation": Incarnation(7)}, "SELECT"),
        ("h.token = token", {"token": Token(2**32 + 7)}, "SELECT"),
        ("h.grant_hash = grant_hash", {"grant_secret": mint_grant_secret()}, "SELECT"),
        ("h.token >= epoch << 32", {}, "SELECT event_store.raise_epoch('a test')"),
        ("h.lease_until > now", {}, "UPDATE event_store.heads SET lease_until = 1"),
    ],
    ids=["incarnation", "token", "grant", "epoch", "lease"],
)
async def test_each_condition_of_the_fence_stops_a_stale_write(harness, owner, condition, members, statement):
    """I21: the function leaves the call out, and a mutant without this condition makes it."""
    execution = await harness.start_owned()
    stale = c.Renew(**execution.at, credential=replace(execution.credential, **members), ttl_ms=60_000)
    await owner.execute(statement)

    assert await harness.store._frequent.make(stale) is None

    await owner.execute(FENCE.replace(condition, "true"))

    assert await harness.store._frequent.make(stale) is not None


async def test_postgres_inlines_the_fence(owner):
    """A call of a function for each row would cost more than the comparison."""
    plan = "EXPLAIN SELECT FROM event_store.heads AS h WHERE event_store.holds_grant(h, 1, 1, 'hash', 1, 1)"

    assert "holds_grant" not in str(await owner.fetch(plan))

    await owner.execute(FENCE.replace("IMMUTABLE AS", "IMMUTABLE SET search_path = event_store AS"))

    assert "holds_grant" in str(await owner.fetch(plan))
