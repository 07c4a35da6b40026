"""Debts: the head counts them, no deadline drops them, and they are listed until somebody settles them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import ExecutionPinned, IllegalTransition, Invalid, NotYet, UnchangedMismatch
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.debts import CHANGES_MAX, GIVEN_UP_MS, DebtCounts
from loom.kernel.model.events import NewEvent
from loom.kernel.model.heads import Status
from loom.kernel.model.parks import CANCELLED_CHILDREN
from loom.kernel.model.raw_json import encode
from loom_conformance.auditing import check_findings, check_repaired, damage
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.expiring import NEVER, read_logs, select_completed
from loom_conformance.harness import Execution, Harness, mint
from loom_conformance.waits import group, message, operator

SUITE = Suite("debts")

CHANGED = "EXECUTION_DEBTS_CHANGED"


def _change(kind: str, step: str, was: str | None, state: str, **members: str) -> NewEvent:
    debt = {"step": step, "was": was, "state": state, **members}
    failure = {"failure": {"type": members["error"], "message": "no response"}} if "error" in members else {}
    return NewEvent(kind=kind, payload=encode({"debts": [debt], "command": step, "type": "step", **failure}))


def begin(name: str = "pay", index: int = 0) -> NewEvent:
    """Return the start of a step with an undo."""
    return _change("STEP_STARTED", f"0/{name}/{index}", None, "begun", name=name, undo="refund")


def pay(index: int = 0) -> tuple[NewEvent, ...]:
    """Return the events of a step with an undo that has its result."""
    return begin("pay", index), _change("STEP_COMPLETED", f"0/pay/{index}", "begun", "owed", key=f"key-{index}")


def doubt(name: str = "book", error: str = "TimeoutError", index: int = 0) -> tuple[NewEvent, ...]:
    """Return the events of a step with an undo whose outcome is unknown."""
    end = _change("STEP_FAILED", f"0/{name}/{index}", "begun", "doubt", key=f"{name}-{index}", error=error)
    return begin(name, index), end


def keep(name: str) -> tuple[NewEvent, ...]:
    """Return the events of a payment that is listed as kept."""
    return begin(name), _change("STEP_COMPLETED", f"0/{name}/0", "begun", "kept", key=name)


async def start_with(harness: Harness, *events: NewEvent, **members: Any) -> Execution:
    """Start an execution, and append these events as its owner."""
    execution = await harness.start_owned(**members)
    await execution.append(*events)
    return execution


async def start_owing(harness: Harness, *events: NewEvent, **members: Any) -> Execution:
    """Start an execution with these events, by default those of one payment, and terminate it."""
    execution = await start_with(harness, *(events or pay()), **members)
    await execution.terminate()
    return execution


async def _list(execution: Execution) -> list[tuple[str, str | None, str | None]]:
    listed = await execution.store.ask(c.ListDebts(**execution.at))
    return [(each.name, each.error, each.key) for each in listed.items]


async def _list_needs(harness: Harness) -> list[tuple[str, int]]:
    needs = await harness.store.ask(c.ListNamespaceNeeds(namespace=harness.namespace))
    return [(need.code, need.count) for need in needs.items if need.code != "no-worker"]


async def _dismiss(execution: Execution, **members: Any) -> c.DebtsDismissed:
    return await execution.store.ask(c.DismissDebts(**execution.seen | {"reason": "by hand"} | members))


async def _check_debts(execution: Execution, **counts: int) -> None:
    check_equal((await execution.head()).debts, DebtCounts(**counts) if counts else None, "the head's debts")


async def cut_off(execution: Execution, **members: Any) -> c.Ended:
    """Cancel the execution, and let its cancel deadline pass."""
    request = await execution.cancel(deadline_ms=1, reason="sold out")
    await execution.harness.pass_time(5)
    return await execution.terminate(cancel_seq=request.cancel_seq, **members)


@SUITE.case
async def the_head_counts_open_debts(harness: Harness) -> None:
    """I76: also those of events that travel with another call. A retry counts nothing."""
    execution = await harness.start_owned()
    call = execution.append_call(*pay(), begin("ship"))
    for _ in range(2):
        await harness.store.ask(call)
    await _check_debts(execution, begun=1, owed=1)

    await harness.store.ask(replace(execution.children_call("a"), events=doubt()))
    await execution.park(message("mail"), events=(_change("STEP_COMPLETED", "0/pay/0", "owed", "undone"),))

    await _check_debts(execution, begun=1, doubt=1)


@SUITE.case
async def only_a_success_makes_owed_steps_final(harness: Harness) -> None:
    """I76: doubts stay with the run that has them."""
    completed, failed = await start_with(harness, *pay()), await start_with(harness, *pay())
    continued = await start_with(harness, *pay(), *doubt())

    await completed.append("EXECUTION_COMPLETED")
    await failed.append("EXECUTION_FAILED")
    following = await continued.continue_as_new()

    await _check_debts(completed)
    await _check_debts(failed, owed=1)
    await _check_debts(continued.ended_link, doubt=1)
    await _check_debts(following)


@SUITE.case
async def no_append_hides_a_debt_that_it_does_not_settle(harness: Harness) -> None:
    """I76: a store may count the debts of an execution that goes well in a simpler way."""
    doubting, unended = await start_with(harness, *doubt()), await start_with(harness, *pay())
    failing, mistaken = await harness.start_owned(), await harness.start_owned()

    await doubting.append(*pay(), "EXECUTION_COMPLETED")
    await unended.append(begin("ship"), "EXECUTION_COMPLETED")
    await failing.append(*pay(), "EXECUTION_FAILED")
    await mistaken.append(_change("STEP_COMPLETED", "0/other/0", "owed", "final"), *pay())

    await _check_debts(doubting, doubt=1)
    await _check_debts(unended, begun=1)
    await _check_debts(failing, owed=1)
    await _check_debts(mistaken, owed=1)


@SUITE.case
async def a_log_with_older_rules_has_no_debts(harness: Harness) -> None:
    """Its replay wouldn't read them."""
    with harness.earlier_rules(7):
        execution = await start_with(harness, *pay())

    await _check_debts(execution)
    for kind in (CHANGED, "EXECUTION_UNWINDING"):
        await check_refused(IllegalTransition, execution.append(kind))


@SUITE.case
async def payloads_of_another_form_count_nothing(harness: Harness) -> None:
    """I76: owners may write any payload."""
    forms = (5, [5], [{"step": "a"}], [{"step": "a", "was": [], "state": "owed"}])
    events = [NewEvent(kind=CHANGED, payload=encode({"debts": form})) for form in forms]

    await _check_debts(await start_with(harness, *events, _change(CHANGED, "a", "owed", "lost")))


@SUITE.case
async def a_cancel_deadline_cuts_an_execution_with_undos(harness: Harness) -> None:
    """I76: its owner stays, learns of the cut, and has no further deadline."""
    for events in (pay(), (begin(),)):
        execution, key = await start_with(harness, *events), mint()

        cut = await cut_off(execution, batch_id=key)

        check_equal((cut.status, (await execution.head()).is_cut), ("running", True))
        check_equal((await execution.append("STEP_STARTED")).pending.cancel_seq, cut.seq)
        await execution.cancel(deadline_ms=1)
        await harness.pass_time(5)
        check_equal(await execution.due("cancels"), [])
        await check_refused(NotYet, execution.terminate(cancel_seq=cut.seq))
        await execution.append("EXECUTION_CANCELLED")
        end = (await execution.log())[-1].payload.parse()
        check_equal((end["by"], end["reason"]), ("deadline", "sold out"))
        check_equal(await execution.terminate(cancel_seq=cut.seq - 1, batch_id=key), cut, "the retry")


@SUITE.case
async def a_cut_resumes_a_parked_cleanup(harness: Harness) -> None:
    """I76: otherwise the undos would wait for its message."""
    execution = await start_with(harness, *pay())
    await execution.park(message("mail"), seen_cancel_seq=(await execution.cancel()).cancel_seq)

    await cut_off(execution)

    check_equal((await execution.head()).display_status, "runnable")


@SUITE.case
async def a_cancel_deadline_ends_an_execution_that_only_has_doubts(harness: Harness) -> None:
    """I57: no worker could settle them."""
    check_equal((await cut_off(await start_with(harness, *doubt()))).status, "cancelled")


@SUITE.case
async def a_cancel_deadline_lists_the_cleanup_that_it_cuts_off(harness: Harness) -> None:
    """I76: the cleanup may owe a refund that is no undo. A retry lists nothing more."""
    execution, key = await harness.start_owned(), mint()

    ended = await cut_off(execution, batch_id=key)

    check_equal(await execution.terminate(cancel_seq=(await execution.head()).cancel_seq, batch_id=key), ended)
    await _check_debts(execution, abandoned=1)
    listed = await harness.store.ask(c.ListDebts(**execution.at))
    check_equal([(debt.name, debt.error) for debt in listed.items], [("cleanup", "cut-off")])


@SUITE.case
async def the_run_after_a_cut_has_a_deadline(harness: Harness) -> None:
    """I58: its owner has continued as new before it learned of the cut."""
    execution = await start_with(harness, *pay())
    await cut_off(execution)

    following = await execution.continue_as_new()
    await following.claim()
    await harness.pass_time(5)

    check_equal(len(await following.due("cancels")), 1, "entries in the list of overdue cancels")


@SUITE.case
async def an_end_lists_the_debts_that_the_worker_had(harness: Harness) -> None:
    """I76: a step without an end is a doubt, with the key of its start."""
    execution = await start_with(harness, begin("ship"), *pay(), *doubt())
    key, booking = (
        f"{execution.ref.execution_id}@{int(execution.ref.incarnation)}/2",
        ("book", "TimeoutError", "book-0"),
    )
    check_equal(await _list(execution), [booking])

    check_equal((await execution.fail()).debts, DebtCounts(begun=1, owed=1, doubt=1))

    check_equal(await _list(execution), [("ship", "interrupted", key), ("pay", None, "key-0"), booking])


@SUITE.case
async def an_earlier_run_lists_its_doubts_with_their_keys(harness: Harness) -> None:
    """I76: the key has the id that the run had then. Its payment is final."""
    execution = await start_with(harness, begin("ship"), *pay())

    await execution.continue_as_new()

    key = f"{execution.ref.execution_id}@{int(execution.ref.incarnation)}/2"
    check_equal(await _list(execution.ended_link), [("ship", "interrupted", key)])


@SUITE.case
async def debts_are_needs_until_they_are_dismissed(harness: Harness) -> None:
    """I76: also those of a child. Doubts are grouped by step and error, and a healthy payment is no need."""
    harness.namespace = Namespace(mint("debts"))
    child = await (await start_with(harness, *pay())).start_child("a")
    await child.claim()
    await child.append(*pay(), *doubt())
    await child.terminate()
    other = await start_with(
        harness, *doubt(), *doubt(error="OSError", index=1), _change(CHANGED, "m", None, "abandoned")
    )
    await cut_off(await start_with(harness, *pay()))

    needs = await _list_needs(harness)
    for each in (child, other):
        await _dismiss(each)

    check_equal(needs, [("undo-owed", 1), ("undo-late", 1), ("doubt", 2), ("doubt", 1), ("abandoned", 1)])
    check_equal(await _list_needs(harness), [("undo-late", 1)])


async def _start_unwinding(harness: Harness) -> Execution:
    """Return a cancelled child, for whose end its parent's undo waits."""
    harness.namespace = Namespace(mint("debts"))
    parent = await start_with(harness, *pay())
    child = await parent.start_child("a")
    await child.claim()
    await parent.cancel_children("a")
    await parent.park(replace(group("a"), id=f"0/{CANCELLED_CHILDREN}/0"))
    check_equal(await _list_needs(harness), [])
    return child


@SUITE.case
async def undos_behind_a_blocked_child_are_a_need(harness: Harness) -> None:
    """I76: the parent's deadline stands still meanwhile."""
    child = await _start_unwinding(harness)

    await child.park(operator(), seen_cancel_seq=(await child.head()).cancel_seq)

    check_equal(await _list_needs(harness), [("undo-held", 1), ("blocked", 1)])


@SUITE.case
async def undos_behind_a_slow_child_are_a_need(harness: Harness) -> None:
    """I76: whatever delays the child."""
    await _start_unwinding(harness)

    await harness.pass_days(1)

    check_equal(await _list_needs(harness), [("undo-held", 1)])


@SUITE.case
async def a_dismissal_only_closes_the_debts_that_it_names(harness: Harness) -> None:
    """I76: a group of doubts includes no owed undo of the same step. A retry changes nothing (I3)."""
    execution = await start_owing(harness, *pay(), *doubt("pay", index=1), *doubt("pay", "OSError", 2), *doubt())
    chosen = {"step": "pay", "error": "TimeoutError", "batch_id": mint()}

    first = await _dismiss(execution, **chosen)

    check_equal([key for _, _, key in await _list(execution)], ["key-0", "pay-2", "book-0"])
    async with harness.check_unchanged(execution):
        check_equal(await _dismiss(execution, **chosen), first)
        await check_refused(UnchangedMismatch, _dismiss(execution, count=2))
        await check_refused(IllegalTransition, _dismiss(execution, step="unknown"))
        await check_refused(Invalid, _dismiss(execution, reason="x" * 256))


@SUITE.case
async def a_dismissal_leaves_a_live_run_its_undos_and_its_owner(harness: Harness) -> None:
    """I76: its worker may be about to run them."""
    execution = await start_with(harness, *pay(), begin("ship"), *doubt())

    await _dismiss(execution)

    await execution.append(*pay(1))
    await _check_debts(execution, begun=1, owed=2)
    await check_refused(IllegalTransition, _dismiss(execution))


@SUITE.case
async def many_debts_are_dismissed_behind_the_end(harness: Harness) -> None:
    """I6: the execution keeps its end, and audits clean."""
    debts = [{"step": f"0/pay/{index}", "was": None, "state": "owed"} for index in range(CHANGES_MAX + 1)]
    execution = await start_owing(harness, NewEvent(kind=CHANGED, payload=encode({"debts": debts})))

    await _dismiss(execution)

    await _check_debts(execution)
    check_equal((await execution.kinds())[-3:], ["EXECUTION_CANCELLED", CHANGED, CHANGED])
    await check_findings(execution)


@SUITE.case
async def only_a_forced_erasure_deletes_a_due_undo(harness: Harness) -> None:
    """I76: also one that the code can't rebuild."""
    for events in (pay(), (*pay(), _change(CHANGED, "0/pay/0", "owed", "stranded"))):
        execution = await start_owing(harness, *events)
        named: dict[str, Any] = {"namespace": harness.namespace, "items": await read_logs(execution)}

        async with harness.check_unchanged(execution):
            await check_refused(ExecutionPinned, execution.delete())
            await harness.store.ask(c.DeleteEnded(**named, reason="a rule"))
            await harness.store.ask(c.EraseExecutions(**named, requested_at=NEVER))
        await harness.store.ask(c.EraseExecutions(**named, requested_at=NEVER, force=True))

        check_equal((await execution.head()).status, "deleted")


@SUITE.case
async def only_an_erasure_deletes_an_open_doubt(harness: Harness) -> None:
    """I76: somebody may still need its key."""
    execution = await start_owing(harness, begin("ship"), *doubt())
    named: dict[str, Any] = {"namespace": harness.namespace, "items": await read_logs(execution)}

    async with harness.check_unchanged(execution):
        await check_refused(ExecutionPinned, execution.delete())
        await harness.store.ask(c.DeleteEnded(**named, reason="a rule"))
    await harness.store.ask(c.EraseExecutions(**named, requested_at=NEVER))

    check_equal((await execution.head()).status, "deleted")


@SUITE.case
async def an_execution_goes_when_its_debts_are_settled(harness: Harness) -> None:
    """I76: retention looks at an execution again as soon as its debts are dismissed."""
    harness.namespace = Namespace(mint("debts"))
    execution = await start_owing(harness, *pay(), begin("ship"), *doubt())
    await harness.pass_days(1)
    await harness.store.ask(c.Postpone(namespace=harness.namespace, items=await read_logs(execution)))

    await _dismiss(execution)

    ended = c.ListEnded(**select_completed(harness) | {"status": Status.CANCELLED})
    check_equal([each.pinned for each in (await harness.store.ask(ended)).items], [None])
    await harness.store.ask(
        c.DeleteEnded(namespace=harness.namespace, items=await read_logs(execution), reason="a rule")
    )
    await _check_debts(execution)
    check_equal(await _list_needs(harness), [])


@SUITE.case
async def a_repair_restores_the_debts_and_the_cut(harness: Harness) -> None:
    """I8: a head that has lost its debts would be terminated at the deadline, and deleted."""
    execution = await start_with(harness, *pay())
    await cut_off(execution)
    await execution.release()

    for lost in ({"debts": None}, {"cancel_seq": None}):
        await damage(execution, **lost)
        await check_repaired(execution, "head-behind")

    await _check_debts(execution, owed=1)
    check((await execution.head()).is_cut, "the undos get no new deadline")


def give_up(step: str, state: str, at: int) -> NewEvent:
    """Return the event with which a workflow goes on without a step."""
    return _change(CHANGED, step, state, state, given_up=str(at))


@SUITE.case
async def a_given_up_step_is_listed_after_ten_minutes_and_stays_with_its_run(harness: Harness) -> None:
    """I76: the step can only be dismissed while no worker has the execution."""
    harness.namespace = Namespace(mint("debts"))
    execution = await start_with(harness, begin("old"), begin("young"), *pay())
    now = (await execution.head()).status_at
    await execution.append(give_up("0/old/0", "begun", now - GIVEN_UP_MS), give_up("0/young/0", "begun", now))

    await _check_debts(execution, begun=2, owed=1, given_up=2)
    check_equal(await _list_needs(harness), [("doubt", 1)])
    check_equal([name for name, _, _ in await _list(execution)], ["old"])
    await check_refused(IllegalTransition, _dismiss(execution))
    await execution.park(message("mail"))
    await _dismiss(execution)

    await _check_debts(execution, begun=1, owed=1, given_up=1)
    check_equal(await _list_needs(harness), [])
    await execution.terminate()
    await _check_debts(execution, begun=1, owed=1)


@SUITE.case
async def a_step_that_only_waits_leaves_no_debt(harness: Harness) -> None:
    """I76: it has no effect before its beginning is in the log."""
    waits = [_change("STEP_STARTED", f"0/pay/{index}", None, "waiting", name="pay", undo="refund") for index in (0, 1)]

    execution = await start_owing(harness, *waits, _change(CHANGED, "0/pay/1", "waiting", "begun", key="key-1"))

    check_equal(await _list(execution), [("pay", "interrupted", "key-1")])


@SUITE.case
async def a_kept_payment_is_a_need_of_its_own_and_keeps_its_execution(harness: Harness) -> None:
    """I76: the workflow may be right."""
    harness.namespace = Namespace(mint("debts"))
    execution = await start_with(harness, *pay(), _change(CHANGED, "0/pay/0", "owed", "kept"))
    await execution.append("EXECUTION_COMPLETED")

    await _check_debts(execution, kept=1)
    check_equal(await _list_needs(harness), [("kept", 1)])
    check_equal(await _list(execution), [("pay", "kept", "key-0")])
    await check_refused(ExecutionPinned, execution.delete())
