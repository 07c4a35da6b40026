"""A client that puts a secret into everything, and causes many errors."""

from __future__ import annotations

import asyncio
import json
from contextlib import suppress
from typing import Any

import httpx

import loom
from loom.client.event_store import HttpEventStore
from loom.errors import LoomError
from loom.ids import GrantSecret
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.stores.event_store import EventStore
from loom_conformance.harness import Execution, Harness, event, mint
from loom_conformance.subject import Subject
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.stack import Stack
from tests.system.secrecy.marks import Mark

EVENTS = "ALTER TABLE event_store.events"
JSON = {"Content-Type": "application/json", "Idempotency-Key": "k"}


class ErrorRecorder(httpx.AsyncHTTPTransport):
    """A transport that keeps error responses. It opens a connection for each request.

    While Postgres stops, an idle connection could be closed by the server at the moment of the next request.
    """

    def __init__(self) -> None:
        super().__init__(limits=httpx.Limits(max_keepalive_connections=0))
        self.refusals: list[bytes] = []

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        """Send the request, and keep the response if it is an error."""
        answer = await super().handle_async_request(request)
        if answer.status_code >= 400:
            self.refusals.append(await answer.aread())
        return answer


async def run_client(stack: Stack) -> list[bytes]:
    """Make all calls as a client of this stack. Return the error responses."""
    recorder = ErrorRecorder()
    async with (
        HttpEventStore(stack.url, transport=OverHttpx(recorder), attempts=1) as store,
        httpx.AsyncClient(base_url=stack.url, transport=recorder) as client,
    ):
        execution = await handle_secrets(store, client)
        await _fail_in_database(execution, stack)
    return recorder.refusals


async def handle_secrets(store: EventStore, client: httpx.AsyncClient) -> Execution:
    """Write secrets, and cause every kind of refusal. `client` sends to the same event store."""
    execution = await Harness(Subject("secrecy", store), "secrecy").start(input=RawJson.of(Mark.PAYLOAD))
    await execution.claim(grant_secret=GrantSecret(f"{Mark.GRANT_SECRET}-{mint()}"))
    await _write(execution)
    await _be_refused(execution)
    await _send_nonsense(client, execution)
    return execution


async def _write(execution: Execution) -> None:
    await execution.append(event("order.placed", Mark.PAYLOAD))
    await execution.send("paid", Mark.MESSAGE)
    await execution.store.ask(c.SetNote(**execution.seen, note=Mark.NOTE))


async def _be_refused(execution: Execution) -> None:
    """Make writes that are out of order, illegal, retried with other content, and late."""
    await _expect_refusal(execution.append(event("A", Mark.PAYLOAD), expected_seq=99))
    await _expect_refusal(execution.append(event("EXECUTION_SUSPENDED", Mark.PAYLOAD)))
    await _expect_refusal(
        execution.append(NewEvent(kind="CHILD_OUTCOME", child_key="k", payload=RawJson.of(Mark.PAYLOAD)))
    )
    await execution.append(event("A", Mark.PAYLOAD), batch_id="once")
    await _expect_refusal(execution.append(event("B", Mark.PAYLOAD), batch_id="once"))
    await execution.send("paid", Mark.MESSAGE, message_id="once")
    await _expect_refusal(execution.send("paid", f"{Mark.MESSAGE} again", message_id="once"))
    await execution.evict()
    await _expect_refusal(execution.append(event("A", Mark.PAYLOAD)))
    await _expect_refusal(execution.renew())


async def _send_nonsense(client: httpx.AsyncClient, execution: Execution) -> None:
    """Send bodies that are not JSON or not a call. Their content must not come back."""
    held = json.loads(f'{{"grant_secret": "{execution.held_credential.grant_secret}", "token": 5}}')
    at = f"/v1/namespaces/{execution.ref.namespace}/executions/{execution.ref.execution_id}"
    bodies: list[Any] = [
        {"credential": held, "events": [{"kind": "A", "payload": Mark.PAYLOAD}]},
        {"credential": Mark.GRANT_SECRET, "events": Mark.PAYLOAD},
        {"incarnation": Mark.GRANT_SECRET, "events": [{"kind": 5, "payload": Mark.PAYLOAD}]},
        {"events": [Mark.PAYLOAD]},
    ]
    texts = [*map(json.dumps, bodies), f'{{"events": [{{"payload": "{Mark.PAYLOAD}"', f'"{Mark.PAYLOAD}"']
    for text in texts:
        assert (await client.post(f"{at}/events", content=text, headers=JSON)).status_code == 400


async def _fail_in_database(execution: Execution, stack: Stack) -> None:
    """Write an event that the database rejects, which is an internal error, and write while the database is down."""
    single = await execution.harness.start_unfenced()
    await stack.postgres.execute(f"{EVENTS} ADD CONSTRAINT odd CHECK (kind <> 'odd')", stack.database)
    await _expect_refusal(single.append(event("odd", Mark.PAYLOAD)))
    await stack.postgres.execute(f"{EVENTS} DROP CONSTRAINT odd", stack.database)
    await asyncio.to_thread(stack.stop_postgres)
    await _expect_refusal(single.append(event("A", Mark.PAYLOAD)))
    await asyncio.to_thread(stack.start_postgres)
    await asyncio.to_thread(stack.await_ready)


async def _expect_refusal(call: Any) -> None:
    try:
        await call
    except LoomError:
        return
    raise AssertionError("the call was not refused")


async def work(url: str) -> None:
    """Start a workflow that fails, and one that is evicted and has a failing step."""
    async with loom.Client(url) as client:
        always_fails = await client.start("always_fails", Mark.PAYLOAD)
        execution = await client.start("secretive", Mark.PAYLOAD)
        with suppress(loom.ExecutionFailed):
            await always_fails.result()
        await _evict(client, execution.id)
        await execution.send("paid", Mark.MESSAGE)
        assert await execution.result() == Mark.RESULT


async def _evict(client: loom.Client, id: str) -> None:
    while (head := await client.get(id)).owner is None:  # noqa: ASYNC110 - a claim sets no event
        await asyncio.sleep(0.05)
    await client.store.ask(
        c.Evict(
            namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation, token=head.token
        )
    )
