"""`make openapi-examples`: records a real request and its response for each operation of the OpenAPI documents.

Each is made in a new cluster, which has a few orders of a shop. Ids and times differ with each recording, so only the
missing examples are recorded, and those whose operations you name.
"""

from __future__ import annotations

import asyncio
import json
import re
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, chdir
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import httpx

from loom.client.event_store import HttpEventStore
from loom.ids import ChainRef, ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_conformance.harness import WORKFLOW, Execution, Harness, event
from loom_conformance.subject import Subject
from loom_conformance.waits import message
from loom_embedded.cluster import open_cluster
from loom_servicekit.api import document
from loom_servicekit.process.app import create_app
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.doubles.webhooks import WEBHOOKS
from tools.drills.fuzz.drafts import Draft, draft

FILE = Path(document.__file__).with_name("examples.json")
SERVICES = ("event-store", "supervisor", "timers", "retention")
URL = "http://127.0.0.1:7300"


class Shop(Harness):
    """A harness whose executions are orders."""

    def __init__(self, subject: Subject) -> None:
        super().__init__(subject, "order")
        self.namespace, self.queue = Namespace("shop"), "default"
        self._numbers = count(15)

    def mint_id(self) -> ExecutionId:
        return ExecutionId(f"order-{next(self._numbers)}")

    def start_call(self, **members: Any) -> c.Start:
        return super().start_call(**{"workflow": "order", "input": RawJson('["tea"]'), **members})

    async def start_ended(self, kind: str = "EXECUTION_COMPLETED", **members: Any) -> Execution:
        order = await self.start_owned(**members)
        await order.append(event("shipped", {"parcel": "p-1"}))
        await order.end(kind, "tea is on its way")
        return order

    async def fill(self) -> Execution:
        """Start an order that is due, and return another one that has something for every list."""
        await self.start_parked()
        order = await self.start_owned()
        await order.start_child("pack", workflow="pack")
        await order.send("wish", "wrap it as a gift")
        await self.store.ask(c.SetPin(**order.seen, owner="ada", reason="the customer has complained"))
        await order.park(message("paid"))
        return order

    async def complete(self, execution_id: str) -> None:
        """Do the work of a worker, as soon as there is an order with this id."""
        at: dict[str, Any] = {"namespace": self.namespace, "execution_id": execution_id}
        await self.store.ask(c.ReadEvents(**at, wait_ms=10_000))
        head = await self.store.ask(c.ReadHead(**at))
        order = Execution(self, head.ref, ChainRef(**at, chain=head.chain))
        await order.claim()
        await order.end(value="tea is on its way")


@asynccontextmanager
async def open_shop() -> AsyncIterator[tuple[Shop, httpx.AsyncClient]]:
    """Open all services with empty stores. Their sweeps don't run."""
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        async with open_cluster(
            Path(folder), {"LOOM_ARCHIVE": "archive", "LOOM_WEBHOOKS": WEBHOOKS}, SERVICES
        ) as services:
            app = create_app(services)
            store = HttpEventStore(URL, transport=OverHttpx(httpx.ASGITransport(app)))
            async with store, httpx.AsyncClient(base_url=URL, transport=httpx.ASGITransport(app)) as http:
                yield Shop(Subject("shop", store)), http


async def record(method: str, template: str, operation: Any) -> dict[str, Any]:
    """Return the example of an operation. Raises HTTPStatusError if its request fails."""
    async with open_shop() as (shop, http), asyncio.TaskGroup() as tasks:
        full_order, request = await shop.fill(), await draft(f"{method} {template}", shop)
        if operation["operationId"] == "start_workflow":
            query = {"id": ["order-17"], "wait": ["30s"]}
            request = Draft({"namespace": shop.namespace, "name": "order"}, query, {}, {"item": "tea"})
            tasks.create_task(shop.complete("order-17"))
        if operation["operationId"] == "ask_execution":
            request = replace(request, query={"wait": ["0s"]})
        if operation["operationId"] == "read_ends":
            ended = await shop.start_ended()
            request = replace(request, body={"items": [{"execution_id": ended.ref.execution_id}], "wait_ms": 10_000})
        example = await _send(http, method, template, operation, request)
        if operation["operationId"] == "read_openapi":  # the whole document is too long for an example
            example["response"] = {name: example["response"][name] for name in ("openapi", "servers", "security")}
        if method == "GET" and example["response"] == {"items": []} and "execution_id" in request.path_parameters:
            request = replace(request, path_parameters={**request.path_parameters, **full_order.at})
            example = await _send(http, method, template, operation, request)
        return example


async def _send(http: httpx.AsyncClient, method: str, template: str, operation: Any, request: Draft) -> dict[str, Any]:
    body = request.body if "requestBody" in operation else None
    content: Any = {"content": body} if isinstance(body, bytes) else {"json": body}
    path = template.format_map(request.path_parameters)
    response = await http.request(method, path, params=request.query, headers=request.headers, **content)
    response.raise_for_status()
    if isinstance(body, bytes):
        body = json.loads(body) if "application/json" in operation["requestBody"]["content"] else body.decode()
    given = {
        **{name: unquote(text) for name, text in request.path_parameters.items()},
        **request.query,
        **request.headers,
    }
    return {
        "parameters": {
            each["name"]: _parse_parameter(each, given[each["name"]])
            for each in operation.get("parameters", ())
            if each["name"] in given
        },
        **({} if body is None else {"body": body}),
        "status": response.status_code,
        "response": response.json() if "json" in response.headers["content-type"] else response.text,
    }


def _parse_parameter(parameter: Any, texts: str | list[str]) -> Any:
    """Return the value that a parameter's texts stand for."""
    kind = parameter["schema"].get("type") if "schema" in parameter else "object"
    if kind == "array":
        return texts
    text = texts if isinstance(texts, str) else texts[0]
    return json.loads(text) if kind in ("integer", "boolean", "object") else text


async def main(again: list[str]) -> None:
    """Write the file. `again`: the ids of operations whose examples are outdated, or `all`."""
    kept = {} if "all" in again else {id: each for id, each in document.read_examples().items() if id not in again}
    async with open_shop() as (_, http):
        paths = (await http.get("/openapi.json")).json()["paths"]
    examples = {}
    for template, methods in paths.items():
        for method, operation in methods.items():
            id = operation["operationId"]
            examples[id] = kept.get(id) or await record(method.upper(), template, operation)
    lines = (
        f" {json.dumps(id)}: {json.dumps(example, ensure_ascii=False)}" for id, example in sorted(examples.items())
    )
    FILE.write_text(_tidy("{\n" + ",\n".join(lines) + "\n}\n"), "utf-8")


def _tidy(text: str) -> str:
    """Replace the harness's workflow, the cluster's folder, and grant secrets, which scanners take for real ones."""
    text = re.sub(rf"{re.escape(tempfile.gettempdir())}/\w+", "/var/lib/loom", text)
    return re.sub(r'(?<="grant_secret": ")[\w-]+', "choose-128-random-bits", text.replace(f'"{WORKFLOW}', '"order'))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1:]))
