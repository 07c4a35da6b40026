"""A shorter way to the routes of the API. FastAPI's routing costs more CPU time than the rest of a call."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable
from functools import lru_cache
from inspect import iscoroutinefunction, signature

from fastapi.routing import APIRoute
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Receive, Scope, Send

from loom.errors import LoomError
from loom_servicekit.http.problems import respond_to_error

PATHS_CACHED = 2_048  # all appends of a running execution have the same path
PATH_BYTES = 1_024  # longer paths have no shortcut, because the cache would keep them

Admit = Callable[[Request], Awaitable[None]]


class Shortcuts:
    """Pure ASGI middleware that does what FastAPI would do for a route: `admit` the request, then call the endpoint.

    It takes the routes below /v1 whose endpoint needs nothing but the request. In their paths, names and values
    alternate, as in /v1/namespaces/{namespace}/executions, so the names identify the route. FastAPI describes these
    routes, too, and answers all other requests, such as those for pages, unknown paths or values with a slash.
    """

    def __init__(self, app: ASGIApp, routes: Iterable[APIRoute], admit: Admit | None) -> None:
        self._app = app
        self._admit = admit
        self._routing_of = lru_cache(PATHS_CACHED)(self._find_route)
        self._routes = {
            _key_of(method, route.path.split("/")): route
            for route in routes
            if _has_shortcut(route)
            for method in route.methods or ()
        }

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_short = scope["type"] == "http" and len(scope["raw_path"]) <= PATH_BYTES
        routing = self._routing_of(scope["method"], scope["path"], scope["raw_path"]) if is_short else None
        if routing is None:
            return await self._app(scope, receive, send)
        scope.update(routing)
        request = Request(scope, receive, send)
        try:
            if self._admit is not None:
                await self._admit(request)
            response: Response = await scope["endpoint"](request)
        except LoomError as error:
            response = respond_to_error(request, error)
        await response(scope, receive, send)

    def _find_route(self, method: str, path: str, raw_path: bytes) -> Scope | None:
        """Return the entries that FastAPI's router would add to the scope, or None if there is no shortcut."""
        parts = path.split("/")
        has_slash_in_value = raw_path.count(b"/") != len(parts) - 1
        route = None if has_slash_in_value or "" in parts[1:] else self._routes.get(_key_of(method, parts))
        if route is None:
            return None
        named = dict(zip(route.param_convertors, parts[3::2], strict=True))
        return {"route": route, "endpoint": route.endpoint, "path_params": named}


def _key_of(method: str, parts: list[str]) -> tuple[str | int, ...]:
    return (method, len(parts), parts[1], *parts[2::2])


def _has_shortcut(route: APIRoute) -> bool:
    _, version, *parts = route.path.split("/")
    alternates = [part.startswith("{") for part in parts] == [place % 2 == 1 for place in range(len(parts))]
    needs_request = list(signature(route.endpoint).parameters) == ["request"]
    return version == "v1" and alternates and needs_request and iscoroutinefunction(route.endpoint)
