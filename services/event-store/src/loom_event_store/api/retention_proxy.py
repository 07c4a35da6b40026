"""Forwarding of retention's API, so that users need only the event store's address."""

from __future__ import annotations

from functools import partial
from typing import Any
from urllib.parse import urlsplit

from starlette.responses import Response

from loom import tracing
from loom.client.http import pool, transport
from loom.client.http.connection import SWEEP_MS
from loom.errors import Invalid, StoreUnavailable
from loom.retention.paths import PATHS
from loom.wire.codec import SHARD_HEADER
from loom.wire.paths import Path
from loom_servicekit.api.routes import Request, Route, route_of

_REQUEST_HEADERS = frozenset({b"authorization", b"cookie", b"idempotency-key"})
_OWN_HEADERS = {"Content-Type": "application/json", "Connection": "close"}  # a retry may then reach another replica
_RESPONSE_HEADERS = ("Content-Type", "Content-Disposition", "X-Content-Type-Options", "Retry-After", "WWW-Authenticate")


class RetentionProxy:
    """A background that passes calls to the retention service at `url`, and its responses back.

    A call travels with its caller's key, so retention checks the caller's access and logs the caller's name.
    """

    def __init__(self, url: str | None, shard: str) -> None:
        self._shard = shard
        self._url = url and url.rstrip("/")
        self._connections = pool.Connections()

    @property
    def routes(self) -> tuple[Route, ...]:
        return tuple(route_of(path, partial(self._forward, path), tag="retention") for path in PATHS)

    async def start(self) -> None:
        pass

    async def stop(self) -> None:
        await self._connections.close()

    def why_unready(self) -> None:
        """Return None, because workflows run without retention."""

    async def _forward(self, path: Path, call: Any, request: Request) -> Response:
        if self._url is None:
            raise StoreUnavailable("the event store can't forward this call to retention: set its LOOM_RETENTION_URL")
        try:
            with tracing.client_request(path.method, path.template) as context:
                return await self._send(_copy_request(request, self._url, {**context, SHARD_HEADER: self._shard}))
        except transport.NoResponse as error:
            server = urlsplit(self._url).netloc.rpartition("@")[2]
            raise StoreUnavailable(
                f"the event store got no response from retention at {server} ({error}): "
                "check that retention runs, and the event store's LOOM_RETENTION_URL"
            ) from error
        except ValueError as error:
            raise Invalid(f"the call can't be forwarded to retention: {error}") from error

    async def _send(self, request: transport.Request) -> Response:
        async with self._connections.open(request) as response:
            headers = {name: response.headers[name] for name in _RESPONSE_HEADERS if name in response.headers}
            return Response(await response.read(), response.status, headers)


def _copy_request(request: Request, url: str, more: dict[str, str]) -> transport.Request:
    headers = {name.decode(): text.decode("latin-1") for name, text in request.headers if name in _REQUEST_HEADERS}
    target = request.raw_path + b"?" + request.query if request.query else request.raw_path
    return transport.Request(
        method=request.method,
        url=url + target.decode("latin-1"),
        headers={**headers, **more, **_OWN_HEADERS},
        body=request.body or None,
        timeout_s=SWEEP_MS / 1000,  # no other call takes as long
    )
