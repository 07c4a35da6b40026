from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

import pytest
from opentelemetry.trace import SpanKind

from loom import tracing
from loom.ids import ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence
from loom.kernel.model.hints import ChildDone, Envelope
from loom.tracing import CONTINUE_MS
from tests.fixtures.spans import Spans, read_links, trace_id

TRACE, SPAN = "a" * 32, "b" * 16
ROW = f"00-{TRACE}-{SPAN}-01"
ORDER = ExecutionRef(namespace=Namespace("shop"), execution_id=ExecutionId("order"), incarnation=Incarnation(7))
HINT = ChildDone(
    namespace=ORDER.namespace,
    parent=ORDER.execution_id,
    parent_incarnation=ORDER.incarnation,
    child_key="a",
    child=ExecutionId("order~c"),
    child_incarnation=Incarnation(8),
    status="completed",
    sequence=Sequence(3),
)
PLACE: dict[str, str | int] = {"system": "kafka", "destination.partition.id": "3", "kafka.offset": 17}


def make_envelope(traceparent: str | None = ROW) -> Envelope:
    """Return a hint created at time 0."""
    return Envelope(hint=HINT, created_at=Instant(0), traceparent=traceparent)


def process(age_ms: int) -> AbstractContextManager[Any]:
    """Handle a hint of that age."""
    return tracing.process(make_envelope(), group="loom-supervisor", now=Instant(age_ms), position=PLACE)


def fire(age_ms: int) -> AbstractContextManager[Any]:
    """Fire a timer row of that age."""
    return tracing.timer_fire(ORDER, 4, ROW, age_ms=age_ms)


def redrive(age_ms: int) -> AbstractContextManager[Any]:
    """Make another attempt for a timer row of that age."""
    return tracing.redrive_attempt(ORDER, 4, ROW, attempt=2, age_ms=age_ms)


@pytest.mark.parametrize(("act", "link"), [(process, "cause"), (fire, "park"), (redrive, "park")])
@pytest.mark.parametrize(("late_ms", "goes_on"), [(CONTINUE_MS, True), (CONTINUE_MS + 1, False)])
def test_young_hints_continue_their_trace_and_older_ones_link_to_it(
    spans: Spans, act: Callable[[int], AbstractContextManager[Any]], link: str, late_ms: int, goes_on: bool
) -> None:
    """Hints and timer rows have the same threshold."""
    with act(late_ms):
        pass

    (span,) = spans.all
    assert (trace_id(span) == TRACE) is goes_on
    assert read_links(span) == ({} if goes_on else {link: TRACE})


def test_unsampled_traces_get_no_links(spans: Spans) -> None:
    """Most traces are not recorded, so a link to one of them would lead nowhere."""
    starved = Envelope(hint=HINT, created_at=Instant(0), traceparent=ROW[:-2] + "00")
    with tracing.process(starved, group="g", now=Instant(CONTINUE_MS + 1), position=PLACE):
        pass

    assert read_links(spans.all[0]) == {}


def test_the_age_at_which_a_new_trace_begins_is_configurable(spans: Spans) -> None:
    """Hints and segments use the same number of seconds."""
    tracing.set_threshold(10)
    try:
        with process(11):
            pass
    finally:
        tracing.set_threshold(CONTINUE_MS)

    assert read_links(spans.all[0]) == {"cause": TRACE}


def test_the_span_of_a_handled_hint_names_topic_and_execution(spans: Spans) -> None:
    """It has the attributes of the messaging conventions and Loom's own."""
    with process(0):
        pass

    span = spans.one("process loom.child-done.v1")
    assert span.kind is SpanKind.CONSUMER
    assert dict(span.attributes) == {
        "messaging.operation.name": "process",
        "messaging.operation.type": "process",
        "messaging.system": "kafka",
        "messaging.destination.name": "loom.child-done.v1",
        "messaging.destination.partition.id": "3",
        "messaging.kafka.offset": 17,
        "messaging.consumer.group.name": "loom-supervisor",
        "loom.namespace": "shop",
        "loom.parent.id": "order",
        "loom.child.id": "order~c",
        "loom.incarnation": "7",
    }


def test_the_span_of_a_published_hint_has_its_result(spans: Spans) -> None:
    """It has the same parent as the span of the handler, the context of the outbox row. Rows without a context get no
    span.
    """
    sends = tracing.Sends([make_envelope(), make_envelope(None), make_envelope()], Instant(40), "kafka")
    assert not list(spans.all)
    sends.end(["acknowledged", "acknowledged", "unknown"])
    with process(0):
        pass

    first, second, handled = spans.all
    assert [span.attributes["loom.outcome"] for span in (first, second)] == ["acknowledged", "unknown"]
    assert first.attributes["loom.outbox.delay_ms"] == 40
    assert first.attributes["messaging.system"] == "kafka"
    assert first.kind is SpanKind.CLIENT
    assert {f"{span.parent.span_id:016x}" for span in (first, second, handled)} == {SPAN}


def test_an_invalid_traceparent_is_ignored(spans: Spans) -> None:
    """Another store may keep any text there, and work must continue."""
    with tracing.timer_fire(ORDER, 4, "not a traceparent", age_ms=0):
        pass

    assert spans.one("timer fire").parent is None
