from urllib.parse import quote

import pytest
from hypothesis import given
from hypothesis import strategies as st

from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.database.urls import InvalidUrl, parse_url, replace_login
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.variables import SETTINGS


def list_hosts(url):
    """Return the name and port of each host."""
    return [(host.name, host.port) for host in parse_url(url).hosts]


@pytest.mark.parametrize(
    ("url", "hosts"),
    [
        ("postgresql://", [(None, None)]),
        ("postgresql://:5433/loom", [(None, 5433)]),
        ("postgresql:///loom?host=/run/postgresql", [("/run/postgresql", None)]),
        ("postgresql://%2Frun%2Fa%3Ab:5433/loom", [("/run/a:b", 5433)]),
        (
            "postgresql://app@/loom?host=/cloudsql/project:region:instance",
            [("/cloudsql/project:region:instance", None)],
        ),
        ("postgresql://app:a:b c&d=e@One:5432,[::1]:5433,two/loom", [("One", 5432), ("::1", 5433), ("two", None)]),
        ("postgresql:///loom?host=::1&port=5433", [("::1", 5433)]),
        ("postgresql:///loom?host=[::1]:5433", [("::1", 5433)]),
        ("postgresql:///loom?host=a,b&port=1", [("a", 1), ("b", 1)]),
        ("postgresql:///loom?host=a%2Cb&port=1%2c2", [("a", 1), ("b", 2)]),
        ("postgresql+psycopg:///loom?host=a:1&host=b:2", [("a", 1), ("b", 2)]),
        ("postgresql://db/loom?host=db&port=5432", [("db", 5432)]),
    ],
)
def test_each_host_has_its_port(url, hosts):
    """SQLAlchemy repeats `host`, or encodes its commas. As one host, a list would keep Loom on a standby."""
    assert list_hosts(url) == hosts
    assert parse_url(url).session_attrs == ("any" if len(hosts) == 1 else "read-write")


@pytest.mark.parametrize(
    ("url", "advice"),
    [
        ("postgresql://db/loom?host=/cloudsql/a", "remove these parameters to keep the data"),
        ("postgresql://db/loom?port=5433", "remove these parameters to keep the data"),
        ("postgresql://db/loom?host=", "remove these parameters to keep the data"),
        ("postgresql://db/loom?dbname=shop", "remove the parameter dbname"),
        ("postgresql://db/loom?database=shop", "remove the parameter dbname"),
        ("postgresql://app@db?user=ada", "remove the parameter user"),
        ("postgresql://app@db/?dbname=shop", "write the user's name there"),
        ("postgresql://app@db?dbname=a+b", "write %20 to keep the data"),
        ("postgresql://db:5432?user=app@tenant", "@ as %40"),
    ],
)
def test_a_url_that_leads_psql_and_the_driver_to_different_data_is_refused(url, advice):
    """An installation would otherwise start on an empty database."""
    with pytest.raises(InvalidUrl, match=advice):
        parse_url(url)


def test_an_empty_path_is_refused_beside_pgdatabase(monkeypatch):
    """The driver ignores the variable then, and psql doesn't."""
    monkeypatch.setenv("PGDATABASE", "shop")

    assert "dbname" not in parse_url("postgresql://app@db").parameters
    with pytest.raises(InvalidUrl, match="PGDATABASE"):
        parse_url("postgresql://app@db/")


@given(st.text("ab1#/?@:[]&,+ ℀", min_size=1))
def test_a_password_is_read_whole_or_refused(password):
    """No part of it may become a host, which would be looked up and sent the rest."""
    assert parse_url(f"postgres://app:{quote(password, safe='')}@db/loom").parameters["password"] == password
    if set(password) & set("/?@"):
        with pytest.raises(InvalidUrl, match="percent-encode"):
            parse_url(f"postgres://app:{password}@db/loom")
    else:
        assert parse_url(f"postgres://app:{password}@db/loom").parameters["password"] == password


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    "url",
    [
        "postgresql://app:SECRET%00x@db/loom",
        "postgresql://app:SECRET/x@db/loom",
        "postgresql://app:12?SECRET=x@db:5432/loom",
        "postgresql://app:SECRET/loom",
        "postgresql://db/loom?password=x&SECRET",
        "postgresql://db/loom?sslmode=SECRET",
        "postgresql://db/loom?connect_timeout=SECRET",
        "postgresql://db/loom?ssl=SECRET",
        "mysql+asyncmy://app:SECRET@db/loom",
        "host=db password=SECRET",
    ],
)
def test_a_service_refuses_a_malformed_url_without_quoting_it(url):
    """Any part of it may be the password."""
    with pytest.raises(SettingsError, match=r"^LOOM_DB_URL: ") as refused:
        read_settings(EventStoreSettings, {"LOOM_DEV": "1", "LOOM_DB_URL": url})

    assert "SECRET" not in str(refused.value)


@pytest.mark.parametrize("query", ["ssl=true", "ssl=require", "ssl=disable"])
def test_requiring_tls_does_not_lower_the_mode_of_the_environment(query, monkeypatch):
    """The Helm chart sets PGSSLMODE, and a mode in the URL wins over it."""
    monkeypatch.setenv("PGSSLMODE", "verify-full")

    assert parse_url(f"postgresql://db?{query}").parameters == {"sslmode": "verify-full"}


@pytest.mark.parametrize(
    ("url", "plain"),
    [
        ("postgresql+psycopg2://app@db/loom", "postgresql://app@db/loom?"),
        ("postgresql+asyncpg://app@db/loom?ssl=require", "postgresql://app@db/loom?sslmode=require"),
        ("postgresql+asyncpg://app@db/loom?ssl=verify-full", "postgresql://app@db/loom?sslmode=verify-full"),
        ("postgresql+asyncpg://app@db/loom?ssl=disable", "postgresql://app@db/loom?sslmode=disable"),
        ("postgresql://db/loom?ssl=prefer&sslmode=require", "postgresql://db/loom?sslmode=require"),
        ("postgresql+asyncpg://app@db/loom?prepared_statement_cache_size=0", "postgresql://app@db/loom?"),
        ("postgresql+psycopg://app@db/loom?options=-c+jit%3Doff", "postgresql://app@db/loom?options=-c%20jit%3Doff"),
    ],
)
def test_urls_of_sqlalchemy_are_translated(url, plain):
    """An application has one DATABASE_URL, which it also gives to Loom."""
    assert parse_url(url) == parse_url(plain)


@pytest.mark.parametrize("settings", [*SETTINGS.values(), DoctorSettings])
def test_every_service_takes_a_url_of_sqlalchemy(settings):
    """The doctor reads the same variable."""
    url = "postgresql+asyncpg://app@db/loom?ssl=require"

    assert read_settings(settings, {"LOOM_DEV": "1", "LOOM_DB_URL": url}).db_url == url


def test_a_url_of_sqlalchemy_gets_a_rotated_password():
    """Its file has the driver's name, too."""
    old, new = (f"postgresql+asyncpg://app:{password}@db/loom?ssl=require" for password in ("old", "new"))

    assert replace_login(parse_url(old), parse_url(new)) == parse_url("postgresql://app:new@db/loom?sslmode=require")
