"""Polls of full workers, which leave work that is like their backlog to other workers."""

from __future__ import annotations

from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.flow import TENANT, check_polled, name_queue
from loom_conformance.harness import WORKFLOW, Harness, mint_grant_secret

SUITE = Suite("backlogs")
BOTH = (f"{WORKFLOW}@0", "other@0")


def _backlog_of(*groups: str | None, priority: int = 0) -> c.WorkerBacklog:
    kinds = tuple(c.KindOfWork(workflow_key=BOTH[0], group=group) for group in groups)
    return c.WorkerBacklog(priority=priority, kinds=kinds)


@SUITE.case
async def a_backlog_leaves_its_own_workflow_untouched(harness: Harness) -> None:
    """In a queue without groups, among plain executions beside groups, and within a group."""
    for group in (None, TENANT):
        alike, other = await harness.start(group=group), await harness.start(group=group, workflow="other")

        async with harness.check_unchanged(alike):
            await check_polled(harness, other, workflows=BOTH, backlog=_backlog_of(None, TENANT))


@SUITE.case
async def a_backlog_admits_other_groups_and_higher_priorities(harness: Harness) -> None:
    """Other polls get the rest, in its order."""
    alike = [await harness.start(group=TENANT, priority=5) for _ in range(2)]
    lower = [await harness.start(group="other", priority=4), await harness.start()]
    neighbour, higher = await harness.start(priority=5), await harness.start(group=TENANT, priority=6)

    await check_polled(harness, higher, neighbour, backlog=_backlog_of(TENANT, priority=5))

    await check_polled(harness, *alike, *lower)


@SUITE.case
async def a_backlog_admits_a_cancelled_execution_within_its_limit(harness: Harness) -> None:
    """I3: a retry gets the same one. A pause holds it."""
    _, first, second = waiting = [await harness.start_owned(group=TENANT) for _ in range(3)]
    for execution in waiting:
        await execution.release()
    await first.cancel()
    await second.cancel()
    await harness.store.ask(c.SetLimit(**name_queue(harness), group=TENANT, running=1))
    backlog, secret = _backlog_of(TENANT), mint_grant_secret()
    await harness.store.ask(c.PauseQueue(**name_queue(harness)))
    await check_polled(harness, backlog=backlog)
    await harness.store.ask(c.ResumeQueue(**name_queue(harness)))
    await check_polled(harness, backlog=backlog, workflows=BOTH[1:])
    await check_polled(harness, backlog=backlog, quarantined=True)

    (claimed,) = await check_polled(harness, first, backlog=backlog, grant_secret=secret)

    await check_polled(harness, first, backlog=backlog, grant_secret=secret)
    await check_polled(harness, backlog=backlog)
    await claimed.end()
    await check_polled(harness, second, backlog=backlog)
