"""The HTTP client behind the stores, with timeouts, retries and problem documents turned into errors."""

from __future__ import annotations

import asyncio
import json
import random
from collections.abc import Callable, Mapping
from typing import Any, Self, TypeVar

from loom import tracing
from loom.client.http.keys import ApiKey
from loom.client.http.proxies import explain_status
from loom.client.http.transport import HungUp, NoResponse, Request, Transport, Unreachable
from loom.errors import ERRORS, Busy, Contended, Invalid, LoomError, RateLimited, StoreUnavailable, TooLarge
from loom.kernel.calls import (
    END,
    AcquireLeadership,
    Call,
    Heartbeat,
    ReadEvents,
    ReadInbox,
    ReadPark,
    Renew,
    RenewBatch,
)
from loom.kernel.calls.reruns import RERUN_MS, may_rerun
from loom.kernel.model.releases import RELEASE
from loom.retention.erasures import Erase
from loom.retention.sweeps import SweepNow
from loom.stores.event_store import IN_DOUBT, add_doubt, is_in_doubt
from loom.variables import name_server
from loom.wire.batches import BatchedResponse
from loom.wire.codec import (
    FAIL_FAST_HEADER,
    KEY_HEADER,
    NOWHERE,
    SHARD_HEADER,
    VERSION_HEADER,
    VIA_HEADER,
    body_of,
    decode_answer,
    headers_of,
    url_of,
)
from loom.wire.paths import Path

RESPONSE_S = 10.0
SWEEP_MS = 600_000  # the response to a sweep or to an erasure's preview comes at its end
ATTEMPTS = 4
BACKOFF_S, BACKOFF_CAP_S = 0.05, 1.0
CUT_OFF_CAP_S = 5.0  # the longest backoff after the refusal of a store without its database

A = TypeVar("A")

_URGENT = (AcquireLeadership, Heartbeat, Renew, RenewBatch)
"""Calls that a lease depends on. Behind a proxy that buffers, they would wait for the slowest call of their batch."""

_PROBLEM_FIELDS = frozenset({"type", "title", "status", "detail", "instance", "code", "retryable"})


class HttpClient:
    """A client of one service. Error responses are raised as the LoomError that their code names.

    `key`: the API key. Defaults to the one in the environment, see `ApiKey`.

    Requests that are turned away (no connection, `busy`, `unavailable`, `rate-limited`, 502 to 504) are sent again,
    unchanged, up to `attempts` times in all. So is a request with an Idempotency-Key if the server closes the
    connection without a response. If any other response is lost, StoreUnavailable is raised. If any attempt may have
    taken effect, the error reports that.

    An event store whose database is silent refuses at once. The request is then repeated for as long as `attempts` slow
    ones would take, and so reaches another replica.
    """

    def __init__(
        self,
        url: str,
        *,
        key: str | None = None,
        transport: Transport | None = None,
        attempts: int = ATTEMPTS,
        own_shard: bool | str = False,
    ) -> None:
        from loom.client.http.batching import BatchingTransport
        from loom.client.http.pool import Connections

        self._url = url.rstrip("/")
        self._server = name_server(url)
        self._connections = Connections()
        self._transport = transport or BatchingTransport(self._url, self._connections)
        self._key = ApiKey.from_environ() if key is None else ApiKey(key)
        self._attempts = attempts
        self._headers = {VERSION_HEADER: RELEASE}
        if own_shard:
            self._headers[VIA_HEADER] = NOWHERE
        if isinstance(own_shard, str):
            self._headers[SHARD_HEADER] = own_shard
        if attempts > 1:
            self._headers[FAIL_FAST_HEADER] = "1"

    async def ask(self, path: Path, call: Call[A]) -> A:
        """Make a call and return its answer.

        Raises the errors of `loom.errors`. An unreadable response, perhaps of another service, is StoreUnavailable.
        """
        try:
            url, body, headers = url_of(path, call), body_of(path, call), headers_of(path, call)
        except UnicodeEncodeError as error:
            raise Invalid(f"{path.name} has text with a lone surrogate, which can't be sent: {error.reason}") from None
        wait_ms = RERUN_MS if may_rerun(call) else getattr(call, "wait_ms", 0)
        response = await self.call(
            path.method,
            url,
            body=body,
            headers=headers,
            wait_ms=SWEEP_MS if isinstance(call, SweepNow | Erase) else wait_ms,
            template=path.template,
            may_share=_may_share(path, call),
        )
        answer: A = decode_response(path, response)
        return answer

    async def ask_for_lines(self, path: Path, call: Any, on_line: Callable[[BatchedResponse], None]) -> None:
        """Make a poll once, over the network, and pass on each line of its response. An error response has none.

        Raises the errors of a `Transport`.
        """
        from loom.client.http.batching import read_lines

        request = self._make_request(path.method, url_of(path, call), body_of(path, call), {}, call.wait_ms)
        async with self._connections.open(request) as response:
            if response.status == 200:
                await read_lines(response.content.iter_any(), on_line)

    async def call(
        self,
        method: str,
        url: str,
        *,
        body: bytes | None = None,
        headers: Mapping[str, str] | None = None,
        wait_ms: int = 0,
        template: str | None = None,
        may_share: bool = False,
    ) -> bytes:
        """Send a request and return the body of the response.

        `wait_ms`: how long the service may keep the request open, in addition to the timeout. `template`: the template
        of the path, for the span's name. `may_share`: the request may travel with others.
        """
        with tracing.client_request(method, template or "", stays_open=wait_ms > 0) as context:
            request = self._make_request(method, url, body, {**(headers or {}), **context}, wait_ms)
            request.may_share = may_share
            return await self._repeat(request)

    def _make_request(
        self, method: str, url: str, body: bytes | None, headers: Mapping[str, str], wait_ms: int
    ) -> Request:
        kind = {} if body is None else {"Content-Type": "application/json"}
        return Request(
            method=method,
            url=self._url + url,
            headers={**kind, **headers, **self._headers, **self._key.header()},
            body=body,
            timeout_s=RESPONSE_S + wait_ms / 1000,
            stays_open=wait_ms > 0,
        )

    async def _repeat(self, request: Request) -> bytes:
        """Send the request until it takes effect, but at most `attempts` times, or longer after a store's cut-off."""
        clock = asyncio.get_running_loop().time
        patient_until = clock() + self._attempts * RESPONSE_S
        attempts = 0
        is_cut_off = False
        may_have_written = False
        while True:
            try:
                return await self._send(request)
            except _Retryable as failure:
                attempts += 1
                is_cut_off |= bool(failure.error.extensions.get("cut_off"))
                may_have_written |= failure.may_have_written and request.method != "GET"
                left_s = patient_until - clock() if is_cut_off else 0
                if attempts >= self._attempts and left_s <= 0:
                    raise (add_doubt(failure.error) if may_have_written else failure.error) from failure.__cause__
            except Contended as error:
                if may_have_written:
                    raise add_doubt(error) from error.__cause__
                raise
            await back_off_after(attempts, min(CUT_OFF_CAP_S, left_s) if left_s > 0 else None)

    async def close(self) -> None:
        await self._transport.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exc: object) -> None:
        await self.close()

    async def _send(self, request: Request) -> bytes:
        try:
            response = await self._transport.send(request)
        except ValueError as error:
            raise Invalid(f"HTTP can't carry this request: {error}") from error
        except Unreachable as error:
            raise _Retryable(StoreUnavailable(f"{self._server} can't be reached: {error}")) from error
        except NoResponse as error:
            lost = StoreUnavailable(f"no response from {self._server} ({error}); the request {IN_DOUBT}", in_doubt=True)
            if isinstance(error, HungUp) and KEY_HEADER in request.headers:
                # The server recognises the repeat by its key. Any other request could take effect twice.
                raise _Retryable(lost, may_have_written=True) from error
            raise lost from error
        if 200 <= response.status < 300:
            return response.body
        refusal = error_of(response.status, response.body, explain_status(self._server, request, response))
        if response.status in (429, 502, 503, 504) and isinstance(refusal, Busy | RateLimited | StoreUnavailable):
            # A proxy may give up on a request that it has passed on. Only Loom's own errors tell which case it is.
            is_of_proxy = response.status != 429 and "code" not in _problem(response.body)
            raise _Retryable(refusal, may_have_written=is_of_proxy or is_in_doubt(refusal))
        raise refusal


async def back_off_after(attempts: int, cap_s: float | None = None) -> None:
    """Wait for a random time, which grows with the attempts that have failed."""
    await asyncio.sleep(random.uniform(0, min(cap_s or BACKOFF_CAP_S, BACKOFF_S * 2**attempts)))


def decode_response(path: Path, body: bytes) -> Any:
    """Return the answer in the body of a successful response. Raises StoreUnavailable if it is unreadable."""
    try:
        return decode_answer(path.answer, body)
    except Invalid as error:
        raise StoreUnavailable(
            f"the response to {path.name} is not one of a Loom service of this version: {error}"
        ) from error


def _may_share(path: Path, call: Call[Any]) -> bool:
    """Return whether the request may travel with others.

    Those with long responses don't, nor polls whose caller must hang up when it stops: they would claim work for it.
    """
    if isinstance(call, ReadEvents):
        return call.from_seq == END or (call.limit == 1 and not call.wait_ms)
    if isinstance(call, ReadInbox):
        return call.limit == 1
    if isinstance(call, ReadPark):
        return True
    return (
        not isinstance(call, (*_URGENT, SweepNow, Erase))
        and path.method != "GET"
        and not path.long_poll
        and not path.has_bytes
    )


class _Retryable(Exception):
    """The request may be sent again. `may_have_written`: this attempt may have taken effect."""

    def __init__(self, error: LoomError, *, may_have_written: bool = False) -> None:
        super().__init__(str(error))
        self.error = error
        self.may_have_written = may_have_written


def error_of(status: int, body: bytes, explanation: str = "") -> LoomError:
    """Return the error for an error response. `explanation`: its message if the response has none.

    A response without a known code becomes StoreUnavailable, or TooLarge for 413: it may come from a proxy, which knows
    nothing about the execution. An unknown code of a newer service becomes StoreUnavailable if it is retryable, else
    Invalid.
    """
    problem = _problem(body)
    cls = ERRORS.get(str(problem.get("code")))
    detail = str(problem.get("detail") or explanation or f"the server responded with status {status} and no details")
    if cls is None and "code" in problem and status < 500:
        cls = StoreUnavailable if problem.get("retryable") is True else Invalid
    elif cls is None:
        cls = TooLarge if status == TooLarge.status else StoreUnavailable
    return cls(detail, **{name: value for name, value in problem.items() if name not in _PROBLEM_FIELDS})


def _problem(body: bytes) -> dict[str, Any]:
    try:
        problem = json.loads(body)
    except ValueError:
        return {}
    return problem if isinstance(problem, dict) else {}
