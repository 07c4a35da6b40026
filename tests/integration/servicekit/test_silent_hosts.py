"""Connections to a Postgres that is silent: several hosts in a URL, TCP's probes, and a pool behind a NAT."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
import gc
import socket
from contextlib import asynccontextmanager

import pytest

from loom.errors import StoreUnavailable
from loom_servicekit.database import addresses, hosts, probes
from loom_servicekit.database import postgres as pools
from loom_servicekit.database.connecting import NO_RESPONSE, connect
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.tables import OutcomeUnknown
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.proxy import running_proxy
from tests.fixtures.waiting import until

TIMES = ("tcp_keepalives_idle", "tcp_keepalives_interval", "tcp_keepalives_count", "tcp_user_timeout")
OPTIONS = (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT, socket.TCP_USER_TIMEOUT)


@pytest.fixture
async def proxy(postgres):
    async with running_proxy() as proxy:
        proxy.url = proxy.lead(postgres.url)
        yield proxy


@pytest.fixture
def tried(proxy, monkeypatch):
    """Return a list that gets, for each attempt at a connection, whether it goes to the proxy.

    Only those attempts have a short timeout, so that a slow machine still reaches the server.
    """
    attempts, connect_really = [], hosts.asyncpg.connect

    def note(dsn, timeout, **options):
        is_proxy = options["port"] == proxy.port
        attempts.append(is_proxy)
        return connect_really(dsn, timeout=0.05 if is_proxy and timeout < 60 else timeout, **options)

    monkeypatch.setattr(hosts.asyncpg, "connect", note)
    proxy.stall()
    return attempts


async def reach(url):
    await (await connect(url)).close()


@pytest.mark.parametrize("form", ["{}/postgres", "/postgres?host={}"])
async def test_the_second_host_is_reached_and_tried_first_next_time(postgres, proxy, tried, form):
    url = "postgresql://postgres@" + form.format(f"127.0.0.1:{proxy.port},127.0.0.1:{postgres.port}")

    await reach(url)
    await reach(url)

    assert tried == [True, False, False]


@pytest.mark.parametrize(("role", "each"), [("any", [True, False]), ("prefer-standby", [True, False, True, False])])
async def test_hosts_keep_their_order_unless_the_primary_is_wanted(postgres, proxy, tried, role, each):
    url = f"postgresql://postgres@127.0.0.1:{proxy.port},127.0.0.1:{postgres.port}/postgres?target_session_attrs={role}"

    await reach(url)
    await reach(url)

    assert tried == 2 * each


async def test_a_call_with_less_time_than_the_url_moves_on_to_the_second_host(postgres, proxy, tried, monkeypatch):
    monkeypatch.setattr(hosts, "SILENT_S", 0)
    url = f"postgresql://postgres@127.0.0.1:{proxy.port},127.0.0.1:{postgres.port}/postgres?connect_timeout=600"
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(reach(url), 0.05)

    await asyncio.wait_for(reach(url), 30)

    assert tried == [True, False]


async def test_a_silent_host_is_named_beside_one_that_does_not_fit(postgres, proxy, tried):
    places = f"127.0.0.1:{proxy.port},127.0.0.1:{postgres.port}"

    with pytest.raises(StoreUnavailable) as refusal:
        await reach(f"postgresql://postgres@{places}/postgres?target_session_attrs=standby")

    assert refusal.value.detail == NO_RESPONSE


@pytest.fixture
async def silent_address(postgres, monkeypatch):
    """Give the name db.test two addresses, of which the first never responds. Return the sockets that it accepts."""

    async def look_up(name, port, **options):
        assert name == "db.test"
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, 0)) for address in ("127.0.0.2", "127.0.0.1")]

    monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", look_up)
    accepted = []
    async with await asyncio.start_server(lambda _, writer: accepted.append(writer), "127.0.0.2", postgres.port):
        yield accepted
        for writer in accepted:
            writer.close()


@pytest.mark.exhaustive
async def test_the_second_address_of_a_name_is_reached_and_tried_first_next_time(postgres, silent_address):
    url = f"postgresql://postgres@db.test:{postgres.port}/postgres?connect_timeout=2"

    await reach(url)
    await reach(url)

    assert len(silent_address) == 1


async def test_a_call_with_less_time_than_the_url_moves_on_to_the_second_address(postgres, silent_address, monkeypatch):
    monkeypatch.setattr(addresses, "SILENT_S", 0)
    url = f"postgresql://postgres@db.test:{postgres.port}/postgres?connect_timeout=600"
    first = asyncio.create_task(reach(url))
    await until(lambda: silent_address)
    first.cancel()
    await asyncio.wait([first])

    await asyncio.wait_for(reach(url), 30)

    assert len(silent_address) == 1


async def read_times(connection):
    """Return the times of the server's end and of ours."""
    own = connection._transport.get_extra_info("socket")
    assert own.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
    of_server = [int(await connection.fetchval("SELECT current_setting($1)", name)) for name in TIMES]
    return of_server, [own.getsockopt(socket.IPPROTO_TCP, option) for option in OPTIONS]


async def read_pool_times(url, **options):
    async with running_pool(url, **options) as database:
        return await database.run(read_times)


@asynccontextmanager
async def running_pool(url, **options):
    database = await open_pool(url, checks_role=False, **options)
    try:
        yield database
    finally:
        await database.close()


async def test_both_ends_of_a_pool_give_up_after_30_seconds(postgres):
    of_server, own = await read_pool_times(postgres.url)

    assert of_server == [10, 10, 2, 30_000]
    assert own == of_server


async def test_both_ends_of_a_command_give_up_after_five_minutes(postgres):
    async with pools.open_session(postgres.url) as connection:
        of_server, own = await read_times(connection)

    assert of_server == [10, 10, 29, 300_000]
    assert own == of_server


@pytest.mark.parametrize("owner", ["ROLE postgres IN DATABASE", "DATABASE", "URL"])
async def test_a_setting_of_the_operator_wins_at_both_ends(postgres, owner):
    name = await postgres.create_database()
    url = postgres.database_url(name)
    if owner == "URL":
        url += "?tcp_keepalives_idle=77"
    else:
        await postgres.execute(f'ALTER {owner} "{name}" SET tcp_keepalives_idle = 77')

    of_server, own = await read_pool_times(url)
    await postgres.drop_database(name)

    assert of_server[0] == 77
    assert of_server[3] == 0  # it would override the operator's time
    assert own == of_server


async def test_the_user_timeout_of_a_url_applies_to_both_ends(postgres):
    of_server, own = await read_pool_times(f"{postgres.url}?tcp_user_timeout=90000")

    assert of_server == [10, 10, 8, 90_000]
    assert own == of_server


async def test_the_user_timeout_of_a_url_applies_beside_its_other_times(postgres):
    of_server, own = await read_pool_times(f"{postgres.url}?tcp_keepalives_idle=77&tcp_user_timeout=90000")

    assert of_server[0] == 77
    assert of_server[3] == 90_000
    assert own == of_server


async def test_no_setting_goes_through_a_pooler(postgres):
    with running_pgbouncer(postgres, "postgres", size=1) as pooler:
        of_server, own = await read_pool_times(f"{pooler}/postgres?tcp_user_timeout=90000", pooler="transaction")

    assert of_server[3] == 0
    assert own[3] == 90_000


async def test_the_first_silent_connection_expires_the_pool(proxy, monkeypatch, caplog):
    """The others are closed without an error in the log, although their server never confirms that."""
    monkeypatch.setattr(pools, "CLOSE_S", 0.05)
    together = asyncio.Barrier(3)

    def ask(connection):
        return connection.fetchval("SELECT 1")

    async with running_pool(proxy.url, size=3) as database:
        await asyncio.gather(*(database.run(lambda _: together.wait()) for _ in range(3)))
        await until(lambda: database.count_connections()["idle"] == 3)
        proxy.forget()
        database._call_s = 0.4
        with pytest.raises(OutcomeUnknown):
            await database.run(ask)
        database._call_s = pools.CALL_S

        assert await asyncio.gather(*(database.run(ask) for _ in range(3))) == [1, 1, 1]
        await until(lambda: len(proxy._connections) == 3)

    gc.collect()
    assert not caplog.records


def read_check_interval(connection):
    return connection.fetchval("SHOW client_connection_check_interval")


async def test_postgres_ends_a_statement_that_a_pool_has_given_up(postgres, monkeypatch):
    monkeypatch.setattr(probes, "WATCH_EVERY_MS", 10)
    async with running_pool(postgres.url, size=1) as database, pools.open_session(postgres.url) as watcher:
        pid = await database.run(lambda connection: connection.fetchval("SELECT pg_backend_pid()"))
        database._call_s = 0.2

        with pytest.raises(OutcomeUnknown):
            await database.run(lambda connection: connection.execute("SELECT pg_sleep(600)"))

        async def has_ended():
            return not await watcher.fetch("SELECT FROM pg_stat_activity WHERE pid = $1", pid)

        await until(has_ended)


@pytest.mark.parametrize(
    ("query", "interval"),
    [("", "1s"), ("?client_connection_check_interval=7s", "7s"), ("?client_connection_check_interval=0", "0")],
)
async def test_postgres_looks_for_its_client_each_second_unless_the_operator_differs(postgres, query, interval):
    async with running_pool(postgres.url + query) as database:
        assert await database.run(read_check_interval) == interval


async def test_the_check_interval_does_not_go_through_a_pooler(postgres):
    with running_pgbouncer(postgres, "postgres", size=1) as pooler:
        async with running_pool(f"{pooler}/postgres", pooler="transaction") as database:
            assert await database.run(read_check_interval) == "0"
