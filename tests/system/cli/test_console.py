"""`loom console` on a database: only those who have the printed link can use the port."""

import asyncio
import signal
import subprocess
import sys

import httpx

import loom
from tests.fixtures import forking
from tests.fixtures.cli.processes import environ


async def start_payout(postgres):
    """Return the URL of a new database that has one execution."""
    url = postgres.database_url(await postgres.create_database())
    async with loom.embedded(url, []) as client:
        await client.start(loom.workflow_ref("payout").options(id="payout-17"))
    return url


def test_the_console_and_its_api_need_the_key_of_the_link(postgres):
    """A browser that has opened the link needs no key in further addresses."""
    words = [sys.executable, "-m", "loom", "console", "--port", "0", "--url", asyncio.run(start_payout(postgres))]

    with forking.Popen(words, env=environ(), stdout=subprocess.PIPE, text=True) as console:
        try:
            link = httpx.URL(console.stdout.readline().strip())
            api, key = link.join("/v1/namespaces/default/"), link.params["link-key"]
            with httpx.Client(follow_redirects=True, timeout=60) as browser:
                refused = [
                    browser.get(link.copy_with(query=None)),
                    browser.get(link.copy_set_param("link-key", "guessed")),
                    browser.get(api.join("executions")),
                    browser.post(api.join("workflows/payout?check=false"), json=[900]),
                ]
                of_script = browser.get(api.join("executions"), headers={"Authorization": f"Bearer {key}"})
                home = browser.get(link)
                listed = browser.get(link.join("/console/executions/default"))
        finally:
            console.send_signal(signal.SIGTERM)

    assert [response.status_code for response in refused] == [401] * 4
    assert [item["execution_id"] for item in of_script.json()["items"]] == ["payout-17"]
    assert home.status_code == 200
    assert key not in str(home.url) + home.text
    assert "payout-17" in listed.text
