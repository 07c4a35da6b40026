"""Pages of other sites can't use a service on loopback."""

from __future__ import annotations

import socket
import threading

import httpx
import pytest

from loom_servicekit.access.gate import Need
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.http.hosts import LoopbackHosts
from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import server
from loom_servicekit.service import Service

OURS = ("localhost", "localhost:7300", "127.0.0.1:7300", "127.9.9.9", "[::1]:7300", "LOCALHOST:7300")
OTHERS = ("evil.example", "evil.example:7300", "localhost.evil.example", "127.0.0.1.evil.example", "10.0.0.7:7300")


async def ask(host: str) -> httpx.Response:
    """Request liveness from a loopback address with this Host header."""
    transport = httpx.ASGITransport(LoopbackHosts(create_app([])))
    async with httpx.AsyncClient(transport=transport, base_url="http://127.0.0.1") as client:
        return await client.get("/healthz/live", headers={"Host": host})


@pytest.mark.parametrize("host", OURS)
async def test_requests_for_a_loopback_host_are_accepted(host: str) -> None:
    """Negative control for refused hosts."""
    assert (await ask(host)).status_code == 200


@pytest.mark.parametrize("host", [*OTHERS, "", "[::1"])
async def test_requests_for_another_host_are_refused_with_advice(host: str) -> None:
    """After DNS rebinding a browser takes the service for part of a foreign site, so neither reads nor writes are
    allowed.
    """
    answer = await ask(host)

    assert (answer.status_code, answer.json()["code"]) == (403, "forbidden")
    assert "use one of them in the URL" in answer.json()["detail"]


@pytest.mark.parametrize(("host", "status"), [("127.0.0.1", 403), ("0.0.0.0", 200)])
def test_only_servers_on_loopback_check_the_host_header(host: str, status: int) -> None:
    """On other addresses (LOOM_DEV=1) the deployment decides about host names."""
    with socket.create_server((host, 0)) as free:
        port = free.getsockname()[1]
    serving = server(create_app([]), host=host, port=port)
    thread = threading.Thread(target=serving.run, daemon=True)
    thread.start()
    try:
        while not serving.started:
            assert thread.is_alive()
            thread.join(0.01)
        answer = httpx.get(f"http://127.0.0.1:{port}/healthz/live", headers={"Host": "evil.example"})
    finally:
        serving.should_exit = True
        thread.join()

    assert answer.status_code == status


@pytest.mark.parametrize(
    ("media_type", "status"),
    [("application/json", 200), ("application/json; charset=utf-8", 200), ("text/plain", 400), ("", 400)],
)
async def test_a_body_with_another_content_type_than_json_is_refused(media_type: str, status: int) -> None:
    """Without a CORS preflight, a page of another origin can send only text and forms."""

    async def act(call: None, request: Request) -> int:
        return len(request.read_json())

    route = Route(method="POST", template="/v1/written", need=Need(None), act=act, describe=None)
    transport = httpx.ASGITransport(create_app([Service(name="a", routes=(route,))]))
    async with httpx.AsyncClient(transport=transport, base_url="http://loom") as client:
        answer = await client.post("/v1/written", content=b"{}", headers={"Content-Type": media_type})

    assert answer.status_code == status
