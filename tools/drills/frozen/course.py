"""Workers are frozen in the middle of their answers, and continued after another worker has answered anew."""

from __future__ import annotations

import asyncio
from pathlib import Path

import loom
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from tests.fixtures.cli.processes import loom_dev
from tools.drills.findings import Findings
from tools.drills.frozen.worker import chat, read_speaker
from tools.drills.holds import Hold
from tools.drills.waiting import wait_for
from tools.drills.workers import Worker, running_workers

CHATS = 16  # at a time
PATIENCE_S = 120
HOLD = "answers.hold"
PROGRAM = "tools.drills.frozen.worker"
ANEW, REFUSED = "answers given anew", "late calls refused"
CONTROL = "negative control: wrong texts of readers that only append"


def run_course(folder: Path, takeovers: int) -> Findings:
    """Freeze workers until so many answers were given anew."""
    with loom_dev(folder) as (_, started):
        words = [started["url"], folder / HOLD]
        with running_workers(folder, PROGRAM, words, words) as workers:
            return asyncio.run(_run(started["url"], folder, workers, takeovers))


async def _run(url: str, folder: Path, workers: list[Worker], takeovers: int) -> Findings:
    findings, turn = Findings((REFUSED, CONTROL)), 0
    async with loom.Client(url) as client:
        while findings.counts[ANEW] < takeovers:
            hold = Hold(folder / HOLD)
            started = [await client.start(chat, f"{turn}.{number}") for number in range(CHATS)]
            speakers: dict[str, int] = {}
            readers = [asyncio.create_task(_read(client, each.id, speakers)) for each in started]
            async with asyncio.timeout(PATIENCE_S):
                await _interrupt(client, workers, speakers)
            hold.release()
            for each, reader in zip(started, readers, strict=True):
                await _compare(client, each.id, await each.result(timeout=60), await reader, findings)
            turn += 1
            print(f"{findings.counts[ANEW]} of {takeovers} {ANEW}", flush=True)
    return findings


async def _interrupt(client: loom.Client, workers: list[Worker], speakers: dict[str, int]) -> None:
    """Freeze the worker with the most answers until the other one gives them anew, and wait for a late call."""
    await wait_for(lambda: len(speakers) == CHATS)
    frozen = max(workers, key=lambda worker: [*speakers.values()].count(worker.pid))
    frozen.freeze()
    lost = [id for id, speaker in speakers.items() if speaker == frozen.pid]
    await wait_for(lambda: frozen.pid not in speakers.values())
    frozen.thaw()
    await wait_for(lambda: _has_refusal(client, lost))


async def _has_refusal(client: loom.Client, ids: list[str]) -> bool:
    return any([(await _read_ownership(client, id)).refusals for id in ids])


async def _read(client: loom.Client, execution_id: str, speakers: dict[str, int]) -> tuple[str, str]:
    """Return the last text that a reader showed, and the text of one that appends each new word.

    Meanwhile keep the pid of the process that answers in `speakers`.
    """
    shown, appended, seen = "", "", 0
    async for update in client.follow(execution_id):
        shown = update.result if update.ended else "".join(update.values)
        if shown:
            speakers[execution_id] = read_speaker(shown)
        if not update.ended:
            appended += "".join(update.values[seen:] if len(update.values) > seen else update.values)
            seen = len(update.values)
    return shown, appended


async def _compare(client: loom.Client, id: str, result: str, read: tuple[str, str], findings: Findings) -> None:
    shown, appended = read
    if shown != result:
        findings.violations.append(f"{id}: a reader ended with {shown!r}, but the result is {result!r}")
    findings.counts[CONTROL] += appended != result
    ownership = await _read_ownership(client, id)
    findings.counts[ANEW] += sum(grant.rule == "claim" for grant in ownership.grants) > 1
    findings.counts[REFUSED] += sum(row.count for row in ownership.refusals)


async def _read_ownership(client: loom.Client, id: str) -> c.Ownership:
    return await client.store.ask(c.ReadOwnership(namespace=Namespace("default"), execution_id=ExecutionId(id)))
