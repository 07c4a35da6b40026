"""The messages on the bus as an AsyncAPI 3.0.0 document, generated from `topics.py` and the message classes."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from inspect import getdoc
from typing import Any

from pydantic import TypeAdapter

from loom.kernel.model.hints import ChildDone
from loom_servicekit.bus.kafka.records import CONTENT_TYPE, SPEC_VERSION, schema_of
from loom_servicekit.bus.topics import TOPICS, DeadLetter, ServiceName, Topic, group_of

VERSION = "3.0.0"
KAFKA = "0.5.0"

_TEXT = {"type": "string"}


def document() -> dict[str, Any]:
    """Return the document."""
    return {
        "asyncapi": VERSION,
        "info": {
            "title": "Loom",
            "version": "1",
            "description": "Hints between the services, as CloudEvents 1.0 in binary mode. They may repeat, arrive in "
            "any order or get lost. Consumers read the event store again before they act.",
        },
        "defaultContentType": CONTENT_TYPE,
        "channels": {_name(topic): _channel(topic) for topic in TOPICS},
        "operations": dict(entry for topic in TOPICS for entry in _operations(topic)),
        "components": {
            "messages": {_message_name(topic): _message(topic) for topic in TOPICS},
            "schemas": {
                topic.message.__name__: TypeAdapter(topic.message).json_schema()
                for topic in TOPICS
                if topic.message is not DeadLetter
            },
        },
    }


def _channel(topic: Topic) -> dict[str, Any]:
    return {
        "address": topic.name,
        "description": getdoc(topic.message),
        "messages": {_message_name(topic): {"$ref": f"#/components/messages/{_message_name(topic)}"}},
        "bindings": {
            "kafka": {
                "topic": topic.name,
                "partitions": topic.partitions,
                "replicas": topic.replication,
                "topicConfiguration": {
                    "cleanup.policy": [topic.cleanup],
                    "retention.ms": topic.retention_ms,
                    "max.message.bytes": topic.bytes_max,
                },
                "bindingVersion": KAFKA,
            }
        },
    }


def _operations(topic: Topic) -> Iterator[tuple[str, dict[str, Any]]]:
    channel = {"channel": {"$ref": f"#/channels/{_name(topic)}"}}
    for service in topic.writers:
        yield f"{service} writes {_name(topic)}", {"action": "send", **channel}
    for service in topic.readers:
        group = {"kafka": {"groupId": {**_TEXT, "enum": [group_of(service)]}, "bindingVersion": KAFKA}}
        yield f"{service} reads {_name(topic)}", {"action": "receive", **channel, "bindings": group}
    for service in topic.tails:
        yield (
            _tail(service, topic),
            {
                "action": "receive",
                **channel,
                "description": "each replica reads all partitions from the end, without a group",
            },
        )


def _tail(service: ServiceName, topic: Topic) -> str:
    return f"{service} tails {_name(topic)}"


def _message(topic: Topic) -> dict[str, Any]:
    described = {
        "name": f"dev.{topic.name}",
        "summary": getdoc(topic.message),
        "bindings": {
            "kafka": {"key": {**_TEXT, "description": f"namespace/id: {topic.keyed_by}"}, "bindingVersion": KAFKA}
        },
    }
    if topic.message is DeadLetter:
        return {
            **described,
            "headers": _headers_of_letter(),
            "payload": {"description": "unchanged from the original message"},
        }
    payload = {"$ref": f"#/components/schemas/{topic.message.__name__}"}
    return {**described, "contentType": CONTENT_TYPE, "headers": _headers(topic), "payload": payload}


def _headers(topic: Topic) -> dict[str, Any]:
    message: Any = topic.message
    subject = "namespace/child" if message is ChildDone else "namespace/execution"
    edge = ":parent/child_key" if message is ChildDone else ""
    attributes = {
        "ce_specversion": {"const": SPEC_VERSION},
        "ce_id": {
            **_TEXT,
            "description": f"{subject}:incarnation:sequence:ce_type{edge}, the same if the message is published again",
        },
        "ce_source": {**_TEXT, "description": "/loom/event-store/ and the name of the installation"},
        "ce_type": {"const": f"dev.{topic.name}"},
        "ce_subject": {**_TEXT, "description": subject},
        "ce_time": {**_TEXT, "format": "date-time", "description": "when the change was committed"},
        "ce_dataschema": {"const": schema_of(message)},
        "content-type": {"const": CONTENT_TYPE},
    }
    traced = {"traceparent": {**_TEXT, "description": "the W3C trace context of the change, if it is traced"}}
    return {"type": "object", "required": list(attributes), "properties": {**attributes, **traced}}


def _headers_of_letter() -> dict[str, Any]:
    marks = {
        "x-original-topic": "topic of the original message",
        "x-original-partition": "partition of the original message",
        "x-original-offset": "offset of the original message; these three identify it, because it may be here twice",
        "x-group": "consumer group that gave up on it",
        "x-error-class": "class of the error",
        "x-error": "text of the error",
        "x-attempts": "number of attempts to handle it; 0 if it could not be read",
    }
    properties = {name: {**_TEXT, "description": description} for name, description in marks.items()}
    return {
        "type": "object",
        "description": "the headers of the original message, and these",
        "required": list(marks),
        "properties": properties,
    }


def _name(topic: Topic) -> str:
    return topic.name.removeprefix("loom.")


def _message_name(topic: Topic) -> str:
    return topic.message.__name__


def text() -> str:
    """Return the document as YAML."""
    import yaml  # a development dependency: services don't need it

    return str(yaml.safe_dump(document(), sort_keys=False, allow_unicode=True, width=120))


if __name__ == "__main__":
    sys.stdout.write(text())
