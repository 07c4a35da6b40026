"""Retention's calls: lists of ended executions, the deletion of sets, postponing and purging."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import Deleted, ExecutionPinned, NotFound, TooLarge
from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.store_limits import TOGETHER_MAX
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint
from loom_conformance.large_values import store_value

SUITE = Suite("expiring")

NEVER = Instant(2**60)


async def read_logs(*executions: Execution) -> tuple[c.SeenLog, ...]:
    """Return the executions as retention sees them now."""
    heads = [await execution.head() for execution in executions]
    return tuple(c.SeenLog(execution_id=h.execution_id, incarnation=h.incarnation, last_seq=h.last_seq) for h in heads)


def select_completed(harness: Harness) -> dict[str, Any]:
    """Return the members of a call about all completed executions."""
    return {"namespace": harness.namespace, "workflow": WORKFLOW, "status": Status.COMPLETED, "ended_before": NEVER}


async def _delete(harness: Harness, logs: tuple[c.SeenLog, ...]) -> c.Deletions:
    return await harness.store.ask(c.DeleteEnded(namespace=harness.namespace, items=logs, reason="a rule"))


async def _postpone(harness: Harness, *executions: Execution) -> int:
    return (await harness.store.ask(c.Postpone(namespace=harness.namespace, items=await read_logs(*executions)))).count


async def _list(harness: Harness, **members: Any) -> dict[str, str | None]:
    """Return the ids of ended executions with the reasons why they are pinned. Reads them in pages of two."""
    call = c.ListEnded(**select_completed(harness) | members, limit=2)
    found: dict[str, str | None] = {}
    while True:
        page = await harness.store.ask(call)
        found |= {str(item.head.execution_id): item.pinned for item in page.items}
        if page.after is None:
            return found
        call = replace(call, after=page.after, ended_since=page.items[-1].head.ended_at or NEVER)


async def _start_pinned(harness: Harness, ttl_ms: int | None = None) -> Execution:
    execution = await harness.start_ended()
    await harness.store.ask(c.SetPin(**execution.seen, owner="legal", reason="case 7", ttl_ms=ttl_ms))
    return execution


async def _end_child(parent: Execution) -> Execution:
    kid = await parent.start_child("kid", workflow=WORKFLOW)
    await kid.end()
    return kid


@SUITE.case
async def ended_executions_are_listed_by_workflow_status_and_time(harness: Harness) -> None:
    """Lists and counts have neither live executions nor tombstones, and pages miss none that ended at the same time."""
    harness.namespace = Namespace(mint("ended"))
    early = [await harness.start_ended() for _ in range(5)]
    failed = await harness.start_ended("EXECUTION_FAILED")
    await harness.start_ended(workflow="zz")
    await harness.start(workflow="live")
    await harness.start_deleted()
    await harness.pass_time(5)
    late = await (await harness.start_ended()).head()

    check_equal(list(await _list(harness, ended_before=late.ended_at)), [each.ref.execution_id for each in early])
    count = c.CountEnded(**select_completed(harness) | {"ended_before": late.ended_at})
    check_equal(await harness.store.ask(count), c.EndedCount(count=5))
    (first,) = (await harness.store.ask(c.ListEndedWorkflows(namespace=harness.namespace, limit=1))).items
    oldest = {"completed": (await early[0].head()).ended_at, "failed": (await failed.head()).ended_at}
    check_equal((first.workflow, first.oldest_at), (WORKFLOW, oldest))
    rest = await harness.store.ask(c.ListEndedWorkflows(namespace=harness.namespace, after=WORKFLOW))
    check_equal([each.workflow for each in rest.items], ["zz"])


@SUITE.case
async def a_set_leaves_what_single_deletions_leave(harness: Harness) -> None:
    """I46: the tombstones differ only in their reason, and a new execution with the id finds no rows of the old one."""
    execution = await harness.start_owned(subject="customer-17")
    await execution.send("mail")
    await execution.set_meta(1)
    await execution.put_transcript("turns/1")
    kid = await _end_child(execution)
    await execution.end()
    await harness.store.ask(c.SetNote(**execution.seen, note="seen"))
    await harness.store.ask(c.MarkArchived(**execution.seen, seq=(await execution.head()).last_seq))
    before = await execution.head()

    check_equal(await _delete(harness, await read_logs(kid, execution, execution)), c.Deletions())

    after = await execution.head()
    emptied: dict[str, Any] = dict.fromkeys(("last_position", "archived_seq", "note", "subject", "result_digest"))
    expected = replace(before, status=Status.DELETED, status_at=after.status_at, log_bytes=0, **emptied)
    check_equal(after, replace(expected, deletion="a rule"))
    check_equal((await execution.log(), await kid.log()), ((), ()))
    new = await execution.recreate()
    check_equal((await new.inbox(), await new.edges(), await new.transcripts()), ([], {}, []))
    check_equal(((await new.meta()).version, (await new.head()).deletion), (0, None))


@SUITE.case
async def a_set_keeps_each_execution_that_is_pinned(harness: Harness) -> None:
    """I45: a pin, a parent that has not consumed the outcome, and a running child each keep one. The rest goes."""
    harness.namespace = Namespace(mint("ended"))
    pinned, free = await _start_pinned(harness), await harness.start_ended()
    awaited = await _end_child(await harness.start_owned())
    parent = await harness.start_owned()
    await parent.start_child("running", on_parent_close="cancel")
    await parent.end()
    listed = await _list(harness)

    async with harness.check_unchanged(pinned, awaited, parent):
        deletions = await _delete(harness, await read_logs(pinned, free, awaited, parent))

    kept = [
        c.KeptLog(incarnation=e.ref.incarnation, why=listed[e.ref.execution_id] or "")
        for e in (pinned, awaited, parent)
    ]
    check_equal(deletions, c.Deletions(kept=tuple(kept)))
    check_equal((listed[pinned.ref.execution_id], listed[free.ref.execution_id]), ("legal: case 7", None))
    await check_refused(Deleted, free.note())


@SUITE.case
async def a_set_keeps_a_log_that_has_grown_or_is_open(harness: Harness) -> None:
    """I45: an archive of the log that the caller saw would lack an event."""
    grown, live = await harness.start_ended(), await harness.start_owned()
    logs = await read_logs(grown, live)
    await grown.note()

    async with harness.check_unchanged(grown, live):
        check_equal(len((await _delete(harness, logs)).kept), 2)


@SUITE.case
async def a_set_spares_a_later_execution_with_the_same_id(harness: Harness) -> None:
    """I48: the incarnation counts. Executions that are deleted or unknown are reported as gone."""
    first = await harness.start_ended()
    logs = await read_logs(first)
    await _delete(harness, logs)
    check_equal(await _delete(harness, logs), c.Deletions(gone=(first.ref.incarnation,)))
    second = await first.recreate()
    await second.end()
    logs = (replace(logs[0], last_seq=(await second.head()).last_seq), replace(logs[0], execution_id=harness.mint_id()))

    async with harness.check_unchanged(second):
        check_equal(await _delete(harness, logs), c.Deletions(gone=(first.ref.incarnation,) * 2))
    await check_refused(TooLarge, _delete(harness, logs[:1] * (TOGETHER_MAX + 1)))


@SUITE.case
async def a_set_empties_the_edges_that_nobody_consumed(harness: Harness) -> None:
    """I46: the outcome of a deleted child doesn't stay with a parent that ended without it."""
    parent = await harness.start_owned()
    kid = await _end_child(parent)
    await parent.end()

    await _delete(harness, await read_logs(kid))

    edge = (await parent.edges())["kid"]
    check_equal((edge.status, edge.outcome), ("removed", None))


@SUITE.case
async def a_pin_keeps_the_descendants_except_from_an_erasure(harness: Harness) -> None:
    """I45: an expired pin keeps none."""
    root = await harness.start_owned()
    child = await root.start_child("child")
    await child.claim()
    kept, erased = await _end_child(child), await child.start_child("erased")
    for execution in (erased, child, root):
        await execution.end()
    await harness.store.ask(c.SetPin(**root.seen, owner="legal", reason="case 7", ttl_ms=60_000))

    async with harness.check_unchanged(child, kept):
        await check_refused(ExecutionPinned, kept.delete())
        deletions = await _delete(harness, await read_logs(child, kept))
    logs = await read_logs(erased)
    await harness.store.ask(c.EraseExecutions(namespace=harness.namespace, items=logs, requested_at=NEVER))

    check_equal(
        {each.why for each in deletions.kept}, {f"legal has pinned its ancestor {root.ref.execution_id}: case 7"}
    )
    check_equal((await erased.head()).status, "deleted")
    await harness.store.ask(c.SetPin(**root.seen, owner="legal", reason="case 7", ttl_ms=1))
    await harness.pass_time(2)
    check_equal((await _delete(harness, await read_logs(child, kept))).kept, ())


@SUITE.case
async def a_pin_that_meets_a_set_is_kept_or_refused(harness: Harness) -> None:
    """I45: no pin is acknowledged for an execution that the set deletes."""
    for order in (1, -1):
        execution = await harness.start_ended()
        pin = harness.store.ask(c.SetPin(**execution.seen, owner="legal", reason="case 7"))
        results = await run_concurrently([pin, _delete(harness, await read_logs(execution))][::order])

        if isinstance(results[::order][0], Deleted):
            check_equal(await execution.log(), ())
        else:
            await check_refused(ExecutionPinned, execution.delete())


@SUITE.case
async def a_postponed_execution_is_listed_again_when_its_pin_changes(harness: Harness) -> None:
    """Sweeps don't read a pinned execution again and again, but still delete it soon after its pin is gone."""
    harness.namespace = Namespace(mint("ended"))
    pinned, free = await _start_pinned(harness), await harness.start_ended()

    check_equal(await _postpone(harness, pinned, free), 1)

    check_equal(list(await _list(harness)), [free.ref.execution_id])
    check_equal(len(await _list(harness, postponed=True)), 2)
    count = await harness.store.ask(c.CountEnded(**select_completed(harness)))
    check_equal(count, c.EndedCount(count=2, postponed_since=(await pinned.head()).ended_at))
    await harness.store.ask(c.RemovePin(**pinned.seen, owner="legal"))
    check_equal(list((await _list(harness)).values()), [None, None])


@SUITE.case
async def a_postponement_ends_with_the_pin_or_after_a_day(harness: Harness) -> None:
    """No execution is forgotten, whatever has pinned it."""
    harness.namespace = Namespace(mint("ended"))
    lasting, short = await _start_pinned(harness), await _start_pinned(harness, ttl_ms=3_600_000)
    awaited = await _end_child(await harness.start_owned())
    await harness.turn_clock(60_000)
    await _postpone(harness, lasting, short, awaited)
    check_equal(await _list(harness), {})

    await harness.turn_clock(3_600_000)
    check_equal(list(await _list(harness)), [short.ref.execution_id, awaited.ref.execution_id])
    await harness.pass_days(1)
    check(lasting.ref.execution_id in await _list(harness), "the execution is listed again after a day")


@SUITE.case
async def a_purge_removes_old_tombstones_and_unused_values(harness: Harness) -> None:
    """I46, I63: a value stays while one execution uses it, and a day longer."""
    (own, own_digest), (shared, shared_digest) = (
        await store_value(harness, b"own"),
        await store_value(harness, b"shared"),
    )
    going = [await harness.start_ended(input=value) for value in (own, own, shared)]
    await harness.start_ended(input=shared)
    await _delete(harness, await read_logs(*going))

    await _purge_after(harness, (await harness.limits()).tombstone_days - 1)
    check_equal((await going[0].head()).status, "deleted")
    await check_refused(NotFound, harness.store.ask(c.ReadValue(namespace=harness.namespace, digest=own_digest)))
    await harness.store.ask(c.ReadValue(namespace=harness.namespace, digest=shared_digest))
    await _purge_after(harness, 2)
    await check_refused(NotFound, going[0].head())


async def _purge_after(harness: Harness, days: int) -> None:
    await harness.pass_days(days)
    while (await harness.store.ask(c.Purge())).more:
        pass
