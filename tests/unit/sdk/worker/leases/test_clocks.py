"""Leases on a worker whose loop has another clock than Python's, as uvloop has on a Mac that has slept."""

import asyncio
from random import Random

import pytest

from loom.ids import Credential, ExecutionId, GrantSecret, Incarnation, Instant, Namespace, Token
from loom.kernel import calls as c
from loom.worker.leases.lease import Lease, Nobody
from loom.worker.leases.renewals import LeaseRenewer, ThreadedLeaseRenewer
from loom.worker.leases.watchdog import Watchdog
from tests.fixtures.mutants.rewriting import rewrite

NIGHT_S = 30_000
TTL_S = 60
OWN = Credential(
    namespace=Namespace("default"),
    execution_id=ExecutionId("a"),
    incarnation=Incarnation(1),
    token=Token(1),
    grant_secret=GrantSecret("n" * 22),
)


class SleepingLoop(asyncio.SelectorEventLoop):
    """A loop whose clock also counts the time for which the machine has slept."""

    slept_s = 0

    def time(self):
        return super().time() + self.slept_s


class Store:
    """A store that renews every lease, and never has news."""

    async def ask(self, call):
        if not isinstance(call, c.Renew):
            await asyncio.Event().wait()
        return c.Renewed(lease_until=Instant(0), ttl_ms=call.ttl_ms, pending=c.PendingWork())


class Listener(Nobody):
    """A listener that waits for the first renewal."""

    def __init__(self):
        self.is_renewed = asyncio.Event()

    def on_pending_work(self, pending):
        self.is_renewed.set()


def measure_renewal(before_s=0, idle_s=0, running_s=0, patience_s=30):
    """Return for how long the worker trusts a renewed lease. The machine sleeps at these three points of its life."""

    async def renew():
        loop, listener = asyncio.get_running_loop(), Listener()
        loop.slept_s += before_s
        renewer = ThreadedLeaseRenewer(Store(), Random(1), TTL_S * 1000, Watchdog(TTL_S * 1000, None))
        await renewer.start()
        try:
            loop.slept_s += idle_s
            lease = Lease(OWN, loop.time(), listener)  # it is due at once
            renewer.start_renewing(lease)
            await asyncio.wait_for(listener.is_renewed.wait(), patience_s)
            if running_s:
                loop.slept_s += running_s
                await renewer.renew(lease)
            return lease.valid_until - loop.time()
        finally:
            await renewer.stop()

    with asyncio.Runner(loop_factory=SleepingLoop) as runner:
        return runner.run(renew())


@pytest.mark.parametrize("sleep", ["before_s", "idle_s", "running_s"])
def test_a_lease_is_renewed_on_the_clock_of_the_workers_loop(sleep):
    """Otherwise no renewal would ever be due, and a long job would run twice."""
    assert 0 < measure_renewal(**{sleep: NIGHT_S}) <= TTL_S


def test_a_renewer_that_reads_its_own_clock_is_detected():
    """Negative control: the renewal is only due after another night."""
    with rewrite(LeaseRenewer, "_now", " + self._ahead_s", ""), pytest.raises(TimeoutError):
        measure_renewal(before_s=NIGHT_S, patience_s=0.1)


def test_a_renewer_that_misses_a_later_sleep_is_detected():
    """Negative control: the worker takes the renewed lease for expired."""
    with rewrite(ThreadedLeaseRenewer, "renew", "self._compare_clocks()", "pass"):
        assert measure_renewal(running_s=NIGHT_S) < 0
