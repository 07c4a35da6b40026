"""A worker's processes for steps. An attempt gets a loaded process before its place, its timeout and its `once`."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Callable, Collection
from contextlib import asynccontextmanager

from loom.kernel.model.heads import Head
from loom.worker.step_calls.threads import outwait_shortage
from loom.worker.step_options.processes import Address
from loom.worker.step_processes import keeper
from loom.worker.step_processes.numbers import ProcessNumber
from loom.worker.step_processes.process import StepProcess
from loom.worker.step_processes.room import ClaimRoom, Demand, read_time
from loom.worker.step_processes.sizes import Memory, count_spare
from loom.worker.step_processes.watch import ProcessWatch

END_S = keeper.GRACE_S + 2.0  # for an interrupted process to die
GROWTH_SHARE = (
    0.9  # of the spare memory for a suspect's attempt; with all of it, the watch could kill the process first
)


class Borrower(Demand):
    """One run's use of the pool."""

    def __init__(self, pool: ProcessPool, head: Head, wake: asyncio.Event) -> None:
        super().__init__(head, wake)
        self.waiters: deque[asyncio.Future[None]] = deque()
        self._pool = pool

    @asynccontextmanager
    async def borrow(self, step: Address, on_wait: Callable[[], None]) -> AsyncIterator[StepProcess]:
        """Wait for a process that has loaded the step. Raises the errors of the import, and OSError."""
        await self._pool.begin_loan(self, on_wait)
        try:
            process = await outwait_shortage(self._pool.find_process)
            try:
                await process.load(step)
                yield process
            finally:
                self._pool.put_back(process)
        finally:
            self._pool.end_loan(self)

    def list_crowded(self) -> list[str]:
        """Return the workflows of the run's namespace that the worker only claims for a free process."""
        return [key for namespace, key in self._pool.room.crowded if namespace == self.head.namespace]

    def count_grace_s(self) -> float:
        """Return how long the borrowed processes may live after an interruption."""
        return END_S if self.in_use else 0


class ProcessPool:
    """At most `most` processes, each started when an attempt needs it.

    A process that becomes free goes to the execution with the fewest processes. `jobs` is for the `ClaimRoom`.
    `is_default`: the user hasn't chosen `most`, so a lack of memory may lower the number.
    `has_suspect`: the worker runs one execution that keeps killing containers, so its attempts get a limit of memory.
    """

    def __init__(
        self,
        most: int,
        jobs: Collection[str],
        read_memory: Callable[[], Memory | None],
        *,
        is_default: bool = False,
        has_suspect: bool = False,
    ) -> None:
        self._number = ProcessNumber(most, read_memory(), self._use_new_room, is_default=is_default)
        self._read_memory = read_memory
        self._has_suspect = has_suspect
        self._in_use = 0
        self._borrowers: dict[Borrower, None] = {}  # those that have a process or wait, in the order of their arrival
        self._first_growths: dict[Address, int] = {}
        self.room = ClaimRoom(self._number, jobs, self._borrowers.keys())
        self.watch = ProcessWatch(read_memory)

    @property
    def most(self) -> int:
        """The number of processes that may be in use now."""
        return self._number.most

    def add_borrower(self, head: Head, wake: asyncio.Event) -> Borrower:
        """Return the account of a run."""
        return Borrower(self, head, wake)

    async def begin_loan(self, borrower: Borrower, on_wait: Callable[[], None]) -> None:
        """Wait until the borrower may use a process. `on_wait` is called if that takes a while."""
        self.room.record_request(borrower.head)
        self._borrowers.setdefault(borrower)
        if self._in_use < self._number.most:
            self._in_use += 1
            borrower.in_use += 1
            return
        waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        if not borrower.waiters:
            borrower.waits_since = read_time()
        borrower.waiters.append(waiter)
        on_wait()
        self.room.record_wait(borrower.head)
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
        borrower.waits_since = read_time()
        self.room.record_return(borrower.head)
        self._forget_if_done(borrower)
        self._serve_waiters()

    def _use_new_room(self) -> None:
        self._serve_waiters()
        self.room.changed.set()

    def _serve_waiters(self) -> None:
        while self._in_use < self._number.most and (waiting := [each for each in self._borrowers if each.waiters]):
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
        """Return an idle process, or start one. Raises BlockingIOError if the system refuses a thread or a process."""
        self.watch.start()
        process = self.watch.take_idle()
        if process is None:
            process = StepProcess(self._first_growths, self._read_growth_max)
            self.watch.add(process)
        return process

    def _read_growth_max(self) -> int | None:
        if not self._has_suspect:
            # The limit also counts reserved memory, so it would fail healthy steps with many threads.
            return None
        memory = self._read_memory()
        return None if memory is None else max(0, int(count_spare(memory) * GROWTH_SHARE))

    def put_back(self, process: StepProcess) -> None:
        """Take a process back after its attempt. Call this before `end_loan`, which may start the next process."""
        if process.has_lacked_memory:
            self._number.record_kill()
        self.watch.put_back(process)

    def _forget_if_done(self, borrower: Borrower) -> None:
        if not borrower.in_use and not borrower.waiters:
            del self._borrowers[borrower]
            borrower.is_surplus = False
            self.room.changed.set()

    async def close(self) -> None:
        """End all processes, and wait for their death. Interrupted steps still get their time for `finally`."""
        self.room.close()
        processes = self.watch.close()
        try:
            if processes:
                await asyncio.wait([asyncio.wrap_future(each.end) for each in processes], timeout=END_S)
        finally:
            for process in processes:
                process.kill()
