from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from loom.client.event_store import HttpEventStore
from loom.client.http.connection import HttpClient, error_of
from loom.client.http.transport import HungUp, NoResponse, Request, Response, Unreachable
from loom.errors import (
    ERRORS,
    Busy,
    Invalid,
    NotParked,
    ResumeContended,
    Stale,
    StoreUnavailable,
    TooLarge,
)
from loom.ids import Credential, ExecutionId, GrantSecret, Incarnation, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.store_limits import Limits
from loom.wire.codec import KEY_HEADER, body_of, decode_answer, headers_of, read_call, url_of
from loom.wire.paths import BY_CALL, PATHS

SHOP, ORDER = Namespace("shop"), ExecutionId("ord-17")
CREDENTIAL = Credential(
    namespace=SHOP, execution_id=ORDER, incarnation=Incarnation(5), token=Token(7), grant_secret=GrantSecret("n" * 22)
)
APPEND = c.Append(
    namespace=SHOP,
    execution_id=ORDER,
    credential=CREDENTIAL,
    batch_id="key-1",
    events=(NewEvent(kind="NOTED", payload=RawJson('{"a" : 1e400}')),),
)
APPENDED = c.Appended(first_seq=Sequence(2), last_seq=Sequence(2), pending=c.PendingWork())


def problem(code: str, **members: Any) -> Response:
    """Return a problem response like a service's."""
    cls = ERRORS[code]
    document = {"code": code, "retryable": cls.retryable, "detail": "so it is", **members}
    return Response(cls.status, json.dumps(document).encode())


class ScriptedTransport:
    """A transport that returns the given responses in turn and keeps the requests."""

    def __init__(self, *responses: Response | Exception) -> None:
        self.responses = list(responses)
        self.asked: list[Request] = []

    async def send(self, request: Request) -> Response:
        """Return the next response, or raise the next exception."""
        self.asked.append(request)
        response = self.responses.pop(0)
        if isinstance(response, Exception):
            raise response
        return response

    async def close(self) -> None:
        """Do nothing: there is nothing to close."""


def append_response() -> Response:
    """Return the response to APPEND."""
    return Response(201, encode(APPENDED).encode())


# --- the port ---------------------------------------------------------------------------------------------------------


def test_every_method_and_path_belongs_to_one_call() -> None:
    """No call is listed twice."""
    assert len(BY_CALL) == len(PATHS) == len({(path.method, path.template) for path in PATHS})


async def test_http_client_sends_calls_as_listed_in_the_path_table() -> None:
    """The server mounts the same table. Payloads are inserted as text, and the idempotency key is a header."""
    transport = ScriptedTransport(append_response())

    assert await HttpEventStore("http://loom", transport=transport).ask(APPEND) == APPENDED

    (request,) = transport.asked
    assert (request.method, request.url) == ("POST", "http://loom/v1/namespaces/shop/executions/ord-17/events")
    assert request.headers["Idempotency-Key"] == "key-1"
    assert request.body is not None
    assert b'"payload":{"a" : 1e400}' in request.body
    assert b"batch_id" not in request.body


@pytest.mark.parametrize(
    ("call", "may_share"),
    [
        (APPEND, True),
        (c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=c.END, wait_ms=9), True),
        (c.ReadEvents(namespace=SHOP, execution_id=ORDER, wait_ms=9), False),
        (c.Renew(namespace=SHOP, execution_id=ORDER, credential=CREDENTIAL, ttl_ms=9_000), False),
        (c.RenewBatch(namespace=SHOP, credentials=(CREDENTIAL,), ttl_ms=9_000), False),
        (c.AcquireLeadership(name="relay", owner="w", term=0, ttl_ms=9_000, ran=True), False),
    ],
    ids=lambda value: type(value).__name__,
)
async def test_leases_are_renewed_in_requests_of_their_own(call: Any, may_share: bool) -> None:
    """No other call must delay the response, or a healthy worker loses its executions."""
    transport = ScriptedTransport(Response(404, b""))

    with pytest.raises(StoreUnavailable):
        await HttpEventStore("http://loom", transport=transport).ask(call)

    assert transport.asked[0].may_share is may_share


@pytest.mark.parametrize(
    "call",
    [
        APPEND,
        c.Delete(namespace=SHOP, execution_id=ORDER, incarnation=Incarnation(5), credential=CREDENTIAL, archived=True),
        c.ListExecutions(namespace=SHOP, statuses=(Status.PENDING, Status.PARKED), id_prefix="a b&c=d", limit=5),
        c.ListExecutions(namespace=SHOP, statuses=()),
        c.SetPin(namespace=SHOP, execution_id=ORDER, incarnation="*", owner="ü/b c%2F?#", reason="kept"),
        c.RemovePin(namespace=SHOP, execution_id=ORDER, incarnation=Incarnation(2**63 - 1), owner="a/b"),
        c.ReadEvents(namespace=SHOP, execution_id=ORDER, incarnation=Incarnation(0)),
        c.AcquireLeadership(name="relay/1", owner="w", term=0, ttl_ms=10_000, ran=True),
        c.Release(namespace=SHOP, execution_id=ExecutionId("a~c1"), credential=CREDENTIAL, delay_ms=0),
        c.ReadInbox(namespace=SHOP, execution_id=ORDER, name="true", key="17"),
        c.ListDue(kind="overdue", grace_ms=5000),
        c.ListNamespaces(),
    ],
    ids=lambda call: type(call).__name__,
)
def test_server_decodes_every_call_as_the_client_sent_it(call: Any) -> None:
    """Both use one codec and one table."""
    path = BY_CALL[type(call)]
    address, _, query = url_of(path, call).partition("?")

    read = read_call(
        path,
        raw_path=address.encode(),
        query=query.encode(),
        key=headers_of(path, call).get(KEY_HEADER),
        body=body_of(path, call) or b"",
        limits=Limits(),
    )

    assert read == call


def test_client_sends_no_empty_fields() -> None:
    """An older event store rejects fields that it doesn't know, so an upgraded worker only sends those that it uses."""
    assert json.loads(body_of(BY_CALL[c.Append], APPEND) or "{}").keys() == {
        "credential",
        "events",
    }


def test_client_ignores_unknown_fields_in_responses() -> None:
    """A newer store may add fields, also inside types that calls use."""
    newer = b'{"execution":{"namespace":"a","execution_id":"b","incarnation":"1","new":1},"status":"running","x":[{}]}'

    assert decode_answer(c.CancelRequested, newer).execution.incarnation == 1


async def test_client_reports_a_foreign_service_as_unavailable() -> None:
    """Another program listens at that address. That says nothing about the execution, so it is not a refusal."""
    store = HttpEventStore("http://loom", transport=ScriptedTransport(Response(200, b"<html>")))

    with pytest.raises(StoreUnavailable, match="not one of a Loom service of this version"):
        await store.ask(APPEND)


@pytest.mark.parametrize(
    "members",
    [
        {"batch_id": "schlüssel"},
        {"execution_id": "a\ud800"},
        {"events": (NewEvent(kind="A\ud800"),)},
        {"events": (NewEvent(kind="A", payload=RawJson('"\ud800"')),)},
    ],
    ids=["key", "id", "kind", "payload"],
)
async def test_client_refuses_text_that_has_no_utf8_form(members: dict[str, Any]) -> None:
    """A lone surrogate is Invalid, as in every store, instead of an encoding error."""
    transport = ScriptedTransport()

    with pytest.raises(Invalid):
        await HttpEventStore("http://loom", transport=transport).ask(replace(APPEND, **members))

    assert transport.asked == []


# --- problems ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("code", ERRORS)
def test_each_problem_code_becomes_its_error_class(code: str) -> None:
    """Services and clients read the same table of codes."""
    answer = problem(code, execution="ord-17", attempts=3)

    error = error_of(answer.status, answer.body)

    assert type(error) is ERRORS[code]
    assert (error.detail, error.extensions) == ("so it is", {"execution": "ord-17", "attempts": 3})


def test_tokens_in_problems_are_decoded_as_numbers() -> None:
    """H40: 63-bit numbers travel as strings."""
    error = error_of(409, problem("stale", current_token="4294967303").body)

    assert isinstance(error, Stale)
    assert error.current_token == 4294967303


@pytest.mark.parametrize(
    ("status", "body", "cls"),
    [
        (500, b"", StoreUnavailable),
        (502, b"<html>", StoreUnavailable),
        (404, b"<html>", StoreUnavailable),
        (403, b"{}", StoreUnavailable),
        (429, b"[]", StoreUnavailable),
        (413, b"<html>", TooLarge),
        (500, b'{"code":"new"}', StoreUnavailable),
        (409, b'{"code":"new"}', Invalid),
        (409, b'{"code":"new","retryable":true}', StoreUnavailable),
    ],
)
def test_error_pages_of_a_proxy_are_not_taken_for_refusals(status: int, body: bytes, cls: type) -> None:
    """They say nothing about the execution. A worker that read one as `invalid` would fail its execution."""
    assert type(error_of(status, body)) is cls


# --- retries ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "failure",
    [
        lambda: Unreachable("refused"),
        lambda: HungUp("gone"),
        lambda: Response(502, b""),
        lambda: Response(504, b""),
        lambda: problem("busy"),
        lambda: problem("unavailable"),
    ],
    ids=["refused", "hung up", "502", "504", "busy", "unavailable"],
)
async def test_client_retries_safe_failures_with_the_same_key(failure: Callable[[], Any]) -> None:
    """A retry sends the same Idempotency-Key and the same bytes."""
    transport = ScriptedTransport(failure(), failure(), append_response())

    assert await HttpEventStore("http://loom", transport=transport).ask(APPEND) == APPENDED

    sent = {(request.headers["Idempotency-Key"], request.body) for request in transport.asked}
    assert (len(transport.asked), len(sent)) == (3, 1)


async def test_client_gives_up_after_a_limited_number_of_retries() -> None:
    """A store that stays busy must not block the caller forever."""
    transport = ScriptedTransport(*(problem("busy") for _ in range(9)))

    with pytest.raises(Busy):
        await HttpEventStore("http://loom", transport=transport).ask(APPEND)

    assert len(transport.asked) == 4


@pytest.mark.parametrize(
    ("failure", "cls"),
    [
        (lambda: problem("not-parked"), NotParked),
        (lambda: problem("stale"), Stale),
        (lambda: problem("resume-contended"), ResumeContended),
        (lambda: NoResponse("slow"), StoreUnavailable),
    ],
    ids=["refused", "superseded", "contended", "lost"],
)
async def test_client_does_not_retry_refusals_and_unknown_outcomes(
    failure: Callable[[], Any], cls: type[Exception]
) -> None:
    """The caller settles an unknown outcome by reading again, and a contended resume by a re-drive."""
    transport = ScriptedTransport(failure(), append_response())

    with pytest.raises(cls):
        await HttpEventStore("http://loom", transport=transport).ask(APPEND)

    assert len(transport.asked) == 1


async def test_client_retries_after_a_hang_up_only_with_an_idempotency_key() -> None:
    """The server may have read the request. Without a key it would not recognise the second one."""
    transport = ScriptedTransport(HungUp("gone"), Response(200, b"{}"))

    with pytest.raises(StoreUnavailable, match="may or may not have taken effect"):
        await HttpClient("http://loom", transport=transport).call("POST", "/v1/x", body=b"{}")

    assert len(transport.asked) == 1


async def test_client_timeout_includes_the_wait_time_of_a_poll() -> None:
    """A poll that waits for 30 s must not time out after 10."""
    transport = ScriptedTransport(Response(200, b"{}"), Response(200, b"{}"))
    client = HttpClient("http://loom", transport=transport)

    await client.call("GET", "/", wait_ms=30_000)
    await client.call("GET", "/")

    assert [request.timeout_s for request in transport.asked] == [40.0, 10.0]
