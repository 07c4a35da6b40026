"""The console in a real browser, behind an nginx that serves it under a path prefix."""

import pytest
from playwright.async_api import expect

from tests.fixtures.kernel.drivers import message
from tests.fixtures.nginx import PREFIXED, read_documented, running_nginx
from tests.fixtures.served_store import serve_store, write_key


@pytest.mark.parametrize(
    "settings", [PREFIXED, f"proxy_set_header Host $host; {read_documented()[1]}"], ids=["defaults", "documented"]
)
async def test_console_stays_within_a_path_prefix(harness, page, tmp_path, settings):
    """Login, redirects, links, forms, live updates and commands all do. The proxy sends no header with the prefix."""
    key = write_key(tmp_path / "keys", "read")
    driver = harness.start_owned(id="ord-17")
    driver.park(message("paid"))
    responses = []
    page.on("response", responses.append)

    async with serve_store(harness.store, keys=tmp_path / "keys") as server:
        with running_nginx(server.url, settings) as front:
            await page.goto(f"{front}/loom/console/executions/?a=b")
            await page.get_by_label("Key").fill(key)
            await page.get_by_role("button", name="Log in").click()
            await expect(page).to_have_url(f"{front}/loom/console/executions/shop")
            await page.get_by_label("Id begins with").fill("ord")
            await page.get_by_role("button", name="Show").click()
            await page.get_by_role("link", name="ord-17").click()
            await expect(page.locator("#pulse")).to_have_text("live")
            driver.send("paid")
            await expect(page.locator("#why")).to_contain_text("for a worker")
            commands = await page.locator("#lines-why code").all_text_contents()
            await page.get_by_role("link", name="shop", exact=True).last.click()
            await page.get_by_role("link", name="API").click()
            await page.get_by_role("link", name="Head", exact=True).first.click()
            await expect(page).to_have_url(f"{front}/loom/docs#Head")
            await page.get_by_role("link", name="Home").click()
            await expect(page).to_have_url(f"{front}/loom/console")
            await expect(page.locator("#pulse")).to_have_text("live")

    assert f"curl {front}/loom/v1/namespaces/shop/executions/ord-17/why" in commands
    assert f"--url {front}/loom" in commands[0]
    assert [response.url for response in responses if not response.url.startswith(f"{front}/loom/")] == []
    assert [response.status for response in responses if response.status >= 400] == [401]
    assert [cookie["path"] for cookie in await page.context.cookies()] == ["/loom/console"]
