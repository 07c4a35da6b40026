"""One audit from start to end, with workers that can be killed and suspended."""

from __future__ import annotations

import asyncio
import os
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TypeVar

import loom
from loom.client.event_store import HttpEventStore
from loom.errors import Contended, NotFound
from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, RefusalRow, Status
from loom.kernel.model.parks import MessageWait
from tests.fixtures.replicas import Process
from tools.demo.audit import SIDE_FILE, audit
from tools.demo.records import NAMESPACE
from tools.drills.storm.history import Record, RecordingStore

PATIENCE_S = 120
LOOK_S = 0.02
STEP_STARTED = 2
"""The last sequence in the log of a child whose step runs."""

Found = TypeVar("Found")


class TooLate(Exception):
    """Something that must happen did not happen in time."""


@dataclass(slots=True, kw_only=True)
class Worker(Process):
    """A worker process. Its log, its calls and the lines that its steps write are in `folder`."""

    url: str
    folder: Path

    def start(self) -> None:
        environ = {**os.environ, SIDE_FILE: str(self.folder / "paid.txt")}
        self.run(["-m", "tools.demo.worker", self.name, self.url, str(self.folder)], environ)


class Course:
    """One audit over the event store at `url`. `say` is called with each thing that happens."""

    def __init__(self, url: str, folder: Path, parent: str, say: Callable[[str], None]) -> None:
        self.parent = ExecutionId(parent)
        self.store = RecordingStore(HttpEventStore(url), Record(folder / f"client-{parent}.jsonl"))
        self.say = say
        self._client = loom.Client(self.store)
        self.url = url
        self._folder = folder
        self._workers: dict[str, Worker] = {}

    async def start(self, names: list[str]) -> None:
        """Start three workers, and the audit of these packages."""
        for worker in ("worker-1", "worker-2", "worker-3"):
            self.start_worker(worker)
        await self._client.start(audit.options(id=self.parent), names)
        self.say(f"started {self.parent}, with a child for each of {len(names)} packages, and three workers")

    def start_worker(self, name: str) -> None:
        worker = Worker(name=name, log=self._folder / f"{name}.log", url=self.url, folder=self._folder)
        worker.start()
        self._workers[name] = worker

    async def await_completed(self, children: int) -> None:
        await self.until(f"{children} children have completed", lambda: self._have_completed(children))

    async def _have_completed(self, children: int) -> bool:
        counts = (await self.store.ask(c.CountExecutions(namespace=NAMESPACE))).counts
        return counts.get("completed", 0) >= children

    async def kill_worker(self, name: str) -> None:
        """Kill the worker with SIGKILL while it runs a step."""
        await self.until(f"{name} runs a step", lambda: self._step_of(name))
        self._workers[name].kill()

    async def freeze_worker(self, name: str) -> list[RefusalRow]:
        """Suspend the worker in a step until another one takes over, then wake it. Return its refused late writes."""
        worker = self._workers[name]
        held = await self.until(f"{name} is frozen in a step", lambda: self._freeze_in_step(worker))
        self.say(f"froze {name} with SIGSTOP while it ran {held.execution_id} with token {held.token.display}")
        await self.until("another worker took over", lambda: self._is_taken_over(held))
        worker.thaw()
        self.say(f"another worker took over after the lease of {name} had expired; woke {name}")
        refusals = await self.until(f"the late write of {name} is refused", lambda: self._read_refusals(held))
        for row in refusals:
            tokens = f"its token is {row.token.display}, the current one is {row.current_token.display}"
            self.say(f"refused a late write of {name} ({row.surface}): {tokens}")
        return refusals

    async def _freeze_in_step(self, worker: Worker) -> Head | None:
        """Suspend the worker and check that its step still runs. If it has ended, wake the worker and return None."""
        if not await self._step_of(worker.name):
            return None
        worker.freeze()
        held = await self._step_of(worker.name)
        if held is None:
            worker.thaw()
        return held

    async def _step_of(self, worker: str) -> Head | None:
        """Return the child whose step this worker runs, or None."""
        call = c.ListExecutions(namespace=NAMESPACE, statuses=(Status.RUNNING,), workflow="demo.audit-one")
        heads = (await self.store.ask(call)).items
        return next((head for head in heads if head.owner == worker and head.last_seq == STEP_STARTED), None)

    async def _is_taken_over(self, held: Head) -> bool:
        head = await self.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=held.execution_id))
        return head.token > held.token  # an expired lease is freed before the next worker claims the execution

    async def _read_refusals(self, held: Head) -> list[RefusalRow]:
        call = c.ReadOwnership(namespace=NAMESPACE, execution_id=held.execution_id)
        return list((await self.store.ask(call)).refusals)

    async def approve(self, *, after_ms: int = 0) -> None:
        """Send the approval that the audit waits for, once it has waited for `after_ms`."""
        await self.until("the audit waits for approval", lambda: self._waits_for_approval(after_ms))
        await self._client.send(self.parent, "approved", {"by": "demo"}, id=f"approval of {self.parent}")
        self.say("all children have completed and the durable sleep is over; sent the approval")

    async def _waits_for_approval(self, for_ms: int) -> bool:
        head = await self._read_parent()
        waits = any(isinstance(wait, MessageWait) for wait in head.waits)
        return waits and time.time() * 1000 > head.status_at + for_ms

    async def await_end(self) -> None:
        await self.until("the audit has ended", self._has_ended)
        self.say("the audit has ended")

    async def _has_ended(self) -> bool:
        return (await self._read_parent()).ended

    async def _read_parent(self) -> Head:
        return await self.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=self.parent))

    async def until(self, what: str, look: Callable[[], Awaitable[Found | None]]) -> Found:
        """Return the first result of `look()` that is true. Survives restarts of the server. Raises TooLate."""
        deadline = time.monotonic() + PATIENCE_S
        while time.monotonic() < deadline:
            try:
                if found := await look():
                    return found
            except (Contended, NotFound):
                pass
            await asyncio.sleep(LOOK_S)
        raise TooLate(f"timed out after {PATIENCE_S} s, before {what}; the logs are in {self._folder}")

    async def close(self) -> None:
        """Stop the workers, which first export their spans."""
        for worker in self._workers.values():
            if worker.runs:
                await asyncio.to_thread(worker.stop)
        await self.store.close()
