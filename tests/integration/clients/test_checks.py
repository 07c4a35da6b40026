"""Published workflows, the checks of a start by name, and what old routes say about requests that never run."""

import asyncio
import io

import loom
from loom.errors import NO_ROUTE, NotFound
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_cli.__main__ import run
from loom_cli.frame.command import connect
from tests.fixtures.bus.waiting import until
from tests.fixtures.front_door import open_door, url_of


@loom.workflow
async def greet(ctx, name: str, polite: bool = False) -> str:
    """Greet somebody."""
    return f"Hello, {name}"


@loom.workflow(name="greet", version="2")
async def greet_all(ctx, names: list[str]) -> str:
    """Greet everybody."""
    return f"Hello, {' and '.join(names)}"


async def await_schemas(http, count):
    """Wait until this many versions are listed with a schema."""

    async def look():
        return sum("input_schema" in item for item in (await http.get("/workflows")).json()["items"]) == count

    await until(look)


async def poll(http, workflow, queue="default"):
    """Poll once, as a worker in another language does."""
    call = {"queue": queue, "workflows": [workflow], "max": 1, "grant_secret": "s" * 22, "owner": "w"}
    return (await http.post("/claims", json=call, headers={"Content-Type": "application/json"})).raise_for_status()


async def loom_command(http, *words):
    """Run a command against the server. Return its exit code, stdout and stderr."""
    out, err = io.StringIO(), io.StringIO()
    return await run([*words, "--url", url_of(http)], connect, out, err), out.getvalue(), err.getvalue()


async def test_starts_that_cannot_run_are_refused_with_a_remedy():
    """The arguments are checked against the version that the execution would get."""
    expected = {
        "gret": (404, "no worker of the queue default knows the workflow gret: use greet, which has the nearest name"),
        "xyz": (404, "knows the workflow xyz: use one that they know, such as greet"),
        "greet@7": (404, "knows the workflow greet@7: use greet@2"),
        "bill": (404, "knows the workflow bill: start it on the queue billing"),
        "greet": (422, "names should be a list, not a single value; to pass all this as one argument, put it into"),
    }
    async with open_door(greet, greet_all) as http:
        await await_schemas(http, 2)
        await poll(http, "bill@0", "billing")

        for name, (status, detail) in expected.items():
            response = await http.post(f"/workflows/{name}", json=["Ada"])
            assert response.status_code == status
            assert detail in response.json()["detail"], response.text
        assert (await http.get("/executions:short")).json()["items"] == []
        assert (await http.post("/workflows/greet@0?wait=30s", json=["Ada"])).json()["result"] == "Hello, Ada"
        assert (await http.post("/workflows/gret?check=false")).status_code == 202


async def test_a_start_before_its_worker_passes_and_so_does_its_retry():
    """The retry comes when other workflows have workers. A refusal would hide that the execution exists."""
    async with open_door() as http:
        first = await http.post("/workflows/later", headers={"Idempotency-Key": "k"})
        await poll(http, "other@0")
        again = await http.post("/workflows/later", headers={"Idempotency-Key": "k"})
        elsewhere = await http.post("/workflows/other?queue=idle")

    assert (first.status_code, again.status_code, again.json()["id"]) == (202, 202, first.json()["id"])
    assert "warning" not in first.json()
    assert elsewhere.status_code == 202
    assert elsewhere.json()["warning"].endswith("start it on the queue default")


async def test_commands_list_workflows_and_only_warn():
    """Scripts that start workflows before their workers keep working."""
    async with open_door(greet) as http:
        await await_schemas(http, 1)

        _, table, _ = await loom_command(http, "workflows")
        misspelt, unfit, fit = [
            await loom_command(http, "start", *words) for words in (["gret"], ["greet"], ["greet", "[1]"])
        ]

    assert "name, [polite]" in table
    assert "Greet somebody." in table
    assert (misspelt[0], unfit[0], fit[0]) == (0, 0, 0)
    assert "use greet" in misspelt[2]
    assert "name is missing" in unfit[2]
    assert "fit" not in fit[2]


async def test_a_worker_works_with_a_server_that_has_no_descriptions(caplog):
    """It logs no warning, and stops when it is asked to."""
    refused = asyncio.Event()

    class Older(MemoryEventStore):
        async def ask(self, call):
            if isinstance(call, c.DescribeWorkflows):
                refused.set()
                raise NotFound(NO_ROUTE)
            return await super().ask(call)

    async with open_door(store=Older()) as http:
        worker = loom.Worker(url_of(http), [greet], poll_wait_ms=50)
        running = asyncio.create_task(worker.run())
        await refused.wait()
        response = await http.post("/workflows/greet?wait=30s", json=["Ada"])
        worker.stop()
        await running

    assert response.json()["result"] == "Hello, Ada"
    assert [record.message for record in caplog.records if record.name.startswith("loom.worker")] == []


async def test_old_routes_name_all_missing_fields_and_why_nothing_runs():
    """Each of these mistakes gets a 2xx or a single 400, so the text is all that a caller has."""
    async with open_door() as http:
        http.headers["Content-Type"] = "application/json"
        empty = await http.post("/executions", json={})
        await http.post(
            "/executions", json={"execution_id": "a", "workflow": "greet"}, headers={"Idempotency-Key": "k"}
        )
        await http.post("/workflows/greet?id=b")
        await poll(http, "greet")
        no_queue, no_version = [(await http.get(f"/executions/{id}/result")).json() for id in "ab"]

    assert empty.json()["detail"] == "execution_id, the header Idempotency-Key and workflow are missing"
    assert "without a queue" in no_queue["why"]
    assert no_version["next"].endswith("make it poll for greet@0.")


async def test_the_short_list_filters_by_every_status_that_it_shows():
    """`blocked` and `runnable` aren't stored, and are found among the parked and the running ones."""

    @loom.workflow
    async def stuck(ctx, has_bug: bool):
        return {}["bug"] if has_bug else await ctx.receive("never")

    async with open_door(stuck) as http:

        async def list_ids(status):
            return [item["id"] for item in (await http.get(f"/executions:short?status={status}")).json()["items"]]

        async def are_parked():
            return await list_ids("parked") == ["b", "a"]

        await http.post("/workflows/stuck?id=a", json=[True])
        await http.post("/workflows/stuck?id=b", json=[False])
        await until(are_parked)

        assert (await list_ids("blocked"), await list_ids("runnable")) == (["a"], [])


async def test_cancelling_and_listing_need_no_members():
    """A `chain` still counts if there is one. Other origins can't use the short form."""
    async with open_door() as http:
        for id in "abc":
            await http.post(f"/workflows/greet?id={id}")

        foreign = await http.post("/executions/c/cancel", headers={"Origin": "null"})
        wrong = await http.post("/executions/c/cancel", json={"chain": "1"})
        await http.post("/executions/a/cancel")
        await http.post("/executions/b/cancel", json={"reason": "zu spät"})
        first = (await http.get("/executions:short?status=cancelled&limit=1")).json()
        second = (await http.get(f"/executions:short?status=cancelled&cursor={first['cursor']}")).json()
        result = (await http.get("/executions/b/result")).json()

    assert (foreign.status_code, wrong.status_code) == (403, 410)
    assert [item["id"] for item in first["items"] + second["items"]] == ["b", "a"]
    assert list(first["items"][0]) == ["id", "workflow", "status", "created_at", "ended_at"]
    assert result["failure"]["message"] == "by request: zu spät"
