"""The effect of hints that arrive over Kafka: repeated, late, outdated, many at once, or lost."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

import pytest

from loom import metrics
from loom.errors import ResumeContended, StoreUnavailable
from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.hints import ChildDone, ExecutionParked
from loom.kernel.model.raw_json import RawJson
from loom.stores.timer_store import REDRIVE, WAKE
from loom_event_store.polls.relay import LEADER_TTL_MS, Relay
from loom_servicekit.bus.consumer import Consumer
from loom_servicekit.bus.topics import DEAD_LETTERS
from tests.fixtures.bus.cluster import READ, KafkaCluster, park_parent_on_child
from tests.fixtures.bus.ground import open_topics, read_all, read_lag, rewind, running_bus
from tests.fixtures.cluster import Owner, on_child, on_timer
from tests.fixtures.doubles.store_stub import fail_times
from tests.fixtures.kafka import Kafka
from tests.fixtures.waiting import until


@asynccontextmanager
async def open_cluster(kafka: Kafka, **settings: Any) -> AsyncIterator[KafkaCluster]:
    """Run the services."""
    async with open_topics(kafka, **settings) as to, running_bus(to) as bus:
        cluster = KafkaCluster(to, bus)
        await cluster.start()
        try:
            yield cluster
        finally:
            await cluster.stop()


@pytest.fixture
async def cluster(kafka: Kafka) -> AsyncIterator[KafkaCluster]:
    """Run the services with topics of their own."""
    async with open_cluster(kafka) as cluster:
        yield cluster


async def is_runnable(cluster: KafkaCluster, id: str = "parent") -> bool:
    """Has the parent been resumed?"""
    return await cluster.status(id) == "runnable"


def count_calls(store: Any, name: str) -> Callable[[], int]:
    """Return a function that returns how often a call of the store was made from now on."""
    act, calls = store.act_of(name), []

    async def count_call(call: Any) -> Any:
        calls.append(call)
        return await act(call)

    store.overrides[name] = count_call
    return lambda: len(calls)


async def test_childs_end_after_the_park_resumes_the_parent(cluster: KafkaCluster) -> None:
    """I38: park and end each cause a hint. Here the end comes second."""
    _, child = await park_parent_on_child(cluster)
    await cluster.deliver()
    assert await cluster.status("parent") == "parked"

    await cluster.finish_child(child)
    await cluster.deliver()

    assert await cluster.status("parent") == "runnable"


async def test_childs_end_before_the_park_is_found_through_the_parks_hint(cluster: KafkaCluster) -> None:
    """H41: when the child's hint arrives, the parent has not parked yet. Only the hint of the park wakes it."""
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await cluster.finish_child(child)
    looks = count_calls(cluster.store, "read_park")
    await cluster.deliver()
    assert looks() >= 1, "the child's end was looked at, too early"

    await parent.park(on_child("a"))
    await cluster.deliver()

    assert await cluster.status("parent") == "runnable"


async def test_without_the_parks_hint_the_parent_stays_parked(cluster: KafkaCluster) -> None:
    """Negative control for the hint of the park: its outbox row is lost."""
    parent = await cluster.start_execution("parent")
    await cluster.finish_child(await parent.start_child("a"))
    await cluster.deliver()

    await parent.park(on_child("a"))
    rows = await cluster.body.read_outbox(0, 10)
    await cluster.body.delete_outbox(tuple(id for id, envelope in rows if isinstance(envelope.hint, ExecutionParked)))
    await cluster.deliver()

    assert await cluster.status("parent") == "parked"


async def test_repeated_hints_have_one_effect(cluster: KafkaCluster) -> None:
    """I42, I9, I34: rows published three times and a group that starts again cause one answer, one re-drive row and one
    alert.
    """
    cluster.store.overrides["resume"] = fail_times(ResumeContended("locked", attempts=1), 30, cluster.store.real.ask)
    alerts = metrics.REDRIVE_EXHAUSTED.total
    _, child = await park_parent_on_child(cluster)
    await cluster.finish_child(child)
    rows = await cluster.body.read_outbox(0, 10)
    for _ in range(3):
        await cluster.publish_hints(*(envelope.hint for _, envelope in rows))
    await cluster.deliver()
    (row,) = await cluster.rows("parent")
    assert (row.key.kind, row.attempt) == (REDRIVE, 0)

    await fire_until_resumed(cluster)
    await cluster.stop()
    for group, topics in READ.items():
        for topic in topics:
            await rewind(cluster.settings, group, topic)
    await cluster.start()
    await cluster.wait_until_committed()

    assert (await cluster.kinds("parent")).count("RESUMED") == 1
    assert metrics.REDRIVE_EXHAUSTED.total == alerts + 1
    assert await cluster.rows("parent") == ()
    assert await read_all(cluster.settings, DEAD_LETTERS.name) == []


async def fire_until_resumed(cluster: KafkaCluster) -> None:
    """Fire timers until they resume the parent."""
    for _ in range(60):
        cluster.clock.advance(30_000)
        await cluster.fire()


async def test_hints_of_an_earlier_incarnation_change_nothing(cluster: KafkaCluster) -> None:
    """I48: parent and child were deleted and started again with the same ids. The old hints arrive late."""
    parent, child = await park_parent_on_child(cluster)
    await cluster.deliver()
    await cluster.finish_child(child)
    await cluster.deliver()
    await (await cluster.claim("parent")).complete()
    await cluster.deliver()
    old = [envelope for topic in READ["loom-supervisor"] for envelope in await read_all(cluster.settings, topic)]
    assert len(old) == 2

    again = await recreate(cluster, parent, child)
    before = await cluster.head("parent")
    await cluster.publish_hints(
        ChildDone(
            namespace=parent.ref.namespace,
            parent=parent.ref.execution_id,
            parent_incarnation=parent.ref.incarnation,
            child_key="a",
            child=child.execution_id,
            child_incarnation=child.incarnation,
            status="completed",
            sequence=Sequence(3),
        ),
        ExecutionParked(
            namespace=parent.ref.namespace,
            execution=parent.ref.execution_id,
            incarnation=parent.ref.incarnation,
            park_seq=Sequence(3),
            wait_kinds=("child", "timer"),
        ),
    )
    await cluster.wait_until_committed()

    assert again.ref.incarnation != parent.ref.incarnation
    assert await cluster.head("parent") == before
    assert {row.key.kind for row in await cluster.rows("parent")} <= {WAKE}
    assert await read_all(cluster.settings, DEAD_LETTERS.name) == []


async def recreate(cluster: KafkaCluster, parent: Owner, child: Any) -> Owner:
    """Delete parent and child, start the parent again with its id, and park it."""
    for ref in (child, parent.ref):
        await cluster.store.ask(
            c.Delete(namespace=ref.namespace, execution_id=ref.execution_id, incarnation=ref.incarnation)
        )
    again = await cluster.start_execution("parent", recreate=True)
    await again.start_child("a")
    await again.park(on_child("a"), on_timer(1_000))
    await cluster.deliver()
    return again


async def test_a_thousand_hints_for_one_parent_cause_few_reads(cluster: KafkaCluster) -> None:
    """Only the last hint queued for a parent is handled, and all of them are committed."""
    _, child = await park_parent_on_child(cluster)
    await cluster.deliver()
    await cluster.finish_child(child)
    (done,) = [
        envelope.hint for _, envelope in await cluster.body.read_outbox(0, 9) if type(envelope.hint) is ChildDone
    ]
    began, gate = hold_first(cluster.store, "read_park")
    looks = count_calls(cluster.store, "read_park")
    await cluster.publish_hints(done)
    await began.wait()

    await cluster.publish_hints(*[done] * 1_000)
    await until(lambda: has_read_all(cluster))
    gate.set()
    await cluster.wait_until_committed()

    assert await cluster.status("parent") == "runnable"
    assert looks() <= 20


async def has_read_all(cluster: KafkaCluster) -> bool:
    """Are all hints in their topic? Those that the consumer has fetched by now are queued behind the first."""
    return await cluster.count_published(ChildDone) == 1_001


def hold_first(store: Any, name: str) -> tuple[asyncio.Event, asyncio.Event]:
    """Block the first call. Returns an event that is set when it begins, and one that lets it continue."""
    act, began, gate = store.act_of(name), asyncio.Event(), asyncio.Event()

    async def hold_call(call: Any) -> Any:
        if not began.is_set():
            began.set()
            await gate.wait()
        return await act(call)

    store.overrides[name] = hold_call
    return began, gate


async def test_during_an_outage_of_the_store_no_hint_is_committed(cluster: KafkaCluster) -> None:
    """I44: there is no re-drive row, dead letter or acknowledgement either. All work is done after the outage."""
    children = []
    for number in range(200):
        _, child = await park_parent_on_child(cluster, f"parent-{number}")
        children.append(child)
    await cluster.deliver()
    for child in children:
        await cluster.finish_child(child)
    read_park = cluster.store.real.ask
    looks = count_calls(cluster.store, "read_park")
    counted = cluster.store.overrides["read_park"]

    async def raise_unavailable(call: Any) -> Any:
        if not back.is_set():
            await counted(call)
            raise StoreUnavailable("away")
        return await read_park(call)

    back = asyncio.Event()
    cluster.store.overrides["read_park"] = raise_unavailable
    done = [envelope.hint for _, envelope in await cluster.body.read_outbox(0, 500) if type(envelope.hint) is ChildDone]
    await cluster.publish_hints(*done * 4)
    await cluster.relay.step()
    await until(lambda: asyncio.sleep(0, looks() >= 40))

    assert any("away" in str(consumer.why_unready()) for consumer in consumers(cluster))
    assert await read_lag(cluster.settings, "loom-supervisor", ChildDone.TOPIC) == 1_000
    back.set()
    await cluster.wait_until_committed()

    assert {await cluster.status(f"parent-{number}") for number in range(200)} == {"runnable"}
    assert [row for number in range(200) for row in await cluster.rows(f"parent-{number}")] == []
    assert await read_all(cluster.settings, DEAD_LETTERS.name) == []
    assert [consumer.why_unready() for consumer in consumers(cluster)] == [None, None]


def consumers(cluster: KafkaCluster) -> list[Any]:
    """Return the consumers of supervisor and timers."""
    return cluster._backgrounds(Consumer)


async def test_a_hint_published_twice_by_a_killed_relay_has_one_effect(cluster: KafkaCluster) -> None:
    """I42, I43: the relay dies before it deletes the row. The next one publishes it again with the same id."""
    _, child = await park_parent_on_child(cluster)
    await cluster.deliver()
    await cluster.finish_child(child)
    cluster.store.overrides["delete_outbox"] = fail_times(ConnectionError("killed"), 1, cluster.store.delete_outbox)
    cluster.relay = relay_of(cluster, "dying")
    with pytest.raises(ConnectionError):
        await cluster.relay.step()
    await until(lambda: is_runnable(cluster))
    cluster.relay = relay_of(cluster, "next")
    await cluster.deliver()

    records = await read_all(cluster.settings, ChildDone.TOPIC)
    assert len(records) == 2
    assert len({dict(record.headers)["ce_id"] for record in records}) == 1
    assert (await cluster.kinds("parent")).count("RESUMED") == 1


def relay_of(cluster: KafkaCluster, owner: str) -> Relay:
    """Return the relay of another process, after the old leader lease has expired."""
    cluster.clock.advance(2 * LEADER_TTL_MS)
    return Relay(cluster.store, cluster.store, cluster.bus, owner, monotonic=lambda: cluster.clock.now() / 1000)


async def test_hints_contain_ids_but_no_payloads(cluster: KafkaCluster) -> None:
    """Topics keep records for a week, so a payload would outlive the deletion of its execution."""
    parent = await cluster.start_execution("parent", input=RawJson.of("secret"))
    child = await parent.start_child("a")
    await (await cluster.claim(child.execution_id)).complete("secret")
    await parent.park(on_child("a"))
    await cluster.deliver()

    for topic in READ["loom-supervisor"]:
        for record in await read_all(cluster.settings, topic):
            assert b"secret" not in record.value
            assert len(record.value) < 8_192
