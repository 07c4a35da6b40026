"""The check of the Host header by services that listen on loopback without access control."""

from __future__ import annotations

from functools import lru_cache
from urllib.parse import urlsplit

from starlette.types import ASGIApp, Receive, Scope, Send

from loom.errors import Forbidden
from loom.variables import is_loopback
from loom_servicekit.http.headers import Headers
from loom_servicekit.http.problems import problem_response

_REFUSAL = (
    "without access control, this service only accepts requests for localhost or 127.0.0.1: use one of them in the "
    "URL, or set LOOM_ACCESS_KEYS to serve it through a proxy"
)


class LoopbackHosts:
    """Pure ASGI middleware that rejects requests whose Host isn't a name of loopback.

    Another site can make its own name resolve to 127.0.0.1. A browser then takes its pages and this service for the
    same origin, and lets them read and write here. But the Host header still has the site's name.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and not _is_ours(scope["headers"]):
            return await problem_response(Forbidden(_REFUSAL), scope["path"])(scope, receive, send)
        await self._app(scope, receive, send)


def _is_ours(headers: Headers) -> bool:
    hosts = [value for name, value in headers if name == b"host"]
    return len(hosts) == 1 and _names_loopback(hosts[0])


@lru_cache(maxsize=8)
def _names_loopback(header: bytes) -> bool:
    try:
        return is_loopback(urlsplit(f"//{header.decode('latin-1')}").hostname or "")
    except ValueError:
        return False
