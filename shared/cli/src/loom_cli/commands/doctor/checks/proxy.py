"""Checks of a proxy between this command and the event store: its limits on bodies and time, and its paths."""

from __future__ import annotations

import asyncio
from urllib.parse import urlsplit

from loom.client.http.keys import ApiKey
from loom.client.http.pool import Connections
from loom.client.http.proxies import BODY_ADVICE, TIMEOUT_ADVICE
from loom.client.http.transport import NoResponse, Request, Response
from loom.kernel.model.store_limits import Limits
from loom.variables import is_loopback
from loom_cli.commands.doctor.checks.findings import Finding, ok, wrong
from loom_event_store.polls.long_polls import OPEN_S

_NOBODY = "/v1/namespaces/default/executions/loom-doctor-probe"
_TIMEOUT_S = 3 * OPEN_S


async def check_proxy(url: str) -> list[Finding]:
    """Send requests that change nothing, but that proxies often refuse or alter. One of them takes 10 s.

    Not every proxy names itself, so this only returns nothing for a server on loopback that doesn't.
    """
    async with Connections() as connections:
        probes = _Probes(connections, url)
        first = await probes.send("GET", "/v1/surfaces")
        if is_loopback(urlsplit(url).hostname or "") and not (first and first.server):
            return []
        return list(await asyncio.gather(probes.check_bodies(), probes.check_timeout(), probes.check_paths()))


class _Probes:
    """The requests to the server at `url`, each sent once."""

    def __init__(self, connections: Connections, url: str) -> None:
        self._connections = connections
        self._url = url

    async def check_bodies(self) -> Finding:
        size = Limits().value_bytes
        if _is_looms(await self.send("PUT", f"{_NOBODY}/nothing", bytes(size))):
            return ok("proxy: bodies", f"a body of {size >> 20} MiB reached the event store")
        return wrong("proxy: bodies", f"a body of {size >> 20} MiB didn't reach the event store", BODY_ADVICE)

    async def check_timeout(self) -> Finding:
        if _is_looms(await self.send("GET", f"{_NOBODY}/events?wait_ms={OPEN_S * 1000:.0f}")):
            return ok("proxy: timeout", f"a poll of {OPEN_S:g} s got its response")
        return wrong("proxy: timeout", f"a poll of {OPEN_S:g} s was cut off", TIMEOUT_ADVICE)

    async def check_paths(self) -> Finding:
        response = await self.send("GET", "/v1/leader-leases/loom%2Fdoctor")
        if response is not None and _is_looms(response) and response.status != 400:
            return ok("proxy: paths", "an escaped slash reached the event store unchanged")
        found = "the proxy decodes or refuses %2F, so names of pins and transcripts with a slash don't arrive intact"
        return wrong(
            "proxy: paths", found, "let it pass paths on as they are, see `loom docs operate/operating#behind-a-proxy`"
        )

    async def send(self, method: str, path: str, body: bytes | None = None) -> Response | None:
        """Return the response, or None if there was none."""
        headers = ApiKey.from_environ().header()
        request = Request(method=method, url=self._url + path, headers=headers, body=body, timeout_s=_TIMEOUT_S)
        try:
            return await self._connections.send(request)
        except NoResponse:
            return None


def _is_looms(response: Response | None) -> bool:
    return response is not None and (response.status == 200 or b'"urn:loom:problem:' in response.body)
