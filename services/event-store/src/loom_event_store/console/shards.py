"""The console over several shards. The shard of a namespace makes its pages, and pages about all of them ask all."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable
from typing import Any, TypeVar

from starlette.requests import Request
from starlette.responses import Response

from loom.errors import StoreUnavailable
from loom.ids import Namespace
from loom.kernel import calls as c
from loom_event_store.console.visit import Visit
from loom_event_store.routing.router import Router
from loom_servicekit.api.dispatcher import make_request
from loom_servicekit.database.tables import Elsewhere

A = TypeVar("A")

NAMESPACES = "/console/namespaces"
"""Lists those of a shard that the reader may read. The API's list needs the scope `read` in all of them."""


async def serve_on_owner(router: Router, request: Request, respond: Callable[[], Awaitable[Response]]) -> Response:
    """Return the response of `respond`, or that of the shard with the page's namespace."""

    async def act(*_: Any) -> Response:
        try:
            return await respond()
        except Elsewhere as error:
            if request.method == "GET":
                raise
            raise StoreUnavailable(f"{error.detail}; a part of the action may have taken effect") from error

    request.state.router = router
    if "namespace" not in request.path_params:
        return await respond()
    own = make_request(request.scope, request.receive, None)
    own.names = request.path_params
    response: Response = await router.act_on_owner(request.scope["route"].path, act, None, own)
    return response


def get_router(visit: Visit) -> Router:
    """Return the router through which the visit came."""
    router: Router = visit.request.state.router
    return router


async def ask_anywhere(visit: Visit, call: c.Query[A]) -> A:
    """Ask the shard of the call's namespace, or all shards if it has none."""
    router, request = get_router(visit), make_request(visit.request.scope, visit.request.receive, None)
    answer: A
    if (namespace := getattr(call, "namespace", None)) is None:
        answer = await router.act_on_all("", lambda part, _: visit.store.ask(part), call, request)
    elif (shard := router.shards.placements.locate(namespace)) in router.list_others():
        answer = await router.ask(shard, call, request.headers)
    else:
        answer = await visit.store.ask(call)
    return answer


async def list_foreign_namespaces(visit: Visit) -> set[Namespace]:
    """Return those of the other shards. Of one that is down, only those are known that the map names."""
    router = get_router(visit)
    placed = (name for name, shard in router.shards.placements.shards.items() if shard in router.list_others())
    bodies = await router.glance(NAMESPACES, visit.request.scope["headers"])
    listed = (name for body in bodies.values() for name in json.loads(body))
    return {Namespace(name) for name in (*placed, *listed)}
