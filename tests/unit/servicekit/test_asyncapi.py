"""docs/asyncapi.yaml is generated from the code and up to date."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import yaml

from loom_servicekit.bus.asyncapi import document, text
from loom_servicekit.bus.kafka.records import Record, record_of
from loom_servicekit.bus.topics import TOPICS
from tests.fixtures.bus.hints import HINTS, envelope
from tests.fixtures.paths import ROOT

KEPT = ROOT / "docs" / "asyncapi.yaml"


def refs_in(part: Any) -> Iterator[str]:
    """Yield every reference in this part of the document."""
    if isinstance(part, dict):
        if "$ref" in part:
            yield part["$ref"]
        for inner in part.values():
            yield from refs_in(inner)
    elif isinstance(part, list):
        for inner in part:
            yield from refs_in(inner)


def test_asyncapi_yaml_is_up_to_date() -> None:
    """`make asyncapi` writes it."""
    assert KEPT.read_text("utf-8") == text(), "run make asyncapi"
    assert yaml.safe_load(text()) == document()


def test_every_reference_in_asyncapi_yaml_resolves() -> None:
    """Client generators follow these references."""
    found = document()
    for ref in refs_in(found):
        at: Any = found
        for name in ref.removeprefix("#/").split("/"):
            at = at[name]
        assert at


def test_asyncapi_lists_writers_and_readers_of_every_topic() -> None:
    """Partitions and topic names use AsyncAPI's bindings for Kafka."""
    found = document()
    assert (found["asyncapi"], len(found["channels"])) == ("3.0.0", len(TOPICS))
    for topic in TOPICS:
        binding = found["channels"][topic.name.removeprefix("loom.")]["bindings"]["kafka"]
        assert (binding["topic"], binding["partitions"]) == (topic.name, topic.partitions)
        acts = [name for name in found["operations"] if name.endswith(f" {topic.name.removeprefix('loom.')}")]
        assert len(acts) == len(topic.writers) + len(topic.readers) + len(topic.tails)


def test_asyncapi_lists_exactly_the_headers_of_real_records() -> None:
    """Every kind of message is checked."""
    messages = document()["components"]["messages"]
    for hint in HINTS.values():
        record: Record = record_of(envelope(hint), cluster="c")
        assert {name for name, _ in record.headers} == set(messages[type(hint).__name__]["headers"]["properties"])
