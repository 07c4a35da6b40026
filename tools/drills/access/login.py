"""The manual's recipe for a login proxy, with the real oauth2-proxy, a browser and an issuer on loopback."""

from __future__ import annotations

import secrets
import shlex
import shutil
import socket
import subprocess
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl

from fastapi import FastAPI, Request
from htpy import button, form, input
from playwright.async_api import Browser, Page, async_playwright
from starlette.responses import HTMLResponse, Response

from loom_conformance.approvals import start_asking
from loom_conformance.harness import Harness
from loom_servicekit.process.app import create_app
from tests.fixtures import conda
from tests.fixtures.documents import list_blocks
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import block_until
from tools.drills.access.identity import ISSUER, jwks, token
from tools.drills.access.people import expect
from tools.drills.findings import Claim

MANUAL = "docs/operate/access.md"
GROUPS = {"ada": ["finance"], "bob": ["finance"], "eve": ["support"]}


def make_issuer() -> FastAPI:
    """Return an OpenID provider that believes the name in its form. That name serves as the code."""
    app = FastAPI()

    @app.get("/.well-known/openid-configuration")
    def describe(request: Request) -> dict[str, Any]:
        url = str(request.base_url).rstrip("/")
        urls = {"authorization_endpoint": f"{url}/login", "token_endpoint": f"{url}/token", "jwks_uri": f"{url}/keys"}
        return {"issuer": url, **urls, "id_token_signing_alg_values_supported": ["ES256"]}

    @app.get("/keys")
    def read_keys() -> Response:
        return Response(jwks(), media_type="application/json")

    @app.get("/login")
    def ask(redirect_uri: str, state: str) -> Response:
        fields = input(name="code"), input(type="hidden", name="state", value=state), button["Sign in"]
        return HTMLResponse(str(form(action=redirect_uri)[fields]))

    @app.post("/token")
    async def grant(request: Request) -> dict[str, Any]:
        name = dict(parse_qsl((await request.body()).decode()))["code"]
        person: dict[str, Any] = {"email": f"{name}@example.com", "groups": GROUPS[name]}
        person |= {"oid": f"id-{name}", "sub": secrets.token_hex(8)}  # as at Entra ID, the `sub` names no person
        signed = token(iss=str(request.base_url).rstrip("/"), scope=None, **person)
        return {"access_token": "unused", "token_type": "Bearer", "expires_in": 600, "id_token": signed}

    served = create_app([])
    served.mount("/", app)
    return served


def read_settings(issuer: str) -> dict[str, str]:
    """Return Loom's settings from the manual."""
    (block,) = list_blocks(MANUAL, "Names and groups", "shell")
    return dict(word.split("=", 1) for word in shlex.split(block) if "=" in word) | {"LOOM_ACCESS_ISSUER": issuer}


@contextmanager
def running_proxy(folder: Path, issuer: str, upstream: str) -> Iterator[str]:
    """Run the proxy with the manual's file, of which only the addresses change. Yield its URL."""
    (port,), (recipe,) = keepable_ports(1), list_blocks(MANUAL, "Sign in to the console", "toml")
    url = f"http://127.0.0.1:{port}"
    addresses = {ISSUER: issuer, "https://loom.example": url, "http://127.0.0.1:7300": upstream, ":4180": f":{port}"}
    for shown, own in addresses.items():
        assert shown in recipe, f"the recipe no longer has {shown}"
        recipe = recipe.replace(shown, own)
    (folder / "login.cfg").write_text(recipe)
    environ = {f"OAUTH2_PROXY_{name}_SECRET": secrets.token_hex(16) for name in ("CLIENT", "COOKIE")}
    with conda.installed("oauth2-proxy=7") as prefix:
        words = [str(prefix / "bin/oauth2-proxy"), "--config", "login.cfg"]
        with subprocess.Popen(words, cwd=folder, env=environ, stdout=subprocess.DEVNULL) as proxy:
            try:
                block_until(lambda: proxy.poll() is not None or _is_listening(port))
                yield url
            finally:
                proxy.kill()


def _is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


async def check_login(url: str, harness: Harness) -> AsyncIterator[Claim]:
    """Let three people sign in at the proxy's URL, of whom only the last may approve."""
    execution = await start_asking(harness, schema={"type": "boolean"}, groups=["finance"], not_by=["id-ada"])
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=shutil.which("chromium"), args=["--no-sandbox"])
        for name in ("ada", "eve", "bob"):
            page = await _sign_in(browser, f"{url}/console/approvals/{harness.namespace}", name)
            shown = await page.inner_text("#caller")
            yield expect(f"{name} is signed in", shown, f"Signed in as {name}@example.com (id-{name})")
            approve = page.get_by_role("link", name="Approve", exact=True)
            yield expect(f"the buttons of {name}", await approve.count(), int(name == "bob"))
        await page.locator("#pulse", has_text="live").wait_for()
        await approve.click()
        await page.get_by_role("button", name="Approve", exact=True).click()
        await page.get_by_text("was decided by bob@example.com").wait_for()
        yield expect("the decider is the id claim", (await execution.log())[-1].payload.parse()["decided_by"], "id-bob")
        api = await page.goto(f"{url}/v1/store")
        yield expect("the login's cookie doesn't reach the API", api and api.status, 404)
        await page.goto(f"{url}/oauth2/sign_out")
        await page.goto(f"{url}/console")
        yield expect("signing out leads to the provider", await page.locator("[name=code]").count(), 1)


async def _sign_in(browser: Browser, url: str, name: str) -> Page:
    page = await browser.new_page()
    await page.goto(url)
    await page.fill("[name=code]", name)
    await page.click("button")
    await page.wait_for_url(url)
    return page
