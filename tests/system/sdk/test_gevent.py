"""`loom.wait` in a web application under gunicorn's gevent worker, which patches the standard library."""

import asyncio
import subprocess
import sys

import httpx
import pytest

from tests.fixtures.postgres import await_port, free_port
from tests.fixtures.served_store import serve_store

APPLICATION = """
import asyncio, os
import gevent, loom

client = loom.Client(os.environ["URL"])
loom.wait(client.start("w"))

def act(verb, id):
    if verb == "wait":
        return loom.wait(client.outcome(id)).payload
    if verb == "start":
        return loom.wait(client.start(loom.workflow_ref("w").options(id=id))).id
    if verb == "fail":
        return loom.wait(client.fail(id, id)) and id
    begun, cancelled = [], []

    async def wait_for_ever():
        begun.append(id)
        try:
            await client.outcome(id)
        finally:
            cancelled.append(id)

    while not begun:  # on a busy machine, the timeout may come before the call begins
        with gevent.Timeout(0.1, False):
            loom.wait(wait_for_ever())
    while not cancelled:
        gevent.sleep(0.01)
    return id

def app(environ, respond):
    try:
        text = act(*environ["PATH_INFO"].split("/")[1:])
    except loom.errors.LoomError as error:
        text = error.code
    assert asyncio._get_running_loop() is None, "Django would refuse queries"
    respond("200 OK", [])
    return [text.encode()]
"""


@pytest.mark.parametrize("options", [[], ["--preload"]], ids=["patched first", "loaded first"])
async def test_greenlets_wait_at_the_same_time(tmp_path, options):
    """Errors reach the caller, gevent's timeout cancels a call, and the process ends in order."""
    (tmp_path / "web.py").write_text(APPLICATION)
    port, ids = free_port(), [f"e-{number}" for number in range(40)]

    async def ask(verb, *ids):
        return [response.text for response in await asyncio.gather(*(http.get(f"/{verb}/{id}") for id in ids))]

    async with (
        serve_store() as server,
        httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}", trust_env=False, timeout=20) as http,
    ):
        url = server.url.replace("127.0.0.1", "localhost")  # a name is looked up beside the loop
        words = ["-m", "gunicorn", "-k", "gevent", "-b", f"127.0.0.1:{port}", "-e", f"URL={url}", *options, "web:app"]
        with (tmp_path / "log").open("w") as log:
            gunicorn = await asyncio.to_thread(subprocess.Popen, [sys.executable, *words], cwd=tmp_path, stderr=log)
        try:
            await asyncio.to_thread(await_port, port, gunicorn)
            assert await ask("start", *ids) == ids
            waiting = asyncio.create_task(ask("wait", *ids))
            assert await ask("give-up", *ids) == ids
            assert await ask("wait", "nobody") == ["not-found"]
            assert await ask("fail", *ids) == ids
            assert await waiting == ids
        finally:
            await http.aclose()
            gunicorn.terminate()
            await asyncio.to_thread(gunicorn.wait, 20)

    assert "Traceback" not in (tmp_path / "log").read_text()
