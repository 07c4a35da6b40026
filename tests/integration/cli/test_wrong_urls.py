"""If something responds at a wrong URL, the error names the cause and suggests no command that would fail."""

import asyncio
import json
import ssl
import subprocess
from contextlib import asynccontextmanager
from io import StringIO

import httpx
import pytest

from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_servicekit.http.problems import respond_to_unrouted
from tests.fixtures.certificates import write_self_signed_certificate
from tests.fixtures.cli.processes import loom
from tests.fixtures.paths import ROOT


@asynccontextmanager
async def responding(status, body=b"<html>", context=None):
    """Yield the address of a server that has one response for all requests."""

    async def respond(reader, writer):
        await reader.read(65536)
        writer.write(b"HTTP/1.1 %d X\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))
        writer.close()

    async with await asyncio.start_server(respond, "127.0.0.1", 0, ssl=context) as server:
        yield f"127.0.0.1:{server.sockets[0].getsockname()[1]}"


async def problem_at(url):
    """Return the error of `loom list`."""
    stderr = StringIO()
    await run(["list", "--json", "--url", url], connect, StringIO(), stderr)
    return json.loads(stderr.getvalue())


def name_authority(folder):
    """Run the manual's commands for `our-ca.pem`, and return the value of LOOM_TLS_CA_FILE."""
    section = (ROOT / "docs/operate/operating.md").read_text().partition("### A private authority")[2]
    script = section.split("```")[1].removeprefix("shell") + "printenv LOOM_TLS_CA_FILE"
    return subprocess.check_output(["sh", "-ec", script], cwd=folder, text=True).strip()


async def test_an_untrusted_certificate_has_a_fix_that_works(tmp_path, monkeypatch):
    """With the manual's commands, the request reaches the server, and a job's httpx keeps the public authorities."""
    file = write_self_signed_certificate(tmp_path / "our-ca.pem")
    trusted = name_authority(tmp_path)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(file)

    async with responding(418, context=context) as address:
        url = f"https://{address}"
        problem = await problem_at(url)
        monkeypatch.setenv("LOOM_TLS_CA_FILE", trusted)
        fixed = await asyncio.to_thread(loom, "list", "--url", url, cwd=tmp_path, LOOM_TLS_CA_FILE=trusted)

    assert "set LOOM_TLS_CA_FILE to a file" in problem["detail"]
    assert len(httpx.create_ssl_context().get_ca_certs()) > 1
    assert problem["next"] is None
    assert "status 418" in fixed.stderr


async def test_https_to_a_plain_port_suggests_http():
    """The server runs, so there is no need to check that."""
    async with responding(400) as address:
        problem = await problem_at(f"https://{address}")

    assert "use http://" in problem["detail"]
    assert problem["next"] is None


@pytest.mark.parametrize(("status", "cause"), [(404, "path prefix"), (400, "https://"), (200, "not one of a Loom")])
async def test_no_server_is_suggested_for_a_port_that_has_responded(status, cause):
    """`loom dev` couldn't listen there. nginx responds with 400 to plain HTTP on a port with TLS."""
    async with responding(status) as address:
        problem = await problem_at(f"http://{address}")

    assert cause in problem["detail"]
    assert "loom dev" not in problem["next"]
    assert "--url" in problem["next"]


@pytest.mark.parametrize("path", ["/console", "/v1", "/keep"])
async def test_a_wrong_path_does_not_suggest_the_command_that_failed(path):
    """No execution is missing, so a list of them wouldn't help."""
    async with responding(404, respond_to_unrouted("GET", f"{path}/v1/executions", 404).body) as address:
        problem = await problem_at(f"http://{address}{path}")

    assert "loom list" not in problem["next"]
    assert "without /v1 or /console" in problem["next"]


async def test_doctor_does_not_suggest_starting_a_server_that_has_responded():
    """Its row for the event store has a fix of its own."""
    stdout = StringIO()

    async with responding(404) as address:
        await run(["doctor", "--json", "--url", f"http://{address}"], connect, stdout, StringIO())

    assert "start it" not in json.loads(stdout.getvalue())["checks"][0]["fix"]
