"""The requests of clients that may stay open for minutes."""

from __future__ import annotations

import re
from dataclasses import replace

from loom_servicekit.api.routes import Request
from loom_servicekit.http.headers import read_header

_WAIT = re.compile(rb"(?:^|&)wait=[^&]*")


def asks_to_wait(template: str, request: Request) -> bool:
    """Return whether the request has a wait, if only by default, or is for a stream."""
    is_stream = b"event-stream" in (read_header(request.headers, b"accept") or b"")
    return is_stream or template.endswith(("/updates", "/ask/{name}")) or bool(_WAIT.search(request.query))


def is_waiting_write(template: str, request: Request) -> bool:
    """Return whether it starts or asks an execution, and then waits for the result or the reply."""
    is_waiting_start = template.endswith("/workflows/{name}") and bool(_WAIT.search(request.query))
    return request.method == "POST" and (is_waiting_start or template.endswith("/ask/{name}"))


def drop_wait(request: Request) -> Request:
    """Return the same request with a wait of zero."""
    return replace(request, query=(_WAIT.sub(b"", request.query) + b"&wait=0s").lstrip(b"&"))
