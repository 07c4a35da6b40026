"""`ctx.map`: a call for each item, with a limit on how many run at a time."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable, Iterable, Sized
from dataclasses import dataclass, field
from typing import Any

from loom.misuse import misuse, tolerate
from loom.worker.event_loop import groups
from loom.worker.event_loop.waiting import outcome_of


@dataclass(slots=True, eq=False)
class MapProgress:
    """The progress of one map. `limit` applies now, and `wanted` is the limit in the code."""

    id: str
    name: str
    total: int
    wanted: int
    limit: int
    first_event: int = 0
    """The number of events that the log had when the map began."""
    collects: bool = False
    failures_max: int | None = None
    begun: int = 0
    done: int = 0
    failed: int = 0  # of `done`, since the last block for too many failures
    is_past_threshold: bool = False  # an item has begun after too many failures
    ended: asyncio.Queue[asyncio.Future[Any] | None] = field(default_factory=asyncio.Queue)  # None: `limit` has risen

    def widen(self) -> None:
        """Let one more item run at a time."""
        self.limit += 1
        self.ended.put_nowait(None)


def list_items(items: Iterable[Any], limit: int, on_error: groups.OnError) -> list[Any]:
    """Return the items as a list. Raises TypeError for a set or a text, and ValueError for an invalid option."""
    if isinstance(items, set | frozenset):
        raise TypeError("a set has another order in each replay: pass sorted(items) to ctx.map")
    if isinstance(items, str | bytes):
        raise TypeError("ctx.map would make a call for each character of this text: pass a list")
    if type(limit) is not int or limit < 1:
        error = misuse(f"limit must be a whole number of at least 1, not {limit!r}")
        if limit != 0 or not isinstance(items, Sized) or len(items):
            raise error
        tolerate(error)  # `limit=len(items)`
    groups.check_policy("all", on_error, 1)
    return list(items)


def check_threshold(max_failures: int | None, on_error: groups.OnError) -> None:
    """Raise ValueError for an invalid `max_failures`."""
    if max_failures is not None and (type(max_failures) is not int or max_failures < 0):
        raise misuse(f"max_failures must be a whole number of at least 0, not {max_failures!r}")
    if max_failures is not None and on_error != "collect":
        raise misuse('max_failures has no effect, because the map raises its first failure: add on_error="collect"')


async def call_each(
    begin: Callable[[Any], Any],
    items: list[Any],
    raises: Callable[[Any], bool],
    progress: MapProgress,
    choose_limit: Callable[[MapProgress], None],
    count_end: Callable[[MapProgress, asyncio.Future[Any], BaseException | None], None],
) -> list[Any]:
    """Call `begin` for each item in order, and return the results of the awaitables.

    `raises`: whether an exception ends the map and cancels the running items. Other exceptions take the place of
    results. `choose_limit` is called at the beginning, and whenever an item has ended while others wait for a place.
    `count_end` gets each item that has ended, with its collected exception.
    """
    results: list[Any] = [None] * len(items)
    running: dict[asyncio.Future[Any], list[int]] = {}  # with their positions: items may share a future
    ended = progress.ended

    async def take_next() -> None:
        if (member := await ended.get()) is None:
            return
        outcome = outcome_of(member)
        has_failed = member.cancelled() or member.exception() is not None
        if has_failed and raises(outcome):
            raise outcome
        for position in running.pop(member):
            results[position] = outcome
            progress.done += 1
            progress.failed += has_failed
            count_end(progress, member, outcome if has_failed else None)
        if progress.begun < progress.total:
            choose_limit(progress)

    choose_limit(progress)
    try:
        for position, item in enumerate(items):
            while len(running) >= progress.limit:
                await take_next()
            progress.begun += 1
            progress.is_past_threshold = progress.failures_max is not None and progress.failed > progress.failures_max
            member = _as_future(begin(item), progress.name)
            if member not in running:
                member.add_done_callback(ended.put_nowait)
            running.setdefault(member, []).append(position)
        while running:
            await take_next()
    finally:
        for member in running:
            if not member.cancel():
                outcome_of(member)  # otherwise asyncio logs that nobody has retrieved its exception
    return results


def _as_future(called: Any, name: str) -> asyncio.Future[Any]:
    if not inspect.isawaitable(called):
        raise TypeError(f"ctx.map needs a step, a workflow or an async function: add @loom.step to {name}")
    return asyncio.ensure_future(called)
