from __future__ import annotations

import os
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from loom.kernel.model.store_limits import Limits
from loom_event_store.settings import EventStoreSettings
from loom_retention.settings import RetentionSettings
from loom_servicekit.access.settings import AccessSettings, why_closed
from loom_servicekit.settings import SettingsError, exit_on_faults, read_settings
from loom_supervisor.settings import SupervisorSettings
from tests.fixtures.variables import SETTINGS, variables_of


@dataclass(frozen=True, slots=True, kw_only=True)
class Example:
    """Settings with one field of each type."""

    port: int
    host: str = "127.0.0.1"
    data: Path = Path("here")
    dev: bool = False
    peers: tuple[str, ...] = ()
    password: str | None = None
    limits: Limits = field(default_factory=Limits)


def test_each_settings_field_is_read_from_one_variable() -> None:
    """The dataclass is also the only place for defaults."""
    environ = {
        "LOOM_PORT": "8080",
        "LOOM_DATA": "/data",
        "LOOM_DEV": "1",
        "LOOM_PEERS": "http://a, http://b,",
        "LOOM_LIMITS_EVENT_BYTES": "17",
        "LOOM_HOST": " ",
        "PORT": "1",
        "LOOM_OF_ANOTHER_SERVICE": "x",
    }

    settings = read_settings(Example, environ)

    assert settings == Example(
        port=8080, data=Path("/data"), dev=True, peers=("http://a", "http://b"), limits=Limits(event_bytes=17)
    )


def test_settings_errors_list_every_variable_but_no_values() -> None:
    """One list saves restarts; a value may be a secret."""
    environ = {"LOOM_DEV": "SECRET", "LOOM_LIMITS_EVENT_BYTES": "SECRET", "LOOM_PASSWORD": "SECRET"}

    with pytest.raises(SettingsError) as caught:
        read_settings(Example, environ)

    message = str(caught.value)
    assert [line.partition(":")[0] for line in message.splitlines()] == [
        "LOOM_PORT",
        "LOOM_DEV",
        "LOOM_LIMITS_EVENT_BYTES",
    ]
    assert "LOOM_PORT: is required" in message
    assert "SECRET" not in message


@pytest.mark.parametrize("host", ["127.0.0.1", "127.8.8.8", "::1", "localhost"])
def test_on_loopback_keys_are_optional_with_loom_dev(host: str) -> None:
    """Without LOOM_DEV=1 and without keys the service refuses to start."""
    assert why_closed(AccessSettings(), host, dev=True) is None
    assert "LOOM_DEV=1" in (why_closed(AccessSettings(), host, dev=False) or "")


@pytest.mark.parametrize("host", ["0.0.0.0", "::", "10.0.0.1", "loom.example", ""])
def test_a_service_on_a_public_address_needs_keys(host: str) -> None:
    """LOOM_DEV=1 makes no difference there."""
    assert "LOOM_ACCESS_KEYS" in (why_closed(AccessSettings(), host, dev=True) or "")
    assert why_closed(AccessSettings(keys=Path(__file__)), host, dev=False) is None


def test_event_store_settings_require_keys_on_a_public_address() -> None:
    """The refusal is reported like any other invalid setting."""
    with pytest.raises(SettingsError, match="LOOM_ACCESS_KEYS"):
        read_settings(EventStoreSettings, {"LOOM_HOST": "0.0.0.0", "LOOM_DEV": "1"})

    assert read_settings(EventStoreSettings, {"LOOM_HOST": "0.0.0.0", "LOOM_ACCESS_KEYS": __file__}).access.is_on


def test_invalid_settings_exit_with_code_2(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    """The process prints the errors to stderr, without a traceback."""
    monkeypatch.setenv("LOOM_PORT", "many")

    with pytest.raises(SystemExit) as caught, exit_on_faults():
        read_settings(Example, os.environ)

    assert caught.value.code == 2
    assert capsys.readouterr().err.startswith("LOOM_PORT: ")


RUBBISH = {
    "LOOM_PORT": "99999",
    "LOOM_HOST": "0.0.0.0",
    "LOOM_EVENT_STORE_URL": "SECRET",
    "LOOM_TIMERS_URL": "http://[::1",
    "LOOM_SWEEP_MS": "-5",
    "LOOM_KAFKA_BOOTSTRAP": "kafka://user:SECRET@broker:9092",
    "LOOM_KAFKA_SESSION_MS": "-1",
    "LOOM_KAFKA_CA_FILE": "/SECRET",
    "LOOM_KAFKA_TOPIC_PREFIX": "a b",
    "LOOM_TRACING_RATIO": "7",
}


def test_event_store_settings_report_all_invalid_values_at_once() -> None:
    """Regressions: a port out of range caused a traceback, a broker's URL was logged with its password, and an error in
    the settings of Kafka or tracing hid that of the host.
    """
    with pytest.raises(SettingsError) as caught:
        read_settings(SupervisorSettings, RUBBISH)

    message = str(caught.value)
    for variable in RUBBISH:
        assert variable in message or variable == "LOOM_HOST"
    assert "LOOM_ACCESS_KEYS" in message
    assert "SECRET" not in message
    assert len(message.splitlines()) == len(RUBBISH)


def test_loom_db_url_must_be_a_postgres_url() -> None:
    """With any other URL the service would retry forever."""
    with pytest.raises(SettingsError) as caught:
        read_settings(EventStoreSettings, {"LOOM_DEV": "1", "LOOM_DB_URL": "mysql://u:SECRET@db/loom"})

    assert "LOOM_DB_URL" in str(caught.value)
    assert "SECRET" not in str(caught.value)
    read_settings(EventStoreSettings, {"LOOM_DEV": "1", "LOOM_DB_URL": "postgresql:///loom?host=/run/postgresql"})


def test_kafka_settings_errors_are_reported_together() -> None:
    """Not only the first one."""
    environ = {"LOOM_KAFKA_SECURITY": "sasl_ssl", "LOOM_KAFKA_DRAIN_MS": "50000", "LOOM_KAFKA_IN_FLIGHT_MAX": "0"}

    with pytest.raises(SettingsError, match=r"username.*drain_ms.*in_flight_max"):
        read_settings(SupervisorSettings, environ)


def test_any_setting_may_be_read_from_a_file(tmp_path: Path) -> None:
    """Secrets are mounted as files, so that child processes do not inherit them through the environment."""
    secret = tmp_path / "password"
    secret.write_text("from the file\n")

    assert read_settings(Example, {"LOOM_PORT": "1", "LOOM_PASSWORD_FILE": str(secret)}).password == "from the file"
    both = {"LOOM_PORT": "1", "LOOM_PASSWORD": "said", "LOOM_PASSWORD_FILE": str(secret)}
    assert read_settings(Example, both).password == "said"


def test_unreadable_setting_file_is_reported_with_all_other_faults(tmp_path: Path) -> None:
    """An optional secret whose file is missing must not look like no secret at all."""
    with pytest.raises(SettingsError) as caught:
        read_settings(Example, {"LOOM_PASSWORD_FILE": str(tmp_path / "SECRET"), "LOOM_DEV": "many"})

    message = str(caught.value)
    assert [line.partition(":")[0] for line in message.splitlines()] == ["LOOM_PASSWORD_FILE", "LOOM_PORT", "LOOM_DEV"]
    assert "SECRET" not in message


@pytest.mark.parametrize("content", [b"", b" \r\n", b"\xef\xbb\xbf", "\n".encode("utf-16")])
def test_an_empty_setting_file_is_refused(tmp_path, content):
    """A secret that wasn't filled in must not select SQLite files, which are lost with their container."""
    (tmp_path / "url").write_bytes(content)

    with pytest.raises(SettingsError, match="LOOM_DB_URL_FILE: the file is empty"):
        read_settings(EventStoreSettings, {"LOOM_DEV": "1", "LOOM_DB_URL_FILE": str(tmp_path / "url")})


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
def test_a_setting_file_may_be_saved_on_windows(tmp_path, encoding):
    """A byte order mark would silently become a part of a password."""
    (tmp_path / "password").write_bytes("sécret\r\n".encode(encoding))
    environ = {"LOOM_PORT": "\ufeff1", "LOOM_PASSWORD_FILE": str(tmp_path / "password")}

    assert read_settings(Example, environ) == Example(port=1, password="sécret")


def test_a_setting_file_in_another_encoding_is_refused(tmp_path):
    """The message has the fix, and none of the content."""
    (tmp_path / "password").write_bytes("SECRETé".encode("cp1252"))

    with pytest.raises(
        SettingsError, match=r"^LOOM_PASSWORD_FILE: the file isn't UTF-8 text \(line 1\): save it as UTF-8$"
    ):
        read_settings(Example, {"LOOM_PORT": "1", "LOOM_PASSWORD_FILE": str(tmp_path / "password")})


@pytest.mark.parametrize("service", SETTINGS)
def test_every_duration_of_a_service_accepts_units(service):
    """Each default is given again with its unit, and as a bare number if its name has the unit."""
    cls = SETTINGS[service]
    defaults = variables_of(cls)
    names = [name for name in defaults if name.endswith(("_MS", "_DAYS")) or name.startswith("LOOM_KEEP_")]
    with_units = {
        name: f"{defaults[name] * 24}h" if name.endswith("_DAYS") else f"{defaults[name] / 1000}s" for name in names
    }

    assert names
    assert read_settings(cls, {"LOOM_DEV": "1", **with_units}) == cls(dev=True)
    bare = {name: str(defaults[name]) for name in names if not name.startswith("LOOM_KEEP_")}
    assert read_settings(cls, {"LOOM_DEV": "1", **bare}) == cls(dev=True)


@pytest.mark.parametrize(("text", "ms"), [("30d", 2_592_000_000), ("1h30m", 5_400_000), ("1.5s", 1_500), ("30ms", 30)])
def test_retention_times_accept_units(text, ms):
    """These names have no unit, so the value needs one."""
    assert read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_COMPLETED": text}).keep.completed == ms


@pytest.mark.parametrize(
    ("name", "text", "fault"),
    [
        ("LOOM_LIMITS_LEASE_MAX_MS", "6M", "not a valid duration: use the form 500ms"),
        ("LOOM_LIMITS_LEASE_MAX_MS", "7 years", "not a valid duration"),
        ("LOOM_LIMITS_LEASE_MAX_MS", "1h30", "not a valid duration"),
        ("LOOM_LIMITS_TOMBSTONE_DAYS", "12h", "must be a multiple of 1d"),
        ("LOOM_KAFKA_SESSION_MS", "0s", "Input should be greater than or equal to 1"),
    ],
)
def test_a_duration_is_never_guessed_or_rounded_to_days(name, text, fault):
    """`6M` may mean months, and 12 hours would become 0 days."""
    with pytest.raises(SettingsError, match=f"^{name}: {fault}"):
        read_settings(EventStoreSettings, {"LOOM_DEV": "1", name: text})


def test_kafka_settings_as_providers_print_them():
    """Kafka's spelling of the protocol works, and a scheme before a broker is named as the fault."""
    given = {"LOOM_DEV": "1", "LOOM_KAFKA_SECURITY": "SSL", "LOOM_KAFKA_BOOTSTRAP": "broker:9092"}

    assert read_settings(EventStoreSettings, given).kafka.security == "ssl"
    with pytest.raises(SettingsError, match="without a scheme"):
        read_settings(EventStoreSettings, given | {"LOOM_KAFKA_BOOTSTRAP": "SSL://broker:9092"})
