"""The commits and statements of whole workflows on Postgres, with one event store and one idle worker."""

from dataclasses import replace
from functools import partial

import asyncpg
import pytest

import loom
from loom.clock import SystemClock
from loom.stores.timer_store import MemoryTimerStore
from loom_event_store import app
from loom_event_store.app import build_service
from loom_event_store.polls import long_polls
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.wakeups import NotifyingStore
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.routing import shard_map
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.background.retries import poll
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from loom_supervisor.app import build_service as build_supervisor
from loom_supervisor.settings import SupervisorSettings
from tests.fixtures.console_server import run_server
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.served_store import run_worker
from tests.fixtures.shapes import WORKFLOWS, children, message, three

NEVER_S = 3600.0
COUNTER = """
CREATE TABLE public.commits (id xid8 PRIMARY KEY);
CREATE FUNCTION public.note() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
BEGIN
    INSERT INTO public.commits VALUES (pg_current_xact_id()) ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
""" + "".join(
    f"CREATE TRIGGER counted AFTER INSERT OR UPDATE ON event_store.{table} FOR EACH ROW EXECUTE FUNCTION note();"
    for table in ("heads", "events", "inbox")
)


@pytest.fixture
async def served(postgres):
    """Yield the URL of an event store with a supervisor, its store, and a connection that counts commits."""
    async with migrated_database(postgres) as database:
        owner, store = await asyncpg.connect(database.owner), await PostgresEventStore.open(database.application)
        await owner.execute(COUNTER)
        bus, notifying = InProcessBus(), NotifyingStore(store)
        services = [
            build_supervisor(
                SupervisorSettings(dev=True),
                store=notifying,
                timers=MemoryTimerStore(SystemClock()),
                bus=bus,
                owner="a",
            ),
            build_service(EventStoreSettings(dev=True), store=store, bus=bus, notifying=notifying, is_alone=True),
        ]
        async with run_server(create_app(services)) as server:
            yield server.url, store, owner
        await store.close()
        await owner.close()


@pytest.mark.parametrize(
    ("workflow", "most"), [(three, 5), (message, 5), (children, 9)], ids=["three", "message", "five"]
)
async def test_workflow_needs_few_commits(served, workflow, most):
    """The fewest of some runs count: on a busy machine, the worker's next poll may come after the work."""
    url, store, owner = served

    async def is_idle(parked=None):
        is_parked = parked is None or await owner.fetchval("SELECT bool_or(status = 'parked') FROM event_store.heads")
        return is_parked and "default" in store.waiting_claims

    async def count_commits():
        await owner.execute("TRUNCATE public.commits")
        assert await poll(is_idle, every_s=0.01, within_s=30)
        execution = await client.start(workflow)
        if workflow is message:
            assert await poll(lambda: is_idle(execution), every_s=0.01, within_s=30)
            await execution.send("go")
        await execution.result()
        return await owner.fetchval("SELECT count(*) FROM public.commits")

    async with loom.Client(url) as client, run_worker(url, WORKFLOWS):
        counts = [await count_commits()]
        while counts[-1] > most and len(counts) < 10:
            counts.append(await count_commits())

    assert counts[-1] <= most, counts


@pytest.fixture
def statements(monkeypatch):
    """Return a list that gets each statement which this process sends to Postgres, even BEGIN and COMMIT."""
    sent = []

    def note_calls(send):
        def note(connection, text, *arguments, **options):
            sent.append(text)
            return send(connection, text, *arguments, **options)

        return note

    for name in ("execute", "executemany", "fetch", "fetchrow", "fetchval"):
        monkeypatch.setattr(asyncpg.Connection, name, note_calls(getattr(asyncpg.Connection, name)))
    return sent


@pytest.fixture
async def served_without_loops(postgres, monkeypatch):
    """Yield the URL of an event store that does nothing unless it is called, and its store."""
    monkeypatch.setattr(app, "LongPolls", partial(LongPolls, look_again_s=NEVER_S))
    monkeypatch.setattr(long_polls, "HELD_S", NEVER_S)
    monkeypatch.setattr(shard_map, "FRESH_S", NEVER_S)  # in place of the loop that keeps the map fresh
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(database.application)
        service = build_service(EventStoreSettings(dev=True), store=store, bus=InProcessBus())
        polls = [each for each in service.background if isinstance(each, LongPolls)]
        async with run_server(create_app([replace(service, background=polls)])) as server:
            yield server.url, store
        await store.close()


@loom.step
async def book() -> None:
    """Do nothing."""


@loom.workflow
async def three_with_undos(ctx):
    """Owe three undos, of which one is final before the end."""
    async with ctx.saga():
        await book.options(undo=book)()
    for _ in range(2):
        await book.options(undo=book)()


@pytest.mark.parametrize("workflow", [three, three_with_undos], ids=["plain", "undos"])
async def test_three_steps_need_six_statements(served_without_loops, statements, workflow):
    """They are five commits, and the read of the result. The fewest of some runs count: a worker's start has others."""
    url, store = served_without_loops

    async def is_idle():
        return "default" in store.waiting_claims

    async def list_statements():
        assert await poll(is_idle, every_s=0.01, within_s=30)
        statements.clear()
        await (await client.start(workflow)).result()
        assert await poll(is_idle, every_s=0.01, within_s=30)
        return list(statements)

    async with loom.Client(url) as client, run_worker(url, [workflow], poll_wait_ms=120_000):
        runs = [await list_statements() for _ in range(5)]

    assert min(map(len, runs)) == 6, runs[-1]
