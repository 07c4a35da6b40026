"""The tags of a start, and the cancel of what a list has found."""

from __future__ import annotations

from loom.errors import Invalid, KeyReused, TooLarge, UnchangedMismatch
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint

SUITE = Suite("tags")

CUSTOMER = 'Zoë "17", {a/b}\\'


async def _list_tagged(harness: Harness, *tags: str) -> set[str]:
    page = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, tags=tags))
    return {head.execution_id for head in page.items}


async def _read_tags(execution: Execution) -> tuple[tuple[str, ...], list[str] | None]:
    """Return those of the meta, and those of the first event."""
    return (await execution.meta()).tags, (await execution.log())[0].payload.parse().get("tags")


@SUITE.case
async def every_start_can_be_listed_by_its_tags(harness: Harness) -> None:
    """Also a message or a claim that starts the execution, and a child, which inherits none."""
    tags = (mint("tag"), CUSTOMER)
    absent = c.StartIfAbsent(workflow=WORKFLOW, tags=tags)
    receiver, claimed = harness.unknown_execution(), harness.unknown_execution()
    await receiver.send(chain="*", start=absent)
    await harness.store.ask(claimed.claim_call(token=None, incarnation="*", start=absent))
    parent = await harness.start_owned(tags=tags)
    await parent.start_child("plain", code_version="0")
    children = [
        await parent.start_child("exact", code_version="0", tags=tags),
        await parent.start_child("b", tags=tags),
    ]
    together = await harness.store.ask(parent.children_call("c", "d", code_version="0", tags=tags))
    children += [await parent.read_execution(item.child) for item in together.items if item]

    everybody = (receiver, claimed, parent, *children)
    check_equal(await _list_tagged(harness, *tags), {each.ref.execution_id for each in everybody})
    for execution in (parent, *children):
        check_equal(await _read_tags(execution), (tags, list(tags)))


@SUITE.case
async def a_child_notes_that_its_tags_are_inherited(harness: Harness) -> None:
    """A client reads the mark, so that a cancel by tag can leave the child to its parent."""
    parent = await harness.start_owned(tags=("a",))
    own = await parent.start_child("own", code_version="0", tags=("a",))
    inheriting = [
        await parent.start_child("exact", code_version="0", tags=("a",), inherits_tags=True),
        await parent.start_child("by-name", tags=("a",), inherits_tags=True),
    ]
    together = await harness.store.ask(parent.children_call("c", code_version="0", tags=("a",), inherits_tags=True))
    inheriting += [await parent.read_execution(item.child) for item in together.items if item]

    marks = [(await each.log())[0].payload.parse().get("inherits_tags") for each in (own, *inheriting)]
    check_equal(marks, [None, True, True, True])


@SUITE.case
async def the_next_link_has_the_tags_of_the_start(harness: Harness) -> None:
    """Its worker reads them from the first event. Those that an owner has added are only in the meta."""
    execution = await harness.start_owned(tags=("a",))
    await execution.set_meta(1, tags=("a", "own"))

    check_equal(await _read_tags(await execution.continue_as_new()), (("a", "own"), ["a"]))


@SUITE.case
async def a_start_that_creates_nothing_changes_no_tags(harness: Harness) -> None:
    """I3: other tags make another call of it."""
    key = mint()
    execution = await harness.start(tags=("a", "a"), batch_id=key)
    again = {"execution_id": execution.ref.execution_id}

    await harness.start(**again, tags=("a", "a"), batch_id=key)
    await check_refused(KeyReused, harness.start(**again, tags=("b",), batch_id=key))
    await harness.start(**again, tags=("b",), if_exists="return")
    await execution.send(chain="*", start=c.StartIfAbsent(workflow=WORKFLOW, tags=("b",)))
    check_equal((await execution.meta()).tags, ("a",))


@SUITE.case
async def a_start_has_the_limits_of_a_meta(harness: Harness) -> None:
    """Otherwise its owner could never write them again."""
    most = (await harness.limits()).meta_tags

    await harness.start(tags=tuple(map(str, range(most))))
    await check_refused(TooLarge, harness.start(tags=tuple(map(str, range(most + 1)))))
    await check_refused(Invalid, harness.start(tags=("",)))


@SUITE.case
async def a_cancel_with_statuses_spares_the_others(harness: Harness) -> None:
    """An execution that was pending in a list may have begun since. `running` includes `runnable`."""
    pending, running, runnable = await harness.start(), await harness.start_owned(), await harness.start_runnable()

    await check_refused(UnchangedMismatch, running.cancel(statuses=("pending", "runnable")))
    check_equal((await running.head()).cancel_seq, None)
    check_equal((await pending.cancel(statuses=("pending",))).status, Status.CANCELLED)
    await runnable.cancel(statuses=("runnable",))
    await runnable.cancel(statuses=("running",))
