"""Hints encoded as Kafka records and decoded again, in every published version."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any, get_args

import pytest

from loom.ids import Incarnation, Instant
from loom.kernel.model.hints import ChildDone, Hint
from loom_servicekit.bus.kafka.records import MESSAGES, envelope_of, id_of, record_of
from loom_servicekit.bus.key_queues import ContractViolation
from loom_servicekit.bus.topics import TOPICS, DeadLetter
from tests.fixtures.bus.hints import HINTS, child_done, envelope, make_hint

GOLDEN = Path(__file__).parent / "messages"


def form(hint: Hint) -> dict[str, Any]:
    """Return the hint's record in the form of the golden files."""
    record = record_of(envelope(hint), cluster="loom")
    assert record.key is not None
    assert record.value is not None
    headers = {name: value.decode() for name, value in record.headers}
    return {
        "topic": record.topic,
        "key": record.key.decode(),
        "headers": headers,
        "data": json.loads(record.value),
    }


@pytest.mark.parametrize("hint", HINTS.values(), ids=HINTS)
def test_a_hint_survives_encoding_and_decoding(hint: Hint) -> None:
    """Incarnations, time and trace context are unchanged."""
    record = record_of(envelope(hint), cluster="c")

    assert envelope_of(record.value, record.headers, timestamp=5) == envelope(hint)
    assert record.key == hint.key.encode()


@pytest.mark.parametrize("path", sorted(GOLDEN.glob("*.json")), ids=lambda path: path.stem)
def test_every_published_message_version_can_still_be_decoded(path: Path) -> None:
    """These files are never edited. A new version gets a new one."""
    golden = json.loads(path.read_text("utf-8"))
    headers = [(name, value.encode()) for name, value in golden["headers"].items()]

    decoded = envelope_of(json.dumps(golden["data"]).encode(), headers, timestamp=0)

    assert decoded == envelope(HINTS[path.stem.partition(".")[0]])


def test_every_current_message_has_a_golden_file() -> None:
    """The file has every field and every header: `ce_` headers of the binary mode, and only one trace context."""
    for hint in HINTS.values():
        name = hint.TOPIC.removeprefix("loom.")
        assert form(hint) == json.loads((GOLDEN / f"{name}.json").read_text("utf-8"))
    assert {*MESSAGES.values()} == {*get_args(Hint)}
    assert {f"dev.{topic.name}" for topic in TOPICS if topic.message is not DeadLetter} == set(MESSAGES)


def test_message_ids_are_derived_from_the_content() -> None:
    """A hint published again has the same id. For another incarnation it differs."""
    assert id_of(make_hint()) == "shop/a:1:1:dev.loom.execution-parked.v1"
    assert id_of(make_hint(incarnation=2)) != id_of(make_hint())
    assert id_of(make_hint(park_seq=2)) != id_of(make_hint())
    assert id_of(child_done()) == "shop/c:2:2:dev.loom.child-done.v1:a/k"
    assert id_of(child_done(parent="b")) != id_of(child_done())


@pytest.mark.parametrize(
    ("value", "headers", "named"),
    [
        (b"", {}, "not a valid dev"),
        (b"not json", {}, "not a valid dev"),
        (b"[]", {}, "not a valid dev"),
        (b'{"namespace": "shop"}', {}, "not a valid dev"),
        (None, {"ce_type": "dev.loom.child-done.v2"}, "child-done.v2"),
        (None, {"ce_specversion": "2.0"}, "2.0"),
        (None, {"ce_type": ""}, "ce_type"),
        (None, {"ce_time": "yesterday"}, "yesterday"),
    ],
)
def test_invalid_messages_raise_contract_violation(value: bytes | None, headers: dict[str, str], named: str) -> None:
    """Whatever is wrong, no other exception is raised."""
    record = record_of(envelope(child_done()), cluster="c")
    changed = {**dict(record.headers), **{name: text.encode() for name, text in headers.items()}}

    with pytest.raises(ContractViolation, match=named):
        envelope_of(record.value if value is None else value, list(changed.items()), timestamp=0)


@pytest.mark.parametrize("name", ["ce_specversion", "ce_type", "ce_time"])
def test_contract_violation_quotes_only_the_start_of_a_header(name: str) -> None:
    """One log line of a megabyte per record would fill a disk."""
    record = record_of(envelope(make_hint()), cluster="c")

    with pytest.raises(ContractViolation) as caught:
        envelope_of(record.value, [(name, b"x" * 900_000), *record.headers], timestamp=0)

    assert len(str(caught.value)) < 500


def test_headers_that_are_not_utf8_raise_contract_violation() -> None:
    """A header that is not UTF-8 would otherwise raise an error of its own."""
    record = record_of(envelope(make_hint()), cluster="c")

    with pytest.raises(ContractViolation):
        envelope_of(record.value, [*record.headers, ("ce_time", b"\xff")], timestamp=0)


def test_unknown_message_fields_are_ignored() -> None:
    """Versions may add fields. Of two trace contexts the first counts."""
    record = record_of(envelope(make_hint()), cluster="c")
    data = {**json.loads(record.value or b""), "since": "2.0"}
    headers = [*record.headers, ("ce_new", b"1"), ("traceparent", b"another")]

    assert envelope_of(json.dumps(data).encode(), headers, timestamp=0) == envelope(make_hint())


def test_a_message_without_a_time_uses_the_records_timestamp() -> None:
    """In CloudEvents `time` is optional, and so is a trace context."""
    record = record_of(envelope(make_hint(), traceparent=None), cluster="c")
    headers = [(name, value) for name, value in record.headers if name != "ce_time"]

    decoded = envelope_of(record.value, headers, timestamp=77)

    assert decoded == replace(envelope(make_hint(), traceparent=None), created_at=Instant(77))


def test_the_greatest_incarnation_survives_encoding() -> None:
    """H40: it is a decimal string in JSON."""
    greatest = Incarnation(2**63 - 1)
    hint = replace(child_done(), parent_incarnation=greatest)
    record = record_of(envelope(hint), cluster="c")
    decoded = envelope_of(record.value, record.headers, timestamp=0).hint

    assert isinstance(decoded, ChildDone)
    assert decoded.parent_incarnation == greatest
    assert json.loads(record.value or b"")["parent_incarnation"] == str(greatest)
