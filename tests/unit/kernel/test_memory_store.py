"""The memory store, with which other stores are compared."""

from dataclasses import replace
from typing import Any, get_args

import pytest

from loom.clock import SystemClock
from loom.errors import LoomError, NotFound, Stale
from loom.ids import ExecutionId, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.calls import PORT_VERSION
from loom.kernel.decide import AnyWrite
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom.kernel.model.gates import FEATURES, NEWEST_RULES, NODE_KEPT_MS, NODE_LIVE_MS
from loom.kernel.model.heads import Status
from loom.kernel.store.change import ROWS_KEPT, Write
from loom.stores.event_store import EventStore, Outbox
from loom.stores.event_store import TestHook as Hook
from loom.stores.memory import MemoryEventStore
from tests.fixtures.kernel.drivers import (
    SHOP,
    ExecutionDriver,
    StoreHarness,
    attempt,
    check_refused,
    child,
    event,
    group,
    run,
    timer,
)


def test_memory_store_implements_every_method():
    """The memory store implements every method of the port itself."""
    for port in (EventStore, Outbox, Hook):
        for name in vars(port):
            if not name.startswith("_"):
                assert getattr(MemoryEventStore, name) is not getattr(port, name)


def test_same_seed_gives_the_same_store():
    """The clock and the random numbers are arguments, so a run can be repeated."""
    heads = []
    for _ in range(2):
        harness = StoreHarness(seed=7)
        harness.start_owned(id="e").park(timer(5))
        heads.append(harness.store.rows.heads)

    assert heads[0] == heads[1]


def test_default_clock_is_the_hosts():
    """Law 5: without a clock argument the store uses the host's clock."""
    before = SystemClock().now()
    store = MemoryEventStore()

    started = run(
        store.ask(c.Start(namespace=SHOP, execution_id=ExecutionId("e"), batch_id="k", workflow="w", queue="q"))
    )

    head = run(store.ask(c.ReadHead(namespace=SHOP, execution_id=started.execution.execution_id)))
    assert before <= head.created_at <= SystemClock().now()


def test_stale_owner_cannot_write_after_the_clock_steps_back():
    """I26: if the clock steps back, leases last longer, but a stale owner still can't write."""
    harness = StoreHarness()
    driver = harness.start_owned()
    late = driver.credential
    harness.clock.advance(60_000)
    driver.claim()

    harness.clock.advance(-120_000)

    check_refused(Stale, lambda: driver.append("order.placed", credential=late))
    driver.append("order.placed")


# --- claims


def start_later(harness: StoreHarness) -> ExecutionDriver:
    """Start an execution one millisecond after the previous one."""
    harness.clock.advance(1)
    return harness.start()


def test_poll_returns_the_oldest_executions_first():
    """A poll returns the named workflows and versions in the order of their starts, also after a park."""
    harness = StoreHarness()
    first, second, third = start_later(harness), start_later(harness), start_later(harness)
    harness.start(workflow="other")
    harness.start(code_version="1")
    harness.start(queue="elsewhere")
    harness.start(delay_ms=5)
    harness.start_unfenced()
    first.claim()
    harness.clock.advance(1)
    first.park(timer())
    first.resume()

    claimed = [each.head.execution_id for each in harness.poll(max=2).items]
    rest = [each.head.execution_id for each in harness.poll().items]

    assert claimed == [first.ref.execution_id, second.ref.execution_id]
    assert rest == [third.ref.execution_id]


def test_two_polls_never_return_the_same_execution():
    """I20: each execution is returned by one poll only."""
    harness = StoreHarness()
    for _ in range(10):
        harness.start()

    got = [each.credential for _ in range(4) for each in harness.poll(max=3).items]

    assert len({held.execution_id for held in got}) == len(got) == 10


def test_why_says_whether_a_worker_polled_lately():
    """`why` says whether a worker has polled lately for this workflow."""
    harness = StoreHarness()
    driver = harness.start(delay_ms=1)

    def codes() -> list[str]:
        return [reason.code for reason in harness.do(c.ReadWhy(**driver.at)).reasons]

    lonely = codes()
    harness.poll()
    polled = codes()
    harness.clock.advance(POLL_SEEN_MS)

    assert "no-worker" in lonely
    assert "runnable" in polled
    assert "no-worker" in codes()


# --- reading


def test_log_can_be_read_from_any_sequence():
    """Events are read in order of their sequence. An unknown execution has an empty log."""
    harness = StoreHarness()
    driver = harness.start_owned()
    driver.append(*["order.placed"] * 5)

    def slice_of(from_seq: int, limit: int) -> list[int]:
        log = harness.do(c.ReadEvents(**driver.at, from_seq=Sequence(from_seq), limit=limit))
        assert log.last_seq == 6
        return [entry.seq for entry in log.events]

    assert (slice_of(0, 2), slice_of(1, 2), slice_of(5, 10), slice_of(7, 10)) == ([1, 2], [1, 2], [5, 6], [])
    nobody = c.ReadEvents(namespace=SHOP, execution_id=ExecutionId("never"))
    assert harness.do(nobody) == c.Log(events=(), last_seq=Sequence(0))


def test_executions_are_listed_newest_first_in_pages():
    """Filters narrow the list, and a cursor continues after the last item."""
    harness = StoreHarness()
    for number in range(5):
        harness.start(f"e{number}", workflow="w" if number % 2 else "v")
    harness.start("x")

    def ids(**members) -> tuple[list[str], str | None]:
        page = harness.do(c.ListExecutions(namespace=SHOP, **members))
        return [head.execution_id for head in page.items], page.cursor

    first, cursor = ids(limit=2, id_prefix="e")
    second, cursor = ids(limit=2, id_prefix="e", cursor=cursor)
    third, end = ids(limit=2, id_prefix="e", cursor=cursor)

    assert (first, second, third, end) == (["e4", "e3"], ["e2", "e1"], ["e0"], None)
    assert ids(workflow="v") == (["e4", "e2", "e0"], None)
    assert ids(statuses=(Status.RUNNING,)) == ([], None)


def test_executions_can_be_listed_by_end_time():
    """Retention lists ended executions by the time of their end."""
    harness = StoreHarness()
    early = harness.start_ended()
    harness.clock.advance(10)
    harness.start_ended()
    harness.start()

    page = harness.do(c.ListExecutions(namespace=SHOP, ended_before=harness.clock.now()))

    assert [head.execution_id for head in page.items] == [early.ref.execution_id]


def test_executions_are_counted_by_status_and_namespace():
    """A namespace exists once an execution was started in it."""
    harness = StoreHarness()
    for begin in (harness.start, harness.start_owned, harness.start_parked, harness.start_ended):
        begin()
    harness.start(namespace=Namespace("other"))

    counts = harness.do(c.CountExecutions(namespace=SHOP)).counts

    assert counts == {"pending": 1, "running": 1, "parked": 1, "completed": 1}
    assert harness.do(c.ListNamespaces()).items == ("other", "shop")


def test_deleted_execution_keeps_only_its_head():
    """I46: a deletion removes events, messages, edges, credentials, refusals and pins. The head stays."""
    harness = StoreHarness()
    driver = harness.start_owned()
    driver.start_child("kid", on_parent_close="abandon")
    driver.send()
    harness.do(c.SetPin(**driver.seen, owner="ada", reason="audit", ttl_ms=1))
    late = driver.credential
    harness.clock.advance(60_000)
    check_refused(Stale, lambda: driver.append("order.placed", credential=late))
    driver.terminate()
    driver.delete()

    rows = harness.store.rows
    head = driver.head
    assert (head.status, head.final_status, head.result_digest is not None) == (Status.DELETED, Status.CANCELLED, True)
    assert not driver.log
    assert not [edge for edge in rows.edges.values() if edge.parent == driver.ref]
    assert not [table for table in (rows.inboxes, rows.pin_rows, rows.granted, rows.refused) if table.get(head.row_id)]
    assert not [key for key in rows.batches if key[0] == head.row_id]


def test_unknown_execution_is_not_found():
    """Every call for an unknown id gets `not-found`."""
    at: dict[str, Any] = {"namespace": SHOP, "execution_id": ExecutionId("never")}
    harness = StoreHarness()

    for call in (c.ReadHead(**at), c.ReadPark(**at), c.ReadWhy(**at), c.ReadOwnership(**at), c.ReadInbox(**at)):
        check_refused(NotFound, lambda call=call: harness.do(call))


def test_children_are_listed_in_order_of_their_start():
    """Children are listed in the order of their edges, not of their heads."""
    harness = StoreHarness()
    parent = harness.start_owned()
    for key in ("c", "a", "b"):
        parent.start_child(key)

    after = harness.do(c.ReadChildren(**parent.at, after="c", limit=1))

    assert list(parent.edges) == ["c", "a", "b"]
    assert [edge.child_key for edge in after.items] == ["a"]


# --- lists of due work ------------------------------------------------------------------------------------------------


def due(harness: StoreHarness, kind: Any, **members) -> list[c.Due]:
    """Return all entries of a list, page by page."""
    found: list[c.Due] = []
    cursor = None
    while True:
        page = harness.do(c.ListDue(kind=kind, cursor=cursor, limit=1, **members))
        found += page.items
        cursor = page.cursor
        if cursor is None:
            return found


def test_parks_with_a_passed_timer_are_listed_after_the_grace_time():
    """I32: parks with a passed timer are listed after the grace time, until they are resumed."""
    harness = StoreHarness()
    first, second = harness.start_parked(timer(100, "t")), harness.start_parked(timer(200, "t"))
    harness.start_parked(timer(90_000))

    harness.clock.advance(5_100)

    assert [found.execution for found in due(harness, "overdue", grace_ms=5_000)] == [first.ref]
    assert [found.wait for found in due(harness, "overdue")] == ["t", "t"]
    second.resume("t")
    assert [found.execution for found in due(harness, "overdue")] == [first.ref]


def test_parks_with_ended_children_are_listed_with_their_keys():
    """I38: parks with ended children are listed with the keys that a resume must name."""
    harness = StoreHarness()
    parent = harness.start_owned()
    kids = [parent.start_child(key) for key in ("a", "b")]
    parent.park(group("a", "b", policy="any"), child("b"))
    assert due(harness, "satisfied") == []

    kids[0].claim().append(event("EXECUTION_COMPLETED"))

    (found,) = due(harness, "satisfied")
    assert (found.park_seq, found.wait, found.keys) == (parent.park_seq, "group", ("a",))
    parent.resume(found.wait, *found.keys)
    assert due(harness, "satisfied") == []


def test_passed_deadlines_are_listed_until_handled():
    """Passed deadlines and ignored cancel requests are listed until they are handled."""
    harness = StoreHarness()
    cancelled, late = harness.start_owned(), harness.start_owned(timeout_ms=50)
    cancelled.cancel(deadline_ms=10)

    harness.clock.advance(50)

    (cancel,) = due(harness, "cancels")
    assert (cancel.execution, cancel.cancel_seq) == (cancelled.ref, cancelled.head.cancel_seq)
    assert [found.execution for found in due(harness, "deadlines")] == [late.ref]
    cancelled.terminate(cancel_seq=cancel.cancel_seq)
    late.cancel(by="deadline")
    assert due(harness, "cancels") == due(harness, "deadlines") == []


# --- rows beside the head


def test_newest_refusals_are_kept():
    """The store keeps the newest 1,000 refusals of a living execution."""
    harness = StoreHarness()
    driver = harness.start_owned()
    assert driver.credential is not None
    for counter in range(ROWS_KEPT + 5):
        credential = driver.forge_credential(token=driver.credential.token.next(1 + counter))
        assert isinstance(attempt(lambda held=credential: driver.append("a", credential=held)), LoomError)

    rows = harness.do(c.ReadOwnership(**driver.at)).refusals

    assert (len(rows), rows[-1].token.epoch) == (ROWS_KEPT, ROWS_KEPT + 5)


def test_newest_claims_are_kept():
    """The store keeps the newest 1,000 claims of a living execution."""
    harness = StoreHarness()
    driver = harness.start()
    for _ in range(ROWS_KEPT + 2):
        driver.claim()
        driver.release()

    assert len(harness.do(c.ReadOwnership(**driver.at)).grants) == ROWS_KEPT


def test_hint_refused_too_often_is_skipped():
    """After a number of refusals a hint is a dead letter, and the relay skips it."""
    harness = StoreHarness()
    harness.start_parked()
    first, second = run(harness.store.read_outbox(0, 10))

    assert run(harness.store.refuse_outbox((first[0],), attempts_max=2)) == ()
    assert run(harness.store.read_outbox(0, 10)) == (first, second)
    assert run(harness.store.refuse_outbox((first[0],), attempts_max=2)) == (first[0],)
    assert run(harness.store.read_outbox(0, 10)) == (second,)


@pytest.mark.parametrize("kind", ["overdue", "satisfied"])
def test_sweeps_get_the_age_of_the_oldest_hint_that_may_still_be_published(kind):
    """A dead letter would make sweeps hurry for ever."""
    harness = StoreHarness()
    harness.start_parked()
    ids = tuple(id for id, _ in run(harness.store.read_outbox(0, 10)))
    harness.clock.advance(3_000)
    assert harness.do(c.ListDue(kind=kind)).outbox_age_ms == 3_000

    run(harness.store.refuse_outbox(ids, attempts_max=1))

    assert harness.do(c.ListDue(kind=kind)).outbox_age_ms == 0


def test_outbox_row_stays_until_deleted_by_id():
    """I43: hints are deleted by id after they were acknowledged, never by a range of ids."""
    harness = StoreHarness()
    harness.start_parked()
    rows = run(harness.store.read_outbox(0, 10))

    run(harness.store.delete_outbox((rows[1][0],)))

    assert [envelope.hint.TOPIC for _, envelope in rows] == ["loom.notify-resume.v1", "loom.execution-parked.v1"]
    assert run(harness.store.read_outbox(0, 10)) == rows[:1]
    assert run(harness.store.read_outbox(rows[0][0], 10)) == ()


def test_leader_lease_is_taken_by_naming_its_term():
    """I54: a leader lease can be taken if it is free, expired or the caller's own, by naming its term."""
    harness = StoreHarness()
    take = c.AcquireLeadership(name="relay", owner="a", term=0, ttl_ms=1_000)
    first = harness.do(take)

    assert (first.term, first.owner, first.last_run) == (1, "a", None)
    assert (
        attempt(lambda: harness.do(c.AcquireLeadership(name="relay", owner="b", term=1, ttl_ms=1_000))).code
        == "lease-held"
    )
    assert harness.do(take) == first
    ran = harness.do(c.AcquireLeadership(name="relay", owner="a", term=1, ttl_ms=1_000, ran=True))
    assert attempt(lambda: harness.do(take)).code == "unchanged-mismatch"
    harness.clock.advance(1_000)
    taken = harness.do(c.AcquireLeadership(name="relay", owner="b", term=ran.term, ttl_ms=1_000))
    assert (taken.owner, taken.last_run) == ("b", ran.last_run)
    assert attempt(lambda: harness.do(c.ResignLeadership(name="relay", owner="a", term=taken.term))).code
    assert harness.do(c.ResignLeadership(name="relay", owner="b", term=taken.term)).owner is None


def test_silent_instance_is_ignored_and_later_forgotten():
    """I56: an instance without a heartbeat stops counting after a while, and is forgotten later."""
    harness = StoreHarness()
    heartbeat = c.Heartbeat(instance="old", role="timers", version="0", features=())
    switch_on = c.SwitchFeature(name=NEWEST_RULES, on=True)
    harness.do(c.SwitchFeature(name=NEWEST_RULES, on=False))
    harness.do(heartbeat)

    harness.clock.advance(NODE_LIVE_MS - 1)
    refused = attempt(lambda: harness.do(switch_on))
    harness.clock.advance(1)
    switched = harness.do(switch_on)
    shown = run(harness.store.ask(c.ReadStore())).fleet
    harness.clock.advance(NODE_KEPT_MS - NODE_LIVE_MS + 1)
    harness.do(replace(heartbeat, instance="new"))

    assert (refused.code, refused.extensions["instance"]) == ("fleet-behind", "old")
    assert switched.features == FEATURES
    assert [node.instance for node in shown] == ["old"]
    assert [node.instance for node in run(harness.store.ask(c.ReadStore())).fleet] == ["new"]


def test_store_reports_its_version_and_limits():
    """A store reports its port version and its limits."""
    info = StoreHarness(event_bytes=7).do(c.ReadStore())

    assert (info.port_version, info.epoch, info.limits.event_bytes) == (PORT_VERSION, 1, 7)


def test_every_write_is_listed_for_the_stores():
    """The type checker only finds a store that lacks a write if `AnyWrite` has it."""
    assert {write.__name__ for write in get_args(AnyWrite)} == {write.__name__ for write in Write.__subclasses__()}
