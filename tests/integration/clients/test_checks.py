"""Published workflows, the checks of a start by name, and what old routes say about requests that never run."""

import asyncio
import io
import itertools
from dataclasses import dataclass

import pytest
from pydantic.json_schema import SkipJsonSchema

import loom
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_cli.frame.command import connect
from loom_cli.running import run
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.waiting import until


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
        "gret": (404, "no worker on queue 'default' runs workflow 'gret': did you mean 'greet'? To start it anyway"),
        "xyz": (404, "runs workflow 'xyz': the workers there run greet"),
        "greet@7": (404, "runs workflow 'greet@7': use greet@2"),
        "bill": (404, "runs workflow 'bill': start it on queue 'billing'"),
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
    assert elsewhere.json()["warning"].endswith("start it on queue 'default'")


@pytest.mark.parametrize("reads", [1, 2, 3])
async def test_a_worker_that_arrives_during_the_check_counts(reads):
    """The check takes several reads, and the worker's first poll comes after one of them."""
    counted = itertools.count(1)

    class Racing(MemoryEventStore):
        async def ask(self, call):
            answer = await super().ask(call)
            if isinstance(call, c.ListWorkflows) and next(counted) == reads:
                await poll(http, "later@0")
            return answer

    async with open_door(store=Racing()) as http:
        await poll(http, "other@0")
        response = await http.post("/workflows/later")

    assert (response.status_code, response.json().get("warning")) == (202, None), response.text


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
    assert "did you mean 'greet'" in misspelt[2]
    assert "name is missing" in unfit[2]
    assert "match" not in fit[2]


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


@dataclass
class Event:
    repository: str | None = None


@loom.workflow
async def triage(ctx, event: Event, data: bytes = b"") -> list:
    """Return what has arrived."""
    return [event.repository, data.hex()]


async def test_a_member_that_only_looks_misspelt_gets_a_warning():
    """The caller may be right, so the execution starts. The warning comes with a result and a schedule, too."""
    body = [{"repositories": []}, {"base64": "/w=="}]
    async with open_door(triage) as http:
        await await_schemas(http, 1)

        at_once = await http.post("/workflows/triage", json=body)
        waited = await http.post("/workflows/triage?wait=30s", json=body)
        scheduled = await http.put("/schedules/s", json={"workflow": "triage", "every": "1d", "input": body})

    assert (at_once.status_code, waited.json()["result"], scheduled.status_code) == (202, [None, "ff"], 200)
    for response in (at_once, waited, scheduled):
        assert response.json()["warning"].endswith("'repositories' (did you mean repository?)")


async def test_a_key_counts_within_its_id():
    """With another id it starts another execution. With the same one, another body is refused."""
    async with open_door() as http:
        http.headers["Idempotency-Key"] = "k"
        requests = [("a", [1]), ("a", [1]), ("b", [2]), ("a", [2])]
        responses = [await http.post(f"/workflows/greet?id={id}", json=body) for id, body in requests]

    assert [each.json().get("id") or each.json()["code"] for each in responses] == ["a", "a", "b", "key-reused"]


async def test_a_typed_decision_may_be_meant_as_text():
    """It stays a number where that fits. If nothing fits, the error is about what was typed."""

    @loom.workflow
    async def confirm(ctx) -> list:
        types = {"code": str, "count": int | str, "note": list[str] | SkipJsonSchema[None], "sure": bool}
        return await asyncio.gather(*(ctx.approval(name, type=type) for name, type in types.items()))

    async with open_door(confirm) as http:

        async def are_open():
            return len((await http.get("/approvals")).json()["items"]) == 4

        await http.post("/workflows/confirm?id=a")
        await until(are_open)

        *_, refusal = await loom_command(http, "decide", "a", "sure", "17")
        for words in (("code", "482913"), ("count", "17"), ("note", "null"), ("sure", "true")):
            assert await loom_command(http, "decide", "a", *words) == (0, f"{words[0]} of a is decided\n", "")
        result = (await http.get("/executions/a/result?wait=30s")).json()["result"]

    assert result == ["482913", 17, None, True]
    assert "must be true or false" in refusal


async def test_why_names_a_coded_message_that_stalls_a_worker_without_a_codec():
    """The protocol's route stores a payload as it is, because the SDK sends coded ones there."""

    @loom.workflow
    async def listen(ctx):
        return await ctx.receive("paid")

    async with open_door(listen) as http:

        async def is_named():
            why = (await http.get("/executions/a/why")).json()["sentence"]
            return 'the message "paid" with the id m-1 is marked as loom.coded' in why

        await http.post("/workflows/listen?id=a")
        call = '{"chain":"*","message_id":"m-1","name":"paid","payload":{"loom.coded":"AAAA"}}'
        await http.post("/executions/a/messages", content=call, headers={"Content-Type": "application/json"})

        await until(is_named)
        head = (await http.get("/executions/a")).json()

    assert (head["status"], head["quarantined_at"]) == ("running", None)  # at the first failure


async def test_a_schedule_gets_and_loses_its_start_within():
    """A refused limit changes nothing, and a body without one removes it."""
    body, seen = {"workflow": "triage", "every": "1d", "input": [{}, {"base64": ""}]}, []
    async with open_door(triage) as http:
        await await_schemas(http, 1)

        for limit in ("10m", "0s", "soon", None):
            response = await http.put("/schedules/s?check=false", json=body | {"start_within": limit})
            stored = (await http.get(http.base_url.join("/v1/namespaces/default/schedules/s"))).json()["schedule"]
            seen.append((response.status_code, "start_within" in response.text, stored.get("start_within_ms")))

    assert seen == [(200, False, 600_000), (400, True, 600_000), (400, True, 600_000), (200, False, None)]


async def test_a_schedule_gets_bounds_in_its_zone_and_loses_them():
    """An end in the past gives a warning, and a body without bounds removes them, as that of an older client does."""
    body = {"workflow": "triage", "cron": "0 6 * * *", "zone": "Asia/Tokyo"}
    async with open_door(triage) as http:

        async def put(**bounds):
            return await http.put("/schedules/s?check=false", json=body | bounds)

        bounded = (await put(start_at="2100-01-02", end_at="2100-01-03")).json()
        refusals = [await put(start_at="2100-01-02", end_at=end_at) for end_at in ("2100-01-01", "soon", 17)]
        ended = (await put(end_at="2020-01-01")).json()
        endless = (await put()).json()

    assert bounded["upcoming"] == ["2100-01-01T21:00:00Z", "2100-01-02T21:00:00Z"]
    assert [each.status_code for each in refusals] == [400] * 3
    assert (ended["status"], ended["upcoming"]) == ("ended", [])
    assert "s has ended" in ended["warning"]
    assert (endless["status"], endless["when"]) == ("active", "0 6 * * * (Asia/Tokyo)")


async def test_a_start_by_name_needs_the_group_of_its_limit():
    """Over REST and in the terminal. Each then follows the advice."""
    export = loom.workflow(name="export", limits=loom.flow.Limit(running=1))(greet.function)

    async with open_door(export) as http:
        await await_schemas(http, 1)
        refused = await http.post("/workflows/export", json=["Ada"])
        code, _, said = await loom_command(http, "start", "export", "Ada")

        assert refused.status_code == 400
        assert "pass a `group`" in refused.text
        assert code != 0
        assert "pass --group" in said
        assert (await http.get("/executions")).json()["items"] == []

        assert (await http.post("/workflows/export?group=ada", json=["Ada"])).is_success
        assert (await loom_command(http, "start", "export", "Ada", "--group", "ada"))[0] == 0


async def test_rest_and_the_terminal_say_why_a_job_has_no_result():
    """The job has returned something that Loom can't store."""

    @loom.job
    async def ping():
        return object()

    async with open_door(ping) as http:
        await await_schemas(http, 1)
        code, printed, said = await loom_command(http, "start", "ping", "--id", "p", "--wait")
        document = (await http.get("/executions/p/result")).json()

    assert code != 0
    assert printed == ""
    assert "Loom couldn't store what it returned" in said
    assert document["status"] == "completed"
    assert "result" not in document
    assert "Loom couldn't store what it returned" in document["no_result"]
