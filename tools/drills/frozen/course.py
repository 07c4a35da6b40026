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
from tools.drills.frozen.worker import chat

CHATS = 16  # at a time
FROZEN_S = 4.0  # longer than a lease and the next claim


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
        return asyncio.run(_run(started["url"], workers, takeovers, say))


@contextmanager
def two_workers(folder: Path, url: str) -> Iterator[list[subprocess.Popen[bytes]]]:
    """Run two workers. Kill them at the end."""
    script = Path(__file__).with_name("worker.py")
    with (folder / "workers.log").open("wb") as log:
        workers = [subprocess.Popen([sys.executable, script, url], env=environ(), stderr=log) for _ in range(2)]
        try:
            yield workers
        finally:
            for worker in workers:
                worker.kill()
                worker.wait()


async def _run(
    url: str, workers: list[subprocess.Popen[bytes]], takeovers: int, say: Callable[[str], None]
) -> Findings:
    findings, turn = Findings(), 0
    async with loom.Client(url) as client:
        while findings.takeovers < takeovers:
            started = [await client.start(chat, f"{turn}.{number}") for number in range(CHATS)]
            readers = [asyncio.create_task(_read(client, each.id)) for each in started]
            await asyncio.sleep(0.5)
            frozen = workers[turn % 2]
            frozen.send_signal(signal.SIGSTOP)
            await asyncio.sleep(FROZEN_S)
            frozen.send_signal(signal.SIGCONT)
            for each, reader in zip(started, readers, strict=True):
                await _compare(client, each.id, await each.result(timeout=60), await reader, findings)
            turn += 1
            say(str(findings))
    return findings


async def _read(client: loom.Client, execution_id: str) -> tuple[str, str]:
    """Return the last text that a reader showed, and the text of one that appends each new word."""
    shown, appended, seen = "", "", 0
    async for update in client.follow(execution_id):
        shown = update.result if update.ended else "".join(update.values)
        if not update.ended:
            appended += "".join(update.values[seen:] if len(update.values) > seen else update.values)
            seen = len(update.values)
    return shown, appended


async def _compare(client: loom.Client, id: str, result: str, read: tuple[str, str], findings: Findings) -> None:
    shown, appended = read
    findings.mixed += shown != result
    findings.appended += appended != result
    at = {"namespace": Namespace("default"), "execution_id": ExecutionId(id)}
    ownership = await client.store.ask(c.ReadOwnership(**at))  # type: ignore[arg-type]
    findings.takeovers += sum(grant.rule == "claim" for grant in ownership.grants) > 1
    findings.refused += sum(row.count for row in ownership.refusals)
