"""`make pictures`: take the screenshots in docs/images, in a real browser."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

from playwright.async_api import Browser, async_playwright, expect

from loom.client.status import encode_status
from loom.errors import Stale
from loom.kernel import calls as c
from loom.kernel.events import NewEvent
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.console_server import run_server
from tests.fixtures.kernel.drivers import LEASE_MS, StoreHarness, check_refused, child, event, message, operator
from tests.fixtures.paths import ROOT

IMAGES = ROOT / "docs" / "images"
THEMES: tuple[Literal["light", "dark"], ...] = ("light", "dark")
HOUR_MS = 3_600_000
WIDTH, MARGIN = 960, 16


@dataclass(frozen=True, slots=True)
class Picture:
    """A screenshot of the page at `path`, or of its `part`. `prepare` creates the executions."""

    name: str
    prepare: Callable[[StoreHarness], object]
    path: str
    height: int
    part: str = "body"


def _step(kind: str, name: str, **members: object) -> NewEvent:
    return event(kind, {"command": f"0/{name}/0", "type": "step", **members})


def fill_home(harness: StoreHarness) -> None:
    """Create executions that need attention for different reasons."""
    for number in range(14):
        harness.start(f"invoice-{200 + number}", workflow="invoice").claim().park(message("approved"))
        harness.clock.advance(HOUR_MS // 10)
    report = harness.start("report-7", workflow="report")
    report.claim().park(operator('KeyError at reports.py:41 in sum_up `return prices["tea"]`'))
    for number in range(3):
        harness.start(f"import-{number + 1}", workflow="nightly_import", code_version="2")
    harness.clock.advance(HOUR_MS)


def fill_order(harness: StoreHarness) -> None:
    """Create an order that waits for its child."""
    order = harness.start("order-1042", workflow="order").claim()
    order.append(_step("STEP_STARTED", "reserve_stock"))
    harness.clock.advance(420)
    order.append(
        _step("STEP_COMPLETED", "reserve_stock", result={"shelf": "B-12"}), _step("STEP_STARTED", "charge_card")
    )
    harness.clock.advance(3_900)
    order.append(_step("STEP_COMPLETED", "charge_card", result={"charge": "ch_81"}))
    approval = order.start_child("approval", workflow="approval")
    harness.do(
        c.SetMeta(**order.writer, meta=encode_status("waiting for the approval"), state="approval", tags=("express",))
    )
    order.park(child("approval"))
    approval.claim().park(message("approved", key="A-17"))
    harness.clock.advance(5 * HOUR_MS)


def fill_takeover(harness: StoreHarness) -> None:
    """Let a worker freeze in a step, and come back after another one has taken over."""
    order = harness.start("order-17", workflow="order").claim(owner="worker-berlin-1")
    order.append(_step("STEP_STARTED", "charge_card"))
    late = order.credential
    harness.clock.advance(LEASE_MS + 2_000)
    order.claim(owner="worker-berlin-2")
    order.append(_step("STEP_COMPLETED", "charge_card", result="ch_82"))
    harness.clock.advance(8_000)
    check_refused(Stale, lambda: order.append(_step("STEP_COMPLETED", "charge_card", result="ch_81"), credential=late))
    harness.clock.advance(4_000)


PICTURES = (
    Picture("console-home", fill_home, "/console", 620),
    Picture("console-execution", fill_order, "/console/executions/shop/order-1042", 800),
    Picture("console-takeover", fill_takeover, "/console/executions/shop/order-17", 800, "section:has(#lines-owners)"),
)


async def take(picture: Picture, browser: Browser) -> None:
    """Write the picture in both themes."""
    harness = StoreHarness()
    await asyncio.to_thread(picture.prepare, harness)
    service = build_service(EventStoreSettings(dev=True), store=harness.store, bus=InProcessBus())
    async with run_server(create_app([service])) as console:
        for theme in THEMES:
            page = await browser.new_page(color_scheme=theme, viewport={"width": WIDTH, "height": picture.height})
            await page.goto(f"{console.url}{picture.path}")
            await expect(page.locator("#pulse")).to_have_text("live")
            box = await page.locator(picture.part).bounding_box()
            assert box is not None, f"{picture.path} has no {picture.part}"
            top, height = max(0, box["y"] - MARGIN), min(picture.height, box["height"] + 2 * MARGIN)
            path = IMAGES / f"{picture.name}-{theme}.png"
            await page.screenshot(path=path, full_page=True, clip={"x": 0, "y": top, "width": WIDTH, "height": height})
            print(f"{path.name}: {path.stat().st_size} bytes")


async def main() -> None:
    """Take all pictures."""
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=shutil.which("chromium"), args=["--no-sandbox"])
        for picture in PICTURES:
            await take(picture, browser)


if __name__ == "__main__":
    asyncio.run(main())
