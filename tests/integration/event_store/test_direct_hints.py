"""Clients hear of an end at once, whichever event store they use."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from dataclasses import dataclass
from typing import Any

import httpx
import pytest

from loom.client.event_store import HttpEventStore
from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind, NewEvent
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.polls.direct_hints import DirectHints
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.waiting import PATIENCE_S


class WatchedStore(MemoryEventStore):
    """A store that says when a client has asked for an end."""

    def __init__(self) -> None:
        super().__init__()
        self.asked = asyncio.Event()

    async def ask(self, call: Any) -> Any:
        """Make the call."""
        found = await super().ask(call)
        if isinstance(call, c.ReadEvents):
            self.asked.set()
        return found


@dataclass(frozen=True)
class Replicas:
    """A client of each of two event stores, and the store that they share."""

    clients: list[HttpEventStore]
    store: WatchedStore


ORDER: dict[str, Any] = {"namespace": Namespace("shop"), "execution_id": ExecutionId("order-17")}


@pytest.fixture
async def replicas(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Replicas]:
    """Run two event stores, whose polls look at the store again only when a hint wakes them."""
    monkeypatch.setattr("loom_event_store.polls.long_polls.OPEN_S", PATIENCE_S)
    monkeypatch.setattr(LongPolls.__init__, "__kwdefaults__", {"look_again_s": 3600.0})
    store, bus = WatchedStore(), InProcessBus()
    async with AsyncExitStack() as opened:
        clients = []
        for _ in range(2):
            app = create_app([build_service(EventStoreSettings(dev=True), store=store, bus=bus)])
            await opened.enter_async_context(app.router.lifespan_context(app))
            client = HttpEventStore("http://loom", transport=OverHttpx(httpx.ASGITransport(app)))
            clients.append(await opened.enter_async_context(client))
        yield Replicas(clients, store)


async def complete_awaited(replicas: Replicas, used: int) -> c.Log:
    """Complete an execution through the first event store. Return what its client gets, who waits at the `used` one."""
    worker, client = replicas.clients[0], replicas.clients[used]
    started = await worker.ask(c.Start(**ORDER, batch_id="s", workflow="w", queue="q"))
    claim = c.Claim(
        **ORDER,
        incarnation=started.execution.incarnation,
        token=started.token,
        grant_secret=GrantSecret("s" * 32),
        owner="worker",
        ttl_ms=60_000,
    )
    owner = (await worker.ask(claim)).credential
    waiting = asyncio.create_task(client.ask(c.ReadEvents(**ORDER, from_seq=c.END, wait_ms=60_000)))
    await replicas.store.asked.wait()
    end = NewEvent(kind=EventKind.EXECUTION_COMPLETED)
    await worker.ask(c.Append(**ORDER, credential=owner, batch_id="end", events=(end,)))
    return await asyncio.wait_for(waiting, PATIENCE_S / 2)  # so that only a hint can end the poll


@pytest.mark.parametrize("used", [0, 1])
async def test_a_client_hears_of_the_end_at_once(used: int, replicas: Replicas) -> None:
    """Its worker may write to another event store, because a load balancer spreads their requests."""
    log = await complete_awaited(replicas, used)

    assert log.end is not None
    assert log.end.kind == EventKind.EXECUTION_COMPLETED


async def test_without_the_hint_a_client_at_another_event_store_waits(
    replicas: Replicas, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The negative control of the test above."""
    monkeypatch.setattr(DirectHints, "announce_end", lambda *_: None)

    with pytest.raises(TimeoutError):
        await asyncio.wait_for(complete_awaited(replicas, 1), 0.5)
