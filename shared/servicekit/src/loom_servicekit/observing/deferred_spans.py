"""Spans of requests that reach OpenTelemetry's SDK a little later, many at a time.

Between two sampled requests, the SDK's code drops out of the CPU's caches. In a loop, it makes a span several times as
fast. Importing this loads the SDK: import it only where there is an endpoint.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Mapping, Sequence
from contextvars import ContextVar
from operator import methodcaller
from typing import Any

from opentelemetry.context import Context
from opentelemetry.sdk.trace.id_generator import RandomIdGenerator
from opentelemetry.trace import (
    Link,
    NonRecordingSpan,
    Span,
    SpanContext,
    SpanKind,
    TraceFlags,
    Tracer,
    get_current_span,
)
from opentelemetry.util.types import Attributes, AttributeValue

from loom.tracing import DECIDED

DEFERRED_S = 0.2
DEFERRED_SPANS = 32  # more would block the event loop for longer

_SAMPLED = TraceFlags(TraceFlags.SAMPLED)
_RANDOM = RandomIdGenerator()
_reserved: ContextVar[SpanContext | None] = ContextVar("reserved ids", default=None)


class DeferredSpans:
    """Starts the spans of sampled requests, all on one event loop. The provider of `tracer` must use `ReservedIds`."""

    def __init__(self, tracer: Tracer) -> None:
        self._tracer = tracer
        self._ended: list[_DeferredSpan] = []

    def start(self, name: str, within: Context, links: Sequence[Link]) -> Span:
        """Start a span that Loom has decided to record. Its ids are final, so it can have children at once."""
        return _DeferredSpan(name, within, links, self._add)

    def _add(self, span: _DeferredSpan) -> None:
        self._ended.append(span)
        if len(self._ended) == 1:
            asyncio.get_running_loop().call_later(DEFERRED_S, self.flush)
        elif len(self._ended) >= DEFERRED_SPANS:
            self.flush()

    def flush(self) -> None:
        """Pass all ended spans to the SDK."""
        ended, self._ended = self._ended, []
        for span in ended:
            span.pass_to(self._tracer)


class ReservedIds(RandomIdGenerator):
    """Gives a deferred span the ids that it has already used, and all other spans random ones."""

    def generate_trace_id(self) -> int:
        return ids.trace_id if (ids := _reserved.get()) else super().generate_trace_id()

    def generate_span_id(self) -> int:
        return ids.span_id if (ids := _reserved.get()) else super().generate_span_id()


class _DeferredSpan(NonRecordingSpan):
    """Keeps a name, attributes, events and a status. Loom never records exceptions, which may quote a payload."""

    def __init__(
        self, name: str, within: Context, links: Sequence[Link], on_end: Callable[[_DeferredSpan], None]
    ) -> None:
        super().__init__(_reserve_ids(get_current_span(within).get_span_context()))
        self._name = name
        self._within = within
        self._links = links
        self._on_end = on_end
        self._attributes: dict[str, AttributeValue] = {}
        self._changes: list[Callable[[Span], None]] = []
        self._began_at = time.time_ns()

    def is_recording(self) -> bool:
        return True

    def update_name(self, name: str) -> None:
        self._name = name

    def set_attribute(self, key: str, value: Any) -> None:
        self._attributes[key] = value

    def set_attributes(self, attributes: Mapping[str, Any]) -> None:
        self._attributes.update(attributes)

    def add_event(self, name: str, attributes: Attributes = None, timestamp: int | None = None) -> None:
        self._changes.append(methodcaller("add_event", name, attributes, timestamp or time.time_ns()))

    def set_status(self, status: Any, description: str | None = None) -> None:
        self._changes.append(methodcaller("set_status", status, description))

    def end(self, end_time: int | None = None) -> None:
        self._changes.append(methodcaller("end", end_time or time.time_ns()))
        self._on_end(self)

    def pass_to(self, tracer: Tracer) -> None:
        reset = _reserved.set(self.get_span_context())
        try:
            span = tracer.start_span(
                self._name, self._within, SpanKind.SERVER, self._attributes, self._links, self._began_at
            )
        finally:
            _reserved.reset(reset)
        for change in self._changes:
            change(span)


def _reserve_ids(parent: SpanContext) -> SpanContext:
    if parent.is_valid:
        return SpanContext(parent.trace_id, _RANDOM.generate_span_id(), False, parent.trace_flags, parent.trace_state)
    return SpanContext(_RANDOM.generate_trace_id(), _RANDOM.generate_span_id(), False, _SAMPLED, DECIDED)
