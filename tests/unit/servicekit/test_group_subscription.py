"""A consumer group's subscription, which replaces members that fail. Members and the topic check are doubles."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from random import Random

import pytest

from loom_servicekit.bus.kafka import consumer
from loom_servicekit.bus.kafka.consumer import GroupSubscription
from loom_servicekit.bus.kafka.watchdog import REBUILDS_MAX, ConsumerHealth
from loom_servicekit.bus.settings import KafkaSettings
from tests.fixtures.bus.hints import FakeHandler
from tests.fixtures.waiting import until

WELL = ConsumerHealth(now=1_000.0, polled_at=1_000.0)
DEAD = ConsumerHealth(now=1_000.0, polled_at=1_000.0, coordination_ended=True)


class FakeTopicCheck:
    """A topic check that finds these topics."""

    def __init__(self, *names: str) -> None:
        self.names = frozenset(names)

    async def find_topics(self) -> frozenset[str]:
        return self.names


class FakeMember:
    """A member that reports the health `shown`. Its start fails with `error`, or never returns if `blocked`."""

    def __init__(self, shown: ConsumerHealth = WELL, error: Exception | None = None, *, blocked: bool = False) -> None:
        self.shown = shown
        self.error = error
        self.blocked = blocked
        self.started = False
        self.closed: list[bool] = []

    async def start(self) -> None:
        self.started = True
        if self.blocked:
            await asyncio.Event().wait()
        if self.error is not None:
            raise self.error

    async def close(self, *, drain: bool) -> None:
        self.closed.append(drain)

    def health(self) -> ConsumerHealth:
        return self.shown

    def lag(self) -> dict[str, int]:
        return {}


class Group(GroupSubscription):
    """A subscription that uses these members in turn, and keeps the last one."""

    def __init__(self, *fakes: FakeMember, check: FakeTopicCheck | None = None) -> None:
        self.fakes = list(fakes)
        self.at = 0
        self.has_joined = False
        self.ended: list[str] = []
        super().__init__(
            KafkaSettings(),
            "timers",
            topics=["t"],
            handler=FakeHandler().handle,
            group="g",
            coalesce=False,
            check=check or FakeTopicCheck("t"),  # type: ignore[arg-type]
            dead_letters=None,  # type: ignore[arg-type]
            rng=Random(1),
            exhausted=self.ended.append,
        )

    def _new_member(self) -> FakeMember:  # type: ignore[override]
        member = self.fakes[min(self.at, len(self.fakes) - 1)]
        self.at += 1
        return member

    async def _watch(self, member):
        self.has_joined = True
        try:
            return await super()._watch(member)
        finally:
            self.has_joined = False


@pytest.fixture
async def groups(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[list[Group]]:
    """Collect groups whose checks and retries run without pauses, and stop them at the end."""

    async def at_once(event: asyncio.Event, ms: int) -> None:
        await asyncio.sleep(0)

    monkeypatch.setattr(consumer, "wait_for_event", at_once)
    opened: list[Group] = []
    yield opened
    for group in opened:
        await group.stop()


async def until_made(group: Group, made: int) -> None:
    """Wait until `made` members were created."""
    await until(lambda: group.at >= made, within_s=10, every_s=0)


async def until_joined(group: Group) -> None:
    """Wait until a member has joined."""
    await until(lambda: group.has_joined, within_s=10, every_s=0)


@pytest.mark.parametrize(
    "error", [ConnectionRefusedError("no broker"), TimeoutError(), AttributeError("a bug of theirs")]
)
async def test_a_member_that_fails_to_start_is_closed_and_replaced(groups: list[Group], error: Exception) -> None:
    """A consumer can't be used after a failed start. The service is only unready until that first failure."""
    failing, well = FakeMember(error=error), FakeMember()
    group = Group(failing, well)
    groups.append(group)
    assert group.why_unready() == "g: not in its group yet"

    await until_made(group, 2)
    assert group.why_unready() is None
    await until_joined(group)

    assert (failing.closed, well.started) == ([False], True)


class FailsToCreateMember(Group):
    """A group whose first member can't be created."""

    def _new_member(self) -> FakeMember:  # type: ignore[override]
        member = super()._new_member()
        if self.at == 1:
            raise FileNotFoundError("ca.pem")
        return member


async def test_a_member_that_cannot_be_created_is_replaced(groups: list[Group]) -> None:
    """The file of a certificate may be missing for a moment while it is renewed."""
    well = FakeMember()
    group = FailsToCreateMember(well)
    groups.append(group)

    await until_made(group, 2)
    await until_joined(group)

    assert well.started


class UnreadableHealth(FakeMember):
    """A member that joins, but whose health can't be read."""

    def health(self) -> ConsumerHealth:
        raise RuntimeError("a fault")


async def test_a_member_whose_health_check_fails_is_replaced(groups: list[Group]) -> None:
    """Kafka rule 3: a consumer that nobody watches may stay dead forever."""
    opaque, well = UnreadableHealth(), FakeMember()
    group = Group(opaque, well)
    groups.append(group)

    await until_made(group, 2)
    await until_joined(group)

    assert (opaque.closed, well.started) == ([False], True)


async def test_unhealthy_members_are_replaced_and_finally_end_the_process(
    groups: list[Group],
) -> None:
    """After three rebuilds within ten minutes, restarting the process may help."""
    group = Group(FakeMember(DEAD))
    groups.append(group)

    await until_made(group, REBUILDS_MAX + 1)
    assert group.ended == []
    await until_made(group, REBUILDS_MAX + 2)

    assert len(group.ended) >= 1
    assert "coordination" in group.ended[0]


async def test_healthy_consumer_is_not_rebuilt(groups: list[Group]) -> None:
    """Negative control for the replacement of members. It drains when the subscription stops."""
    member = FakeMember(WELL)
    group = Group(member)
    await until_made(group, 1)
    for _ in range(100):
        await asyncio.sleep(0)

    await group.stop()

    assert (group.at, member.closed, group.ended) == (1, [True], [])


async def test_no_member_starts_while_a_topic_is_missing(groups: list[Group], caplog: pytest.LogCaptureFixture) -> None:
    """Kafka rule 8: its start would block for 40 s. Instead the reason is logged once, and the check is repeated."""
    member, check = FakeMember(), FakeTopicCheck()
    group = Group(member, check=check)
    groups.append(group)
    await until_made(group, 3)
    assert not member.started
    assert (caplog.text.count("missing topics: t"), group.why_unready()) == (1, None)

    check.names = frozenset({"t"})
    await until_joined(group)

    assert member.started


async def test_stopping_does_not_wait_for_a_member_that_is_still_starting() -> None:
    """A broker that hangs must not keep the process alive."""
    member = FakeMember(blocked=True)
    group = Group(member)
    await until_made(group, 1)

    await asyncio.wait_for(group.stop(), 5)

    assert member.closed == [False]
