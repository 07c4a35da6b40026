from __future__ import annotations

import re
from dataclasses import dataclass

from playwright.async_api import Page, Request, expect

import loom
from loom.kernel import calls as c
from loom.worker.schemas.workflows import describe_workflow
from loom_conformance.harness import mint_grant_secret
from loom_servicekit.pages import live
from tests.fixtures.console_server import ConsoleServer
from tests.fixtures.kernel.drivers import StoreHarness, event, message

HOSTILE = "<script>document.title = 'taken over'</script>"


async def test_an_open_console_page_updates_itself(
    harness: StoreHarness, page: Page, console_server: ConsoleServer
) -> None:
    """The headline changes without a reload, open sections and focus stay, and no request leaves the service."""
    driver = harness.start_owned(id="ord-17")
    driver.append(event("noted", HOSTILE))
    driver.park(message("paid"))
    harness.do(c.SetNote(**driver.seen, note=HOSTILE))
    requested: list[Request] = []
    complaints: list[str] = []
    page.on("request", requested.append)
    page.on("console", lambda message: complaints.append(message.text))

    await page.goto(f"{console_server.url}/console/executions/shop/ord-17")
    await expect(page.locator("#why")).to_contain_text('for the message "paid"')
    await expect(page.locator("#pulse")).to_have_text("live")
    await page.evaluate("window.mark = 'the same page'")
    await page.locator("#log > summary").click()
    driver.send("paid")

    await expect(page.locator("#why")).to_contain_text("for a worker")
    assert await page.evaluate("window.mark") == "the same page"
    await expect(page.locator("#log > summary")).to_be_focused()
    await expect(page.locator("#log table")).to_be_visible()
    await expect(page.locator(".note")).to_contain_text(HOSTILE)
    await expect(page).to_have_title("ord-17 · Loom")
    assert {request.url.removeprefix(console_server.url)[:1] for request in requested} == {"/"}
    assert complaints == []


async def test_a_live_update_leaves_the_reader_alone(harness, page, console_server, monkeypatch):
    """Typed text, focus and the scroll position stay while rows arrive. Selected text holds updates back."""
    monkeypatch.setattr(live, "SHARE", 0)  # on a busy machine, the pause after a slow page would outlast the test
    for number in range(40):
        harness.start(f"old-{number}")
    await page.goto(f"{console_server.url}/console/executions/shop")
    await expect(page.locator("#pulse")).to_have_text("live")
    await page.get_by_label("Tag", exact=True).fill("half typ")
    link = page.get_by_role("link", name="old-3", exact=True)
    await link.focus()
    top = (await link.bounding_box())["y"]

    harness.start("new-1")
    await expect(page.get_by_role("link", name="new-1")).to_be_attached()

    await expect(link).to_be_focused()
    await expect(page.get_by_label("Tag", exact=True)).to_have_value("half typ")
    assert abs((await link.bounding_box())["y"] - top) < 2

    await link.select_text()
    harness.start("new-2")
    await expect(page.locator("#pulse")).to_have_text("paused")
    assert await page.evaluate("getSelection().toString()") == "old-3"
    await page.keyboard.press("/")
    await expect(page.get_by_role("link", name="new-2")).to_be_attached()
    await page.keyboard.type("new-2\n")
    await expect(page).to_have_title("new-2 · Loom")


@dataclass(frozen=True)
class Options:
    dry_run: bool = False
    batch: int = 10


CAREFUL = Options(dry_run=True)


@loom.workflow
async def purge(ctx: loom.Context, options: Options = CAREFUL) -> None:
    """Delete nothing, unless somebody asks for it."""


async def test_the_start_form_does_not_reset_the_other_members_of_a_default(harness, page, console_server):
    """Another `batch` alone would turn the dry run into a real one."""
    at = {"namespace": "shop", "queue": "default"}
    harness.do(c.DescribeWorkflows(**at, items=(describe_workflow(purge),)))
    harness.do(c.ClaimRunnable(**at, workflows=("purge@0",), max=1, grant_secret=mint_grant_secret(), owner="w"))
    await page.goto(f"{console_server.url}/console/workflow/shop?name=purge")
    await page.get_by_role("link", name="Start").click()
    await page.get_by_label("batch").fill("500")

    await page.get_by_role("button", name="Start").click()

    await expect(page.locator(".fault")).to_contain_text("dry_run must be filled in too")
    await expect(page.get_by_label("dry_run")).to_be_focused()
    assert harness.store.rows.heads == {}
    await page.get_by_label("dry_run").select_option("true")
    await page.get_by_role("button", name="Start").click()
    await expect(page.locator("#values")).to_contain_text(re.compile(r'"dry_run": ?true,\s*"batch": ?500'))
