"""Several embedded processes on one database: who leads, and how they wake each other."""

import asyncio
from contextlib import asynccontextmanager

import loom
from loom.ids import Incarnation
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS
from loom.kernel.model.hints import Envelope, ExecutionParked, NotifyResume
from loom.kernel.model.store_limits import Limits
from loom.retention.sweeps import SweepNow
from loom.stores.memory import MemoryEventStore
from loom_embedded.stand_by import MARK, StandByStore
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.relay import ALERT_S, RESTING_MS, Relay
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.postgres import CHANNEL, PostgresBus, read_payload, write_payloads
from loom_servicekit.database.guest import list_settings
from loom_servicekit.database.notifications import PAYLOAD_BYTES
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.replicas.leadership import Leadership
from tests.fixtures.embedded import PATIENCE_S, WORKFLOWS, hello, query, read_leaders, throw_party
from tests.fixtures.pgbouncer import running_pgbouncer

PARKED = ExecutionParked(
    namespace="default", execution="a", incarnation=Incarnation(1), park_seq=2, wait_kinds=("timer",)
)


def runnable(execution="a", queue="default"):
    """Return the hint that an execution can be claimed."""
    return NotifyResume(
        namespace="default",
        execution=execution,
        incarnation=Incarnation(1),
        queue=queue,
        workflow="w",
        reason="r",
        sequence=1,
    )


@asynccontextmanager
async def open_bus(url):
    """Yield a bus, and queues with what a subscriber without a group and one in a group get. A gap is a None."""
    pool, tail, group = await open_pool(url, settings=list_settings(url)), asyncio.Queue(), asyncio.Queue()
    bus = PostgresBus(pool)
    listener = bus.make_listener(url, {"application_name": "listener"})
    await listener.start()
    parts = (
        listener,
        bus.subscribe((NotifyResume,), tail.put, group=None, on_gap=lambda: tail.put_nowait(None)),
        bus.subscribe((NotifyResume, ExecutionParked), group.put, group="timers"),
    )
    try:
        yield bus, tail, group
    finally:
        for part in parts:
            await part.stop()
        await pool.close()


async def publish(bus, *hints):
    """Publish the hints, and return the results."""
    return await bus.publish([Envelope(hint=hint, created_at=0) for hint in hints], within_s=PATIENCE_S)


async def take(queue):
    """Return the next item."""
    return await asyncio.wait_for(queue.get(), PATIENCE_S)


async def test_polls_of_every_process_get_each_hint_once_and_groups_only_their_own(url):
    """The second hint shows that the first has made its round."""
    async with open_bus(url) as (one, own_tail, own_group), open_bus(url) as (other, tail, group):
        await publish(one, PARKED, runnable("a"))
        assert (await take(tail), await take(own_tail)) == (runnable("a"), runnable("a"))
        await publish(other, runnable("b"))

        assert await take(own_tail) == await take(group) == runnable("b")
        assert (await take(own_group), await take(own_group)) == (PARKED, runnable("a"))


async def test_listener_returns_after_its_connection_is_lost_and_reports_the_gap(url):
    """Garbage on the channel doesn't disturb it either."""
    async with open_bus(url) as (_, tail, _):
        listeners = "pg_stat_activity WHERE datname = current_database() AND application_name = 'listener'"
        await query(url, f"SELECT pg_terminate_backend(pid) FROM {listeners}")
        gap = await take(tail)
        (payload,) = write_payloads("other", [runnable()])
        for text in ("", f"x\n{NotifyResume.TOPIC} {{\nloom.later.v2 {{}}", payload):
            await query(url, "SELECT pg_notify($1, $2)", CHANNEL, text)

        assert (gap, await take(tail)) == (None, runnable())


async def test_failed_notification_is_no_reason_to_publish_again(url, monkeypatch):
    """The groups have the hint."""

    async def fail(*_):
        raise OSError

    monkeypatch.setattr("loom_servicekit.bus.postgres.notify", fail)
    async with open_bus(url) as (bus, _, _):
        assert await publish(bus, runnable()) == (PublishResult.ACKNOWLEDGED,)


async def test_leading_relay_rests_until_another_process_rings(url):
    """A step returns None for a quick poll. A hint that follows the ring shows that the ring has arrived."""
    store, now = MemoryEventStore(), 0.0
    async with open_bus(url) as (one, tail, _), open_bus(url) as (other, _, _):
        leader = Relay(store, store, one, "one", bell=one, monotonic=lambda: now)
        writer = Relay(store, store, other, "other", bell=other)
        pauses = [await leader.step()]
        writer.wake()
        await writer.stop()
        await publish(other, runnable())
        await take(tail)
        pauses.append(await leader.step())
        now += ALERT_S
        pauses.append(await leader.step())
    without_listener = await leader.step()

    assert (pauses, without_listener) == ([RESTING_MS, None, RESTING_MS], None)


async def test_service_never_listens_behind_a_pooler_that_it_isnt_told_of(url, postgres):
    """The pooler has one session, which the query gets, too."""
    with running_pgbouncer(postgres, "postgres", size=1) as pooler:
        pooled = f"{pooler}/{url.rpartition('/')[2]}"
        listener = PostgresBus(None).make_listener(pooled, {})
        await listener.start()
        found = listener.is_listening, await query(pooled, "SELECT pg_listening_channels()")
        await listener.stop()

    assert found == (False, [])


def test_payloads_fit_the_limit_of_postgres():
    """A hint that is too long by itself is left out, and takes no other with it."""
    hints = [runnable(f"e{number}", "ü\n" * 40) for number in range(500)]

    payloads = list(write_payloads("sender", [*hints[:7], runnable("long", "q" * PAYLOAD_BYTES), *hints[7:]]))

    assert [hint for payload in payloads for hint in read_payload(payload)] == hints
    assert PAYLOAD_BYTES - 500 < max(len(payload.encode()) for payload in payloads) <= PAYLOAD_BYTES


async def test_process_without_workflows_never_leads_and_is_woken_by_the_one_that_does(url, monkeypatch):
    """It has the database to itself at first. It may still ask for a sweep of retention."""
    woken, on_hint = set(), LongPolls._on_hint

    async def note(self, hint):
        woken.add(self)
        await on_hint(self, hint)

    monkeypatch.setattr(LongPolls, "_on_hint", note)
    async with loom.embedded(url) as client:
        execution = await client.start(hello, "Ada")
        await client.store.ask(SweepNow())
        alone = await read_leaders(url)
        async with loom.embedded(url, WORKFLOWS):
            results = await execution.result(timeout=PATIENCE_S), await throw_party(client)
            leaders = await read_leaders(url)

    assert (alone, results, len(woken)) == ({}, ("Hello, Ada!", "Hello, Ada!"), 2)
    assert len(set(leaders.values())) == 1
    assert {"relay", "supervisor.satisfied", "timers.overdue"} <= leaders.keys()
    assert await read_leaders(url) == {}


async def test_leases_of_a_service_are_given_up_while_it_runs_on_its_own(url, caplog):
    """The leases of the other services stay, and so do all beside another embedded process."""
    store = StandByStore(await open_pool(url, settings=list_settings(url)), limits=Limits(), leads=True)
    leases = [Leadership(store, name, f"{MARK}1") for name in ("relay", "event-store.backlogs", "timers.overdue")]

    async def beat(owner):
        await store.ask(
            c.Heartbeat(instance=f"event-store.{owner}", role="event-store", version="1", features=FEATURES)
        )

    async def renew():
        await store.look()
        return [await lease.acquire_or_renew() for lease in leases]

    await beat(f"{MARK}2")
    beside_embedded = await renew()
    await beat("pod-1")
    beside_service, leaders = await renew(), await read_leaders(url)
    await query(url, "UPDATE event_store.nodes SET seen_at = seen_at - $1", NODE_LIVE_MS)
    afterwards = await renew()
    await store.close()

    assert (beside_embedded, beside_service, afterwards) == ([True] * 3, [False, False, True], [True] * 3)
    assert list(leaders) == ["timers.overdue"]
    assert "standalone services use this database (event-store)" in caplog.text
    assert "standalone services are gone" in caplog.text
