"""The calls of an erasure: the list of a subject's executions, and the deletion of executions, schedules and values."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import Deleted, NotFound, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.store_limits import TOGETHER_MAX
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.expiring import NEVER, read_logs
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint
from loom_conformance.large_values import read_value, store_value
from loom_conformance.objects import store_pointer

SUITE = Suite("erasure")


async def _list(harness: Harness, **members: Any) -> dict[str, c.Erasable]:
    """Return the listed executions by id. Reads them in pages of two."""
    call = c.ListErasable(namespace=harness.namespace, requested_at=NEVER, limit=2, **members)
    found: dict[str, c.Erasable] = {}
    while True:
        page = await harness.store.ask(call)
        found |= {str(each.head.execution_id): each for each in page.items}
        if page.after is None:
            return found
        call = replace(call, after=page.after)


async def _erase(harness: Harness, *executions: Execution, **members: Any) -> int:
    """Return how many of the executions were kept."""
    call = c.EraseExecutions(namespace=harness.namespace, requested_at=NEVER, items=await read_logs(*executions))
    return len((await harness.store.ask(replace(call, **members))).kept)


async def _erase_value(harness: Harness, digest: str, **members: Any) -> str | None:
    """Return why the value was kept, or None."""
    kept = (await harness.store.ask(c.EraseValues(namespace=harness.namespace, digests=(digest,), **members))).kept
    return kept[0].why if kept else None


def _name(*executions: Execution) -> set[str]:
    return {each.ref.execution_id for each in executions}


def _start_for(harness: Harness, **members: Any) -> c.StartIfAbsent:
    return c.StartIfAbsent(workflow=WORKFLOW, queue=harness.queue, **members)


@SUITE.case
async def a_subject_is_listed_with_its_values_and_the_holders_of_its_data(harness: Harness) -> None:
    """I74: only executions of other subjects count as holders."""
    ada, (payload, digest) = mint("ada"), await store_value(harness, mint().encode())
    own, sibling = await harness.start_owned(subject=ada, input=payload), await harness.start(subject=ada)
    child, parent, receiver = await own.start_child("a"), await harness.start_owned(), await harness.start(subject="bo")
    await parent.attach("a", own)
    for each in (receiver, sibling):
        await each.send(sender=own.credential)

    found = await _list(harness, subject=ada)

    check_equal(set(found), _name(own, sibling, child))
    item = found[own.ref.execution_id]
    check_equal((item.digests, found[child.ref.execution_id].began_at), ((digest,), item.head.created_at))
    holders = {(each.execution_id, each.holds) for each in item.holders}
    check_equal(holders, {(parent.ref.execution_id, "result"), (receiver.ref.execution_id, "message")})


@SUITE.case
async def an_id_is_listed_with_its_runs_and_descendants(harness: Harness) -> None:
    """I74: also with their tombstones until they are cleared, but without its fork and a later user of the id."""
    for length in (0, 200):
        first = await harness.start_owned(execution_id=mint().ljust(length, "x"))
        child = await first.start_child("a")
        last = await first.continue_as_new()
        for each in (child, last):
            await each.end("EXECUTION_FAILED")
        await child.delete()
        await harness.store.ask(c.Rerun(**last.seen, new_id=(fork := harness.mint_id())))
        await harness.start(execution_id=last.ref.execution_id, if_exists="again")
        tree = {"execution_id": first.ref.execution_id, "root": first.ref.incarnation}

        found = await _list(harness, **tree)
        await _erase(harness, tombstones=(child.ref.incarnation,))

        check_equal(set(found), _name(first.ended_link, last.ended_link, child))
        check_equal({holder.execution_id for each in found.values() for holder in each.holders}, {fork})
        check_equal(set(await _list(harness, **tree)), _name(first.ended_link, last.ended_link))


@SUITE.case
async def children_are_spared_for_their_parents_and_for_cleanups(harness: Harness) -> None:
    """I74: an abandoned child is only to be cancelled after its parent's end, and never if a cleanup has started it."""
    parent = await harness.start_owned(subject=(ada := mint("ada")))
    early = await parent.start_child("early", on_parent_close="abandon")
    await harness.pass_time(2)
    await parent.cancel()
    refund = await parent.start_child("refund", on_parent_close="abandon")

    before = await _list(harness, subject=ada)
    await parent.end("EXECUTION_CANCELLED")
    await _erase(harness, parent)
    after = await _list(harness, subject=ada)

    check_equal({id for id, each in before.items() if each.is_spared}, _name(early, refund))
    check_equal({id for id, each in after.items() if each.is_spared}, _name(refund))


@SUITE.case
async def no_digest_stays_in_a_tombstone(harness: Harness) -> None:
    """I74: that of a subject loses it at any deletion, because no erasure would find it later."""
    ended, deleted, other = await harness.start_ended(), await harness.start_deleted(), await harness.start_ended()
    by_hand, expired = await harness.start_ended(subject="ada"), await harness.start_ended(subject="ada")
    await by_hand.delete()
    await harness.store.ask(c.DeleteEnded(namespace=harness.namespace, items=await read_logs(expired), reason="a rule"))

    async with harness.check_unchanged(other):
        for _ in range(2):
            check_equal(await _erase(harness, ended, tombstones=(deleted.ref.incarnation, other.ref.incarnation)), 0)

    for execution in (ended, deleted, by_hand, expired):
        head = await execution.head()
        check_equal((head.status, head.result_digest), (Status.DELETED, None))


@SUITE.case
async def open_pinned_awaited_and_renamed_executions_are_kept(harness: Harness) -> None:
    """I45, I74."""
    parent, pinned, renamed = await harness.start_owned(), await harness.start_ended(), await harness.start_ended()
    child = await parent.start_child("a")
    await child.end()
    await harness.store.ask(c.SetPin(**pinned.seen, owner="legal", reason="case 7"))
    logs = await read_logs(parent, pinned, child, renamed)
    await harness.start(execution_id=renamed.ref.execution_id, if_exists="again")

    async with harness.check_unchanged(parent, pinned, child, renamed):
        check_equal(await _erase(harness, items=logs), 4)


@SUITE.case
async def retries_start_nothing_after_an_erasure(harness: Harness) -> None:
    """I3, I74: nor does a message reach the execution that has the id next."""
    start = harness.start_call(recreate=True)
    execution = harness.wrap_started(await harness.store.ask(start))
    message: dict[str, Any] = {"message_id": "paid", "chain": "*", "start": _start_for(harness, recreate=True)}
    sent = await execution.send(**message)
    await execution.end()
    await _erase(harness, execution)

    await check_refused(Deleted, harness.store.ask(start))
    check_equal(await execution.send(**message), sent)
    check_equal((await execution.head()).status, Status.DELETED)
    following = await execution.recreate()
    await following.send(message_id="paid", chain="*")
    check_equal(await following.inbox(), [])


@SUITE.case
async def only_the_subjects_earlier_messages_for_a_next_run_are_erased(harness: Harness) -> None:
    """I71, I74."""
    for subject, requested_at, kept in (("ada", NEVER, 0), ("bo", NEVER, 1), ("ada", 1, 1)):
        run = await harness.start_owned(subject="ada")
        await run.send(chain="*", start=_start_for(harness, subject=subject, if_exists="again"))
        await run.terminate()

        check_equal(await _erase(harness, run, requested_at=requested_at), kept)


@SUITE.case
async def only_the_subjects_earlier_schedules_are_erased(harness: Harness) -> None:
    """I74."""
    ada, names, (payload, digest) = mint('"ädä%'), (mint(), mint()), await store_value(harness, mint().encode())
    for name, subject in zip(names, (ada, ada + "2"), strict=True):
        start, timing = _start_for(harness, subject=subject, input=payload), c.Timing(cron="0 0 29 2 *")
        await harness.store.ask(c.SetSchedule(namespace=harness.namespace, name=name, timing=timing, start=start))

    await _erase(harness, subject=ada, schedules=names, requested_at=1)
    listed = await harness.store.ask(c.ListErasable(namespace=harness.namespace, requested_at=NEVER, subject=ada))
    await _erase(harness, subject=ada, schedules=names)

    check_equal(listed.schedules, (c.ErasableSchedule(name=names[0], is_declared=False, digests=(digest,)),))
    left = [await harness.store.ask(c.DeleteSchedule(namespace=harness.namespace, name=name)) for name in names]
    check_equal([each.existed for each in left], [False, True])


@SUITE.case
async def a_value_goes_with_its_last_user(harness: Harness) -> None:
    """I63, I74."""
    payload, digest = await store_value(harness, mint().encode())
    users = [await harness.start_ended(input=payload) for _ in range(2)]

    for user, why in zip(users, ("used", None), strict=True):
        await _erase(harness, user)
        check_equal(await _erase_value(harness, digest), why)

    await check_refused(NotFound, read_value(harness, digest))


@SUITE.case
async def a_value_stays_for_a_writer_that_has_not_used_it_yet(harness: Harness) -> None:
    """I63, I74: for a day, also if it was in use when that writer stored it."""
    payload, digest = await store_value(harness, data := mint().encode())
    check_equal(await _erase_value(harness, digest), "stored-again")
    user = await harness.start_ended(input=payload)
    await store_value(harness, data)
    await _erase(harness, user)

    check_equal(await _erase_value(harness, digest), "stored-again")
    check_equal(await read_value(harness, digest), data)


@SUITE.case
async def a_pointer_goes_after_its_object(harness: Harness) -> None:
    """I63, I74."""
    payload, name = await store_pointer(harness)
    await _erase(harness, await harness.start_ended(input=payload))

    check_equal(await _erase_value(harness, name.digest), "object")
    await harness.store.ask(c.Purge(archived=(name,)))
    check_equal(await _erase_value(harness, name.digest), "archived-object")
    check(await _erase_value(harness, name.digest, with_pointers=True) is None, "the pointer was kept")
    await check_refused(NotFound, read_value(harness, name.digest))


@SUITE.case
async def an_erasure_has_limits(harness: Harness) -> None:
    """One call must not keep its locks for long."""
    await check_refused(TooLarge, _erase(harness, schedules=("a",) * (TOGETHER_MAX + 1)))
