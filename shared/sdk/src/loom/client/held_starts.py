"""Starts whose `enqueue` has returned, and which wait for the end of a `loom.bulk` block or of a step's transaction."""

from __future__ import annotations

import asyncio
import threading
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from time import monotonic

from loom.client.deferred import check_start
from loom.client.destinations import Destination, Work
from loom.client.executions import Client
from loom.client.packed_start import PackedStart
from loom.client.running_step import track_start_without_key
from loom.errors import LoopRunning

TOGETHER_MAX = 128  # starts that are under way at once; with more, other callers of the client would wait for them
NAMED_MAX = 10  # ids in an error's note


class HeldStarts:
    """The starts of one block. Threads and tasks that outlive the block still have it in their context."""

    def __init__(self) -> None:
        self.thread = threading.get_ident()
        self._lock = threading.Lock()
        self._is_open = True
        self._starts: list[tuple[Destination, str, PackedStart]] = []

    def __len__(self) -> int:
        return len(self._starts)

    def add(self, destination: Destination, start: PackedStart) -> str | None:
        """Hold the start, and return its execution's id. Return None if the block has ended."""
        id, keyed = fix_id(start, destination.namespace)
        keyed.held_at = monotonic()
        with self._lock:
            if not self._is_open:
                return None
            self._starts.append((destination, id, keyed))
        return id

    def close(self) -> None:
        """Hold no further starts."""
        with self._lock:
            self._is_open = False

    def list_starts(self) -> list[PackedStart]:
        """Return the starts in the order of their calls."""
        return [start for _, _, start in self._starts]

    def send(self) -> None:
        """Make the starts so far. Raises the error of the first that fails."""
        for destination, work in self._take():
            destination.call(work)

    async def asend(self) -> None:
        """Do as `send` does, in async code."""
        for destination, work in self._take():
            await destination.acall(work)

    def _take(self) -> list[tuple[Destination, Work[None]]]:
        with self._lock:
            taken = self._starts
            self._starts = []
        by_destination: dict[Destination, list[tuple[str, PackedStart]]] = defaultdict(list)
        for destination, id, start in taken:
            by_destination[destination].append((id, start))
        return [(destination, partial(_start_all, starts=starts)) for destination, starts in by_destination.items()]


OF_TRANSACTION: ContextVar[HeldStarts | None] = ContextVar("loom_starts_of_transaction", default=None)
_OF_BULK: ContextVar[HeldStarts | None] = ContextVar("loom_starts_of_bulk", default=None)


@contextmanager
def bulk() -> Iterator[None]:
    """Enqueue many jobs quickly. The `enqueue` calls of the block return their ids at once, and are sent in batches.

        with loom.bulk():
            ids = [send_mail.enqueue(address) for address in addresses]

    All jobs are stored when the block has ended, even if your code has raised an exception. If Loom refuses a job or
    can't be reached, a later `enqueue` or the end of the block raises that error, with a note that names the jobs.

    Raises LoopRunning in async code, where you can pass many `aenqueue` calls to `asyncio.gather`.
    """
    if asyncio._get_running_loop() is not None:
        raise LoopRunning("loom.bulk would block the event loop: pass your `aenqueue` calls to asyncio.gather")
    send_bulk()  # the jobs of a surrounding block come first
    held = HeldStarts()
    token = _OF_BULK.set(held)
    try:
        yield
    finally:
        _OF_BULK.reset(token)
        held.close()
        held.send()


def hold_for_transaction(destination: Destination, start: PackedStart) -> str | None:
    """In a function with a `transaction`, hold the start until the commit, and return its id. Otherwise None."""
    held = OF_TRANSACTION.get()
    return None if held is None else held.add(destination, start)


def hold_for_bulk(destination: Destination, start: PackedStart) -> str | None:
    """In a `loom.bulk` block, hold the start, and return its id. Otherwise None."""
    held = _locate_bulk()
    id = None if held is None else held.add(destination, start)
    if held is None or id is None:
        return None
    has_single_id = start.chosen.get("id") and start.chosen.get("if_exists") in (None, "raise", "return")
    if not start.chosen.get("key") and not has_single_id:
        # The key that the start has just got is random, so a job's next attempt would still repeat the start.
        track_start_without_key(start.name)
    if len(held) >= TOGETHER_MAX:
        held.send()
    return id


def send_bulk() -> None:
    """Make the starts that a `loom.bulk` block has held so far, because the caller is about to ask for one."""
    if held := _locate_bulk():
        held.send()


def _locate_bulk() -> HeldStarts | None:
    """A thread that has copied the context, such as a worker's, must not wait for the end of the block."""
    held = _OF_BULK.get()
    return held if held is not None and held.thread == threading.get_ident() else None


def fix_id(start: PackedStart, namespace: str) -> tuple[str, PackedStart]:
    """Return the id that a later start will have, and the start with the key from which that id derives.

    Raises what the store would raise for the start's options.
    """
    call = check_start(start, namespace)
    return call.execution_id, start.options(key=start.chosen.get("key") or call.batch_id)


async def _start_all(client: Client, starts: list[tuple[str, PackedStart]]) -> None:
    """Make the starts together, but those of one id in their order. A failure doesn't keep the others back."""
    by_id: dict[str, list[PackedStart]] = defaultdict(list)
    for id, start in starts:
        by_id[id].append(start)
    failures: dict[str, Exception] = {}
    room = asyncio.Semaphore(TOGETHER_MAX)

    async def start_in_order(id: str) -> None:
        for start in by_id[id]:
            try:
                async with room:
                    await client.start(start)
            except Exception as error:
                failures.setdefault(id, error)

    await asyncio.gather(*map(start_in_order, by_id))
    if failed := [id for id in by_id if id in failures]:
        error = failures[failed[0]]
        error.add_note(f"enqueue has failed for {len(failed)} of {len(by_id)} jobs: {', '.join(failed[:NAMED_MAX])}")
        raise error
