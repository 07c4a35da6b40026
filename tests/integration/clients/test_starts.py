"""Starts by name, results and messages over the routes for clients."""

import asyncio
import base64
import json
import zlib
from datetime import datetime, timedelta
from decimal import Decimal

import pytest
from pydantic import BaseModel

import loom
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.store_limits import Limits
from loom.stores.memory import MemoryEventStore
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.served_store import echo, serve_store, write_key

WAIT = {"wait": "30s"}


class Cart(BaseModel):
    items: list[str]
    price: Decimal


class SoldOut(Exception):
    details = {"left": 0}  # noqa: RUF012


class Compressed:
    encode = staticmethod(lambda data: zlib.compress(data, 0))
    decode = staticmethod(zlib.decompress)


@loom.workflow
async def order(ctx, cart: Cart, at: datetime, days: int = 1, *, gift: bool = False):
    """Return values that JSON has no types for."""
    if not cart.items:
        raise SoldOut("nothing is left")
    return {"price": cart.price, "due": at + timedelta(days=days), "gift": gift}


@loom.workflow(name="größe/ä b")
async def same(ctx, value=None):
    """Return the argument."""
    return value


@loom.workflow
async def count_down(ctx, left: int):
    """Continue as new after each message."""
    await ctx.receive("go")
    return await ctx.continue_as_new(left - 1) if left else "done"


SAME = "/workflows/größe%2Fä b"
CART = {"items": ["tea"], "price": "1.10"}


@pytest.fixture
async def http():
    """Yield a client of a server with a worker."""
    async with open_door(order, same, count_down, echo) as http:
        yield http


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("body", "due", "gift"),
    [
        ([CART, "2027-01-01T10:00:00+01:00"], "2027-01-02T10:00:00+01:00", False),
        ({"at": "2027-01-01T10:00:00Z", "cart": CART, "days": "3", "gift": True}, "2027-01-04T10:00:00Z", True),
    ],
)
async def test_a_start_with_wait_returns_the_result(http, body, due, gift):
    """Arguments by position or by name are converted as the annotations say."""
    response = await http.post("/workflows/order", params={"id": "a", **WAIT}, content=json.dumps(body))

    result = {"price": "1.10", "due": due, "gift": gift}
    assert (response.status_code, response.json()) == (200, {"id": "a", "status": "completed", "result": result})
    assert (await http.get("/executions/a/result")).json() == response.json()


async def test_a_failure_has_its_type_message_and_details(http):
    """The request has succeeded, so its status is 200."""
    response = await http.post("/workflows/order", params=WAIT, json=[{**CART, "items": []}, "2027-01-01"])

    assert (response.status_code, response.json()["status"]) == (200, "failed")
    assert response.json()["failure"] == {"type": "SoldOut", "message": "nothing is left", "details": {"left": 0}}


async def test_the_location_of_a_start_leads_to_the_result_of_the_last_run(http):
    """The execution continues as new twice, and one message is sent twice."""
    started = await http.post("/workflows/count_down", json=[2])
    waiting = asyncio.create_task(http.get(started.url.join(started.headers["Location"]), params=WAIT))
    for number in (1, 1, 2, 3):
        sent = await http.post(f"/executions/{started.json()['id']}/send/go", headers={"Idempotency-Key": str(number)})

    assert (started.status_code, started.json()["status"]) == (202, "pending")
    assert (sent.status_code, sent.json()["message_id"]) == (202, "3")
    assert (await waiting).json()["result"] == "done"


async def test_a_repeated_message_arrives_once():
    """The payload keeps its digits, too."""
    async with open_door() as http:
        await http.post("/workflows/echo?id=a")
        for _ in range(2):
            await http.post("/executions/a/send/a/b?key=k", content="1.10", headers={"Idempotency-Key": "m"})

        (message,) = (await http.get("/executions/a/inbox")).json(parse_float=str)["items"]
    assert (message["name"], message["key"], message["payload"]) == ("a/b", "k", "1.10")


async def test_a_wait_that_is_over_says_what_the_execution_waits_for():
    """Otherwise a start without a worker would just seem slow."""
    async with open_door() as http:
        response = await http.post("/workflows/order?id=a&wait=10ms")

    assert (response.status_code, response.json()["status"]) == (202, "pending")
    assert "no worker on queue 'default'" in response.json()["why"]


async def test_a_delayed_start_says_when_it_runs(http):
    """A worker polls, but that isn't what the execution waits for."""
    await http.post(SAME, params=WAIT)

    assert "is delayed for another" in (await http.post(SAME, params={"delay": "1h", "wait": "0s"})).json()["why"]


async def test_a_start_has_the_group_and_priority_of_its_query():
    """The limit of its group then holds it."""
    limit = {"queue": "default", "group": "acme", "running": 0}
    async with open_door(same) as http:
        (await http.put("/limits", json=limit, headers={"Content-Type": "application/json"})).raise_for_status()
        response = await http.post(SAME, params={"id": "a", "group": "acme", "priority": "-3", "wait": "0s"})
        head = (await http.get("/executions/a")).json()

    assert (head["group"], head["priority"]) == ("acme", -3)
    assert "acme" in response.json()["why"]


async def test_a_start_and_a_schedule_have_their_tags():
    """A list with several tags wants all of them."""

    async def find(*tags):
        return sorted(
            item["id"][:5] for item in (await http.get("/executions:short", params={"tag": tags})).json()["items"]
        )

    async with open_door(same) as http:
        await http.post(SAME, params={"id": "both", "delay": "1h", "tag": ["customer:7 &é", "eu"]})
        await http.post("/executions/one/send/hello", params={"start": "greet", "tag": "eu"})
        schedule = {"workflow": "greet", "every": "1h", "tags": ["eu"]}
        (await http.put("/schedules/daily?check=false", json=schedule)).raise_for_status()
        async with loom.Client(url_of(http)) as client:
            await client.run_schedule("daily")
        refused = await http.put("/schedules/daily?check=false", json=schedule | {"tags": "eu"})

        assert (await find("eu", "customer:7 &é"), await find("eu")) == (["both"], ["both", "daily", "one"])
    assert "tags must be a list of texts" in refused.json()["detail"]


async def test_the_sdk_derives_an_id_from_a_name_that_ids_cannot_contain(http):
    """The route and the SDK have one rule."""
    async with loom.Client(url_of(http)) as client:
        started = await client.start(same, 7)

        assert (started.id.rpartition("-")[0], await started.result()) == ("gr_e_b", 7)


async def test_a_start_stops_waiting_for_a_blocked_execution(http):
    """Nothing happens to it without an operator."""
    response = await http.post("/workflows/count_down?wait=5m", json=["three"])

    assert (response.status_code, response.json()["status"]) == (202, "blocked")
    assert "left" in response.json()["why"]


async def test_a_repeated_start_gets_the_same_execution_as_the_sdk_derives(http):
    """A program may change from one to the other between two tries."""
    key = {"Idempotency-Key": "k"}
    first, again = [await http.post("/workflows/count_down", json=[0], headers=key) for _ in range(2)]
    other = await http.post("/workflows/count_down", json=[1], headers=key)
    async with loom.Client(url_of(http)) as client:
        execution = await client.start(loom.workflow_ref("count_down").options(key="k"), 0)

    assert first.json()["id"] == again.json()["id"] == execution.id
    assert other.json()["code"] == "key-reused"


async def test_a_repeated_start_may_spell_its_body_differently(http):
    """I3: also a large one, which is stored apart."""
    for size in (1, 300_000):
        path, key, text = "/workflows/count_down?check=false", {"Idempotency-Key": f"spelled-{size}"}, "x" * size
        bodies = (f'{{"a":1,"b":"{text}"}}', f'{{ "b": "{text}",\n "a": 1.0 }}\n', f'{{"a":true,"b":"{text}"}}')
        first, again, other = [await http.post(path, content=body, headers=key) for body in bodies]

        assert (first.status_code, again.json(), other.json()["code"]) == (202, first.json(), "key-reused")


async def test_names_that_ids_cannot_contain_do_not_share_an_id():
    """Both names become `_` in an id."""
    async with open_door() as http:
        started = [await http.post(f"/workflows/{name}", headers={"Idempotency-Key": "k"}) for name in "äö"]

    assert [each.status_code for each in started] == [202, 202]
    assert started[0].json()["id"] != started[1].json()["id"]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    "value",
    ["x" * 2_000_000, {"loom.value": "a" * 64, "bytes": 1}, {"loom.coded": "AAAA"}, "\0\ud800", 2**70, None],
    ids=lambda value: ascii(value)[:20],
)
async def test_values_come_back_as_they_were_sent(http, value):
    """Large values are stored apart, and data that looks like a marker stays data."""
    body = json.dumps([value], separators=(",", ":"))

    response = await http.post(SAME, params=WAIT, content=body)

    assert response.json().keys() == {"id", "status", "result"}
    assert response.json()["result"] == value


async def test_a_raised_limit_of_values_is_enough_for_a_larger_value():
    """The limit of a request's body follows that setting."""
    limits = Limits(value_bytes=20 << 20)
    async with serve_store(MemoryEventStore(limits=limits), limits=limits) as server, loom.Client(server.url) as client:
        await client.start(echo.options(id="a"))

        assert (await client.send("a", "text", "x" * (17 << 20))).inbox_seq == 1


async def test_a_result_in_a_bucket_is_a_reference_with_its_object(tmp_path):
    """The server has no bucket."""
    store = MemoryEventStore(limits=Limits(value_bytes=300_000))
    async with open_door(echo, store=store, large_values=tmp_path) as http:
        await http.post("/workflows/echo?id=a")
        await http.post("/executions/a/send/count", json=400_000)
        document = (await http.get("/executions/a/result", params=WAIT)).json()

    stored = (tmp_path / document["object"]).read_bytes()
    assert document["result"] == {"loom.value": document["object"].removeprefix("default/"), "bytes": len(stored)}
    assert len(json.loads(stored)) == 400_000


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("length", [3, 300_000])
async def test_a_coded_result_stays_coded(length):
    """Small and large ones have the same form."""
    async with open_door(echo, codec=Compressed()) as http:
        await http.post("/workflows/echo?id=a")
        await http.post("/executions/a/send/count", json=length)
        document = (await http.get("/executions/a/result", params=WAIT)).json()

    assert document["coded"] is True
    assert json.loads(zlib.decompress(base64.b64decode(document["result"]["loom.coded"]))) == "x" * length


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize(
    ("path", "body", "detail"),
    [
        ("?wait=30", "", "wait: must be a duration with its unit"),
        ("?id=a/b", "", "id: must be 1 to 200 of the characters"),
        ("?priority=101", "", "priority: must be"),
        ("?priority=high", "", "priority: must be"),
        ("?tag=a&tag=", "", "tag: must be"),
        ("?group=*", "", "group: must be"),
        ("?id=a&id=b", "", "the query has id several times"),
        ("?wiat=1s", "", "'wiat' is not a query parameter of this call: use wait, id, queue"),
        ("@", "", "name: must be a workflow's name"),
        ("", "name=Ada", "the body is not JSON at character 0: send JSON"),
        ("", '[1],"a":2', "the body is not JSON at character 3"),
        ("", "[NaN]", "the body is not JSON, which has no NaN"),
        ("", b'["\xff"]', "the body is not UTF-8"),
        ("", "[" * 5000, "the body nests deeper than 256"),
    ],
    ids=lambda value: ascii(value)[:20],
)
async def test_a_malformed_start_is_refused_with_its_cause(path, body, detail):
    """Nothing is started."""
    async with open_door() as http:
        response = await http.post(f"/workflows/order{path}", content=body)

        assert response.json()["detail"].startswith(detail)
        assert (await http.get("/executions")).json()["items"] == []


async def test_results_of_unknown_cancelled_and_deleted_executions():
    """A wait for one that is unknown or deleted ends at once."""
    store, at = MemoryEventStore(), {"namespace": "default", "execution_id": "a"}
    async with open_door(store=store) as http:
        unknown = await http.get("/executions/a/result", params=WAIT)
        await http.post("/workflows/order?id=a")
        await store.ask(c.Cancel(**at, chain="*", reason="too late"))
        cancelled = await http.get("/executions/a/result")
        await store.ask(c.Delete(**at, incarnation="*"))
        deleted = await http.get("/executions/a/result", params=WAIT)

    assert (unknown.json()["code"], deleted.json()["code"]) == ("not-found", "deleted")
    assert (cancelled.json()["status"], cancelled.json()["failure"]["message"]) == ("cancelled", "by request: too late")


async def test_any_end_that_another_program_has_written_is_returned():
    """None of them may cause a 500."""
    ends = [
        ("EXECUTION_FAILED", r'{"type":"E","message":"\ud800","details":["\udc80"]}'),
        ("EXECUTION_FAILED", "1e999"),
        ("EXECUTION_COMPLETED", '{"loom.coded":"A"}'),
    ]
    store = MemoryEventStore()
    async with open_door(store=store) as http:
        for number, (kind, payload) in enumerate(ends):
            at = {"namespace": "default", "execution_id": str(number)}
            await store.ask(c.Start(**at, batch_id="start", workflow="w"))
            end = NewEvent(kind=kind, payload=RawJson(payload))
            await store.ask(c.Append(**at, incarnation="*", batch_id="end", events=(end,)))

            assert payload in (await http.get(f"/executions/{number}/result")).text


async def test_a_start_with_wait_needs_the_scope_read(tmp_path):
    """The refused request has started nothing, or the id would be taken."""
    key = write_key(tmp_path / "keys", "start")
    async with open_door(keys=tmp_path / "keys") as http:
        http.headers["Authorization"] = f"Bearer {key}"
        statuses = [(await http.post(f"/workflows/order?id=a{wait}")).status_code for wait in ("&wait=0s", "")]

    assert statuses == [403, 202]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"Sec-Fetch-Site": "same-origin", "Origin": "https://proxy.example"}, 202),
        ({"Sec-Fetch-Site": "none"}, 202),
        ({"Sec-Fetch-Site": "same-site"}, 403),
        ({"Sec-Fetch-Site": "cross-site"}, 403),
        ({"Origin": "{own}"}, 202),
        ({"Origin": "http://127.0.0.1:1"}, 403),
        ({"Origin": "null"}, 403),
    ],
)
async def test_a_post_from_another_origin_is_refused(headers, status):
    """The request has no body, so no media type keeps it away."""
    async with open_door() as http:
        sent = {name: text.format(own=url_of(http)) for name, text in headers.items()}

        assert (await http.post("/workflows/order", headers=sent)).status_code == status
