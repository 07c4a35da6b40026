"""TLS on the port of a service, and the authorities that Loom's requests trust."""
# ruff: noqa: D103 - tests are named by what they check

import asyncio
import shutil
import socket
from contextlib import asynccontextmanager

import pytest

from loom.client.http import tls
from loom.client.http.pool import Connections
from loom.client.http.transport import HandshakeFailed, HungUp, Request
from loom_servicekit.process import tls as serving
from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import server
from loom_servicekit.process.tls import TlsSettings, check_files, open_context
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.certificates import issue_certificate, make_authority
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.waiting import until


@pytest.fixture
def files(tmp_path, monkeypatch):
    """A folder like a mounted Secret, whose files are read again for every connection."""
    authority = make_authority(tmp_path, "ca")
    issue_certificate(authority, "tls")
    monkeypatch.setattr(tls, "LOOK_S", 0)
    monkeypatch.setenv("LOOM_TLS_CA_FILE", str(authority))
    return tmp_path


@asynccontextmanager
async def serve(files):
    """Yield the URL of a service with the folder's certificate."""
    context = open_context(TlsSettings(cert_file=files / "tls.crt", key_file=files / "tls.key"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        running = server(create_app([]), host="127.0.0.1", port=0, tls=context)
        task = asyncio.create_task(running.serve([listener]))
        await until(lambda: asyncio.sleep(0, running.started))
        try:
            yield f"https://127.0.0.1:{listener.getsockname()[1]}/healthz/live"
        finally:
            running.should_exit = True
            await task


async def get(url):
    """Return the status of a request on a new connection, or why it has failed."""
    async with Connections() as connections:
        try:
            return (await connections.send(Request(method="GET", url=url, headers={}, body=None, timeout_s=30))).status
        except (HandshakeFailed, HungUp) as error:
            return str(error)


async def test_a_new_authority_and_its_certificate_need_no_restart(files):
    """Both authorities have openssl's defaults, which Python 3.13 would refuse."""
    new = make_authority(files, "new-ca")
    certificate, key = issue_certificate(new, "renewed")
    async with serve(files) as url:
        assert await get(url) == 200

        shutil.copy(certificate, files / "tls.crt")
        assert await get(url) == 200  # the old pair, because the new key is missing

        shutil.copy(key, files / "tls.key")
        assert f"add the authority that has signed it to {files / 'ca.crt'}" in str(await get(url))

        shutil.copy(new, files / "ca.crt")
        assert await get(url) == 200


async def test_the_advice_fits_the_fault(files):
    issue_certificate(files / "ca.crt", "tls", host="DNS:loom.example")

    async with serve(files) as url:
        assert "add the URL's host to the certificate" in await get(url)
        assert "if this port has TLS, use https://" in await get(url.replace("https", "http"))


@pytest.mark.parametrize(
    ("names", "words"),
    [
        ({"CERT": "missing.crt", "KEY": "tls.key"}, "missing.crt and .*No such file"),
        ({"CERT": "tls.crt", "KEY": "ca.key"}, "KEY_VALUES_MISMATCH.*its own private key"),
        ({"CERT": "tls.key", "KEY": "tls.crt"}, "must be a readable certificate"),
        ({"CERT": "tls.crt"}, "LOOM_TLS_KEY_FILE its own private key"),
        ({"KEY": "tls.key"}, "would speak plain HTTP"),
        ({"CA": "tls.key"}, "LOOM_TLS_CA_FILE must name"),
    ],
)
def test_a_wrong_file_is_a_clear_error_at_the_start(files, monkeypatch, names, words):
    environ = {f"LOOM_TLS_{kind}_FILE": str(files / name) for kind, name in names.items()}
    for name, value in environ.items():
        monkeypatch.setenv(name, value)

    with pytest.raises(SettingsError, match=words):
        check_files(read_settings(TlsSettings, environ, "LOOM_TLS_"))


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("function", "old", "new"),
    [
        (serving.open_context, "context.sni_callback = use_newest", ""),
        (tls.RenewedContext.read, "contents != self._contents", "False"),
        (tls._make_client_context, "&= ~ssl.VERIFY_X509_STRICT", "|= ssl.VERIFY_X509_STRICT"),
    ],
)
async def test_each_guard_is_needed(files, function, old, new):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        await test_a_new_authority_and_its_certificate_need_no_restart(files)
