"""Waits at the routes for clients: what ends them early, and the memory that they hold."""

import asyncio

import httpx
import pytest

from loom.errors import Busy
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_servicekit.http.memory_budget import MemoryBudget
from tests.fixtures.front_door import open_door
from tests.fixtures.served_store import echo, serve_store
from tests.fixtures.waiting import until

AT = {"namespace": "default", "execution_id": "a"}


class WatchedStore(MemoryEventStore):
    """A store that shows when somebody waits for an end, and may refuse that."""

    def __init__(self, refusal=None):
        super().__init__()
        self.is_awaited = asyncio.Event()
        self.is_explained = asyncio.Event()  # a wait is over
        self._refusal = refusal

    async def ask(self, call):
        if isinstance(call, c.ReadEvents) and call.wait_ms:
            self.is_awaited.set()
            if self._refusal:
                raise self._refusal
        if isinstance(call, c.ReadWhy):
            self.is_explained.set()
        return await super().ask(call)


@pytest.fixture
def rooms(monkeypatch):
    """Return a list that gets every room that a server makes."""
    made, make = [], MemoryBudget.__init__
    monkeypatch.setattr(MemoryBudget, "__init__", lambda room, size: (make(room, size), made.append(room))[0])
    return made


async def test_a_start_whose_wait_meets_an_outage_returns_its_id():
    """After a 503, a client without an Idempotency-Key would start a second execution."""
    async with open_door(store=WatchedStore(Busy())) as http:
        response = await http.post("/workflows/echo?id=a&wait=1m")

    assert (response.status_code, response.json()["id"]) == (202, "a")


@pytest.mark.parametrize("is_start", [True, False])
async def test_a_wait_never_gets_the_result_of_another_execution_with_its_id(is_start):
    """The id is deleted, started again and ended between two looks of the wait."""
    store = WatchedStore()
    async with open_door(store=store) as http:
        if not is_start:
            await http.post("/workflows/echo?id=a")
        request = http.post("/workflows/echo?id=a&wait=1m") if is_start else http.get("/executions/a/result?wait=1m")
        waiting = asyncio.create_task(request)
        await store.is_awaited.wait()

        await store.ask(c.Terminate(**AT, incarnation="*"))
        await store.ask(c.Delete(**AT, incarnation="*"))
        await store.ask(c.Start(**AT, batch_id="again", workflow="echo", queue="default", recreate=True))
        await http.post("/executions/a/cancel")

        assert (await waiting).json()["code"] == "gone"


async def test_a_waiting_start_holds_no_room_and_ends_when_its_client_hangs_up(rooms):
    """Its body would take the room of the workers' polls. After a hang-up, its loop would spin."""
    store = WatchedStore()
    async with open_door(store=store) as http:
        waiting = asyncio.create_task(http.post("/workflows/echo?id=a&wait=5m", json=["x" * 100_000]))
        await store.is_awaited.wait()
        held = [room.used_bytes for room in rooms]
        waiting.cancel()
        await asyncio.wait_for(store.is_explained.wait(), 60)

    assert set(held) == {0}


async def test_a_server_that_stops_ends_a_wait_with_a_202():
    """The client then asks another replica."""
    store = WatchedStore()
    async with serve_store(store) as server, httpx.AsyncClient(trust_env=False, timeout=60) as http:
        waiting = asyncio.create_task(http.post(f"{server.url}/v1/namespaces/default/workflows/echo?wait=5m"))
        await store.is_awaited.wait()
        await server.stop()

        assert (await waiting).status_code == 202


async def test_a_large_result_needs_room_and_frees_it(rooms):
    """Without this, a few small requests could fill the server's memory."""
    async with open_door(echo) as http:
        await http.post("/workflows/echo?id=a")
        await http.post("/executions/a/send/count", json=300_000)
        assert (await http.get("/executions/a/result?wait=1m")).status_code == 200

        async def is_free():
            return all(room.used_bytes < 100_000 for room in rooms)

        await until(is_free)
        large = rooms[-1]
        await large.take(1 << 30, patience_s=1)
        assert (await http.get("/executions/a/result")).json()["code"] == "busy"
