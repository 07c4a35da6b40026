"""The route and the command that return the document for generators."""

import io
import json

import pytest
from jsonschema import Draft4Validator

import loom
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.stores.memory import MemoryEventStore
from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_event_store.typed_starts import route
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.waiting import until

AT = {"namespace": "default", "queue": "default"}


async def publish(*keys):
    """Return a store in which a worker offers these `name@version`s. Each has an argument named after its version."""
    store = MemoryEventStore()
    await store.ask(c.ClaimRunnable(**AT, workflows=keys, max=1, grant_secret="s" * 22, owner="w"))
    for name, version in (key.split("@") for key in keys):
        schema = RawJson.of({"type": "object", "properties": {f"v{version}": {}}})
        item = c.WorkflowDescription(workflow=name, code_version=version, input_schema=schema)
        await store.ask(c.DescribeWorkflows(**AT, items=(item,)))
    return store


async def write(http, file, *words):
    """Run `loom openapi`. Return its exit code and all that it has printed."""
    out = io.StringIO()
    return await run(["openapi", str(file), *words, "--url", url_of(http)], connect, out, out), out.getvalue()


async def test_the_command_writes_the_served_document_with_all_pages_of_workflows(tmp_path):
    """A failed command leaves the file as it is."""
    file = tmp_path / "loom.json"
    async with open_door(store=await publish("a b@0", *(f"w{n}@0" for n in range(120)))) as http:
        empty = await write(http, file, "--namespace", "other")
        code, printed = await write(http, file)
        unknown, unwritable = await write(http, file, "--workflow", "x y"), await write(http, tmp_path)

        assert json.loads(file.read_text()) == (await http.get("/openapi.json")).json()
    assert (code, "typed starts: 120" in printed, "warning: 'a b' has no typed start" in printed) == (0, True, True)
    assert (empty[0], "run a worker first" in empty[1]) == (0, True)
    assert (unknown[0] > 0, "no worker has published the workflow x y" in unknown[1]) == (True, True)
    assert (unwritable[0] > 0, "choose another file" in unwritable[1]) == (True, True)


@pytest.mark.parametrize(("limit", "value"), [("VERSIONS_MAX", 2), ("SCHEMAS_CHARS", 100)])
async def test_too_many_workflows_need_a_choice(monkeypatch, limit, value):
    """The error names the way out."""
    monkeypatch.setattr(route, limit, value)
    async with open_door(store=await publish("a@0", "b@0", "c@0")) as http:
        refused, chosen = await http.get("/openapi.json"), await http.get("/openapi.json?workflow=c&workflow=a")

    assert (refused.status_code, "--workflow" in refused.text) == (413, True)
    assert [*chosen.json()["paths"]][:3] == ["/workflows/a", "/workflows/c", "/workflows/{name}"]


async def test_the_types_are_those_of_the_version_that_a_start_gets():
    """That is the newest version, until an operator chooses another one."""
    store = await publish("w@1", "w@2")
    async with open_door(store=store) as http:

        async def compare():
            (argument,) = (await http.get("/openapi.json")).json()["components"]["schemas"]["WInput"]["properties"]
            started = (await http.post("/workflows/w", json={argument: 1})).json()
            return argument, (await http.get(f"/executions/{started['id']}")).json()["code_version"]

        assert await compare() == ("v2", "2")
        assert await run(["rollout", "set", "w@1", "--url", url_of(http)], connect, io.StringIO(), io.StringIO()) == 0
        assert await compare() == ("v1", "1")


class Reversed:
    def encode(self, data):
        return data[::-1]

    decode = encode


@loom.workflow
async def double(ctx, number: int) -> int:
    """Return twice the number."""
    return 2 * number


@pytest.mark.parametrize("codec", [None, Reversed()])
async def test_a_response_fits_the_document_also_under_a_codec(codec):
    """A client that can't read the response would take a successful start for a failed one."""
    async with open_door(double, codec=codec) as http:

        async def is_published():
            return "DoubleOutput" in (await http.get("/openapi.json")).text

        await until(is_published)
        document = (await http.get("/openapi.json")).json()
        ended = (await http.post("/workflows/double?wait=30s", json={"number": 2})).json()

    response = document["paths"]["/workflows/double"]["post"]["responses"]["200"]["content"]["application/json"]
    Draft4Validator(response["schema"] | {"components": document["components"]}).validate(ended)
    fits = Draft4Validator(document["components"]["schemas"]["DoubleOutput"]).is_valid(ended["result"])
    assert (fits, "coded" in ended) == (codec is None, codec is not None)


async def test_the_server_refuses_a_misspelt_optional_argument():
    """TypeScript compiles such a start."""

    @loom.workflow
    async def quote(ctx, rush: bool = True) -> None: ...

    async with open_door(quote) as http:

        async def is_published():
            return "QuoteInput" in (await http.get("/openapi.json")).text

        await until(is_published)
        refused = await http.post("/workflows/quote", json={"rsuh": False})

    assert (refused.is_client_error, "rsuh" in refused.text) == (True, True)
