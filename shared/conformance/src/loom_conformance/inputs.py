"""Inputs of the `door` suite: requests with bad input, written by hand because Loom's client can't send them."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field, replace

from loom.ids import Credential, GrantSecret, Token
from loom.kernel.model.raw_json import encode
from loom.kernel.model.store_limits import Limits
from loom_conformance.harness import Execution, Harness, mint, mint_grant_secret
from loom_conformance.waits import child

JSON = {"Content-Type": "application/json"}
FILLERS = 16  # how many senders fill an inbox concurrently
DEEP = 10_000


@dataclass(frozen=True, slots=True, kw_only=True)
class BadRequest:
    """A request, the execution to whose log it would write, and the payload that must come back, if any."""

    log: Execution
    method: str = "POST"
    url: str
    body: bytes = b""
    headers: Mapping[str, str] = field(default_factory=lambda: JSON)
    carried: str | None = None


@dataclass(frozen=True, slots=True)
class Input:
    """`refused`: status and code. `taken`: those of a store whose limit lies higher, if it is a limit that refuses.

    `stores`: how many events are in the log once it is taken.
    """

    title: str
    refused: tuple[int, str]
    knock: Callable[[RequestBuilder], Awaitable[BadRequest]]
    taken: tuple[int, str] | None = None
    stores: int = 1


INPUTS: list[Input] = []

BuildRequest = Callable[["RequestBuilder"], Awaitable[BadRequest]]


def expect(
    title: str, status: int, code: str, *, taken: tuple[int, str] | None = None, stores: int = 1
) -> Callable[[BuildRequest], BuildRequest]:
    """Register a request with the status and code that it must get."""

    def register(knock: BuildRequest) -> BuildRequest:
        INPUTS.append(Input(title, (status, code), knock, taken, stores))
        return knock

    return register


def expect_same_bytes(title: str, payload: str) -> None:
    """Register a payload that must be stored and come back byte for byte."""

    async def knock(build: RequestBuilder) -> BadRequest:
        execution = await build.harness.start_owned()
        return replace(build.append(execution, f'[{{"kind":"CARRIED","payload":{payload}}}]'), carried=payload)

    INPUTS.append(Input(title, (201, "same bytes"), knock))


class RequestBuilder:
    """Builds requests on new executions from raw JSON text."""

    def __init__(self, harness: Harness, limits: Limits) -> None:
        self.harness = harness
        self.limits = limits

    def url(self, execution: Execution, call: str = "") -> str:
        return f"/v1/namespaces/{execution.ref.namespace}/executions/{execution.ref.execution_id}{call}"

    def post(self, execution: Execution, call: str, body: str | bytes) -> BadRequest:
        """Build any call on an execution. `body` is sent as it is."""
        headers = JSON | {"Idempotency-Key": mint()}
        raw = body if isinstance(body, bytes) else body.encode("utf-8", "surrogatepass")
        return BadRequest(log=execution, url=self.url(execution, call), body=raw, headers=headers)

    def append(
        self, execution: Execution, events: str, *, credential: Credential | None = None, more: str = ""
    ) -> BadRequest:
        """Build an append by the owner. `events` is sent as it is."""
        shown = encode(credential or execution.held_credential)
        return self.post(execution, "/events", f'{{"credential":{shown},"events":{events}{more}}}')

    def start(self, execution: Execution, more: str = "", *, execution_id: str | None = None) -> BadRequest:
        """Build a start. `execution_id` is sent as it is."""
        raw = execution_id if execution_id is not None else f'"{execution.ref.execution_id}"'
        body = f'{{"execution_id":{raw},"workflow":"conformance","queue":"{self.harness.queue}"{more}}}'
        return replace(self.post(execution, "", body), url=f"/v1/namespaces/{execution.ref.namespace}/executions")

    def send(self, execution: Execution, name: str = '"mail"', more: str = "") -> BadRequest:
        """Build a message. `name` is sent as it is."""
        body = f'{{"chain":"{execution.chain.chain}","message_id":"{mint()}","name":{name}{more}}}'
        return self.post(execution, "/messages", body)

    def park(self, execution: Execution, waits: str) -> BadRequest:
        """Build a park by the owner. `waits` is sent as it is."""
        return self.post(execution, "/park", f'{{"credential":{encode(execution.held_credential)},"waits":{waits}}}')

    async def claim(self, ttl_ms: int, grant_secret: str | None = None) -> BadRequest:
        """Start an execution and build a claim of it."""
        execution = await self.harness.start()
        seen = f'"incarnation":"{execution.ref.incarnation}","token":"0","owner":"door","ttl_ms":{ttl_ms}'
        return self.post(execution, "/claim", f'{{{seen},"grant_secret":"{grant_secret or mint_grant_secret()}"}}')


# --- the envelope -----------------------------------------------------------------------------------------------------


def reject_fields(title: str, events: str, *, more: str = "") -> None:
    """Register an append with invalid JSON fields."""

    @expect(title, 400, "invalid")
    async def _(build: RequestBuilder) -> BadRequest:
        return build.append(await build.harness.start_owned(), events, more=more)


reject_fields("an unknown field of the call", '[{"kind":"A"}]', more=',"colour":"red"')
reject_fields("an unknown field of an event", '[{"kind":"A","colour":"red"}]')
reject_fields("a kind that is a number", '[{"kind":1}]')
reject_fields("a kind that is null", '[{"kind":null}]')
reject_fields("events that are an object", '{"kind":"A"}')
reject_fields("an event that is a string", '["A"]')
reject_fields("no events", "[]")
reject_fields("a position that is a fraction", '[{"kind":"A","position":1.5}]')
reject_fields("a position that is a string", '[{"kind":"A","position":"1"}]')
reject_fields("a position of 400 digits", '[{"kind":"A","position":' + "9" * 400 + "}]")
reject_fields("an expected sequence that is true", '[{"kind":"A"}]', more=',"expected_seq":true')
reject_fields("a duplicate field of the call", '[{"kind":"A"}]', more=',"ignore_outcomes":[],"ignore_outcomes":[]')
reject_fields("a duplicate field of an event", '[{"kind":"A","kind":"B"}]')
reject_fields("a duplicate field, once escaped", '[{"kind":"A","\\u006bind":"B"}]')
reject_fields("a duplicate payload", '[{"kind":"A","payload":1,"payload":2}]')
reject_fields("a NUL in a kind", '[{"kind":"A\\u0000"}]')
reject_fields("a lone surrogate in a kind", '[{"kind":"A\\ud800"}]')
reject_fields("a kind of 256 characters", '[{"kind":"' + "A" * 256 + '"}]')
reject_fields("an empty kind", '[{"kind":""}]')
reject_fields("NaN in a payload", '[{"kind":"A","payload":NaN}]')
reject_fields("a control character in a payload", '[{"kind":"A","payload":"\x01"}]')
reject_fields("a payload that ends early", '[{"kind":"A","payload":[1,}]')
reject_fields("reserved metadata: kernel", '[{"kind":"A","kernel":true}]')
reject_fields("reserved metadata: fence", '[{"kind":"A","fence":"4294967297"}]')
reject_fields("reserved metadata: actor", '[{"kind":"A","actor":"root"}]')
reject_fields("a field that belongs in the path", '[{"kind":"A"}]', more=',"execution_id":"another"')


@expect("a body that is not an object", 400, "invalid")
async def _array(build: RequestBuilder) -> BadRequest:
    return build.post(await build.harness.start_owned(), "/events", "[]")


@expect("an empty body", 400, "invalid")
async def _empty(build: RequestBuilder) -> BadRequest:
    return build.post(await build.harness.start_owned(), "/events", "")


@expect("a body that is not UTF-8", 400, "invalid")
async def _not_utf8(build: RequestBuilder) -> BadRequest:
    return build.post(await build.harness.start_owned(), "/events", b'{"events":[{"kind":"\xff"}]}')


@expect("a truncated body", 400, "invalid")
async def _early(build: RequestBuilder) -> BadRequest:
    return build.post(await build.harness.start_owned(), "/events", '{"events":[')


@expect("a body without the JSON content type", 400, "invalid")
async def _without_content_type(build: RequestBuilder) -> BadRequest:
    knock = build.append(await build.harness.start_owned(), '[{"kind":"A"}]')
    return replace(knock, headers={**knock.headers, "Content-Type": "text/plain"})


@expect("an append without an idempotency key", 400, "invalid")
async def _without_key(build: RequestBuilder) -> BadRequest:
    return replace(build.append(await build.harness.start_owned(), '[{"kind":"A"}]'), headers=JSON)


@expect("an idempotency key used for another append", 422, "key-reused")
async def _reuse_key(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    await execution.append("A", batch_id="used")
    knock = build.append(execution, '[{"kind":"B"}]')
    return replace(knock, headers={**knock.headers, "Idempotency-Key": "used"})


@expect("an unknown query parameter", 400, "invalid")
async def _query(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return BadRequest(log=execution, method="GET", url=build.url(execution, "/events?from=1"))


@expect("a query parameter that is not a number", 400, "invalid")
async def _query_number(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return BadRequest(log=execution, method="GET", url=build.url(execution, "/events?from_seq=one"))


@expect("an unknown resource", 404, "not-found")
async def _nowhere(build: RequestBuilder) -> BadRequest:
    return build.post(await build.harness.start_owned(), "/evnets", "{}")


@expect("a method that is not supported", 405, "invalid")
async def _method(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return BadRequest(log=execution, method="PATCH", url=build.url(execution))


# --- limits -----------------------------------------------------------------------------------------------------------

TAKEN = (201, "-")


@expect("a body larger than the limit", 413, "too-large", taken=TAKEN)
async def _long(build: RequestBuilder) -> BadRequest:
    padding = " " * (build.limits.append_bytes + (4 << 20))
    return build.append(await build.harness.start_owned(), '[{"kind":"A"}]' + padding)


@expect("an event larger than the limit", 413, "too-large", taken=TAKEN)
async def _long_event(build: RequestBuilder) -> BadRequest:
    return build.append(
        await build.harness.start_owned(), f'[{{"kind":"A","payload":"{"x" * build.limits.event_bytes}"}}]'
    )


@expect("more events than the limit", 413, "too-large", taken=TAKEN, stores=101)
async def _many(build: RequestBuilder) -> BadRequest:
    return build.append(
        await build.harness.start_owned(), "[" + ",".join(['{"kind":"A"}'] * (build.limits.append_events + 1)) + "]"
    )


@expect("events that are too large together", 413, "too-large", taken=TAKEN, stores=3)
async def _long_together(build: RequestBuilder) -> BadRequest:
    each = f'{{"kind":"A","payload":"{"x" * (build.limits.append_bytes // 3 + 1)}"}}'
    return build.append(await build.harness.start_owned(), f"[{each},{each},{each}]")


@expect("a result larger than the limit", 413, "too-large", taken=TAKEN)
async def _long_result(build: RequestBuilder) -> BadRequest:
    result = "x" * build.limits.result_bytes
    return build.append(await build.harness.start_owned(), f'[{{"kind":"EXECUTION_COMPLETED","payload":"{result}"}}]')


@expect("a payload nested 10,000 deep", 413, "too-large", taken=TAKEN)
async def _deep(build: RequestBuilder) -> BadRequest:
    return build.append(await build.harness.start_owned(), f'[{{"kind":"A","payload":{"[" * DEEP}{"]" * DEEP}}}]')


@expect("an envelope nested 10,000 deep", 413, "too-large")
async def _deep_envelope(build: RequestBuilder) -> BadRequest:
    return build.append(await build.harness.start_owned(), f'[{{"kind":"A"}},{"[" * DEEP}')


@expect("a lease shorter than the minimum", 400, "invalid", taken=(200, "-"), stores=0)
async def _short_lease(build: RequestBuilder) -> BadRequest:
    return await build.claim(build.limits.lease_min_ms - 1)


@expect("a lease longer than the maximum", 400, "invalid", taken=(200, "-"), stores=0)
async def _long_lease(build: RequestBuilder) -> BadRequest:
    return await build.claim(build.limits.lease_max_ms + 1)


@expect("a delay over 100 years", 400, "invalid", taken=TAKEN)
async def _long_delay(build: RequestBuilder) -> BadRequest:
    return build.start(build.harness.unknown_execution(), f',"delay_ms":{build.limits.duration_max_ms + 1}')


@expect("a negative delay", 400, "invalid")
async def _negative_delay(build: RequestBuilder) -> BadRequest:
    return build.start(build.harness.unknown_execution(), ',"delay_ms":-1')


# --- ids and names ----------------------------------------------------------------------------------------------------


def reject_id(title: str, raw: str) -> None:
    """Register a start with an invalid id."""

    @expect(title, 400, "invalid")
    async def _(build: RequestBuilder) -> BadRequest:
        return build.start(build.harness.unknown_execution(), execution_id=raw)


reject_id("a NUL in an id", '"a\\u0000b"')
reject_id("a lone surrogate in an id", '"a\\udfffb"')
reject_id("a slash in an id", '"a/b"')
reject_id("a tilde in an id, reserved for derived ids", '"a~b"')
reject_id("an id of 201 characters", '"' + "a" * 201 + '"')
reject_id("an id of two dots", '".."')
reject_id("an empty id", '""')
reject_id("an id that is a number", "17")


@expect("a NUL in an id in the path", 400, "invalid")
async def _nul_in_path(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return BadRequest(log=execution, method="GET", url=f"/v1/namespaces/{execution.ref.namespace}/executions/a%00b")


@expect("bytes in the path that are not UTF-8", 400, "invalid")
async def _bytes_in_path(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return BadRequest(log=execution, method="GET", url=f"/v1/namespaces/{execution.ref.namespace}/executions/a%FFb")


@expect("a NUL in a message's name", 400, "invalid")
async def _nul_in_name(build: RequestBuilder) -> BadRequest:
    return build.send(await build.harness.start_owned(), '"a\\u0000"')


@expect("a lone surrogate in a message's name", 400, "invalid")
async def _surrogate_in_name(build: RequestBuilder) -> BadRequest:
    return build.send(await build.harness.start_owned(), '"\\ud800"')


@expect("a lone surrogate in a message's key", 400, "invalid")
async def _surrogate_in_key(build: RequestBuilder) -> BadRequest:
    return build.send(await build.harness.start_owned(), more=',"key":"\\ud800"')


@expect("a grant secret that is too short", 400, "invalid")
async def _short_grant_secret(build: RequestBuilder) -> BadRequest:
    return await build.claim(60_000, grant_secret="n" * 21)


# --- credentials ------------------------------------------------------------------------------------------------------


@expect("no credential where one is required", 409, "credential-required")
async def _no_credential(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    seen = f'"incarnation":"{execution.ref.incarnation}"'
    return build.post(execution, "/events", f'{{{seen},"events":[{{"kind":"A"}}]}}')


@expect("the credential of another execution", 409, "foreign-credential")
async def _foreign(build: RequestBuilder) -> BadRequest:
    other = await build.harness.start_owned()
    return build.append(await build.harness.start_owned(), '[{"kind":"A"}]', credential=other.held_credential)


@expect("a credential of another incarnation", 409, "stale")
async def _other_incarnation(build: RequestBuilder) -> BadRequest:
    other, execution = await build.harness.start_owned(), await build.harness.start_owned()
    credential = replace(execution.held_credential, incarnation=other.ref.incarnation)
    return build.append(execution, '[{"kind":"A"}]', credential=credential)


@expect("a credential that was taken over", 409, "stale")
async def _after_takeover(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    old = execution.held_credential
    await execution.release()
    await execution.claim()
    return build.append(execution, '[{"kind":"A"}]', credential=old)


@expect("a credential that was released", 409, "stale")
async def _after_release(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    await execution.release()
    return build.append(execution, '[{"kind":"A"}]')


@expect("a credential whose lease has expired", 409, "stale")
async def _after_expiry(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned(build.limits.lease_min_ms)
    await build.harness.pass_time(build.limits.lease_min_ms + 1)
    return build.append(execution, '[{"kind":"A"}]')


@expect("a credential with a wrong grant secret", 409, "stale")
async def _with_wrong_secret(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return build.append(
        execution,
        '[{"kind":"A"}]',
        credential=replace(execution.held_credential, grant_secret=GrantSecret(mint_grant_secret())),
    )


@expect("a credential with a token that was never issued", 409, "lost-history")
async def _future(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    return build.append(
        execution, '[{"kind":"A"}]', credential=replace(execution.held_credential, token=Token(2**63 - 1))
    )


@expect("a token that is a number", 400, "invalid")
async def _numeric_token(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    credential = encode(execution.held_credential).replace(
        f'"{int(execution.held_credential.token)}"', str(int(execution.held_credential.token))
    )
    return build.post(execution, "/events", f'{{"credential":{credential},"events":[{{"kind":"A"}}]}}')


@expect("a stale credential with a wrong sequence and position", 409, "stale")
async def _stale_twice(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    await execution.release()
    return build.append(execution, '[{"kind":"A","position":0}]', more=',"expected_seq":0')


# --- illegal events ---------------------------------------------------------------------------------------------------


def reject_append(title: str, events: str, code: str = "illegal-transition", status: int = 409) -> None:
    """Register an append that must be refused."""

    @expect(title, status, code)
    async def _(build: RequestBuilder) -> BadRequest:
        return build.append(await build.harness.start_owned(), events)


reject_append("an append of EXECUTION_SUSPENDED", '[{"kind":"EXECUTION_SUSPENDED"}]')
reject_append("an append of EXECUTION_RESUMED", '[{"kind":"EXECUTION_RESUMED"}]')
reject_append("a second EXECUTION_STARTED", '[{"kind":"EXECUTION_STARTED"}]')
reject_append("an append of an audit event", '[{"kind":"ANNOTATED"}]')
reject_append("an append of EXECUTION_CANCELLED without a request", '[{"kind":"EXECUTION_CANCELLED"}]')
reject_append("an event after the terminal one", '[{"kind":"EXECUTION_COMPLETED"},{"kind":"A"}]')
reject_append(
    "a child outcome with a payload",
    '[{"kind":"CHILD_OUTCOME","child_key":"k","payload":{"status":"completed"}}]',
    "invalid",
    400,
)
reject_append("an outcome of an unknown child", '[{"kind":"CHILD_OUTCOME","child_key":"k"}]')
reject_append("the consumption of an unknown message", '[{"kind":"MESSAGE_CONSUMED","message_id":"m"}]')
reject_append("positions out of order", '[{"kind":"A","position":2},{"kind":"A","position":2}]', "order-violation")


@expect("an expected sequence that is not the last", 409, "sequence-conflict")
async def _conflict(build: RequestBuilder) -> BadRequest:
    return build.append(await build.harness.start_owned(), '[{"kind":"A"}]', more=',"expected_seq":7')


@expect("an outcome of a child that has not ended", 409, "illegal-transition")
async def _early_outcome(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    await execution.start_child("k")
    return build.append(execution, '[{"kind":"CHILD_OUTCOME","child_key":"k"}]')


@expect("a resume that names a child that has not ended", 409, "illegal-transition")
async def _early_resume(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    await execution.start_child("k")
    await execution.park(child("k"))
    seen = f'"incarnation":"{execution.ref.incarnation}","park_seq":{execution.park_seq}'
    return build.post(execution, "/resume", f'{{{seen},"wait":"k","keys":["k"]}}')


@expect("a resume with an outcome", 400, "invalid")
async def _forged_resume(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_parked()
    seen = f'"incarnation":"{execution.ref.incarnation}","park_seq":{execution.park_seq}'
    return build.post(execution, "/resume", f'{{{seen},"wait":"timer","outcome":"mine"}}')


@expect("an audit call with a kind that is not an audit kind", 409, "illegal-transition")
async def _audit(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    seen = f'"incarnation":"{execution.ref.incarnation}"'
    return build.post(execution, "/append-if-unchanged", f'{{{seen},"kind":"STEP_COMPLETED"}}')


@expect("a message to an execution that has ended", 409, "illegal-transition")
async def _to_ended(build: RequestBuilder) -> BadRequest:
    return build.send(await build.harness.start_ended())


@expect("a message to an unknown execution", 404, "not-found")
async def _to_nobody(build: RequestBuilder) -> BadRequest:
    return build.send(build.harness.unknown_execution())


@expect("a message to another chain of this id", 410, "gone")
async def _to_another_chain(build: RequestBuilder) -> BadRequest:
    execution, other = await build.harness.start_owned(), await build.harness.start_owned()
    execution.chain = other.chain
    return build.send(execution)


# --- parks ------------------------------------------------------------------------------------------------------------


def reject_park(title: str, waits: str, code: str = "invalid", status: int = 400) -> None:
    """Register a park that could never be resumed."""

    @expect(title, status, code)
    async def _(build: RequestBuilder) -> BadRequest:
        execution = await build.harness.start_owned()
        return build.park(execution, waits.replace("OWN-ID", execution.ref.execution_id))


reject_park("a park on itself", '[{"id":"w","child":{"key":"OWN-ID"}}]', "illegal-transition", 409)
reject_park("a park on an unknown child", '[{"id":"w","child":{"key":"k"}}]', "illegal-transition", 409)
reject_park("a park without waits", "[]")
reject_park("a park on a group without members", '[{"id":"w","group":{"members":[]}}]')
reject_park(
    "a park on a group that needs three of two members", '[{"id":"w","group":{"members":["a","b"],"policy":3}}]'
)
reject_park("a park on a group with a duplicate member", '[{"id":"w","group":{"members":["a","a"]}}]')
reject_park("a park on a timer without a time", '[{"id":"w","timer":{}}]')
reject_park("a park on two waits with one id", '[{"id":"w","timer":{"delay_ms":1}},{"id":"w","timer":{"delay_ms":2}}]')
reject_park("a park on a wait without a kind", '[{"id":"w"}]')
reject_park("a park on a wait with two kinds", '[{"id":"w","timer":{"delay_ms":1},"message":{"name":"m"}}]')
reject_park(
    "a park on an operator and a timer", '[{"id":"a","operator":{"reason":"r"}},{"id":"b","timer":{"delay_ms":1}}]'
)


# --- starts -----------------------------------------------------------------------------------------------------------


@expect("a second start", 409, "already-exists")
async def _second(build: RequestBuilder) -> BadRequest:
    return build.start(await build.harness.start_owned())


@expect("a second start with if_exists raise", 409, "already-exists")
async def _second_raise(build: RequestBuilder) -> BadRequest:
    return build.start(await build.harness.start_owned(), ',"if_exists":"raise"')


@expect("a second start with if_exists return", 201, "-", stores=0)
async def _second_return(build: RequestBuilder) -> BadRequest:
    return build.start(await build.harness.start_owned(), ',"if_exists":"return"')


@expect("a second start with an invalid if_exists", 400, "invalid")
async def _second_other(build: RequestBuilder) -> BadRequest:
    return build.start(await build.harness.start_owned(), ',"if_exists":"overwrite"')


@expect("a start of a deleted execution", 410, "deleted")
async def _tombstone(build: RequestBuilder) -> BadRequest:
    return build.start(await build.harness.start_deleted())


@expect("a start whose input is called payload", 400, "invalid")
async def _named_input(build: RequestBuilder) -> BadRequest:
    return build.start(build.harness.unknown_execution(), ',"payload":1')


# --- payloads that come back unchanged --------------------------------------------------------------------------------

expect_same_bytes("a payload with an escaped NUL", '"a\\u0000b"')
expect_same_bytes("a payload with a lone surrogate", '["\\ud800","\\udfff"]')
expect_same_bytes("a payload with a number of 400 digits", "9" * 400)
expect_same_bytes("a payload with a number too large for a float", "[1e400,-0.0,1E+2]")
expect_same_bytes("a payload with unsorted keys and spaces", '{"b" : 1,"a":2 , "B":\t3}')
expect_same_bytes("a payload with a duplicate key", '{"a":1,"a":2}')
expect_same_bytes("a payload with field names of Loom", '{"kernel":true,"payload":{"payload":[]},"fence":"1"}')
expect_same_bytes("a payload with letters beyond ASCII", '"\u00fc\U0001f9f5\u2028"')
expect_same_bytes("a payload nested 256 deep", "[" * 256 + "]" * 256)


@expect("an unknown kind, which is an application's", 201, "-")
async def _unknown_kind(build: RequestBuilder) -> BadRequest:
    return build.append(await build.harness.start_owned(), '[{"kind":"EXECUTION_TELEPORTED"}]')


# --- last, because it fills an inbox ----------------------------------------------------------------------------------


@expect("a message to a full inbox", 409, "inbox-full", taken=TAKEN, stores=0)
async def _full_inbox(build: RequestBuilder) -> BadRequest:
    execution = await build.harness.start_owned()
    waiting = iter(range(build.limits.inbox_waiting))

    async def fill() -> None:
        for _ in waiting:
            await execution.send()

    await asyncio.gather(*(fill() for _ in range(FILLERS)))
    return build.send(execution)
