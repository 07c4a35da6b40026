"""The claims about a trace, tested on constructed traces: each claim fails for its own fault."""

from __future__ import annotations

from dataclasses import replace

import pytest

from loom.ids import Instant, Token
from loom.kernel.model.heads import RefusalRow
from tests.fixtures.jaeger import Link, Span, SpanEvent
from tools.drills.jaeger.verdict import SERVICES, Evidence, judge

TRACE, LATER = "a" * 32, "b" * 32
STALE = SpanEvent(name="stale", attributes={"loom.token.expected": "1.1", "loom.token.actual": "1.2"})


def span(number: int, parent: int | None, service: str, *, trace_id: str = TRACE) -> Span:
    """Return a span without attributes."""
    return Span(
        trace_id=trace_id,
        span_id=f"{number:016x}",
        parent_id=None if parent is None else f"{parent:016x}",
        service=service,
        name="act",
        began_ns=number,
        attributes={},
        events=(),
        links=(),
    )


def refusal(presented: int, current: int) -> RefusalRow:
    """Return a refusal as in the store's record."""
    return RefusalRow(
        token=Token((1 << 32) + presented),
        surface="renew",
        code="stale",
        current_token=Token((1 << 32) + current),
        count=1,
        first_at=Instant(1),
        last_at=Instant(1),
    )


def make_evidence() -> Evidence:
    """Return evidence for which every claim holds: spans of all services, and a later span that links to
    the last one.
    """
    chain = [span(number, number - 1 or None, service) for number, service in enumerate(SERVICES, 1)]
    chain[-1] = replace(chain[-1], events=(STALE,))
    link = Link(trace_id=TRACE, span_id=chain[1].span_id, attributes={"loom.link": "park"})
    later = replace(span(9, None, "worker", trace_id=LATER), links=(link,))
    listed = (
        {"trace_id": TRACE, "links": []},
        {"trace_id": LATER, "links": [{"what": "park", "to": TRACE}]},
    )
    return Evidence(spans=tuple(chain), later=(later,), refusals=(refusal(1, 2),), listed=listed)


def list_broken(evidence: Evidence) -> list[str]:
    """Return the claims that do not hold."""
    return [claim.text for claim in judge(evidence) if not claim.holds]


def test_a_complete_trace_fulfils_every_claim() -> None:
    """All services, one root, no missing parent, the link over the long park, and both tokens of a refusal."""
    assert list_broken(make_evidence()) == []


def test_a_missing_trace_fulfils_no_claim() -> None:
    """The store's records alone prove nothing."""
    assert len(list_broken(replace(make_evidence(), spans=()))) == 6


@pytest.mark.parametrize("service", SERVICES[1:-1])
def test_a_trace_without_spans_of_a_service_is_reported(service: str) -> None:
    """Its spans are in another trace, because a context was lost on the way."""
    spans = make_evidence().spans
    number = SERVICES.index(service)
    without = (*spans[:number], *(replace(it, parent_id=spans[0].span_id) for it in spans[number + 1 :]))

    assert "spans of all five services" in list_broken(replace(make_evidence(), spans=without))


def test_a_trace_must_have_one_root_which_is_the_clients() -> None:
    """A span without a parent began the trace, and only the client may do that."""
    spans = make_evidence().spans
    two = (*spans[:-1], replace(spans[-1], parent_id=None))
    elsewhere = (replace(spans[0], service="event-store"), replace(spans[1], service="client"), *spans[2:])

    assert list_broken(replace(make_evidence(), spans=two)) == ["one root span, of the client"]
    assert list_broken(replace(make_evidence(), spans=elsewhere)) == ["one root span, of the client"]


def test_a_span_whose_parent_is_missing_is_reported() -> None:
    """Jaeger would show it as an invalid parent."""
    spans = make_evidence().spans
    orphaned = (*spans[:-1], replace(spans[-1], parent_id="f" * 16))

    assert list_broken(replace(make_evidence(), spans=orphaned)) == ["the parent of every span"]


def test_only_a_link_to_the_span_of_the_park_counts() -> None:
    """A span with that id in another trace does not count, nor does a link to the cause alone."""
    (later,) = make_evidence().later
    (link,) = later.links
    wrong = (
        replace(link, trace_id=LATER),
        replace(link, span_id="f" * 16),
        replace(link, attributes={"loom.link": "cause"}),
    )

    for each in (*((it,) for it in wrong), ()):
        assert list_broken(replace(make_evidence(), later=(replace(later, links=each),))) == [
            "a link over the long park"
        ]


def test_a_refusal_must_be_in_the_trace_and_in_the_store() -> None:
    """Both have the presented and the current token, as `epoch.counter`."""
    spans = make_evidence().spans
    half = replace(STALE, attributes={"loom.token.expected": "1.1"})
    untold = (*spans[:-1], replace(spans[-1], events=(half,)))
    text = "the refusal of the late write, with both tokens"

    assert list_broken(replace(make_evidence(), spans=untold)) == [text]
    assert list_broken(replace(make_evidence(), refusals=(refusal(1, 3),))) == [text]
    assert list_broken(replace(make_evidence(), refusals=())) == [text]


def test_loom_trace_must_list_the_exported_traces() -> None:
    """`loom trace` reads the log, Jaeger has the spans. Both must know the same traces."""
    (printed, later) = make_evidence().listed
    text = "the same traces in `loom trace`"

    assert list_broken(replace(make_evidence(), listed=())) == [text]
    assert list_broken(replace(make_evidence(), listed=(printed, {**later, "links": []}))) == [text]
    assert list_broken(replace(make_evidence(), listed=(printed, {**later, "trace_id": "c" * 32}))) == [text]
    assert list_broken(replace(make_evidence(), listed=(later,))) == [text]
