"""The processes that run the parts. A part that raises an error, or whose process dies, fails alone."""

from __future__ import annotations

import gc
import multiprocessing
import os
import signal
import traceback
from collections import deque
from collections.abc import Generator, Iterable
from contextlib import suppress
from itertools import chain, islice
from multiprocessing.connection import wait
from threading import Thread
from typing import TYPE_CHECKING

import uvloop

from tests.fixtures.postgres import Postgres
from tools.drills.interleavings.parts import Part, Report, run_part
from tools.drills.interleavings.plays import run_server

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

PARTS_PER_DATABASE = 100
"""Deleted scenarios leave dead rows, which slow down later ones. A new database must compile its functions again."""
REPLACEMENTS_MAX = 10
"""If more processes die, the cause is probably not in their parts. The remaining parts are then left out."""
ALLOCATIONS_PER_COLLECTION = 50_000
"""With Python's default, the garbage collector keeps visiting the objects of interleavings that are still running."""


def run_parts(postgres: Postgres, parts: Iterable[Part], *, jobs: int, most: int) -> Generator[Report]:
    """Run the parts in `jobs` processes, and yield each report as its part ends."""
    waiting = deque(parts)
    busy = [_Job(postgres.url, most).give(waiting.popleft()) for _ in range(min(jobs, len(waiting)))]
    replacements = 0
    try:
        while busy:
            ready = wait([job.pipe for job in busy])
            job = next(job for job in busy if job.pipe in ready)
            yield job.take_report()
            if waiting and not job.has_died:
                job.give(waiting.popleft())
                continue
            busy.remove(job)
            job.end()
            if waiting and replacements < REPLACEMENTS_MAX:
                replacements += 1
                busy.append(_Job(postgres.url, most).give(waiting.popleft()))
    finally:
        for job in busy:
            job.process.kill()
            job.process.join()


class _Job:
    """A process that gets one part at a time, because some take much longer than others."""

    part: Part

    def __init__(self, url: str, most: int) -> None:
        spawn = multiprocessing.get_context("spawn")
        self.has_died = False
        self.pipe, theirs = spawn.Pipe()
        self.process = spawn.Process(target=_work, args=(url, most, theirs), daemon=True)
        self.process.start()
        theirs.close()

    def give(self, part: Part) -> _Job:
        self.part = part
        with suppress(OSError):  # `take_report` reports a death
            self.pipe.send(part)
        return self

    def take_report(self) -> Report:
        try:
            report: Report = self.pipe.recv()
        except (EOFError, OSError):
            self.has_died = True
            self.process.join()
            return _report_crash(self.part, f"its process ended with exit code {self.process.exitcode}")
        return report

    def end(self) -> None:
        """Let the process drop its database, and wait for its end."""
        with suppress(OSError):
            self.pipe.send(None)
        self.process.join()
        self.pipe.close()


def _work(url: str, most: int, pipe: Connection) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl-C
    Thread(target=_end_with_parent, daemon=True).start()
    gc.set_threshold(ALLOCATIONS_PER_COLLECTION)
    uvloop.run(_run_given_parts(Postgres(url), most, pipe))


async def _run_given_parts(postgres: Postgres, most: int, pipe: Connection) -> None:
    given = iter(pipe.recv, None)
    for first in given:
        async with run_server(postgres, sessions=4) as server:
            for part in chain([first], islice(given, PARTS_PER_DATABASE - 1)):
                try:
                    pipe.send(await run_part(postgres, server, part, most))
                except Exception:
                    pipe.send(_report_crash(part, traceback.format_exc()))
                    break  # its sessions may still hold locks


def _report_crash(part: Part, why: str) -> Report:
    return Report(part=part, violations=[f"{part.name} crashed: {why}"])


def _end_with_parent() -> None:
    parent = multiprocessing.parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)
