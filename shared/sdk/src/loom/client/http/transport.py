"""HTTP requests and responses, and the ways in which a response can be lost."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Protocol


@dataclass(slots=True, kw_only=True)
class Request:
    """An HTTP request. `url` is percent-encoded. `timeout_s` includes connecting and reading the whole response.

    `may_share`: it may travel with others, see `BatchingTransport`. `stays_open`: the service may keep it open, so it
    doesn't count towards `pool.CONNECTIONS`.
    """

    method: str
    url: str = field(repr=False)  # it may have a password
    timeout_s: float
    headers: Mapping[str, str] = field(default_factory=dict, repr=False)  # they may have an API key
    body: bytes | None = None
    may_share: bool = False
    stays_open: bool = False


@dataclass(slots=True)
class Response:
    """An HTTP response, which may be an error. `server` and `location`: the headers, which only proxies send."""

    status: int
    body: bytes
    server: str = ""
    location: str = ""


class NoResponse(Exception):
    """The response was lost. The request may have taken effect."""


class Unreachable(NoResponse):
    """There was no connection, so nothing was sent."""


class HandshakeFailed(Unreachable):
    """A server accepted the connection, but TLS couldn't be set up. The message includes the fix."""


class ProxyFailed(Unreachable):
    """The proxy in LOOM_PROXY gave no connection to the server. The message includes the fix."""


class HungUp(NoResponse):
    """The server closed the connection without a response. It may not have read the request."""


class Transport(Protocol):
    """Sends requests: over the network, or in tests to an application in the same process."""

    async def send(self, request: Request) -> Response:
        """Return the response. Raises NoResponse, and ValueError for a request that HTTP can't carry."""

    async def close(self) -> None: ...
