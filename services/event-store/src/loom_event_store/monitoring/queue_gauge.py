"""The gauge of each queue's load. Anybody who starts an execution can make up a queue, so only some get a series."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from loom import metrics
from loom.instruments import OTHER
from loom.kernel import calls as c
from loom.kernel.store.flow_control import QueueRef
from loom.stores.event_store import EventStore

NAMED_MAX = 100
LISTED_MAX = 500  # queues that a reading covers, beside the named ones
IDLE_S = 3_600.0  # for so long a queue without executions reports 0, and no other one can take its name's place


class QueueGauge:
    """Names the first queues that it sees, and adds up the others. No label may show a namespace."""

    def __init__(self, store: EventStore) -> None:
        self._store = store
        self._named: dict[QueueRef, float] = {}  # when each last had executions

    async def read(self, used: Sequence[QueueRef], now_s: float) -> None:
        """Set the gauge. `used`: the queues that have pending or running executions."""
        self._choose_named(used, now_s)
        counts: Counter[tuple[str, ...]] = Counter({(OTHER, "waiting"): 0, (OTHER, "running"): 0})
        for queue_ref in dict.fromkeys((*self._named, *used)):
            load = await self._store.ask(c.ReadLoad(namespace=queue_ref.namespace, queue=queue_ref.queue))
            name = queue_ref.queue if queue_ref in self._named else OTHER
            counts.update({(name, "waiting"): load.waiting, (name, "running"): load.running})
        metrics.QUEUE_EXECUTIONS.replace(counts)

    def _choose_named(self, used: Sequence[QueueRef], now_s: float) -> None:
        self._named |= {queue_ref: now_s for queue_ref in used if queue_ref in self._named}
        self._named = {queue_ref: at for queue_ref, at in self._named.items() if now_s - at < IDLE_S}
        unnamed = [queue_ref for queue_ref in used if queue_ref not in self._named]
        self._named |= dict.fromkeys(unnamed[: NAMED_MAX - len(self._named)], now_s)
