"""The choice of traces to record. It is made once, when a trace begins in Loom, and all services keep to it."""

from __future__ import annotations

from collections.abc import Sequence

from opentelemetry import trace
from opentelemetry.context import Context
from opentelemetry.sdk.trace.sampling import Decision, Sampler, SamplingResult, TraceIdRatioBased
from opentelemetry.trace import Link, SpanKind
from opentelemetry.trace.span import TraceState
from opentelemetry.util.types import Attributes

from loom.tracing import DECIDED, OURS


class LoomSampler(Sampler):
    """A sampler that records a share of the traces, by their ids. `tracestate` carries its choice to all services.

    The sampled flag of a foreign caller is ignored. Otherwise a client that samples everything would fill Loom's
    collector.
    """

    def __init__(self, ratio: float) -> None:
        self._share = TraceIdRatioBased(ratio)

    def should_sample(
        self,
        parent_context: Context | None,
        trace_id: int,
        name: str,
        kind: SpanKind | None = None,
        attributes: Attributes = None,
        links: Sequence[Link] | None = None,
        trace_state: TraceState | None = None,
    ) -> SamplingResult:
        parent = trace.get_current_span(parent_context).get_span_context()
        state = parent.trace_state if parent.is_valid else DECIDED
        if parent.is_valid and (not parent.is_remote or OURS in state):
            decision = Decision.RECORD_AND_SAMPLE if parent.trace_flags.sampled else Decision.DROP
        else:
            decision = self._share.should_sample(parent_context, trace_id, name).decision
            state = state if OURS in state else state.add(OURS, "1")
        dropped = decision is Decision.DROP
        return SamplingResult(decision, None if dropped else attributes, state)

    def get_description(self) -> str:
        return f"LoomSampler{{{self._share.rate}}}"
