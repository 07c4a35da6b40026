"""The delay of an execution when responses are lost, as they may be between two shards or on an overloaded machine."""

import asyncio
from contextlib import nullcontext
from random import Random

import pytest

import loom
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom.testing import run_virtually
from loom.testing.virtual_time import LoopClock
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.leases import outages
from tests.fixtures.mutants.rewriting import rewrite

OUTAGE_S = 11


class Lossy(MemoryEventStore):
    """Loses the responses to one kind of call at first, after they have taken effect."""

    def __init__(self, lost):
        super().__init__(LoopClock())
        self._lost = lost
        self._until = asyncio.get_running_loop().time() + OUTAGE_S

    async def ask(self, call):
        response = await super().ask(call)
        if type(call) is self._lost and asyncio.get_running_loop().time() < self._until:
            raise StoreUnavailable
        return response


@loom.step
async def toil():
    """Outlast the first lease, but only once."""
    await asyncio.sleep(OUTAGE_S if loom.this_step().fence & 0xFFFF_FFFF == 1 else 0)


@loom.workflow
async def job(ctx):
    """Run the step."""
    await toil()


def measure_s(lost):
    """Return how long the job takes. With None, its first claim is that of a poll whose caller has hung up."""

    async def scenario():
        store, clock = Lossy(lost), asyncio.get_running_loop()
        began_at, worker = clock.time(), loom.Worker(store, [job], rng=Random(1))
        execution = await loom.Client(store).start(job)
        if lost is None:
            assert (await store.ask(worker._make_claim_call("default", 1, 0))).items
        running = asyncio.create_task(worker.run())
        await execution.result()
        took_s = clock.time() - began_at
        worker.stop()
        await running
        return took_s

    # Only a renewal extends the first lease if the step has begun under an earlier owner.
    without_appends = rewrite(OwnedLog, "_write", "self.has_short_lease and", "False and")
    with without_appends if lost is c.Renew else nullcontext():
        return run_virtually(scenario)


@pytest.mark.parametrize(("lost", "least_s", "most_s"), [(None, 10, 13), (c.ClaimRunnable, 11, 20), (c.Renew, 10, 20)])
def test_no_lost_response_costs_a_whole_lease(lost, least_s, most_s):
    """A claim's first lease is short, and a worker releases a lease whose renewal is in doubt."""
    assert least_s <= measure_s(lost) <= most_s


def test_without_the_release_an_unheard_renewal_costs_a_minute():
    """The mutant's worker has dropped the execution, but the store has renewed its lease."""
    with rewrite(outages, "_claim", "suppress(LeaseHeld)", "suppress()"):
        assert measure_s(c.Renew) > 60
