"""A broker with TLS, SASL, client certificates and rights, reached only through settings."""

from __future__ import annotations

import asyncio
import shutil
import signal
import ssl
import time
from dataclasses import replace

import pytest

from loom.errors import Invalid
from loom.kernel.model.hints import ExecutionParked
from loom_cli.commands.doctor.checks.brokers import check_brokers
from loom_servicekit.bus.kafka import admin, security, watchdog
from loom_servicekit.bus.kafka.producer import producer_of
from loom_servicekit.bus.kafka.topics import TopicsCheck, check_topics, create_topics
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.settings import read_settings
from tests.fixtures.bus.ground import envelopes, make_hint, running_bus, settings_of
from tests.fixtures.bus.live_members import watch_members
from tests.fixtures.doubles.kafka_front import front_without_configs
from tests.fixtures.kafka import fresh_prefix, lay_out
from tests.fixtures.kafka_secured import DESCRIBE, GUEST, PASSWORD, USERNAME, issue_token, secured_kafka
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.ports import keepable_ports
from tests.fixtures.replicas import Replica
from tests.fixtures.waiting import until

SCRAM = {"listener": "scram", "security": "sasl_ssl", "username": USERNAME, "password": PASSWORD, "ca_file": "ca.crt"}
TOKENS = {"listener": "tokens", "security": "sasl_ssl", "mechanism": "OAUTHBEARER", "ca_file": "ca.crt"}
MUTUAL = {
    "listener": "mutual",
    "security": "ssl",
    "ca_file": "ca.crt",
    "cert_file": "client.crt",
    "key_file": "client.key",
}


@pytest.fixture(scope="module")
def secured():
    """Start one such broker for this module."""
    with secured_kafka() as server:
        yield server


@pytest.fixture(autouse=True)
def strict_as_python_3_13(monkeypatch):
    """Make every Python reject certificates without key identifiers by default."""
    create = ssl.create_default_context

    def create_strict(**options):
        context = create(**options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        return context

    monkeypatch.setattr(ssl, "create_default_context", create_strict)


@pytest.fixture(autouse=True)
async def closed_connections():
    """Close the TLS sessions that are left. A client that is stopped while it connects may leave one open."""
    yield
    for transport in [*asyncio.get_running_loop()._transports.values()]:
        if transport._sock is not None:
            transport.abort()
    await asyncio.sleep(0)


def settings_for(secured, *, listener, host="127.0.0.1", **given):
    """Return settings for a listener and new topics. Files are named without their folder."""
    port = secured.ports.get(listener, secured.open.node.port)
    files = {name: secured.files / file for name, file in given.items() if name.endswith("_file") and file}
    return KafkaSettings(bootstrap=(f"{host}:{port}",), topic_prefix=fresh_prefix(), **given | files)


@pytest.mark.parametrize("given", [SCRAM, MUTUAL], ids=["scram", "client certificate"])
async def test_bus_works_over_tls_with_valid_credentials(secured, given):
    """Every client of the bus connects: admin, producer and consumer."""
    settings, received = settings_for(secured, **given), asyncio.Queue()
    await create_topics(settings, replication=1)

    async with running_bus(settings) as writer, running_bus(settings, "timers") as reader:
        subscription = reader.subscribe((ExecutionParked,), received.put, group="loom-timers")

        assert await writer.publish(envelopes(["one"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)
        assert await asyncio.wait_for(received.get(), 30) == make_hint("one")
        await subscription.stop()


CONNECTING = {
    "SCRAM-SHA-256": SCRAM | {"mechanism": "SCRAM-SHA-256"},
    "PLAIN": SCRAM | {"mechanism": "PLAIN"},
    "SCRAM without TLS": SCRAM | {"listener": "clear", "security": "sasl_plaintext"},
    "key and certificate in one file": MUTUAL | {"cert_file": "client.pem", "key_file": None},
    "encrypted key": MUTUAL | {"key_file": "locked.key", "key_password": PASSWORD},
}


@pytest.mark.parametrize("given", CONNECTING.values(), ids=list(CONNECTING))
async def test_other_credentials_are_accepted(secured, given):
    """The broker answers that the topics are missing."""
    assert {fault.fix for fault in await check_topics(settings_for(secured, **given))} == {"run `loom topics create`"}


# The settings, a part of what the doctor finds, and a part of its fix.
WRONG = {
    "password": (SCRAM | {"password": "another"}, f"rejected the user {USERNAME}", "LOOM_KAFKA_PASSWORD"),
    "mechanism": (
        SCRAM | {"listener": "clear", "security": "sasl_plaintext", "mechanism": "PLAIN"},
        "doesn't offer the SASL mechanism PLAIN",
        "LOOM_KAFKA_MECHANISM",
    ),
    "no authority": (SCRAM | {"ca_file": None}, "can't verify the certificate", "LOOM_KAFKA_CA_FILE"),
    "other authority": (SCRAM | {"ca_file": "stranger.crt"}, "unable to get local issuer", "LOOM_KAFKA_CA_FILE"),
    "key as authority": (SCRAM | {"ca_file": "ca.key"}, "can't load LOOM_KAFKA_CA_FILE", "PEM"),
    "host name": (SCRAM | {"host": "localhost"}, "not valid for 'localhost'", "a name from the certificate"),
    "TLS is missing": ({"listener": "scram"}, "closed the connection", "LOOM_KAFKA_SECURITY"),
    "SASL is missing": (SCRAM | {"security": "ssl"}, "closed the connection", "LOOM_KAFKA_SECURITY"),
    "TLS is too much": (SCRAM | {"listener": "clear"}, "closed the connection", "LOOM_KAFKA_SECURITY"),
    "SASL is too much": (
        SCRAM | {"listener": "open", "security": "sasl_plaintext"},
        "doesn't use SASL",
        "LOOM_KAFKA_SECURITY=plaintext",
    ),
    "no client certificate": (MUTUAL | {"cert_file": None, "key_file": None}, "connection", "set LOOM_KAFKA_CERT_FILE"),
    "unknown client": (MUTUAL | {"cert_file": "stranger.pem", "key_file": None}, "connection", "trust its authority"),
    "other key": (MUTUAL | {"key_file": "stranger.key"}, "KEY_VALUES_MISMATCH", "its own key"),
    "key without password": (MUTUAL | {"key_file": "locked.key"}, "can't load", "LOOM_KAFKA_KEY_PASSWORD"),
    "advertised address": ({"listener": "astray"}, "advertise the address", "advertised.listeners"),
    "expired token": (TOKENS | {"token": issue_token(1)}, "rejected the token", "LOOM_KAFKA_TOKEN_FILE"),
    "malformed token": (TOKENS | {"token": "no token"}, "rejected the token", "LOOM_KAFKA_TOKEN_FILE"),
    "no rights": (SCRAM | {"username": GUEST}, "denied access to the topic", "rights"),
}


@pytest.mark.parametrize(("given", "found", "fix"), WRONG.values(), ids=list(WRONG))
async def test_doctor_names_the_cause_and_the_fix(secured, given, found, fix):
    """Kafka rule 12. No message contains a password."""
    settings = settings_for(secured, **given)

    finding, *_ = await check_brokers(settings)

    assert finding.verdict == "wrong"
    assert found in finding.found
    assert fix in finding.fix
    assert str(settings.token or settings.password) not in finding.found + finding.fix


async def test_doctor_finds_a_single_broker_that_wants_three_replicas_of_its_offsets(tmp_path):
    """Three is Kafka's default. Producers work on such a broker, but no consumer joins. Services log the cause."""
    server = lay_out(tmp_path, 1, {})
    with (server.node.folder / "properties").open("a") as properties:
        properties.write("offsets.topic.replication.factor=3\n")
    try:
        await asyncio.to_thread(server.start)
        findings = await check_brokers(settings_of(server, ""))
        check = TopicsCheck(settings_of(server, ""), "timers")
        await check.step()
    finally:
        server.stop(signal.SIGKILL)

    assert "set offsets.topic.replication.factor=1" in findings[-1].fix
    assert check.faults[-1].fix == findings[-1].fix


async def test_a_user_that_may_not_create_topics_learns_which_right_is_missing(secured):
    """The services' own users don't need that right."""
    with pytest.raises(Invalid, match="the right CREATE"):
        await create_topics(settings_for(secured, **SCRAM | {"username": GUEST}), replication=1)


async def test_a_consumer_that_may_not_read_stays_ready_and_is_not_replaced(secured, monkeypatch, caplog):
    """After the fourth replacement the process would exit, which doesn't give it the right."""
    monkeypatch.setattr(watchdog, "POLL_STALE_S", 3.0)
    members = watch_members(monkeypatch)
    settings = settings_for(secured, **SCRAM)
    await create_topics(settings, replication=1)
    await secured.let_guest(DESCRIBE, settings.topic_prefix)

    async with running_bus(replace(settings, username=GUEST), "timers") as bus:
        subscription = bus.subscribe((ExecutionParked,), asyncio.Queue().put, group="loom-timers")
        await until(lambda: asyncio.sleep(0, "loom docs operate/kafka" in caplog.text and subscription in members))
        member = members[subscription]
        began_at = member.health().now
        await until(lambda: asyncio.sleep(0, member.health().polled_at > began_at + 4))

        assert members[subscription] is member
        assert subscription.why_unready() is None
        await subscription.stop()


async def test_an_event_store_that_the_broker_rejects_is_ready_and_logs_why(secured, tmp_path):
    """The API works without hints."""
    (port,) = keepable_ports(1)
    environ = {
        "LOOM_DEV": "1",
        "LOOM_PORT": str(port),
        "LOOM_DATA": str(tmp_path),
        "LOOM_KAFKA_BOOTSTRAP": f"127.0.0.1:{secured.ports['mutual']}",
        "LOOM_KAFKA_SECURITY": "ssl",
    }
    replica = Replica(name="event-store", log=tmp_path / "log", role="event-store", port=port, environ=environ)
    replica.start()
    try:
        await until(lambda: asyncio.sleep(0, "set LOOM_KAFKA_CA_FILE" in replica.read_log()))
        await asyncio.to_thread(replica.await_ready)
    finally:
        assert replica.stop() == 0


def read_from_files(secured, folder, listener, files, **given):
    """Write the files, and return settings that name them."""
    environ = {"BOOTSTRAP": f"127.0.0.1:{secured.ports[listener]}", "TOPIC_PREFIX": fresh_prefix(), **given}
    for name, text in {"CA": (secured.files / "ca.crt").read_text(), **files}.items():
        (folder / name).write_text(text)
        environ[f"{name}_FILE"] = str(folder / name)
    return read_settings(KafkaSettings, environ, "")


async def can_reconnect(producer):
    """Close the connections of a running client, and return whether it gets a new one."""
    for connection in [*producer.client._conns.values()]:
        await connection.close()
    return await producer.client.ready(1)


async def test_running_client_connects_with_the_current_user_and_password(secured, tmp_path, caplog):
    """Kafka rule 13. An unreadable file keeps its last value, and the log names a refusal."""
    files = {"USERNAME": USERNAME, "PASSWORD": PASSWORD}
    settings = read_from_files(secured, tmp_path, "scram", files, SECURITY="sasl_ssl")

    async with producer_of(settings, "timers") as producer:
        (tmp_path / "PASSWORD").write_text("hush")
        assert not await can_reconnect(producer)
        (tmp_path / "PASSWORD").write_text(PASSWORD)
        (tmp_path / "USERNAME").write_text("nobody")
        assert not await can_reconnect(producer)
        await TopicsCheck(settings, "timers").step()
        (tmp_path / "USERNAME").write_text(GUEST)
        (tmp_path / "PASSWORD").unlink()
        assert await can_reconnect(producer)

    assert "rejected the user nobody" in caplog.text
    assert "hush" not in caplog.text
    assert PASSWORD not in caplog.text


async def test_running_client_connects_with_the_current_certificate(secured, tmp_path, caplog):
    """Kafka rule 13. Between the two files of a renewal, the key doesn't fit the certificate."""
    files = {"CERT": (secured.files / "client.crt").read_text(), "KEY": (secured.files / "client.key").read_text()}
    settings = read_from_files(secured, tmp_path, "mutual", files, SECURITY="ssl")

    async with producer_of(settings, "timers") as producer:
        shutil.copy(secured.files / "stranger.crt", tmp_path / "CERT")
        assert await can_reconnect(producer)
        shutil.copy(secured.files / "stranger.key", tmp_path / "KEY")
        assert not await can_reconnect(producer)
        shutil.copy(secured.files / "client.pem", tmp_path / "CERT")
        shutil.copy(secured.files / "client.key", tmp_path / "KEY")
        assert await can_reconnect(producer)
        (tmp_path / "CA").unlink()
        assert await can_reconnect(producer)

    assert "keep their last certificates" in caplog.text


async def test_hints_flow_after_the_first_token_has_expired(secured, tmp_path):
    """Kafka rule 14. The broker ends the sessions of the first token, and their successors use the second one."""
    files, received = {"TOKEN": issue_token(time.time() + 600)}, asyncio.Queue()
    settings = read_from_files(secured, tmp_path, "tokens", files, SECURITY="sasl_ssl", MECHANISM="OAUTHBEARER")
    await create_topics(settings, replication=1)
    expires_at = time.time() + 3
    (tmp_path / "TOKEN").write_text(issue_token(expires_at))

    async with running_bus(settings) as writer, running_bus(settings, "timers") as reader:
        subscription = reader.subscribe((ExecutionParked,), received.put, group="loom-timers")
        await writer.publish(envelopes(["early"]), within_s=3)
        (tmp_path / "TOKEN").write_text(issue_token(time.time() + 600))
        await until(lambda: asyncio.sleep(0, time.time() > expires_at))

        assert await writer.publish(envelopes(["late"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)
        while await asyncio.wait_for(received.get(), 30) != make_hint("late"):
            pass
        await subscription.stop()


@pytest.mark.parametrize("refusal", ["not offered", "other versions", "disconnects"])
async def test_broker_that_refuses_to_describe_settings_gets_hints(secured, caplog, refusal):
    """The check of settings is optional."""
    admin._warn_of_configs.cache_clear()
    settings = settings_for(secured, listener="nowhere")
    await secured.open.create_topics(settings.topic_prefix)

    async with (
        front_without_configs(secured.ports["nowhere"], secured.ports["astray"], refusal),
        running_bus(settings) as bus,
    ):
        assert await bus.publish(envelopes(["one"]), within_s=10) == (PublishResult.ACKNOWLEDGED,)
        assert await check_topics(settings) == []

    assert caplog.text.count("refused DescribeConfigs") == 1


async def test_the_guard_of_current_secrets_is_needed(secured, tmp_path, caplog):
    """Kafka rule 13. Without it, a client goes on with its first password."""
    mutant = rewrite_in_place(security._connect_with_current_secrets, "options | current", "options")

    with mutant, pytest.raises(AssertionError):
        await test_running_client_connects_with_the_current_user_and_password(secured, tmp_path, caplog)
