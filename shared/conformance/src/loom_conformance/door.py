"""The `door` suite: bad input to the REST API gets the right error and stores nothing; payloads come back unchanged.

It sends its own HTTP requests, because Loom's client can't send such input. The inputs are in `inputs.py`.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from loom.client.event_store import HttpEventStore
from loom.client.http.pool import Connections
from loom.client.http.transport import Request, Response, Transport
from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.wire.codec import decode_answer
from loom_conformance.harness import Execution, Harness
from loom_conformance.inputs import INPUTS, Input, RequestBuilder
from loom_conformance.subject import Subject

TIMEOUT_S = 30.0
DONE = "-"  # the code of a response that is not an error


@dataclass(frozen=True, slots=True)
class Row:
    """Result of one input: expected and received status and code, and the log's last sequence before and after."""

    input: Input
    expected: tuple[int, str]
    got: tuple[int, str]
    before: int
    after: int

    @property
    def passed(self) -> bool:
        return self.got == self.expected and self.after == self.before + (self.input.stores if self.is_taken else 0)

    @property
    def is_taken(self) -> bool:
        return self.expected[0] < 300

    def __str__(self) -> str:
        expected, got = (f"{status} {code}" for status, code in (self.expected, self.got))
        moved = f"{self.before} = {self.after}" if self.before == self.after else f"{self.before} -> {self.after}"
        return f"{self.input.title} · {expected} · {got} · {moved}{'' if self.passed else '  <-- differs'}"


async def run_door(
    url: str,
    *,
    transport: Transport | None = None,
    clock: ManualClock | None = None,
    limits: Limits | None = None,
    tell: Callable[[Row], None] = lambda row: None,
) -> tuple[Row, ...]:
    """Send every input to the store at `url`. `tell` is called after each.

    Some inputs exceed a limit: by default those that the store reports, or `limits`. If the store's own limits are
    higher, it is expected to accept these inputs.
    """
    transport = transport or Connections()
    async with HttpEventStore(url, transport=transport) as store:
        stated = (await store.ask(c.ReadStore())).limits
        rows: list[Row] = []
        for tried in INPUTS:
            harness = Harness(Subject("door", store, clock), f"door.{len(rows)}")
            expected = tried.taken if tried.taken and limits not in (None, stated) else tried.refused
            rows.append(await _try(transport, url, RequestBuilder(harness, limits or stated), tried, expected))
            tell(rows[-1])
        return tuple(rows)


def closing_line(rows: Iterable[Row]) -> str:
    """Return the summary line, for example `door 60/60`."""
    rows = tuple(rows)
    return f"door {sum(row.passed for row in rows)}/{len(rows)}"


async def _try(transport: Transport, url: str, build: RequestBuilder, tried: Input, expected: tuple[int, str]) -> Row:
    request = await tried.knock(build)
    before = await _read(transport, url, request.log)
    response = await transport.send(
        Request(
            method=request.method,
            url=url + request.url,
            headers=request.headers,
            body=request.body,
            timeout_s=TIMEOUT_S,
        )
    )
    after = await _read(transport, url, request.log)
    code = _code(response)
    if request.carried is not None and code == DONE:
        code = "same bytes" if f'"payload":{request.carried},'.encode() in after else "other bytes"
    return Row(tried, expected, (response.status, code), _last_seq(before), _last_seq(after))


def _code(response: Response) -> str:
    if response.status < 300:
        return DONE
    try:
        problem = json.loads(response.body)
    except ValueError:
        return "not a problem document"
    complete = {"type", "title", "status", "detail", "instance", "code", "retryable"} <= problem.keys()
    return str(problem["code"]) if complete else "incomplete problem document"


async def _read(transport: Transport, url: str, log: Execution) -> bytes:
    path = f"/v1/namespaces/{log.ref.namespace}/executions/{log.ref.execution_id}/events"
    response = await transport.send(Request(method="GET", url=url + path, timeout_s=TIMEOUT_S))
    assert response.status == 200, response
    return response.body


def _last_seq(log: bytes) -> int:
    return decode_answer(c.Log, log).last_seq
