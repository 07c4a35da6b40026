"""The commits, statements and Python calls of whole workflows on Postgres, with one event store and one idle worker."""

import asyncio
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from dataclasses import replace
from functools import partial

import asyncpg
import pytest

import loom
from loom.clock import SystemClock
from loom.stores.timer_store import MemoryTimerStore
from loom.worker.leases import news
from loom.worker.run import local_children, pause_list
from loom_embedded.store import EmbeddedStore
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
from tests.fixtures.python_calls import count_calls
from tests.fixtures.served_store import run_worker
from tests.fixtures.shapes import WORKFLOWS, child, children, message, three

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


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("workflow", "most"), [(three, 5), (message, 5), (children, 9)], ids=["three", "message", "five"]
)
async def test_workflow_needs_few_commits(served, workflow, most, monkeypatch):
    """The fewest of some runs count: on a busy machine, the worker's next poll may come after the work."""
    url, store, owner = served
    monkeypatch.setattr(local_children, "SHORT_S", 0)  # so that the parent parks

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


class Quiet:
    """An event store that does nothing unless it is called. `address`: its URL, or its embedded store."""

    @asynccontextmanager
    async def open(self, url, *, is_embedded):
        self.store = await PostgresEventStore.open(url)
        notifying = NotifyingStore(self.store) if is_embedded else None
        contact = None if is_embedded else self.store.contact
        settings = EventStoreSettings(dev=True)
        service = build_service(settings, store=self.store, bus=InProcessBus(), notifying=notifying, contact=contact)
        yield [replace(service, background=[each for each in service.background if isinstance(each, LongPolls)])]
        await self.store.close()

    async def wait_for_poll(self):
        async with asyncio.timeout(30):
            while "default" not in self.store.waiting_claims._waiting:  # noqa: ASYNC110 - calls nothing that counts
                await asyncio.sleep(0.01)

    async def count_least(self, workflow, counter, most, talk=None):
        """Return the least growth of a counter in some runs. A worker's start and a busy machine add to others."""
        counts = []
        async with loom.Client(self.address) as client, run_worker(client, [workflow, child], poll_wait_ms=120_000):
            while len(counts) < 3 or (min(counts) > most and len(counts) < 15):
                await self.wait_for_poll()
                before, execution = counter(), await client.start(workflow)
                if talk:
                    await talk(execution)
                await execution.result()
                await self.wait_for_poll()
                counts.append(counter() - before)
        return min(counts)


@pytest.fixture
async def quiet(request, postgres, monkeypatch):
    """Yield such an event store, which is embedded if the parameter says so."""
    monkeypatch.setattr(app, "LongPolls", partial(LongPolls, look_again_s=NEVER_S))
    monkeypatch.setattr(long_polls, "OPEN_S", NEVER_S)
    monkeypatch.setattr(shard_map, "FRESH_S", NEVER_S)  # in place of the loop that keeps the map fresh
    monkeypatch.setattr(news, "SETTLE_S", NEVER_S)
    monkeypatch.setattr(pause_list, "FRESH_S", NEVER_S)
    quiet, is_embedded = Quiet(), getattr(request, "param", "") == "embedded"
    async with migrated_database(postgres) as database, AsyncExitStack() as stack:
        open_services = partial(quiet.open, database.application, is_embedded=is_embedded)
        if is_embedded:
            quiet.address = await stack.enter_async_context(EmbeddedStore(open_services))
        else:
            services = await stack.enter_async_context(open_services())
            quiet.address = (await stack.enter_async_context(run_server(create_app(services)))).url
        yield quiet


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


@loom.workflow
async def three_with_statuses(ctx):
    """Set a status before each step, and one at the end."""
    for number in range(3):
        ctx.set_status(number)
        await book()
    ctx.set_status("done")


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("workflow", [three, three_with_undos, three_with_statuses], ids=["plain", "undos", "statuses"])
async def test_three_steps_need_six_statements(quiet, statements, workflow):
    """They are five commits, and the read of the result."""
    assert await quiet.count_least(workflow, statements.__len__, 6) == 6, statements[-10:]


@pytest.mark.parametrize("quiet", ["embedded"], indirect=True)
async def test_five_local_children_need_seven_statements(quiet, statements, monkeypatch):
    """The children share two of them, and their parent writes all outcomes with its step. No supervisor takes part."""
    monkeypatch.setattr(local_children.ChildHost, "_is_short", lambda *_: True)
    monkeypatch.setattr(local_children, "STAY_S", NEVER_S)

    assert await quiet.count_least(children, statements.__len__, 7) == 7, statements[-10:]


@pytest.mark.parametrize("quiet", ["embedded"], indirect=True)
async def test_a_message_of_a_conversation_needs_three_statements(quiet, statements):
    """The client answers while the worker parks. The start, the first message and the end may take ten more."""
    replies, messages = asyncio.Queue(), 20

    @loom.step
    async def reply() -> None:
        replies.put_nowait(None)

    @loom.workflow
    async def conversation(ctx):
        for _ in range(messages):
            await ctx.receive("go")
            await reply()

    async def talk(execution):
        for _ in range(messages):
            await execution.send("go")
            await replies.get()

    assert await quiet.count_least(conversation, statements.__len__, most := 3 * messages + 10, talk) <= most


@pytest.mark.parametrize("quiet", ["embedded"], indirect=True)
async def test_a_waiting_message_needs_one_statement(quiet, statements):
    """Its sending takes another. The start, the park, the reads of the inbox and the end may take 40 more."""
    messages = 60

    @loom.workflow
    async def backlog(ctx):
        await ctx.receive("begin")
        for _ in range(messages):
            await ctx.receive("go")
            await book()

    async def talk(execution):
        for _ in range(messages):
            await execution.send("go")
        await execution.send("begin")

    assert await quiet.count_least(backlog, statements.__len__, most := 2 * messages + 40, talk) <= most


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("quiet", "most"), [("http", 2_499), ("embedded", 1_581)], indirect=["quiet"])
async def test_three_steps_need_few_python_calls_outside_the_worker(quiet, most):
    """`test_python_calls.py` sees neither the shards, locks and batches of Postgres, nor the thread of the services.

    Each bound is 15 % above its count.
    """
    there = ExitStack()

    async def run_there(act):
        is_embedded = isinstance(quiet.address, EmbeddedStore)
        return await quiet.address._thread.run(lambda _: asyncio.sleep(0, act())) if is_embedded else {}

    def count():
        return sum(times for name, times in (*own.items(), *other.items()) if not name.startswith("loom.worker."))

    other = await run_there(lambda: there.enter_context(count_calls()))
    with count_calls() as own:
        least = await quiet.count_least(three, count, most)
    await run_there(there.close)

    assert 0.8 * most < least <= most
