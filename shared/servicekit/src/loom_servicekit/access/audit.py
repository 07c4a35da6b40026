"""The audit log: a line for each request of an operator, with its outcome.

No erasure reaches a log, so a line never has a readable name.
"""

from __future__ import annotations

import logging
from collections.abc import Awaitable
from typing import TypeVar

from starlette.responses import Response

from loom.client.http.connection import error_of
from loom.errors import LoomError

A = TypeVar("A")

audit = logging.getLogger("loom.audit")


async def audit_call(subject: str, call: Awaitable[A]) -> A:
    """Await a call, and log how it has ended."""
    try:
        answer = await call
    except BaseException as error:
        log_outcome(subject, error)
        raise
    log_response(subject, answer)
    return answer


def log_response(subject: str, answer: object) -> None:
    """Log the outcome of a call that has returned. An error of another service or shard comes as a response."""
    if isinstance(answer, Response) and answer.status_code >= 400:
        log_outcome(subject, error_of(answer.status_code, bytes(answer.body)))
    else:
        log_outcome(subject, None)


def log_outcome(subject: str, error: BaseException | None) -> None:
    """Log a line. After an outage, a bug or a stop, the call may have taken effect."""
    if error is None:
        audit.info("%s: succeeded", subject)
    elif isinstance(error, LoomError):
        audit.info("%s: %s (%s)", subject, "refused" if error.status < 500 else "outcome unknown", error.code)
    else:
        audit.info("%s: outcome unknown (%s)", subject, type(error).__name__)
