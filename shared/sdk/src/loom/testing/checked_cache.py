"""A cache of warm executions that doesn't hide code which can't be replayed."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from loom.buckets.port import Bucket
from loom.client.values import Codec
from loom.client.values.storage import Values
from loom.errors import Shredded
from loom.ids import Incarnation
from loom.kernel.model.events import Event, kind_of
from loom.kernel.model.heads import Head
from loom.stores.memory import MemoryEventStore
from loom.testing.histories import replay_events
from loom.worker.event_loop.callbacks import in_callback
from loom.worker.mistakes.findings import Mistake
from loom.worker.registry import Workflow
from loom.worker.run.warm_cache import WarmCache, WarmExecution
from loom.worker.warm import Warm


class CheckedCache(WarmCache):
    """Replays the log of each execution that skipped a replay: once, before it ends or when the worker stops."""

    def __init__(
        self, limits: Warm | None, store: MemoryEventStore, codec: Codec | None, bucket: Bucket | None = None
    ) -> None:
        super().__init__(limits)
        self._store = store
        self._codec = codec
        self._bucket = bucket
        self._unchecked: dict[Incarnation, Workflow[..., Any]] = {}

    def take(self, workflow: Workflow[..., Any], head: Head) -> WarmExecution | None:
        warm = super().take(workflow, head)
        if warm is None:
            self._unchecked.pop(head.incarnation, None)
        else:
            self._unchecked[head.incarnation] = workflow
        return warm

    async def check_rest(self) -> None:
        """Raise NonDeterminism if the log of an execution doesn't replay whose function hasn't returned here."""
        for incarnation in list(self._unchecked):
            head = self._store.rows.head_of(incarnation)
            if head is not None and head.display_status == "blocked":
                # The replay would raise the mistake for which the execution has blocked, and that a test may expect.
                expected: tuple[type[Exception], ...] = (Shredded, Mistake)
            else:
                expected = (Shredded,)  # no worker will replay it
            with suppress(*expected):
                await self.check_before_end(incarnation)

    async def check_before_end(self, incarnation: Incarnation) -> None:
        """Raise NonDeterminism if the log doesn't replay. The worker then blocks the execution, as any other would."""
        workflow, head = self._unchecked.pop(incarnation, None), self._store.rows.head_of(incarnation)
        if workflow is None or head is None:
            return
        values = Values(self._store.ask, head.namespace, self._codec, bucket=self._bucket)
        log = tuple(self._store.rows.log[head.row_id])
        events = [await values.read_event(event) if kind_of(event.kind) else event for event in log]
        await in_callback(partial(_replay, workflow, head, events))


def _replay(workflow: Workflow[..., Any], head: Head, events: Sequence[Event]) -> None:
    with replay_events(workflow, head, events, is_silent=True):
        pass
