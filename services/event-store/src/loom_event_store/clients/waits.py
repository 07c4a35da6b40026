"""The time that a client has asked to wait, which may span many long polls."""

from __future__ import annotations

import asyncio
import math
from contextlib import suppress
from dataclasses import replace
from typing import Any, TypeVar, cast

from starlette.responses import Response
from starlette.types import Message

from loom.errors import Contended, RequestRejected, Unanswered
from loom.kernel import calls as c
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.parameters import WAIT_MAX_MS

A = TypeVar("A")

CROWDED_MS = 500  # of a request whose body has no room among those that wait; with more, others would get `busy`

_FINAL = (200, RequestRejected.status, Unanswered.status)
_BELOW_NAMESPACE = "/v1/namespaces/{namespace}/*"


class Wait:
    """The wait of one request. It is over early if the client hangs up or the service stops."""

    def __init__(self, backend: Backend, request: ClientRequest, wait_ms: int) -> None:
        self._polls = backend.polls
        self._router = backend.router
        self._request = request.http
        self._receive = request.http.receive
        self._clock = asyncio.get_running_loop().time
        self._deadline = self._clock() + min(wait_ms, WAIT_MAX_MS if request.http.may_wait() else CROWDED_MS) / 1000

    @property
    def left_ms(self) -> int:
        """The time that is left, 0 if the wait is over."""
        return 0 if self._polls.stopping else max(0, math.ceil((self._deadline - self._clock()) * 1000))

    async def poll(self, call: c.Query[A], at_most_ms: int = WAIT_MAX_MS) -> A:
        """Keep one long poll open. It may return without news while time is left, so call this in a loop."""
        found: A = await self._polls.ask(replace(cast(Any, call), wait_ms=min(self.left_ms, at_most_ms)), self.receive)
        return found

    async def follow(self, accepted: Response) -> Response:
        """Wait on at the Location of a 202, after the namespace has moved. Return the 202 if nothing is final in time.

        The request has had its effect, so it can't be forwarded itself, and must not fail.
        """

        async def stay(*_: object) -> Response:
            return accepted

        path, _, query = ("/" + accepted.headers["Location"].lstrip("./")).partition("?")
        query = "&".join(filter(None, (query, f"wait={self.left_ms}ms")))
        rest = replace(self._request, method="GET", raw_path=path.encode(), query=query.encode(), body=b"")
        with suppress(Contended):
            found: Response = await self._router.act_on_owner(_BELOW_NAMESPACE, stay, None, rest)
            if found.status_code in _FINAL:
                return found
        return accepted

    async def receive(self) -> Message:
        """Return the connection's next message, as ASGI does."""
        message = await self._receive()
        if message["type"] == "http.disconnect":
            self._deadline = self._clock()
        return message
