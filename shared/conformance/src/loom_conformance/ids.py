"""Ids with a colon, such as `order:17`. Only executions may have them."""

from __future__ import annotations

from loom.errors import Invalid
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import LEASE_MS, WORKFLOW, Harness, mint, mint_grant_secret
from loom_conformance.reruns import make_rerun, start_failed
from loom_conformance.waits import child

SUITE = Suite("ids")


def _mint_id(harness: Harness) -> ExecutionId:
    """Return an id that ends like a route with a verb."""
    return ExecutionId(f"{harness.mint_id()}::17:batch")


def _list_starts(harness: Harness) -> list[c.Start | c.Send | c.Claim]:
    """Return each kind of call that may start an execution, each for a new id."""
    absent = c.StartIfAbsent(workflow=WORKFLOW)
    again = c.StartIfAbsent(workflow=WORKFLOW, if_exists="again")
    namespace = harness.namespace
    return [
        harness.start_call(execution_id=_mint_id(harness)),
        harness.start_call(execution_id=_mint_id(harness), tags=("a",)),
        harness.start_call(execution_id=_mint_id(harness), if_exists="again"),
        harness.start_call(execution_id=_mint_id(harness), if_exists="replace"),
        *(
            c.Send(
                namespace=namespace, execution_id=_mint_id(harness), chain="*", message_id=mint(), name="a", start=how
            )
            for how in (absent, again)
        ),
        c.Claim(
            namespace=namespace,
            execution_id=_mint_id(harness),
            incarnation="*",
            grant_secret=mint_grant_secret(),
            owner="a",
            ttl_ms=LEASE_MS,
            start=absent,
        ),
    ]


@SUITE.case
async def derived_ids_keep_the_colon(harness: Harness) -> None:
    """Children, next links and reruns go on under such an id."""
    id = _mint_id(harness)
    parent = await harness.start_owned(execution_id=id)
    failed = await start_failed(harness, execution_id=_mint_id(harness))
    ended = await harness.start_ended(execution_id=_mint_id(harness))

    children = [await parent.start_child("exact", code_version="0"), await parent.start_child("by name")]
    following = await parent.continue_as_new()
    rerun = await make_rerun(failed)
    again = await harness.start(execution_id=ended.ref.execution_id, if_exists="again")

    for each in children:
        check(each.ref.execution_id.startswith(f"{id}~c"), f"{each.ref.execution_id} isn't derived from {id}")
    check_equal((await parent.ended_link.head()).status, Status.CONTINUED)
    check_equal(rerun.ref.execution_id, failed.ref.execution_id)
    check_equal((await again.head()).status, Status.PENDING)
    await following.claim()
    await following.park(child("exact"))
    await children[0].terminate()
    await following.resume("exact", "exact")


@SUITE.case
async def a_prefix_may_end_in_a_colon(harness: Harness) -> None:
    """The colon sorts between digits and letters, and is no other spelling of a dash."""
    stem = harness.mint_id()
    for ending in (":1", ":a", "-1", "9", "A"):
        await harness.start(execution_id=stem + ending)

    page = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, id_prefix=f"{stem}:"))

    check_equal({head.execution_id for head in page.items}, {f"{stem}:1", f"{stem}:a"})


@SUITE.case
async def other_names_have_no_colon(harness: Harness) -> None:
    """A scope such as `read:orders` ends in a namespace, and a schedule would get round the gate."""
    await check_refused(Invalid, harness.start(namespace=Namespace(f"{harness.namespace}:a")))
    await check_refused(Invalid, harness.store.ask(c.ReadSchedule(namespace=harness.namespace, name="a:b")))
