"""`loom topics` and `loom dead-letters`, with and without a broker."""

from __future__ import annotations

import json

import pytest

from loom_servicekit.bus.kafka.topics import create_topics
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import DEAD_LETTERS
from tests.fixtures.bus.dead_letters import publish, read, write_dead_letters
from tests.fixtures.cli.shell import Shell
from tests.fixtures.kafka import Kafka, fresh_prefix


@pytest.mark.parametrize("words", [("topics", "check"), ("topics", "create"), ("dead-letters", "list")])
async def test_kafka_commands_without_brokers_name_the_missing_setting(
    shell: Shell, monkeypatch: pytest.MonkeyPatch, words: tuple[str, ...]
) -> None:
    """They exit with 2."""
    monkeypatch.delenv("LOOM_KAFKA_BOOTSTRAP", raising=False)

    result = await shell(*words)

    assert result.exit == 2
    assert "LOOM_KAFKA_BOOTSTRAP" in result.err


@pytest.mark.parametrize("words", [("topics", "check"), ("topics", "create"), ("dead-letters", "replay")])
async def test_kafka_commands_exit_with_7_if_the_brokers_do_not_respond(
    shell: Shell, monkeypatch: pytest.MonkeyPatch, words: tuple[str, ...]
) -> None:
    """There is no traceback, and no advice about another server."""
    monkeypatch.setenv("LOOM_KAFKA_BOOTSTRAP", "127.0.0.1:1")

    result = await shell(*words)

    assert result.exit == 7
    assert "the brokers do not answer" in result.err
    assert "loom dev" not in result.err


async def test_topics_and_dead_letters_print_tables_or_json(
    kafka: Kafka, shell: Shell, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The exit code is the same for both."""
    settings = KafkaSettings(bootstrap=tuple(kafka.bootstrap.split(",")), topic_prefix=fresh_prefix(), linger_ms=0)
    await create_topics(settings, replication=1)
    monkeypatch.setenv("LOOM_KAFKA_BOOTSTRAP", ",".join(settings.bootstrap))
    monkeypatch.setenv("LOOM_KAFKA_TOPIC_PREFIX", settings.topic_prefix)
    await publish(settings, "a")
    await write_dead_letters(settings, await read(settings), ValueError("a fault"))

    assert (await shell("topics", "check")).exit == 0
    assert "all topics exist" in (await shell("topics", "create", "--replication", "1")).out
    (letter,) = json.loads((await shell("dead-letters", "list", "--json")).out)["letters"]
    assert (letter["key"], letter["error"], letter["group"]) == ("shop/a", "ValueError", "loom-timers")
    assert "ValueError: a fault" in (await shell("dead-letters", "replay")).out
    assert (await shell("dead-letters", "list")).out.strip() == "no dead letters"
    monkeypatch.setenv("LOOM_KAFKA_TOPIC_PREFIX", fresh_prefix())
    missing = await shell("topics", "check")
    assert (missing.exit, missing.out.count("is missing")) == (1, 4)


@pytest.fixture
def prefix(kafka: Kafka, monkeypatch: pytest.MonkeyPatch) -> str:
    """Point the commands to topics of the test's own, which don't exist yet."""
    prefix = fresh_prefix()
    monkeypatch.setenv("LOOM_KAFKA_BOOTSTRAP", kafka.bootstrap)
    monkeypatch.setenv("LOOM_KAFKA_TOPIC_PREFIX", prefix)
    return prefix


async def test_topics_create_warns_about_a_topic_that_exists_with_one_partition(
    kafka: Kafka, shell: Shell, prefix: str
) -> None:
    """The topic isn't reported as created. Its dead letters can be listed all the same."""
    await kafka.create(prefix + DEAD_LETTERS.name)

    result = await shell("topics", "create", "--replication", "1")

    assert (result.exit, DEAD_LETTERS.name in result.out) == (0, False)
    assert f"{prefix}{DEAD_LETTERS.name} has 1 partitions, not 3: delete the topic" in result.err
    assert (await shell("dead-letters", "list")).out.strip() == "no dead letters"
    await kafka.delete_topics(prefix)


@pytest.mark.usefixtures("prefix")
async def test_kafka_commands_name_the_fix_for_too_few_brokers_and_for_a_missing_topic(shell: Shell) -> None:
    """Both happen on a first try with one broker."""
    assert "set --replication to at most the number of brokers" in (await shell("topics", "create")).err
    assert "is missing: run `loom topics create`" in (await shell("dead-letters", "list")).err
