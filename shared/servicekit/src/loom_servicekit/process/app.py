"""The application of a process: the routes of its services, health checks, and the middleware before them."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from functools import cached_property
from importlib.metadata import version
from typing import TYPE_CHECKING, Any

from fastapi import APIRouter, Depends, FastAPI
from fastapi.routing import APIRoute
from starlette.responses import JSONResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from loom_servicekit.access.cookies import PlainCookies
from loom_servicekit.access.gate import SCHEME, Gate, document_needs, needs
from loom_servicekit.api import batches
from loom_servicekit.api.schemas import PROBLEM, PROBLEMS
from loom_servicekit.api.shortcuts import Shortcuts
from loom_servicekit.http.bodies import BODIES_BYTES, BodyLimit
from loom_servicekit.http.problems import add_problem_handlers
from loom_servicekit.http.request_telemetry import RequestTelemetry
from loom_servicekit.pages import assets, login, reference
from loom_servicekit.service import Lifecycle, Service

if TYPE_CHECKING:
    from fastapi.telemetry import TelemetryConfig

_SPANS_ARE_OURS: TelemetryConfig = {"tracing": False, "metrics": False, "logs": False, "auto_configure": False}
"""Off, because FastAPI would make a span for every poll and log exceptions, which may quote a payload."""


class _Application(FastAPI):
    """An application whose middleware comes before all of FastAPI's own, so that shortcuts skip that, too."""

    @cached_property
    def _front(self) -> ASGIApp:
        app: ASGIApp = super().__call__
        while self.user_middleware:
            make, args, options = self.user_middleware.pop()
            app = make(app, *args, **options)
        return app

    def __call__(self, scope: Scope, receive: Receive, send: Send) -> Any:
        """Return the coroutine instead of awaiting it, which saves a frame each time that a request continues."""
        scope["app"] = self
        return self._front(scope, receive, send)


def create_app(services: Sequence[Service], *, title: str = "Loom", gate: Gate | None = None) -> FastAPI:
    """Return an ASGI application with these services. Its lifespan starts and stops their backgrounds.

    Without a `gate`, no key is needed. Raises Undeclared for a route that doesn't declare its scope.
    """
    life = Lifecycle(services)
    own = (_health(life), batches.router, assets.router, reference.router, login.router)
    routers = [*own, *(router for service in services for router in service.routers)]
    document_needs(routers)
    app = _Application(
        title=title,
        version=version("loom-durable"),
        docs_url=None,
        redoc_url=None,
        lifespan=_lifespan(life),
        dependencies=[] if gate is None else [Depends(gate.admit)],
        telemetry=_SPANS_ARE_OURS,
    )
    app.state.life = life
    app.state.links = {address: name for service in services for address, name in service.pages.items()}
    app.state.links["/docs"] = "API"
    add_problem_handlers(app)
    for router in routers:
        app.include_router(router)
    _add_schemas(app, services)
    app.add_middleware(PlainCookies)
    app.add_middleware(
        Shortcuts,
        routes=[route for router in routers for route in router.routes if isinstance(route, APIRoute)],
        admit=None if gate is None else gate.admit,
    )
    app.add_middleware(
        BodyLimit,
        body_bytes=max((service.body_bytes for service in services), default=1 << 20),
        bodies_bytes=max((service.bodies_bytes for service in services), default=BODIES_BYTES),
        knows=None if gate is None else gate.knows,
    )
    app.add_middleware(RequestTelemetry)
    return app


def _lifespan(life: Lifecycle) -> Any:
    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        try:
            await life.start()
            yield
        finally:
            await life.stop()

    return lifespan


def _health(life: Lifecycle) -> APIRouter:
    router = APIRouter(tags=["health"])

    @router.get(
        "/healthz/live", summary="Check that the process is alive", responses={200: _json(live={"type": "boolean"})}
    )
    @needs(None)
    async def live() -> JSONResponse:
        return JSONResponse({"live": True})

    readiness = _json(ready={"type": "boolean"}, reasons={"type": "object", "additionalProperties": {"type": "string"}})

    @router.get(
        "/healthz/ready",
        summary="Check whether the services are ready",
        responses={200: readiness, 503: {**readiness, "description": "Not ready: the reasons by service"}},
    )
    @needs(None)
    async def ready() -> JSONResponse:
        reasons = life.why_unready()
        return JSONResponse({"ready": not reasons, "reasons": reasons}, 503 if reasons else 200)

    return router


def _json(**members: Any) -> dict[str, Any]:
    schema = {"type": "object", "required": [*members], "properties": members}
    return {"description": "Done", "content": {"application/json": {"schema": schema}}}


def _add_schemas(app: FastAPI, services: Sequence[Service]) -> None:
    generate = app.openapi

    def openapi() -> dict[str, Any]:
        document = generate()
        components = document.setdefault("components", {})
        components["securitySchemes"] = SCHEME
        components["responses"] = PROBLEMS
        schemas = components.setdefault("schemas", {})
        schemas["Problem"] = PROBLEM
        schemas.update(batches.SCHEMAS)
        for service in services:
            schemas.update(service.schemas)
        return document

    app.openapi = openapi  # type: ignore[method-assign]
