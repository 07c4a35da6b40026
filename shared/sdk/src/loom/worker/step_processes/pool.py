"""A worker's processes for steps. An attempt gets a loaded process before its place, its timeout and its `once`."""

from __future__ import annotations

import asyncio
import math
from collections import deque
from collections.abc import AsyncIterator, Callable, Collection
from contextlib import asynccontextmanager
from contextvars import Context

from loom.ids import Incarnation, Namespace
from loom.kernel.model.heads import Head
from loom.kernel.model.replay_rules import rules_of
from loom.worker.step_options.processes import Address
from loom.worker.step_processes import keeper
from loom.worker.step_processes.process import StepProcess
from loom.worker.step_processes.watch import Memory, ProcessWatch

SURPLUS_S = 1.0  # until a waiting execution is handed back; a shorter wait isn't worth a replay
EXPECTED_S = 0.5  # after its claim, for which a crowded workflow counts as needing a process
AHEAD_S = 0.25  # of work that a worker claims ahead; near SURPLUS_S, it would hand short jobs back
AHEAD_MAX = 8  # jobs for each process; an urgent job waits behind them, and after a crash they wait for their leases
CAUTION_S = 60.0  # without claims ahead after a hand-back, or a mix of short and long jobs would cause many of those
END_S = keeper.GRACE_S + 2.0  # for an interrupted process to die


class Borrower:
    """One run's use of the pool. `wake` is set when the run has become surplus."""

    def __init__(self, pool: ProcessPool, head: Head, wake: asyncio.Event) -> None:
        self.head = head
        self.wake = wake
        self.in_use = 0
        self.waiters: deque[asyncio.Future[None]] = deque()
        self.waits_since = 0.0
        self.is_surplus = False
        """True if the run should leave its steps to other workers, because all processes here have other work."""
        self._pool = pool

    @asynccontextmanager
    async def borrow(self, step: Address, on_wait: Callable[[], None]) -> AsyncIterator[StepProcess]:
        """Wait for a process that has loaded the step. Raises the errors of the import, and OSError."""
        await self._pool.begin_loan(self, on_wait)
        try:
            process = self._pool.find_process()
            try:
                await process.load(step)
                yield process
            finally:
                self._pool.watch.put_back(process)
        finally:
            self._pool.end_loan(self)

    def count_grace_s(self) -> float:
        """Return how long the borrowed processes may live after an interruption."""
        return END_S if self.in_use else 0


class ProcessPool:
    """At most `most` processes, each started when an attempt needs it.

    A process that becomes free goes to the execution with the fewest processes. A worker keeps as many executions as it
    has processes, and more while its jobs are short. `jobs`: the workflows, with their versions, that always need a
    process.
    """

    def __init__(self, most: int, jobs: Collection[str], read_memory: Callable[[], Memory | None]) -> None:
        self.jobs = jobs
        self.crowded: set[tuple[Namespace, str]] = set()
        """The other workflows of which the worker has claimed more than it can run."""
        self.changed = asyncio.Event()
        """Set when `crowded` or the room may have changed."""
        self.watch = ProcessWatch(read_memory)
        self._most = most
        self._in_use = 0
        self._borrowers: dict[Borrower, None] = {}  # those that have a process or wait, in the order of their arrival
        self._expected: dict[Incarnation, float] = {}  # claimed executions that are about to borrow, and until when
        self._job_ends: deque[float] = deque(maxlen=most + most * AHEAD_MAX)
        self._cautious_until = -math.inf
        self._first_growths: dict[Address, int] = {}
        self._review: asyncio.TimerHandle | None = None

    # For attempts.

    def add_borrower(self, head: Head, wake: asyncio.Event) -> Borrower:
        """Return the account of a run."""
        return Borrower(self, head, wake)

    async def begin_loan(self, borrower: Borrower, on_wait: Callable[[], None]) -> None:
        """Wait until the borrower may use a process. `on_wait` is called if that takes a while."""
        self._expected.pop(borrower.head.incarnation, None)
        self._borrowers.setdefault(borrower)
        if self._in_use < self._most:
            self._in_use += 1
            borrower.in_use += 1
            return
        waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        if not borrower.waiters:
            borrower.waits_since = _read_time()
        borrower.waiters.append(waiter)
        on_wait()
        self._record_crowd(borrower.head)
        try:
            await waiter
        except asyncio.CancelledError:
            if not waiter.cancelled():  # its loan began at the same moment
                self.end_loan(borrower)
            elif waiter in borrower.waiters:
                borrower.waiters.remove(waiter)
                self._forget_if_done(borrower)
            raise

    def end_loan(self, borrower: Borrower) -> None:
        """End one of the borrower's loans, and begin those that are now possible."""
        self._in_use -= 1
        borrower.in_use -= 1
        borrower.waits_since = _read_time()
        # Under older rules, the worker couldn't hand back the jobs that it has claimed ahead.
        if borrower.head.workflow_key in self.jobs and rules_of(borrower.head.replay_rules).records_waits:
            self._job_ends.append(_read_time())
        self._forget_if_done(borrower)
        while self._in_use < self._most and (waiting := [each for each in self._borrowers if each.waiters]):
            # The longest wait decides among equals, or a map would pass its only process from item to item.
            heir = min(waiting, key=lambda each: (each.in_use, each.waits_since))
            waiter = heir.waiters.popleft()
            if waiter.cancelled():
                self._forget_if_done(heir)
            else:
                self._in_use += 1
                heir.in_use += 1
                heir.is_surplus = False
                waiter.set_result(None)

    def find_process(self) -> StepProcess:
        """Return an idle process, or start one."""
        process = self.watch.take_idle()
        if process is None:
            process = StepProcess(self._first_growths)
            self.watch.add(process)
        return process

    def _forget_if_done(self, borrower: Borrower) -> None:
        if not borrower.in_use and not borrower.waiters:
            del self._borrowers[borrower]
            borrower.is_surplus = False
            self.changed.set()

    def _record_crowd(self, head: Head) -> None:
        if len(self._borrowers) <= self._most:
            return
        if head.workflow_key not in self.jobs:
            self.crowded.add((head.namespace, head.workflow_key))
            self.changed.set()
        if self._review is None:
            self._review = asyncio.get_running_loop().call_later(SURPLUS_S, self._mark_surplus, context=Context())

    def _mark_surplus(self) -> None:
        self._review = None
        ranked = sorted(self._borrowers, key=lambda each: not each.in_use)
        for rank, borrower in enumerate(ranked):
            borrower.is_surplus = rank >= self._most and _read_time() - borrower.waits_since >= SURPLUS_S
            if borrower.is_surplus:
                self._cautious_until = _read_time() + CAUTION_S
                borrower.wake.set()
            if rank >= self._most:
                self._record_crowd(borrower.head)

    # For the worker.

    def count_room(self) -> int:
        """Return how many further executions could get a process, at once or after a few short jobs."""
        now = _read_time()
        free = self._most - len(self._borrowers) - sum(until > now for until in self._expected.values())
        ahead = self._count_ahead(now)
        if free + ahead // 2 < 1:
            # Let half of the waiting jobs begin first. Otherwise each job would again have a poll of its own.
            return 0
        return free + ahead

    def _count_ahead(self, now: float) -> int:
        """Return how many jobs may wait for a process. Jobs that are claimed together share their commits."""
        if now < self._cautious_until:
            return 0
        if self.crowded:
            # The same polls claim these workflows, whose steps may be long.
            return 0
        ended = sum(at > now - AHEAD_S for at in self._job_ends)
        # Each process may just have ended a long job, so only the further ends show that jobs are short.
        return max(0, ended - self._most)

    def note_claim(self, head: Head) -> None:
        """Count an execution that will probably need a process, or the next poll would claim more for the same one."""
        if head.workflow_key in self.jobs:
            self._expected[head.incarnation] = math.inf
        elif (head.namespace, head.workflow_key) in self.crowded:
            self._expected[head.incarnation] = _read_time() + EXPECTED_S

    def note_end(self, head: Head) -> None:
        """Note that an execution has left the worker."""
        if self._expected.pop(head.incarnation, None) is not None:
            self.changed.set()

    async def close(self) -> None:
        """End all processes, and wait for their death. Interrupted steps still get their time for `finally`."""
        if self._review is not None:
            self._review.cancel()
        processes = self.watch.close()
        try:
            if processes:
                await asyncio.wait([asyncio.wrap_future(each.end) for each in processes], timeout=END_S)
        finally:
            for process in processes:
                process.kill()


def _read_time() -> float:
    return asyncio.get_running_loop().time()
