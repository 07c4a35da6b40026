"""Callers without a key harm nobody who has one."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import httpx
import pytest
from fastapi import APIRouter, FastAPI
from starlette.requests import Request
from starlette.types import Scope

from loom.client.http.keys import ApiKey
from loom.errors import Unauthenticated
from loom_servicekit.access.gate import needs
from loom_servicekit.http.bodies import SMALL_BYTES, BodyLimit
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service


async def test_unauthenticated_requests_do_not_use_up_memory_for_bodies() -> None:
    """Regression: forty clients announced a body and sent none, and nobody else could write."""
    answered: list[int] = []

    async def app(scope: Scope, receive: object, send: object) -> None:
        answered.append(1)

    async def knows(scope: Scope) -> bool:
        return bool(scope["path"] == "/known")

    limit = BodyLimit(app, 1 << 20, 8 * SMALL_BYTES, knows=knows, patience_s=0.01)

    async def announce(path: str, sent: asyncio.Event) -> None:
        async def receive() -> dict[str, object]:
            await sent.wait()
            return {"type": "http.request", "body": b"x", "more_body": False}

        async def send(message: object) -> None: ...

        headers = [(b"content-length", str(SMALL_BYTES).encode())]
        await limit({"type": "http", "path": path, "headers": headers}, receive, send)

    never, now = asyncio.Event(), asyncio.Event()
    now.set()
    strangers = [asyncio.create_task(announce("/stranger", never)) for _ in range(40)]
    await asyncio.sleep(0)
    await announce("/known", now)

    assert answered == [1]
    never.set()
    await asyncio.gather(*strangers)


@pytest.fixture
async def cookies() -> AsyncIterator[httpx.AsyncClient]:
    """Return a client of a route that returns the cookies it gets."""
    router = APIRouter()

    @router.get("/seen")
    @needs(None)
    async def seen(request: Request) -> dict[str, str]:
        return request.cookies

    app: FastAPI = create_app([Service(name="any", build_routers=lambda: (router,))])
    async with httpx.AsyncClient(base_url="http://loom", transport=httpx.ASGITransport(app)) as client:
        yield client


async def test_cookies_that_are_slow_to_parse_are_ignored(cookies: httpx.AsyncClient) -> None:
    """Python before 3.11.10 takes seconds for a few kilobytes of backslashes, and blocks the service meanwhile."""
    slow = {"Cookie": 'x="' + "\\" * 100 + '"'}

    assert (await cookies.get("/seen", headers=slow)).json() == {}
    assert (await cookies.get("/seen", headers={"Cookie": "x=1"})).json() == {"x": "1"}


@pytest.mark.parametrize("text", ["one\ntwo", "nul\0", "caf\u00e9", "two words"])
def test_an_invalid_api_key_is_not_repeated_in_the_error(text: str) -> None:
    """The error of the HTTP library would contain the whole key, and would be logged."""
    with pytest.raises(Unauthenticated) as caught:
        ApiKey(text)

    assert text not in str(caught.value)
