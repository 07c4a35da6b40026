"""Steps with a transaction of Django, and through PgBouncer."""

import asyncio
import subprocess
import sys
from urllib.parse import urlsplit

import asyncpg
import pytest

import loom
from loom.receipts import CREATE, prune
from loom.stores.memory import MemoryEventStore
from tests.fixtures.cli.processes import environ
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.sdk.django_settings import describe_database
from tests.fixtures.served_store import run_worker

ENTRIES = "CREATE TABLE entries (id serial PRIMARY KEY)"

APPLICATION = """
import sys
from contextlib import nullcontext, suppress
if {driver!r} == "psycopg2":
    sys.modules["psycopg"] = None
import loom, loom.django
from django.conf import settings
from loom.testing import Loom, run_virtually

settings.configure(DATABASES={{"default": {database!r}, "shop": {database!r}}})
loom.django.setup()
from django.db import DatabaseError, connection, connections, models, transaction

class Entry(models.Model):
    id = models.AutoField(primary_key=True)
    class Meta:
        app_label, db_table = "shop", "entries"

def add(connection, how: str) -> int:
    entries = Entry.objects.using(connection.alias)
    id = entries.create().id
    if how == "raises in on_commit":
        transaction.on_commit(lambda: 1 / 0, using=connection.alias)
    with suppress(DatabaseError), nullcontext() if how == "catches" else transaction.atomic(using=connection.alias):
        entries.create(id=id)
    return id

async def add_async(connection, how: str): ...

STEPS = {{
    "crashes": loom.step(transaction=connection)(add),
    "raises in on_commit": loom.step(transaction=connections["shop"], retry=None)(add),
    "catches": loom.step(transaction=connection)(add),
    "is async": loom.step(transaction=connection)(add_async),
}}

@loom.workflow
async def book(ctx: loom.Context, how: str):
    try:
        return await STEPS[how](how)
    except loom.StepFailed as error:
        return error.message

async def scenario():
    async with Loom() as env:
        env.work(book, crash_at="STEP_COMPLETED")
        for how in STEPS:
            print(await (await env.client.start(book, how)).result())

run_virtually(scenario)
print(list(Entry.objects.order_by("id").values_list("id", flat=True)))
"""


@pytest.mark.parametrize("driver", ["psycopg", "psycopg2"])
async def test_the_models_of_django_are_written_once(postgres, driver):
    """Also through another alias, and beside a savepoint."""
    name = await postgres.create_database()
    await postgres.execute(CREATE + ENTRIES, name)
    program = APPLICATION.format(database=describe_database(postgres.database_url(name)), driver=driver)

    done = await asyncio.to_thread(
        subprocess.run, [sys.executable, "-c", program], env=environ(), capture_output=True, text=True
    )

    assert done.returncode == 0, done.stderr
    crashed, raised, caught, is_async, rows = done.stdout.splitlines()
    assert (crashed, raised, rows) == ("1", "2", "[1, 2]")
    assert "savepoint" in caught
    assert "write it with `def`" in is_async
    await postgres.drop_database(name)


async def test_steps_share_the_connections_of_pgbouncer(postgres):
    """Each first attempt fails. No setting and no cursor stays in a session."""
    name, client = await postgres.create_database(), loom.Client(MemoryEventStore())
    await postgres.execute(CREATE + ENTRIES, name)

    @loom.step(transaction=lambda: pool, retry=loom.Retry(2, initial=0))
    async def insert(connection) -> int:
        id = await connection.fetchval("INSERT INTO entries DEFAULT VALUES RETURNING id")
        return id // (loom.this_step().attempt - 1)

    @loom.workflow
    async def book(ctx: loom.Context) -> list[int]:
        return sorted(await asyncio.gather(*(insert() for _ in range(20))))

    with running_pgbouncer(postgres, urlsplit(postgres.url).username) as pooled:
        async with asyncpg.create_pool(f"{pooled}/{name}", statement_cache_size=0) as pool, run_worker(client, [book]):
            ids = await (await client.start(book)).result()

            assert ids == await pool.fetchval("SELECT array_agg(id ORDER BY id) FROM entries")
            assert await pool.fetchval("SHOW idle_in_transaction_session_timeout") == "0"
            assert await prune(pool, client, older_than=0) == (0, 20)
    await postgres.drop_database(name)
