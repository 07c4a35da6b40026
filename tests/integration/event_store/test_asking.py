"""Requests and approvals over HTTP: with one line of curl, with API keys, and between two event stores."""
# ruff: noqa: D103 - workflows are named by what they do

import asyncio
from contextlib import AsyncExitStack

import pytest

import loom
from loom.client.event_store import HttpEventStore
from loom.errors import AlreadyDecided, Forbidden, Unanswered
from loom.stores.memory import MemoryEventStore
from loom.worker.approvals import Decided
from loom_event_store import app
from loom_event_store.polls import long_polls
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import new_key
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.console_server import run_server
from tests.fixtures.front_door import open_door
from tests.fixtures.served_store import run_worker, serve_store


@loom.workflow
async def doubler(ctx: loom.Context) -> None:
    while (request := await ctx.request("double", type=int)).payload:
        await (request.reply(request.payload * 2) if request.payload > 0 else request.reject("too small"))


@loom.workflow
async def refund(ctx: loom.Context, by: list[str] | None = None) -> Decided[bool]:
    return await ctx.approval("a/b c", show=900, type=Decided[bool], by=by)


async def await_approval(client):
    async with asyncio.timeout(30):
        while not [approval async for approval in client.approvals()]:  # noqa: ASYNC110
            await asyncio.sleep(0.01)


async def test_curl_gets_a_reply_or_a_refusal():
    """I66: a retry gets the same reply, and a wait that is too short leads to it."""
    async with open_door(doubler) as http:
        await http.post("/workflows/doubler?id=d&delay=300ms")
        early = await http.post("/executions/d/ask/double?wait=0s", content="2", headers={"Idempotency-Key": "a/1"})
        later = await http.get(early.url.join(early.headers["Location"] + "?wait=30s"))
        again = await http.post("/executions/d/ask/double", content="2", headers={"Idempotency-Key": "a/1"})
        refusals = [await http.post("/executions/d/ask/double", content=body) for body in ("-1", '"x"', "0")]

    assert (early.status_code, early.json()["status"]) == (202, "waiting")
    assert later.json() == again.json() == {"id": "d", "message_id": "a/1", "status": "replied", "reply": 4}
    assert [(each.status_code, each.json()["code"]) for each in refusals] == [(422, "rejected")] * 2 + [
        (409, "unanswered")
    ]
    assert refusals[0].json()["detail"] == "too small"


async def test_curl_decides_once():
    """I65: an empty body decides nothing."""
    store = MemoryEventStore()
    async with open_door(refund, store=store) as http:
        await http.post("/workflows/refund?id=r")
        await await_approval(loom.Client(store))
        (listed,) = (await http.get("/approvals")).json()["items"]
        bodies = ("", "1", "true", "false")
        tries = [await http.post("/executions/r/decide/a%2Fb%20c?decided_by=ada", content=body) for body in bodies]
        result = (await http.get("/executions/r/result?wait=30s")).json()["result"]

    assert (listed["execution_id"], listed["key"], listed["show"]) == ("r", "a/b c", 900)
    assert [each.status_code for each in tries] == [400, 400, 200, 409]
    assert tries[3].json()["decided_by"] == "ada"
    assert result == {"value": True, "by": "ada"}


async def test_the_name_of_a_key_decides_who_may_decide(tmp_path):
    """I65: nobody can claim another name, and a listed name still needs the scope."""
    scopes = {"app": "read,start,send,work,operate", "bob": "decide", "cfo": "decide", "ceo": "decide"}
    keys = {name: new_key(Caller(name, (Allowance.parse(scope),))) for name, scope in scopes.items()}
    (tmp_path / "keys").write_text("".join(f"{line}\n" for _, line in keys.values()))
    async with AsyncExitStack() as stack:
        url = (await stack.enter_async_context(serve_store(keys=tmp_path / "keys"))).url
        stores = [await stack.enter_async_context(HttpEventStore(url, key=text)) for text, _ in keys.values()]
        application, bob, cfo, ceo = map(loom.Client, stores)
        await stack.enter_async_context(run_worker(application, [refund]))
        execution = await application.start(refund.options(id="r"), ["app", "cfo", "ceo"])
        await await_approval(application)

        for client, name, reason in (
            (application, None, "scope decide"),
            (bob, None, "not bob"),
            (bob, "cfo", "as cfo"),
        ):
            with pytest.raises(Forbidden, match=reason):
                await client.decide("r", "a/b c", True, decided_by=name)
        await cfo.decide("r", "a/b c", True)
        with pytest.raises(AlreadyDecided, match="by cfo"):
            await ceo.decide("r", "a/b c", False)

        assert await execution.result() == Decided(True, "cfo")


async def test_a_caller_at_another_event_store_is_woken_by_a_hint(monkeypatch):
    """Its poll doesn't look again in time, so only hints can bring the reply and the end."""
    monkeypatch.setattr(app, "LongPolls", lambda *given: long_polls.LongPolls(*given, look_again_s=60))
    store, bus = MemoryEventStore(), InProcessBus()
    async with AsyncExitStack() as stack:
        services = [app.build_service(EventStoreSettings(dev=True), store=store, bus=bus) for _ in range(2)]
        one, other = [(await stack.enter_async_context(run_server(create_app([each])))).url for each in services]
        await stack.enter_async_context(run_worker(one, [doubler]))
        execution = await (await stack.enter_async_context(loom.Client(other))).start(doubler)

        async with asyncio.timeout(long_polls.OPEN_S - 1):
            assert [await execution.ask("double", number) for number in (1, 2, 3)] == [2, 4, 6]
            with pytest.raises(Unanswered):
                await execution.ask("double", 0)
