"""Workers are frozen in the middle of their answers, and continued after another worker has answered anew."""

from __future__ import annotations

import asyncio
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import loom
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from tests.fixtures.cli.processes import environ, loom_dev
from tests.fixtures.paths import ROOT
from tools.drills.frozen.worker import chat, read_speaker
from tools.drills.holds import Hold

CHATS = 16  # at a time
PATIENCE_S = 120
LOOK_S = 0.05
HOLD = "answers.hold"


@dataclass(slots=True)
class Findings:
    """The result of a course.

    `takeovers`: answers that a second worker gave anew. `mixed`: readers whose text isn't the recorded result.
    `refused`: late calls of frozen workers that the store refused. `appended`: readers that only append, and so got a
    wrong text.
    """

    takeovers: int = 0
    mixed: int = 0
    refused: int = 0
    appended: int = 0

    @property
    def holds(self) -> bool:
        """Return whether no reader was wrong, and the negative control was."""
        return not self.mixed and self.refused > 0 and self.appended > 0

    def __str__(self) -> str:
        return (
            f"answers given anew {self.takeovers} · wrong texts {self.mixed} · late calls refused {self.refused} · "
            f"negative control: readers that only append were wrong {self.appended} times"
        )


def run_course(folder: Path, takeovers: int, say: Callable[[str], None] = print) -> Findings:
    """Freeze workers until so many answers were given anew."""
    with loom_dev(folder) as (_, started), two_workers(folder, started["url"]) as workers:
        return asyncio.run(_run(started["url"], folder, workers, takeovers, say))


@contextmanager
def two_workers(folder: Path, url: str) -> Iterator[list[subprocess.Popen[bytes]]]:
    """Run two workers. Kill them at the end."""
    words = [sys.executable, "-m", "tools.drills.frozen.worker", url, folder / HOLD]
    with (folder / "workers.log").open("wb") as log:
        workers = [subprocess.Popen(words, cwd=ROOT, env=environ(), stderr=log) for _ in range(2)]
        try:
            yield workers
        finally:
            for worker in workers:
                worker.kill()
                worker.wait()


async def _run(
    url: str, folder: Path, workers: list[subprocess.Popen[bytes]], takeovers: int, say: Callable[[str], None]
) -> Findings:
    findings, turn = Findings(), 0
    async with loom.Client(url) as client:
        while findings.takeovers < takeovers:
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
            say(str(findings))
    return findings


async def _interrupt(client: loom.Client, workers: list[subprocess.Popen[bytes]], speakers: dict[str, int]) -> None:
    """Freeze the worker with the most answers until the other one gives them anew, and wait for a late call."""
    await _until(lambda: len(speakers) == CHATS)
    frozen = max(workers, key=lambda worker: [*speakers.values()].count(worker.pid))
    frozen.send_signal(signal.SIGSTOP)
    lost = [id for id, speaker in speakers.items() if speaker == frozen.pid]
    await _until(lambda: frozen.pid not in speakers.values())
    frozen.send_signal(signal.SIGCONT)
    while not any([(await _read_ownership(client, id)).refusals for id in lost]):  # noqa: ASYNC110 - another process
        await asyncio.sleep(LOOK_S)


async def _until(holds: Callable[[], bool]) -> None:
    while not holds():  # noqa: ASYNC110 - any of the readers may change it
        await asyncio.sleep(LOOK_S)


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
    findings.mixed += shown != result
    findings.appended += appended != result
    ownership = await _read_ownership(client, id)
    findings.takeovers += sum(grant.rule == "claim" for grant in ownership.grants) > 1
    findings.refused += sum(row.count for row in ownership.refusals)


async def _read_ownership(client: loom.Client, id: str) -> c.Ownership:
    return await client.store.ask(c.ReadOwnership(namespace=Namespace("default"), execution_id=ExecutionId(id)))
