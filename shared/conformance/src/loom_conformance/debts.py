"""Debts: the head counts them, no deadline drops them, and they are listed until somebody settles them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import IllegalTransition, NotYet
from loom.kernel import calls as c
from loom.kernel.model.debts import DebtCounts
from loom.kernel.model.events import NewEvent
from loom.kernel.model.gates import REPLAY_8
from loom.kernel.model.raw_json import encode
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import Execution, Harness, mint
from loom_conformance.waits import message

SUITE = Suite("debts")

CHANGED = "EXECUTION_DEBTS_CHANGED"


def _change(kind: str, step: str, was: str | None, state: str, **members: str) -> NewEvent:
    debt = {"step": step, "was": was, "state": state, **members}
    return NewEvent(kind=kind, payload=encode({"debts": [debt], "command": step, "type": "step"}))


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


async def _start_with(harness: Harness, *events: NewEvent, **members: Any) -> Execution:
    execution = await harness.start_owned(**members)
    await execution.append(*events)
    return execution


async def _check_debts(execution: Execution, **counts: int) -> None:
    check_equal((await execution.head()).debts, DebtCounts(**counts) if counts else None, "the head's debts")


async def _cut(execution: Execution, **members: Any) -> c.Ended:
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
    completed, failed = await _start_with(harness, *pay()), await _start_with(harness, *pay())
    continued = await _start_with(harness, *pay(), *doubt())

    await completed.append("EXECUTION_COMPLETED")
    await failed.append("EXECUTION_FAILED")
    following = await continued.continue_as_new()

    await _check_debts(completed)
    await _check_debts(failed, owed=1)
    await _check_debts(continued.ended_link, doubt=1)
    await _check_debts(following)


@SUITE.case
async def a_log_with_older_rules_has_no_debts(harness: Harness) -> None:
    """I56: older servers and workers may still read it."""
    async with harness.gate_off(REPLAY_8):
        execution = await _start_with(harness, *pay())

    await _check_debts(execution)
    for kind in (CHANGED, "EXECUTION_UNWINDING"):
        await check_refused(IllegalTransition, execution.append(kind))


@SUITE.case
async def payloads_of_another_form_count_nothing(harness: Harness) -> None:
    """I76: owners may write any payload."""
    forms = (5, [5], [{"step": "a"}], [{"step": "a", "was": [], "state": "owed"}])
    events = [NewEvent(kind=CHANGED, payload=encode({"debts": form})) for form in forms]

    await _check_debts(await _start_with(harness, *events, _change(CHANGED, "a", "owed", "lost")))


@SUITE.case
async def a_cancel_deadline_cuts_an_execution_with_undos(harness: Harness) -> None:
    """I76: its owner stays, learns of the cut, and has no further deadline."""
    for events in (pay(), (begin(),)):
        execution, key = await _start_with(harness, *events), mint()

        cut = await _cut(execution, batch_id=key)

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
    execution = await _start_with(harness, *pay())
    await execution.park(message("mail"), seen_cancel_seq=(await execution.cancel()).cancel_seq)

    await _cut(execution)

    check_equal((await execution.head()).display_status, "runnable")


@SUITE.case
async def a_cancel_deadline_ends_an_execution_that_only_has_doubts(harness: Harness) -> None:
    """I57: no worker could settle them."""
    check_equal((await _cut(await _start_with(harness, *doubt()))).status, "cancelled")


@SUITE.case
async def the_run_after_a_cut_has_a_deadline(harness: Harness) -> None:
    """I58: its owner has continued as new before it learned of the cut."""
    execution = await _start_with(harness, *pay())
    await _cut(execution)

    following = await execution.continue_as_new()
    await following.claim()
    await harness.pass_time(5)

    check_equal(len(await following.due("cancels")), 1, "entries in the list of overdue cancels")
