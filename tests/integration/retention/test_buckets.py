"""The requests to a bucket, against an imitation on loopback of what S3 and Google's interface to it demand."""

import hashlib
import os
from base64 import b64encode
from contextlib import AsyncExitStack
from dataclasses import dataclass, field

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from loom.buckets import s3
from loom.buckets.opening import open_bucket
from loom.buckets.port import BucketUnavailable
from loom.buckets.settings import S3Settings

CHECKSUM = "x-amz-checksum-sha256"


@dataclass
class Server:
    """Has no bulk delete. `checksums`: whether writes must have one, as under Object Lock, or must not."""

    url: str = ""
    checksums: bool | None = None
    is_closed: bool = False
    objects: dict = field(default_factory=dict)
    headers: list = field(default_factory=list)

    async def respond(self, request):
        self.headers.append(request.headers)
        data = await request.read()
        if request.method == "DELETE":
            return web.Response(status=204) if self.objects.pop(request.path, None) else refuse(404, "NoSuchKey")
        if request.method != "PUT":
            return refuse(400, "NotImplemented")
        if self.checksums and request.headers.get(CHECKSUM) != b64encode(hashlib.sha256(data).digest()).decode():
            return refuse(400, "InvalidRequest")
        if self.checksums is False and CHECKSUM in request.headers:
            return refuse(400, "InvalidArgument")
        if self.is_closed:
            return refuse(403, "AccessDenied")
        self.objects[request.path] = data
        return web.Response(headers={"ETag": '"1"'})

    def open_bucket(self):
        settings = S3Settings(endpoint=self.url, region="auto", access_key_id="ours", secret_access_key="secret")
        return open_bucket("s3://archive/loom", settings)


def refuse(status, code):
    """Return an error document of S3."""
    return web.Response(status=status, text=f"<Error><Code>{code}</Code></Error>")


@pytest.fixture
async def start_server(monkeypatch):
    """Yield a function that starts a server. The developer's own endpoints, keys and proxies are removed."""
    for name in [name for name in os.environ if name.startswith("AWS_") or name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    async with AsyncExitStack() as stack:

        async def start(**traits):
            server, app = Server(**traits), web.Application()
            app.router.add_route("*", "/{path:.*}", server.respond)
            server.url = f"http://127.0.0.1:{(await stack.enter_async_context(TestServer(app))).port}"
            return server

        yield start


@pytest.mark.parametrize(("checksums", "sent"), [(True, [True, True]), (False, [True, False, False])])
async def test_writes_have_a_checksum_unless_the_server_refuses_it(start_server, checksums, sent):
    """Loom remembers the refusal, until the server changes its mind."""
    server = await start_server(checksums=checksums)
    bucket = server.open_bucket()

    await bucket.put("a", b"1")
    await bucket.put("b", b"2")

    assert [CHECKSUM in headers for headers in server.headers] == sent
    server.checksums = not checksums
    await bucket.put("c", b"3")
    assert server.objects == {"/archive/loom/a": b"1", "/archive/loom/b": b"2", "/archive/loom/c": b"3"}


@pytest.mark.parametrize("checksums", [True, False, None])
async def test_a_refusal_for_another_reason_names_that(start_server, checksums):
    """The refusal of a checksum, or of its absence, must not hide it."""
    server = await start_server(checksums=checksums, is_closed=True)

    with pytest.raises(BucketUnavailable, match=r"can't write s3://archive/loom/a: .* AccessDenied"):
        await server.open_bucket().put("a", b"1")


async def test_objects_are_deleted_without_the_bulk_api(start_server):
    """One that is gone is no error."""
    server = await start_server(objects={"/archive/loom/a": b"1"})

    await server.open_bucket().delete("a")
    await server.open_bucket().delete("a")

    assert server.objects == {}


@pytest.mark.parametrize("variable", ["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_ENDPOINT"])
async def test_the_settings_of_loom_win_against_those_of_aws(start_server, monkeypatch, variable):
    """The other server would get the archive, and a request that is signed with Loom's key."""
    ours, other = await start_server(), await start_server()
    for name, value in {variable: other.url, "AWS_REGION": "eu-west-1", "AWS_SKIP_SIGNATURE": "true"}.items():
        monkeypatch.setenv(name, value)

    await ours.open_bucket().put("a", b"1")

    assert (len(ours.objects), other.headers) == (1, [])
    assert "/auto/s3/" in ours.headers[0]["Authorization"]


@pytest.mark.parametrize("variable", ["AWS_SESSION_TOKEN", "AWS_TOKEN"])
@pytest.mark.parametrize(("key", "sent"), [("theirs", None), ("ours", "token"), (None, "token")])
async def test_the_session_token_of_another_key_is_not_sent(start_server, monkeypatch, variable, key, sent):
    """It is a secret, and the server would refuse it."""
    server = await start_server()
    monkeypatch.setenv(variable, "token")
    if key:
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", key)
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "another")

    await server.open_bucket().put("a", b"1")

    (headers,) = server.headers
    assert (headers.get("x-amz-security-token"), "Credential=ours/" in headers["Authorization"]) == (sent, True)


def without(option):
    """Return a change that opens clients without this option."""
    real = s3.S3Store
    return "S3Store", lambda name, config, **rest: real(
        name, config={k: config[k] for k in config.keys() - {option}}, **rest
    )


WRITES, WINS = (
    test_writes_have_a_checksum_unless_the_server_refuses_it,
    test_the_settings_of_loom_win_against_those_of_aws,
)
MUTANTS = {
    "no checksum": (without("checksum_algorithm"), lambda start, _: WRITES(start, True, [True, True])),
    "no second try": (("_find_code", lambda error: None), lambda start, _: WRITES(start, False, [True, False, False])),
    "bulk deletes": (
        without("disable_bulk_delete"),
        lambda start, _: test_objects_are_deleted_without_the_bulk_api(start),
    ),
    "the endpoint of AWS wins": (without("aws_endpoint_url_s3"), lambda *given: WINS(*given, "AWS_ENDPOINT_URL_S3")),
    "another key's token": (
        ("_provide_lone_key", lambda settings: None),
        lambda *given: test_the_session_token_of_another_key_is_not_sent(*given, "AWS_SESSION_TOKEN", "theirs", None),
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
async def test_a_mutant_is_noticed(start_server, monkeypatch, name):
    """Negative control for the tests above."""
    change, test = MUTANTS[name]
    monkeypatch.setattr(s3, *change)

    with pytest.raises((AssertionError, BucketUnavailable)):
        await test(start_server, monkeypatch)
