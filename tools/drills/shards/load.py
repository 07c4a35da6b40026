"""The load on one namespace. Its clients and its worker only know the URL of the first shard."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from itertools import count

import loom
from loom.errors import Contended
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom_servicekit.database.tables import Elsewhere
from tools.drills.shards.workflows import LEDGERS, Ledger, label, order, tick
from tools.drills.waiting import is_set_within

LIMIT = 2
TICK_S = 3
ORDERS_S = 3.0
PROBE_S = 0.2


class Load:
    """Orders under a limit, a schedule, and probes, which are starts that no worker claims.

    `stale` is an event store on the first database that never reads the map, like a frozen or an older one.
    """

    def __init__(self, namespace: str, store: EventStore, stale: EventStore) -> None:
        self.namespace = Namespace(namespace)
        self.ledger = LEDGERS[namespace] = Ledger()
        self.worker = loom.Worker(store, [order, label, tick], namespace=namespace)
        self.acknowledged: set[str] = set()
        self.paid: set[str] = set()
        self.probed_at: list[float] = []
        self.refused = 0
        self._client = loom.Client(store, namespace=namespace)
        self._store = store
        self._stale = stale
        self._numbers = count()

    async def run(self, over: asyncio.Event) -> None:
        """Make calls until `over` is set."""

        async def repeat(act: Callable[[], Awaitable[None]], every_s: float) -> None:
            while not await is_set_within(over, every_s):
                await act()

        await self._store.ask(c.SetLimit(namespace=self.namespace, queue="default", group="packers", running=LIMIT))
        await self._client.schedule("tick", loom.Every(TICK_S, overlap="allow", catch_up="all"), tick, self.namespace)
        await asyncio.gather(repeat(self._order, ORDERS_S), repeat(self._probe, PROBE_S), repeat(self._bypass, 0.5))
        await insist(partial(self._client.pause_schedule, "tick"))

    async def _order(self) -> None:
        if len(self.paid) - len(self.ledger.delivered) < 2 * LIMIT:  # a slow machine gets no backlog
            await asyncio.gather(*(self._place(f"order-{next(self._numbers)}") for _ in range(LIMIT + 1)))

    async def _place(self, id: str) -> None:
        workflow = order.options(id=id, group="packers", if_exists="return")
        await insist(lambda: self._client.start(workflow, self.namespace))
        self.acknowledged.add(id)
        with suppress(loom.errors.Deleted):  # a retry, after the first try has let the order end
            await insist(partial(self._client.send, id, "paid", id, id="paid"))
        self.paid.add(id)

    async def _probe(self) -> None:
        with suppress(Contended):
            await self._start(self._store)
            self.probed_at.append(time.monotonic())

    async def _bypass(self) -> None:
        try:
            await self._start(self._stale)
        except Contended as error:
            self.refused += isinstance(error, Elsewhere)

    async def _start(self, store: EventStore) -> None:
        id = ExecutionId(f"probe-{next(self._numbers)}")
        await store.ask(
            c.Start(
                namespace=self.namespace,
                execution_id=id,
                batch_id=id,
                workflow="probe",
                code_version="0",
                queue="idle",
            )
        )
        self.acknowledged.add(id)


async def insist(call: Callable[[], Awaitable[object]]) -> None:
    """Repeat the call until it is acknowledged."""
    while True:
        with suppress(Contended):
            await call()
            return
        await asyncio.sleep(PROBE_S)
