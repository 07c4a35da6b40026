"""Durations and spans of requests, named by the template of the path."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from loom import tracing
from loom.metrics import HTTP_REQUESTS
from loom_servicekit.contact import Contact
from loom_servicekit.http.headers import Headers, read_header
from loom_servicekit.http.problems import respond_to_fault

MEASUREMENT = "loom.measurement"  # its key in the scope of a request


@dataclass(slots=True)
class Measurement:
    """The labels of a request, set while it is handled: its route, the values in its path, its response's status."""

    template: str = "*"
    names: Mapping[str, str] = field(default_factory=dict)
    status: int | None = None


@contextmanager
def measure(method: str, path: str, headers: Headers) -> Iterator[Measurement]:
    """Open the span of a request, or of a call in a batch, and record its duration at the end."""
    began_at, measurement = time.perf_counter(), Measurement()
    parent, state = read_header(headers, b"traceparent"), read_header(headers, b"tracestate")
    with tracing.server_request(method, path, parent, state) as span:
        try:
            yield measurement
        finally:
            template, status = measurement.template, measurement.status or 500
            HTTP_REQUESTS.series_of(method, template, f"{status // 100}xx")(time.perf_counter() - began_at)
            if span is not None and span.is_recording():
                tracing.annotate_response(span, method, template, status, measurement.names)


class RequestTelemetry:
    """Pure ASGI middleware around most others, so that it also measures the requests that they reject.

    It responds to unexpected errors, so that they are logged within the span of their request. While one of the
    `contacts` is lost, it closes each connection after its response, because a balancer can only move a new one to
    another replica. A middleware of its own would make every request dearer.
    """

    def __init__(self, app: ASGIApp, contacts: Sequence[Contact] = ()) -> None:
        self._app = app
        self._contacts = contacts

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)

        def watch(message: Message) -> Awaitable[None]:
            if message["type"] == "http.response.start":
                measurement.status = message["status"]
                for contact in self._contacts:
                    if contact.loss:
                        message["headers"] = [*message.get("headers", ()), (b"connection", b"close")]
            return send(message)

        with measure(scope["method"], scope["path"], scope["headers"]) as measurement:
            scope[MEASUREMENT] = measurement
            try:
                await self._app(scope, receive, watch)
            except Exception as error:
                response = respond_to_fault(scope["method"], scope["path"], error)
                if measurement.status is None:
                    await response(scope, receive, watch)
                raise
            finally:
                if "route" in scope:  # one of FastAPI's
                    measurement.template, measurement.names = scope["route"].path, scope["path_params"]
