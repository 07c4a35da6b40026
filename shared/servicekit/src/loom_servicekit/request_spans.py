"""Spans for requests, named by the template of the path."""

from __future__ import annotations

from collections.abc import Mapping

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom import tracing

_CARRIED = {b"traceparent": "traceparent", b"tracestate": "tracestate"}


class RequestSpans:
    """Pure ASGI middleware around most others, so that requests which they reject have a span, too."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or not tracing.is_on():
            return await self._app(scope, receive, send)
        with tracing.server_request(scope["method"], scope["path"], _contexts_in(scope)) as span:
            if span is None or not span.is_recording():
                return await self._app(scope, receive, send)
            status = 500

            async def watch(message: Message) -> None:
                nonlocal status
                if message["type"] == "http.response.start":
                    status = message["status"]
                await send(message)

            try:
                await self._app(scope, receive, watch)
            finally:
                tracing.annotate_response(
                    span, scope["method"], template_of(scope), status, scope.get("path_params", {})
                )


def _contexts_in(scope: Scope) -> Mapping[str, str]:
    return {_CARRIED[name]: value.decode("latin-1") for name, value in scope["headers"] if name in _CARRIED}


def template_of(scope: Scope) -> str:
    """Return the template of the request's path as in the path table, or `*` if no route matched."""
    template: str = getattr(scope.get("route"), "path", "*")
    return template.replace(":text}", "}")
