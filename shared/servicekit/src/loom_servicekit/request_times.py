"""Durations of requests, by the template of the path."""

from __future__ import annotations

import time
from collections.abc import Awaitable

from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom.metrics import HTTP_REQUESTS
from loom_servicekit.request_spans import template_of

_HANDLER = "loom.handler"


def handler_of(request: Request) -> ASGIApp:
    """Return the application that handled this request, from its measurement on. It can handle the calls of a batch."""
    handler: ASGIApp = request.scope[_HANDLER]
    return handler


class RequestTimes:
    """Pure ASGI middleware around all others, so that it measures their responses, too."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)
        scope[_HANDLER] = self
        began_at, status = time.perf_counter(), 500

        def watch(message: Message) -> Awaitable[None]:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
            return send(message)

        try:
            await self._app(scope, receive, watch)
        finally:
            HTTP_REQUESTS.record(
                time.perf_counter() - began_at,
                http_request_method=scope["method"],
                http_route=template_of(scope),
                http_response_status_class=f"{status // 100}xx",
            )
