"""The topics of the brokers: compared with `loom_servicekit.bus.topics`, and created."""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.errors import (
    InvalidConfigurationError,
    InvalidReplicationFactorError,
    NoError,
    PolicyViolationError,
    TopicAlreadyExistsError,
    TopicAuthorizationFailedError,
    UnknownTopicOrPartitionError,
    for_code,
)

from loom.errors import Invalid
from loom_servicekit.background.loops import Loop
from loom_servicekit.background.retries import poll
from loom_servicekit.bus.kafka.admin import admin_of, describe_configs
from loom_servicekit.bus.kafka.differences import Absent, Found, compare, configuration_of
from loom_servicekit.bus.kafka.faults import DENIED, Fault, KafkaUnusable
from loom_servicekit.bus.kafka.groups import why_no_groups
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import TOPICS, ServiceName, Topic

log = logging.getLogger(__name__)

LOOK_MS = 30_000
STOP_MS = 1_000
LOOK_AGAIN_MS = 2_000
LEADERS_S = 30.0
LEADERS_EVERY_S = 0.05

_ABSENT = {UnknownTopicOrPartitionError: Absent.MISSING, TopicAuthorizationFailedError: Absent.DENIED}


class TopicsCheck:
    """A background that checks the brokers and the topics of a service. It logs `faults` whenever they change."""

    def __init__(self, settings: KafkaSettings, service: ServiceName) -> None:
        self._settings = settings
        self._service = service
        self._topics = tuple(topic for topic in TOPICS if topic.is_used_by(service))
        self._loop = Loop("topics", self.step, every_ms=LOOK_MS, cap_ms=LOOK_AGAIN_MS, stop_ms=STOP_MS)
        self._looked = asyncio.Event()
        self._found: frozenset[str] = frozenset()
        self.faults: Sequence[Fault] = []

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> str | None:
        """Return None: Kafka only carries hints, so a service works without it."""
        return None

    def wake(self) -> None:
        """Check now. Call this after a failure that a missing topic may have caused."""
        self._loop.wake()

    async def find_topics(self) -> frozenset[str]:
        """Return the names of the topics that existed at the last check. Waits until the brokers have answered one."""
        await self._looked.wait()
        return self._found

    async def step(self) -> int | None:
        """Check once and return the delay until the next check."""
        try:
            async with admin_of(self._settings, self._service) as admin:
                there = await _look(admin, self._settings, self._topics)
                joins_group = any(self._service in topic.readers for topic in self._topics)
                no_groups = await why_no_groups(admin) if joins_group else None
        except KafkaUnusable as error:
            self._report([error.fault])
            return LOOK_AGAIN_MS
        self._found = frozenset(topic.name for topic, found in there.items() if isinstance(found, Found))
        self._looked.set()
        faults = compare(there, self._settings.topic_prefix)
        self._report([*faults, no_groups] if no_groups else faults)
        return LOOK_AGAIN_MS if len(self._found) < len(there) else None

    def _report(self, faults: Sequence[Fault]) -> None:
        for fault in faults:
            if fault not in self.faults:
                line = f"Kafka: {fault}. The service keeps working, but executions may wake some seconds later"
                log.warning(line)  # without arguments, or the rate limit would count all faults as one message
        if self.faults and not faults:
            log.info("Kafka: the brokers answer, and all topics are correct now")
        self.faults = faults


async def check_topics(settings: KafkaSettings) -> list[Fault]:
    """Return what is wrong with the topics. Raises KafkaUnusable if the brokers don't answer or refuse."""
    async with admin_of(settings, "loom") as admin:
        faults = compare(await _look(admin, settings, TOPICS), settings.topic_prefix)
        return [*faults, fault] if (fault := await why_no_groups(admin)) else faults


async def create_topics(settings: KafkaSettings, *, replication: int) -> list[str]:
    """Create the missing topics, wait until they can be used, and return their names. Safe to repeat.

    Raises KafkaUnusable if the brokers don't answer, Invalid if they refuse a topic.
    """
    async with admin_of(settings, "loom") as admin:
        there = await describe_topics(admin, settings, TOPICS)
        wanted = [topic for topic in TOPICS if isinstance(there[topic], Absent)]
        created = [topic.name for topic in wanted if await _create(admin, _new(topic, settings, replication))]
        await _await_leaders(admin, [settings.topic_prefix + topic.name for topic in wanted])
    return created


async def describe_topics(
    admin: AIOKafkaAdminClient, settings: KafkaSettings, topics: Collection[Topic]
) -> dict[Topic, Found | Absent]:
    """Return what the brokers have for each topic, without its settings."""
    described = await admin.describe_topics([settings.topic_prefix + topic.name for topic in topics])
    by_name = {each["topic"]: each for each in described}
    return {topic: _found_of(by_name[settings.topic_prefix + topic.name]) for topic in topics}


def _found_of(topic: Mapping[str, Any]) -> Found | Absent:
    error = for_code(topic["error_code"])
    if error in _ABSENT:
        return _ABSENT[error]
    if error is not NoError:
        raise error(topic["topic"])  # a topic that has no leader for a moment isn't missing
    replicas = [len(partition["replicas"]) for partition in topic["partitions"]]
    return Found(partitions=len(replicas), replicas=min(replicas, default=0))


async def _look(
    admin: AIOKafkaAdminClient, settings: KafkaSettings, topics: Sequence[Topic]
) -> dict[Topic, Found | Absent]:
    """Return what the brokers have for each topic, with the settings that this user may read."""
    there = await describe_topics(admin, settings, topics)
    named = {settings.topic_prefix + topic.name: found for topic, found in there.items() if isinstance(found, Found)}
    resources = [ConfigResource(ConfigResourceType.TOPIC, name) for name in named]
    for code, _, _, name, entries in await describe_configs(admin, resources):
        if code:
            log.debug("can't read the settings of %s: %s", name, for_code(code).__name__)
        else:
            named[name].configs.update((entry[0], entry[1]) for entry in entries)
    return there


def _new(topic: Topic, settings: KafkaSettings, replication: int) -> NewTopic:
    configs = configuration_of(topic, replication)
    return NewTopic(settings.topic_prefix + topic.name, topic.partitions, replication, topic_configs=configs)


async def _create(admin: AIOKafkaAdminClient, topic: NewTopic) -> bool:
    """Create the topic. Return False if somebody else just did.

    Some hosted brokers don't let clients choose `compression.type`, so a refused topic is tried again without it.
    """
    ((_, code, *details),) = (await admin.create_topics([topic])).topic_errors
    error = for_code(code)
    if error in (NoError, TopicAlreadyExistsError):
        return error is NoError
    if error in (PolicyViolationError, InvalidConfigurationError) and topic.topic_configs.pop("compression.type", None):
        return await _create(admin, topic)
    reason = next(filter(None, details), error.__name__)
    raise Invalid(f"can't create the topic {topic.name} ({reason}): {_advise(error)}")


def _advise(refusal: type[Exception]) -> str:
    if refusal is InvalidReplicationFactorError:
        return "set --replication to at most the number of brokers"
    if refusal in DENIED:
        return "use a Kafka user that has the right CREATE on Loom's topics"
    return "change --replication, or create the topic yourself as `loom docs operate/kafka` describes"


async def _await_leaders(admin: AIOKafkaAdminClient, names: Sequence[str]) -> None:
    async def are_led() -> bool:
        return all(map(_is_led, await admin.describe_topics(list(names))))

    async with asyncio.timeout(LEADERS_S):  # TimeoutError is an OSError, so `admin_of` handles it
        await poll(are_led, every_s=LEADERS_EVERY_S, within_s=math.inf)


def _is_led(topic: Mapping[str, Any]) -> bool:
    return not topic["error_code"] and all(partition["leader"] >= 0 for partition in topic["partitions"])
