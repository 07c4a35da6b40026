"""A member of a consumer group that loses its place in the group, with a double of aiokafka's consumer."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest
from aiokafka.errors import (
    CommitFailedError,
    IllegalStateError,
    KafkaConnectionError,
    TopicAuthorizationFailedError,
    UnsupportedCodecError,
)
from aiokafka.structs import TopicPartition

from loom.kernel.model.hints import Hint
from loom_servicekit.bus.kafka import member as members
from loom_servicekit.bus.kafka.assignments import Assignment
from loom_servicekit.bus.kafka.groups import count_free
from loom_servicekit.bus.kafka.member import Member
from loom_servicekit.bus.key_queues import KeyQueues
from loom_servicekit.bus.settings import KafkaSettings

ONE, TWO = TopicPartition("t", 0), TopicPartition("t", 1)


class FakeConsumer:
    """A consumer of aiokafka whose commits raise `error`, if it is set."""

    def __init__(self) -> None:
        self.error: Exception | None = None
        self.failed = asyncio.Event()
        self.committed: dict[TopicPartition, int] = {}
        self.paused = set[TopicPartition]  # a method of aiokafka's consumer that returns no partitions
        self._coordinator = SimpleNamespace(_coordination_task=SimpleNamespace(done=lambda: False))

    async def commit(self, offsets: dict[TopicPartition, int]) -> None:
        if self.error is not None:
            self.failed.set()
            raise self.error
        self.committed |= offsets

    def assignment(self) -> set[TopicPartition]:
        return {ONE, TWO}

    def pause(self, *partitions: TopicPartition) -> None:
        assert not partitions

    def resume(self, *partitions: TopicPartition) -> None:
        assert not partitions

    async def getmany(self, **_: int) -> dict[TopicPartition, list[Any]]:
        assert self.error is not None
        self.failed.set()
        raise self.error


async def ignore(hint: Hint) -> None:
    """Do nothing: no hint arrives here."""


@pytest.fixture
def consumer(monkeypatch: pytest.MonkeyPatch) -> FakeConsumer:
    """Return the consumer that the next member will use."""
    consumer = FakeConsumer()
    monkeypatch.setattr(members, "consumer_of", lambda *_: consumer)
    return consumer


@pytest.fixture
async def member(consumer: FakeConsumer) -> AsyncIterator[Member]:
    """Return the member of a group that owns both of its partitions."""
    queues = KeyQueues(ignore, name="g", coalesce=False, rng=Random(1))
    dead_letters: Any = None
    member = Member(KafkaSettings(), "s", topics={"t"}, group="g", queues=queues, dead_letters=dead_letters)
    await member.on_partitions_assigned([ONE, TWO])
    yield member
    await queues.stop(1_000)


def finish_one(assignment: Assignment) -> None:
    """Take two records and finish one of them."""
    assignment.take(1)
    assignment.take(2)
    assignment.finish(1, done=True)


async def test_a_member_unknown_to_its_group_loses_all_partitions(member: Member, consumer: FakeConsumer) -> None:
    """Also those with nothing to commit: other members handle their queued records now."""
    finish_one(member._assigned[ONE])
    member._assigned[TWO].take(7)
    consumer.error = CommitFailedError()

    await member._commit(member._assigned.values())

    assert [assignment.lost for assignment in member._assigned.values()] == [True, True]


async def test_a_refused_commit_for_one_partition_loses_only_that_one(member: Member, consumer: FakeConsumer) -> None:
    """Negative control for the loss of all partitions."""
    finish_one(member._assigned[ONE])
    consumer.error = IllegalStateError()

    await member._commit(member._assigned.values())

    assert [assignment.lost for assignment in member._assigned.values()] == [True, False]


async def test_one_lost_partition_marks_the_consumer_unhealthy(member: Member) -> None:
    """If a log was truncated, offsets go backwards in one partition, and only a new assignment reads it."""
    assert (member.health().starved, member.health().unassigned_since) == (False, None)
    member._assigned[ONE].take(100)

    assert not member._assigned[ONE].take(0)

    assert member.health().starved
    assert member.health().unassigned_since is not None


@pytest.mark.parametrize("error", [KafkaConnectionError(), RuntimeError("a bug of theirs")])
async def test_a_failed_commit_is_retried(
    member: Member, consumer: FakeConsumer, monkeypatch: pytest.MonkeyPatch, error: Exception
) -> None:
    """Whatever the reason: without commits all the work would be done again."""
    monkeypatch.setattr(members, "COMMIT_EVERY_S", 0)
    finish_one(member._assigned[ONE])
    consumer.error = error

    committing = asyncio.create_task(member._commit_regularly())
    async with asyncio.timeout(5):
        await consumer.failed.wait()
        consumer.error = None
        while not consumer.committed:  # noqa: ASYNC110 - another task changes it
            await asyncio.sleep(0)
    committing.cancel()

    assert consumer.committed == {ONE: 2}


@pytest.mark.parametrize(
    ("error", "answered"),
    [
        (UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid start byte"), True),
        (UnsupportedCodecError("zstd"), True),
        (TopicAuthorizationFailedError("loom.child-done.v1"), True),
        (KafkaConnectionError(), False),
    ],
    ids=["a header's name", "a codec", "no right", "no broker"],
)
async def test_an_unreadable_record_does_not_make_the_consumer_look_dead(
    member: Member, consumer: FakeConsumer, error: Exception, answered: bool
) -> None:
    """Otherwise one such record would cause endless rebuilds and restarts."""
    consumer.error, member._polled_at = error, -1.0

    polling = asyncio.create_task(member._poll())
    async with asyncio.timeout(5):
        await consumer.failed.wait()
    await asyncio.sleep(0)
    polling.cancel()

    assert (member.health().polled_at > 0) is answered


class FakeCoordinator:
    """A coordinator that reports a group in this state, without assignments."""

    def __init__(self, state: str, code: int = 0) -> None:
        self._group = (code, "g", state, "consumer", "roundrobin", [("m", "c", "h", b"", b"")])

    async def describe_topics(self, names: list[str]) -> list[dict[str, Any]]:
        return [{"topic": name, "error_code": 0, "partitions": [{}] * 24} for name in names]

    async def describe_consumer_groups(self, groups: list[str]) -> list[Any]:
        return [SimpleNamespace(groups=[self._group])]


@pytest.mark.parametrize(
    ("group", "free"),
    [
        (FakeCoordinator("Stable"), 24),
        (FakeCoordinator("Dead"), 24),
        (FakeCoordinator("PreparingRebalance"), 0),
        (FakeCoordinator("CompletingRebalance"), 0),
        (FakeCoordinator("Dead", code=14), 0),
    ],
    ids=["stable", "nobody", "joining", "waiting for its leader", "not known yet"],
)
async def test_partitions_being_rebalanced_do_not_count_as_free(group: Any, free: int) -> None:
    """During a rebalance no member has partitions, and a surplus member is as healthy as before."""
    assert await count_free(group, "g", {"t"}) == free
