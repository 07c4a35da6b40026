"""Error responses: RFC 9457 problem documents."""

from __future__ import annotations

import logging
import math
import re
from collections.abc import Mapping

from fastapi import FastAPI
from starlette.datastructures import URL
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Match

from loom import tracing
from loom.errors import Invalid, LoomError, NotFound, Unauthenticated
from loom.kernel.model.raw_json import RawJson, encode
from loom_servicekit.http.addresses import redirect_without_slash

log = logging.getLogger(__name__)

MEDIA_TYPE = "application/problem+json"

_PREFIXED = re.compile(r"/(?!v1/|console/).*?/(v1/|console\b|healthz/)")


def problem_of(error: LoomError, instance: str, status: int | None = None) -> RawJson:
    """Return the problem's JSON: the fields of RFC 9457, `code`, `retryable`, and the error's extensions."""
    problem = {
        "type": f"urn:loom:problem:{error.code}",
        "title": error.title,
        "status": status or error.status,
        "detail": error.detail,
        "instance": instance,
        "code": error.code,
        "retryable": error.retryable,
    }
    return encode({**error.extensions, **problem})


def problem_response(error: LoomError, path: str, status: int | None = None) -> Response:
    """Return the response for an error, with a Retry-After in whole seconds if a retry may help."""
    headers = {}
    if error.retry_after_ms is not None:
        headers["Retry-After"] = str(math.ceil(error.retry_after_ms / 1000))
    if isinstance(error, Unauthenticated):
        headers["WWW-Authenticate"] = "Bearer"
    body = problem_of(error, format_path(path), status).encode("utf-8", "replace")
    return Response(body, status or error.status, headers, MEDIA_TYPE)


def format_path(path: str) -> str:
    """Return a decoded path as problems and logs show it. It has no line breaks, which could forge a line of a log."""
    return URL(scope={"path": path, "headers": ()}).path


def respond_to_unrouted(method: str, path: str, status: int, headers: Mapping[str, str] | None = None) -> Response:
    """Return the problem for an unknown path (404), or for a method that the path doesn't have (405)."""
    problem: LoomError = Invalid(f"the method {method} isn't supported here")
    if status == 404 and _PREFIXED.match(path):
        detail = "the path has a prefix before Loom's own: let the proxy remove it, or correct the URL"
        problem = NotFound(detail, route="prefixed")
    elif status == 404:
        problem = NotFound("there is no such resource: see /docs", route="unknown")
    response = problem_response(problem, path, status)
    response.headers.update(headers or {})
    return response


def respond_to_fault(method: str, path: str, error: Exception) -> Response:
    """Log an unexpected error, and return a response without its details."""
    log.error("%s %s failed", method, format_path(path), exc_info=error)
    return Response(_FAULT, 500, media_type=MEDIA_TYPE)


def add_problem_handlers(app: FastAPI) -> None:
    """Turn the errors of pages and health checks into problems, unless their `Need` has another form."""

    @app.exception_handler(LoomError)
    async def _(request: Request, error: LoomError) -> Response:
        tracing.record_refusal(error)
        on_error = request.scope["endpoint"].need.on_error
        return on_error(error, request) if on_error else problem_response(error, request.scope["path"])

    @app.exception_handler(HTTPException)
    async def _(request: Request, error: HTTPException) -> Response:
        if error.status_code == 404 and _has_slash_too_many(request):
            return redirect_without_slash(request.scope["raw_path"], request.scope["query_string"])
        return respond_to_unrouted(request.method, request.scope["path"], error.status_code, error.headers)


def _has_slash_too_many(request: Request) -> bool:
    path = request.scope["path"]
    scope = {**request.scope, "path": path.rstrip("/")}
    return path.endswith("/") and any(route.matches(scope)[0] is not Match.NONE for route in request.app.routes)


_FAULT = encode(
    {
        "type": "urn:loom:problem:internal",
        "title": "Internal error",
        "status": 500,
        "detail": "the request may or may not have taken effect: check before you retry; the service's log says more",
        "code": "internal",
        "retryable": False,
        "in_doubt": True,
    }
)
