"""The real errors of common clients, against servers that refuse, hang up, stay silent or say "later"."""

import asyncio
import smtplib
import socket
import threading
import urllib.request
from contextlib import closing, contextmanager, suppress
from urllib.error import HTTPError

import aiohttp
import asyncpg
import botocore.session
import httpx
import psycopg
import psycopg2
import pytest
import redis
import requests
import sqlalchemy
from botocore.config import Config
from redis.backoff import NoBackoff
from redis.retry import Retry

from loom.worker.attempts.outages import Outage, judge_outage

SILENCE_S = 0.2  # the clients' timeout at a server that never responds
PATIENCE_S = 60


@contextmanager
def serving(talk):
    """Yield the port of a server that passes each connection to `talk`. Without `talk`, the port refuses them."""
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))

        def accept():
            with suppress(OSError):
                while True:
                    with listener.accept()[0] as connection:
                        talk(connection)

        if talk is not None:
            listener.listen()
            threading.Thread(target=accept, daemon=True).start()
        yield listener.getsockname()[1]
        with suppress(OSError):
            listener.shutdown(socket.SHUT_RDWR)


def hang_up(connection):
    """Read the request, and close."""
    connection.recv(65536)


def stay_silent(connection):
    """Read until the client gives up."""
    while connection.recv(65536):
        pass


def respond(status, body=b"{}"):
    """Return a server that responds with this status."""

    def talk(connection):
        connection.recv(65536)
        connection.sendall(b"HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))
        stay_silent(connection)

    return talk


def with_requests(port, timeout):
    """Post."""
    with requests.Session() as session:
        session.trust_env = False
        session.post(f"http://127.0.0.1:{port}", timeout=timeout).raise_for_status()


def with_httpx(port, timeout):
    """Post."""
    httpx.post(f"http://127.0.0.1:{port}", timeout=timeout, trust_env=False).raise_for_status()


def with_aiohttp(port, timeout):
    """Post."""

    async def post():
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(timeout), raise_for_status=True) as session:
            await session.post(f"http://127.0.0.1:{port}")

    asyncio.run(post())


def with_urllib(port, timeout):
    """Post."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    opener.open(f"http://127.0.0.1:{port}", b"", timeout)


def with_botocore(port, timeout):
    """Call DynamoDB."""
    config = Config(read_timeout=timeout, retries={"total_max_attempts": 1}, proxies={}, defaults_mode="legacy")
    login = {"aws_access_key_id": "id", "aws_secret_access_key": "key"}
    client = botocore.session.Session().create_client(
        "dynamodb", "eu-west-1", endpoint_url=f"http://127.0.0.1:{port}", config=config, **login
    )
    with closing(client):
        client.list_tables()


def with_redis(port, timeout):
    """Count."""
    redis.Redis("127.0.0.1", port, socket_timeout=timeout, retry=Retry(NoBackoff(), 0)).incr("mails")


def with_smtplib(port, timeout):
    """Send a mail."""
    with smtplib.SMTP("127.0.0.1", port, "shop", timeout) as server:
        server.sendmail("shop@shop.example", ["ada@shop.example"], "Hello")


def judge(client, talk):
    """Return the verdict on the client's error at such a server."""
    with serving(talk) as port, pytest.raises(Exception) as raised:
        client(port, SILENCE_S if talk is stay_silent else PATIENCE_S)
    if isinstance(raised.value, HTTPError):
        raised.value.close()
    return judge_outage(raised.value)


OVER_HTTP = [with_requests, with_httpx, with_aiohttp, with_urllib, with_botocore]


@pytest.mark.parametrize("client", [*OVER_HTTP, with_redis, with_smtplib])
@pytest.mark.parametrize(
    ("talk", "outage"), [(None, Outage.UNCONNECTED), (stay_silent, Outage.UNANSWERED)], ids=["refused", "silent"]
)
def test_only_a_refused_connection_proves_that_nothing_was_sent(client, talk, outage):
    """After a timeout, the request may have had its effect."""
    assert judge(client, talk) is outage


@pytest.mark.parametrize("client", [*OVER_HTTP, with_redis])
def test_a_dropped_connection_leaves_a_doubt(client):
    """Requests and redis raise the same class as for a refused one."""
    assert judge(client, hang_up) is Outage.UNANSWERED


@pytest.mark.parametrize("client", OVER_HTTP)
@pytest.mark.parametrize(
    ("status", "outage"), [(429, Outage.DECLINED), (503, Outage.DECLINED), (502, Outage.UNANSWERED), (402, None)]
)
def test_the_status_decides(client, status, outage):
    """A declined card is no outage."""
    assert judge(client, respond(status)) is outage


@pytest.mark.parametrize(
    ("code", "outage"), [(b"ProvisionedThroughputExceededException", Outage.DECLINED), (b"ValidationException", None)]
)
def test_aws_says_later_with_the_status_400(code, outage):
    """Only its code tells that from a wrong request."""
    assert judge(with_botocore, respond(400, b'{"__type": "%s"}' % code)) is outage


def converse(**replies):
    """Return a mail server that accepts everything, except for these commands."""

    def talk(connection):
        connection.sendall(b"%d hello\r\n" % replies.get("greeting", 220))
        lines = connection.makefile("rb")
        for line in lines:
            command = line[:4].decode().lower()
            if command == "data":
                connection.sendall(b"354 go on\r\n")
                next(each for each in lines if each == b".\r\n")
            connection.sendall(b"%d ok\r\n" % replies.get(command, 221 if command == "quit" else 250))

    return talk


@pytest.mark.parametrize(
    ("replies", "outage"),
    [
        ({"greeting": 421}, Outage.DECLINED),
        ({"rcpt": 450}, Outage.DECLINED),
        ({"data": 451}, Outage.DECLINED),
        ({"quit": 421}, Outage.UNANSWERED),
        ({"rcpt": 550}, None),
        ({"mail": 503}, None),
    ],
)
def test_a_mail_server_says_later_with_a_code_from_400_to_499(replies, outage):
    """At QUIT the mail has been sent. And in SMTP, 503 is final."""
    assert judge(with_smtplib, converse(**replies)) is outage


def with_asyncpg(url):
    """Connect."""
    asyncio.run(asyncpg.connect(url))


def with_sqlalchemy(url):
    """Connect."""
    sqlalchemy.create_engine(url.replace("postgresql:", "postgresql+psycopg:")).connect()


@pytest.mark.parametrize("connect", [psycopg.connect, psycopg2.connect, with_asyncpg, with_sqlalchemy])
def test_a_database_that_is_down_was_not_reached(connect):
    """Each driver says so in its own way."""
    assert judge(lambda port, _: connect(f"postgresql://app@127.0.0.1:{port}/shop"), None) is Outage.UNCONNECTED


@pytest.mark.parametrize("connect", [psycopg.connect, psycopg2.connect])
@pytest.mark.parametrize(
    ("statement", "outage"),
    [
        ("SELECT pg_terminate_backend(pg_backend_pid())", Outage.UNANSWERED),
        ("SET statement_timeout = 1; SELECT pg_sleep(60)", None),
        ("SELECT 1 / 0", None),
    ],
)
def test_a_database_that_has_got_the_statement_is_not_taken_for_unreached(postgres, connect, statement, outage):
    """Psycopg raises OperationalError for the first two, as it does for a refused connection."""
    connection = connect(postgres.database_url("postgres"))
    with pytest.raises((psycopg.Error, psycopg2.Error)) as raised:
        connection.cursor().execute(statement)
    connection.close()

    assert judge_outage(raised.value) is outage


@pytest.mark.parametrize("client", [with_requests, with_httpx, with_redis])
@pytest.mark.parametrize(("talk", "outage"), [(stay_silent, Outage.UNANSWERED), (hang_up, Outage.UNANSWERED)])
def test_a_fallback_is_judged_by_its_own_error(client, talk, outage):
    """The first provider is down, and the second may have charged."""

    def fall_back(port, timeout):
        try:
            with serving(None) as down:
                client(down, timeout)
        except Exception:
            client(port, timeout)

    assert judge(fall_back, talk) is outage
