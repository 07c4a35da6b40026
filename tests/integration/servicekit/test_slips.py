"""A service logs what it stores where and for how long, and warns about variables that have no effect."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from loom_cli.probe import service_url
from loom_embedded.cluster import read_cluster_settings
from loom_event_store.settings import EventStoreSettings
from loom_retention.schema import SCHEMA
from loom_retention.settings import RetentionSettings
from loom_servicekit.database.storage import open_storage
from loom_servicekit.process.typos import check_variables, list_typos
from loom_servicekit.settings import SettingsError, list_variables, read_settings
from loom_supervisor.settings import SupervisorSettings
from loom_timers.settings import TimersSettings
from tests.fixtures import forking
from tests.fixtures.cli.processes import environ
from tests.fixtures.event_stores import migrated_database

SERVICES = (EventStoreSettings, SupervisorSettings, TimersSettings, RetentionSettings)
DOCS = Path(__file__).parents[3] / "docs"


def slips(cls=RetentionSettings, **variables):
    """Return the warnings of a service with these variables."""
    return list(list_typos(set(list_variables(cls)), variables))


@pytest.mark.parametrize("command", [("loom", "retention"), ("loom_retention",)])
def test_a_service_logs_its_slips_its_store_and_its_times(command, tmp_path):
    """Both ways to start a service do."""
    variables = {"LOOM_HOTS": "0.0.0.0", "LOOM_KEEP_FAILED": "7d"}
    env = environ() | variables | {"LOOM_DEV": "1", "LOOM_PORT": "0", "LOOM_EVENT_STORE_URL": "http://127.0.0.1:1"}
    log = ""

    with forking.Popen(
        [sys.executable, "-m", *command], cwd=tmp_path, env=env, stderr=subprocess.PIPE, text=True
    ) as process:
        try:
            while "Loom retention on" not in log and (line := process.stderr.readline()):
                log += line
        finally:
            process.kill()

    assert "did you mean LOOM_HOST?" in log
    assert f"stores its data in SQLite, in {tmp_path / 'loom-data' / 'retention.db'}" in log
    assert "completed 30d, failed 7d, cancelled 30d, continued 30d" in log


async def test_the_log_names_postgres_without_any_part_of_its_url(postgres, caplog):
    """If a password has an unencoded character, it reaches into the host or the database's name."""
    caplog.set_level("INFO", "loom_servicekit.database.storage")

    async with (
        migrated_database(postgres) as database,
        open_storage(RetentionSettings(dev=True, db_url=database.application), SCHEMA),
    ):
        assert caplog.messages[0] == "retention stores its data in Postgres, at LOOM_DB_URL"


def check(cls=RetentionSettings, **variables):
    """Check the variables as a service does."""
    check_variables(set(list_variables(cls)), variables)


@pytest.mark.parametrize(
    ("name", "value", "fix"),
    [
        ("LOOM_DB_URL", " ", "give the variable a value"),
        ("LOOM_DB_URL_FILE", "", "give the variable a value"),
        ("LOOM_KEEP_FAILED", "", "give the variable a value"),
        ("LOOM_DATABASE_URL", "secret", "rename it to LOOM_DB_URL"),
        ("LOOM_KEEP_COMPLETE", "secret", "rename it to LOOM_KEEP_COMPLETED"),
        ("LOOM_KEPP_FAILED_FILE", "secret", "rename it to LOOM_KEEP_FAILED_FILE"),
    ],
)
def test_a_slip_that_would_lose_data_is_refused(name, value, fix):
    """The value may be a secret."""
    with pytest.raises(SettingsError, match=f"^{name} is.*: {fix}, or unset it$") as raised:
        check(**{name: value})

    assert "secret" not in str(raised.value)


def test_a_slip_without_consequence_is_accepted():
    """A file fills the variable in, SQLite is chosen, the default is harmless, or the service doesn't read it."""
    check(LOOM_DB_URL="", LOOM_DB_URL_FILE="/run/url", LOOM_LOG="")
    check(LOOM_DB_URL="", LOOM_DATA="/data")
    check(LOOM_DB_URL="postgresql://db", LOOM_DATABASE_URL="postgresql://other")
    check(SupervisorSettings, LOOM_DB_URL="", LOOM_KEEP_FAILED="")

    assert slips(LOOM_DB_URL="", LOOM_DATA="/data", LOOM_LOG="") == []


def test_a_service_with_an_empty_url_exits_without_a_file(tmp_path):
    """A deploy has passed a variable that wasn't set."""
    env = environ() | {"LOOM_DEV": "1", "LOOM_PORT": "0", "LOOM_DB_URL": ""}

    with forking.Popen(
        [sys.executable, "-m", "loom", "event-store"], cwd=tmp_path, env=env, stderr=subprocess.PIPE, text=True
    ) as process:
        assert "LOOM_DB_URL is set but empty" in process.stderr.read()

    assert process.returncode == 2
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("variables", "words"),
    [({"LOOM_KEEP_COMPLETE": "3650d"}, "rename it")]
    + [({"LOOM_KEEP_COMPLETED": number}, "needs a unit") for number in ("365", "2592000", "30.0", "+7")],
)
def test_the_library_and_loom_dev_refuse_such_times_too(variables, words):
    """Nobody knows whether a bare number means days, seconds or milliseconds."""
    with pytest.raises(SettingsError, match=words):
        read_cluster_settings(variables, None)


def test_the_port_of_a_service_in_kubernetes_is_ignored():
    """Beside a Service named loom, each pod gets this variable."""
    variables = {"LOOM_DEV": "1", "LOOM_PORT": "tcp://10.0.0.1:7300"}

    assert read_settings(RetentionSettings, variables).port == 7303
    assert service_url("retention", variables).endswith(":7303")


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("LOOM_KEEP_FAILD", "LOOM_KEEP_FAILED"),
        ("LOOM_KEEP_CANCELED_FILE", "LOOM_KEEP_CANCELLED_FILE"),
        ("LOOM_KEEP_ALL", "LOOM_KEEP_"),
        ("LOOM_DATABASE_URL", "LOOM_DB_URL?"),
        ("LOOM_DB_URI", "LOOM_DB_URL?"),
        ("LOOM_DB_URLFILE", "LOOM_DB_URL_FILE"),
        ("LOOM_PROT", "LOOM_PORT"),
    ],
)
def test_a_misspelt_variable_is_named_with_the_nearest_setting(name, meant):
    """Its value may be a secret."""
    (slip,) = slips(**{name: "secret"})

    assert slip.startswith(f"{name} isn't a setting and has no effect: did you mean {meant}")
    assert "secret" not in slip


@pytest.mark.parametrize("cls", SERVICES)
def test_variables_of_other_services_of_commands_and_of_kubernetes_are_accepted(cls):
    """Installations share one file of variables."""
    names = {name for service in SERVICES for name in list_variables(service)} | {"LOOM_LIMITS_FRUITLESS_CLAIMS"}
    names |= {*re.findall(r"LOOM_[A-Z_]*[A-Z]\b", (DOCS / "reference/cli.md").read_text("utf-8"))}
    variables = {name + suffix: "1" for name in names for suffix in ("", "_FILE") if "_FILE_FILE" not in name + suffix}
    for service in ("LOOM", "LOOM_EVENT_STORE", "LOOM_TIMERS", "LOOM_RETENTION", "LOOM_DB", "LOOM_KAFKA_BOOTSTRAP"):
        links = ("SERVICE_HOST", "SERVICE_PORT", "SERVICE_PORT_HTTP", "PORT_7300_TCP", "PORT_7300_TCP_ADDR")
        variables |= {f"{service}_{link}": "1" for link in links} | {f"{service}_PORT": "tcp://10.0.0.1:7300"}

    check(cls, **variables)

    assert slips(cls, **variables) == []


def test_a_negative_time_is_refused_by_name_with_a_way_to_keep_for_ever():
    """People write -1 for that."""
    with pytest.raises(SettingsError, match=r"^LOOM_KEEP_CONTINUED: .*36500d"):
        read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_CONTINUED": "-1"})
