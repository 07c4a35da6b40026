"""A web application under the real uWSGI, which forks without telling Python."""

import asyncio
import os
import signal
import subprocess
import sys
from contextlib import asynccontextmanager, suppress

import httpx
import pytest

import loom
from tests.fixtures.postgres import await_port, free_port
from tests.fixtures.served_store import serve_store
from tests.fixtures.uwsgi import build_uwsgi
from tests.fixtures.waiting import PATIENCE_S

APPLICATION = """
import os
import loom

mail = loom.workflow_ref("mail")
{at_load}

def application(environ, respond):
    respond("200 OK", [])
    return [mail.enqueue().encode()]
"""
ENQUEUE = "mail.options(id='at-load', if_exists='return').enqueue()"
AFTER_FORK = f"import uwsgi\nuwsgi.post_fork_hook = lambda: {ENQUEUE}"
FORKING = ["--master", "--processes", "2"]


@asynccontextmanager
async def run_uwsgi(folder, url, at_load, options):
    """Yield the server's process and its port."""
    (folder / "web.py").write_text(APPLICATION.format(at_load=at_load))
    port = free_port()
    words = [await asyncio.to_thread(build_uwsgi), "--module", "web", "--need-app", *options]
    words += ["--http-socket", f"127.0.0.1:{port}"]
    environment = {"LOOM_URL": url, "PYTHONHOME": sys.base_prefix, "PYTHONPATH": os.pathsep.join([".", *sys.path])}
    with (folder / "log").open("w") as log:
        settings = {"cwd": folder, "env": environment, "stdin": subprocess.DEVNULL, "stderr": log}
        server = await asyncio.to_thread(subprocess.Popen, words, start_new_session=True, **settings)
    try:
        yield server, port
    finally:
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(server.pid, signal.SIGKILL)
        await asyncio.to_thread(server.wait)


@pytest.mark.parametrize(
    ("at_load", "options"),
    [
        ("", FORKING),
        (AFTER_FORK, FORKING),
        (ENQUEUE, [*FORKING, "--lazy-apps"]),
        (ENQUEUE, [*FORKING, "--py-call-uwsgi-fork-hooks"]),
        (ENQUEUE, []),
    ],
    ids=["only in views", "after the fork", "lazy-apps", "fork hooks", "no fork"],
)
async def test_views_enqueue(tmp_path, at_load, options):
    """The second and third case follow the advice of the refusal."""
    async with serve_store() as store, run_uwsgi(tmp_path, store.url, at_load, options) as (server, port):
        await asyncio.to_thread(await_port, port, server)
        async with httpx.AsyncClient(trust_env=False, timeout=PATIENCE_S) as http, loom.Client(store.url) as client:
            responses = await asyncio.gather(*(http.get(f"http://127.0.0.1:{port}") for _ in range(6)))
            started = {head.execution_id async for head in client.list()}

    assert started == {response.text for response in responses} | ({"at-load"} if at_load else set())


@pytest.mark.parametrize(
    ("at_load", "options"),
    [
        (ENQUEUE, FORKING),
        (ENQUEUE, ["--processes", "2"]),
        ("import asyncio\nasyncio.run(loom.Client('postgresql://app@/shop?host=' + os.getcwd()).start(mail))", FORKING),
    ],
    ids=["master", "no master", "on Postgres"],
)
async def test_a_call_before_the_fork_is_refused(tmp_path, at_load, options):
    """Otherwise a worker hangs now and then."""
    async with serve_store() as store, run_uwsgi(tmp_path, store.url, at_load, options) as (server, _):
        await asyncio.to_thread(server.wait, PATIENCE_S)
        async with loom.Client(store.url) as client:
            assert [head async for head in client.list()] == []

    assert "set `lazy-apps = true`" in (tmp_path / "log").read_text()
