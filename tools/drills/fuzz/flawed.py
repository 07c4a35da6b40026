"""A service whose routes break their document, each in another way: the negative control of the run."""

from __future__ import annotations

from fastapi import APIRouter, FastAPI
from starlette.responses import JSONResponse, Response

from loom.errors import Invalid
from loom_servicekit.access.gate import needs
from loom_servicekit.api.schemas import responses_of
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service

PROMISED = {"responses": responses_of({"type": "integer"})}


def flawed_app() -> FastAPI:
    """Return an application with one route for each flaw that a run must detect."""
    routes = APIRouter()

    @routes.get("/status", openapi_extra=PROMISED)
    @needs(None)
    async def status() -> Response:
        return JSONResponse(1, 202)

    @routes.get("/media-type", openapi_extra=PROMISED)
    @needs(None)
    async def media_type() -> Response:
        return Response("1", media_type="text/plain")

    @routes.get("/schema", openapi_extra=PROMISED)
    @needs(None)
    async def schema() -> Response:
        return JSONResponse("one")

    @routes.get("/fault", openapi_extra=PROMISED)
    @needs(None)
    async def fault() -> Response:
        raise RuntimeError("a fault on purpose")

    @routes.get("/strict", openapi_extra=PROMISED)
    @needs(None)
    async def strict() -> Response:
        raise Invalid("the document allows this")

    limit = {"name": "limit", "in": "query", "required": True, "schema": {"type": "integer"}}

    @routes.get("/lax", openapi_extra={**PROMISED, "parameters": [limit]})
    @needs(None)
    async def lax() -> Response:
        return JSONResponse(1)

    return create_app([Service(name="flawed", build_routers=lambda: (routes,))])
