"""Runs programs against a store one call at a time, in a given order, with crashes."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from itertools import product
from typing import Any

from loom.kernel.calls import Call
from loom.stores.event_store import EventStore

Program = Callable[[EventStore], Awaitable[Any]]


class _GatedStore:
    """A store that keeps each call back until its program may take a step."""

    def __init__(self, store: EventStore, program: SteppedProgram) -> None:
        self._store = store
        self._player = program

    async def ask(self, call: Call[Any]) -> Any:
        await self._player.turn()
        return await self._store.ask(call)


class SteppedProgram:
    """A program that makes one call to the store per step. To crash it, take no further step and call `crash`."""

    def __init__(self, store: EventStore, program: Program) -> None:
        self._turns = asyncio.Semaphore(0)
        self._at_gate = asyncio.Event()
        self._task = asyncio.ensure_future(self._run(program, _GatedStore(store, self)))

    async def _run(self, program: Program, store: EventStore) -> Any:
        try:
            return await program(store)
        finally:
            self._at_gate.set()

    async def turn(self) -> None:
        self._at_gate.set()
        await self._turns.acquire()

    async def step(self) -> None:
        """Let the program make one call to the store. Does nothing if the program has ended."""
        await self._at_gate.wait()
        if self._task.done():
            return
        self._at_gate.clear()
        self._turns.release()
        await self._at_gate.wait()
        await asyncio.sleep(0)

    async def crash(self) -> BaseException | Any | None:
        """Stop the program. Returns its result or exception, or None if it was still running."""
        if not self._task.done():
            self._task.cancel()
        await asyncio.wait([self._task])
        if self._task.cancelled():
            return None
        return self._task.exception() or self._task.result()


def list_schedules(length: int) -> Iterable[tuple[int, ...]]:
    """Return every order in which two programs can take `length` steps. The one with fewer steps crashes earlier."""
    return product((0, 1), repeat=length)


async def run_schedule(store: EventStore, programs: tuple[Program, Program], schedule: tuple[int, ...]) -> list[Any]:
    """Run two programs in the order of `schedule`, then crash those still running. Returns how each ended."""
    stepped = [SteppedProgram(store, program) for program in programs]
    for turn in schedule:
        await stepped[turn].step()
    return [await program.crash() for program in stepped]
