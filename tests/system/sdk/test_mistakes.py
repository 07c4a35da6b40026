"""Mistakes with real libraries, as a user's pytest meets them. The ledger is a table in Postgres."""

import re

import pytest

from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.user_tests import run_pytest

CONFTEST = 'pytest_plugins = ["loom.testing.fixtures"]'
LIBRARIES = """
import contextlib, http.server, inspect, os, threading, types, urllib.request
import aiohttp, asyncpg, django, httpx, psycopg, psycopg2, pytest, requests, sqlalchemy
from django.conf import settings
from django.core.mail import send_mail
from django.db import connection
from django.utils import crypto, timezone
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
import loom

URL, INSERT = os.environ["SHOP_URL"], "INSERT INTO ledger VALUES (1)"
settings.configure(
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    EMAIL_BACKEND="django.core.mail.backends.locmem.EmailBackend",
)
effects = []

class Bank(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_POST(self):
        effects.append("post")
        self.wfile.write(b"HTTP/1.1 204 OK\\r\\n\\r\\n")

server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bank)
threading.Thread(target=server.serve_forever, daemon=True).start()
BANK = f"http://127.0.0.1:{server.server_port}"
two, three = psycopg2.connect(URL), psycopg.connect(URL, autocommit=True)
two.autocommit = True
engine = sqlalchemy.create_engine(URL.replace("://", "+psycopg://"), isolation_level="AUTOCOMMIT")

@pytest.fixture
async def warm():
    later = create_async_engine(URL.replace("://", "+asyncpg://"))
    async with (
        asyncpg.create_pool(URL, min_size=1, max_size=1) as pool,
        httpx.AsyncClient(verify=False) as client,
        aiohttp.ClientSession() as session,
    ):
        await pool.execute("DELETE FROM ledger"), await client.post(BANK), await session.post(BANK)
        async with later.connect():
            effects.clear()
        yield types.SimpleNamespace(pool=pool, client=client, session=session, begin=async_sessionmaker(later).begin)
    await later.dispose()

async def insert(warm):
    async with warm.begin() as session:
        await session.execute(sqlalchemy.text(INSERT))

SYNC = {
    "requests": lambda _: requests.post(BANK),
    "httpx": lambda _: httpx.post(BANK, verify=False),
    "urllib": lambda _: urllib.request.urlopen(BANK, b""),
    "psycopg2": lambda _: two.cursor().execute(INSERT),
    "psycopg": lambda _: three.execute(INSERT),
    "sqlalchemy": lambda _: engine.connect().execute(sqlalchemy.text(INSERT)),
    "mail": lambda _: send_mail("paid", "", "a@example.com", ["b@example.com"]),
    "timezone": lambda _: timezone.now(),
    "crypto": lambda _: crypto.get_random_string(5),
}
ASYNC = {
    "pool": lambda warm: warm.pool.execute(INSERT),
    "connect": lambda _: asyncpg.connect(URL),
    "session": insert,
    "warm httpx": lambda warm: warm.client.post(BANK),
    "new httpx": lambda _: httpx.AsyncClient(verify=False).post(BANK),
    "aiohttp": lambda warm: warm.session.post(BANK),
    "orm": lambda _: connection.cursor(),
}

@loom.step
async def charge(): ...

@loom.step
async def refund():
    effects.append("refund")

@pytest.mark.parametrize("name, strict", [*((each, True) for each in SYNC | ASYNC), *((each, False) for each in ASYNC)])
async def test_blocks(local_loom, warm, name, strict):
    @loom.workflow(strict=strict)
    async def order(ctx):
        await charge.options(undo=refund)()
        if inspect.isawaitable(result := (SYNC | ASYNC)[name](warm)):
            await result

    local_loom.work(order)
    head = await local_loom.until((await local_loom.client.start(order)).id, "blocked", "failed", "completed")

    reason = head.waits[0].operator.reason
    assert reason.startswith(f"NotReplaySafe at {__file__}:")
    assert ("ctx.now" if name == "timezone" else "a step") in reason
    rows = await warm.pool.fetchval("SELECT count(*) FROM ledger")  # the pool's only connection is free again
    assert "refund" not in effects
    assert not strict or (rows, effects) == (0, [])
"""
FIXTURES = """
import asyncio, contextvars, time
import pytest, pytest_asyncio
import loom

tenant, ends = contextvars.ContextVar("tenant"), []

@loom.workflow(strict=False)
async def read_clock(ctx):
    time.time()
    return ctx.now().strftime("%H:%M:%S.%f")[:10]

@pytest_asyncio.fixture
async def loop():
    began = time.monotonic()
    await asyncio.sleep(0.2)
    assert time.monotonic() - began > 0.1
    tenant.set("acme")
    async with asyncio.TaskGroup():
        yield asyncio.get_running_loop()
    ends.append(asyncio.get_running_loop())

class TestShop:
    @pytest.fixture
    async def client(self, loop, local_loom):
        self.worker = local_loom.work(read_clock)
        return local_loom.client

    async def test_fixtures_share_the_loop(self, client, loop):
        assert (asyncio.get_running_loop(), tenant.get(), bool(self.worker)) == (loop, "acme", True)
        assert await (await client.start(read_clock)).result() == "22:30:00.0"

@pytest.mark.asyncio
async def test_others_keep_their_loop(loop):
    assert asyncio.get_running_loop() is loop
    assert len(ends) == 1 and ends[0].is_closed()
"""


async def test_calls_of_libraries_block_at_the_users_line(tmp_path, postgres, monkeypatch):
    """The pool comes from an async fixture, without a plugin for those."""
    database = await postgres.create_database()
    await postgres.execute("CREATE TABLE ledger (cents int)", database)
    monkeypatch.setenv("SHOP_URL", postgres.database_url(database))
    monkeypatch.setenv("no_proxy", "*")
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_shop.py").write_text(LIBRARIES)

    code, output = run_pytest(tmp_path, "--tb=short")

    await postgres.drop_database(database)
    assert (code, "23 passed" in output) == (0, True), output


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("words", [["--asyncio-mode=auto"], ["--asyncio-mode=strict", "-pxdist.plugin", "-n1"]])
def test_async_fixtures_work_and_a_warning_fails_no_test(tmp_path, words):
    """The summary has the warning, also from another process."""
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_shop.py").write_text(FIXTURES)
    (tmp_path / "pytest.ini").write_text("[pytest]\nasyncio_default_fixture_loop_scope = function")

    code, output = run_pytest(tmp_path, "-ppytest_asyncio.plugin", "-Werror", *words)

    assert (code, "2 passed" in output) == (0, True), output
    assert output.count("test_shop.py:10 in read_clock `time.time()`: the clock is not replay-safe") == 1


def test_the_page_shows_the_real_reason(tmp_path):
    """docs/workflows/mistakes.md is true."""
    program, reason = re.findall(
        r"```\w+\n(.*?)\n```", (ROOT / "docs" / "workflows" / "mistakes.md").read_text(), re.DOTALL
    )[:2]
    test = "local_loom.work(trial); await (await local_loom.client.start(trial, 'c')).result()"
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "trial.py").write_text(f"{program}\nasync def test(local_loom): {test}")

    code, output = run_pytest(tmp_path, "trial.py", "--show-capture=no")

    assert (code, reason in output.replace(f"{tmp_path}/", "")) == (1, True), output
