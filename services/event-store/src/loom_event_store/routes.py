"""The REST API of the event store: one route for each call in the table of paths."""

from __future__ import annotations

import re
import time
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from typing import Any

from fastapi import APIRouter
from starlette.convertors import Convertor, register_url_convertor
from starlette.requests import Request
from starlette.responses import Response

from loom import metrics, tracing
from loom.errors import Contended, Superseded, TooLarge
from loom.kernel import calls as c
from loom.kernel.guards import SURFACE_OF
from loom.kernel.limits import Limits
from loom.kernel.raw_json import encode
from loom.stores.event_store import EventStore
from loom.stores.surfaces import SURFACES, Surface
from loom.wire.codec import BYTES_TYPE, CREDENTIAL_HEADER, KEY_HEADER, read_call
from loom.wire.paths import PATHS, Path
from loom.wire.scopes import Scope
from loom_event_store.longpolls import LongPolls
from loom_event_store.overheard import OnWrite
from loom_event_store.streams import open_stream, wants_stream
from loom_servicekit.access.gate import admit_call, needs
from loom_servicekit.api.schemas import operation, responses_of, schema_of
from loom_servicekit.api.stages import Stage
from loom_servicekit.http.bodies import BODY, JSON, may_wait, read_json
from loom_servicekit.http.headers import read_single_header
from loom_servicekit.http.long_responses import PiecewiseResponse

ANSWERING = {c.Append: "no", c.AppendBatch: "no", c.Park: "no", c.Resume: "yes"}
"""The calls measured as appends, and whether they end a park."""

_AS_JSON = [(b"content-type", JSON)]
_AS_FILE = [
    (b"content-type", BYTES_TYPE.encode()),
    (b"content-disposition", b"attachment"),
    (b"x-content-type-options", b"nosniff"),
]
"""Transcripts have the console's origin, so a browser must not run one as a page."""

Perform = Callable[[Any, Request], Awaitable[Any]]


def router(store: EventStore, limits: Limits, polls: LongPolls, on_write: OnWrite) -> APIRouter:
    """Return a route for every call, and one for the table of surfaces. `on_write` is called after each write."""
    routes = APIRouter(tags=["event store"])
    for path in PATHS:
        routes.add_api_route(
            _route_of(path),
            _endpoint(path, limits, _perform(path, store, polls, on_write), polls),
            methods=[path.method],
            status_code=path.status,
            summary=path.summary,
            operation_id=path.name,
            response_class=Response,
            openapi_extra=operation(path, limits),
        )
    surfaces = Response(encode(SURFACES).encode(), media_type="application/json")

    @routes.get(
        "/v1/surfaces",
        summary="The table of surfaces",
        response_class=Response,
        openapi_extra={"responses": responses_of({"type": "array", "items": schema_of(Surface)})},
    )
    @needs(Scope.READ, anywhere=True)
    async def read_surfaces() -> Response:
        return surfaces

    return routes


def _endpoint(
    path: Path, limits: Limits, perform: Perform, polls: LongPolls
) -> Callable[[Request], Awaitable[Response]]:
    """Return the handler of a route. It reads and decodes the request; the store checks whether the call is valid."""
    decoding = Stage(partial(_decode, path, limits))

    async def endpoint(request: Request) -> Response:
        call = await decoding.add(request)
        admit_call(request, call)
        tracing.annotate_call(call)
        if path.long_poll and wants_stream(call, request):
            return await open_stream(call, request, polls)
        answer = await perform(call, request)
        if isinstance(answer, c.StoredBytes):
            return PiecewiseResponse(answer.data, path.status, _AS_FILE)
        return PiecewiseResponse(encode(answer).encode(), path.status, _AS_JSON)

    endpoint.__name__ = path.name
    return needs(path.scope, anywhere=path.anywhere)(endpoint)


def _decode(path: Path, limits: Limits, request: Request) -> Any:
    return read_call(
        path,
        raw_path=request.scope["raw_path"],
        query=request.scope["query_string"],
        key=read_single_header(request.scope, KEY_HEADER),
        credential=read_single_header(request.scope, CREDENTIAL_HEADER) if path.credential_header else None,
        body=_read_body(request, path, limits),
        limits=limits,
    )


def _read_body(request: Request, path: Path, limits: Limits) -> bytes:
    if path.has_bytes:
        return bytes(request.scope[BODY])
    body = read_json(request)
    if len(body) > limits.json_bytes:
        raise TooLarge(f"the body has more than {limits.json_bytes} bytes: send less at a time")
    return body


def _perform(path: Path, store: EventStore, polls: LongPolls, on_write: OnWrite) -> Perform:
    async def hold(call: Any, request: Request) -> Any:
        if call.wait_ms and not may_wait(request):
            call = replace(call, wait_ms=0)
        return await polls.ask(call, request.receive)

    async def read(call: Any, request: Request) -> Any:
        return await store.ask(call)

    async def write(call: Any, request: Request) -> Any:
        began_at = time.perf_counter()
        try:
            answer = await store.ask(call)
        except Superseded as error:
            if path.call in SURFACE_OF:
                metrics.REFUSED.add(surface=SURFACE_OF[path.call], code=error.code)
            tracing.record_refusal(error, getattr(getattr(call, "credential", None), "token", None))
            raise
        except Contended:
            metrics.CONTENDED.add(operation=path.name)
            raise
        if path.call in ANSWERING:
            metrics.APPEND.series_of(ANSWERING[path.call])(time.perf_counter() - began_at)
        on_write(call, answer)
        return answer

    return hold if path.long_poll else read if path.method == "GET" else write


class _AnyText(Convertor[str]):
    """A name in a path, which may contain slashes and line breaks."""

    regex = r"[\s\S]*"

    def convert(self, value: str) -> str:
        return value

    def to_string(self, value: str) -> str:
        return value


register_url_convertor("text", _AnyText())


def _route_of(path: Path) -> str:
    """Return the path for the router, which sees %2F as a slash. `read_call` later splits the raw path correctly."""
    return re.sub(r"\{(owner|name|ref)\}", r"{\1:text}", path.template)
