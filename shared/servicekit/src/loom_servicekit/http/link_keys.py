"""The key in the link that `loom console` prints. Without it, every user of the machine could start a payout."""

from __future__ import annotations

import secrets

from starlette.requests import Request
from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from loom.errors import Unauthenticated
from loom_servicekit.http.problems import problem_response

PARAMETER = "link-key"

_REFUSAL = (
    "this console needs the key in the link that `loom console` has printed: open that link, or send its key in the "
    "header `Authorization: Bearer KEY`"
)


class LinkKey:
    """Pure ASGI middleware that refuses requests without the key. A browser keeps the link's key in a cookie."""

    def __init__(self, app: ASGIApp, key: str, port: int) -> None:
        self._app = app
        self._key = key
        self._cookie = f"loom_link_{port}"  # all ports of a host share their cookies

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self._app(scope, receive, send)
        request = Request(scope)
        bearer = request.headers.get("authorization", "").removeprefix("Bearer ")

        respond: ASGIApp
        if request.method == "GET" and self._is_key(request.query_params.get(PARAMETER, "")):
            # The key leaves the address, which people copy into tickets.
            respond = RedirectResponse(request.url.remove_query_params(PARAMETER), 303)
            respond.set_cookie(self._cookie, self._key, httponly=True)
        elif self._is_key(bearer) or self._is_key(request.cookies.get(self._cookie, "")):
            respond = self._app
        else:
            respond = problem_response(Unauthenticated(_REFUSAL), scope["path"])
        await respond(scope, receive, send)

    def _is_key(self, given: str) -> bool:
        return secrets.compare_digest(given.encode(), self._key.encode())
