"""Close policies: how children end when their parent has ended (I59)."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable
from typing import Any

from loom.errors import Deleted, ExecutionPinned, IllegalTransition, LoomError
from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.checks import attempt, check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import Execution, Harness, event

SUITE = Suite("closing")

ENDS: dict[str, Callable[[Execution], Awaitable[Any]]] = {
    "completed": lambda parent: parent.append(event("EXECUTION_COMPLETED")),
    "failed": lambda parent: parent.append(event("EXECUTION_FAILED")),
    "failed-by-operator": lambda parent: parent.fail(),
    "terminated": lambda parent: parent.terminate(),
}


async def _closes(kid: Execution) -> list[str | None]:
    return [due.on_parent_close for due in await kid.due("closes")]


@SUITE.case
async def open_children_are_due_when_their_parent_ends(harness: Harness) -> None:
    """I59: when a parent ends, its open children are due to be closed as each edge says. Abandoned ones are not."""
    for name, end in ENDS.items():
        parent = await harness.start_owned()
        kids = {
            policy: await parent.start_child(policy, on_parent_close=policy)
            for policy in ("cancel", "terminate", "abandon")
        }
        for kid in kids.values():
            check_equal(await _closes(kid), [], f"{name}: while the parent is running")

        await end(parent)

        found = {policy: await _closes(kid) for policy, kid in kids.items()}
        check_equal(found, {"cancel": ["cancel"], "terminate": ["terminate"], "abandon": []}, name)


@SUITE.case
async def a_child_is_cancelled_by_default(harness: Harness) -> None:
    """By default a started child is cancelled when its parent ends, and an attached one is abandoned."""
    parent, adopted = await harness.start_owned(), await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.attach("adopted", adopted)

    await parent.end()

    check_equal((await _closes(kid), await _closes(adopted)), (["cancel"], []))


@SUITE.case
async def a_cancelled_or_ended_child_is_no_longer_due(harness: Harness) -> None:
    """I59: a child that has ended, or was asked to cancel, is no longer due."""
    parent = await harness.start_owned()
    requested, ended, cancelled = [await parent.start_child(key) for key in ("asked", "ended", "cancelled")]
    await requested.claim()
    await parent.end()

    await requested.cancel(by="parent")
    await ended.end()
    await cancelled.cancel(by="parent")

    check_equal([await _closes(kid) for kid in (requested, ended, cancelled)], [[], [], []])
    check_equal((await cancelled.head()).status, "cancelled")
    check_equal((await requested.head()).status, "running")


@SUITE.case
async def a_closed_child_names_its_parent_as_the_cause(harness: Harness) -> None:
    """The event that ends a child names the parent as the cause."""
    parent = await harness.start_owned()
    pending, running, terminated = [await parent.start_child(key) for key in ("pending", "running", "terminated")]
    await running.claim()
    await parent.end()

    await pending.cancel(by="parent", reason="its parent has completed")
    await running.cancel(by="parent", reason="its parent has completed")
    await running.append(event("EXECUTION_CANCELLED"))
    await terminated.terminate(by="parent")

    for kid in (pending, running, terminated):
        check_equal(json.loads((await kid.log())[-1].payload)["by"], "parent")


@SUITE.case
async def the_strictest_policy_of_ended_parents_applies(harness: Harness) -> None:
    """I59: of a chain with two parents, only edges of ended parents count. The strictest of their policies applies."""
    soft, hard = await harness.start_owned(), await harness.start_owned()
    kid = await soft.start_child("kid", on_parent_close="cancel")
    await hard.attach("kid", kid, on_parent_close="terminate")

    await soft.end()
    check_equal(await _closes(kid), ["cancel"])
    await hard.end()
    check_equal(await _closes(kid), ["terminate"])


@SUITE.case
async def a_child_to_terminate_is_due_after_a_cancel_request(harness: Harness) -> None:
    """I59: a child to be terminated is still due if it only has a cancel request."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid", on_parent_close="terminate")
    await kid.claim()
    await kid.cancel()

    await parent.end()

    check_equal(await _closes(kid), ["terminate"])


@SUITE.case
async def a_child_is_closed_with_its_run_or_chain(harness: Harness) -> None:
    """I58, I59: children of scope `run` are closed when their link ends, others when the last link ends."""
    first = await harness.start_owned()
    of_run, of_chain = await first.start_child("run", scope="run"), await first.start_child("chain", scope="chain")

    following = await first.continue_as_new()
    check_equal((await _closes(of_run), await _closes(of_chain)), (["cancel"], []))

    await following.end()
    check_equal((await _closes(of_run), await _closes(of_chain)), (["cancel"], ["cancel"]))


@SUITE.case
async def a_child_that_continued_is_closed(harness: Harness) -> None:
    """I59: a child that continued as new is still closed, at its newest link. A pending link gets a cancel request."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.claim()
    last = await kid.continue_as_new()

    await parent.end()

    check_equal((await _closes(last), await _closes(kid.ended_link)), (["cancel"], []))
    await last.cancel(by="parent")
    check_equal((await last.head()).status, "pending")


@SUITE.case
async def an_ignored_child_is_closed(harness: Harness) -> None:
    """I40, I59: a child whose outcome is ignored is still closed as its edge says."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.append(event("A"), ignore_outcomes=("kid",))

    await parent.end()

    check_equal(await _closes(kid), ["cancel"])


@SUITE.case
async def a_parent_is_kept_until_its_children_are_closed(harness: Harness) -> None:
    """I45: a parent can't be deleted before its children are closed, or nobody would close them."""
    parent = await harness.start_owned()
    kid, left = await parent.start_child("kid"), await parent.start_child("left", on_parent_close="abandon")
    await parent.end()

    async with harness.check_unchanged(parent, kid, left):
        await check_refused(ExecutionPinned, parent.delete())
    await kid.terminate(by="parent")
    await parent.delete()
    check_equal(await _closes(left), [])


@SUITE.case
async def a_child_started_before_its_parents_end_is_closed(harness: Harness) -> None:
    """I59: a child started before its parent ends is closed. After the end no child can be started."""
    for started_first in (True, False):
        for name, end in ENDS.items():
            parent = await harness.start_unfenced() if name in ("completed", "failed") else await harness.start_owned()
            call = parent.child_call("kid")
            answer: c.ChildStarted | LoomError | None = None
            if started_first:
                answer = await attempt(harness.store.ask(call))
            await end(parent)
            if not started_first:
                answer = await attempt(harness.store.ask(call))

            if isinstance(answer, c.ChildStarted):
                check_equal(await _closes(await parent.read_execution(answer.child)), ["cancel"], name)
            else:
                check_equal(await parent.edges(), {}, name)
            check_equal(isinstance(answer, c.ChildStarted), started_first, name)


@SUITE.case
async def a_child_started_during_its_parents_end_is_refused_or_closed(harness: Harness) -> None:
    """I59: a child started while its parent ends is either refused or closed."""
    for attempt_number in range(8):
        parent = await harness.start_owned()
        calls: list[Awaitable[Any]] = [parent.start_child("kid"), parent.append(event("EXECUTION_COMPLETED"))]
        answers = await run_concurrently(calls[::-1] if attempt_number % 2 else calls)

        kids = [answer for answer in answers if isinstance(answer, Execution)]
        check_equal(list(await parent.edges()), ["kid"] * len(kids))
        for kid in kids:
            check_equal(await _closes(kid), ["cancel"])


@SUITE.case
async def a_late_close_of_a_changed_execution_is_refused(harness: Harness) -> None:
    """Law 4: a late close refuses an execution that ended, was deleted or continued since."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid", on_parent_close="terminate")
    await kid.claim()
    await parent.end()
    (due,) = await kid.due("closes")
    last = await kid.continue_as_new()

    async with harness.check_unchanged(last):
        refusal = await attempt(kid.terminate(incarnation=due.execution.incarnation, by="parent"))
        check(isinstance(refusal, LoomError), "the incarnation that the sweep saw is gone")
    await last.end()
    await check_refused(IllegalTransition, last.terminate(by="parent"))
    await last.delete()
    await check_refused(Deleted, last.cancel(chain=due.chain, by="parent"))
