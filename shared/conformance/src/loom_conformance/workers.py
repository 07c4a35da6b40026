"""The list of workers."""

from __future__ import annotations

from typing import Any

from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.store import busy_processes
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal
from loom_conformance.harness import Harness, mint_grant_secret

SUITE = Suite("workers")
HOUR_MS = 3_600_000


async def _poll(harness: Harness, owner: str, *workflows: str, queue: str | None = None) -> None:
    at: dict[str, Any] = {"namespace": harness.namespace, "queue": queue or harness.queue}
    await harness.store.ask(
        c.ClaimRunnable(**at, workflows=workflows, max=1, grant_secret=mint_grant_secret(), owner=owner)
    )
    await harness.pass_time(2)


async def _list(harness: Harness, **members: Any) -> tuple[list[tuple[str, int]], bool]:
    found = await harness.store.ask(c.ListWorkers(namespace=harness.namespace, queue=harness.queue, **members))
    return [(item.owner, item.workflows) for item in found.items], found.more


@SUITE.case
async def workers_are_listed_by_name_with_their_workflows(harness: Harness) -> None:
    """Workers of other queues are left out."""
    await _poll(harness, "b", "order@1", "order@2")
    await _poll(harness, "a", "order@1")
    await _poll(harness, "c", "order@1", queue=f"{harness.queue}-2")

    check_equal(await _list(harness), ([("a", 1), ("b", 2)], False))
    check_equal(await _list(harness, workflow_key="order@2"), ([("b", 1)], False))
    check_equal(await _list(harness, limit=1), ([("a", 1)], True))


@SUITE.case
async def a_worker_that_has_stopped_polling_is_not_listed(harness: Harness) -> None:
    """Otherwise each deployment would make the list longer."""
    await _poll(harness, "old", "order@1")
    await harness.pass_days(1)
    await _poll(harness, "new", "order@1")

    check_equal(await _list(harness), ([("new", 1)], False))


@SUITE.case
async def a_full_worker_is_listed_while_it_holds_a_lease(harness: Harness) -> None:
    """It doesn't poll for hours. A workflow that its last poll left out isn't among its own."""
    await _poll(harness, "full", "order@1")
    await harness.pass_days(1)
    for owner in ("full", "stopped"):
        await _poll(harness, owner, "order@2", "refund@2")
    owned = [await harness.start() for _ in range(2)]
    for execution in owned:
        await execution.claim(HOUR_MS, owner="full")

    for _ in range(3):
        await harness.turn_clock(HOUR_MS - 1_000)
        for execution in owned:
            await execution.renew(HOUR_MS)
    await _poll(harness, "idle", "order@2")

    found = await harness.store.ask(c.ListWorkers(namespace=harness.namespace, queue=harness.queue))
    check_equal([(each.owner, each.workflows, each.running) for each in found.items], [("full", 2, 2), ("idle", 1, 0)])
    check_equal(await _list(harness, workflow_key="refund@2"), ([("full", 1)], False))
    waiting = await harness.start(workflow="refund", code_version="2")
    why = await harness.store.ask(c.ReadWhy(namespace=harness.namespace, execution_id=waiting.ref.execution_id))
    check_equal(why.reasons[0].code, "workers-full")

    await harness.turn_clock(HOUR_MS)

    check_equal(await _list(harness), ([], False))


@SUITE.case
async def busy_processes_only_count_under_their_owner(harness: Harness) -> None:
    """The notice of a running execution explains the wait of another one, but only of the workflows that it names."""
    await _poll(harness, "full", "order@1", "refund@1")
    running = await harness.start()
    await running.claim(HOUR_MS, owner="full")
    await running.put_transcript(busy_processes.REF, busy_processes.write_notice("render", ["order@1"]))
    order = await harness.start(workflow="order", code_version="1")
    refund = await harness.start(workflow="refund", code_version="1")
    await harness.turn_clock(600_000)

    check_equal(await _read_full(harness, order.ref.execution_id), ("full", "render"))
    check_equal(await _read_full(harness, refund.ref.execution_id), (None, None))

    await running.release()
    await running.claim(HOUR_MS, owner="full")

    check_equal(await _read_full(harness, order.ref.execution_id), (None, None))


async def _read_full(harness: Harness, id: ExecutionId) -> tuple[str | None, str | None]:
    reason = (await harness.store.ask(c.ReadWhy(namespace=harness.namespace, execution_id=id))).reasons[0]
    check_equal(reason.code, "workers-full")
    return reason.owner, reason.detail
