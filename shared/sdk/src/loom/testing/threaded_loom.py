"""A Loom for sync tests. It runs on a thread of its own, and only while the test waits for it."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from contextlib import AsyncExitStack
from functools import partial
from queue import SimpleQueue
from typing import Any, TypeVar

from loom.client.executions import Client
from loom.clock import Duration, ms_of
from loom.kernel.calls import Call
from loom.kernel.model.heads import Head
from loom.testing.local_loom import ExplainingClient, Loom
from loom.testing.virtual_time import Deadlock, VirtualLoop
from loom.worker.process.step_workflows import Work

T = TypeVar("T")

ONLY_SYNC = "loom_worker is for sync tests: in an async test, call local_loom.work instead"


class LocalWorker:
    """The worker of a sync test. It only works while the test waits: `loom_worker.until("order-17", "parked")`.

    `client` is a `loom.Client` of the test's Loom: `loom.wait(loom_worker.client.result(id))`.
    """

    def __init__(self, loom: ThreadedLoom) -> None:
        self._loom = loom
        own = loom.env.client
        self.client: Client = ExplainingClient(
            loom, namespace=own.namespace, codec=own.codec, large_values=own.large_values or ""
        )

    def work(self, *workflows: Work, **options: Any) -> None:
        """Run these jobs and workflows: `loom_worker.work(send_mail)`. The `options` are those of `Loom.work`."""

        async def start() -> None:
            self._loom.env.work(*workflows, **options)

        self._loom.thread.submit(start()).result()

    def sleep(self, duration: Duration) -> None:
        """Let so much virtual time pass: `loom_worker.sleep(timedelta(days=3))`."""
        self._loom.submit(partial(asyncio.sleep, ms_of(duration) / 1000)).result()

    def until(self, execution_id: str, *statuses: str) -> Head:
        """Wait until the execution has any of the `statuses`: `loom_worker.until("order-17", "parked")`.

        Raises Deadlock if the execution can never continue.
        """
        return self._loom.submit(partial(self._loom.env.until, execution_id, *statuses)).result()


class OnDemandLoop:
    """A loop on virtual time, in a thread. It only runs while somebody waits for it, or time would race ahead."""

    def __init__(self) -> None:
        self.loop = VirtualLoop()
        self._lock = threading.Lock()
        self._waits: set[Future[Any]] = set()
        self._wakes: SimpleQueue[bool] = SimpleQueue()  # False ends the thread
        self._thread = threading.Thread(target=self._run, name="loom-test", daemon=True)
        self._thread.start()

    def submit(self, work: Coroutine[Any, Any, T]) -> Future[T]:
        """Run the work, and the loop's other tasks until it has ended."""
        with self._lock:
            self._waits.add(wait := asyncio.run_coroutine_threadsafe(work, self.loop))
        wait.add_done_callback(self._forget)
        self._wakes.put(True)
        return wait

    def close(self) -> None:
        """Cancel the tasks that are left, and end the thread."""
        self._wakes.put(False)
        for wait in self._list_waits():
            wait.cancel()
        self._thread.join()

    def _list_waits(self) -> list[Future[Any]]:
        with self._lock:
            return list(self._waits)

    def _forget(self, wait: Future[Any]) -> None:
        with self._lock:
            self._waits.discard(wait)
            if not self._waits:
                self.loop.call_soon_threadsafe(self.loop.stop)

    def _run(self) -> None:
        with asyncio.Runner(loop_factory=lambda: self.loop):
            while self._wakes.get():
                while self._list_waits():
                    self._run_until_stop()

    def _run_until_stop(self) -> None:
        try:
            self.loop.run_forever()
        except Deadlock as deadlock:
            for wait in self._list_waits():
                wait.set_exception(deadlock)


class ThreadedLoom:
    """A `Loom` on a loop of its own. `before_call` runs there before each call from outside."""

    def __init__(self, **options: Any) -> None:
        self.env = Loom(**options)
        self.env._is_offered = False  # its loop only runs for calls that come through `submit`
        self.thread = OnDemandLoop()
        self.stack = AsyncExitStack()
        self.before_call: Callable[[], Coroutine[Any, Any, None]] | None = None
        self.thread.submit(self.stack.enter_async_context(self.env)).result()

    async def ask(self, call: Call[T]) -> T:
        if asyncio.get_running_loop() is self.thread.loop:  # an async step
            return await self.env.memory.ask(call)
        return await asyncio.wrap_future(self.submit(lambda: self.env.memory.ask(call)))

    def submit(self, work: Callable[[], Coroutine[Any, Any, T]]) -> Future[T]:
        """Run the work on the Loom's loop."""

        async def run() -> T:
            if self.before_call:
                await self.before_call()
            return await work()

        return self.thread.submit(run())

    def close(self) -> None:
        """Stop the workers. Raises NonDeterminism if one of their logs can't be replayed."""
        try:
            self.thread.submit(self.stack.aclose()).result()
        finally:
            self.thread.close()
