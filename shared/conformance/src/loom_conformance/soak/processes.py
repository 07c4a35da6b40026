"""The writers' processes. The parent collects their reports and stops them."""

from __future__ import annotations

import asyncio
import multiprocessing
import signal
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractAsyncContextManager, contextmanager
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from multiprocessing.synchronize import Event
from random import Random

from loom.stores.event_store import EventStore
from loom_conformance.soak.observations import Observation
from loom_conformance.soak.writer import Ground, Writer
from loom_conformance.subject import Subject

OpenStore = Callable[[], AbstractAsyncContextManager[EventStore]]
"""A function that opens the store in each process. Must be picklable, like a module's function or a `partial`."""

POLL_S = 0.1
STOP_S = 30.0

Report = Observation | str
"""An observation, or why a writer has failed."""


def run_writers(
    open_store: OpenStore, ground: Ground, writers: int, is_enough: Callable[[Report], bool], *, limit_s: float
) -> None:
    """Run the writers until `is_enough` returns True for a report, or `limit_s` has passed. Blocks until they end."""
    context = multiprocessing.get_context("forkserver")  # a fork of this process would share its connections
    context.set_forkserver_preload(["__main__", __name__])  # saves each process their imports
    stop, until = context.Event(), time.monotonic() + limit_s
    with _start(context, writers, (open_store, ground, stop)) as started:
        while started and time.monotonic() < until + STOP_S:
            if time.monotonic() > until:
                stop.set()
            for pipe in wait(list(started), POLL_S):
                assert isinstance(pipe, Connection)
                report = _receive(pipe, started)
                if report is not None and is_enough(report) and not stop.is_set():
                    stop.set()
                    until = time.monotonic()
        for _ in started:
            is_enough(f"a writer did not stop within {STOP_S:g} s")


@contextmanager
def _start(
    context: multiprocessing.context.ForkServerContext,  # type: ignore[name-defined, unused-ignore]  # not on Windows
    writers: int,
    given: tuple[OpenStore, Ground, Event],
) -> Iterator[dict[Connection, BaseProcess]]:
    """Yield the processes by the pipes on which they report. Kill those that are left."""
    started: dict[Connection, BaseProcess] = {}
    try:
        for _ in range(writers):
            ours, theirs = context.Pipe(duplex=False)
            started[ours] = context.Process(target=_write, args=(*given, theirs), daemon=True)
            started[ours].start()
            theirs.close()
        yield started
    finally:
        for process in started.values():
            process.kill()


def _receive(pipe: Connection, started: dict[Connection, BaseProcess]) -> Report | None:
    """Return the next report. At the end of the pipe, remove it and return why the process failed, if it did."""
    try:
        report: Report = pipe.recv()
    except EOFError:
        process = started.pop(pipe)
        process.join()
        return f"a writer exited with {process.exitcode}" if process.exitcode else None
    return report


def _write(open_store: OpenStore, ground: Ground, stop: Event, reports: Connection) -> None:
    """Write until `stop` is set. The main function of each process."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches all processes, but the parent stops the writers

    async def write() -> None:
        async with open_store() as store:
            writer = Writer(Subject(name="soak", store=store), ground, reports.send, Random())
            while not stop.is_set():
                await writer.take_turn()

    try:
        asyncio.run(write())
    except Exception as error:
        reports.send(f"a writer failed: {type(error).__name__}: {error}")
