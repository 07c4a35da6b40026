from __future__ import annotations

import pytest
from opentelemetry import trace
from opentelemetry.context import Context
from opentelemetry.sdk.trace.sampling import Decision, SamplingResult
from opentelemetry.trace import NonRecordingSpan, SpanContext, TraceFlags
from opentelemetry.trace.span import TraceState

from loom.tracing import OURS
from loom_servicekit.observing.sampling import LoomSampler

ALWAYS, NEVER, HALF = LoomSampler(1), LoomSampler(0), LoomSampler(0.5)
LOW, HIGH = 1, (1 << 64) - 1  # trace ids below and above the threshold of HALF
DECIDED = TraceState([(OURS, "1"), ("other", "x")])


def parent(*, sampled: bool, state: TraceState | None = None, remote: bool = True, id: int = HIGH) -> Context:
    """Return a context with such a parent span."""
    flags = TraceFlags(TraceFlags.SAMPLED if sampled else TraceFlags.DEFAULT)
    return trace.set_span_in_context(NonRecordingSpan(SpanContext(id, 7, remote, flags, state)), Context())


def decide(sampler: LoomSampler, within: Context, id: int = HIGH) -> SamplingResult:
    """Return the sampler's decision for a span in this context."""
    return sampler.should_sample(within, id, "run", attributes={"loom.execution.id": "a"})


@pytest.mark.parametrize("sampled", [True, False])
@pytest.mark.parametrize("sampler", [ALWAYS, NEVER])
def test_sampler_keeps_earlier_decisions_of_loom(sampler: LoomSampler, sampled: bool) -> None:
    """ADR 9: a mark or a parent in this process shows that Loom has decided. No service decides again."""
    for within in (parent(sampled=sampled, state=DECIDED), parent(sampled=sampled, remote=False)):
        decided = decide(sampler, within)
        assert (decided.decision is Decision.RECORD_AND_SAMPLE) is sampled
    assert decide(sampler, parent(sampled=sampled, state=DECIDED)).trace_state == DECIDED


@pytest.mark.parametrize("sampled", [True, False])
def test_sampler_ignores_the_sampled_flag_of_other_clients(sampled: bool) -> None:
    """ADR 9: Loom's own sampler decides."""
    within = parent(sampled=sampled, state=TraceState([("other", "x")]))
    taken, left = decide(ALWAYS, within), decide(NEVER, within)

    assert (taken.decision, left.decision) == (Decision.RECORD_AND_SAMPLE, Decision.DROP)
    assert taken.trace_state == left.trace_state == DECIDED
    assert taken.attributes == {"loom.execution.id": "a"}
    assert not left.attributes


@pytest.mark.parametrize(("id", "taken"), [(LOW, True), (HIGH, False)])
def test_sampling_depends_only_on_the_trace_id(id: int, taken: bool) -> None:
    """ADR 9: every service then samples the same foreign traces, and new traces follow the same rule."""
    for within in (Context(), parent(sampled=True, id=id)):
        assert (decide(HALF, within, id).decision is Decision.RECORD_AND_SAMPLE) is taken
