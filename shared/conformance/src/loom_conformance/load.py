"""The places that a queue needs."""

from __future__ import annotations

from typing import Any

from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal
from loom_conformance.flow import TENANT, name_queue, poll
from loom_conformance.harness import SHORT_LEASE_MS, Harness
from loom_conformance.waits import message

SUITE = Suite("load")

LONG_MS = 3_600_000


async def _check_load(harness: Harness, *, running: int, waiting: int) -> None:
    load = await harness.store.ask(c.ReadLoad(**name_queue(harness)))
    check_equal(load, c.Load(places=running + waiting, running=running, waiting=waiting, more=False))


async def _start(harness: Harness, count: int, **members: Any) -> None:
    for _ in range(count):
        await harness.start(**members)


@SUITE.case
async def running_and_claimable_executions_count(harness: Harness) -> None:
    """Parked, delayed and ended ones don't, nor do those of other queues."""
    await _check_load(harness, running=0, waiting=0)
    await harness.start_ended()
    await harness.start_parked(message("never"))
    await harness.start_owned()
    await harness.start_runnable()
    await harness.start(queue=f"{harness.queue}-other")
    kinds: tuple[dict[str, Any], ...] = ({}, {"priority": 1}, {"group": TENANT}, {"group": TENANT, "priority": 1})
    for members in kinds:
        await harness.start(**members)
        await harness.start(**members, delay_ms=LONG_MS)

    await _check_load(harness, running=1, waiting=5)
    await poll(harness)
    await _check_load(harness, running=6, waiting=0)


@SUITE.case
async def expired_leases_and_delays_need_a_worker(harness: Harness) -> None:
    """A queue whose workers have all died must get new ones, although no poll has noticed anything."""
    await harness.start(group=TENANT, delay_ms=SHORT_LEASE_MS)
    await harness.start(delay_ms=SHORT_LEASE_MS)
    await poll(harness, workflows=("other@0",))
    await harness.start_owned(SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS + 1)

    await _check_load(harness, running=0, waiting=3)


@SUITE.case
async def a_group_counts_up_to_its_free_slots(harness: Harness) -> None:
    """Also before the first poll, and between an end and the next poll."""
    await harness.store.ask(c.SetLimit(**name_queue(harness), group="*", running=2))
    await harness.store.ask(c.SetLimit(**name_queue(harness), group="spam", running=0))
    for group, count in ((TENANT, 5), ("small", 1), ("spam", 3)):
        await _start(harness, count, group=group)
    await _check_load(harness, running=0, waiting=3)

    first, *_ = await poll(harness)
    await _check_load(harness, running=3, waiting=0)
    await first.end()
    await _check_load(harness, running=2, waiting=1)
    await harness.store.ask(c.UnsetLimit(**name_queue(harness), group="spam"))
    await _check_load(harness, running=2, waiting=3)


@SUITE.case
async def an_open_limit_only_holds_new_executions(harness: Harness) -> None:
    """A child that shares its parent's slot needs a worker, or the group would never go on."""
    await harness.store.ask(c.SetLimit(**name_queue(harness), group="*", open=1))
    await _start(harness, 3, group=TENANT)
    await _check_load(harness, running=0, waiting=1)

    (parent,) = await poll(harness)
    await parent.start_child("child")
    await parent.park(message("never"))
    await _check_load(harness, running=0, waiting=1)


@SUITE.case
async def a_paused_queue_only_needs_its_running_executions(harness: Harness) -> None:
    """Their workers must stay until they are done."""
    await harness.start_owned()
    await harness.start()
    await harness.start(group=TENANT)

    await harness.store.ask(c.PauseQueue(**name_queue(harness)))
    await _check_load(harness, running=1, waiting=0)
    await harness.store.ask(c.ResumeQueue(**name_queue(harness)))
    await _check_load(harness, running=1, waiting=2)
