"""One host name has the addresses of a primary and of its standby."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
import signal
import socket
from contextlib import suppress
from dataclasses import dataclass

import pytest

from loom.errors import StoreUnavailable
from loom_servicekit.database.connecting import connect
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import FAST, Postgres, initialised_folder, start_postgres, started_postgres, stop_postgres
from tools.drills.failover.standby import streaming_standby

PRIMARY = "127.0.0.1"
STANDBY = "127.0.0.2"


@dataclass
class Servers:
    """Both servers, on one port. `addresses` is the answer of DNS for db.test."""

    primary: Postgres
    addresses: list

    @property
    def url(self):
        return f"postgresql://postgres@db.test:{self.primary.port}/postgres"


@pytest.fixture(scope="module")
def pair():
    (port,) = keepable_ports(1)
    with (
        initialised_folder() as template,
        started_postgres(template, port=port) as primary,
        streaming_standby(primary, {**FAST, "listen_addresses": STANDBY, "port": str(port)}),
    ):
        servers = Servers(primary, [])
        yield servers
        stop_postgres(servers.primary)


@pytest.fixture
async def servers(pair, monkeypatch):
    async def look_up(name, port, **options):
        assert name == "db.test"
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, 0)) for address in pair.addresses]

    monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", look_up)
    pair.addresses = [PRIMARY, STANDBY]
    return pair


async def reach(url):
    """Return the address of the server that a new connection goes to."""
    connection = await connect(url)
    try:
        return await connection.fetchval("SELECT host(inet_server_addr())")
    finally:
        await connection.close()


def write(connection):
    return connection.fetchval("SELECT txid_current()")


@pytest.mark.parametrize("query", ["", "?target_session_attrs=read-write"])
async def test_a_pool_writes_again_after_the_primary_has_restarted(servers, query):
    pool = await open_pool(servers.url + query, size=1, checks_role=False)
    stop_postgres(servers.primary)
    for _ in range(2):  # the first call may only find the old connection lost
        with suppress(StoreUnavailable):
            await pool.run(write, again=True)

    servers.primary = start_postgres(servers.primary.folder, FAST, servers.primary.port)

    written = await asyncio.gather(*(pool.run(write, again=True) for _ in range(100)), return_exceptions=True)
    await pool.close()
    assert sum(isinstance(each, int) for each in written) == 100


@pytest.mark.exhaustive
async def test_a_primary_that_was_silent_is_found_again(servers):
    """Its machine has rebooted. Meanwhile, reads go to the standby."""
    url = f"{servers.url}?connect_timeout=2"
    servers.primary.process.send_signal(signal.SIGSTOP)
    try:
        assert await reach(url) == STANDBY
    finally:
        servers.primary.process.send_signal(signal.SIGCONT)

    assert await reach(url) == PRIMARY


@pytest.mark.parametrize(
    ("addresses", "query", "reached"),
    [
        ([STANDBY, PRIMARY], "", PRIMARY),
        ([STANDBY, PRIMARY], "?target_session_attrs=read-write", PRIMARY),
        ([PRIMARY, STANDBY], "?target_session_attrs=standby", STANDBY),
        ([STANDBY], "", STANDBY),
    ],
)
async def test_the_order_of_dns_does_not_hide_the_wanted_server(servers, addresses, query, reached):
    servers.addresses = addresses

    assert await reach(servers.url + query) == reached


async def test_the_error_names_the_missing_primary_and_not_an_address_without_a_server(servers):
    servers.addresses = [STANDBY, "127.0.0.3"]

    with pytest.raises(StoreUnavailable, match="no host of the URL accepts writes"):
        await reach(f"{servers.url}?target_session_attrs=read-write")
