"""Errors in responses with status 200. A gateway such as OpenRouter sends its status before the model has answered."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, cast

from loom.agents.provider_errors import STATUSES

_BROKEN_OFF = ("error", "network_error", "insufficient_system_resource")  # the finish reasons of half an answer
_BAD_GATEWAY = 502  # is retried, and isn't free

_OF_TYPES = {
    "invalid_request_error": 400,
    "authentication_error": 401,
    "permission_error": 403,
    "not_found_error": 404,
    "request_too_large": 413,
    "rate_limit_error": 429,
    "overloaded_error": 529,
}
"""The statuses of the errors that only name their type, as Anthropic's do."""


def check_body(client: Any, response: Any, body: object) -> None:
    """Raise the error that the client of OpenAI or Anthropic has for the status which the response really means.

    Retries, fallback models and budgets then treat the response like any other with that status.
    """
    if (found := _locate_failure(body)) is not None:
        status, error = found
        headers = {name: value for name, value in response.headers.items() if name.lower() == "retry-after"}
        meant = type(response)(status, request=response.request, headers=headers, json={"error": error})
        raise cast(Exception, client._make_status_error_from_response(meant))


async def check_stream(original: Any, client: Any, *args: Any, **others: Any) -> Any:
    """Check a JSON body that has come instead of a stream. The client would only see a stream without events."""
    response = others.get("response")
    if others.get("stream") and response is not None and "json" in response.headers.get("content-type", ""):
        await response.aread()
        try:
            body = response.json()
        except ValueError:  # a stream with a wrong content type
            body = None
        check_body(client, response, body)
    return await original(client, *args, **others)


def _locate_failure(body: object) -> tuple[int, Mapping[str, Any]] | None:
    """Return the status and the error of a response or of a piece of a stream, or None if it is sound."""
    if not isinstance(body, dict):
        return None
    choices = body.get("choices")
    for choice in choices if isinstance(choices, list) else ():
        if isinstance(choice, dict) and (finish := _locate_break(choice)):
            # The model has begun, so the request was valid and is billed, whichever code the error has.
            reason = f"the answer was broken off with the finish reason {finish!r}"
            return _BAD_GATEWAY, {"message": reason, "cause": choice.get("error")}

    error = body.get("error")
    has_answer = choices or body.get("content") or "output" in body  # a failed `Response` has its own handling
    if not error or has_answer:
        return None
    if not isinstance(error, dict):
        return _BAD_GATEWAY, {"message": str(error)}
    return _read_status(error), error


def _locate_break(choice: Mapping[str, Any]) -> object:
    """Return the choice's finish reason if it is that of half an answer, and otherwise None."""
    reasons = [choice.get("finish_reason"), choice.get("native_finish_reason")]
    if isinstance(fields := choice.get("provider_specific_fields"), Mapping):
        # LiteLLM turns each reason that OpenAI doesn't have into `stop`, and keeps the model's own here.
        reasons.append(fields.get("native_finish_reason"))
    return next((reason for reason in reasons if reason in _BROKEN_OFF), None)


def _read_status(error: Mapping[str, Any]) -> int:
    code, kind = str(error.get("code")), str(error.get("type"))
    if code.isdecimal() and 400 <= int(code) < 600:
        return int(code)
    return STATUSES.get(code) or _OF_TYPES.get(kind, _BAD_GATEWAY)
