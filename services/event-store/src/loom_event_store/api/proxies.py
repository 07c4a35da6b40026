"""Forwarding of calls to retention and timers, so that users need only the event store's address."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Any

from starlette.responses import Response

from loom import tracing
from loom.client.http import pool, transport
from loom.errors import Invalid, StoreUnavailable
from loom.stores.event_store import add_doubt
from loom.variables import name_server
from loom.wire.codec import SHARD_HEADER
from loom.wire.paths import Path
from loom_servicekit.api.routes import Request, Route, route_of

_REQUEST_HEADERS = frozenset({b"authorization", b"cookie", b"idempotency-key"})
_OWN_HEADERS = {"Content-Type": "application/json", "Connection": "close"}  # a retry may then reach another replica
_RESPONSE_HEADERS = ("Content-Type", "Content-Disposition", "X-Content-Type-Options", "Retry-After", "WWW-Authenticate")


class Proxy:
    """A background that passes calls to another `service` at `url`, and its responses back.

    A call travels with its caller's key, so that service checks the caller's access and logs the caller's name.
    """

    def __init__(self, service: str, url: str | None, shard: str, *, timeout_s: float) -> None:
        self._service = service
        self._setting = f"LOOM_{service.upper()}_URL"
        self._timeout_s = timeout_s
        self._shard = shard
        self._url = url and url.rstrip("/")
        self._connections = pool.Connections()

    def make_routes(self, paths: Iterable[Path]) -> tuple[Route, ...]:
        return tuple(route_of(path, partial(self._forward, path), tag=self._service) for path in paths)

    async def start(self) -> None:
        pass

    async def stop(self) -> None:
        await self._connections.close()

    def why_unready(self) -> None:
        """Return None, because the event store's own calls work without the other service."""

    async def _forward(self, path: Path, call: Any, request: Request) -> Response:
        if self._url is None:
            raise StoreUnavailable(
                f"the event store can't forward this call to {self._service}: set its {self._setting}"
            )
        try:
            with tracing.client_request(path.method, path.template) as context:
                headers = {**context, SHARD_HEADER: self._shard}
                return await self._send(_copy_request(request, self._url, headers, self._timeout_s))
        except transport.NoResponse as error:
            server = name_server(self._url)
            lost = StoreUnavailable(
                f"the event store got no response from {self._service} at {server} ({error}): "
                f"check that {self._service} runs, and the event store's {self._setting}"
            )
            if request.method == "GET" or isinstance(error, transport.Unreachable):
                raise lost from error
            raise add_doubt(lost) from error
        except ValueError as error:
            raise Invalid(f"the call can't be forwarded to {self._service}: {error}") from error

    async def _send(self, request: transport.Request) -> Response:
        async with self._connections.open(request) as response:
            headers = {name: response.headers[name] for name in _RESPONSE_HEADERS if name in response.headers}
            return Response(await response.read(), response.status, headers)


def _copy_request(request: Request, url: str, more: dict[str, str], timeout_s: float) -> transport.Request:
    headers = {name.decode(): text.decode("latin-1") for name, text in request.headers if name in _REQUEST_HEADERS}
    target = request.raw_path + b"?" + request.query if request.query else request.raw_path
    return transport.Request(
        method=request.method,
        url=url + target.decode("latin-1"),
        headers={**headers, **more, **_OWN_HEADERS},
        body=request.body or None,
        timeout_s=timeout_s,
    )
