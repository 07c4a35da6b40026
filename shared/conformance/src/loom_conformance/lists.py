"""The filters of lists: each finds all its matches, alone and beside others."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.stores.event_store import iterate_pages
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal
from loom_conformance.harness import Execution, Harness, event, mint
from loom_conformance.reruns import make_rerun, rerun_call, start_failed
from loom_conformance.subject import NotReachable
from loom_conformance.waits import message, operator

SUITE = Suite("lists")


async def _check_list(harness: Harness, newest_first: list[Execution], **filters: Any) -> None:
    """Follow the cursors through pages of one, and compare."""
    call = c.ListExecutions(namespace=harness.namespace, limit=1, **filters)
    pages = [page async for page in iterate_pages(harness.store.ask, call)]
    found = [head.incarnation for page in pages for head in page.items]
    check_equal(found, [execution.ref.incarnation for execution in newest_first], f"the list for {filters}")


@SUITE.case
async def roots_and_children_are_listed_apart(harness: Harness) -> None:
    """A child of a child belongs to its own parent only."""
    workflow = mint("workflow")
    parent = await harness.start_owned(workflow=workflow)
    first, second = await parent.start_child("a", workflow=workflow), await parent.start_child("b")
    await second.claim()
    await second.start_child("c", workflow=workflow)
    other = await harness.start(workflow=workflow)

    await _check_list(harness, [other, parent], roots=True, workflow=workflow)
    await _check_list(harness, [parent], roots=True, id_prefix=parent.ref.execution_id)
    await _check_list(harness, [second, first], parent=parent.ref.incarnation)
    await _check_list(harness, [first], parent=parent.ref.incarnation, workflow=workflow)
    await _check_list(harness, [second], parent=parent.ref.incarnation, statuses=(Status.RUNNING,))
    await _check_list(harness, [], parent=parent.ref.incarnation, roots=True)


@SUITE.case
async def a_list_has_a_few_children_with_the_failed_ones_first(harness: Harness) -> None:
    """The failed child is the oldest."""
    workflow = mint("workflow")
    parent = await harness.start_owned(workflow=workflow)
    children = [await parent.start_child(str(number)) for number in range(6)]
    await children[0].claim()
    await children[0].end("EXECUTION_FAILED")
    call = c.ListExecutions(namespace=harness.namespace, workflow=workflow)

    page = await harness.store.ask(replace(call, with_children=True))

    check_equal([head.parent_key for head in page.children], ["0", "5", "4", "3"])
    check_equal((await harness.store.ask(call)).children, ())


@SUITE.case
async def lists_filter_by_group_and_by_blocked(harness: Harness) -> None:
    """Children inherit the group."""
    group, workflow = mint("group"), mint("workflow")
    blocked = await harness.start_parked(operator(), group=group, workflow=workflow)
    waiting = await harness.start_parked(message("mail"), group=group, workflow=workflow)
    outside = await harness.start_parked(operator(), workflow=workflow)
    parent = await harness.start_owned(group=group)
    child = await parent.start_child("a")

    await _check_list(harness, [child, parent, waiting, blocked], group=group)
    await _check_list(harness, [parent, waiting, blocked], group=group, roots=True)
    await _check_list(harness, [waiting, blocked], group=group, statuses=(Status.PARKED,))
    await _check_list(harness, [waiting, blocked], group=group, workflow=workflow)
    await _check_list(harness, [outside, blocked], blocked=True, workflow=workflow)
    await _check_list(harness, [blocked], blocked=True, group=group)


@SUITE.case
async def lists_filter_by_queue(harness: Harness) -> None:
    """The default queue has no index of its own."""
    queue, workflow = mint("queue"), mint("workflow")
    ended = await harness.start(queue=queue, workflow=workflow)
    await ended.terminate()
    usual = await harness.start(queue="default", workflow=workflow)
    await harness.start(queue=mint("queue"), workflow=workflow)
    waiting = await harness.start(queue=queue)

    await _check_list(harness, [waiting, ended], queue=queue)
    await _check_list(harness, [waiting], queue=queue, statuses=(Status.PENDING,))
    await _check_list(harness, [ended], queue=queue, workflow=workflow)
    await _check_list(harness, [usual], queue="default", workflow=workflow)
    await usual.terminate()  # or a worker of a live installation would be told of it for ever


@SUITE.case
async def lists_filter_by_time_although_the_clock_was_set_back(harness: Harness) -> None:
    """Newer executions may then have earlier times."""
    if harness.subject.clock is None:
        raise NotReachable("needs a clock that can be moved")
    workflow = mint("workflow")
    started = []
    for ms in (0, 5_000, -3_000, 1, 1, 4_000):
        await harness.turn_clock(ms)
        started.append(await harness.start(workflow=workflow))
    times = [(execution, (await execution.head()).created_at) for execution in reversed(started)]

    for _, at in times:
        await _check_list(harness, [one for one, began in times if began >= at], workflow=workflow, started_since=at)
        await _check_list(harness, [one for one, began in times if began < at], workflow=workflow, started_before=at)


@SUITE.case
async def lists_filter_by_the_end_however_early_the_start_was(harness: Harness) -> None:
    """The long runs lie behind others that have ended too early. Live and deleted executions never match."""
    harness.namespace = Namespace(mint("ends"))
    tagged = await harness.start_owned(workflow="order", tags=("eu",))
    failed = await harness.start_owned(workflow="refund")
    deleted = await harness.start_owned()
    await harness.start()
    for _ in range(3):
        await (await harness.start()).terminate()
    await harness.pass_time(2)
    short = await harness.start(workflow="order")
    await short.terminate()
    await tagged.terminate()
    await failed.append(event("EXECUTION_FAILED"))
    await deleted.terminate()
    await deleted.delete()
    since = (await short.head()).ended_at

    await _check_list(harness, [short, failed, tagged], ended_since=since)
    await _check_list(harness, [failed], ended_since=since, statuses=(Status.FAILED,))
    await _check_list(harness, [short, tagged], ended_since=since, statuses=(Status.CANCELLED, Status.PENDING))
    await _check_list(harness, [short, tagged], ended_since=since, workflow="order")
    await _check_list(harness, [tagged], ended_since=since, tags=("eu",))
    await _check_list(harness, [], ended_since=since, ended_before=since)


@SUITE.case
async def a_replaced_run_is_not_counted_and_names_its_reruns(harness: Harness) -> None:
    """I67: a failure that somebody has rerun needs no more attention."""
    namespace = mint("namespace")
    old = await start_failed(harness, namespace=namespace)

    result = await harness.store.ask(rerun_call(old))

    counts = await harness.store.ask(c.CountExecutions(namespace=old.ref.namespace))
    check_equal((counts.counts.get("failed"), sum(counts.counts.values())), (None, 1))
    page = await harness.store.ask(c.ListExecutions(namespace=old.ref.namespace, rerun_of=result.of.execution_id))
    check_equal([head.ref for head in page.items], [result.execution])


@SUITE.case
async def a_rerun_lists_the_children_that_it_has_kept(harness: Harness) -> None:
    """Earlier runs have started them. Those of a fork's original and attached ones belong to others."""
    old = await harness.start_owned()
    first = await old.start_child("a")
    stranger = await (await harness.start_owned()).start_child("a")
    await old.attach("attached", stranger)
    await old.end("EXECUTION_FAILED")
    between = await make_rerun(old, keep_children=True)
    await between.claim()
    workflow = mint("workflow")
    second = await between.start_child("b", workflow=workflow)
    await between.end("EXECUTION_FAILED")
    fork = await make_rerun(between, new_id=mint("fork"))
    new = await make_rerun(between, keep_children=True)
    await new.claim()
    third = await new.start_child("c")

    await _check_list(harness, [third, second, first], parent=new.ref.incarnation)
    await _check_list(harness, [third, second, first], parent=new.ref.incarnation, id_prefix=new.ref.execution_id)
    await _check_list(harness, [second], parent=new.ref.incarnation, workflow=workflow)
    await _check_list(harness, [first], parent=old.ref.incarnation)
    await _check_list(harness, [], parent=fork.ref.incarnation)
