"""Each port refuses a request whose headers have more than 1 MiB, before it has read them all."""

import socket
from contextlib import suppress
from urllib.parse import urlsplit

import pytest

import loom
from loom.stores.memory import MemoryEventStore
from loom_servicekit.observing.metric_export import _serve_prometheus
from loom_servicekit.settings import HEADER_BYTES_MAX
from tests.fixtures.postgres import free_port
from tests.fixtures.served_store import serve_event_store
from tests.fixtures.waiting import PATIENCE_S

FIRST = b"GET /healthz/live HTTP/1.1\r\nHost: 127.0.0.1\r\n"


@pytest.fixture(scope="module")
def port():
    """Yield the port of an event store."""
    with serve_event_store(MemoryEventStore(), None) as url:
        yield urlsplit(url).port


def read_status(port, request):
    """Send bytes, and return the status of the response."""
    with socket.create_connection(("127.0.0.1", port), PATIENCE_S) as connection:
        with suppress(ConnectionError):
            connection.sendall(request)
        return int(connection.recv(100).split()[1])


@pytest.mark.parametrize(("excess", "status"), [(0, 200), (1, 431), (8 << 20, 431)])
def test_the_limit_is_exact(port, excess, status):
    """A client that goes on sending still gets the response."""
    request = (FIRST + b"X: ").ljust(HEADER_BYTES_MAX + excess - 4, b"a") + b"\r\n\r\n"

    assert read_status(port, request) == status


@pytest.mark.parametrize(
    "sent", [b"GET /" + b"a" * HEADER_BYTES_MAX, FIRST + b"X: a\r\n" * 200_000], ids=["URL", "many"]
)
def test_a_request_without_an_end_is_refused(port, sent):
    """The server doesn't wait for the rest."""
    assert read_status(port, sent) == 431


async def test_the_sdk_reports_the_refusal_as_that_of_loom(port, monkeypatch):
    """An operator would otherwise search the log of a proxy that doesn't exist."""
    monkeypatch.setenv("LOOM_API_KEY", "k" * HEADER_BYTES_MAX)

    async with loom.Client(f"http://127.0.0.1:{port}") as client:
        with pytest.raises(loom.errors.LoomError, match=r"^Loom at .* status 431, because .* in the body") as raised:
            await client.get("order-17")

    assert "proxy" not in str(raised.value)


@pytest.mark.parametrize(("count", "status"), [(17, 200), (18, 431)])
def test_the_port_of_metrics_has_the_limit(count, status):
    """Each header alone is within the limit of Python's server."""
    port = free_port()
    with _serve_prometheus("127.0.0.1", port, is_alone=False):
        assert read_status(port, FIRST + (b"X: " + b"a" * 60_000 + b"\r\n") * count + b"\r\n") == status
