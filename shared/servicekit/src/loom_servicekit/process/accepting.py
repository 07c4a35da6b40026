"""A server's log while the server has no file descriptor for a new connection."""

from __future__ import annotations

import asyncio
import logging
from math import inf
from time import monotonic
from typing import Any

log = logging.getLogger(__name__)

EVERY_S = 60.0

_FAILED_ACCEPT = "socket.accept() out of system resource"
_NEXT_ACCEPT = "BaseSelectorEventLoop._start_serving"


class AcceptFailures:
    """An exception handler that logs the shortage once in EVERY_S. asyncio logs 2,048 tracebacks each second."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._previous = loop.get_exception_handler()
        self._logs_at = -inf

    def __call__(self, loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        message = context.get("message", "")
        if message == _FAILED_ACCEPT:
            self._log_rarely(context["exception"])
        elif _NEXT_ACCEPT in message:
            pass  # each failure plans another try, which finds the socket closed if the server has stopped since
        elif self._previous is None:
            loop.default_exception_handler(context)
        else:
            self._previous(loop, context)

    def _log_rarely(self, error: OSError) -> None:
        if monotonic() >= self._logs_at:
            self._logs_at = monotonic() + EVERY_S
            log.error(
                "the server can't accept connections (%s), so new clients wait: "
                "raise the limit on open files, or look for a client that leaks connections",
                error.strerror,
            )
