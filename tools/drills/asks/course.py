"""Requests while workers and event stores are killed and frozen, then races of two deciders and a timeout."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from random import Random
from typing import Any

import loom
from loom.client.event_logs import read_between
from loom.errors import AlreadyDecided, Contended
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Head
from tests.fixtures.stack import Stack
from tools.drills.asks import worker
from tools.drills.asks.worker import LEASE_MS, race, tally
from tools.drills.faults import Faults, running_faults
from tools.drills.findings import Findings
from tools.drills.waiting import wait_for

TALLIES, CALLERS = 5, 10
KILLS_EVERY = 125  # asks
TIMEOUT_S, SPREAD_S = 2.0, 0.1  # of a race; its deciders come within this time before or after the timeout
RACES_AT_ONCE = 5
PATIENCE_S = 180
FROZEN_S = 2 * LEASE_MS / 1000  # so that the worker loses its executions
REPLY_SURFACES = ("events", "park")  # a reply travels in an append, or with the park that follows it
SETTINGS = {"LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS": "1000"}  # no quarantine: nobody would thaw the process of a trial
NEEDED = ("workers killed", "late writes refused", "races won by a decider", "races won by the timeout")


def run_course(folder: Path, asks: int, races: int, without_kafka: bool) -> Findings:
    """Run both parts on one stack."""
    findings = Findings(NEEDED)
    with running_faults(folder, worker.__name__, findings.counts, with_kafka=not without_kafka, **SETTINGS) as faults:
        asyncio.run(_run(faults, asks, races, findings))
    return findings


async def _run(faults: Faults, asks: int, races: int, findings: Findings) -> None:
    thawing = asyncio.create_task(faults.thaw_forever(FROZEN_S))
    async with loom.Client(faults.stack.url) as client:
        replies = await _ask_all(client, faults, asks)
        assert await wait_for(lambda: _are_parked(client), PATIENCE_S), "a tally doesn't come to rest"
        await _check_replies(client, replies, findings)
        await _race_all(faults.stack, client, races, findings)
    thawing.cancel()


async def _ask_all(client: loom.Client, faults: Faults, asks: int) -> dict[int, Any]:
    replies: dict[int, Any] = {}

    async def call(numbers: Iterator[int]) -> None:
        for number in numbers:
            if number % KILLS_EVERY == KILLS_EVERY - 1:
                await faults.kill()
            replies[number] = await _ask(client, number)

    numbers = iter(range(asks))
    await asyncio.gather(*(call(numbers) for _ in range(CALLERS)))
    return replies


async def _ask(client: loom.Client, number: int) -> Any:
    while True:
        with suppress(Contended):
            return await client.ask(
                f"tally-{number % TALLIES}", "count", number, id=f"m{number}", start=tally, timeout=PATIENCE_S
            )


async def _are_parked(client: loom.Client) -> bool:
    """A tally may continue as new after its last reply, which renames a run that a list has returned."""
    return len([head async for head in client.list(workflow="tally", statuses=["parked"])]) == TALLIES


async def _check_replies(client: loom.Client, replies: dict[int, Any], findings: Findings) -> None:
    """Compare the callers' replies with those in the logs, with a retry's, and with the numbers from 1 on."""
    logged = [reply async for head in client.list(workflow="tally") for reply in await _read(client, head, findings)]
    findings.counts["asks"] = len(replies)
    if sorted(logged, key=lambda reply: reply["asked"]) != [replies[number] for number in sorted(replies)]:
        findings.violations.append(f"the {len(logged)} replies in the logs are not those that the callers got")
    for number, reply in replies.items():
        if reply["asked"] != number or await _ask(client, number) != reply:
            findings.violations.append(f"request {number} got {reply}, and its retry or its content differs")
    for nth in range(TALLIES):
        given = sorted(reply["number"] for number, reply in replies.items() if number % TALLIES == nth)
        if given != list(range(1, len(given) + 1)):
            findings.violations.append(f"tally-{nth} has counted a request twice, or not at all")


async def _read(client: loom.Client, head: Head, findings: Findings) -> list[Any]:
    """Return the replies of one run. Each must come from the process that held the newest token at its time."""
    ownership = await client.store.ask(c.ReadOwnership(namespace=head.namespace, execution_id=head.execution_id))
    late = [row for row in ownership.refusals if row.surface in REPLY_SURFACES]
    findings.counts["late writes refused"] += sum(row.count for row in late)
    replies = []
    async for event in read_between(client.store, head.ref, 1, head.last_seq):
        if event.kind == EventKind.EXECUTION_MESSAGE_REPLIED:
            replies.append(event.payload.parse()["payload"])
            owner = next(grant.owner for grant in ownership.grants if grant.token == event.fence) or ""
            is_late = any(grant.token > event.fence and grant.at < event.recorded_at for grant in ownership.grants)
            if is_late or not owner.startswith(f"pid{replies[-1]['pid']}-"):
                findings.violations.append(f"{head.execution_id}: event {event.seq} is a reply of a lost owner")
    return replies


async def _race_all(stack: Stack, client: loom.Client, races: int, findings: Findings) -> None:
    rng, room = Random(1), asyncio.Semaphore(RACES_AT_ONCE)

    async def run(number: int) -> None:
        async with room:
            await _race(client, {"ada": ada, "bob": bob}, f"race-{number}", rng.uniform(-SPREAD_S, SPREAD_S), findings)

    one, other = stack.of("event-store")
    async with loom.Client(one.url) as ada, loom.Client(other.url) as bob:
        await asyncio.gather(*map(run, range(races)))


async def _race(
    client: loom.Client, deciders: dict[str, loom.Client], id: str, offset_s: float, findings: Findings
) -> None:
    """Let both decide at once, `offset_s` from the timeout. All three, and the workflow, must agree on the winner."""
    execution = await client.start(race.options(id=id), TIMEOUT_S)
    requested = None
    while requested is None:
        await asyncio.sleep(0.1)
        requested = await anext((e async for e in client.events(id) if e.kind.endswith("APPROVAL_REQUESTED")), None)
    await asyncio.sleep(requested.recorded_at / 1000 + TIMEOUT_S + offset_s - time.time())
    tries = await asyncio.gather(*(_decide(decider, id, name) for name, decider in deciders.items()))
    winner = await execution.result(timeout=120)
    closed = [
        event.payload["decided_by"] async for event in client.events(id) if event.kind.endswith("APPROVAL_CLOSED")
    ]
    findings.counts["races won by the timeout" if winner is None else "races won by a decider"] += 1
    if closed != [winner] or tries != [(name == winner, winner) for name in deciders]:
        findings.violations.append(f"{id}: the workflow got {winner}, the log has {closed}, the deciders got {tries}")


async def _decide(client: loom.Client, id: str, name: str) -> tuple[bool, str | None]:
    """Return whether this decision counts, and who was first."""
    try:
        return True, (await client.decide(id, "go", True, decided_by=name)).decided_by
    except AlreadyDecided as error:
        return False, error.extensions.get("decided_by")
