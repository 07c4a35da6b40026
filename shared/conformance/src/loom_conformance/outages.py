"""Outages: an append extends the first lease, and a living owner gets its expired lease back (I24, I25, I27)."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import LeaseHeld, Stale
from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import LEASE_MS, SHORT_LEASE_MS, Harness, mint_grant_secret
from loom_conformance.waits import message

SUITE = Suite("outages")


def _poll(harness: Harness) -> c.ClaimRunnable:
    return c.ClaimRunnable(
        namespace=harness.namespace,
        queue=harness.queue,
        workflows=("conformance@0",),
        max=10,
        grant_secret=mint_grant_secret(),
        owner="rival",
    )


@SUITE.case
async def an_append_renews_the_lease_of_a_running_owner(harness: Harness) -> None:
    """A claim has a short lease, because its poll may be dead. The step that follows needs the whole one."""
    execution = await harness.start_owned()
    claimed_until = (await execution.head()).lease_until or 0

    await execution.append("STEP_STARTED", ttl_ms=5 * LEASE_MS)

    until = (await execution.head()).lease_until or 0
    check(until >= claimed_until + 4 * LEASE_MS, "the append has renewed the lease")
    await execution.park(message("go"))
    await execution.append("STEP_COMPLETED", ttl_ms=9 * LEASE_MS)
    check_equal((await execution.head()).lease_until, until, "the lease of a parked execution")


@SUITE.case
async def an_append_renews_no_lease_that_has_ended(harness: Harness) -> None:
    """Neither an expired lease comes back, nor that of an execution which the append ends."""
    late, ending = await harness.start_owned(SHORT_LEASE_MS), await harness.start_owned()
    await harness.pass_time(SHORT_LEASE_MS + 1)

    await check_refused(Stale, late.append("STEP_STARTED", ttl_ms=LEASE_MS))
    await ending.append("EXECUTION_COMPLETED", ttl_ms=LEASE_MS)

    check_equal((await ending.head()).lease_until, None, "the lease of an ended execution")


@SUITE.case
async def a_claim_that_is_taken_back_does_not_count(harness: Harness) -> None:
    """The execution has not killed a worker that still lives. Earlier claims count as before."""
    execution = await harness.start_owned(SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS + 1)
    await execution.claim(SHORT_LEASE_MS)

    for is_freed in (False, True):
        await harness.pass_time(SHORT_LEASE_MS + 1)
        if is_freed:
            await harness.store.ask(_poll(harness))
        head = (await execution.claim(SHORT_LEASE_MS, takes_back=True)).head
        check_equal((head.claims_without_progress, head.quarantined_at), (2, None), "the claims and the quarantine")


@SUITE.case
async def nothing_is_taken_back_from_a_later_owner(harness: Harness) -> None:
    """The token must still be that of the lost lease."""
    execution = await harness.start_owned(SHORT_LEASE_MS)
    call = execution.claim_call(token=execution.held_credential.token, takes_back=True)
    await harness.pass_time(SHORT_LEASE_MS + 1)
    await execution.claim()

    await check_refused(LeaseHeld, harness.store.ask(call))
    await execution.release()
    await check_refused(Stale, harness.store.ask(call))


@SUITE.case
async def a_poll_can_leave_expired_leases_to_their_owners(harness: Harness) -> None:
    """It still gets the executions without an owner."""
    await harness.start_owned(SHORT_LEASE_MS)
    free = await harness.start()
    await harness.pass_time(SHORT_LEASE_MS + 1)

    claims = await harness.store.ask(replace(_poll(harness), spares_expired=True))

    check_equal([each.head.ref for each in claims.items], [free.ref], "the claimed executions")
