"""Scenes in which new logins to Postgres fail, while an application's open connections work."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack

import asyncpg

from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import Postgres, initialised_folder, started_postgres
from tools.drills.machine import caller
from tools.drills.machine.site import Site

CLIENTS_MAX = 250  # more than the pooler admits


async def fill_pooler(site: Site) -> None:
    """Other programs take all client connections of PgBouncer."""
    server = await _start_loom(site)
    url = site.opened.enter_context(running_pgbouncer(server, "postgres", size=10)) + "/postgres"

    async with AsyncExitStack() as others:

        async def fill() -> None:
            for _ in range(CLIENTS_MAX):
                try:
                    others.callback((await asyncpg.connect(url)).terminate)
                except asyncpg.PostgresError:
                    return
            site.check(False, "the pooler has refused no login")

        await _call_during(site, url, fill)
    await site.judge_orders()


async def rotate_password(site: Site) -> None:
    """The password changes before the application has the new one."""
    server = await _start_loom(site)
    rules = server.folder / "data/pg_hba.conf"
    rules.write_text(f"host all shop 127.0.0.1/32 scram-sha-256\n{rules.read_text()}")
    await server.execute("CREATE ROLE shop LOGIN PASSWORD 'old' IN ROLE postgres; SELECT pg_reload_conf()")

    url = server.database_url("postgres", "shop:old")
    await _call_during(site, url, lambda: server.execute("ALTER ROLE shop PASSWORD 'new'"))
    await site.judge_orders()


async def _start_loom(site: Site) -> Postgres:
    server = site.opened.enter_context(started_postgres(site.opened.enter_context(initialised_folder())))
    site.url = server.url
    site.work()
    await site.connect()
    await site.await_status(await site.order(), "completed")
    return server


async def _call_during(site: Site, url: str, begin_fault: Callable[[], Awaitable[None]]) -> None:
    words = [sys.executable, "-P", caller.__file__, url]
    process = site.spawn("caller", words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert await asyncio.to_thread(process.stdout.readline) == "ready\n", "the application hasn't started"
    await begin_fault()

    output, _ = await asyncio.to_thread(process.communicate, "go\n")

    site.orders += output.split()
    failed = caller.CALLS - len(output.split())
    site.check(failed == 0, f"{failed} of {caller.CALLS} calls have failed")
    site.check(failed or "calls share the connections" in site.read_log("caller"), "no login was refused")
