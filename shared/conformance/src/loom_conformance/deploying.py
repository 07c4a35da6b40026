"""Changed code under open executions: the move to another version, and the record of a patch."""

from __future__ import annotations

from typing import Any

from loom.errors import Gone, IllegalTransition, Invalid, KeyReused, LeaseHeld, Stale, UnchangedMismatch
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Execution, Harness, event, mint, mint_grant_secret
from loom_conformance.waits import message

SUITE = Suite("deploys")

PATCHED = event("EXECUTION_PATCHED", {"name": "fraud-check"})


async def migrate_call(execution: Execution, **members: Any) -> c.Migrate:
    """Return the call that moves the execution to version 2, as it is now."""
    given = {"batch_id": mint(), "last_seq": (await execution.head()).last_seq, "code_version": "2"}
    return c.Migrate(**execution.seen | given | members)


@SUITE.case
async def a_move_changes_the_version_and_keeps_the_park(harness: Harness) -> None:
    """The log records it, a message still resumes the execution, and the next run has the new version."""
    execution = await harness.start_parked(message("mail"))
    before = await execution.head()

    moved = await harness.store.ask(await migrate_call(execution))

    head, last = await execution.head(), (await execution.log())[-1]
    check_equal((head.code_version, head.park_seq, head.token), ("2", before.park_seq, before.token))
    check_equal(
        (last.seq, last.kind, last.payload.parse()), (moved.seq, "EXECUTION_MIGRATED", {"from": "0", "to": "2"})
    )
    await execution.send("mail")
    await execution.claim()
    check_equal((await (await execution.continue_as_new()).head()).code_version, "2")


@SUITE.case
async def only_workers_of_the_new_version_claim_a_moved_execution(harness: Harness) -> None:
    """It waits in the queue at the time of the move."""
    execution = await harness.start(queue=(queue := mint("queue")))
    await harness.store.ask(await migrate_call(execution))

    check_equal(await _poll(execution, queue, "0"), 0)
    check_equal(await _poll(execution, queue, "2"), 1)


@SUITE.case
async def a_move_needs_the_log_that_was_replayed(harness: Harness) -> None:
    """I68: nobody has checked later events, or the next run, against the new code."""
    execution = await harness.start_parked(message("mail"))
    call = await migrate_call(execution)
    await execution.send("mail")

    async with harness.check_unchanged(execution):
        await check_refused(UnchangedMismatch, harness.store.ask(call))
    await execution.claim()
    await execution.continue_as_new()
    await check_refused(Gone, harness.store.ask(call))


@SUITE.case
async def an_execution_that_runs_or_has_ended_does_not_move(harness: Harness) -> None:
    """I68: its owner would go on with the old code, and so would one that has acquired its park."""
    owned, ended = await harness.start_owned(), await harness.start_ended()
    acquired = await harness.start_parked(message("mail"))
    await acquired.acquire()

    async with harness.check_unchanged(owned, ended, acquired):
        await check_refused(LeaseHeld, harness.store.ask(await migrate_call(acquired)))
        await check_refused(LeaseHeld, harness.store.ask(await migrate_call(owned)))
        await check_refused(IllegalTransition, harness.store.ask(await migrate_call(ended)))


@SUITE.case
async def a_move_shuts_out_an_owner_whose_lease_has_expired(harness: Harness) -> None:
    """I68: a dead worker doesn't delay the move, and a frozen one can't go on with the old code."""
    ttl_ms = (await harness.limits()).lease_min_ms
    execution = await harness.start_owned(ttl_ms)
    await harness.pass_time(ttl_ms + 1)

    await harness.store.ask(await migrate_call(execution))

    await check_refused(Stale, execution.renew())
    await check_refused(Stale, execution.append("STEP_STARTED"))


@SUITE.case
async def a_repeated_move_writes_nothing(harness: Harness) -> None:
    """I3: it gets the first response, even after a later move."""
    execution = await harness.start()
    call = await migrate_call(execution)
    first = await harness.store.ask(call)
    await harness.store.ask(await migrate_call(execution, code_version="3"))

    async with harness.check_unchanged(execution):
        check_equal(await harness.store.ask(call), first)
        await check_refused(KeyReused, harness.store.ask(await migrate_call(execution, batch_id=call.batch_id)))


@SUITE.case
async def a_patch_leaves_an_old_log_its_rules(harness: Harness) -> None:
    """I56: under newer rules, its replay might take another way."""
    with harness.earlier_rules(4):
        execution = await harness.start_owned()

    await execution.append("STEP_COMPLETED", PATCHED, event(PATCHED.kind, {"name": "loom.routed"}))

    check_equal((await execution.head()).replay_rules, 4)


@SUITE.case
async def a_patch_needs_a_name(harness: Harness) -> None:
    """No worker could replay the log otherwise."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        for payload in (None, ["name"], {"name": 1}):
            await check_refused(Invalid, execution.append(event(PATCHED.kind, payload)))


async def _poll(execution: Execution, queue: str, version: str, replay: int = REPLAY) -> int:
    """Return how many executions a worker of this version gets."""
    call = c.ClaimRunnable(
        namespace=execution.ref.namespace,
        queue=queue,
        workflows=(f"{WORKFLOW}@{version}",),
        owner="worker",
        grant_secret=mint_grant_secret(),
        ttl_ms=60_000,
        max=1,
        replay=replay,
    )
    return len((await execution.store.ask(call)).items)
