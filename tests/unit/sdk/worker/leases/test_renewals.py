"""Lease renewal on a thread of its own, so that leases survive a blocked worker loop."""

import asyncio
import threading
from random import Random
from typing import Any

import loom
from loom.errors import Busy, Invalid, Stale
from loom.ids import Credential, ExecutionId, GrantSecret, Incarnation, Instant, Namespace, Token
from loom.kernel import calls as c
from loom.testing import run_virtually
from loom.worker.leases.lease import Lease
from loom.worker.leases.renewals import LeaseRenewer
from loom.worker.runner import Worker
from tests.fixtures.doubles.twins import Twins


class Listener:
    """A listener that keeps what is reported to it."""

    def __init__(self) -> None:
        self.reports: list[Any] = []

    def on_pending_work(self, pending: c.PendingWork) -> None:
        self.reports.append(pending)

    def on_lease_lost(self, error: Exception) -> None:
        self.reports.append(error)


class Store:
    """A store that answers renewals, or raises the given errors, and notes the time of each.

    A batch skips the ids in `skipped`.
    """

    def __init__(self, *answers: Exception | None, skipped: str = "") -> None:
        self.answers = list(answers)
        self.skipped = skipped
        self.asked: list[tuple[float, str]] = []

    async def ask(self, call):
        credentials = call.credentials if isinstance(call, c.RenewBatch) else (call.credential,)
        ids = "".join(own.execution_id for own in credentials)
        self.asked.append((asyncio.get_running_loop().time(), ids))
        error = self.answers.pop(0) if self.answers else None
        if error is not None:
            raise error
        renewed = c.Renewed(lease_until=Instant(0), ttl_ms=call.ttl_ms, pending=c.PendingWork())
        if isinstance(call, c.Renew):
            return renewed
        return c.BatchRenewed(items=tuple(None if id in self.skipped else renewed for id in ids))

    def since(self, begun: float) -> list[tuple[float, str]]:
        """Return the renewals requested so far: seconds after `begun`, and the executions."""
        return [(round(at - begun, 2), ids) for at, ids in self.asked]


def make_credential(name: str) -> Credential:
    """Return the credential of one execution."""
    return Credential(
        namespace=Namespace("default"),
        execution_id=ExecutionId(name),
        incarnation=Incarnation(1),
        token=Token(1),
        grant_secret=GrantSecret("n" * 22),
    )


def keep(store: Store, seconds: float, valid_s: tuple[float, ...] = (1,)) -> tuple[list[Lease], list[Listener], float]:
    """Renew leases of 3 s, called a, b and so on, that are valid for `valid_s` at first."""

    async def scenario():
        begun = asyncio.get_running_loop().time()
        listeners = [Listener() for _ in valid_s]
        held = zip("abc", valid_s, listeners, strict=False)
        leases = [Lease(make_credential(name), begun + good, listener) for name, good, listener in held]
        renewals = LeaseRenewer(store, Random(1), 3_000)  # type: ignore[arg-type]
        await renewals.start()
        for lease in leases:
            renewals.start_renewing(lease)
        await asyncio.sleep(seconds)
        await renewals.stop()
        await asyncio.sleep(0)
        return leases, listeners, begun

    return run_virtually(scenario)


def test_a_lease_is_renewed_at_each_third_of_its_remaining_time():
    """Most executions end earlier and cost no renewal. The worker counts a lease from before its request."""
    store = Store()
    [lease], [listener], begun = keep(store, 2.5)

    assert store.since(begun) == [(0.33, "a"), (1.33, "a"), (2.33, "a")]
    assert lease.valid_until == store.asked[-1][0] + 3
    assert listener.reports == [c.PendingWork()] * 3


def test_leases_due_at_the_same_time_are_renewed_in_one_call():
    """One call serves all leases of a worker that are due at about the same time."""
    store = Store()
    _, listeners, begun = keep(store, 2, (1, 1.2, 3))

    assert store.since(begun) == [(0.33, "ab"), (1, "cab")] or store.since(begun) == [(0.33, "ab"), (1, "abc")]
    assert [len(listener.reports) for listener in listeners] == [2, 2, 1]


def test_a_lease_skipped_by_the_batch_is_renewed_alone():
    """A batch skips locked executions and reports no loss; the single call does."""
    store = Store(None, Stale(), skipped="a")
    _, listeners, begun = keep(store, 1, (1, 1))

    assert store.since(begun) == [(0.33, "ab"), (0.33, "a")]
    assert [type(listener.reports[0]) for listener in listeners] == [Stale, c.PendingWork]


def test_after_a_failed_batch_each_lease_is_renewed_alone():
    """One of them may be the cause, or the server may not know the batch call."""
    store = Store(Invalid())
    _, listeners, begun = keep(store, 1, (1, 1))

    assert store.since(begun) == [(0.33, "ab"), (0.33, "a"), (0.33, "b")]
    assert [listener.reports for listener in listeners] == [[c.PendingWork()]] * 2


def test_a_contended_renewal_is_retried_until_the_lease_expires():
    """After that a retry would come too late."""
    _, [listener], _ = keep(Store(Busy(), Busy()), 0.99)
    assert listener.reports == [c.PendingWork()]

    store = Store(*[Busy()] * 100)
    _, [listener], begun = keep(store, 5)
    assert [type(report) for report in listener.reports] == [Busy]
    assert store.asked[-1][0] >= begun + 1 > store.asked[-2][0]


def test_a_refused_renewal_reports_the_loss_once():
    """The worker then detaches the workflow at once."""
    store = Store(Stale())
    _, [listener], _ = keep(store, 5)

    assert [type(report) for report in listener.reports] == [Stale]
    assert len(store.asked) == 1


async def test_a_step_that_blocks_the_loop_does_not_lose_the_lease():
    """Leases are renewed on a thread of their own, with its own loop and client."""
    store = Twins()

    @loom.workflow
    async def block_worker(ctx: loom.Context) -> bool:
        return await ctx.step("block", block)

    async def block() -> bool:
        """Block the worker's loop until the lease was renewed."""
        return store.renewals.acquire(timeout=20)

    worker = Worker(store, [block_worker], ttl_ms=3_000, idle_ms=1)
    running = asyncio.create_task(worker.run())
    execution = await loom.Client(store).start(block_worker)

    assert await execution.result(timeout=30) is True
    worker.stop()
    await running
    assert threading.get_ident() not in store.renewed_on
