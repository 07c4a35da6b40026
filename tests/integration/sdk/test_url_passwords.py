"""No error, log line, span or output has the password of a URL."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
import logging
import traceback
from contextlib import suppress

import pytest

import loom
from loom.client.http.transport import Request
from loom.errors import LoomError
from loom.variables import drop_login
from loom_cli.__main__ import main
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.ports import keepable_ports

SECRET = "hunter2"
URLS = (
    "http://ada:hunter2@PLACE",
    "https://ada:hunter2@PLACE/prefix",
    "http://ada:hunter2@hunter2@PLACE",
    "http://ada:hunter2/hunter2@PLACE",
    "http://ada:hunter2#hunter2@PLACE",
    "http://ada:hunter2?hunter2@PLACE",
    "http://ada:[hunter2]@PLACE",
    "http://ada:hunter2@PLACE0000",
    "redis://:hunter2@PLACE/0",
    "redis://PLACE/0?password=hunter2",
    "ada:hunter2@PLACE",
    "jdbc:postgresql://PLACE/shop?user=ada&password=hunter2",
    "host=127.0.0.1 password=hunter2@hunter2",
    "postgresql://ada:hunter2@PLACE/shop",
    "postgresql+psycopg://ada:hunter2#hunter2@PLACE/shop",
)


def place(url):
    """Return the URL with a loopback address on which nothing listens."""
    return url.replace("PLACE", f"127.0.0.1:{keepable_ports(1)[0]}")


@pytest.fixture(autouse=True)
def _no_backoff(monkeypatch):
    monkeypatch.setattr("loom.client.http.connection.BACKOFF_CAP_S", 0)


async def read_error(url):
    """Return the traceback of a start at this URL, with its causes, as a job would store it."""
    with pytest.raises((LoomError, ValueError)) as raised:
        async with loom.Client(place(url)) as client:
            await client.start("order")
    return "".join(traceback.format_exception(raised.value))


@pytest.mark.parametrize("url", URLS)
async def test_the_error_of_a_client_has_no_password(url, caplog):
    caplog.set_level(logging.DEBUG)

    assert SECRET not in await read_error(url)
    assert SECRET not in caplog.text


async def test_the_error_for_a_server_of_another_protocol_has_no_password():
    async def respond(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"nonsense\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(respond, "127.0.0.1", 0) as server:
        error = await read_error(f"http://ada:hunter2@127.0.0.1:{server.sockets[0].getsockname()[1]}/?password=hunter2")

    assert "the response isn't valid HTTP" in error
    assert SECRET not in error


async def test_the_error_needs_its_guard():
    with rewrite_in_place(drop_login, 'rest.rpartition("@")[2]', "rest"):
        assert SECRET in await read_error("redis://:hunter2@PLACE/0")


@pytest.mark.parametrize("url", [URLS[0], URLS[3], URLS[8], URLS[9], URLS[10]])
@pytest.mark.parametrize("command", ["list", "console", "doctor"])
@pytest.mark.parametrize("is_flag", [False, True])
def test_the_output_of_a_command_has_no_password(url, command, is_flag, monkeypatch, capsys):
    if not is_flag:
        monkeypatch.setenv("LOOM_URL", place(url))

    with suppress(SystemExit):  # of a URL that the parser refuses
        main([command, *(["--url", place(url)] if is_flag else [])])

    output = "".join(capsys.readouterr())
    assert "127.0.0.1" in output or "…" in output
    assert SECRET not in output


def test_the_locals_of_an_error_report_show_no_secret_of_a_request():
    request = Request(method="GET", url=URLS[0], headers={"Authorization": SECRET}, timeout_s=1)

    assert SECRET not in repr(request)


def test_a_url_without_a_login_stays_as_it_is():
    assert drop_login("https://loom.example:7300/prefix?a=b") == "https://loom.example:7300/prefix?a=b"
