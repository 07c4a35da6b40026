"""LOOM_PROXY leads Loom's requests through a company's proxy, and the variables of other programs don't."""

import json
import os
import socket
import ssl
import traceback
from io import StringIO
from urllib.parse import urlsplit

import aiohttp.connector
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm
from yarl import URL

import loom
from loom.client.http.forward_proxy import is_direct
from loom.errors import StoreUnavailable
from loom_cli.exits import Exit
from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_servicekit.access.tokens import read_jwks
from tests.fixtures.certificates import write_self_signed_certificate
from tests.fixtures.doubles.forward_proxy import LOGIN, run_proxy
from tests.fixtures.ports import keepable_ports
from tests.fixtures.served_store import echo, run_worker, serve_store, write_key

HOST = "loom.company.test"


@pytest.fixture(autouse=True)
def _machine(monkeypatch):
    """Remove the machine's own proxies, and let every name lead to loopback."""
    for name in [name for name in os.environ if name.upper().endswith("_PROXY")]:
        monkeypatch.delenv(name)
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda host, *rest, **more: resolve("127.0.0.1", *rest, **more))


@pytest.fixture
def hidden():
    """Return a host and port that only the proxy reaches."""
    return f"{HOST}:{keepable_ports(1)[0]}"


@pytest.fixture
def keys(tmp_path, monkeypatch):
    """Return a file of keys. Without one, a server only accepts the names of loopback."""
    monkeypatch.setenv("LOOM_API_KEY", write_key(tmp_path / "keys"))
    return tmp_path / "keys"


async def list_at(url):
    """Return the exit code of `loom list`, and its error."""
    stderr = StringIO()
    code = await run(["list", "--json", "--url", url], connect, StringIO(), stderr)
    return code, json.loads(stderr.getvalue()) if code else None


async def test_a_client_a_worker_and_a_command_work_through_the_proxy(hidden, keys, monkeypatch):
    """Nothing else leads to the server."""
    url = f"http://{hidden}"

    async with serve_store(keys=keys) as server, run_proxy(urlsplit(server.url).port) as (proxy, seen):
        monkeypatch.setenv("LOOM_PROXY", f"http://{LOGIN}@{proxy}")
        async with loom.Client(url) as client, run_worker(url):
            handle = await client.start(echo)
            await handle.send("count", 2)
            result = await handle.result()
        listed = await list_at(url)

    assert result == "xx"
    assert listed == (0, None)
    assert all(f" {url}/v1/" in line for line in seen)


async def test_a_service_reads_the_keys_of_a_provider_through_a_tunnel(hidden, tmp_path, monkeypatch):
    """The proxy's URL is in a file, as a secret is."""
    file = write_self_signed_certificate(tmp_path / "server.pem", HOST)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(file)
    monkeypatch.setattr(aiohttp.connector, "_SSL_CONTEXT_VERIFIED", ssl.create_default_context(cafile=file))
    key = ECAlgorithm.to_jwk(ec.generate_private_key(ec.SECP256R1()).public_key(), as_dict=True)

    async def respond(request):
        return web.json_response({"keys": [key | {"kid": "one"}]})

    server = RawTestServer(respond)
    await server.start_server(ssl=context)
    async with server, run_proxy(server.port) as (proxy, seen):
        (tmp_path / "proxy").write_text(f"http://{LOGIN}@{proxy}\n")
        monkeypatch.setenv("LOOM_PROXY_FILE", str(tmp_path / "proxy"))
        keys = await read_jwks(f"https://{hidden}/keys")

    assert list(keys) == ["one"]
    assert seen == [f"CONNECT {hidden} HTTP/1.1"]


@pytest.mark.parametrize(("host", "direct"), [("127.0.0.1", ""), ("localhost", ""), (HOST, "other.test,.company.test")])
async def test_loopback_and_the_hosts_in_no_proxy_are_reached_directly(host, direct, keys, monkeypatch):
    """`loom dev` works in the same shell, and services reach each other."""
    monkeypatch.setenv("NO_PROXY", direct)

    async with serve_store(keys=keys) as server, run_proxy(urlsplit(server.url).port) as (proxy, seen):
        monkeypatch.setenv("LOOM_PROXY", f"http://{LOGIN}@{proxy}")
        listed = await list_at(f"http://{host}:{urlsplit(server.url).port}")

    assert listed == (0, None)
    assert seen == []


@pytest.mark.parametrize(
    ("host", "is_listed"),
    [("192.0.2.7", True), ("192.0.3.7", False), ("[2001:db8::7]", True), ("[2001:db9::7]", False), (HOST, False)],
)
def test_no_proxy_may_have_address_ranges(host, is_listed, monkeypatch):
    """Clusters list the range of their pods there. Nothing connects in this test."""
    monkeypatch.delenv("no_proxy", raising=False)
    monkeypatch.setenv("NO_PROXY", "other.test, 192.0.2.1/24,2001:db8::/32,bad/range")

    assert is_direct(URL(f"http://{host}:7300")) == is_listed


@pytest.mark.parametrize(("variable", "scheme"), [("HTTPS_PROXY", "https"), ("http_proxy", "http")])
async def test_the_variable_of_other_programs_is_ignored_but_named(variable, scheme, hidden, monkeypatch):
    """Following it would reroute the workers that have it for their steps."""
    async with run_proxy(0) as (proxy, seen):
        _, without = await list_at(f"{scheme}://{hidden}")
        monkeypatch.setenv(variable, f"http://{LOGIN}@{proxy}")
        _, problem = await list_at(f"{scheme}://{hidden}")
        _, local = await list_at(f"{scheme}://{hidden.replace(HOST, '127.0.0.1')}")

    assert seen == []
    assert f"Loom ignores {variable}, so set LOOM_PROXY" in problem["detail"]
    assert "PROXY" not in without["detail"] + local["detail"]


@pytest.mark.parametrize("scheme", ["http", "https"])
async def test_a_refused_login_names_the_setting_and_not_the_password(scheme, hidden, monkeypatch):
    """Nothing has reached the server, so the call certainly had no effect."""
    async with run_proxy(0) as (proxy, _):
        monkeypatch.setenv("LOOM_PROXY", f"http://ada:hunter3@{proxy}")
        async with loom.Client(f"{scheme}://{hidden}") as client:
            with pytest.raises(StoreUnavailable, match="407: put its user and password into LOOM_PROXY") as refused:
                await client.status("order")

    assert f"at {hidden}" not in str(refused.value)
    assert "may have" not in str(refused.value)
    assert "hunter3" not in "".join(traceback.format_exception(refused.value))


async def test_a_proxy_that_is_down_is_not_taken_for_the_server(hidden, monkeypatch):
    """Starting the server wouldn't help."""
    proxy = f"127.0.0.1:{keepable_ports(1)[0]}"
    monkeypatch.setenv("LOOM_PROXY", f"http://{LOGIN}@{proxy}")

    code, problem = await list_at(f"https://{hidden}")

    assert code == Exit.UNREACHABLE
    assert f"through the proxy at {proxy} failed" in problem["detail"]
    assert problem["next"] is None


@pytest.mark.parametrize("value", ["proxy:3128", "socks5://proxy:1080", "http://ada:hunter#2@proxy:3128"])
async def test_an_invalid_proxy_is_refused_without_its_value(value, hidden, monkeypatch):
    """Any part of it may be the password."""
    monkeypatch.setenv("LOOM_PROXY", value)

    code, problem = await list_at(f"http://{hidden}")

    assert code == Exit.USAGE
    assert problem["detail"].startswith("LOOM_PROXY isn't the URL of a proxy")
    assert "hunter" not in str(problem)
