"""Flow control beyond the contract: races in Postgres with their mutants, the audit, backlogs, and random scripts."""

from __future__ import annotations

import asyncio
from collections import Counter
from contextlib import asynccontextmanager
from random import Random

import asyncpg
import pytest
import pytest_asyncio

from loom.clock import ManualClock
from loom.errors import NotYet
from loom.kernel import calls as c
from loom.kernel.explain import flow_control
from loom.stores import flow_control as claims
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.checks import attempt
from loom_conformance.expiring import NEVER, read_logs
from loom_conformance.flow import name_queue, poll
from loom_conformance.harness import SHORT_LEASE_MS, WORKFLOW, Harness, mint, mint_grant_secret
from loom_conformance.waits import message
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.postgres.view import PostgresView
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.event_stores import migrated_database

pytestmark = pytest.mark.asyncio(loop_scope="module")

STEPS = 150
FUNCTIONS = SCHEMA.read("functions/flow_control_v1.sql")
CLAIM = f"SELECT execution_id FROM event_store.claims_v2($1, $2, '{{{WORKFLOW}@0}}', 1, $3, 'rival', 60000)"
WAITS = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
GROUPS = 'SELECT place, "group" FROM event_store.lanes UNION SELECT place, "group" FROM event_store.lane_changes'
ADMITTED = """
SELECT count(*) FROM event_store.outbox WHERE body::jsonb ->> 'namespace' = $1 AND body::jsonb ->> 'reason' = 'admitted'
"""


class Scene(Harness):
    """A store in a namespace of its own. On Postgres, `owner` and `rival` are connections with all rights."""

    def __init__(self, store, owner=None, rival=None):
        super().__init__(Subject(name="lanes", store=store), "lanes")
        self.namespace, self.owner, self.rival = mint("shop"), owner, rival

    async def limit(self, group="*", **numbers):
        await self.store.ask(c.SetLimit(**name_queue(self), group=group, **numbers))

    async def claim_ids(self, most=100):
        return [each.ref.execution_id for each in await poll(self, most)]

    async def read_stored_groups(self):
        """Return the groups that have a lane or a change."""
        if isinstance(self.store, MemoryEventStore):
            rows, queue_ref = self.store.rows, (self.namespace, self.queue)
            return {*rows.lane_rows[queue_ref], *(change.group for change in rows.change_rows[queue_ref])}
        if self.owner:
            found = await self.owner.fetch(GROUPS)
        else:
            statement = GROUPS.replace("event_store.", "")
            found = await self.store._file.write(lambda connection, now: connection.execute(statement).fetchall())
        return {group for at, group in found if at == f"{self.namespace}/{self.queue}"}

    @asynccontextmanager
    async def uncommitted(self, statement, *parameters):
        """Run a statement of the rival, and commit it after the block."""
        async with self.rival.transaction():
            await self.rival.execute(statement, *parameters)
            yield

    async def until_blocked(self, call):
        """Return the task of a call once it waits for a lock, or has ended."""
        task = asyncio.ensure_future(call)
        while not task.done() and not await self.owner.fetchval(WAITS):
            await asyncio.wait([task], timeout=0.002)
        return task


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def opened(postgres):
    """Yield a store that waits for a lock as long as a test holds it, and two connections of the database's owner."""
    async with migrated_database(postgres) as database:
        store = PostgresEventStore(await open_pool(f"{database.application}?lock_timeout=60s", size=3, call_s=120))
        connections = [await asyncpg.connect(database.owner) for _ in range(2)]
        yield store, *connections
        await asyncio.gather(store.close(), *(each.close() for each in connections))


@pytest_asyncio.fixture(loop_scope="module", params=["memory", "sqlite", "postgres"])
async def scene(request, opened, tmp_path):
    """Yield a scene on each store."""
    if request.param == "sqlite":
        store = SqliteEventStore.open(tmp_path / "a.db", clock=ManualClock())
        yield Scene(store)
        store.close()
    else:
        yield Scene(*opened) if request.param == "postgres" else Scene(MemoryEventStore(ManualClock()))


# --- races in Postgres ------------------------------------------------------------------------------------------------


async def poll_waits_for_the_claim_before_it(scene):
    """The rival has taken the only slot, for another workflow, and hasn't committed."""
    await scene.limit(running=1)
    await scene.start(group="a")
    await scene.start(group="a", code_version="2")
    await poll(scene, workflows=("nothing@0",))

    async with scene.uncommitted(CLAIM, scene.namespace, scene.queue, mint()):
        late = await scene.until_blocked(poll(scene, workflows=(f"{WORKFLOW}@2",)))

    assert await late == []


async def claim_by_id_waits_for_the_claim_before_it(scene):
    """The rival has taken the only slot, and hasn't committed."""
    await scene.limit(running=1)
    _, second = [await scene.start(group="a") for _ in range(2)]

    async with scene.uncommitted(CLAIM, scene.namespace, scene.queue, mint()):
        late = await scene.until_blocked(attempt(second.claim()))

    assert isinstance(await late, NotYet)


async def total_counts_the_claim_before_it(scene):
    """The rival has taken the only slot of the total, and hasn't committed."""
    await scene.limit(total=1)
    await scene.start()
    second = await scene.start()

    async with scene.uncommitted(CLAIM, scene.namespace, scene.queue, mint()):
        late = await scene.until_blocked(attempt(second.claim()))

    assert isinstance(await late, NotYet)


async def total_holds_plain_executions(scene):
    """They have no lane that would make a poll take the queue's lock."""
    await scene.limit(total=0)
    await scene.start()

    assert await scene.claim_ids() == []


async def write_that_commits_after_a_claim_is_found(scene):
    """The write relies on a change that exists already. A poll reads that change before the write is visible."""
    execution = await scene.start(group="a", delay_ms=3_600_000)
    hurry = "UPDATE event_store.heads SET not_before = NULL WHERE incarnation = $1"

    async with scene.uncommitted(hurry, execution.ref.incarnation):
        assert await scene.claim_ids() == []

    assert await scene.claim_ids() == [execution.ref.execution_id]


async def group_keeps_its_order_behind_a_locked_head(scene):
    """Other groups go on meanwhile."""
    first, second, other = [(await scene.start(group=group)).ref for group in "aab"]

    async with scene.uncommitted("SELECT FROM event_store.heads WHERE incarnation = $1 FOR UPDATE", first.incarnation):
        assert await scene.claim_ids() == [other.execution_id]

    assert await scene.claim_ids() == [first.execution_id, second.execution_id]


async def lowered_limit_is_counted_although_the_lane_is_ready(scene):
    """A lower limit leaves no change."""
    await scene.start(group="a")
    await poll(scene, workflows=("nothing@0",))
    await scene.limit(running=0)

    assert await scene.claim_ids() == []


async def claim_that_stops_reading_changes_wakes_the_next_poll(scene):
    """More full groups than a claim reads have a higher priority than the only execution that may run."""
    await scene.limit(running=0)
    await asyncio.gather(*(scene.start(group=f"g{number}", priority=1) for number in range(claims.READS_MAX + 1)))
    plain = await scene.start()

    assert await scene.claim_ids() == []
    assert await scene.owner.fetchval(ADMITTED, scene.namespace) == 1
    assert await scene.claim_ids() == [plain.ref.execution_id]


async def deletion_removes_the_lane_of_a_claim_before_it(scene):
    """I74: the rival's poll has derived the lane, and hasn't committed."""
    execution = await scene.start(group="a", code_version="2")

    async with scene.uncommitted(CLAIM, scene.namespace, scene.queue, mint()):
        await execution.terminate()
        deletion = await scene.until_blocked(execution.delete())
    await deletion

    assert await scene.read_stored_groups() == set()


async def start_during_a_deletion_gets_its_lane(scene):
    """The deletion has found the group empty, and waits for the queue."""
    execution = await scene.start_ended(group="a")

    async with scene.uncommitted("SELECT event_store.lock_queue($1)", f"{scene.namespace}/{scene.queue}"):
        deletion = await scene.until_blocked(execution.delete())
        late = await scene.start(group="a")
    await deletion

    assert await scene.claim_ids() == [late.ref.execution_id]


NO_LOCK = ("pg_advisory_xact_lock(1, hashtext(p_place))", "pg_sleep(0)")
MUTANTS = {
    total_counts_the_claim_before_it: NO_LOCK,
    total_holds_plain_executions: ("(paused OR total IS NOT NULL)", "paused"),
    poll_waits_for_the_claim_before_it: NO_LOCK,
    claim_by_id_waits_for_the_claim_before_it: NO_LOCK,
    deletion_removes_the_lane_of_a_claim_before_it: NO_LOCK,
    start_during_a_deletion_gets_its_lane: (
        "PERFORM read_changes(given->>'namespace', given->>'queue', own_group)",
        "DELETE FROM lane_changes WHERE place = own_place",
    ),
    write_that_commits_after_a_claim_is_found: ("LIMIT 1 FOR KEY SHARE SKIP LOCKED", "LIMIT 1"),
    group_keeps_its_order_behind_a_locked_head: (' AND "group" <> ALL (locked_groups)', ""),
    lowered_limit_is_counted_although_the_lane_is_ready: ("AND room.may_run AND (room.may_open OR NOT l.is_new)", ""),
    claim_that_stops_reading_changes_wakes_the_next_poll: ("IF reads >= reads_max THEN", "IF false THEN"),
}


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
async def test_guard_holds(opened, check):
    """The checks above pass on the real functions."""
    await check(Scene(*opened))


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
async def test_mutant_of_the_guard_is_caught(opened, check):
    """Negative control: each check fails without its guard."""
    scene = Scene(*opened)
    await scene.owner.execute(FUNCTIONS.replace(*MUTANTS[check]))
    try:
        with pytest.raises(AssertionError):
            await check(scene)
    finally:
        await scene.owner.execute(FUNCTIONS)


async def test_claim_by_id_is_dated_after_the_end_that_frees_its_slot(opened):
    """The claim waits for the queue's lock, and the group's only owner lets go meanwhile. The wait costs no lease."""
    scene = Scene(*opened)
    await scene.limit(running=1)
    first, second = [await scene.start(group="a") for _ in range(2)]
    await first.claim()

    async with scene.uncommitted("SELECT event_store.lock_queue($1)", f"{scene.namespace}/{scene.queue}"):
        late = await scene.until_blocked(second.claim())
        await first.release()
        freed_at = await scene.owner.fetchval("SELECT event_store.instant()")
    claimed = await late

    assert claimed.lease_until - claimed.ttl_ms >= freed_at


async def test_takeover_by_id_is_dated_after_the_end_that_frees_its_slot(opened, monkeypatch):
    """The limit was lowered, so a takeover needs the other owner's slot. That owner lets go just before the count."""
    scene, answer, freed_at = Scene(*opened), PostgresView.answer, []
    await scene.limit(running=2)
    other, lost = [await scene.start(group="a") for _ in range(2)]
    await other.claim()
    await lost.claim(SHORT_LEASE_MS)
    await scene.limit(running=1)
    await scene.pass_time(SHORT_LEASE_MS)

    async def answer_after_release(view, question, statements):
        if question.statement == "running_holders":
            await other.release()
            freed_at.append(await scene.owner.fetchval("SELECT event_store.instant()"))
        await answer(view, question, statements)

    monkeypatch.setattr(PostgresView, "answer", answer_after_release)
    claimed = await lost.claim()

    assert claimed.lease_until - claimed.ttl_ms >= freed_at[0]


@pytest.mark.parametrize("holds", ["limit", "pause", "total"])
async def test_hand_over_skips_a_queue_with_lanes_or_a_pause(opened, holds):
    """It leaves the poll alone, and doesn't wait for the queue's lock."""
    scene = Scene(*opened)
    if holds == "limit":
        await scene.start(group="a")
    elif holds == "pause":
        await scene.store.ask(c.PauseQueue(**name_queue(scene)))
    else:
        await scene.limit(total=1)
    plain = await scene.start()
    offered = (scene.queue, [f"{WORKFLOW}@0"], 5, mint(), "worker", 60_000, None, None)
    offer = (scene.namespace, [plain.ref.execution_id], [offered], 0, 0, 0)

    async with scene.uncommitted("SELECT event_store.lock_queue($1)", f"{scene.namespace}/{scene.queue}"):
        assert await scene.owner.fetchval("SELECT event_store.hand_over_v1($1)", offer, timeout=60) is None


# --- every store ------------------------------------------------------------------------------------------------------


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("by", ["request", "retention", "erasure"])
async def test_deletion_leaves_no_name_of_a_group_in_a_queue_without_workers(scene, by):
    """I74. The group `shared` has a second execution, which still gets its turn."""
    *going, staying = [await scene.start(group=group) for group in ("ada", "bo", "shared", "shared")]
    await poll(scene, workflows=("nothing@0",))
    for execution in going:
        await execution.terminate()
    named = {"namespace": scene.namespace, "items": await read_logs(*going)}

    if by == "request":
        await asyncio.gather(*(execution.delete() for execution in going))
    elif by == "retention":
        await scene.store.ask(c.DeleteEnded(**named, reason="retention"))
    else:
        await scene.store.ask(c.EraseExecutions(**named, requested_at=NEVER))

    assert await scene.read_stored_groups() == {"shared"}
    assert await scene.claim_ids() == [staying.ref.execution_id]


async def _lose_changes(scene):
    """Delete the scene's changes, as a partial restore would."""
    if scene.owner:
        await scene.owner.execute(
            "DELETE FROM event_store.lane_changes WHERE place = $1", f"{scene.namespace}/{scene.queue}"
        )
    elif isinstance(scene.store, MemoryEventStore):
        scene.store.rows.change_rows.clear()
    else:
        await scene.store._file.write(lambda connection, now: connection.execute("DELETE FROM lane_changes").rowcount)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("is_held", [False, True])
async def test_audit_finds_a_lost_change_and_repair_adds_it(scene, is_held):
    """The change of a start, or that of a freed slot."""
    await scene.limit(running=1)
    running = await scene.start_owned(group="a")
    waiting = await scene.start(group="a")
    if is_held:
        await poll(scene)
    await running.end()
    await _lose_changes(scene)
    assert await scene.claim_ids() == []

    report = await scene.store.ask(c.ReadAudit(**waiting.at))
    repaired = await scene.store.ask(c.Repair(**waiting.seen))

    assert ([each.code for each in report.findings], repaired.outcome) == (["lane-missing"], "repaired")
    assert await scene.claim_ids() == [waiting.ref.execution_id]


async def _read_backlog(scene):
    queues = await scene.store.ask(c.ListQueues())
    return next(each for each in queues.items if each.queue == scene.queue)


@pytest.mark.exhaustive(every=3)
async def test_backlog_tells_limited_executions_from_those_without_a_worker(scene, monkeypatch):
    """Also if those are behind more limited ones than the call reads."""
    await scene.limit("full", running=0)
    for _ in range(3):
        await scene.start(group="full")
    for group in (None, "other"):
        await scene.start(group=group, code_version="2")
    await poll(scene)

    whole = await _read_backlog(scene)
    monkeypatch.setattr(flow_control, "COUNTED_MAX", 3)
    cut = await _read_backlog(scene)
    await scene.store.ask(c.PauseQueue(**name_queue(scene)))
    paused = await _read_backlog(scene)

    counts = [(each.waiting, each.limited, each.more_limited) for each in (whole, cut, paused)]
    assert counts == [(2, 3, False), (2, 3, True), (0, 3, True)]
    assert paused.paused_at is not None


async def test_executions_behind_a_total_are_limited_until_it_is_raised(scene):
    """The moment between an end and the next claim doesn't look like a lack of workers."""
    await scene.limit(total=1)
    for group in (None, None, "a"):
        await scene.start(group=group)
    (running,) = await poll(scene)
    await running.end()
    assert (await _read_backlog(scene)).limited == 2

    await scene.limit(total=5)
    assert (await _read_backlog(scene)).waiting == 2


async def test_a_total_hides_no_lack_of_workers(tmp_path):
    """The only worker has died with the only slot."""
    clock = ManualClock()
    store = SqliteEventStore.open(tmp_path / "a.db", clock=clock)
    scene = Scene(store)
    await scene.limit(total=1)
    _, waiting = [await scene.start() for _ in range(2)]
    await poll(scene)
    assert await store.count_live() == {"running": 1, "limited": 1}

    clock.advance(3_600_000)
    why = await store.ask(c.ReadWhy(**waiting.at))
    assert why.reasons[0].code == "no-worker"
    assert "limited" not in await store.count_live()
    store.close()


async def test_gauges_leave_out_limited_executions_until_a_slot_stays_free(tmp_path):
    """So the alert about missing workers stays silent for a limit, but not if the workers are gone."""
    clock = ManualClock()
    store = SqliteEventStore.open(tmp_path / "a.db", clock=clock)
    scene = Scene(store)
    await scene.limit(running=1)
    running, _ = await scene.start_owned(group="a"), await scene.start(group="a")
    await poll(scene)
    await running.end()

    just_freed = (await store.read_gauge_values()).runnable_since, await store.count_live()
    clock.advance(5_000)
    unnoticed = (await store.read_gauge_values()).runnable_since, await store.count_live()
    store.close()

    assert just_freed == (None, {"limited": 1})
    assert unnoticed == (clock.now() - 5_000, {"pending": 1})


async def test_gauges_of_postgres_count_limited_executions(opened):
    """The executions of a paused queue count, too."""
    scene = Scene(*opened)
    before = (await scene.store.count_live()).get("limited", 0)
    await scene.start()
    await scene.store.ask(c.PauseQueue(**name_queue(scene)))

    assert (await scene.store.count_live())["limited"] == before + 1
    assert (await scene.store.read_gauge_values()).now


async def test_claim_that_has_read_too_many_changes_wakes_the_next_poll(monkeypatch):
    """It serves nobody meanwhile, because an unread change may be more urgent."""
    monkeypatch.setattr(claims, "READS_MIN", 1)
    monkeypatch.setattr(claims, "READS_MAX", 2)
    scene = Scene(MemoryEventStore())
    await scene.limit(running=0)
    for group in "abc":
        await scene.start(group=group, priority=1)
    plain = await scene.start()
    hints = len(scene.store.rows.outbox)

    assert (await scene.claim_ids(), len(scene.store.rows.outbox)) == ([], hints + 1)
    assert await scene.claim_ids() == [plain.ref.execution_id]


async def test_freed_slot_wakes_a_poll_of_the_same_process_without_a_hint():
    """The polls have no bus and never look again."""
    scene = Scene(MemoryEventStore())
    polls = LongPolls(scene.store, InProcessBus(), look_again_s=3600)
    await scene.limit(running=1)
    first, second = [await scene.start(group="a") for _ in range(2)]

    def ask():
        given = {"workflows": (f"{WORKFLOW}@0",), "max": 5, "grant_secret": mint_grant_secret(), "owner": "worker"}
        return asyncio.ensure_future(
            polls.ask(c.ClaimRunnable(**name_queue(scene), **given, wait_ms=9_000), asyncio.Future)
        )

    first.credential = (await ask()).items[0].credential
    held = ask()
    await asyncio.sleep(0)
    await first.end()
    polls.notify_freed(scene.namespace, first.ref.execution_id)
    for _ in range(20):
        await asyncio.sleep(0)

    assert [item.head.ref for item in held.result().items] == [second.ref]


async def test_weights_are_met_within_five_percent():
    """Polls of all sizes serve groups with the weights 3, 1, 1 and 1. The scripts below compare the other stores."""
    scene, random, claimed = Scene(MemoryEventStore()), Random(1), Counter()
    await scene.limit("gold", weight=3)
    for group in ["gold"] * 130 + ["a", "b", None] * 50:
        await scene.start(group=group)

    while claimed.total() < 240:
        claimed.update([(await each.head()).group for each in await poll(scene, random.randint(1, 7))])

    shares = {group: count * 6 / claimed.total() for group, count in claimed.items()}
    assert shares == pytest.approx({"gold": 3, "a": 1, "b": 1, None: 1}, rel=0.05)


async def _play(scene, seed):
    """Make random calls, and return the ids that each poll got. No lease or delay ends meanwhile."""
    random, owned, parked, claims = Random(seed), [], [], []
    for number in range(STEPS):
        if number == STEPS // 2:
            await scene.limit(total=len(owned) + 1)
        draw, group = random.random(), random.choice(("a", "b", "c", None))
        if draw < 0.35:
            options = {
                "group": group,
                "priority": random.choice((0, 0, 0, 1, -1)),
                "code_version": random.choice("001"),
            }
            await scene.start(execution_id=f"e{number}", **options)
        elif draw < 0.6:
            versions = random.choice(("0", "1", "01"))
            got = await poll(scene, random.randint(1, 3), workflows=tuple(f"{WORKFLOW}@{each}" for each in versions))
            claims.append([each.ref.execution_id for each in got])
            owned += got
        elif draw < 0.7:
            await scene.limit(group or "*", **{random.choice(("running", "open", "weight")): random.randint(1, 3)})
        elif draw < 0.8 and parked:
            await parked.pop(0).send()
        elif owned:
            execution = owned.pop(random.randrange(len(owned)))
            if draw < 0.87:
                await execution.park(message("mail"))
                parked.append(execution)
            else:
                await random.choice((execution.end, execution.release, execution.continue_as_new))()
    findings = (await scene.store.ask(c.AuditNamespace(namespace=scene.namespace))).findings
    return claims, findings


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("seed", range(2))
async def test_all_stores_claim_in_the_same_order(opened, tmp_path, seed):
    """The rules exist in Python and in SQL. The audit finds no lane missing afterwards."""
    sqlite = SqliteEventStore.open(tmp_path / "a.db", clock=ManualClock())
    scenes = (Scene(MemoryEventStore(ManualClock())), Scene(sqlite), Scene(*opened))

    in_memory, in_sqlite, in_postgres = [await _play(scene, seed) for scene in scenes]
    sqlite.close()

    assert in_sqlite == in_memory
    assert in_postgres == in_memory
    assert sum(map(len, in_memory[0])) > 10
    assert in_memory[1] == ()
