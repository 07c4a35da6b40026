"""Durations and spans of requests, named by the template of the path."""

from __future__ import annotations

import time
from collections.abc import Awaitable

from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom import tracing
from loom.metrics import HTTP_REQUESTS
from loom_servicekit.http.headers import read_headers
from loom_servicekit.http.problems import respond_to_fault

_HANDLER = "loom.handler"
_CLASSES = [f"{digit}xx" for digit in range(10)]


def handler_of(request: Request) -> ASGIApp:
    """Return the application that handled this request, from its measurement on. It can handle the calls of a batch."""
    handler: ASGIApp = request.scope[_HANDLER]
    return handler


class RequestTelemetry:
    """Pure ASGI middleware around most others, so that it also measures the requests that they reject.

    It responds to unexpected errors, because FastAPI never sees those of middleware and shortcuts.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)
        scope[_HANDLER] = self
        began_at, status = time.perf_counter(), 0

        def watch(message: Message) -> Awaitable[None]:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
            return send(message)

        method, headers = scope["method"], read_headers(scope)
        parent, state = headers.get(b"traceparent"), headers.get(b"tracestate")
        with tracing.server_request(method, scope["path"], parent, state) as span:
            try:
                await self._app(scope, receive, watch)
            except Exception as error:
                if not status:
                    await respond_to_fault(Request(scope), error)(scope, receive, watch)
                raise
            finally:
                status = status or 500
                template = getattr(scope.get("route"), "path", "*").replace(":text}", "}")  # as in the path table
                HTTP_REQUESTS.series_of(method, template, _CLASSES[status // 100])(time.perf_counter() - began_at)
                if span is not None and span.is_recording():
                    tracing.annotate_response(span, method, template, status, scope.get("path_params", {}))
