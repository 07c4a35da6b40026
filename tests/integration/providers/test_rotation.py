"""Each new connection to Postgres has the login and the certificates that their files have now."""

import os

import pytest

from loom.errors import StoreUnavailable
from loom_servicekit.database import connecting
from loom_servicekit.database.connecting import connect
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.urls import parse_url, replace_login
from loom_servicekit.settings import read_settings
from loom_timers.settings import TimersSettings
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.postgres_secured import write_certificate

WHO = "SELECT current_user || '@' || current_database()"


class Login:
    """A role, and the file with its URL."""

    def __init__(self, secured, folder):
        self.secured, self.file, self.role = secured, folder / "url", f"hush_{os.urandom(4).hex()}"

    def write(self, password, *, role=None, database="postgres", query="sslmode=require"):
        self.file.write_text(f"{self.secured.url(role or self.role, password, database)}?{query}\n")

    async def set_password(self, password):
        await self.secured.server.execute(f"ALTER ROLE {self.role} PASSWORD '{password}'")

    def read_url(self):
        return read_settings(TimersSettings, {"LOOM_DEV": "1", "LOOM_DB_URL_FILE": str(self.file)}).db_url


@pytest.fixture
async def login(secured, tmp_path):
    """Return a new role whose password is `hush-1`."""
    login = Login(secured, tmp_path)
    await secured.server.execute(f"CREATE ROLE {login.role} LOGIN PASSWORD 'hush-1'")
    login.write("hush-1")
    return login


async def ask_who(url):
    """Return the role and the database of a new connection."""
    connection = await connect(url)
    try:
        return await connection.fetchval(WHO)
    finally:
        await connection.close()


async def test_pool_replaces_a_connection_with_the_rotated_password(login):
    """The service would answer every call with 503 until a restart."""
    database = await open_pool(login.read_url(), checks_role=False)
    try:
        await login.set_password("hush-2")
        login.write("hush-2")
        await database.renew()

        assert await database.run(lambda connection: connection.fetchval(WHO)) == f"{login.role}@postgres"
    finally:
        await database.close()


async def test_user_changes_but_the_database_stays(login, caplog):
    """Vault issues a new role each time. Connections to two databases would split the data."""
    url = login.read_url()
    await login.secured.server.execute(f"CREATE ROLE {login.role}_b LOGIN PASSWORD 'hush-2'")
    login.write("hush-2", role=f"{login.role}_b", database="template1")

    assert await ask_who(url) == f"{login.role}_b@postgres"
    assert "restart to apply the rest" in caplog.text


def test_no_parameter_of_the_newer_url_changes_the_place_or_lowers_tls():
    """The driver also takes a host from the parameters."""
    old = "postgresql:///loom?host=a&user=one&password=1&sslmode=verify-full"
    new = "postgresql://?host=b&port=1&dbname=c&user=two&password=2&sslmode=disable"

    renewed = replace_login(parse_url(old), parse_url(new))

    assert renewed == parse_url("postgresql://two:2@a/loom?sslmode=verify-full")


@pytest.mark.parametrize("content", [None, "", "postgresql://hush:hush/@"], ids=["missing", "empty", "half written"])
async def test_unreadable_file_keeps_the_last_value(login, caplog, content):
    """The last value isn't the first one."""
    url = login.read_url()
    await login.set_password("hush-2")
    login.write("hush-2")
    await ask_who(url)

    login.file.unlink() if content is None else login.file.write_text(content)

    assert [await ask_who(url), await ask_who(url)] == [f"{login.role}@postgres"] * 2
    assert caplog.text.count("LOOM_DB_URL_FILE keeps its last value") == 1
    assert "hush" not in caplog.text


async def test_file_may_change_before_the_server(login):
    """The last accepted login bridges the time between the two changes."""
    await ask_who(url := login.read_url())

    login.write("hush-2")
    early = await ask_who(url)
    await login.set_password("hush-2")

    assert early == await ask_who(url)


async def test_refused_login_is_logged_once_with_its_cause_and_no_secret(login, caplog):
    """The server has changed before the file."""
    await ask_who(url := login.read_url())
    await login.set_password("hush-2")

    for _ in range(2):
        with pytest.raises(StoreUnavailable):
            await ask_who(url)

    assert caplog.text.count("rejected the role or its password") == 1
    assert "hush" not in caplog.text


async def test_certificates_are_read_again_and_unreadable_ones_are_kept(login, tmp_path):
    """An authority that the operator has replaced isn't trusted any more."""
    authority = tmp_path / "ca.crt"
    authority.write_bytes(login.secured.ca_file.read_bytes())
    login.write("hush-1", query=f"sslmode=verify-full&sslrootcert={authority}")
    first = await ask_who(url := login.read_url())

    authority.write_text("-----BEGIN")
    assert await ask_who(url) == first
    authority.unlink()
    assert await ask_who(url) == first
    write_certificate(authority, tmp_path / "ca.key")
    with pytest.raises(StoreUnavailable, match="isn't trusted"):
        await ask_who(url)


MUTANTS = {
    "the file isn't read again": (
        (connecting, "_read_current_target", "read_again(url, check_url)", "url"),
        test_pool_replaces_a_connection_with_the_rotated_password,
    ),
    "the last login is forgotten": (
        (connecting._Logins, "connect", "self._target is None or", "True or"),
        test_file_may_change_before_the_server,
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
async def test_each_guard_is_needed(login, name):
    """Without the guard, the server refuses the login."""
    change, test = MUTANTS[name]

    with rewrite(*change), pytest.raises(StoreUnavailable):
        await test(login)


async def test_the_guard_of_the_database_is_needed(login, caplog):
    """Without it, new connections go to the other database."""
    with rewrite(connecting, "_read_current_target", "return renewed", "return current"), pytest.raises(AssertionError):
        await test_user_changes_but_the_database_stays(login, caplog)
