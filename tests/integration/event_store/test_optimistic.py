"""A forced race for each check of optimistic decisions (ADR 28), and a mutant that loses the race without its check."""

import asyncio
from contextlib import asynccontextmanager, nullcontext
from copy import copy
from dataclasses import replace
from fractions import Fraction
from unittest.mock import patch

import asyncpg
import pytest
import pytest_asyncio

from loom.errors import Busy, Stale
from loom.kernel import calls as c
from loom.kernel.model.budget_waits import HINT_KIND, Demand
from loom.kernel.model.records import NewMeta
from loom_conformance.harness import Harness, event, mint_budget
from loom_conformance.waits import message
from loom_event_store.postgres import writes
from loom_event_store.postgres.batches import BYTES_MAX
from loom_event_store.postgres.optimistic import decisions, groups
from loom_event_store.postgres.optimistic.groups import OptimisticCalls
from loom_event_store.postgres.optimistic.reads import Read
from loom_event_store.postgres.optimistic.view import Snapshot, SnapshotView
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.postgres.view import Unread
from loom_servicekit.database.migrations import APPLICATION
from loom_servicekit.database.tables import read_scripts
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.stores import on_postgres
from tests.fixtures.traces import in_span
from tests.fixtures.waiting import PATIENCE_S

pytestmark = pytest.mark.asyncio(loop_scope="module")

FUNCTIONS = read_scripts("loom_event_store.postgres", "functions")["optimistic_v1"]
IS_BLOCKING = (
    "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid)))"
)
STATUS = NewMeta(state="busy")
RACES, MUTANTS = [], []


class Stage(Harness):
    """A store, and a rival store whose calls run on one connection."""

    patience_s = PATIENCE_S

    def __init__(self, subject, connection):
        super().__init__(subject, "races")
        self.connection, self.rival_store = connection, PostgresEventStore(self)

    async def run(self, work, **_):
        return await work(self.connection)

    def rival(self, execution):
        return through(self.rival_store, execution)

    async def overtake(self, call, first, then=None):
        """Return the outcome of a call that reads before the rival's `first` commits, and writes after `then`."""
        async with self.connection.transaction(isolation="read_committed"):
            await first
            outcome = asyncio.gather(call, return_exceptions=True)
            while not outcome.done() and not await self.connection.fetchval(IS_BLOCKING):
                await asyncio.wait([outcome], timeout=0.005)
            await (then or asyncio.sleep(0))
        return (await outcome)[0]

    def lock(self, execution):
        lock = "SELECT FROM event_store.heads WHERE incarnation = $1 FOR UPDATE"
        return self.connection.execute(lock, execution.ref.incarnation)

    async def share_budget(self, count):
        budget, owners = mint_budget("10"), [await self.start_owned() for _ in range(count)]
        for owner in owners:
            await owner.declare(budget)
        return owners

    async def enlist(self, budget, *calls):
        """Start calls that all wait for this budget before the first gets its turn."""
        async with self.store._lock.take([f"{self.namespace}/{budget.id}"]):
            tasks = [asyncio.create_task(call) for call in calls]
            await asyncio.sleep(0)
        return tasks

    async def group(self, budget, *calls):
        return await asyncio.gather(*await self.enlist(budget, *calls), return_exceptions=True)


def through(store, execution):
    """Return the same execution, with its calls going to another store."""
    other = copy(execution)
    other.harness = copy(execution.harness)
    other.harness.store = store
    return other


def race(**mutants):
    """List a race with its mutants: two texts for the SQL, or the arguments of `rewrite`."""

    def add(function):
        RACES.append(function)
        MUTANTS.extend(pytest.param(function, edit, id=name) for name, edit in mutants.items())
        return function

    return add


# The fence.

LOCK = "PERFORM lock_rows_v1(p_namespace, p_reads);"
CHECK = "SELECT read_rows_v1(p_namespace, p_reads), instant() INTO results, now;"


@race(
    head_not_locked=("ORDER BY head FOR UPDATE", ""),
    rows_not_compared=("<> p_digest", "IS NULL"),
    compared_before_the_lock=(f"{LOCK}\n    {CHECK}", f"{CHECK} {LOCK}"),
    head_not_read_again=(decisions, "_add_decision", "view.used", "view.used[1:]"),
)
async def an_evicted_owner_writes_nothing(stage):
    """The write isn't in the head, so only the check can stop it."""
    owner = await stage.start_owned()

    outcome = await stage.overtake(owner.set_meta(1), stage.rival(owner).evict())

    assert isinstance(outcome, Stale)
    assert (await owner.meta()).version == 0


@race(
    lease_ignored=(decisions, "_add_decision", "min(plan.until, head.lease_until)", "plan.until"),
    lease_lives_at_its_end=("now >= p_until", "now > p_until"),
    clock_read_before_the_lock=(
        f"{LOCK}\n    {CHECK}",
        f"now := instant(); {LOCK} results := read_rows_v1(p_namespace, p_reads);",
    ),
)
async def a_lease_ends_during_the_wait(stage):
    """I25."""
    owner = await stage.start_owned(500)

    outcome = await stage.overtake(owner.append("note", set_meta=STATUS), stage.lock(owner), stage.pass_time(500))

    assert isinstance(outcome, Stale)


@race(epoch_not_read_again=(decisions, "_decide_all", "used=[EPOCH_AND_GATES]", "used=[]"))
async def the_epoch_changes_during_the_wait(stage):
    """H23: the head stays the same."""
    owner = await stage.start_owned()

    assert isinstance(await stage.overtake(owner.set_meta(1), stage.lock(owner), stage.hook.raise_epoch()), Stale)


@race(
    any_age=(decisions, "_decide_all", "AGE_MAX_MS", "10**9"),
    clock_may_go_back=(" OR now < p_at", ""),
)
async def an_event_gets_the_time_after_a_jump(stage):
    """The lease outlasts both jumps."""
    owner = await stage.start_owned()
    for jump_ms in (decisions.AGE_MAX_MS, -1):
        await stage.overtake(owner.append("note", set_meta=STATUS), stage.lock(owner), stage.turn_clock(jump_ms))

        assert (await owner.log())[-1].recorded_at == await stage.now()


# Rows beside the head.


@race(only_the_head_read_again=(SnapshotView, "_ask", "self.used.append(read)", "pass"))
async def two_metas_get_two_versions(stage):
    """The rival's write leaves the head as it is."""
    owner = await stage.start_owned()

    assert await stage.overtake(owner.set_meta(1), stage.rival(owner).set_meta(2)) == 2


@race(budget_not_locked=("pg_advisory_xact_lock(hashtext('loom.budgets'), key)", "key"))
async def the_rest_of_a_budget_is_reserved_once(stage):
    """I73."""
    first, second = await stage.share_budget(2)

    assert await stage.overtake(second.reserve("7"), stage.rival(first).reserve("7")) is False


@race(other_lock_than_the_kernels=("p_namespace || '/' ||", ""), waits_unseen=("ORDER BY amount LIMIT 1", "LIMIT 0"))
async def a_settlement_wakes_a_new_park(stage):
    """The park is decided under locks, and doesn't change the balance."""
    settler, waiter = await stage.share_budget(2)
    await settler.reserve("10")
    parking = stage.rival(waiter).park(Demand(waiter.budgets[0].id, Fraction(9), raises=False).wait)

    await stage.overtake(settler.settle("1"), parking)

    hints = [each.hint for each in await stage.published_hints()]
    assert waiter.ref.incarnation in [h.incarnation for h in hints if HINT_KIND in getattr(h, "wait_kinds", ())]


@race(rate_not_locked=("pg_advisory_xact_lock(rate_lock(", "(rate_lock("))
async def a_permit_is_granted_once(stage):
    """I69."""
    first, second, rate = await stage.start_owned(), await stage.start_owned(), stage.mint_id()

    asking = second.request_permit(rate=rate, extra_us=1)
    assert not (await stage.overtake(asking, stage.rival(first).request_permit(rate=rate))).granted


async def start_family(stage):
    """Return a running parent and its running child, which share a budget."""
    (parent,) = await stage.share_budget(1)
    child = await parent.start_child("kid")
    await child.claim()
    child.budgets = parent.budgets
    return parent, child


async def check_both_writes(parent):
    """Check that the edge has the child's end and the parent's mark."""
    edge = (await parent.edges())["kid"]
    assert (edge.status, edge.ignored) == ("completed", True)


@race(edge_of_parent_not_locked=("IN ('edge', ", "IN ("))
async def a_parent_keeps_the_end_of_its_child(stage):
    """I41."""
    parent, child = await start_family(stage)

    await stage.overtake(parent.append("note", ignore_outcomes=("kid",)), stage.rival(child).end())

    await check_both_writes(parent)


@race(edge_of_child_not_locked=(", 'edges_of_child')", ")"))
async def a_child_keeps_the_mark_of_its_parent(stage):
    """Neither call locks the other's head."""
    parent, child = await start_family(stage)
    ignoring = stage.rival(parent).append("note", ignore_outcomes=("kid",))

    await stage.overtake(child.append("EXECUTION_COMPLETED", set_meta=STATUS), ignoring)

    await check_both_writes(parent)


@race(any_execution_is_the_own=(SnapshotView, "_locate_read", "parameters.keys() - keys", "()"))
async def a_snapshot_lacks_the_rows_of_others(stage):
    """A rule must not get the caller's rows in their place."""
    head = await (await stage.start()).head()
    view = SnapshotView(Snapshot({Read("meta", head.execution_id): "[]"}, 0), head)

    assert view.meta(head.row_id) is None
    with pytest.raises(Unread):
        view.meta(head.row_id + 1)


# Groups.


@race(balance_not_passed_on=(Snapshot, "apply", 'Read("budget"', 'Read("lost"'))
async def a_group_reserves_no_more_than_the_budget(stage):
    """I73."""
    owners = await stage.share_budget(3)

    assert await stage.group(owners[0].budgets[0], *(each.reserve("4") for each in owners)) == [True, True, False]


@race(
    first_balance_written=(writes, "_join_budgets", "later.row", "earlier.row"),
    reservation_lost=(writes, "_join_budgets", "earlier.reserved + ", ""),
    settlement_lost=(writes, "_join_budgets", "earlier.settled + ", ""),
    head_lost=(decisions, "encode_group", '"rows": heads', '"rows": heads[:1]'),
)
async def a_group_writes_the_rows_of_all_members(stage):
    """I73: they share one write of their budget, and one of their heads."""
    owners = await stage.share_budget(4)
    settlers, reservers = owners[:2], owners[2:]
    budget = owners[0].budgets[0]
    for owner in settlers:
        await owner.reserve("2")

    appends = [each.append("note", settlements=each.list_settlements("1")) for each in settlers]
    await stage.group(budget, *appends, *(each.reserve("3") for each in reservers))

    (state,) = (await stage.store.ask(c.ListBudgets(namespace=stage.namespace, budget_id=budget.id))).items
    assert state.spent == "2"
    assert state.reserved == "6"
    rows = "SELECT incarnation FROM event_store.reservations WHERE budget_id = $1"
    assert {row[0] for row in await stage.connection.fetch(rows, budget.id)} == {
        each.ref.incarnation for each in reservers
    }
    for owner in settlers:
        assert (await owner.head()).last_seq == 2


@race(rate_not_passed_on=(Snapshot, "apply", 'Read("rate"', 'Read("lost"'))
async def a_group_books_different_turns(stage):
    """I69: the first call goes alone, and the others wait together."""
    owners, rate = [await stage.start_owned() for _ in range(3)], stage.mint_id()

    permits = await asyncio.gather(*(each.request_permit(rate=rate, extra_us=1) for each in owners))

    assert len({permit.at for permit in permits}) == 3


@race(
    parent_not_outdated=(Snapshot, "apply", "edge.parent.incarnation, ", ""),
    child_not_outdated=(Snapshot, "apply", ", edge.child.incarnation", ""),
)
async def a_group_writes_an_edge_once(stage):
    """The second call would overwrite the edge with its state from the snapshot."""
    for order in (1, -1):
        parent, child = await start_family(stage)
        used = {"settlements": parent.list_settlements("1")}
        calls = [child.append("EXECUTION_COMPLETED", **used), parent.append("note", ignore_outcomes=("kid",), **used)]

        await stage.group(parent.budgets[0], *calls[::order])

        await check_both_writes(parent)


@race(execution_twice=(OptimisticCalls, "_start_group", "call.execution_id not in ids", "entry is not first"))
async def a_group_writes_a_head_once(stage):
    """The second declaration must keep the budget of the first."""
    owner, shared = await stage.start_owned(), replace(mint_budget(), name="a")

    await stage.group(shared, *(owner.declare(shared, mint_budget()) for _ in range(2)))

    assert len((await owner.head()).budgets) == 3


@race(group_waits_for_a_head=("PERFORM limit_waits(cardinality(ids));", ""))
async def a_locked_head_breaks_up_its_group(stage):
    """The other member doesn't wait for that head."""
    free, locked = await stage.share_budget(2)

    async with stage.connection.transaction():
        await stage.lock(locked)
        tasks = await stage.enlist(free.budgets[0], free.reserve(), locked.reserve())
        done, _ = await asyncio.wait(tasks[:1], timeout=stage.patience_s)

    assert await asyncio.gather(*tasks) == [True, True]
    assert done


@race(fault_shared=(decisions, "_decide_all", "suppress(Exception)", "suppress(Unguessed)"))
async def a_stale_or_damaged_member_fails_alone(stage):
    """Neither takes anything from the budget."""
    stale, damaged, healthy = owners = await stage.share_budget(3)
    await stale.evict()
    damage = "UPDATE event_store.heads SET budgets = '[{}]' WHERE incarnation = $1"
    await stage.connection.execute(damage, damaged.ref.incarnation)

    outcomes = await stage.group(healthy.budgets[0], *(each.reserve("10") for each in owners))

    assert [type(outcomes[0]), type(outcomes[1]), outcomes[2]] == [Stale, KeyError, True]


@race(
    cancel_shared=(OptimisticCalls, "_join_in_turn", "asyncio.wait([", "asyncio.gather(*["),
)
async def a_group_outlives_its_first_caller(stage):
    """H37."""
    first, second = await stage.share_budget(2)
    tasks = await stage.enlist(first.budgets[0], first.reserve(), second.reserve())
    await asyncio.sleep(0)

    tasks[0].cancel()

    assert (await asyncio.gather(*tasks, return_exceptions=True))[1] is True


@race(
    written_but_failed=(OptimisticCalls, "_join_in_turn", "if entry.group is None:  # otherwise", "if True:  #"),
    members_leave_singly=(OptimisticCalls, "_join_in_turn", "other.wait.reschedule(0)", "pass"),
)
async def a_member_whose_turn_never_comes_gets_its_response(stage):
    """An error would mean that nothing was written."""
    first, second = await stage.share_budget(2)
    own = mint_budget()
    await second.declare(own)

    async with stage.store._lock.take([f"{stage.namespace}/{own.id}"]):
        with patch.object(stage.store._lock, "_wait_s", None):
            tasks = await stage.enlist(first.budgets[0], first.reserve(), second.reserve())
            _, waiting = await asyncio.wait(tasks, timeout=stage.patience_s)

    assert await asyncio.gather(*tasks, return_exceptions=True) == [True, True]
    assert not waiting


@race(trace_shared=(decisions, "_decide_all", "call, contexts)", "call, group[0].contexts)"))
async def each_member_keeps_its_trace(stage):
    """The group's task has the context of the first caller."""

    async def settle(number, owner):
        with in_span(number):
            await owner.append("note", settlements=owner.list_settlements("1"))

    owners = await stage.share_budget(2)
    await stage.group(owners[0].budgets[0], *map(settle, (1, 2), owners))

    assert len({(await owner.log())[-1].traceparent for owner in owners}) == 2


@race(nobody_taken_along=(OptimisticCalls, "_start_group", "ITEMS_MAX", "0"))
async def a_tenants_calls_share_two_statements(stage):
    """Each also has a budget of its own, and a park waits for more than the tenant has."""
    waiter, *owners = await stage.share_budget(9)
    await waiter.park(Demand(waiter.budgets[0].id, Fraction(11), raises=False).wait)
    for owner in owners:
        await owner.declare(mint_budget())

    with patch.object(Statements, "first", autospec=True, side_effect=Statements.first) as sent:
        assert await stage.group(waiter.budgets[0], *(each.reserve() for each in owners)) == [True] * 8

    assert [call.args[1] for call in sent.call_args_list] == ["read_rows", "write_if_same"]


@race(no_second_try=(groups, "decide_group", "if plan.changes and", "if False and"))
async def a_group_that_loses_a_race_still_shares_its_commit(stage):
    """The other commit is the winner's."""
    winner, *owners = await stage.share_budget(4)
    group = stage.group(winner.budgets[0], *(each.reserve() for each in owners))

    assert await stage.overtake(group, stage.rival(winner).reserve()) == [True] * 3

    commits = "SELECT count(DISTINCT xmin::text) FROM event_store.reservations WHERE budget_id = $1"
    assert await stage.connection.fetchval(commits, winner.budgets[0].id) == 2


# Groups of calls that arrive together.


async def list_statements(*calls):
    """Make the calls together, and return the names of the statements for single rows that they have sent."""
    with patch.object(Statements, "first", autospec=True, side_effect=Statements.first) as sent:
        await asyncio.gather(*calls)
    return sorted(call.args[1] for call in sent.call_args_list)


@race(nobody_arrives_together=(OptimisticCalls, "_join_at_once", "await asyncio.sleep(0)", "pass"))
async def calls_without_a_function_share_two_statements(stage):
    """These are a status, a report, a checkpoint or log lines, the end of such a step, and a status with a wait."""
    owners = [await stage.start_owned() for _ in range(6)]
    await owners[5].send("mail", message_id="m")

    sent = await list_statements(
        owners[0].set_meta(1),
        owners[1].report("s", 0, "half"),
        owners[2].put_transcript("checkpoint"),
        owners[3].append("STEP_COMPLETED", end_reports=("s",), delete_transcripts=("checkpoint",)),
        owners[4].park(message("mail"), set_meta=STATUS),
        owners[5].append(event("MESSAGE_CONSUMED", message_id="m"), set_meta=STATUS),
    )

    assert sent == ["read_rows", "write_if_same"]


@race(namespaces_mixed=(OptimisticCalls, "_join_at_once", ", entry.member.call.namespace", ","))
async def each_namespace_has_its_own_group(stage):
    """A statement only reads one namespace, so the other call would be decided under locks."""
    elsewhere = copy(stage)
    elsewhere.namespace = "others"
    here, there = await stage.start_owned(), await elsewhere.start_owned()

    sent = await list_statements(here.set_meta(1), there.set_meta(1))

    assert sent == ["read_rows", "read_rows", "write_if_same", "write_if_same"]


@race(any_size_joins=(OptimisticCalls, "_start_group", " and grown <= BYTES_MAX", ""))
async def a_large_checkpoint_delays_no_group(stage):
    """It gets two statements of its own."""
    small, large = await stage.start_owned(), await stage.start_owned()

    sent = await list_statements(small.set_meta(1), large.put_transcript("checkpoint", bytes(BYTES_MAX + 1)))

    assert sent.count("write_if_same") == 2


@race(full_pool_asked_again=(OptimisticCalls, "_make_all", "if not has_begun:", "if False:"))
async def a_group_waits_once_for_a_full_pool(stage):
    """All its calls get Busy."""
    owners = [await stage.start_owned() for _ in range(2)]

    with patch.object(stage.store._database, "run", side_effect=Busy("the pool is full")) as run:
        outcomes = await asyncio.gather(*(each.set_meta(1) for each in owners), return_exceptions=True)

    assert list(map(type, outcomes)) == [Busy, Busy]
    assert run.call_count == 1


@race(cancel_reaches_the_group=(OptimisticCalls, "make", "asyncio.shield(entry.group)", "entry.group"))
async def a_cancelled_member_leaves_its_group_running(stage):
    """H37."""
    first, second = await stage.start_owned(), await stage.start_owned()
    tasks = [asyncio.create_task(each.set_meta(1)) for each in (first, second)]
    for _ in range(2):  # one pass of the loop lists the calls, and the next one starts their group
        await asyncio.sleep(0)

    tasks[0].cancel()

    assert (await asyncio.gather(*tasks, return_exceptions=True))[1] == 1


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def stage(postgres):
    """Yield one stage for all races, which use executions of their own."""
    async with migrated_database(postgres) as database:
        # A call waits until its race lets go of the lock, however slow the machine is.
        await postgres.execute(f'ALTER ROLE {APPLICATION} IN DATABASE "{database.name}" SET lock_timeout = 0')
        async with on_postgres("postgres", database) as subject:
            connection = await asyncpg.connect(database.owner)
            yield Stage(subject, connection)
            await connection.close()


@asynccontextmanager
async def mutate(stage, edit):
    """Change the Python or the SQL during the block."""
    if len(edit) > 2:
        with rewrite(*edit):
            yield
        return
    assert FUNCTIONS.count(edit[0]) == 1
    await stage.connection.execute(FUNCTIONS.replace(*edit))
    try:
        yield
    finally:
        await stage.connection.execute(FUNCTIONS)


@pytest.mark.parametrize("play", RACES)
async def test_the_race_ends_well(stage, play):
    """The outcome is that of the same calls, one after another."""
    await play(stage)


@pytest.mark.exhaustive(every=5, for_release=True)
@pytest.mark.parametrize(("play", "edit"), MUTANTS)
async def test_the_race_goes_wrong_without_its_check(stage, play, edit, monkeypatch):
    """Negative control for the races."""
    monkeypatch.setattr(stage, "patience_s", 1.5)  # one mutant waits for ever
    async with mutate(stage, edit):
        with pytest.raises((AssertionError, pytest.fail.Exception)):
            await play(stage)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("pooler", ["session", "transaction"])
async def test_two_stores_keep_a_budget_and_a_rate_exact(postgres, pooler):
    """I69, I73: 16 owners each spend until the budget is used up. With `transaction`, they are behind PgBouncer."""

    async def spend(owner):
        turns = []
        while await owner.reserve("1", len(turns)):
            await owner.append("note", settlements=owner.list_settlements("0.5", len(turns)))
            turns.append((await owner.request_permit(rate="api", extra_us=1)).at)
        return turns

    with running_pgbouncer(postgres, APPLICATION, size=2) if pooler == "transaction" else nullcontext() as url:
        async with migrated_database(postgres) as database:
            reached = replace(database, application=f"{url}/{database.name}") if url else database
            async with on_postgres("postgres", reached, pooler=pooler) as subject:
                harness, budget = Harness(subject, "exact"), mint_budget("40")
                stores = [subject.store, await subject.reopen()] * 8
                owners = [through(store, await harness.start_owned()) for store in stores]
                await asyncio.gather(*(owner.declare(budget) for owner in owners))

                turns = [at for own in await asyncio.gather(*map(spend, owners)) for at in own]

                (state,) = (await harness.store.ask(c.ListBudgets(namespace=harness.namespace))).items
    assert (len(turns), len(set(turns)), state.spent, state.reserved) == (79, 79, "39.5", "0")
