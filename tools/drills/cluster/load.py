"""Append until SIGTERM, then print as JSON what failed and what was lost.

This file runs in a pod of the cluster, on the packages of Loom's image alone. Its client repeats nothing.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sys

from loom.client.event_store import HttpEventStore
from loom.client.http import connection as http
from loom.client.http import pool
from loom.errors import LoomError
from loom.ids import ExecutionId, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson

NAMESPACE = Namespace("load")
WRITERS = 8
PAUSE_S = 0.02
http.RESPONSE_S = pool.CONNECT_S = 60.0  # a machine that is busy with other things may be slow, but mustn't fail


class Writer:
    """Appends to an execution of its own; `acknowledged`: the payload of each event by its sequence."""

    def __init__(self, store: HttpEventStore, number: int) -> None:
        self._store = store
        self._id = ExecutionId(f"load-{os.getpid()}-{number}")
        self.acknowledged: dict[int, str] = {}
        self.failures: list[str] = []

    async def write(self, over: asyncio.Event) -> None:
        """Append until it is over."""
        call = c.Start(namespace=NAMESPACE, execution_id=self._id, batch_id=self._id, workflow="load")
        incarnation = (await self._store.ask(call)).execution.incarnation
        while not over.is_set():
            payload = json.dumps(len(self.acknowledged) + len(self.failures))
            event = NewEvent(kind="load.event", payload=RawJson(payload))
            append = c.Append(
                namespace=NAMESPACE,
                execution_id=self._id,
                incarnation=incarnation,
                batch_id=f"{self._id}-{payload}",
                events=(event,),
            )
            try:
                self.acknowledged[(await self._store.ask(append)).first_seq] = payload
            except LoomError as error:
                self.failures.append(f"{error.code}: {error}")
            await asyncio.sleep(PAUSE_S)

    async def count_lost(self) -> int:
        """Count the acknowledged events that aren't in the log as they were written."""
        found: dict[int, str] = {}
        while True:
            begin = Sequence(max(found, default=0) + 1)
            call = c.ReadEvents(namespace=NAMESPACE, execution_id=self._id, from_seq=begin)
            page = (await self._store.ask(call)).events
            if not page:
                return len(self.acknowledged.items() - found.items())
            found |= {event.seq: str(event.payload) for event in page}


async def main() -> None:
    """Write, read everything again, and report."""
    over = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, over.set)
    async with HttpEventStore(os.environ["LOOM_URL"], attempts=1) as store:
        writers = [Writer(store, number) for number in range(WRITERS)]
        await asyncio.gather(*(writer.write(over) for writer in writers))
        lost = [await writer.count_lost() for writer in writers]
    failures = [failure for writer in writers for failure in writer.failures]
    acknowledged = sum(len(writer.acknowledged) for writer in writers)
    json.dump({"acknowledged": acknowledged, "failures": failures, "lost": sum(lost)}, sys.stdout)


if __name__ == "__main__":
    asyncio.run(main())
