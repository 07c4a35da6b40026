"""No group of needs hides another. A store in this process gets small limits, so that three executions are a crowd."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any
from unittest.mock import patch

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.debts import needs as debt_needs
from loom.kernel.debts import samples
from loom.kernel.failures import needs
from loom.kernel.model.debts import GIVEN_UP_MS
from loom.kernel.model.events import NewEvent
from loom.kernel.model.parks import CANCELLED_CHILDREN
from loom.kernel.rules import debt_kinds
from loom.kernel.store import failing_steps, hung_steps, unawaited_steps
from loom_conformance.approvals import requested
from loom_conformance.budgets import start_used_up
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.debts import begin, cut_off, doubt, give_up, keep, pay, start_owing, start_with
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint, mint_budget
from loom_conformance.successors import send_for_next_run
from loom_conformance.waits import group, timer

SUITE = Suite("crowds")

CROWD, RARE = 3, "rare"
HIDDEN = "There may be further groups of debts"


@contextmanager
def _shrink_limits() -> Iterator[None]:
    with patch.multiple(samples, HEADS_MAX=2, ALIKE_MAX=2), patch.object(needs, "LOOKED_MAX", 2):
        yield


async def _ask(harness: Harness) -> c.Needs:
    with _shrink_limits():
        return await harness.store.ask(c.ListNamespaceNeeds(namespace=harness.namespace))


async def _list_doubts(harness: Harness) -> set[tuple[str, str, str | None]]:
    return {(need.code, need.debt.name, need.debt.error) for need in (await _ask(harness)).items if need.debt}


async def _check_both_workflows(harness: Harness, code: str) -> None:
    listed = {need.workflow for need in (await _ask(harness)).items if need.code == code}
    check_equal(listed, {WORKFLOW, RARE}, f"the workflows with the need {code}")


async def _start_crowd(harness: Harness, *events: NewEvent) -> list[Execution]:
    harness.namespace = Namespace(mint("crowd"))
    return [await start_with(harness, *events) for _ in range(CROWD)]


async def _start_both_workflows(harness: Harness, *events: NewEvent) -> list[Execution]:
    return [*await _start_crowd(harness, *events), await start_with(harness, *events, workflow=RARE)]


@SUITE.case
async def many_doubts_hide_no_other_step_or_error(harness: Harness) -> None:
    """I76: also not a second doubt, or one that only the end of a run makes. The small groups have exact counts."""
    await _start_crowd(harness, *doubt())
    await start_with(harness, *doubt(error="OSError"))
    await (await start_with(harness, *doubt())).append(*doubt("ship"))
    await (await start_with(harness, *doubt(), begin("mail"))).terminate()

    listed = await _ask(harness)

    small = {(need.debt.name, need.debt.error) for need in listed.items if need.debt and not need.more}
    check_equal(
        small - {("book", "TimeoutError")}, {("book", "OSError"), ("ship", "TimeoutError"), ("mail", "interrupted")}
    )
    check(listed.items[0].more or listed.items[0].count == CROWD + 2, "the crowd is counted, or said to be larger")
    check(HIDDEN not in listed.others, "all groups are listed")


@SUITE.case
async def many_doubts_hide_no_other_namespace(harness: Harness) -> None:
    """I76: the list of all namespaces skips over the crowd."""
    await _start_crowd(harness, *doubt())
    harness.namespace = Namespace(harness.namespace + "-2")
    execution = await start_with(harness, *doubt())

    with _shrink_limits(), patch.object(debt_needs, "GROUPS_MAX", samples.KINDS_MAX):
        listed = await harness.store.ask(c.ListNeeds())

    is_listed = any(execution.ref in need.oldest for need in listed.items)
    check(is_listed or (HIDDEN in listed.others and len(listed.items) > debt_needs.GROUPS_MAX), "the doubt is listed")


@SUITE.case
async def dismissed_doubts_hide_none_of_their_kind(harness: Harness) -> None:
    """I76: the crowd keeps its other doubts."""
    for each in await _start_crowd(harness, *doubt(), *doubt("ship")):
        await harness.store.ask(c.DismissDebts(**each.seen, step="ship", reason="by hand"))
    await start_with(harness, *doubt(), *doubt("ship"))

    check(("doubt", "ship", "TimeoutError") in await _list_doubts(harness), "the open doubt is listed")


@SUITE.case
async def young_given_up_steps_hide_no_doubt(harness: Harness) -> None:
    """I76: and no other step that was given up earlier."""
    for each in await _start_crowd(harness, begin("young")):
        await each.append(give_up("0/young/0", "begun", now := (await each.head()).status_at))
    await start_with(harness, begin("old"), give_up("0/old/0", "begun", now - GIVEN_UP_MS))
    await start_with(harness, *doubt())

    check_equal({name for _, name, _ in await _list_doubts(harness)}, {"old", "book"})


@SUITE.case
async def many_kept_payments_hide_no_other_step(harness: Harness) -> None:
    """I76: they have a list of their own."""
    await _start_crowd(harness, *keep("pay"))
    await start_with(harness, *keep("tip"))

    check_equal(await _list_doubts(harness), {("kept", "pay", "kept"), ("kept", "tip", "kept")})


@SUITE.case
async def many_owed_undos_hide_no_other_workflow_and_no_doubt(harness: Harness) -> None:
    """I76: an execution that owes an undo may have a doubt, too."""
    for each in await _start_both_workflows(harness, *pay()):
        await each.terminate()
    await start_owing(harness, *pay(), *doubt())

    await _check_both_workflows(harness, "undo-owed")
    check_equal(await _list_doubts(harness), {("doubt", "book", "TimeoutError")})


@SUITE.case
async def many_late_undos_hide_no_other_workflow(harness: Harness) -> None:
    """I76: an outage may delay all undos of one workflow."""
    for each in await _start_both_workflows(harness, *pay()):
        await cut_off(each)

    await _check_both_workflows(harness, "undo-late")


@SUITE.case
async def many_held_undos_hide_no_other_workflow(harness: Harness) -> None:
    """I76: each parent waits for a cancelled child."""
    for parent in await _start_both_workflows(harness, *pay()):
        await (await parent.start_child("a")).claim()
        await parent.cancel_children("a")
        await parent.park(replace(group("a"), id=f"0/{CANCELLED_CHILDREN}/0"))
    await harness.pass_days(1)

    await _check_both_workflows(harness, "undo-held")


async def _check_listed_or_announced(harness: Harness, step: str) -> None:
    listed = await _ask(harness)
    is_listed = any(need.debt and need.debt.name == step for need in listed.items)
    check(
        is_listed or "`loom debts` lists all" in listed.others, "the doubt is listed, or the list says how to find it"
    )


@SUITE.case
async def a_list_says_that_it_lacks_groups_of_debts(harness: Harness) -> None:
    """I76: there may be more groups than it shows, or more kinds of heads than it reads."""
    await _start_crowd(harness, *doubt())
    await start_with(harness, *doubt("a"), *doubt("b"))
    for name in ("c", "d"):
        await start_with(harness, *doubt(name))

    with patch.object(debt_needs, "GROUPS_MAX", 2):
        await _check_listed_or_announced(harness, "b")
    with patch.object(samples, "KINDS_MAX", 1):
        for name in "bcd":
            await _check_listed_or_announced(harness, name)


@SUITE.case
async def heads_without_a_digest_are_listed_and_hide_nothing_silently(harness: Harness) -> None:
    """I76: as those that an older Loom has written."""
    with patch.object(debt_kinds, "EVENTS_MAX", 0):
        await _start_crowd(harness, *doubt())
        await start_with(harness, *doubt("ship"))
    await start_with(harness, *doubt("mail"))

    check({"book", "mail"} <= {name for _, name, _ in await _list_doubts(harness)}, "old and new doubts are listed")
    await _check_listed_or_announced(harness, "ship")


async def _put_notice(execution: Execution, ref: str, data: bytes) -> None:
    own: dict[str, Any] = {"credential": execution.credential, "ref": ref, "data": data}
    await execution.store.ask(c.PutTranscript(**execution.at, **own))


@SUITE.case
async def many_notes_hide_no_other_workflow(harness: Harness) -> None:
    """I76: neither those of failing steps, nor those of runs that have returned."""
    for each in await _start_both_workflows(harness, begin()):
        since = Instant((await each.head()).status_at - needs.ENDING_MS)
        await _put_notice(each, failing_steps.REF, failing_steps.write_notice("0/pay/0", 3, since, "OSError"))
        await _put_notice(
            each, unawaited_steps.REF, unawaited_steps.write_notice(unawaited_steps.EndNotice(since, "0/pay/0"))
        )

    for code in ("retrying", "returned"):
        await _check_both_workflows(harness, code)


@SUITE.case
async def many_approvals_hide_no_other_workflow(harness: Harness) -> None:
    """I65: and the list says that it hasn't read all."""
    await _start_both_workflows(harness, requested())

    listed = await _ask(harness)

    await _check_both_workflows(harness, "approval")
    is_whole = sum(need.count for need in listed.items) == CROWD + 1
    check(is_whole or "`loom approvals" in listed.others, "the list is whole, or says how to find the rest")


@SUITE.case
async def many_waiting_messages_hide_no_other_workflow(harness: Harness) -> None:
    """I71: each run has ended before its message."""
    for each in await _start_both_workflows(harness, begin()):
        await send_for_next_run(each, "a")
        await each.terminate()

    await _check_both_workflows(harness, "messages-waiting")


@SUITE.case
async def many_waiters_hide_no_other_budget(harness: Harness) -> None:
    """The budgets take turns."""
    harness.namespace = Namespace(mint("crowd"))
    budgets = sorted((mint_budget(), mint_budget()), key=lambda budget: budget.id)
    for budget, count in zip(budgets, (CROWD, 1), strict=True):
        await start_used_up(harness, budget, count)

    listed = {need.key for need in (await _ask(harness)).items if need.code == "budget"}

    check_equal(listed, {budget.id for budget in budgets})


@SUITE.case
async def many_hung_steps_hide_no_other_worker(harness: Harness) -> None:
    """The owners take turns."""
    harness.namespace = Namespace(mint("crowd"))
    for owner in (*["crowded"] * CROWD, RARE):
        execution = await harness.start()
        await execution.claim(owner=owner)
        notice = hung_steps.write_notice(execution.held_credential.token, owner, [("0/train/0", await harness.now())])
        await _put_notice(execution, hung_steps.REF, notice)

    check_equal([need.code for need in (await _ask(harness)).items].count("hung"), 2, "the groups of hung steps")


@SUITE.case
async def many_overdue_timers_hide_no_other_namespace(harness: Harness) -> None:
    """I32: the crowd is older, and in another namespace. A timers service may fire all timers meanwhile."""
    past = timer(wake_at=Instant(await harness.now() - 2 * needs.GRACE_MS))
    for count in (CROWD, 1):
        harness.namespace = Namespace(mint("crowd"))
        parked = [await harness.start_parked(past) for _ in range(count)]

    listed = [need.code for need in (await _ask(harness)).items]

    check(listed == ["timer-overdue"] or (await parked[0].head()).status != "parked", "the overdue timer is listed")
