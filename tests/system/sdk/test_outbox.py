"""An outbox that Django writes to, and relays that are killed, or whose database fails over."""

import asyncio
import subprocess
import sys
from urllib.parse import urlsplit

import asyncpg
import psycopg
import pytest

import loom
from loom.clock import SystemClock
from loom.kernel import calls as c
from loom.outbox.table import CREATE
from loom.stores.memory import MemoryEventStore
from loom_servicekit.background.retries import poll
from loom_servicekit.database.postgres import make_pool
from tests.fixtures.cli.processes import LOOM, environ
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import FAST, initialised_folder, started_postgres
from tests.fixtures.proxy import running_proxy
from tests.fixtures.sdk.django_settings import describe_database
from tests.fixtures.served_store import run_worker, serve_store
from tools.drills.failover.standby import Pair, fetch, streaming_standby

WAITING = "SELECT count(*) FROM loom_outbox"
TRANSACTIONS = 1000
KILLED_AT = (1, 150, 333, 600, 999)  # calls that the store has carried out, with the repeated ones

APPLICATION = """
import sys
from contextlib import suppress
import django, loom
from django.conf import settings

settings.configure(DATABASES={{"default": {database!r}}})
django.setup()
from django.db import connection, transaction

outbox = loom.Outbox(strict=True)
for order in range({transactions}):
    with suppress(ZeroDivisionError), transaction.atomic():
        id = outbox.start(connection, "ship", order)
        outbox.send(connection, id, "paid", order)
        1 / (order % 2)
"""

WRONG_ALIAS = """
import sys
if {driver!r} == "psycopg2":
    sys.modules["psycopg"] = None
import django, loom
from django.conf import settings

settings.configure(DATABASES={{"default": {database!r}, "shop": {database!r}}})
django.setup()
from django.db import connection, connections, transaction

with transaction.atomic(using="shop"):
    loom.Outbox(strict=True).start(connections["shop"], loom.workflow_ref("ship").options(id="undone"))
    try:
        loom.Outbox(strict=True).start(connection, loom.workflow_ref("ship").options(id="refused"))
    except loom.errors.Invalid as error:
        print(connection.Database.__name__, error)
    loom.Outbox().start(connection, loom.workflow_ref("ship").options(id="logged"))
    transaction.set_rollback(True, using="shop")
"""


class KillingStore(MemoryEventStore):
    """Kills the relay after it has carried out certain calls, before the relay gets the response."""

    relay = None
    calls = 0

    async def ask(self, call):
        answer = await super().ask(call)
        if isinstance(call, c.Start | c.Send):
            self.calls += 1
            if self.calls in KILLED_AT:
                self.relay.kill()
        return answer


@pytest.mark.exhaustive
async def test_exactly_the_committed_transactions_run_once(postgres):
    """Half of them are rolled back."""
    name, shipped = await postgres.create_database(), []
    url = postgres.database_url(name)
    await postgres.execute(CREATE, name)
    program = APPLICATION.format(database=describe_database(url), transactions=TRANSACTIONS)
    await asyncio.to_thread(subprocess.run, [sys.executable, "-c", program], check=True, env=environ())

    @loom.step
    async def pack(order: int, paid: int) -> None:
        shipped.append((order, paid))

    @loom.workflow
    async def ship(ctx: loom.Context, order: int) -> None:
        await pack(order, await ctx.receive("paid", type=int))

    store = KillingStore(SystemClock())
    client, exits = loom.Client(store), []
    async with serve_store(store) as server, asyncpg.create_pool(url, min_size=1) as pool:
        with running_pgbouncer(postgres, urlsplit(url).username) as pooled:
            while not exits or exits[-1]:
                words = ("outbox", "relay", "--url", server.url, "--database", f"{pooled}/{name}")
                store.relay = await asyncio.create_subprocess_exec(*LOOM, *words, env=environ())
                while store.relay.returncode is None and await pool.fetchval(WAITING):  # noqa: ASYNC110 - no event
                    await asyncio.sleep(0.05)
                if store.relay.returncode is None:
                    store.relay.terminate()
                exits.append(await store.relay.wait())
    ids = [head.execution_id async for head in client.list()]
    async with run_worker(client, [ship]):
        await asyncio.gather(*map(client.result, ids))

    assert exits == [-9] * len(KILLED_AT) + [0]
    assert store.calls > TRANSACTIONS
    assert sorted(shipped) == [(order, order) for order in range(1, TRANSACTIONS, 2)]
    for id in ids:
        assert (await store.ask(c.ReadInbox(namespace="default", execution_id=id))).items == ()


@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
async def test_a_call_with_the_wrong_alias_of_django_is_refused_or_logged(postgres, driver):
    """The rollback of the other alias doesn't undo it."""
    name = await postgres.create_database()
    await postgres.execute(CREATE, name)
    program = WRONG_ALIAS.format(database=describe_database(postgres.database_url(name)), driver=driver)

    done = await asyncio.to_thread(
        subprocess.run, [sys.executable, "-c", program], env=environ(), capture_output=True, text=True
    )

    assert done.stdout.startswith(f"{driver} the outbox's start for refused is outside a transaction"), done.stderr
    assert "django.db.connections['default']" in done.stdout
    assert "start for logged is outside a transaction" in done.stderr
    async with asyncpg.create_pool(postgres.database_url(name), min_size=1) as pool:
        assert await pool.fetchval("SELECT array_agg(execution_id) FROM loom_outbox") == ["logged"]
    await postgres.drop_database(name)


async def test_a_relay_on_a_standby_follows_its_address_to_the_primary():
    """It has reconnected too early in a failover. A new address doesn't end the connections to the old one.

    If the URL lists both servers, the relay and the services skip the standby.
    """
    store = MemoryEventStore(SystemClock())
    client = loom.Client(store)
    with initialised_folder() as template, started_postgres(template) as primary:
        await primary.execute(CREATE)
        with streaming_standby(primary, FAST) as standby:
            async with running_proxy() as address, serve_store(store) as server:
                address.target_port = standby.port
                words = ("--url", server.url, "--database", f"postgresql://postgres@127.0.0.1:{address.port}/postgres")
                relay = await asyncio.create_subprocess_exec(
                    *LOOM, "outbox", "relay", *words, env=environ(), stderr=subprocess.PIPE
                )
                try:
                    with psycopg.connect(primary.url) as connection:
                        id = loom.Outbox(client).start(connection, "ship", 17)
                    await Pair(primary, standby).await_shipped()
                    while b"point its URL at the primary" not in (line := await relay.stderr.readline()):
                        assert line
                    assert [head async for head in client.list()] == []

                    address.target_port = primary.port

                    assert await poll(lambda: fetch(primary, f"SELECT ({WAITING}) = 0"), every_s=0.05, within_s=60)
                    assert [head.execution_id async for head in client.list()] == [id]
                finally:
                    relay.terminate()
                    await relay.communicate()

            both = f"postgresql://postgres@127.0.0.1:{standby.port},127.0.0.1:{primary.port}/postgres"
            async with make_pool(both, pooler="transaction", size=1) as pool:
                assert await pool.fetchval("SELECT inet_server_port()") == primary.port
