"""The fleet: which instances report to the store, and which feature gates are on.

A gate applies to the whole store. So only a store with a test hook has one switched, never somebody's installation.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from loom.errors import FleetBehind, Invalid
from loom.kernel import calls as c
from loom.kernel.model.gates import (
    FEATURES,
    REDRIVES,
    REPLAY_4,
    REPLAY_5,
    REPLAY_6,
    REPLAY_7,
    REPLAY_8,
    REPLAY_9,
    REPLAY_10,
    REPLAY_11,
    REPLAY_12,
    UNAWAITED_STEPS,
)
from loom.kernel.model.heads import Node
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import Harness, mint
from loom_conformance.subject import NotReachable

SUITE = Suite("fleet")


@asynccontextmanager
async def _instance(harness: Harness) -> AsyncIterator[str]:
    """Yield the name of a new instance. In the end it knows all features, so that it keeps back no gate."""
    instance = mint("node")
    try:
        yield instance
    finally:
        await harness.send_heartbeat(instance)


async def _switch(harness: Harness, name: str, on: bool) -> tuple[str, ...]:
    return (await harness.store.ask(c.SwitchFeature(name=name, on=on))).features


async def _read_gates(harness: Harness) -> tuple[str, ...]:
    return (await harness.store.ask(c.ReadStore())).features


async def _nodes(harness: Harness, instance: str) -> list[Node]:
    return [node for node in (await harness.store.ask(c.ReadStore())).fleet if node.instance == instance]


@SUITE.case
async def a_new_log_gets_the_newest_rules_whose_gates_are_on(harness: Harness) -> None:
    """I56: the seventh set relies on the events of the fifth and sixth number. A child and a next run follow suit."""
    without = {REDRIVES: 12, REPLAY_12: 11, REPLAY_11: 10, REPLAY_10: 9, REPLAY_9: 8, REPLAY_8: 7}
    without |= {REPLAY_7: 4, REPLAY_6: 4, REPLAY_5: 4, REPLAY_4: 3}
    for gate, rules in without.items():
        async with harness.gate_off(gate):
            first = await harness.start_owned()
            logs = [await first.head(), await (await first.start_child("kid")).head()]
            logs.append(await (await first.continue_as_new()).head())

        check_equal([(head.replay, head.replay_rules) for head in logs], [(rules, rules)] * 3)


@SUITE.case
async def a_run_records_whether_it_waits_for_unawaited_steps(harness: Harness) -> None:
    """A child and a next run follow the gate, and not their parent or predecessor."""
    async with harness.gate_off(UNAWAITED_STEPS):
        first = await harness.start_owned()
        without = [first, await first.start_child("early"), await (await harness.start_owned()).continue_as_new()]
    check_equal([(await each.head()).skips_unawaited for each in without], [True] * 3)

    later = [await harness.start(), await first.start_child("late"), await first.continue_as_new()]
    check_equal([(await each.head()).skips_unawaited for each in later], [None] * 3)


@SUITE.case
async def a_gate_that_an_operator_turns_off_is_kept_off(harness: Harness) -> None:
    """Such a gate needs no attention."""
    async with harness.gate_off(REPLAY_9):
        check_equal((await harness.store.ask(c.ReadStore())).kept_off, (REPLAY_9,))
        check_equal((await harness.store.ask(c.ListNamespaceNeeds(namespace=harness.namespace))).gates, ())
    check_equal((await harness.store.ask(c.ReadStore())).kept_off, ())


@SUITE.case
async def an_instance_that_sent_a_heartbeat_is_in_the_fleet(harness: Harness) -> None:
    """Each instance has one row with its last heartbeat. A heartbeat returns the feature gates that are on."""
    async with _instance(harness) as instance:
        gates = await harness.send_heartbeat(instance, ())
        (first,) = await _nodes(harness, instance)
        await harness.pass_time(20)
        await harness.send_heartbeat(instance, (*FEATURES, "of-a-newer-version"))
        (second,) = await _nodes(harness, instance)

    check_equal(gates, await _read_gates(harness))
    check_equal((first.role, first.version, first.features), ("conformance", "0.1.0", ()))
    check_equal(second.features, (*FEATURES, "of-a-newer-version"))
    check(second.seen_at > first.seen_at, "the time of the last heartbeat is kept")


@SUITE.case
async def a_feature_unknown_to_a_live_instance_stays_off(harness: Harness) -> None:
    """I56: a feature can't be switched on while a live instance doesn't know it. It can always be switched off."""
    if harness.subject.hook is None:
        raise NotReachable("switches a feature gate, so it needs a store that exists only for tests, with a test hook")
    before = await _read_gates(harness)
    others = tuple(name for name in before if name != REDRIVES)

    async with _instance(harness) as instance:
        await harness.send_heartbeat(instance, ())
        check_equal(await _switch(harness, REDRIVES, False), others)
        check_equal(await _switch(harness, REDRIVES, False), others)

        await check_refused(FleetBehind, _switch(harness, REDRIVES, True))
        check_equal(await harness.send_heartbeat(instance, ()), others, "the gates after the refusal")

    check_equal(set(await _switch(harness, REDRIVES, True)), {REDRIVES, *others})
    check_equal(await _switch(harness, REDRIVES, REDRIVES in before), before)


@SUITE.case
async def an_instance_that_is_behind_is_reported_even_if_the_gate_is_on(harness: Harness) -> None:
    """I56: switching on a gate that is already on checks the fleet, too. The refusal changes no gate."""
    before = await _read_gates(harness)
    if REDRIVES not in before:
        raise NotReachable(f"needs the feature gate {REDRIVES} to be on")

    async with _instance(harness) as instance:
        await harness.send_heartbeat(instance, ())
        await check_refused(FleetBehind, _switch(harness, REDRIVES, True))

    check_equal(await _read_gates(harness), before)


@SUITE.case
async def an_unknown_feature_cannot_be_switched_on(harness: Harness) -> None:
    """An unknown feature can't be switched on, so that a typo has no effect."""
    before = await _read_gates(harness)

    await check_refused(Invalid, _switch(harness, mint("feature"), True))

    check_equal(await _read_gates(harness), before)
