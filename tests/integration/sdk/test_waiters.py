"""Many callers wait on one client, over real connections."""

import asyncio
import json

import httpx
import pytest

import loom
from loom.client.event_store import HttpEventStore
from loom.client.http import polls
from loom.client.http.connection import HttpClient
from loom.client.http.transport import NoResponse
from loom.errors import Gone, NotFound
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_event_store.api import results, routes
from tests.fixtures.served_store import serve_store, write_key
from tests.fixtures.waiting import until

PROMPT_S = 5  # half the time after which a poll asks again by itself


class Store(MemoryEventStore):
    """A store that remembers for which executions somebody waits."""

    def __init__(self):
        super().__init__()
        self.awaited = set()

    async def ask(self, call):
        """Make the call."""
        if isinstance(call, c.ReadEvents) and call.incarnation != "*":
            self.awaited.add(call.execution_id)
        return await super().ask(call)


@pytest.fixture
def store():
    """Return the store of the service."""
    return Store()


@pytest.fixture
def _shared(monkeypatch):
    """Let even the first caller share a request."""
    monkeypatch.setattr(polls, "ENDS_ALONE", 0)


async def start(store, *ids):
    """Start executions without a request."""
    for id in ids:
        await loom.Client(store).start(loom.workflow_ref("w").options(id=id, recreate=True))


async def test_callers_that_begin_to_wait_one_by_one_leave_connections_for_other_calls(store):
    """No two of them could travel together. Each learns of its own end."""
    ids = [f"e-{number}" for number in range(300)]
    await start(store, *ids)
    async with serve_store(store) as server, loom.Client(server.url) as client:
        waiting = []
        for number, id in enumerate(ids):
            waiting.append(asyncio.create_task(client.outcome(id)))
            await (until(lambda id=id: id in store.awaited) if number < polls.ENDS_ALONE else asyncio.sleep(0.003))
        await until(lambda: len(store.awaited) == len(ids))
        connections = len(server.server.server_state.connections)

        async with asyncio.timeout(PROMPT_S):
            await client.start("w")
            await asyncio.gather(*(client.fail(id, id) for id in ids))
            outcomes = await asyncio.gather(*waiting)

    assert connections < 128
    assert [outcome.payload for outcome in outcomes] == ids


@pytest.mark.exhaustive
async def test_followers_beyond_the_limit_take_turns(store):
    """They get their updates, too, and need no connection each."""
    ids = [f"e-{number}" for number in range(polls.POLLS_ALONE + 100)]
    await start(store, *ids)

    async def follow(id):
        return [update async for update in client.follow(id, from_seq=2)]

    async with serve_store(store) as server, loom.Client(server.url) as client:
        following = asyncio.gather(*map(follow, ids))
        await until(lambda: len(store.awaited) == len(ids))
        requests = len(server.server.server_state.tasks)

        async with asyncio.timeout(PROMPT_S):
            await asyncio.gather(*map(client.terminate, ids))
            await following

    assert requests <= polls.POLLS_ALONE + polls.TURNS


@pytest.mark.usefixtures("_shared")
async def test_each_caller_of_a_shared_request_gets_its_own_error(store, monkeypatch):
    """It doesn't send the others to take turns. No caller gets the result of a later execution with the same id."""
    monkeypatch.setattr(polls, "TURNS", 0)
    await start(store, "a", "b")
    async with serve_store(store) as server, loom.Client(server.url) as client:
        waiting = asyncio.gather(*map(client.outcome, ("a", "b", "nobody", "no/id")), return_exceptions=True)
        await until(lambda: store.awaited == {"a", "b"})
        await loom.Client(store).terminate("b")  # without a request, so no poll notices
        await store.ask(c.Delete(namespace="default", execution_id="b", incarnation="*", archived=False))
        await start(store, "b")
        await asyncio.gather(client.fail("a", "first"), client.fail("b", "second"))

        first, second, third, fourth = await asyncio.wait_for(waiting, PROMPT_S)

    assert (first.payload, type(second), type(third), fourth.code) == ("first", Gone, NotFound, "invalid")


@pytest.mark.usefixtures("_shared")
async def test_a_shared_request_ends_with_its_last_caller_and_with_the_service(store):
    """Neither keeps the other waiting."""
    await start(store, "a", "b")
    async with serve_store(store) as server, HttpEventStore(server.url, attempts=1) as http:
        leaving = asyncio.create_task(loom.Client(http).outcome("a"))
        await until(lambda: "a" in store.awaited)
        leaving.cancel()
        await asyncio.wait_for(until(lambda: not server.server.server_state.tasks), PROMPT_S)
        call = c.ReadEvents(namespace="default", execution_id="b", from_seq=c.END, wait_ms=10_000)
        staying = asyncio.create_task(http.ask(call))
        await until(lambda: server.server.server_state.tasks)

        await asyncio.wait_for(server.stop(), PROMPT_S)

        assert (await staying).end is None


@pytest.mark.usefixtures("_shared")
@pytest.mark.parametrize("service", ["older", "full"])
async def test_callers_take_turns_if_the_service_takes_no_shared_request(store, monkeypatch, service):
    """They still get their results."""
    if service == "older":
        monkeypatch.setattr(routes, "ends_route", lambda *args, **options: routes._SURFACES)
    monkeypatch.setattr(results, "ROOM_BYTES", 0)
    await start(store, "a")
    async with serve_store(store) as server, loom.Client(server.url) as client:
        waiting = asyncio.create_task(client.outcome("a"))
        await until(lambda: "a" in store.awaited)
        await client.fail("a", "late")

        assert (await asyncio.wait_for(waiting, PROMPT_S)).payload == "late"


@pytest.mark.usefixtures("_shared")
async def test_callers_whose_shared_request_was_lost_do_not_depend_on_their_turn(store, monkeypatch):
    """With thousands ahead of them, it would come after minutes."""
    monkeypatch.setattr(polls, "TURNS", 0)
    monkeypatch.setattr(polls, "AGAIN_S", 0.01)
    losses, ask_for_lines = [NoResponse("slow")], HttpClient.ask_for_lines

    async def lose_first(*args):
        if losses:
            raise losses.pop()
        await ask_for_lines(*args)

    monkeypatch.setattr(HttpClient, "ask_for_lines", lose_first)
    await start(store, "a")
    await loom.Client(store).fail("a", "early")
    async with serve_store(store) as server, loom.Client(server.url) as client:
        assert (await client.outcome("a", timeout=PROMPT_S)).payload == "early"


async def test_a_slow_service_sends_each_line_that_is_due(store, monkeypatch):
    """If it kept them until the last read, a request that times out would achieve nothing, again and again."""
    await start(store, "a", "slow")
    gate, ask = asyncio.Event(), store.ask

    async def hold_slow(call):
        if getattr(call, "execution_id", None) == "slow":
            await gate.wait()
        return await ask(call)

    monkeypatch.setattr(store, "ask", hold_slow)
    body = {"items": [{"execution_id": id} for id in ("slow", *"a" * 100)]}  # the last ones are read first
    async with (
        serve_store(store) as server,
        httpx.AsyncClient(base_url=server.url, trust_env=False, timeout=PROMPT_S) as http,
        http.stream("POST", "/v1/namespaces/default/ends", json=body) as response,
    ):
        lines = response.aiter_lines()
        first = await anext(lines)
        gate.set()

        assert len([first, *[line async for line in lines]]) == 101


async def test_an_end_between_two_shared_requests_is_read_first(store):
    """No request was there to hear of it. Among ten thousand others, its turn to be read would come after seconds."""
    await start(store, "a", "b", "other")
    async with (
        serve_store(store) as server,
        loom.Client(server.url) as client,
        httpx.AsyncClient(base_url=server.url, trust_env=False) as http,
    ):
        body = {"items": [{"execution_id": "other"}], "wait_ms": 10_000}
        async with http.stream("POST", "/v1/namespaces/default/ends", json=body):
            await client.fail("a", "between")
            body = {"items": [{"execution_id": id} for id in ("a", *"b" * 100)]}  # the last ones are read first
            response = await http.post("/v1/namespaces/default/ends", json=body)

    assert json.loads(response.text.splitlines()[0])["call"] == 0


async def test_shared_requests_have_a_memory_limit_of_their_own(store, monkeypatch):
    """Their bodies leave room for those of other polls, and the limit is freed with each response."""
    monkeypatch.setattr(results, "ROOM_BYTES", 3_000_000)
    await start(store, "a")
    body = {"items": [{"execution_id": "a"}], "wait_ms": 10_000}
    padded = json.dumps(body).ljust(2_000_000)
    async with serve_store(store) as server, httpx.AsyncClient(base_url=server.url, trust_env=False) as http:
        options = {"content": padded, "headers": {"Content-Type": "application/json"}}
        async with http.stream("POST", "/v1/namespaces/default/ends", **options) as first:
            second = await http.post("/v1/namespaces/default/ends", **options)
            large = await http.put("/v1/nothing", content=bytes(12_000_000))
            async with loom.Client(server.url) as client:
                await client.terminate("a")
            await first.aread()
        third = await http.post("/v1/namespaces/default/ends", **options)

    assert [response.status_code for response in (first, second, large, third)] == [200, 503, 404, 200]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("scope", "count", "status"),
    [
        ("read:shop", 1_000, 200),
        ("read:shop", 1_001, 400),
        ("read:shop", 0, 400),
        ("start", 1, 403),
        ("read:b", 1, 404),
    ],
)
async def test_a_shared_request_needs_the_scope_to_read_and_a_limited_list(tmp_path, scope, count, status):
    """As each of its reads would alone."""
    headers = {"Authorization": f"Bearer {write_key(tmp_path / 'keys', scope)}"}
    async with serve_store(keys=tmp_path / "keys") as server, httpx.AsyncClient(trust_env=False) as http:
        body = {"items": [{"execution_id": "a"}] * count}
        response = await http.post(f"{server.url}/v1/namespaces/shop/ends", json=body, headers=headers)

    assert response.status_code == status
