"""The picture of a takeover in Jaeger. The demo's audit runs on all services, and one of its workers is frozen.

Jaeger's Go module lacks the web pages, and conda-forge's Jaeger is too old for OTLP. So the first one stores the trace,
and the pages of the second one show it.
"""

from __future__ import annotations

import asyncio
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from playwright.async_api import Page, Route

from loom_servicekit.observing.span_export import TracingSettings, export_spans
from tests.fixtures.conda import installed
from tests.fixtures.jaeger import Jaeger, running_jaeger
from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import await_port
from tests.fixtures.stack import running_stack
from tools.drills.jaeger.course import CONTINUE_MS, TracedCourse

PAGES = "jaeger-query=1.31.0"
WIDTH = 1200


def trace_takeover(jaeger: Jaeger) -> str:
    """Audit one package, and return the id of the trace. All processes have exported their spans by then."""
    environ = {**jaeger.environ, "LOOM_TRACING_RATIO": "1", "LOOM_TRACING_CONTINUE_MS": str(CONTINUE_MS)}
    with (
        patch.dict(os.environ, environ),
        running_stack(environ=environ) as stack,
        export_spans("client", TracingSettings(ratio=1)),
    ):
        course = TracedCourse(stack, "audit", print)
        asyncio.run(course.run(["pydantic"], freeze=True))
    return find_takeover(jaeger)


def find_takeover(jaeger: Jaeger) -> str:
    """Return the trace of the stale worker. It isn't that of the start if the workers were slow to come up."""
    return jaeger.find("worker", {"loom.workflow": "demo.audit-one", "loom.outcome": "lost"})[0]


@contextmanager
def serve_pages() -> Iterator[str]:
    """Yield the URL of a Jaeger that has web pages, but no traces."""
    ports = dict(zip(("query.http-server", "query.grpc-server", "admin.http"), keepable_ports(3), strict=True))
    flags = ["--log-level=error", *(f"--{name}.host-port=127.0.0.1:{port}" for name, port in ports.items())]
    environ = {"SPAN_STORAGE_TYPE": "memory", "JAEGER_DISABLED": "true"}  # it must not trace itself
    with installed(PAGES) as prefix, subprocess.Popen([prefix / "bin/jaeger-query", *flags], env=environ) as process:
        try:
            await_port(ports["query.http-server"], process)
            yield f"http://127.0.0.1:{ports['query.http-server']}"
        finally:
            process.kill()


async def take_trace(page: Page, path: Path) -> None:
    """Run a takeover, and write the picture of its trace."""
    with running_jaeger() as jaeger, serve_pages() as pages:
        trace_id = await asyncio.to_thread(trace_takeover, jaeger)
        await show_trace(page, pages, jaeger.url, trace_id)
        await page.screenshot(path=path)


async def show_trace(page: Page, pages: str, api: str, trace_id: str) -> None:
    """Open the trace, whose data comes unchanged from the Jaeger at `api`."""

    async def forward(route: Route) -> None:
        await route.fulfill(response=await route.fetch(url=route.request.url.replace(pages, api)))

    await page.route(lambda url: not url.startswith(pages), lambda route: route.abort())
    await page.route(f"{pages}/api/**", forward)
    await page.set_viewport_size({"width": WIDTH, "height": 2400})  # Jaeger only draws the rows in sight
    await page.goto(f"{pages}/trace/{trace_id}")
    await page.add_style_tag(content=".anticon { visibility: hidden }")  # the font of these icons is on the internet
    await page.locator(".TracePageHeader--titleLink").click()
    await widen_names(page)
    await show_refusal(page)


async def show_refusal(page: Page) -> None:
    """Open the event of the frozen worker, and end the window where the parent runs again."""
    await page.get_by_text("run demo.audit-one", exact=True).first.click()
    await page.locator(".AccordianLogs--header").click()
    await page.locator(".AccordianLogs").get_by_text("stale").wait_for()
    await page.mouse.move(0, 0)
    last = await page.get_by_text("run demo.audit", exact=True).nth(1).bounding_box()
    await page.set_viewport_size({"width": WIDTH, "height": round(last["y"] + last["height"]) + 6})


async def widen_names(page: Page) -> None:
    """Drag the border of the first column to the right."""
    border = await page.locator("[class*=Resizer--dragger]").bounding_box()
    await page.mouse.move(border["x"] - 3, border["y"] + 10)
    await page.mouse.down()
    await page.mouse.move(WIDTH * 0.38, 200, steps=2)
    await page.mouse.up()
