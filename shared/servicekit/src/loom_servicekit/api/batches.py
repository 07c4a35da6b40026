"""Batches: several calls in one request. Each is handled like a request of its own, by the same application."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any
from urllib.parse import unquote

from fastapi import APIRouter
from pydantic import TypeAdapter, ValidationError
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom.errors import Invalid, TooLarge
from loom.kernel.limits import Limits
from loom.kernel.raw_json import encode
from loom.wire.batches import BATCH_CALLS, BATCH_PATH, BatchedCall, BatchedResponse, CallBatch
from loom.wire.scanner import scan
from loom_servicekit.access.gate import needs
from loom_servicekit.api.schemas import responses_of
from loom_servicekit.http.bodies import BODY, JSON, read_json, replay
from loom_servicekit.http.headers import HEADERS
from loom_servicekit.http.long_responses import send_pieces
from loom_servicekit.http.problems import problem_response, respond_to_fault
from loom_servicekit.http.request_telemetry import handler_of

router = APIRouter(tags=["batches"])

METHOD_CHARS, HEADERS_CHARS = 16, 8_192  # caches of metrics and traces keep these texts after the request

_OWN_HEADERS = frozenset({"idempotency-key", "loom-credential", "traceparent", "tracestate"})
_COMMON_HEADERS = frozenset({b"host", b"authorization"})
_LINES = "application/x-ndjson"
_BATCH = TypeAdapter(CallBatch)
_, _DEFINITIONS = TypeAdapter.json_schemas(
    [(model.__name__, "validation", TypeAdapter(model)) for model in (CallBatch, BatchedCall, BatchedResponse)],
    ref_template="#/components/schemas/{model}",
)

_DEFINITIONS["$defs"]["CallBatch"]["properties"]["calls"] |= {"minItems": 1, "maxItems": BATCH_CALLS}

SCHEMAS: dict[str, Any] = _DEFINITIONS["$defs"]
"""The OpenAPI components of the route. Bodies and paths are longer than the names that other schemas describe."""


def _refer_to(model: type[object]) -> dict[str, object]:
    return {"schema": {"$ref": f"#/components/schemas/{model.__name__}"}}


@router.post(
    BATCH_PATH,
    summary="Make several calls",
    response_class=Response,
    openapi_extra={
        "requestBody": {"required": True, "content": {"application/json": _refer_to(CallBatch)}},
        "responses": {
            **responses_of({}),
            "200": {"description": "A line for each call", "content": {_LINES: _refer_to(BatchedResponse)}},
        },
    },
)
@needs(None)
async def make_calls(request: Request) -> Response:
    """Make up to 32 calls at the same time. Each needs the access that it would need alone.

    Each response is a line, sent as soon as its call ends, so a slow call delays no other.
    """
    calls = _read_batch(read_json(request))
    common = [*(header for header in request.scope["headers"] if header[0] in _COMMON_HEADERS), (b"content-type", JSON)]
    blank = {**request.scope, "headers": common, "route": None, "path_params": {}}
    del blank[HEADERS]
    return _Responses(handler_of(request), [_scope_of(blank, call) for call in calls])


def _read_batch(body: bytes) -> Sequence[BatchedCall]:
    try:
        calls = _BATCH.validate_json(scan(body, Limits(), carried=frozenset()), strict=True).calls
    except ValidationError as error:
        fault = error.errors(include_url=False, include_input=False)[0]
        raise Invalid(f"{'.'.join(map(str, fault['loc'])) or 'the body'}: {fault['msg']}") from None
    if not calls:
        raise Invalid("the batch has no calls: send at least one")
    if len(calls) > BATCH_CALLS:
        raise TooLarge(f"the batch has more than {BATCH_CALLS} calls: send less at a time")
    return calls


def _scope_of(blank: Scope, call: BatchedCall) -> Scope:
    """Return the ASGI scope that the call would have alone. `blank` has what all calls share, such as the key."""
    raw_path, _, query = call.path.partition("?")
    path = unquote(raw_path)
    if not call.path.isascii() or not path.startswith("/v1/") or path == BATCH_PATH:
        raise Invalid(f"{raw_path[:60]!a} can't be in a batch: write the percent-encoded path of a call")
    if len(call.method) > METHOD_CHARS or sum(map(len, call.headers.values())) > HEADERS_CHARS:
        raise Invalid("the method or the headers of a call are too long for a batch: send this call alone")
    headers = [*blank["headers"]]
    for name, value in call.headers.items():
        if (key := name.lower()) not in _OWN_HEADERS:
            raise Invalid(f"{name[:60]!a} can't be a header of a call in a batch")
        headers.append((key.encode(), value.encode()))
    return {
        **blank,
        "method": call.method,
        "path": path,
        "raw_path": raw_path.encode(),
        "query_string": query.encode(),
        "headers": headers,
        BODY: call.body.encode(),
    }


class _Responses(Response):
    """The responses to the calls of a batch, each sent when it is there."""

    media_type = _LINES

    def __init__(self, app: ASGIApp, scopes: Sequence[Scope]) -> None:
        super().__init__(headers={"Cache-Control": "no-store", "X-Accel-Buffering": "no"})
        del self.headers["content-length"]
        self._app = app
        self._scopes = scopes

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        lines: list[str] = []
        has_lines = asyncio.Event()

        async def make(number: int, scope: Scope) -> None:
            status, body = await _respond(self._app, scope, replay(scope[BODY], receive))
            lines.append(encode(BatchedResponse(call=number, status=status, body=body)) + "\n")
            has_lines.set()

        tasks = [asyncio.create_task(make(number, scope)) for number, scope in enumerate(self._scopes)]
        await has_lines.wait()  # headers alone would wake the client for nothing
        await send({"type": "http.response.start", "status": 200, "headers": self.raw_headers})
        left = len(tasks)
        while left:
            await has_lines.wait()
            has_lines.clear()
            text, left = "".join(lines), left - len(lines)
            lines.clear()
            await send_pieces(send, text.encode(), more=left > 0)


async def _respond(app: ASGIApp, scope: Scope, receive: Receive) -> tuple[int, str]:
    """Return the status and body of the application's response."""
    status, body = 0, bytearray()

    async def send(message: Message) -> None:
        nonlocal status
        status = message.get("status", status)
        body.extend(message.get("body", b""))

    try:
        await app(scope, receive, send)
    except Exception as error:
        if status != 500:  # otherwise the application has logged it, and responded
            status, body = 500, bytearray(respond_to_fault(Request(scope), error).body)
    try:
        return status, body.decode()
    except UnicodeDecodeError:
        refusal = Invalid("the response is not text: make this call in a request of its own")
        return refusal.status, bytes(problem_response(refusal, scope["path"]).body).decode()
