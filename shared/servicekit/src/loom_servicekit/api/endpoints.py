"""Routes for calls, made from the same path table that clients use. They reject malformed calls."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from fastapi import APIRouter
from starlette.requests import Request
from starlette.responses import Response

from loom.kernel.raw_json import encode
from loom.kernel.wellformed import check_wellformed
from loom.wire.codec import read_call
from loom.wire.paths import Path
from loom_servicekit.access.gate import admit_call, needs
from loom_servicekit.api.schemas import LIMITS, operation
from loom_servicekit.http.bodies import read_json

Act = Callable[[Any], Awaitable[Any]]
"""Carries out a call of the path's kind. Returns the content of the response, or raises a LoomError."""


def router_of(tag: str, acts: Mapping[Path, Act]) -> APIRouter:
    """Return a router with one route for each path."""
    routes = APIRouter(tags=[tag])
    for path, act in acts.items():
        routes.add_api_route(
            path.template,
            _endpoint(path, act),
            methods=[path.method],
            status_code=path.status,
            summary=path.summary,
            operation_id=path.name,
            response_class=Response,
            openapi_extra=operation(path),
        )
    return routes


def _endpoint(path: Path, act: Act) -> Callable[[Request], Awaitable[Response]]:
    async def endpoint(request: Request) -> Response:
        call = read_call(
            path,
            raw_path=request.scope["raw_path"],
            query=request.scope["query_string"],
            key=None,
            body=read_json(request),
            limits=LIMITS,
        )
        admit_call(request, call)
        check_wellformed(call, LIMITS)
        return Response(encode(await act(call)).encode(), path.status, media_type="application/json")

    endpoint.__name__ = path.name
    return needs(path.scope, anywhere=path.anywhere)(endpoint)
