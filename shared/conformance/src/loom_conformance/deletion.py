"""Deletion: tombstones, new incarnations, calls that remember the old one, pins, archive marks. Also lists."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import (
    AlreadyExists,
    Deleted,
    ExecutionPinned,
    ForeignCredential,
    Gone,
    IllegalTransition,
    Invalid,
    LoomError,
    NotFound,
    Stale,
)
from loom.ids import Instant, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.stores.timer_store import WAKE, ClaimDue, ReadTimers, RetirePassed, Schedule, TimerKey
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import SHORT_LEASE_MS, WORKFLOW, Execution, Harness, mint
from loom_conformance.waits import child, message, timer

SUITE = Suite("deletion")


@SUITE.case
async def only_ended_executions_can_be_deleted(harness: Harness) -> None:
    """Only an ended execution can be deleted."""
    for execution in (
        await harness.start(),
        await harness.start_owned(),
        await harness.start_parked(),
        await harness.start_runnable(),
    ):
        async with harness.check_unchanged(execution):
            await check_refused(IllegalTransition, execution.delete())


@SUITE.case
async def a_deletion_of_another_incarnation_is_refused(harness: Harness) -> None:
    """Law 4: deleting another incarnation gets `gone`, an unknown id `not-found`. `*` deletes whichever is there."""
    execution = await harness.start_ended()

    async with harness.check_unchanged(execution):
        await check_refused(Gone, execution.delete(incarnation=harness.unknown_execution().ref.incarnation))
    await check_refused(NotFound, harness.unknown_execution().delete())
    await execution.delete(incarnation="*")


@SUITE.case
async def a_deletion_removes_the_log_and_keeps_a_tombstone(harness: Harness) -> None:
    """I46: a deletion removes events, messages, pins and edges. A tombstone keeps the token and the final status."""
    execution = await harness.start_owned()
    await execution.send("mail")
    kid = await execution.start_child("kid")
    await kid.end()
    await execution.end("EXECUTION_FAILED")
    token = (await execution.head()).token

    erased = await execution.delete()

    check_equal((erased.token, erased.final_status), (token, "failed"))
    check_equal(await execution.log(), ())
    refusal = await check_refused(Deleted, execution.send("mail"))
    check_equal(refusal.extensions.get("final_status"), "failed")


@SUITE.case
async def a_deleted_execution_refuses_every_write(harness: Harness) -> None:
    """I46: every write to a deleted execution is refused with `deleted`."""
    execution = await harness.start_deleted()
    parked = execution.resume_call(park_seq=Sequence(2))
    calls = [
        execution.append("A", credential=None, incarnation="*"),
        execution.note(),
        execution.send(),
        execution.cancel(),
        execution.terminate(),
        execution.fail(),
        harness.store.ask(parked),
        harness.store.ask(c.SetPin(**execution.seen, owner="me", reason="x")),
        harness.store.ask(c.MarkArchived(**execution.seen, seq=Sequence(1))),
    ]

    async with harness.check_unchanged(execution):
        for call in calls:
            await check_refused(Deleted, call)
    check_equal(await execution.log(), ())


@SUITE.case
async def a_tombstone_is_removed_after_its_days(harness: Harness) -> None:
    """I46: a tombstone is removed after `tombstone_days`. Until then it says how the execution ended."""
    execution = await harness.start_deleted()
    days = (await harness.limits()).tombstone_days

    await harness.pass_days(days - 1)
    await harness.send_heartbeat(mint("node"))
    check_equal((await execution.head()).status, "deleted")
    await harness.pass_days(2)
    await harness.send_heartbeat(mint("node"))

    await check_refused(NotFound, execution.head())


@SUITE.case
async def an_audit_event_during_a_deletion_leaves_nothing(harness: Harness) -> None:
    """I46: an audit event that meets a deletion is deleted with the log or refused."""
    for order in (0, 1):
        execution = await harness.start_ended()
        calls = [execution.delete(), execution.note()]
        await run_concurrently(calls[::-1] if order else calls)

        check_equal(await execution.log(), ())
        await check_refused(Deleted, execution.note())


@SUITE.case
async def a_deleted_id_is_started_again_only_with_recreate(harness: Harness) -> None:
    """I5: a deleted id can only be started again with `recreate`."""
    execution = await harness.start_deleted()
    address = {"execution_id": execution.ref.execution_id}

    async with harness.check_unchanged(execution):
        refusal = await check_refused(Deleted, harness.start(**address))
        await check_refused(Deleted, harness.start(**address, if_exists="return"))
    successor = await harness.start(**address, recreate=True)

    check_equal(refusal.extensions.get("final_status"), "completed")
    check_equal(await successor.kinds(), ["EXECUTION_STARTED"])


@SUITE.case
async def a_re_created_id_has_a_new_incarnation_and_a_greater_token(harness: Harness) -> None:
    """I19, I48: a re-created id has a new incarnation, and its token keeps growing."""
    execution = await harness.start_owned()
    await execution.end()
    erased = await execution.delete()

    successor = await execution.recreate()

    head = await successor.head()
    check(successor.ref.incarnation != execution.ref.incarnation, "another incarnation")
    check_equal((head.token, head.status, head.last_seq, head.link), (erased.token, "pending", 1, 1))
    check_equal(
        (head.claims_without_progress, head.cancel_seq, head.last_position, head.ended_at), (0, None, None, None)
    )
    await successor.claim()
    check(
        successor.held_credential.token > execution.held_credential.token,
        "the first token is greater than all earlier ones",
    )


@SUITE.case
async def a_start_retried_after_a_deletion_is_refused(harness: Harness) -> None:
    """I5: a start retried after a deletion is refused, even with `recreate`. Another key starts a new run."""
    for id in (harness.mint_id(), (await harness.start_deleted()).ref.execution_id):
        call = harness.start_call(execution_id=id, recreate=True)
        execution = harness.wrap_started(await harness.store.ask(call))
        await execution.claim()
        await execution.end()
        await execution.delete()

        async with harness.check_unchanged(execution):
            await check_refused(Deleted, harness.store.ask(call))
        await harness.store.ask(replace(call, batch_id=mint()))


@SUITE.case
async def recreate_does_not_replace_a_living_execution(harness: Harness) -> None:
    """I5: `recreate` doesn't replace an execution that wasn't deleted."""
    living, ended = await harness.start_owned(), await harness.start_ended()

    async with harness.check_unchanged(living, ended):
        for execution in (living, ended):
            await check_refused(AlreadyExists, harness.start(execution_id=execution.ref.execution_id, recreate=True))


@SUITE.case
async def of_eight_concurrent_re_creations_one_succeeds(harness: Harness) -> None:
    """I5: of eight concurrent re-creations one succeeds."""
    execution = await harness.start_deleted()

    answers = await run_concurrently(execution.recreate() for _ in range(8))

    check_equal(sum(not isinstance(answer, LoomError) for answer in answers), 1)


# --- calls that remember the old incarnation --------------------------------------------------------------------------


async def _recreate_parked(harness: Harness) -> tuple[Execution, Execution]:
    """Return a deleted execution that was parked, and its next incarnation, parked at the same sequence."""
    old = await harness.start_parked(timer(0), message("mail"))
    await old.terminate()
    await old.delete()
    new = await old.recreate()
    await new.claim()
    await new.park(timer(0), message("mail"))
    check_equal(new.park_seq, old.park_seq, "the park sequence, the same in both")
    return old, new


def _add_late_call(name: str, title: str, error: type[LoomError], act: str, **facts: object) -> None:
    async def run(harness: Harness) -> None:
        old, new = await _recreate_parked(harness)
        async with harness.check_unchanged(new):
            await check_refused(error, getattr(old, act)(**facts))

    SUITE.add(name, title, run)


_add_late_call(
    "a-late-resume-does-not-affect-the-new-incarnation",
    "H6, I31: a late resume of the old incarnation gets `gone`.",
    Gone,
    "resume",
)
_add_late_call(
    "a-late-resume-with-null-is-gone", "I31: a late resume with `null` gets `gone`.", Gone, "resume", wait=None
)
_add_late_call("a-late-acquire-is-gone", "H6, I48: a late acquire of the old incarnation gets `gone`.", Gone, "acquire")
_add_late_call("a-late-claim-is-gone", "I24, I48: a late claim of the old incarnation gets `gone`.", Gone, "claim")
_add_late_call("a-late-terminate-is-gone", "H36: an operator's late terminate gets `gone`.", Gone, "terminate")
_add_late_call("a-late-fail-is-gone", "H36: an operator's late fail gets `gone`.", Gone, "fail")
_add_late_call("a-late-deletion-is-gone", "I45: a late deletion by retention gets `gone`.", Gone, "delete")
_add_late_call("a-late-message-is-gone", "H36: a message to the old chain gets `gone`.", Gone, "send")
_add_late_call("a-late-cancel-request-is-gone", "H36: a cancel request for the old chain gets `gone`.", Gone, "cancel")
_add_late_call("a-late-audit-event-is-gone", "I28: an audit event for the old incarnation gets `gone`.", Gone, "note")
_add_late_call(
    "a-release-with-an-old-credential-is-stale", "I48: a release with an old credential is stale.", Stale, "release"
)
_add_late_call(
    "a-renewal-with-an-old-credential-is-stale", "I48: a renewal with an old credential is stale.", Stale, "renew"
)
_add_late_call("a-park-with-an-old-credential-is-stale", "I48: a park with an old credential is stale.", Stale, "park")
_add_late_call(
    "a-child-start-with-an-old-credential-is-stale",
    "I30, I48: an old credential can't start a child.",
    Stale,
    "start_child",
    key="kid",
)


@SUITE.case
async def an_append_with_an_old_credential_is_stale(harness: Harness) -> None:
    """I48: an append with a credential of an earlier incarnation is stale."""
    old, new = await _recreate_parked(harness)

    async with harness.check_unchanged(new):
        await check_refused(Stale, old.append("A"))
        await check_refused(Stale, old.append("A", expected_seq=(await new.head()).last_seq))


@SUITE.case
async def a_resume_with_an_old_credential_is_stale(harness: Harness) -> None:
    """I48: a resume with an acquirer's credential of an earlier incarnation is stale."""
    old = await harness.start_parked()
    credential = await old.acquire()
    await old.terminate()
    await old.delete()
    new = await old.recreate()
    await new.claim()
    await new.park()

    async with harness.check_unchanged(new):
        await check_refused(Stale, old.resume(credential=credential))
        await check_refused(Stale, new.resume(credential=credential))


@SUITE.case
async def late_pins_and_archive_marks_are_gone(harness: Harness) -> None:
    """I48: pins and archive marks for the old incarnation get `gone`. An old pin doesn't keep the new execution."""
    old = await harness.start_ended()
    await harness.store.ask(c.SetPin(**old.seen, owner="me", reason="x", ttl_ms=SHORT_LEASE_MS))
    await harness.pass_time(SHORT_LEASE_MS)
    await old.delete()
    new = await old.recreate()
    await new.end()

    async with harness.check_unchanged(new):
        await check_refused(Gone, harness.store.ask(c.SetPin(**old.seen, owner="me", reason="x")))
        await check_refused(Gone, harness.store.ask(c.RemovePin(**old.seen, owner="me")))
        await check_refused(Gone, harness.store.ask(c.MarkArchived(**old.seen, seq=Sequence(1))))
    check_equal((await harness.store.ask(c.ReadPins(**new.seen))).items, ())


@SUITE.case
async def a_child_of_the_old_parent_does_not_wake_the_new_one(harness: Harness) -> None:
    """I48: a child of the old incarnation doesn't wake the new parent, even under the same key."""
    old = await harness.start_owned()
    kid = await old.start_child("kid", on_parent_close="abandon")
    await old.end()
    await old.delete()
    new = await old.recreate()
    await new.claim()
    own = await new.start_child("kid")
    await new.park(child("kid"))

    async with harness.check_unchanged(new):
        await kid.end(value="old")
        await check_refused(IllegalTransition, new.resume("kid", "kid"))
    await own.end(value="new")
    await new.resume("kid", "kid")

    check('"outcome":"new"' in (await new.log())[-2].payload, "the outcome is that of the new child")


@SUITE.case
async def a_late_timer_does_not_wake_the_new_incarnation(harness: Harness) -> None:
    """H1, I33, I48: a timer row of the old incarnation gets `gone` when it fires. The new one's row stays."""
    timers = harness.timers
    old, new = await _recreate_parked(harness)
    now = await harness.now()
    for incarnation, due in ((old, now - 1), (new, now + SHORT_LEASE_MS)):
        key = TimerKey.of(incarnation.ref, incarnation.park_seq, "timer", WAKE)
        await timers.schedule(Schedule(key=key, wake_at=Instant(due)))
    rows = (await timers.read(ReadTimers(**old.at))).items
    check_equal(
        {row.key.incarnation for row in rows}, {old.ref.incarnation, new.ref.incarnation}, "the rows' incarnations"
    )

    claimed = await timers.claim_due(ClaimDue(kinds=(WAKE,), claim=mint(), limit=1_000, ttl_ms=1_000))
    mine = [row.key for row in claimed.items if row.key.execution_id == old.ref.execution_id]
    check_equal(mine, [TimerKey.of(old.ref, old.park_seq, "timer", WAKE)], "the due rows")
    async with harness.check_unchanged(new):
        await check_refused(Gone, old.resume(mine[0].wait_id, park_seq=mine[0].park_seq))
    await timers.retire_passed(RetirePassed(execution=new.ref, park_seq=new.park_seq))

    left = (await timers.read(ReadTimers(**new.at))).items
    check_equal([row.key.incarnation for row in left], [new.ref.incarnation])


@SUITE.case
async def reads_of_an_earlier_incarnation_are_gone(harness: Harness) -> None:
    """I48: reads that name the old incarnation get `gone`."""
    old, new = await _recreate_parked(harness)
    reads = (
        harness.store.ask(c.ReadEvents(**old.seen)),
        harness.store.ask(c.ReadPark(**old.seen)),
        harness.store.ask(c.ReadInbox(**old.seen)),
        harness.store.ask(c.ReadChildren(**old.seen)),
        harness.store.ask(c.ReadPins(**old.seen)),
    )

    for read in reads:
        await check_refused(Gone, read)
    check_equal(len(await new.log()), 2)


# --- pins, notes and archive marks ------------------------------------------------------------------------------------


@SUITE.case
async def a_pinned_execution_cannot_be_deleted(harness: Harness) -> None:
    """I45: an execution can't be deleted while an operator's pin is set. A removed or expired pin doesn't keep it."""
    execution = await harness.start_ended()
    await harness.store.ask(c.SetPin(**execution.seen, owner="audit", reason="case 12"))
    await harness.store.ask(c.SetPin(**execution.seen, owner="short", reason="look", ttl_ms=SHORT_LEASE_MS))

    refusal = await check_refused(ExecutionPinned, execution.delete())
    await harness.store.ask(c.RemovePin(**execution.seen, owner="audit"))
    await check_refused(ExecutionPinned, execution.delete())
    await harness.pass_time(SHORT_LEASE_MS)
    await execution.delete()

    check("case 12" in refusal.detail, "the refusal contains the reason of the pin")


@SUITE.case
async def a_pin_is_replaced_by_its_owner(harness: Harness) -> None:
    """Setting a pin again replaces it. Pins are listed by owner."""
    execution = await harness.start_owned()
    for reason in ("first", "second"):
        await harness.store.ask(c.SetPin(**execution.seen, owner="b", reason=reason))
    answer = await harness.store.ask(c.SetPin(**execution.seen, owner="a", reason="other"))

    check_equal([(pin.owner, pin.reason) for pin in answer.items], [("a", "other"), ("b", "second")])
    check_equal((await harness.store.ask(c.ReadPins(**execution.at))).items, answer.items)


@SUITE.case
async def a_note_moves_to_the_next_link(harness: Harness) -> None:
    """I46: a note on an execution doesn't affect its owner, moves to the next link, and is deleted with the log."""
    execution = await harness.start_owned()

    noted = await harness.store.ask(c.SetNote(**execution.seen, note="Ada looks into it"))
    await execution.append("A")
    following = await execution.continue_as_new()

    check_equal((noted.note, (await following.head()).note), ("Ada looks into it", "Ada looks into it"))
    await harness.store.ask(c.SetNote(**following.seen, note=None))
    check_equal((await following.head()).note, None)
    await harness.store.ask(c.SetNote(**following.seen, note="again"))
    await following.terminate()
    await following.delete()
    check_equal((await following.head()).note, None)


@SUITE.case
async def an_execution_is_deleted_only_if_fully_archived(harness: Harness) -> None:
    """I45, H22: with archiving on, an execution can only be deleted if its last event is archived."""
    execution = await harness.start_ended()
    last = (await execution.head()).last_seq
    await check_refused(ExecutionPinned, execution.delete(archived=True))
    await harness.store.ask(c.MarkArchived(**execution.seen, seq=last))
    await execution.note("OUTCOME_RECORDED")

    async with harness.check_unchanged(execution):
        await check_refused(ExecutionPinned, execution.delete(archived=True))
    await harness.store.ask(c.MarkArchived(**execution.seen, seq=Sequence(last + 1)))
    await execution.delete(archived=True)


@SUITE.case
async def an_archive_mark_is_within_the_log_and_never_decreases(harness: Harness) -> None:
    """I45: an archive mark needs an ended execution, doesn't exceed the last sequence and never falls."""
    execution, living = await harness.start_ended(), await harness.start_owned()
    last = (await execution.head()).last_seq

    await check_refused(IllegalTransition, harness.store.ask(c.MarkArchived(**living.seen, seq=Sequence(1))))
    await check_refused(Invalid, harness.store.ask(c.MarkArchived(**execution.seen, seq=Sequence(last + 1))))
    await harness.store.ask(c.MarkArchived(**execution.seen, seq=last))
    again = await harness.store.ask(c.MarkArchived(**execution.seen, seq=Sequence(1)))

    check_equal(again.archived_seq, last)


@SUITE.case
async def an_owner_can_end_and_delete_in_one_call(harness: Harness) -> None:
    """I45: an owner can end and delete its execution in one call. Its final status is `cancelled`."""
    execution = await harness.start_owned()

    erased = await execution.delete(credential=execution.held_credential)

    check_equal((erased.token, erased.final_status), (execution.held_credential.token, "cancelled"))
    check_equal(await execution.delete(credential=execution.held_credential), erased)
    check_equal(await execution.log(), ())


@SUITE.case
async def an_owner_cannot_delete_a_kept_execution(harness: Harness) -> None:
    """I45: an owner can't delete an execution that is pinned, has a child to close, is awaited or isn't archived."""
    pinned, busy, late = await harness.start_owned(), await harness.start_owned(), await harness.start_owned()
    await harness.store.ask(c.SetPin(**pinned.seen, owner="books", reason="audit"))
    await busy.start_child("kid")
    kid = await (await harness.start_owned()).start_child("kid")
    await kid.claim()

    async with harness.check_unchanged(pinned, busy, late, kid):
        for execution in (pinned, busy, kid):
            await check_refused(ExecutionPinned, execution.delete(credential=execution.held_credential))
        await check_refused(ExecutionPinned, late.delete(credential=late.held_credential, archived=True))
    await pinned.append("A")


@SUITE.case
async def a_deletion_checks_its_credential_first(harness: Harness) -> None:
    """A deletion with a credential is refused first if the credential is stale or belongs to another execution."""
    execution, other = await harness.start_owned(), await harness.start_owned()
    was = execution.held_credential
    await execution.end()

    async with harness.check_unchanged(execution):
        await check_refused(Stale, execution.delete(credential=was))
        await check_refused(ForeignCredential, execution.delete(credential=other.held_credential))


# --- lists ------------------------------------------------------------------------------------------------------------


@SUITE.case
async def executions_are_listed_by_cursor(harness: Harness) -> None:
    """Executions are listed newest first, each once, in pages. An id prefix narrows the list."""
    prefix = mint("list")
    ids = [(await harness.start(execution_id=f"{prefix}-{number}")).ref.execution_id for number in range(7)]
    found, cursor = [], None
    while True:
        call = c.ListExecutions(namespace=harness.namespace, id_prefix=prefix, limit=3, cursor=cursor)
        page = await harness.store.ask(call)
        found += [head.execution_id for head in page.items]
        cursor = page.cursor
        if cursor is None:
            break

    check_equal(found, ids[::-1])


@SUITE.case
async def executions_are_listed_by_status_and_workflow(harness: Harness) -> None:
    """The list of executions can be filtered by status, workflow and end time."""
    prefix = mint("list")
    pending = await harness.start(execution_id=f"{prefix}-pending")
    await harness.start_ended(execution_id=f"{prefix}-ended")
    await harness.start(execution_id=f"{prefix}-other", workflow="other")

    async def ids(**facts: object) -> list[str]:
        call = c.ListExecutions(namespace=harness.namespace, id_prefix=prefix, **facts)  # type: ignore[arg-type]
        return [head.execution_id.removeprefix(prefix) for head in (await harness.store.ask(call)).items]

    now = (await pending.log())[0].recorded_at
    check_equal(await ids(statuses=(Status.COMPLETED,)), ["-ended"])
    check_equal(await ids(statuses=(Status.PENDING, Status.COMPLETED), workflow=WORKFLOW), ["-ended", "-pending"])
    check_equal(await ids(workflow="other"), ["-other"])
    check_equal(await ids(ended_before=Instant(now - 1)), [])
    check_equal(await ids(ended_before=Instant(now + 60_000)), ["-ended"])


@SUITE.case
async def executions_are_counted_by_status(harness: Harness) -> None:
    """Executions are counted by status and namespace. A namespace exists once something was started in it."""
    namespace = Namespace(mint("counted"))
    for number in range(3):
        await harness.start(namespace=namespace, execution_id=f"e{number}")
    last = await harness.start(namespace=namespace)
    await last.terminate()

    counts = await harness.store.ask(c.CountExecutions(namespace=namespace))
    names = await harness.store.ask(c.ListNamespaces())

    check_equal({name: count for name, count in counts.counts.items() if count}, {"pending": 3, "cancelled": 1})
    check(namespace in names.items, "the namespace is listed")


@SUITE.case
async def counts_end_at_a_thousand(harness: Harness) -> None:
    """Up to 1,000 executions are counted in each status. `more` names the statuses that have more."""
    namespace = Namespace(mint("crowd"))
    for _ in range(10):
        parent = await harness.start_owned(namespace=namespace)
        await harness.store.ask(parent.children_call(*map(str, range(100))))

    all_counted = await harness.store.ask(c.CountExecutions(namespace=namespace))
    await parent.start_child("one more")
    one_more = await harness.store.ask(c.CountExecutions(namespace=namespace))

    check_equal(all_counted, c.Counts(counts={"pending": 1_000, "running": 10}))
    check_equal(one_more, c.Counts(counts={"pending": 1_000, "running": 10}, more=("pending",)))


@SUITE.case
async def ids_of_two_namespaces_are_two_executions(harness: Harness) -> None:
    """The same id in two namespaces names two executions."""
    here = await harness.start_owned()
    there = await harness.start(namespace=Namespace(mint("elsewhere")), execution_id=here.ref.execution_id)

    await there.send("mail")
    await check_refused(ForeignCredential, there.append("A", credential=here.held_credential))

    check_equal((await here.inbox(), len(await there.inbox())), ([], 1))
