"""Protection against cookies that take very long to parse."""

from __future__ import annotations

from starlette.types import ASGIApp, Receive, Scope, Send


class PlainCookies:
    """Pure ASGI middleware that drops Cookie headers with a backslash. Loom's own cookies have none.

    Python before 3.11.10 and 3.12.6 takes quadratic time to unquote it (CVE-2024-7592), on every route.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and any(map(_is_slow, scope["headers"])):
            scope["headers"] = [header for header in scope["headers"] if not _is_slow(header)]
        await self._app(scope, receive, send)


def read_plain_cookies(scope: Scope) -> str:
    """Return the first Cookie header that the middleware would keep, for code that runs before it."""
    kept = (header[1] for header in scope["headers"] if header[0] == b"cookie" and not _is_slow(header))
    return next(kept, b"").decode("latin-1")


def _is_slow(header: tuple[bytes, bytes]) -> bool:
    name, value = header
    return name == b"cookie" and b"\\" in value
