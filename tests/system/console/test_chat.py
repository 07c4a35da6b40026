"""examples/chat.py in a real browser, with its server, its worker and Loom as processes that get killed."""

import sys
from contextlib import ExitStack

import httpx
import pytest
from playwright.async_api import expect

from tests.fixtures import forking
from tests.fixtures.cli.processes import LOOM, environ, loom_dev
from tests.fixtures.paths import ROOT
from tests.fixtures.ports import keepable_ports
from tests.fixtures.served_store import write_key
from tests.fixtures.waiting import until

CHAT = ROOT / "examples" / "chat.py"
PATIENCE_MS = 60_000
LONG = " ".join(["<b>é</b>", *map(str, range(50))])


class Site:
    """The three programs of the example. Loom asks for a key, which only the server and the worker have."""

    def __init__(self, folder, opened):
        self._folder, self._opened = folder, opened
        self._loom_port, self._port = keepable_ports(2)
        self.key = write_key(folder / "keys", "read,start,send,work,decide")
        self.url = f"http://127.0.0.1:{self._port}"

    def start_loom(self):
        running = loom_dev(self._folder, "--port", str(self._loom_port), LOOM_ACCESS_KEYS=str(self._folder / "keys"))
        return self._opened.enter_context(running)[0]

    def start_worker(self, program=CHAT):
        return self._start(*LOOM, "run", program, "--lease", "2s")

    def start_faltering_worker(self):
        """Start a worker that never gets beyond the word 5 of an answer, so that a kill can't come too late."""
        before, after = CHAT.read_text("utf-8").split("asyncio.sleep(0.1)")
        (self._folder / "chat.py").write_text(f'{before}asyncio.sleep(3600 if word == "5" else 0.1){after}', "utf-8")
        return self.start_worker(self._folder / "chat.py")

    async def start_server(self):
        words = ["-m", "uvicorn", "--app-dir", ROOT / "examples", "chat:app", "--port", str(self._port)]
        process = self._start(sys.executable, *words)
        await until(self._is_up)
        return process

    async def _is_up(self):
        try:
            async with httpx.AsyncClient(trust_env=False) as http:
                return bool(await http.get(self.url))
        except httpx.TransportError:
            return False

    def _start(self, *words):
        variables = environ(LOOM_URL=f"http://127.0.0.1:{self._loom_port}", LOOM_API_KEY=self.key)
        process = self._opened.enter_context(forking.Popen(words, cwd=self._folder, env=variables))
        self._opened.callback(process.kill)
        return process


@pytest.fixture
def site(tmp_path):
    """Return the site, and kill its processes at the end."""
    with ExitStack() as opened:
        yield Site(tmp_path, opened)


def kill(process):
    """Do what `kill -9` does."""
    process.kill()
    process.wait()


async def test_a_chat_survives_reloads_and_the_death_of_each_process(site, page):
    """Five turns are five runs, in which the same step has the same name."""
    loom, worker, server = site.start_loom(), site.start_faltering_worker(), await site.start_server()
    lines, errors = [], []
    page.on("pageerror", lambda error: errors.append(error))

    async def say(text):
        await page.get_by_label("Message").fill(text)
        await page.get_by_role("button", name="Send").click()
        lines.append(text)

    async def expect_more(*more):
        lines.extend(more)
        await expect(page.locator("main p")).to_have_text(lines, timeout=PATIENCE_MS)
        await expect(page.locator(".writing")).to_have_count(0, timeout=PATIENCE_MS)

    await page.goto(site.url)
    await say("Hello")
    await expect_more("That was your message number 1, and it said: Hello")
    await say("How is the weather in Brighton?")
    found = "Here is what I found out for you: {}.".format
    await expect_more("Let me look that up.", "it is sunny in Brighton", found("it is sunny in Brighton"))

    # The worker dies in the middle of an answer. A reload shows the words so far, and the next worker begins anew.
    await say(LONG)
    await expect(page.locator(".writing")).to_contain_text("number 3", timeout=PATIENCE_MS)
    kill(worker)
    await page.reload()
    await expect(page.locator(".writing")).to_contain_text("That was your message number 3", timeout=PATIENCE_MS)
    worker = site.start_worker()
    await expect(page.locator(".writing")).to_contain_text("10 11", timeout=PATIENCE_MS)
    assert f"That was your message number 3, and it said: {LONG} ".startswith(await page.text_content(".writing"))
    await expect_more(f"That was your message number 3, and it said: {LONG}")

    # An approval outlasts a reload, and is decided while no worker runs.
    await say("Book a train to Leeds")
    await expect(page.locator("output")).to_have_text("waiting for your approval", timeout=PATIENCE_MS)
    kill(worker)
    await page.reload()
    await page.locator(".approval", has_text="Book a train to Leeds?").get_by_role("button", name="Yes").click()
    await expect_more("I can do that if you agree.", "Approved")

    # The open page finds its way back after Loom and the chat's server have died.
    kill(loom), kill(server)
    site.start_loom(), site.start_worker(), await site.start_server()
    await expect_more("your train to Leeds is booked", found("your train to Leeds is booked"))
    await say("Book a train to York")
    await page.get_by_role("button", name="No").click(timeout=PATIENCE_MS)
    await expect_more("I can do that if you agree.", "Not approved", found("nothing was booked"))

    await page.reload()
    await expect_more()
    await expect(page.locator("output")).to_have_text("your turn", timeout=PATIENCE_MS)
    assert (errors, site.key in await page.content()) == ([], False)
