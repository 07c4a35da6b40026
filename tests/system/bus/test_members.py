"""Members of a consumer group as processes that join, leave, are killed, are suspended, or block."""

from __future__ import annotations

import asyncio
import signal
from collections import Counter

import pytest

from loom_servicekit.bus.key_queues import QUEUES
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from tests.fixtures.bus.ground import PARKED, envelopes, open_topics, read_committed, read_group, running_bus, to_fields
from tests.fixtures.bus.member import GROUP, MemberOptions
from tests.fixtures.bus.members import MemberProcess, MemberProcesses
from tests.fixtures.kafka import Kafka
from tests.fixtures.waiting import until

SESSION_MS = 3_000
POLL_MAX_MS = 2_000
LONG_SESSION_MS = 10_000  # long enough that only a missing poll makes a member lose its partition


async def publish(settings: KafkaSettings, names: list[str]) -> None:
    """Publish a hint for each name and wait for the acknowledgements."""
    async with running_bus(settings) as bus:
        assert set(await bus.publish(envelopes(names), within_s=30)) == {PublishResult.ACKNOWLEDGED}


def names(count: int, first: int = 0) -> list[str]:
    """Return names of executions."""
    return [f"e-{number}" for number in range(first, first + count)]


async def hand_over(crew: MemberProcesses, settings: KafkaSettings, *mutants: str) -> Counter[str]:
    """Let a second member join while all lanes of the first are busy. Return how often each of 60 hints was handled."""
    first = await crew.start(MemberOptions(settings=to_fields(settings), gated=True, mutants=mutants))
    await publish(settings, names(60))
    await crew.until(lambda: len(first.began) == QUEUES)
    await crew.start(MemberOptions(settings=to_fields(settings), mutants=mutants))
    await crew.until(lambda: first.gives_up)
    first.release_handlers(1_000)
    await crew.until(lambda: set(crew.handled) == set(names(60)))
    await until(lambda: has_committed(settings, 60))
    return crew.handled


async def has_committed(settings: KafkaSettings, count: int) -> bool:
    """Has the group committed this many hints?"""
    return await read_committed(settings, GROUP, PARKED) == count


async def test_a_rebalance_repeats_no_work(kafka: Kafka, crew: MemberProcesses) -> None:
    """A member finishes and commits running and queued hints before it gives partitions away."""
    async with open_topics(kafka) as settings:
        handled = await hand_over(crew, settings)

    assert handled == Counter(names(60))


@pytest.mark.exhaustive
async def test_dropping_queued_hints_on_a_rebalance_repeats_work(kafka: Kafka, crew: MemberProcesses) -> None:
    """Negative control for rebalances: hints finish out of order, so dropped ones keep later ones from
    being committed.
    """
    async with open_topics(kafka) as settings:
        handled = await hand_over(crew, settings, "drops_queued")

    assert max(handled.values()) > 1


async def test_a_member_stopped_by_sigterm_loses_and_repeats_nothing(kafka: Kafka, crew: MemberProcesses) -> None:
    """It finishes, commits, leaves the group and exits with 0, so the other member gets its partitions at once."""
    async with open_topics(kafka) as settings:
        first = await crew.start(MemberOptions(settings=to_fields(settings), work_ms=20))
        await crew.start(MemberOptions(settings=to_fields(settings), work_ms=20))
        await publish(settings, names(200))
        await crew.until(lambda: len(first.handled) >= 20)

        first.signal(signal.SIGTERM)
        assert await first.wait() == 0
        await publish(settings, names(100, first=200))

        await crew.until(lambda: set(crew.handled) == set(names(300)))
        await until(lambda: has_committed(settings, 300))
    assert crew.handled == Counter(names(300))


async def test_after_sigkill_only_uncommitted_hints_are_repeated(kafka: Kafka, crew: MemberProcesses) -> None:
    """I42: no hint is lost."""
    async with open_topics(kafka, session_ms=SESSION_MS) as settings:
        first = await crew.start(MemberOptions(settings=to_fields(settings), gated=True))
        await publish(settings, names(100))
        first.release_handlers(100)
        await crew.until(lambda: len(first.handled) == 100)
        await until(lambda: has_committed(settings, 100))
        await publish(settings, names(100, first=100))
        first.release_handlers(50)
        await crew.until(lambda: len(first.handled) == 150)

        first.signal(signal.SIGKILL)
        await first.wait()
        await crew.start(MemberOptions(settings=to_fields(settings)))

        await crew.until(lambda: set(crew.handled) == set(names(200)))
        await until(lambda: has_committed(settings, 200))
    assert not [name for name in names(100) if crew.handled[name] > 1]


async def take_over_from_killed(crew: MemberProcesses, settings: KafkaSettings, *mutants: str) -> set[str]:
    """Kill a member after its first commit, while its lanes are busy. Return the hints that the next one gets."""
    first = await crew.start(MemberOptions(settings=to_fields(settings), gated=True, mutants=mutants))
    await publish(settings, names(60))
    await crew.until(lambda: len(first.began) == QUEUES)
    first.release_handlers()
    await until(lambda: has_committed_any(settings))
    first.signal(signal.SIGKILL)
    await first.wait()
    await publish(settings, ["last"])
    second = await crew.start(MemberOptions(settings=to_fields(settings)))
    await crew.until(lambda: "last" in second.handled)
    await until(lambda: has_committed(settings, 61))
    return set(crew.handled)


async def has_committed_any(settings: KafkaSettings) -> bool:
    """Has the member committed anything?"""
    return await read_committed(settings, GROUP, PARKED) > 0


async def test_a_member_commits_only_up_to_the_first_unfinished_hint(kafka: Kafka, crew: MemberProcesses) -> None:
    """Otherwise a crash would lose a hint that is still being handled."""
    async with open_topics(kafka, partitions=1, session_ms=SESSION_MS) as settings:
        assert await take_over_from_killed(crew, settings) == {*names(60), "last"}


@pytest.mark.exhaustive
async def test_committing_fetched_positions_loses_queued_hints(kafka: Kafka, crew: MemberProcesses) -> None:
    """Negative control for committed offsets."""
    async with open_topics(kafka, partitions=1, session_ms=SESSION_MS) as settings:
        assert await take_over_from_killed(crew, settings, "commits_positions") < {*names(60), "last"}


async def suspend_past_session(crew: MemberProcesses, settings: KafkaSettings, *mutants: str) -> MemberProcess:
    """Suspend a member with a full queue until another one has handled all of it, then wake it up. Return the suspended
    one.
    """
    first = await crew.start(MemberOptions(settings=to_fields(settings), gated=True, mutants=mutants))
    await publish(settings, names(60))
    await crew.until(lambda: len(first.began) == QUEUES)
    first.signal(signal.SIGSTOP)
    second = await crew.start(MemberOptions(settings=to_fields(settings)))
    await crew.until(lambda: set(second.handled) == set(names(60)))
    await until(lambda: has_committed(settings, 60))

    first.signal(signal.SIGCONT)
    first.release_handlers(QUEUES)
    await crew.until(lambda: first.lost)
    first.release_handlers(1_000)
    await until(lambda: has_members(settings, 2))
    return first


async def test_a_suspended_member_drops_its_queue_when_it_wakes_up(kafka: Kafka, crew: MemberProcesses) -> None:
    """Its commit is refused, and another member owns the queue by then. It joins again and gets a share."""
    async with open_topics(kafka, session_ms=SESSION_MS) as settings:
        first = await suspend_past_session(crew, settings)
        again = set(first.handled)
        await publish(settings, names(100, first=60))
        await crew.until(lambda: set(crew.handled) == set(names(160)))
        await until(lambda: has_committed(settings, 160))

    assert len(again) <= 2 * QUEUES, "it repeated more than the hints it had begun before the suspension"
    assert set(first.handled) - again, "it got no share after joining again"
    assert {crew.handled[name] for name in names(100, first=60)} == {1}


@pytest.mark.exhaustive
async def test_a_woken_member_that_keeps_its_queue_repeats_all_of_it(kafka: Kafka, crew: MemberProcesses) -> None:
    """Negative control for members that wake up."""
    async with open_topics(kafka, session_ms=SESSION_MS) as settings:
        first = await suspend_past_session(crew, settings, "works_on_revoked_partitions")

        await crew.until(lambda: set(first.handled) == set(names(60)))


async def has_members(settings: KafkaSettings, count: int) -> bool:
    """Does the group have this many members, each with its share?"""
    return await read_group(settings, GROUP) == ("Stable", count)


async def test_a_member_with_a_blocked_loop_is_replaced_and_joins_again(kafka: Kafka, crew: MemberProcesses) -> None:
    """Like a suspended process: its hints are repeated, and none is lost."""
    async with open_topics(kafka, session_ms=SESSION_MS) as settings:
        blocked = MemberOptions(settings=to_fields(settings), block_on="e-0", block_ms=3 * SESSION_MS)
        first = await crew.start(blocked)
        second = await crew.start(MemberOptions(settings=to_fields(settings)))
        await until(lambda: has_members(settings, 2))
        await publish(settings, names(60))

        await crew.until(lambda: set(crew.handled) == set(names(60)))
        await until(lambda: has_members(settings, 2))
        await publish(settings, names(100, first=60))
        await crew.until(lambda: set(crew.handled) == set(names(160)))

        assert {crew.handled[name] for name in names(100, first=60)} == {1}
        assert {*first.handled, *second.handled} == set(names(160))


async def test_a_member_without_partitions_takes_over_from_a_killed_one(kafka: Kafka, crew: MemberProcesses) -> None:
    """Kafka rule 4: it has to keep polling, or it leaves the group before it is needed."""
    async with open_topics(kafka, partitions=1, session_ms=SESSION_MS, poll_max_ms=POLL_MAX_MS) as settings:
        owner, idle = await start_owner_and_idle(crew, settings)
        await work_for(crew, settings, 2 * POLL_MAX_MS)

        owner.signal(signal.SIGKILL)
        await owner.wait()
        await publish(settings, ["last"])

        await crew.until(lambda: "last" in idle.handled)


async def test_a_member_that_stops_polling_without_partitions_leaves_the_group(
    kafka: Kafka, crew: MemberProcesses
) -> None:
    """Negative control for members without partitions."""
    async with open_topics(kafka, partitions=1, session_ms=SESSION_MS, poll_max_ms=POLL_MAX_MS) as settings:
        await start_owner_and_idle(crew, settings, "does_not_poll_without_partitions")

        await until(lambda: has_members(settings, 1))


async def start_owner_and_idle(
    crew: MemberProcesses, settings: KafkaSettings, *mutants: str
) -> tuple[MemberProcess, MemberProcess]:
    """Start two members for one partition. Return its owner and the idle one."""
    members = [await crew.start(MemberOptions(settings=to_fields(settings), mutants=mutants)) for _ in range(2)]
    await until(lambda: has_members(settings, 2))
    await publish(settings, ["first"])
    await crew.until(lambda: bool(crew.handled))
    owner, idle = sorted(members, key=lambda member: -len(member.handled))
    return owner, idle


async def work_for(crew: MemberProcesses, settings: KafkaSettings, ms: int) -> None:
    """Publish one hint after the other for `ms` milliseconds, and wait for each to be handled."""
    clock = asyncio.get_running_loop()
    begun_at, number = clock.time(), 0
    while clock.time() - begun_at < ms / 1000:
        number += 1
        await publish(settings, [f"busy-{number}"])
        await crew.until(lambda number=number: f"busy-{number}" in crew.handled)


async def test_a_member_that_stops_polling_is_replaced(kafka: Kafka, crew: MemberProcesses) -> None:
    """Kafka rule 5: its partitions are revoked long before the watchdog replaces it."""
    async with open_topics(kafka, partitions=1, session_ms=LONG_SESSION_MS, poll_max_ms=POLL_MAX_MS) as settings:
        owner, idle = await start_owner_and_idle(crew, settings, "stops_polling")
        await publish(settings, ["last"])

        await crew.until(lambda: "last" in idle.handled)
        assert owner.process.returncode is None


@pytest.mark.exhaustive
async def test_a_single_cancelled_poll_blocks_its_partition_forever(kafka: Kafka, crew: MemberProcesses) -> None:
    """Negative control for members that stop polling: the library counts a cancelled poll as one that still waits."""
    async with open_topics(kafka, partitions=1, session_ms=LONG_SESSION_MS, poll_max_ms=POLL_MAX_MS) as settings:
        await start_owner_and_idle(crew, settings, "cancels_one_poll", "stops_polling")
        await publish(settings, ["last"])

        with pytest.raises(TimeoutError):
            await until(lambda: has_committed(settings, 2), within_s=3 * POLL_MAX_MS / 1000)
        assert "last" not in crew.handled


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
async def test_restarting_the_broker_under_load_loses_no_hint(
    own_kafka: Kafka, crew: MemberProcesses, how: signal.Signals
) -> None:
    """Members continue without a restart, and publishers retry unacknowledged hints."""
    async with open_topics(own_kafka) as settings:
        members = [await crew.start(MemberOptions(settings=to_fields(settings), work_ms=5)) for _ in range(2)]
        stopped = asyncio.Event()
        publishing = asyncio.create_task(publish_all(settings, names(1_000), last_after=stopped))
        await crew.until(lambda: len(crew.handled) >= 100)

        await asyncio.to_thread(own_kafka.stop, how)
        stopped.set()
        await asyncio.to_thread(own_kafka.start)

        await publishing
        await crew.until(lambda: set(crew.handled) == set(names(1_000)))
        await until(lambda: has_committed_all(settings))
        assert all(member.process.returncode is None for member in members)


async def publish_all(settings: KafkaSettings, names: list[str], *, last_after: asyncio.Event) -> None:
    """Publish hints until all are acknowledged, as the relay does. The last hundred wait for the event."""
    async with running_bus(settings) as bus:
        while names:
            if len(names) <= 100:
                await last_after.wait()
            batch, names = names[:20], names[20:]
            outcomes = await bus.publish(envelopes(batch), within_s=3)
            names = [
                name for name, one in zip(batch, outcomes, strict=True) if one is not PublishResult.ACKNOWLEDGED
            ] + names


async def has_committed_all(settings: KafkaSettings) -> bool:
    """Has the group committed everything, including repeated hints?"""
    return await read_committed(settings, GROUP, PARKED) >= 1_000
