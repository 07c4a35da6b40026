"""Several calls in one HTTP request, each with a response of its own."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field

from loom.ids import lenient_dataclass, strict_dataclass

BATCH_PATH = "/v1/calls:batch"
BATCH_CALLS = 32


@strict_dataclass
class BatchedCall:
    """A call as it would be sent alone.

    `path` includes the query. `headers` may have Idempotency-Key, Loom-Credential, traceparent and tracestate. `body`
    is the text of the JSON body, and empty if there is none.
    """

    method: str
    """The HTTP method."""
    path: str
    """The path with its query, percent-encoded."""
    headers: Mapping[str, str] = field(default_factory=dict)
    """Any of Idempotency-Key, Loom-Credential, traceparent and tracestate."""
    body: str = ""
    """The text of the JSON body. It is empty if there is none."""


@strict_dataclass
class CallBatch:
    """Up to 32 calls. They run at the same time, in any order, and each succeeds or fails alone."""

    calls: tuple[BatchedCall, ...]
    """The calls. They run at the same time, and each succeeds or fails alone."""


@lenient_dataclass
class BatchedResponse:
    """The response to the call with this number, counted from 0."""

    call: int
    """The position of the call in the request, from 0."""
    status: int
    """The HTTP status that the call would have had alone."""
    body: str
    """The text of the JSON body."""
