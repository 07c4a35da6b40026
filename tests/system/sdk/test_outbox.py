"""An outbox that Django writes to, and relays that are killed while they deliver it through PgBouncer."""

import asyncio
import subprocess
import sys
from urllib.parse import urlsplit

import asyncpg

import loom
from loom.clock import SystemClock
from loom.kernel import calls as c
from loom.outbox.table import CREATE
from loom.stores.memory import MemoryEventStore
from tests.fixtures.cli.processes import LOOM, environ
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.served_store import run_worker, serve_store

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

outbox = loom.Outbox()
for order in range({transactions}):
    with suppress(ZeroDivisionError), transaction.atomic():
        id = outbox.start(connection, "ship", order)
        outbox.send(connection, id, "paid", order)
        1 / (order % 2)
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


async def test_exactly_the_committed_transactions_run_once(postgres):
    """Half of them are rolled back."""
    name, shipped = await postgres.create_database(), []
    url = postgres.database_url(name)
    await postgres.execute(CREATE, name)
    at = urlsplit(url)
    database = {"ENGINE": "django.db.backends.postgresql", "NAME": name, "USER": at.username}
    database |= {"PASSWORD": at.password, "HOST": at.hostname, "PORT": at.port}
    program = APPLICATION.format(database=database, transactions=TRANSACTIONS)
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
        with running_pgbouncer(postgres, at.username) as pooled:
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
