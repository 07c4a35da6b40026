"""Spans of requests that reach the SDK later: a collector can't tell them from others."""

from __future__ import annotations

import asyncio
import time
from typing import Any

import pytest
from opentelemetry.trace import get_tracer

from loom import tracing
from loom.errors import Busy
from loom_servicekit.observing import deferred_spans
from loom_servicekit.observing.deferred_spans import DEFERRED_SPANS, DeferredSpans
from tests.fixtures.spans import Spans, read_links

CALLER = b"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7"
HEADERS = {
    "no trace": (None, None),
    "recorded by Loom": (CALLER + b"-01", b"loom=1,loom-length=3.7"),
    "not recorded by a stranger": (CALLER + b"-00", None),
}


@pytest.fixture
def deferred(spans: Spans, monkeypatch: pytest.MonkeyPatch) -> DeferredSpans:
    """Defer the spans of all requests."""
    deferred = DeferredSpans(get_tracer("loom"))
    monkeypatch.setattr(tracing, "_sampling", tracing.Sampling(1, deferred.start))
    return deferred


def handle_request(traceparent: bytes | None = None, tracestate: bytes | None = None) -> None:
    """Make a span with attributes, an event, a status and a child."""
    with tracing.server_request("POST", "/v1/x", traceparent, tracestate) as span:
        assert span is not None
        with tracing.client_request("GET", "/child"):
            pass
        tracing.record_refusal(Busy("locked"))
        tracing.annotate_response(span, "POST", "/v1/x", 500, {"namespace": "n", "execution_id": "e"})


def describe(span: Any) -> list[Any]:
    """Return everything about a span except its ids and times."""
    events = [(event.name, dict(event.attributes)) for event in span.events]
    place = [span.parent, span.context.trace_state, read_links(span), span.instrumentation_scope]
    return [span.kind, dict(span.attributes), span.status.status_code, events, *place]


@pytest.mark.parametrize("caller", HEADERS)
async def test_deferred_span_equals_that_of_the_sdk(caller: str, spans: Spans, deferred: DeferredSpans) -> None:
    """Its children already refer to its ids, and its times are those of the request."""
    handle_request(*HEADERS[caller])
    ended_at = time.time_ns()
    (child,) = spans.all
    deferred.flush()
    tracing.set_sampling(None)
    handle_request(*HEADERS[caller])

    late, direct = spans.find_all("POST /v1/x")
    assert describe(late) == describe(direct)
    assert (child.context.trace_id, child.parent.span_id) == (late.context.trace_id, late.context.span_id)
    assert late.start_time <= child.start_time <= late.events[0].timestamp <= late.end_time <= ended_at
    assert direct.context.span_id != late.context.span_id


async def test_few_spans_are_deferred_at_a_time(spans: Spans, deferred: DeferredSpans) -> None:
    """They take memory, and time on the event loop when they are passed on."""
    for _ in range(DEFERRED_SPANS + 1):
        handle_request()

    assert len(spans.find_all("POST /v1/x")) == DEFERRED_SPANS
    deferred.flush()


@pytest.mark.usefixtures("deferred")
async def test_a_single_span_does_not_wait_for_others(spans: Spans, monkeypatch: pytest.MonkeyPatch) -> None:
    """An idle service shows its last request, too."""
    monkeypatch.setattr(deferred_spans, "DEFERRED_S", 0)
    handle_request()

    await asyncio.sleep(0.001)  # timers run in order

    assert spans.one("POST /v1/x")
