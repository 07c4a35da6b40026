"""The topic check at startup, and the fields of a dead letter. For tests with brokers see tests/integration/bus."""

from __future__ import annotations

import asyncio
import logging
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest
from aiokafka.admin import NewTopic
from aiokafka.errors import PolicyViolationError
from aiokafka.structs import ConsumerRecord, TopicPartition

from loom.errors import Invalid, StoreUnavailable
from loom_servicekit.bus.kafka import dead_letters
from loom_servicekit.bus.kafka.dead_letters import DeadLetterQueue, decode_dead_letter, encode_dead_letter
from loom_servicekit.bus.kafka.differences import Absent, Found, compare, configuration_of
from loom_servicekit.bus.kafka.logs import LINES, WITHIN_S, RateLimit
from loom_servicekit.bus.kafka.records import Record, record_of
from loom_servicekit.bus.kafka.topics import _create, _new
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import DEAD_LETTERS, TOPICS
from tests.fixtures.bus.hints import envelope, make_hint

DIED: dict[str, Any] = {"group": "g", "error": ValueError(), "attempts": 5}
AS_THEY_ARE = {
    topic: Found(partitions=topic.partitions, replicas=3, configs=configuration_of(topic)) for topic in TOPICS
}


def test_correct_topics_have_no_differences() -> None:
    """Negative control for the topic check."""
    assert compare(AS_THEY_ARE, "") == []


def with_setting(name: str, value: str) -> Found:
    """Return a topic of which only this setting is known."""
    return Found(partitions=24, replicas=3, configs={name: value})


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (Absent.MISSING, "the topic t.loom.child-done.v1 is missing"),
        (Absent.DENIED, "the brokers denied access to the topic t.loom.child-done.v1"),
        (Found(partitions=6, replicas=3), "t.loom.child-done.v1 has 6 partitions, not 24"),
        (with_setting("retention.ms", "1"), "t.loom.child-done.v1 has retention.ms=1, not 604800000"),
        (with_setting("cleanup.policy", "compact"), "t.loom.child-done.v1 has cleanup.policy=compact, not delete"),
        (with_setting("compression.type", "lz4"), "t.loom.child-done.v1 has compression.type=lz4, not uncompressed"),
        (with_setting("min.insync.replicas", "4"), "t.loom.child-done.v1 has min.insync.replicas=4, not 2"),
    ],
)
def test_topic_check_reports_wrong_partitions_and_configuration(found: Found | Absent, expected: str) -> None:
    """The message has the topic's name on the brokers, with its prefix."""
    assert [fault.found for fault in compare({**AS_THEY_ARE, TOPICS[0]: found}, "t.")] == [expected]


@pytest.mark.parametrize("configs", [{}, {"compression.type": "producer"}, {"min.insync.replicas": "3"}])
def test_topic_check_accepts_settings_that_work_or_that_it_may_not_read(configs: dict[str, str]) -> None:
    """A service's Kafka user need not have the right to describe configurations."""
    assert compare({TOPICS[0]: Found(partitions=24, replicas=3, configs=configs)}, "") == []


class BrokersWithPolicy:
    """Brokers that refuse every topic with the setting `forbidden`."""

    def __init__(self, forbidden: str) -> None:
        self.forbidden = forbidden
        self.created: list[dict[str, str]] = []

    async def create_topics(self, topics: list[NewTopic]) -> SimpleNamespace:
        (topic,) = topics
        if self.forbidden in topic.topic_configs:
            return SimpleNamespace(topic_errors=[(topic.name, PolicyViolationError.errno, f"no {self.forbidden}")])
        self.created.append(topic.topic_configs)
        return SimpleNamespace(topic_errors=[(topic.name, 0, None)])


async def test_a_topic_is_created_without_compression_type_if_the_brokers_forbid_it() -> None:
    """Confluent Cloud is reported to. Any other refusal is an error with the brokers' own words."""
    brokers = BrokersWithPolicy("compression.type")

    assert await _create(brokers, _new(TOPICS[0], KafkaSettings(), 3))
    assert [set(configs) for configs in brokers.created] == [set(configuration_of(TOPICS[0])) - {"compression.type"}]
    with pytest.raises(Invalid, match=r"no retention\.ms.*create the topic yourself"):
        await _create(BrokersWithPolicy("retention.ms"), _new(TOPICS[0], KafkaSettings(), 3))


def test_min_insync_replicas_follows_the_replication_factor() -> None:
    """A single broker can't have two replicas, and a topic with too few of them would accept no write."""
    assert configuration_of(TOPICS[0])["min.insync.replicas"] == "2"
    assert configuration_of(TOPICS[0], replication=1)["min.insync.replicas"] == "1"
    assert configuration_of(TOPICS[0], replication=5)["min.insync.replicas"] == "2"


def to_consumer_record(record: Any, *, offset: int = 41) -> ConsumerRecord:
    """Return the record as a consumer receives it."""
    value, key = record.value, record.key
    return ConsumerRecord(
        topic=record.topic,
        partition=3,
        offset=offset,
        timestamp=0,
        timestamp_type=0,
        key=key,
        value=value,
        checksum=None,
        serialized_key_size=0,
        serialized_value_size=0,
        headers=tuple(record.headers),
    )


def test_a_dead_letter_has_the_record_with_its_origin_and_error() -> None:
    """Key and value are unchanged and the rest is in headers, so a replay sends the original record."""
    original = record_of(envelope(make_hint()), cluster="c")
    error = StoreUnavailable("é" * 5_000)

    letter = encode_dead_letter(
        to_consumer_record(original), topic=DEAD_LETTERS.name, group="g", error=error, attempts=5
    )
    again = decode_dead_letter(to_consumer_record(letter, offset=7))

    assert (letter.key, letter.value) == (original.key, original.value)
    assert letter.headers[: len(original.headers)] == original.headers
    assert again.origin == (original.topic, 3, 41)
    assert (again.group, again.error, again.attempts) == ("g", "StoreUnavailable", 5)
    assert again.record == original


def test_a_replayed_dead_letter_that_fails_again_has_its_latest_origin() -> None:
    """Marks of the first failure would mislead: a replayed record carries none."""
    original = record_of(envelope(make_hint()), cluster="c")
    first = encode_dead_letter(
        to_consumer_record(original), topic=original.topic, group="g", error=ValueError(), attempts=5
    )
    second = encode_dead_letter(
        to_consumer_record(first, offset=99), topic=DEAD_LETTERS.name, group="h", error=KeyError(), attempts=5
    )

    again = decode_dead_letter(to_consumer_record(second))

    assert (again.group, again.error, again.original_offset) == ("h", "KeyError", 99)
    assert not [name for name, _ in again.record.headers if name.startswith("x-")]


def test_dead_letters_are_replayed_only_to_topics_of_loom() -> None:
    """A missing topic must not block the replay of other records, and foreign topics must not be written to."""
    original = record_of(envelope(make_hint()), cluster="c", prefix="t.")
    elsewhere = replace(original, topic="no-such-topic")

    letters = [
        decode_dead_letter(
            to_consumer_record(encode_dead_letter(to_consumer_record(record), topic="t." + DEAD_LETTERS.name, **DIED))
        )
        for record in (original, elsewhere)
    ]

    assert [letter.is_replayable for letter in letters] == [True, False]


def test_a_record_without_key_and_value_can_become_a_dead_letter() -> None:
    """I44: the client can't send such a record. Without a substitute value it would block its partition forever."""
    nothing = Record(topic="loom.child-done.v1", key=None, value=None, headers=[])

    assert encode_dead_letter(to_consumer_record(nothing), topic=DEAD_LETTERS.name, **DIED).value == b""


def test_topics_of_loom_are_uncompressed() -> None:
    """The client can't read every codec, so a broker's own `compression.type` could stop every consumer."""
    assert all(configuration_of(topic)["compression.type"] == "uncompressed" for topic in TOPICS)


def test_foreign_records_in_the_dead_letter_topic_are_listed_but_not_replayed() -> None:
    """Anybody may write to the topic, and `loom dead-letters` must not fail because of it."""
    garbage = Record(topic=DEAD_LETTERS.name, key=None, value=None, headers=[("x-original-offset", b"nine")])

    letter = decode_dead_letter(to_consumer_record(garbage))

    assert letter.origin == (DEAD_LETTERS.name, 3, 41)
    assert not letter.is_replayable


def test_log_lines_of_the_kafka_client_are_limited_and_counted() -> None:
    """Kafka rule 9: without a leader it logs 1,500 lines a second. Each text has a limit of its own."""
    now = 0.0
    limit = RateLimit(lambda: now)

    def say(text: str, *args: object) -> str | None:
        record = logging.LogRecord("aiokafka", logging.ERROR, "", 0, text, args, None)
        return record.getMessage() if limit.filter(record) else None

    lines = [say("no leader for %d", number) for number in range(1_000)]
    assert [line for line in lines if line] == [f"no leader for {number}" for number in range(LINES)]
    assert say("something else") == "something else"

    now = WITHIN_S
    assert say("no leader for %d", 7) == f"no leader for 7 ({1_000 - LINES} more like this were left out)"


class SilentBrokers:
    """Brokers that report the number of records, but return none."""

    async def end_offsets(self, partitions: Any) -> dict[Any, int]:
        return dict.fromkeys(partitions, 3)

    async def seek_to_beginning(self, *partitions: Any) -> None:
        return

    async def position(self, partition: Any) -> int:
        return 0

    async def getmany(self, partition: Any, *, timeout_ms: int) -> dict[Any, Any]:
        await asyncio.sleep(0)
        return {}


async def test_listing_dead_letters_times_out_if_the_brokers_stop_responding(monkeypatch: pytest.MonkeyPatch) -> None:
    """`loom dead-letters` then reports a timeout instead of waiting forever."""
    monkeypatch.setattr(dead_letters, "SILENT_S", 0.05)
    consumer: Any = SilentBrokers()
    box = DeadLetterQueue(KafkaSettings(), consumer, [TopicPartition("t", 0)])

    async with asyncio.timeout(5):
        with pytest.raises(TimeoutError):
            await box.read(replayed=True)
