"""Threads for sync steps. The process can exit while they run, so a blocked step doesn't delay a deploy."""

from __future__ import annotations

import asyncio
import math
from collections import deque
from collections.abc import Callable
from concurrent.futures import Executor, Future
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from typing import Any, ParamSpec, TypeVar

from loom.threads import NoThreadError, start_thread

OVERDUE_S = 60.0  # after the end of its attempt, a thread counts as hung, and may give up its place
STUCK_S = 5.0  # for hung threads to notice that their attempt has ended, before a worker counts as stuck
SHORTAGE_S = 15.0  # for the system to allow a thread or a process; a longer shortage fails the attempt
SHORTAGE_LOOK_S = 0.1
HUNG_THREADS = 100  # without a place, by default; each may keep a connection and memory

P = ParamSpec("P")
R = TypeVar("R")


class StepThreads(Executor):
    """An executor with at most `most` threads, each created when none is idle. Call `submit` from one thread only.

    Only one thread is woken at a time. If further calls wait, it wakes the next thread before it makes its own call.
    Otherwise a batch would wake a thread for each call, and all but one would only wait for the GIL.
    """

    def __init__(self, most: int) -> None:
        self._most: float = most
        self._made = 0
        self._open: set[Future[Any]] = set()  # the calls that wait or run
        self._work: deque[tuple[Future[Any], Callable[[], Any]]] = deque()
        self._wakes: SimpleQueue[bool] = SimpleQueue()  # False ends a thread
        self._is_waking = False

    def submit(self, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Future[R]:
        """Raises NoThreadError if the call needs a thread that the system refuses. The function then never runs."""
        self._start_threads(len(self._open) + 1)
        future: Future[R] = Future()
        self._open.add(future)
        self._work.append((future, partial(function, *args, **kwargs)))
        self._wake()
        return future

    def _wake(self) -> None:
        if self._work and not self._is_waking:
            self._is_waking = True
            self._wakes.put(True)

    def grow_to(self, most: int) -> None:
        """Raise the limit, to replace threads that hang. Call this from the thread that calls `submit`."""
        if self._most < most:
            self._most = most
            with suppress(NoThreadError):  # the next `submit` tries again
                self._start_threads(len(self._open))

    def _start_threads(self, wanted: int) -> None:
        while self._made < min(wanted, self._most):
            start_thread(self._run, f"loom-step-{self._made + 1}")
            self._made += 1

    def shutdown(self, wait: bool = False, *, cancel_futures: bool = False) -> None:
        """End the threads after all submitted calls. Returns at once and cancels nothing, whatever the arguments."""
        self._most = math.inf  # so that `grow_to` starts no thread that nothing ends
        for _ in range(self._made):
            self._wakes.put(False)

    def _run(self) -> None:
        goes_on = True
        while goes_on:
            goes_on = self._wakes.get()
            self._is_waking = False
            while self._do_next():
                pass

    def _do_next(self) -> bool:
        """Make the oldest call that waits. Return False if there is none."""
        try:
            future, call = self._work.popleft()
        except IndexError:
            return False
        self._wake()
        _do(future, call)
        self._open.discard(future)
        return True


async def outwait_shortage(start: Callable[[], R]) -> R:
    """Return the thread or process that `start` starts, and try again while the system refuses it.

    A short shortage would otherwise use up the attempts of healthy steps. Raises the refusal after SHORTAGE_S.
    """
    for _ in range(round(SHORTAGE_S / SHORTAGE_LOOK_S)):
        try:
            return start()
        except BlockingIOError:
            await asyncio.sleep(SHORTAGE_LOOK_S)
    return start()


def _do(future: Future[Any], call: Callable[[], Any]) -> None:
    if not future.set_running_or_notify_cancel():
        return
    try:
        result = call()
    except BaseException as error:
        future.set_exception(error)
    else:
        future.set_result(result)


class _Unchosen(int):
    """The default of `concurrency`. A number that the user has chosen may guard a GPU."""


CONCURRENCY: int = _Unchosen(10)


def choose_hung_threads(concurrency: int, hung_threads: int | None) -> int:
    """Return how many hung threads may give up their places. Raises ValueError for a negative number."""
    if hung_threads is None:
        return HUNG_THREADS if isinstance(concurrency, _Unchosen) else 0
    if hung_threads < 0:
        raise ValueError(f"hung_threads must be 0 or more, not {hung_threads}")
    return hung_threads


class HungThreads:
    """The hung threads of one worker, by their attempts. Up to `aside_max` of them are set aside, without a place.

    `on_stuck` is called if the others have had all places for a while.
    """

    def __init__(self, threads: StepThreads, places: int, aside_max: int, on_stuck: Callable[[], None]) -> None:
        self._threads = threads
        self._places = places
        self._aside_max = aside_max
        self._on_stuck = on_stuck
        self._in_places: set[object] = set()
        self._overdue: dict[object, Callable[[], None]] = {}  # those in places, with the call that frees the place
        self._aside: set[object] = set()

    @property
    def have_all_places(self) -> bool:
        """True while the worker is stuck."""
        return len(self._in_places) >= self._places

    def add(self, attempt: object) -> None:
        """Remember that the thread of this attempt keeps its place, perhaps for ever."""
        if attempt not in self._in_places:
            self._in_places.add(attempt)
            asyncio.get_running_loop().call_later(STUCK_S, self._check_stuck, attempt)

    def add_overdue(self, attempt: object, free_place: Callable[[], None]) -> None:
        """Set the thread aside, now or when another thread has returned."""
        self.add(attempt)
        self._overdue[attempt] = free_place
        self._set_next_aside()

    def remove(self, attempt: object) -> None:
        """Remember that the thread has returned."""
        self._in_places.discard(attempt)
        self._overdue.pop(attempt, None)
        self._aside.discard(attempt)
        self._set_next_aside()

    def _set_next_aside(self) -> None:
        if self._overdue and len(self._aside) < self._aside_max:
            attempt, free_place = self._overdue.popitem()
            self._in_places.remove(attempt)
            self._aside.add(attempt)
            self._threads.grow_to(self._places + len(self._aside))
            free_place()

    def _check_stuck(self, attempt: object) -> None:
        if attempt in self._in_places and self.have_all_places:
            self._on_stuck()
