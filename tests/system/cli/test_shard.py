"""`loom shard` on real primaries and standbys. Whatever is wrong with its URLs, it deletes no row's only copy."""

import asyncio
import io
import os
import time
from contextlib import AsyncExitStack, ExitStack
from signal import SIGCONT, SIGQUIT, SIGSTOP

import pytest

from loom.kernel import calls as c
from loom_conformance.harness import mint_grant_secret
from loom_embedded.schemas import SCHEMAS
from loom_event_store.placements import Placements
from loom_event_store.postgres import splits
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.background.retries import poll
from loom_servicekit.database.migrations import migrate
from loom_servicekit.database.tables import Elsewhere
from tests.fixtures.event_stores import EventStoreDatabase, migrated_database
from tests.fixtures.postgres import FAST, initialised_folder, started_postgres, stop_postgres
from tests.fixtures.routing import PlacedStore, serve_shard
from tests.fixtures.served_store import write_key
from tests.fixtures.shards import enter, fetch, fill, make_shards, open_statements, read_rows, run_loom
from tests.fixtures.stores import on_postgres
from tools.drills.failover.standby import Pair, streaming_standby


class Crash(BaseException):
    pass


class CrashAt(io.StringIO):
    """An output that ends the command when it reports a step."""

    def __init__(self, step):
        super().__init__()
        self._sign = f"{step}/7"

    def write(self, text):
        if text.startswith(self._sign):
            raise Crash
        return super().write(text)


class Site:
    """A database whose owner is no superuser, with the namespaces `gone` and `kept`, and a standby."""

    def __init__(self, server, name, opened):
        self.server, self.name, self._opened = server, name, opened
        self.main = server.database_url(name)
        self.flags = ["--no-check"]  # of each split

    def copy(self, server=None):
        return self._opened.enter_context(streaming_standby(server or self.server, FAST))

    async def split(self, *flags, source=None, standby=None, user=None, output=None, namespace="gone"):
        source, standby = (
            each.database_url(self.name, user) for each in (source or self.server, standby or self.standby)
        )
        words = f"shard split {namespace} --to east --url http://127.0.0.1:1/east --main-url http://127.0.0.1:1"
        return await run_loom(
            *words.split(), "--database", source, "--standby", standby, *self.flags, *flags, output=output
        )

    async def crash_at(self, step):
        with pytest.raises(Crash):
            await self.split("--yes", output=(output := CrashAt(step)))
        assert ("no shard serves gone" in output.getvalue()) == (2 <= step < 5)

    async def check_refused(self, reason, *flags, **options):
        before = await read_rows(self.main)
        code, printed = await self.split("--yes", *flags, **options)
        assert code != 0
        assert reason in printed
        assert await read_rows(self.main) == before

    async def check_divided(self):
        assert await read_rows(self.main) == self.kept | self.common
        assert await read_rows(self.standby.database_url(self.name)) == self.gone | self.common
        journal = "SELECT name FROM retention.installation"
        assert await fetch(self.main, journal) != await fetch(self.standby.database_url(self.name), journal)


@pytest.fixture(scope="module")
def primary():
    """Start a small server, which is quick to copy. A copy must not remove the WAL that a slow standby still needs."""
    with initialised_folder() as template, started_postgres(template, FAST | {"wal_keep_size": "256MB"}) as server:
        asyncio.run(server.execute("CREATE ROLE keeper LOGIN CREATEROLE"))
        yield server


@pytest.fixture
async def site(primary):
    """Yield a filled database with its standby."""
    name = await primary.create_database()
    await primary.execute(f"ALTER DATABASE {name} OWNER TO keeper")
    database = EventStoreDatabase(primary.database_url(name, "keeper"), primary.database_url(name, "loom_app"), name)
    await migrate(database.owner, SCHEMAS)
    await fetch(database.owner, "INSERT INTO retention.policies VALUES ('/', '{}')")
    with ExitStack() as opened:
        site = Site(primary, name, opened)
        async with on_postgres("postgres", database) as site.subject:
            site.common = await read_rows(site.main)
            site.gone, site.kept = [await fill(site.subject, site.main, each) for each in ("gone", "kept")]
            site.standby = site.copy()
            yield site
    await primary.drop_database(name)


async def test_split_waits_for_the_operator_to_promote(site):
    """The owner may not promote. Without --yes, the command only prints its plan."""
    code, plan = await site.split(user="keeper")
    assert (code, "Promote it when" in plan, "names a sender" in plan) == (0, True, True)
    assert await fetch(site.main, "SELECT 1 FROM event_store.splits") == []

    output = io.StringIO()
    split = asyncio.create_task(site.split("--yes", user="keeper", output=output))

    async def is_asking():
        return split.done() or "promote it now" in output.getvalue()

    await poll(is_asking, every_s=0.05, within_s=60)
    with pytest.raises(Elsewhere):
        await enter(site.subject, "gone").start()
    await site.standby.execute("SELECT pg_promote()")

    assert (await split)[0] == 0, output.getvalue()
    await site.check_divided()
    _, listed = await run_loom("shard", "list", "--database", site.main)
    assert "east http://127.0.0.1:1/east gone" in " ".join(listed.split())


async def test_only_the_new_shard_calls_the_tickets_of_a_moved_namespace(site):
    """Both shards have the rows of both waitlists."""
    code, printed = await site.split("--yes")
    assert code == 0, printed
    moved = EventStoreDatabase(
        *(site.standby.database_url(site.name, user) for user in ("keeper", "loom_app")), site.name
    )
    await site.standby.execute("DROP TABLE event_store.test_clock", site.name)  # the new store brings its own

    async with on_postgres("postgres", moved) as east:
        for subject, namespace in ((site.subject, "kept"), (east, "gone")):
            await subject.pass_time(10_000)
            (waitlist,) = (await subject.store.ask(c.ListDueWaitlists())).items
            called = await subject.store.ask(c.CallTickets(namespace=waitlist.namespace, rate="api", key=waitlist.key))

            assert [park.execution.namespace for park in called.parks] == [namespace]


async def test_split_survives_a_crash_and_swapped_urls_at_every_step(site):
    """I75: after its promotion, the copy has the same name and rows as its source."""
    await site.check_refused("the same database", standby=site.server)
    reasons = 2 * ["names a standby"] + 2 * ["swapped"] + 3 * ["names the shard east"]
    for step, reason in enumerate(reasons, 1):
        await site.crash_at(step)
        await site.check_refused(reason, source=site.standby, standby=site.server)
        await site.check_refused("name exactly these", namespace="kept")

    assert (await site.split("--yes"))[0] == 0
    await site.check_divided()
    stop_postgres(site.standby, SIGQUIT)
    await site.check_refused("only east has all rows", "--abort", "--accept-loss")


async def test_copied_lease_delays_nobody(site):
    """The promotion raises the epoch. The stores' clock stands still, so the lease itself never expires."""
    harness = enter(site.subject, "gone")
    head = await (await harness.start_owned()).head()
    await site.split("--yes")
    queue = {"namespace": "gone", "queue": harness.queue, "workflows": (head.workflow_key,)}

    east = await PostgresEventStore.open(site.standby.database_url(site.name, "loom_app"), size=1)
    claims = await east.ask(c.ClaimRunnable(**queue, max=1, grant_secret=mint_grant_secret(), owner="next"))
    await east.close()

    assert [claimed.head.ref for claimed in claims.items] == [head.ref]


async def test_only_one_copy_takes_over(site):
    """I75: the other has all rows of the fence's moment, too, but not the writes that the first has acknowledged."""
    other = site.copy()
    await site.crash_at(5)
    orphans = await fetch(site.standby.database_url(site.name), "SELECT batch FROM retention.new_batches")
    assert orphans == ["gone/2027/a"], "from its first moment, the copy can't delete the source's archive objects"
    await site.check_refused("isn't the server that got", standby=other)
    await other.execute("SELECT pg_promote()")
    await site.check_refused("isn't the server that got", standby=other)
    stop_postgres(site.standby, SIGQUIT)

    await site.check_refused("may have acknowledged writes", "--abort")
    assert (await site.split("--abort", "--accept-loss"))[0] == 0
    assert await read_rows(site.main) >= site.gone
    await enter(site.subject, "gone").start()


async def test_standby_that_lacks_writes_gets_nothing(site):
    """I75: the standby stops after the plan, and is promoted without the last start."""
    await site.crash_at(1)
    copy = site.standby.database_url(site.name)
    assert await poll(lambda: fetch(copy, "SELECT 1 FROM event_store.splits"), every_s=0.05, within_s=30)
    await Pair(site.server, site.standby).disconnect()
    last = await enter(site.subject, "gone").start()
    await site.check_refused("didn't get the last writes", "--wait", "200ms")
    await site.standby.execute("SELECT pg_promote()")
    await site.check_refused("promoted too early")
    await site.check_refused("destroy the standby first", "--abort")
    stop_postgres(site.standby, SIGQUIT)

    assert (await site.split("--abort"))[0] == 0
    await last.claim()
    assert (await site.split("--yes", standby=site.copy()))[0] == 0


async def test_takeover_waits_for_other_standbys_and_cached_maps(site, monkeypatch):
    """I75: a failover to the frozen standby would make two owners, and an old map would allow stale reads."""
    other, receiver = site.copy(), "SELECT pid FROM pg_stat_wal_receiver WHERE status = 'streaming'"
    await site.crash_at(3)
    assert await poll(lambda: fetch(other.url, receiver), every_s=0.05, within_s=30)
    (pid,) = await fetch(other.url, receiver)
    os.kill(pid, SIGSTOP)
    try:
        await site.check_refused("a standby of main lags", "--wait", "200ms")
    finally:
        os.kill(pid, SIGCONT)
    monkeypatch.setattr(splits, "FRESH_S", 3)
    began_at = time.monotonic()

    await site.crash_at(5)

    assert time.monotonic() - began_at >= 3


@pytest.mark.parametrize("last_step", [1, 3])
async def test_failover_that_undoes_steps_never_condemns_the_new_shard(site, last_step):
    """A disconnected standby replaces the source, after the new shard has taken over."""
    await site.crash_at(last_step)
    stale, east = site.copy(), site.standby.database_url(site.name)
    await stale.execute("SELECT pg_promote()")
    await site.crash_at(5)
    site.server, site.main = stale, stale.database_url(site.name)

    if last_step == 3:
        assert (await site.split("--yes"))[0] == 0
        await site.check_divided()
    else:
        await site.check_refused("keep both databases")
        databases = ("--database", site.main, "--database", east)
        assert (await run_loom("shard", "place", "gone", "--to", "east", "--settle", *databases))[0] == 0
        assert "warning" not in (await run_loom("shard", "list", *databases))[1]


async def test_split_needs_a_standby(site):
    """A copy that is promoted already may lack writes."""
    await site.standby.execute("SELECT pg_promote()")
    await site.check_refused("isn't a physical standby")


async def test_plan_tries_what_later_steps_need_and_names_the_tables_of_the_application(site):
    """Step 5 needs the function, when the source has given the namespaces away."""
    await fetch(site.main, "CREATE TABLE customers ()")
    code, plan = await site.split(user="keeper")
    assert (code, "(public.customers)" in plan) == (0, True)

    await fetch(site.main, "REVOKE EXECUTE ON FUNCTION pg_current_wal_flush_lsn FROM PUBLIC")
    await site.check_refused("doesn't show how far its standbys are", "--wait", "1s", user="keeper")
    await fetch(site.main, "REVOKE DELETE ON timers.timers FROM keeper")
    await site.check_refused("may not change timers.timers", "--wait", "1s", user="keeper")
    assert await fetch(site.main, "SELECT 1 FROM event_store.splits") == []


async def test_split_needs_the_tables_of_retention(site):
    """Retention has swept, but this database has no report. The new shard would delete by the default times."""
    await fetch(
        site.main, "INSERT INTO event_store.leader_leases (name, term, last_run) VALUES ('retention.sweep', 1, 1)"
    )
    await site.check_refused("retention keeps its tables outside")

    await fetch(
        site.main, "INSERT INTO retention.sweeps (started_at, dry_run, report, number) VALUES (1, false, '{}', 0)"
    )
    assert (await site.split())[0] == 0


async def test_split_needs_both_event_stores_in_their_places(site, tmp_path):
    """Each of these mistakes would end in an outage of the namespace."""
    write_key(keys := tmp_path / "keys")
    async with AsyncExitStack() as opened:

        async def serve(name, database="main", **options):
            return (
                await opened.enter_async_context(serve_shard(name, PlacedStore(Placements(own=database)), **options))
            ).url

        main, east = await serve("main"), await serve("east")
        site.flags = ["--main-url", main, "--url", east]
        await site.check_refused("correct LOOM_DB_URL of east")
        await opened.enter_async_context(open_statements(site.standby.database_url(site.name)))
        await site.check_refused("correct LOOM_SHARD", "--url", await serve("main"))
        await site.check_refused("isn't a copy of main", "--url", await serve("east", "east"))
        await site.check_refused("the same keys", "--url", await serve("east", keys=keys))
        await site.check_refused("event store of east", "--url", f"{east}/v2")
        await site.check_refused("event store of main", "--main-url", east, "--url", main)

        assert "gnoe has no executions" in (await site.split(namespace="gnoe"))[1]
        code, printed = await site.split("--yes")
        assert (code, "set its LOOM_RETENTION_URL" in printed) == (0, True)


async def test_cleanup_waits_for_the_end_of_a_split(site):
    """An abort of an unfinished split may need the source's rows."""
    await site.crash_at(5)

    databases = ("--database", site.main, "--database", site.standby.database_url(site.name))
    assert "isn't finished" in (await run_loom("shard", "clean", "--yes", *databases))[1]
    assert await read_rows(site.main) >= site.gone


async def test_second_split_reaches_every_shard(site):
    """The first shard takes no part in it, but must know the third."""
    await site.split("--yes")
    east, west = (each.database_url(site.name) for each in (site.standby, site.copy(site.standby)))
    words = f"shard split gone --to west --url http://127.0.0.1:1/west --standby {west} --database {east}".split()
    words += ("--yes", "--no-check")

    assert "add --database for main" in (await run_loom(*words))[1]
    assert (await run_loom(*words, "--database", site.main))[0] == 0

    assert [await read_rows(url) - site.common for url in (site.main, east, west)] == [site.kept, set(), site.gone]
    assert (await site.subject.store.read_placements()).locate("gone") == "west"


async def test_place_moves_only_empty_namespaces_and_settles_claims(postgres):
    """The order of the databases doesn't matter."""
    async with (
        migrated_database(postgres) as main,
        migrated_database(postgres) as east,
        on_postgres("p", main) as subject,
    ):
        await make_shards({"main": (main.owner, "http://main"), "east": (east.owner, "http://east")}, {})
        await enter(subject, "used").start()

        async def shard(words):
            return await run_loom("shard", *words.split(), "--database", east.owner, "--database", main.owner)

        assert "has rows in event_store.heads" in (await shard("place used --to east"))[1]
        assert "shard west: add its --database" in (await shard("place new --to west"))[1]
        assert (
            (await shard("place new --to east"))[0] == (await shard("set-url --shard east --url http://other"))[0] == 0
        )
        assert await fetch(east.owner, "SELECT event_store.owns('new')") == [True]
        with pytest.raises(Elsewhere):
            await enter(subject, "new").start()

        await postgres.execute("TRUNCATE event_store.placements, event_store.shards", main.name)  # as by a restore
        stray = await enter(subject, "new").start()
        assert (await shard("list"))[0] == 1
        assert "2 shards claim new" in (await shard("clean --yes"))[1]
        assert "both claim new" in (await shard("place new --to east"))[1]
        assert (await shard("place new --to east --settle"))[0] == (await shard("list"))[0] == 0
        assert (await subject.store.read_placements()).urls["east"] == "http://other"
        with pytest.raises(Elsewhere):
            await stray.claim()

        stored = "SELECT namespace FROM event_store.heads ORDER BY 1"
        assert "main new 1 1" in " ".join((await shard("clean"))[1].split())
        assert await fetch(main.owner, stored) == ["new", "used"]
        assert (await shard("clean --yes"))[0] == 0
        assert await fetch(main.owner, stored) == ["used"]


async def test_restore_reads_the_databases_of_other_shards(postgres, monkeypatch):
    """No event store runs, and the backup has never heard of the other shard."""
    async with migrated_database(postgres) as main, migrated_database(postgres) as east:
        shards = {"main": (main.owner, "http://127.0.0.1:1"), "east": (east.owner, "http://127.0.0.1:1/east")}
        await make_shards(shards, {"orders": "east"})
        monkeypatch.setenv("LOOM_SHARD_DB_URLS", f"{main.owner} {east.owner}")
        words = "restore", "finish", "--reason", "disk lost", "--database", main.owner

        assert (await run_loom(*words))[0] == 0
        await postgres.execute("TRUNCATE event_store.placements, event_store.shards", main.name)
        code, printed = await run_loom(*words)

        assert (code, "main and the shard east both claim orders" in printed) == (1, True)
        assert await fetch(east.owner, "SELECT reason FROM event_store.restores") == []
