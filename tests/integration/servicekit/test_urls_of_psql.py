"""A URL leads Loom to the same server, database, user and settings as it leads `psql`."""

import asyncio
import subprocess

import pytest

from loom_servicekit.database.connecting import connect
from tests.fixtures.postgres import FAST, initialised_folder, locate, started_postgres

WHERE = """
SELECT concat_ws('|', host(inet_server_addr()), current_database(), current_user,
                 current_setting('application_name'), current_setting('work_mem'))
"""
PASSWORD = "a+b#[ü]"


@pytest.fixture(scope="module")
def server():
    """Yield a server with a socket, which asks every role but the superuser for its password."""
    with initialised_folder() as template:
        (template / "pg_hba.conf").write_text(
            "local all all trust\nhost all postgres all trust\nhost all all all md5\n"
        )
        with started_postgres(template, {**FAST, "unix_socket_directories": "."}) as server:
            asyncio.run(server.execute(f"CREATE ROLE \"app@shop\" LOGIN PASSWORD '{PASSWORD}'"))
            asyncio.run(server.execute('CREATE DATABASE "a+b #c"'))
            yield server


@pytest.mark.parametrize(
    "form",
    [
        "postgres://postgres@127.0.0.1:{port}/postgres?application_name=a&",
        "postgresql://postgres@127.0.0.1:{port}?application_name=a+b%20c#d",
        "postgresql://postgres@127.0.0.1:{port}/a+b%20#c?application_name=a&application_name=b",
        "postgresql://app%40shop:{password}@127.0.0.1:{port}/postgres?application_name=a",
        "postgresql://127.0.0.1:{port}/postgres?user=app@shop&password={password}&application_name=a",
        "postgresql://app%40shop:wrong@127.0.0.1:{port}/postgres?password={password}&application_name=a",
        "postgresql://?host=::ffff:127.0.0.1&port={port}&user=postgres&dbname=template1&application_name=a",
        "postgresql://postgres@[::ffff:127.0.0.1]:{port}/postgres?application_name=a",
        "postgresql://postgres@127.0.0.3:{port},127.0.0.1:{port}/?application_name=a",
        "postgresql://postgres@127.0.0.1:{port}/postgres?host=127.0.0.1&port={port}&dbname=postgres&application_name=a",
        "postgresql://postgres@/postgres?host={folder}&port={port}&application_name=a",
        "postgresql://postgres@{encoded}:{port}/postgres?options=-c%20work_mem%3D7MB&application_name=a",
    ],
)
async def test_a_url_means_what_it_means_to_psql(server, form):
    """The IPv6 addresses are those of IPv4's loopback, which a machine has without an IPv6 network."""
    folder = str(server.folder / "data")
    url = form.format(port=server.port, password=PASSWORD, folder=folder, encoded=folder.replace("/", "%2F"))
    of_psql = await asyncio.to_thread(subprocess.check_output, [locate("psql"), "-XAtwc", WHERE, url], text=True)

    connection = await connect(url)
    of_loom = await connection.fetchval(WHERE)
    await connection.close()

    assert of_loom == of_psql.strip()
