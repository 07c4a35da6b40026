"""Error responses: RFC 9457 problem documents."""

from __future__ import annotations

import logging
import math

from fastapi import FastAPI
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

from loom import tracing
from loom.errors import Invalid, LoomError, NotFound, Unauthenticated
from loom.kernel.raw_json import RawJson, encode

log = logging.getLogger(__name__)

MEDIA_TYPE = "application/problem+json"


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


def problem_response(error: LoomError, instance: str, status: int | None = None) -> Response:
    """Return the response for an error, with a Retry-After in whole seconds if a retry may help."""
    headers = {}
    if error.retry_after_ms is not None:
        headers["Retry-After"] = str(math.ceil(error.retry_after_ms / 1000))
    if isinstance(error, Unauthenticated):
        headers["WWW-Authenticate"] = "Bearer"
    body = problem_of(error, instance, status).encode("utf-8", "replace")
    return Response(body, status or error.status, headers, MEDIA_TYPE)


def respond_to_error(request: Request, error: LoomError) -> Response:
    """Return the response of the request's route to an error: a problem, unless its `Need` has another form."""
    tracing.record_refusal(error)
    need = getattr(request.scope.get("endpoint"), "need", None)
    if need is not None and need.on_error is not None:
        response: Response = need.on_error(error, request)
        return response
    return problem_response(error, request.url.path)


def add_problem_handlers(app: FastAPI) -> None:
    """Turn every error into a problem. An unexpected one is logged here, and its details are not sent."""

    @app.exception_handler(LoomError)
    async def _(request: Request, error: LoomError) -> Response:
        return respond_to_error(request, error)

    @app.exception_handler(HTTPException)
    async def _(request: Request, error: HTTPException) -> Response:
        problem: LoomError = Invalid(f"the method {request.method} isn't supported here")
        if error.status_code == 404:
            problem = NotFound("there is no such resource: see /docs")
        response = problem_response(problem, request.url.path, error.status_code)
        response.headers.update(error.headers or {})
        return response

    @app.exception_handler(Exception)
    async def _(request: Request, error: Exception) -> Response:
        return respond_to_fault(request, error)


def respond_to_fault(request: Request, error: Exception) -> Response:
    """Log an unexpected error, and return a response without its details."""
    log.error("%s %s failed", request.method, request.url.path, exc_info=error)
    return Response(_FAULT, 500, media_type=MEDIA_TYPE)


_FAULT = encode(
    {
        "type": "urn:loom:problem:internal",
        "title": "Internal error",
        "status": 500,
        "detail": "the request may or may not have taken effect: check before you retry; the service's log says more",
        "code": "internal",
        "retryable": False,
    }
)
