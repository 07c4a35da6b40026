from urllib.parse import parse_qsl, quote, unquote, urlsplit

import pytest
from hypothesis import given
from hypothesis import strategies as st

from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.database.urls import InvalidUrl, parse_url, replace_login
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.variables import SETTINGS


@pytest.mark.parametrize(
    "url",
    [
        "postgresql://",
        "postgresql:///loom?host=/run/postgresql",
        "postgresql://%2Frun%2Fpostgresql/loom",
        "postgresql://app@/loom?host=/cloudsql/project:region:instance",
        "postgresql://app:a:b c&d=e@one:5432,two:5433/loom?target_session_attrs=read-write",
        "postgresql://app@[::1]:5432/loom",
        "postgresql://app:a@db/loom@shop",
        "postgresql://db:5432?user=app@tenant",
        "postgresql://db/loom?user=app@tenant&password=a%23b",
    ],
)
def test_urls_of_libpq_reach_the_driver_unchanged(url):
    """Sockets, several hosts and logins in the query keep working."""
    assert parse_url(url).dsn.removesuffix("?") == url


@given(st.text("ab1#/?@:[]&, ", min_size=1))
def test_a_password_is_read_whole_or_refused(password):
    """No part of it may become a host, which would be looked up and sent the rest."""
    assert unquote(urlsplit(parse_url(f"postgres://app:{quote(password, safe='')}@db/loom").dsn).password) == password
    if set(password) & set("#/?@"):
        with pytest.raises(InvalidUrl, match="percent-encode"):
            parse_url(f"postgres://app:{password}@db/loom")
    else:
        assert unquote(urlsplit(parse_url(f"postgres://app:{password}@db/loom").dsn).password) == password


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    "url",
    [
        "postgresql://app:SECRET#x@db/loom",
        "postgresql://app:SECRET/x@db/loom",
        "postgresql://app:12?SECRET=x@db:5432/loom",
        "postgresql://app:SECRET/loom",
        "postgresql://db/loom?password=SECRET#x",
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


@pytest.mark.parametrize("query", ["channel_binding=require", "ssl=true", "ssl=require", "ssl=disable"])
def test_requiring_tls_does_not_lower_the_mode_of_the_environment(query, monkeypatch):
    """The Helm chart sets PGSSLMODE, and a mode in the URL wins over it."""
    monkeypatch.setenv("PGSSLMODE", "verify-full")

    assert parse_qsl(urlsplit(parse_url(f"postgresql://db/loom?{query}").dsn).query) == [("sslmode", "verify-full")]


@pytest.mark.parametrize(
    ("url", "dsn"),
    [
        ("postgresql+psycopg2://app@db/loom", "postgresql://app@db/loom?"),
        ("postgresql+asyncpg://app@db/loom?ssl=require", "postgresql://app@db/loom?sslmode=require"),
        ("postgresql+asyncpg://app@db/loom?ssl=verify-full", "postgresql://app@db/loom?sslmode=verify-full"),
        ("postgresql+asyncpg://app@db/loom?ssl=disable", "postgresql://app@db/loom?sslmode=disable"),
        ("postgresql://db/loom?ssl=prefer&sslmode=require", "postgresql://db/loom?sslmode=require"),
        ("postgresql+asyncpg://app@db/loom?prepared_statement_cache_size=0", "postgresql://app@db/loom?"),
        (
            "postgresql+psycopg://app@/loom?host=one:5432&host=two:5433",
            "postgresql://app@/loom?host=one:5432,two:5433&target_session_attrs=read-write",
        ),
    ],
)
def test_urls_of_sqlalchemy_are_translated(url, dsn):
    """An application has one DATABASE_URL, which it also gives to Loom."""
    assert parse_url(url).dsn == dsn


@pytest.mark.parametrize("settings", [*SETTINGS.values(), DoctorSettings])
def test_every_service_takes_a_url_of_sqlalchemy(settings):
    """The doctor reads the same variable."""
    url = "postgresql+asyncpg://app@db/loom?ssl=require"

    assert read_settings(settings, {"LOOM_DEV": "1", "LOOM_DB_URL": url}).db_url == url


def test_a_url_of_sqlalchemy_gets_a_rotated_password():
    """Its file has the driver's name, too."""
    old, new = (f"postgresql+asyncpg://app:{password}@db/loom?ssl=require" for password in ("old", "new"))

    assert parse_url(replace_login(old, new)).dsn == "postgresql://app:new@db/loom?sslmode=require"
