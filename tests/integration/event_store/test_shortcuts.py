"""The shorter way to the API's routes: it is taken, and responds like FastAPI."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import httpx
import pytest
from fastapi import FastAPI
from starlette.types import Receive, Scope, Send

from loom.stores.memory import MemoryEventStore
from loom.wire.paths import PATHS, Path
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.api.shortcuts import Shortcuts
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.http.bodies import BodyLimit
from loom_servicekit.process.app import create_app
from tests.fixtures.shortcuts import is_shortcuts, without_shortcuts

REQUESTS = [
    ("GET", "/v1/namespaces"),
    ("GET", "/v1/namespaces/"),
    ("GET", "/v1/namespaces/shop/executions?limit=x"),
    ("GET", "/v1/namespaces/shop/executions/a%20b"),
    ("GET", "/v1/namespaces/shop/executions/a%2Fb"),
    ("GET", "/v1/namespaces/shop/executions/a/b"),
    ("GET", "/v1/namespaces/%FF/executions"),
    ("GET", "/v1//shop/executions"),
    ("GET", "/v2/namespaces"),
    ("HEAD", "/v1/namespaces"),
    ("PATCH", "/v1/namespaces/shop/executions"),
    ("POST", "/v1/namespaces/shop/executions"),
    ("POST", "/v1/namespaces/shop/executions/a/events"),
    ("DELETE", "/v1/leader-leases/a%2Fb"),
    ("PUT", "/v1/namespaces/shop/executions/a/pins/b%2Fc"),
]


def make_app() -> FastAPI:
    """Build the service over a store in memory."""
    service = build_service(EventStoreSettings(dev=True), store=MemoryEventStore(), bus=InProcessBus())
    return create_app([service])


@pytest.fixture
async def clients() -> AsyncIterator[list[httpx.AsyncClient]]:
    """Open a client of an application with shortcuts, and one of an application without them."""
    async with AsyncExitStack() as opened:
        clients = []
        for app in (make_app(), without_shortcuts(make_app())):
            await opened.enter_async_context(app.router.lifespan_context(app))
            transport = httpx.ASGITransport(app, raise_app_exceptions=False)
            clients.append(
                await opened.enter_async_context(httpx.AsyncClient(base_url="http://loom", transport=transport))
            )
        yield clients


@pytest.mark.parametrize(("method", "path"), REQUESTS)
async def test_shortcuts_respond_like_fastapi(clients: list[httpx.AsyncClient], method: str, path: str) -> None:
    """Status, headers and body are the same, also for requests that no route takes."""
    with_shortcuts, without = [await client.request(method, path) for client in clients]

    assert with_shortcuts.status_code == without.status_code
    assert with_shortcuts.headers == without.headers
    assert with_shortcuts.content == without.content


@pytest.mark.parametrize("path", PATHS, ids=lambda path: path.name)
async def test_every_call_has_a_shortcut(path: Path) -> None:
    """A path that doesn't fit would only be slower, and nobody would notice."""

    async def refuse(scope: Scope, receive: Receive, send: Send) -> None:
        raise AssertionError("the request went to FastAPI")

    (options,) = [middleware.kwargs for middleware in make_app().user_middleware if is_shortcuts(middleware)]
    transport = httpx.ASGITransport(BodyLimit(Shortcuts(refuse, **options), 100))  # type: ignore[arg-type]
    async with httpx.AsyncClient(base_url="http://loom", transport=transport) as client:
        url = path.template.format(**dict.fromkeys(path.in_path, "a"))

        assert (await client.request(path.method, url, content=b"[]")).status_code == 400
