"""One audit from start to end, with workers that can be killed and suspended."""

from __future__ import annotations

import asyncio
import os
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TypeVar

import loom
from loom.client.event_store import HttpEventStore
from loom.errors import Contended, NotFound
from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, RefusalRow
from loom.kernel.model.parks import MessageWait
from loom.kernel.store.digests import child_id
from tests.fixtures.replicas import Process
from tools.demo.audit import SIDE_FILE, audit, locate_hold
from tools.demo.records import NAMESPACE
from tools.drills.holds import Hold
from tools.drills.storm.history import Record, RecordingStore

PATIENCE_S = 120
LOOK_S = 0.05
SILENT_S = 6
PAID = "paid.txt"

Found = TypeVar("Found")


class TooLate(Exception):
    """Something that must happen did not happen in time."""


@dataclass(slots=True, kw_only=True)
class Worker(Process):
    """A worker process. Its log, its calls and the lines that its steps write are in `folder`."""

    url: str
    folder: Path

    def start(self) -> None:
        environ = {**os.environ, SIDE_FILE: str(self.folder / PAID)}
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

    def hold(self, package: str) -> Hold:
        """Hold the step of this package. Call this before `start`.

        A held step occupies a worker. With more holds than workers, the step that you wait for may never run.
        """
        return Hold(locate_hold(self._folder, package))

    async def start(self, names: list[str]) -> None:
        """Start three workers, and the audit of these packages."""
        for _ in range(3):
            self._start_worker()
        await self.until("the event store is ready", lambda: self.store.ask(c.ReadStore()))
        await self._client.start(audit.options(id=self.parent), names)
        self.say(f"started {self.parent}, with a child for each of {len(names)} packages, and three workers")

    def _start_worker(self) -> str:
        name = f"worker-{len(self._workers) + 1}"
        self._workers[name] = Worker(name=name, log=self._folder / f"{name}.log", url=self.url, folder=self._folder)
        self._workers[name].start()
        return name

    async def await_step(self, hold: Hold) -> Head:
        """Return the head of the child as soon as its owner runs the held step."""
        return await self.until(f"a worker verifies {hold.name}", lambda: self._locate_held(hold))

    async def kill_worker(self, hold: Hold) -> None:
        """Kill the worker that runs the held step with SIGKILL, start another one, and release the step."""
        held = await self.await_step(hold)
        self._workers[held.owner].kill()
        hold.release()
        self.say(f"killed {held.owner} with SIGKILL while it verified {hold.name}; started {self._start_worker()}")

    async def freeze_worker(self, hold: Hold) -> tuple[str, list[RefusalRow]]:
        """Suspend the worker that runs the held step until another one takes over, then wake it and release the step.

        Return the worker's name and its refused late writes.
        """
        held = await self.until(f"a worker is frozen while it verifies {hold.name}", lambda: self._freeze(hold))
        name = held.owner
        self.say(f"froze {name} with SIGSTOP while it verified {hold.name} with token {held.token.display}")
        taken = await self.until("the lease ends and another worker takes over", lambda: self._locate_successor(held))
        self._workers[name].thaw()
        self.say(f"{taken.owner} took over after the lease of {name} had expired; woke {name}")
        refusals = await self.until(f"the late write of {name} is refused", lambda: self._read_refusals(held))
        hold.release()
        for row in refusals:
            tokens = f"its token is {row.token.display}, the current one is {row.current_token.display}"
            self.say(f"refused a late write of {name} ({row.surface}): {tokens}")
        return name, refusals

    async def _freeze(self, hold: Hold) -> Head | None:
        """Suspend the worker that runs the held step, and return the child's head.

        On a busy machine the worker may have lost its lease just before, and noticed it. Then wake it and return None.
        """
        held = await self.await_step(hold)
        self._workers[held.owner].freeze()
        if (await self.until("the head is read", lambda: self._read_head(held.execution_id))).token == held.token:
            return held
        self._workers[held.owner].thaw()
        return None

    async def _locate_held(self, hold: Hold) -> Head | None:
        """Return the head of the child if its owner runs the held step."""
        parent = await self._read_head(self.parent)
        head = await self._read_head(child_id(parent.ref, hold.name))
        return head if head.owner and hold.holds(self._workers[head.owner].pid) else None

    async def _locate_successor(self, held: Head) -> Head | None:
        """Return the head of the child if another worker has claimed it."""
        head = await self._read_head(held.execution_id)
        return head if head.owner and head.token > held.token else None

    async def count_completed(self) -> int:
        """Return the number of children that have completed."""
        counted = await self.store.ask(c.CountExecutions(namespace=NAMESPACE))
        return counted.counts.get("completed", 0)

    async def _read_refusals(self, held: Head) -> list[RefusalRow]:
        call = c.ReadOwnership(namespace=NAMESPACE, execution_id=held.execution_id)
        return [row for row in (await self.store.ask(call)).refusals if row.token == held.token]

    async def approve(self, *, after_ms: int = 0) -> None:
        """Send the approval that the audit waits for, once it has waited for `after_ms`."""
        await self.until("the audit waits for approval", lambda: self._waits_for_approval(after_ms))
        await self.until("the approval is sent", self._send_approval)
        self.say("all children have completed and the durable sleep is over; sent the approval")

    async def _send_approval(self) -> bool:
        await self._client.send(self.parent, "approved", {"by": "demo"}, id=f"approval of {self.parent}")
        return True

    async def _waits_for_approval(self, for_ms: int) -> bool:
        head = await self._read_head(self.parent)
        waits = any(isinstance(wait, MessageWait) for wait in head.waits)
        return waits and time.time() * 1000 > head.status_at + for_ms

    async def await_end(self) -> None:
        await self.until("the audit has ended", self._has_ended)
        self.say("the audit has ended")

    async def _has_ended(self) -> bool:
        return (await self._read_head(self.parent)).ended

    async def _read_head(self, execution_id: ExecutionId) -> Head:
        return await self.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=execution_id))

    async def until(self, what: str, look: Callable[[], Awaitable[Found | None]]) -> Found:
        """Return the first result of `look()` that is true. Survives restarts of the server. Raises TooLate."""
        deadline = time.monotonic() + PATIENCE_S
        reminding = asyncio.create_task(self._remind(what))
        try:
            while time.monotonic() < deadline:
                with suppress(Contended, NotFound):
                    if found := await look():
                        return found
                await asyncio.sleep(LOOK_S)
        finally:
            reminding.cancel()
        raise TooLate(f"timed out after {PATIENCE_S} s, before {what}; the logs are in {self._folder}")

    async def _remind(self, what: str) -> None:
        while True:
            await asyncio.sleep(SILENT_S)
            self.say(f"still waiting until {what}")

    async def close(self) -> None:
        """Stop the workers, which first export their spans."""
        await asyncio.gather(*(asyncio.to_thread(worker.stop) for worker in self._workers.values()))
        await self.store.close()
