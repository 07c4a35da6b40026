"""The application and server of every service: routes, backgrounds, health checks, and an orderly stop."""

from __future__ import annotations

import asyncio
import logging
import signal
import socket
import threading
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from importlib.metadata import version
from typing import TYPE_CHECKING, Any, Protocol, cast

import uvicorn
from fastapi import APIRouter, Depends, FastAPI
from fastapi.routing import APIRoute
from starlette.middleware import Middleware
from starlette.responses import JSONResponse
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from loom.errors import LoomError
from loom_servicekit import batches
from loom_servicekit.access.cookies import PlainCookies
from loom_servicekit.access.gate import SCHEME, Gate, document_needs, needs
from loom_servicekit.bodies import BODIES_BYTES, BodyLimit
from loom_servicekit.connections import close_after_responses, wait_for_clients
from loom_servicekit.hosts import LoopbackHosts, is_loopback
from loom_servicekit.packets import JoiningProtocol
from loom_servicekit.pages import assets, login, reference
from loom_servicekit.problems import add_problem_handlers
from loom_servicekit.request_telemetry import RequestTelemetry
from loom_servicekit.schemas import PROBLEM, PROBLEMS
from loom_servicekit.shortcuts import Shortcuts

if TYPE_CHECKING:
    from fastapi.telemetry import TelemetryConfig

log = logging.getLogger(__name__)

KEEP_ALIVE_S = 30  # longer than clients keep idle connections, so that no request meets a closing one
DRAIN_S = 10

_SPANS_ARE_OURS: TelemetryConfig = {"tracing": False, "metrics": False, "logs": False, "auto_configure": False}
"""Off, because FastAPI would make a span for every poll and log exceptions, which may quote a payload."""


class Background(Protocol):
    """A part of a service that runs beside its routes: a loop, a relay, a consumer, held polls."""

    async def start(self) -> None: ...

    async def stop(self) -> None:
        """End held polls at once, finish accepted work, resign leadership."""

    def why_unready(self) -> str | None:
        """Return why the service should get no traffic, or None if it should."""


@dataclass(frozen=True, kw_only=True)
class Service:
    """One service of a process.

    `schemas`: OpenAPI components that its routes refer to. `pages`: the names of its pages by address, for the header
    of every page. `body_bytes`: the maximum size of a request body. `bodies_bytes`: that of all bodies at a time.
    """

    name: str
    routers: tuple[APIRouter, ...] = ()
    background: tuple[Background, ...] = ()
    schemas: Mapping[str, Any] = field(default_factory=dict)
    pages: Mapping[str, str] = field(default_factory=dict)
    body_bytes: int = 1 << 20
    bodies_bytes: int = BODIES_BYTES


class Lifecycle:
    """The backgrounds of all services in a process. They are started in order, and stopped once in reverse order.

    Those of one service are stopped at the same time, because none depends on another. So one that hangs doesn't use up
    the time of the others.
    """

    def __init__(self, services: Sequence[Service]) -> None:
        self._services = services
        self._running: list[tuple[str, list[Background]]] = []
        self.stopping = False

    async def start(self) -> None:
        self.stopping = False
        for service in self._services:
            started: list[Background] = []
            self._running.append((service.name, started))
            for background in service.background:
                started.append(background)
                await background.start()

    async def stop(self) -> None:
        self.stopping = True
        while self._running:
            name, backgrounds = self._running.pop()
            await asyncio.gather(*(_stop(name, background) for background in reversed(backgrounds)))

    def why_unready(self) -> dict[str, str]:
        """Return the reasons by service; empty if all are ready."""
        if self.stopping:
            return {service.name: "stopping" for service in self._services}
        reasons: dict[str, str] = {}
        for name, backgrounds in self._running:
            for background in backgrounds:
                if reason := background.why_unready():
                    reasons.setdefault(name, reason)  # the first one usually causes the others
        return reasons


async def _stop(name: str, background: Background) -> None:
    try:
        await background.stop()
    except Exception as error:
        bug = None if isinstance(error, LoomError) else error
        level = logging.WARNING if bug is None else logging.ERROR
        log.log(level, "%s: %s did not stop cleanly: %r", name, type(background).__name__, error, exc_info=bug)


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


def server(app: FastAPI, *, host: str, port: int, log_level: str = "warning") -> Server:
    """Return a server to `run()`, or to `serve()` in a running loop. On loopback it rejects other host names."""
    if is_loopback(host):
        app.add_middleware(LoopbackHosts)
    config = uvicorn.Config(
        app,
        host=host,
        port=port,
        interface="asgi3",  # uvicorn only detects this if `__call__` is async
        http=JoiningProtocol,
        log_level=log_level,
        log_config=None,  # use the log of this process
        access_log=False,
        timeout_keep_alive=KEEP_ALIVE_S,
        timeout_graceful_shutdown=DRAIN_S,
        date_header=False,
        server_header=False,
        proxy_headers=False,  # only pages need them, so they are read behind the shortcuts
    )
    app.user_middleware.append(Middleware(cast(Any, ProxyHeadersMiddleware), config.forwarded_allow_ips))
    return Server(config)


class Server(uvicorn.Server):
    """A server that finishes accepted requests when it stops.

    It stops listening and stops the backgrounds at the same time. Held polls end, and each connection closes with its
    next response. After SIGINT or SIGTERM `run()` returns, so that its caller can close what it opened. Set
    `should_exit` to stop it from a program, in any thread.
    """

    _loop: asyncio.AbstractEventLoop | None = None
    _stopping: asyncio.Event

    @property
    def should_exit(self) -> bool:
        return self._should_exit

    @should_exit.setter
    def should_exit(self, value: bool) -> None:
        self._should_exit = value
        if value and self._loop is not None and not self._loop.is_closed():
            self._loop.call_soon_threadsafe(self._stopping.set)

    async def main_loop(self) -> None:
        """Wait until the server should stop. uvicorn's own loop looks ten times a second, even if nothing happens."""
        self._stopping, self._loop = asyncio.Event(), asyncio.get_running_loop()
        if not await self.on_tick(0):
            await self._stopping.wait()

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        if threading.current_thread() is not threading.main_thread():
            yield
            return
        before = {number: signal.signal(number, self.handle_exit) for number in (signal.SIGINT, signal.SIGTERM)}
        try:
            yield
        finally:
            for number, handler in before.items():
                signal.signal(number, handler)

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        app = self.config.app
        assert isinstance(app, FastAPI)
        close_after_responses(self.server_state)
        stopping = asyncio.create_task(app.state.life.stop())
        for listener in self.servers:
            listener.close()
        await wait_for_clients(self.server_state)
        await super().shutdown(sockets)
        await stopping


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
