"""Bursts of messages that start their receivers again, while workers and event stores are killed."""

from __future__ import annotations

import asyncio
from collections import Counter, defaultdict, deque
from contextlib import suppress
from pathlib import Path
from random import Random

import loom
from loom.client.event_logs import read_between
from loom.errors import Contended
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.store.digests import chain_id
from tools.drills.again import worker
from tools.drills.again.checks import Run, list_violations
from tools.drills.faults import Faults, running_faults
from tools.drills.findings import Findings
from tools.drills.waiting import wait_for

SENDERS = 8
BURST_MAX = 10
REPEATED = 0.05  # the share of messages after which an earlier one is sent again
SETTLE_S = 3_600
NEEDED = (
    "workers killed",
    "runs that lost a worker",
    "runs started by the end of the last",
    "runs started by a message",
    "runs failed",
    "runs continued",
    "messages sent again",
)


def run_course(folder: Path, messages: int, ids: int, kills: int, without_kafka: bool) -> Findings:
    """Send all messages, wait until no run is open, and check every id."""
    findings = Findings(NEEDED)
    with running_faults(folder, worker.__name__, findings.counts, with_kafka=not without_kafka) as faults:
        asyncio.run(_run(faults, messages // ids, ids, kills, findings))
    return findings


async def _run(faults: Faults, per_id: int, ids: int, kills: int, findings: Findings) -> None:
    async with loom.Client(faults.stack.url) as client:
        senders = _Senders(client, faults, findings.counts, per_id, ids, kills)
        await asyncio.gather(*(senders.send_bursts() for _ in range(SENDERS)))
        async with asyncio.timeout(SETTLE_S):
            await wait_for(lambda: _have_all_ended(client), every_s=1)
        runs = await _read_runs(client, findings.counts)
        findings.violations += (f"audit: {finding}" for finding in await client.audit())
    for id in map(_name, range(ids)):
        findings.violations += (f"{id}: {text}" for text in list_violations(runs[id], per_id))


def _name(nth: int) -> str:
    return f"mailbox-{nth}"


class _Senders:
    """Each id has one sender at a time, so its messages have an order."""

    def __init__(
        self, client: loom.Client, faults: Faults, counts: Counter[str], per_id: int, ids: int, kills: int
    ) -> None:
        self._client, self._faults, self._counts, self._per_id = client, faults, counts, per_id
        self._turns = deque((_name(nth), 0) for nth in range(ids))
        self._kills_every = per_id * ids // (kills + 1) + 1
        self._rng = Random(1)

    async def send_bursts(self) -> None:
        while self._turns:
            id, first = self._turns.popleft()
            end = min(first + self._rng.randint(1, BURST_MAX), self._per_id)
            for number in range(first, end):
                await self._send_next(id, number)
            if end < self._per_id:
                self._turns.append((id, end))

    async def _send_next(self, id: str, number: int) -> None:
        await self._send(id, number)
        self._counts["messages"] += 1
        if self._counts["messages"] % self._kills_every == 0:
            await self._faults.kill()
        if self._rng.random() < REPEATED:
            await self._send(id, self._rng.randint(0, number))
            self._counts["messages sent again"] += 1
        await asyncio.sleep(self._rng.uniform(0, 0.05))

    async def _send(self, id: str, number: int) -> None:
        start = worker.mailbox.options(if_exists="again")
        while True:
            with suppress(Contended):
                await self._client.send(id, "number", number, id=f"m{number}", start=start)
                return


async def _have_all_ended(client: loom.Client) -> bool:
    """Ask for the counts, because one list isn't a snapshot."""
    counts = await client.store.ask(c.CountExecutions(namespace=client.namespace))
    return not any(map(counts.counts.get, LIVE))


async def _read_runs(client: loom.Client, counts: Counter[str]) -> dict[str, list[Run]]:
    """Return the runs of each id, oldest first."""
    runs: dict[str, list[Run]] = defaultdict(list)
    for head in reversed([head async for head in client.list(workflow=worker.mailbox.name)]):
        earlier, run = runs[chain_id(head.ref)], await _read_run(client, head, counts)
        if head.link == 1:
            is_at_end = (
                bool(earlier) and earlier[-1].status == Status.COMPLETED and earlier[-1].ended_at == run.began_at
            )
            counts["runs started by the end of the last" if is_at_end else "runs started by a message"] += 1
        counts.update({f"runs {run.status}": 1, "messages read": len(run.handled), "messages reported": run.reported})
        earlier.append(run)
    return runs


async def _read_run(client: loom.Client, head: Head, counts: Counter[str]) -> Run:
    namespace, id = head.namespace, head.execution_id
    log = [event async for event in read_between(client.store, head.ref, 1, head.last_seq)]
    inbox = await client.store.ask(c.ReadInbox(namespace=namespace, execution_id=id))
    reasons = (await client.why(id)).reasons if inbox.items else ()
    grants = (await client.store.ask(c.ReadOwnership(namespace=namespace, execution_id=id))).grants
    parks = sum(event.kind == EventKind.EXECUTION_SUSPENDED for event in log)
    counts["runs that lost a worker"] += sum(grant.rule == "claim" for grant in grants) > parks + 1
    return Run(
        status=head.status,
        began_at=head.created_at,
        ended_at=head.ended_at,
        consumed=[event.payload.parse()["payload"] for event in log if event.kind == EventKind.MESSAGE_CONSUMED],
        handled=[number for event in log if event.kind == "handled" for number in event.payload.parse()],
        unread=[message.payload.parse() for message in inbox.items],
        reported=sum(reason.count or 0 for reason in reasons if reason.code == "never-read"),
    )
