"""The demo's audit on the full stack. One worker is suspended in a step, and the last park outlasts its trace."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Callable, Sequence
from typing import Any

from loom.kernel import calls as c
from loom.kernel.model.heads import RefusalRow, Status
from loom.tracing import trace_of
from tests.fixtures.stack import Stack
from tools.demo.course import Course, TooLate
from tools.demo.records import NAMESPACE

CONTINUE_MS = 20_000
"""Longer than a takeover takes, so that only the last park begins a new trace."""
CHILDREN = 12
UNTRACED = """
CREATE FUNCTION event_store.forget_traces() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN NEW.traceparent := NULL; RETURN NEW; END $$;
CREATE TRIGGER forget_traces BEFORE INSERT ON event_store.outbox
    FOR EACH ROW EXECUTE FUNCTION event_store.forget_traces();
"""
"""The negative control: an outbox that drops `traceparent`."""


class TracedCourse(Course):
    """An audit whose trace is known after `run`: `trace_id` is the trace of its start.

    `refusals` are those of the suspended worker.
    """

    def __init__(self, stack: Stack, parent: str, say: Callable[[str], None]) -> None:
        super().__init__(stack.url, stack.folder, parent, say)
        self.trace_id = ""
        self.refusals: Sequence[RefusalRow] = ()

    async def run(self, names: list[str], *, freeze: bool) -> None:
        """Run the audit to its end, then stop the workers so that all spans are exported."""
        hold = self.hold(names[0])
        try:
            await self.start(names)
            self.trace_id = await self._read_trace()
            await self.until("the audit has parked", self._has_parked)  # or it may end without the supervisor
            if freeze:
                _, self.refusals = await self.freeze_worker(hold)
            else:
                hold.release()
            await self.approve(after_ms=CONTINUE_MS if freeze else 0)
            await self.await_end()
        finally:
            await self.close()

    async def _has_parked(self) -> bool:
        return (await self._read_head(self.parent)).status is Status.PARKED

    async def _read_trace(self) -> str:
        log = await self.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id=self.parent, limit=1))
        traceparent = log.events[0].traceparent
        if traceparent is None:
            raise TooLate("the start was not traced")
        return trace_of(traceparent)

    def list_traces(self) -> list[dict[str, Any]]:
        """Return the parent's traces as `loom trace` prints them."""
        words = ["trace", self.parent, "--json", "--url", self.url]
        result = subprocess.run([sys.executable, "-m", "loom_cli", *words], check=True, capture_output=True, text=True)
        listed: list[dict[str, Any]] = json.loads(result.stdout)["traces"]
        return listed
