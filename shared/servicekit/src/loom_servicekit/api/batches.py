"""Batches: several calls in one request. Each is dispatched and measured like a request of its own."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any
from urllib.parse import unquote

from pydantic import TypeAdapter, ValidationError
from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from loom import tracing
from loom.errors import Invalid
from loom.kernel.model.raw_json import encode
from loom.wire.batches import BATCH_CALLS, BATCH_PATH, BatchedCall, BatchedResponse, CallBatch
from loom.wire.scanner import scan
from loom.wire.shapes import parse_request
from loom_servicekit.access.gate import Need
from loom_servicekit.api.descriptions import describe_members
from loom_servicekit.api.dispatcher import PREFIX, Dispatcher
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.api.schemas import LIMITS, WithDocstrings, responses_of
from loom_servicekit.http.headers import JSON, STREAM_HEADERS
from loom_servicekit.http.long_responses import send_pieces
from loom_servicekit.http.problems import problem_response, respond_to_fault
from loom_servicekit.http.request_telemetry import measure

METHOD_CHARS, HEADERS_CHARS = 16, 8_192  # caches of metrics and traces keep these texts after the request
PATH_CHARS = 65_535  # the most that the server accepts in a request of its own
LINES = "application/x-ndjson"

_OF_BATCH = frozenset({b"authorization", b"loom-via", b"loom-relayed", b"loom-fail-fast"})
_OWN_HEADERS = frozenset({"idempotency-key", "loom-credential", "traceparent", "tracestate"})
_HEADERS = [(name.lower().encode(), text.encode()) for name, text in {**STREAM_HEADERS, "Content-Type": LINES}.items()]


def batch_route(dispatcher: Dispatcher) -> Route:
    """Return the route for batches of the dispatcher's calls.

    The dispatcher exists before this route and doesn't have it. So no spelling of a path can put a batch in a batch.
    """

    async def act(requests: Sequence[Request], batch: Request) -> Response:
        return _Responses(dispatcher, requests)

    return Route(
        method="POST", template=BATCH_PATH, need=Need(None), read=_read_batch, act=act, describe=_OPERATION.copy
    )


def _read_batch(batch: Request) -> list[Request]:
    text = scan(batch.read_json(), LIMITS, carried=frozenset())
    try:
        calls: Sequence[BatchedCall] = parse_request(CallBatch, text, LIMITS).calls
    except ValidationError as error:
        fault = error.errors(include_url=False, include_input=False)[0]
        raise Invalid(f"{'.'.join(map(str, fault['loc'])) or 'the body'}: {fault['msg']}") from None
    if not calls:
        raise Invalid("the batch has no calls: send at least one")
    return [_request_of(call, batch) for call in calls]


def _request_of(call: BatchedCall, batch: Request) -> Request:
    """Return the request for a call. It has the caller and the connection of its batch."""
    if len(call.path) > PATH_CHARS:
        raise Invalid(f"the path of a call is too long: it may have {PATH_CHARS} characters")
    raw_path, _, query = call.path.partition("?")
    path = unquote(raw_path)
    if not call.path.isascii() or not path.startswith(PREFIX) or path == BATCH_PATH:
        raise Invalid(f"{raw_path[:60]!a} can't be in a batch: write the percent-encoded path of a call")
    if len(call.method) > METHOD_CHARS or sum(map(len, call.headers.values())) > HEADERS_CHARS:
        raise Invalid("the method or the headers of a call are too long for a batch: send this call alone")
    headers = [(b"content-type", JSON), *(header for header in batch.headers if header[0] in _OF_BATCH)]
    for name, value in call.headers.items():
        if (key := name.lower()) not in _OWN_HEADERS:
            raise Invalid(f"{name[:60]!a} can't be a header of a call in a batch")
        headers.append((key.encode(), value.encode()))
    return Request(
        method=call.method,
        path=path,
        raw_path=raw_path.encode(),
        query=query.encode(),
        headers=headers,
        body=call.body.encode(),
        caller=batch.caller,
        receive=batch.receive,
        may_wait=batch.may_wait,
        take_room=batch.take_room,
    )


class _Responses(Response):
    """The responses to the calls of a batch. The calls run while it is sent, and each adds a line when it ends."""

    def __init__(self, dispatcher: Dispatcher, requests: Sequence[Request]) -> None:
        self._dispatcher = dispatcher
        self._requests = requests
        self._lines: list[str] = []
        self._has_lines = asyncio.Event()
        self.raw_headers = list(_HEADERS)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        tasks = [asyncio.create_task(self._make(number, request)) for number, request in enumerate(self._requests)]
        await self._has_lines.wait()  # headers alone would wake the client for nothing
        await send({"type": "http.response.start", "status": 200, "headers": self.raw_headers})
        left = len(tasks)
        while left:
            await self._has_lines.wait()
            self._has_lines.clear()
            lines, self._lines = self._lines, []
            left -= len(lines)
            await send_pieces(send, "".join(lines).encode(), more=left > 0)

    async def _make(self, number: int, request: Request) -> None:
        with measure(request.method, request.path, request.headers) as measurement:
            try:
                response = await self._dispatcher.dispatch(request, measurement)
            except Exception as error:  # a bug in one call must not fail the others
                tracing.record_fault(error)
                response = respond_to_fault(request.method, request.path, error)
            measurement.status = response.status_code
        self._lines.append(encode(_line_of(number, request, response)) + "\n")
        self._has_lines.set()


def _line_of(number: int, request: Request, response: Response) -> BatchedResponse:
    """Return the response as a line. One that is a stream, or isn't text, becomes a problem."""
    if not isinstance(response, StreamingResponse):
        with suppress(UnicodeDecodeError):
            return BatchedResponse(call=number, status=response.status_code, body=str(response.body, "utf-8"))
    refusal = Invalid("the response is a stream or is not text: make this call in a request of its own")
    return _line_of(number, request, problem_response(refusal, request.path))


# --- OpenAPI ----------------------------------------------------------------------------------------------------------


def build_schemas() -> dict[str, Any]:
    """Return the route's OpenAPI components. Bodies and paths are longer than the names that other schemas describe."""
    models = {model.__name__: model for model in (CallBatch, BatchedCall, BatchedResponse)}
    _, definitions = TypeAdapter.json_schemas(
        [(name, "validation", TypeAdapter(model)) for name, model in models.items()],
        ref_template="#/components/schemas/{model}",
        schema_generator=WithDocstrings,
    )
    definitions["$defs"]["CallBatch"]["properties"]["calls"] |= {"minItems": 1, "maxItems": BATCH_CALLS}
    return {name: describe_members(models[name], each) for name, each in definitions["$defs"].items()}


def _refer_to(model: type[object]) -> dict[str, object]:
    return {"schema": {"$ref": f"#/components/schemas/{model.__name__}"}}


LINE_RESPONSES = {
    **responses_of({}),
    "200": {"description": "A line for each call", "content": {LINES: _refer_to(BatchedResponse)}},
}

_OPERATION = {
    "tags": ["batches"],
    "summary": "Make several calls",
    "description": (
        f"Make up to {BATCH_CALLS} calls at the same time. Each needs the access that it would need alone.\n\n"
        "Each response is a line, sent as soon as its call ends, so a slow call delays no other."
    ),
    "operationId": "make_calls_v1_calls_batch_post",
    "requestBody": {"required": True, "content": {"application/json": _refer_to(CallBatch)}},
    "responses": LINE_RESPONSES,
}
