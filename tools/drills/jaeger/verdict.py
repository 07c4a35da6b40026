"""Claims about one trace that follows a parent from start to end. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from loom.kernel.model.heads import RefusalRow
from tests.fixtures.jaeger import Span
from tools.drills.findings import Claim

SERVICES = ("client", "event-store", "supervisor", "timers", "worker")


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """The spans and records of one parent.

    `spans`: those of the printed trace. `later`: those of the execution's other traces. `refusals`: the store's record
    of late writes. `listed`: the output of `loom trace`.
    """

    spans: Sequence[Span]
    later: Sequence[Span]
    refusals: Sequence[RefusalRow]
    listed: Sequence[Mapping[str, Any]]


def judge(evidence: Evidence) -> tuple[Claim, ...]:
    """Return the claims in the order of the table."""
    return (
        _claim_all_services(evidence.spans),
        _claim_one_root(evidence.spans),
        _claim_no_orphan(evidence.spans),
        _claim_link_over_park(evidence.spans, evidence.later),
        _claim_refusal(evidence.spans, evidence.refusals),
        _claim_listed(evidence),
    )


def _claim_all_services(spans: Sequence[Span]) -> Claim:
    counts = {service: sum(span.service == service for span in spans) for service in SERVICES}
    found = ", ".join(f"{service} {count}" for service, count in counts.items())
    return Claim("spans of all five services", found, all(counts.values()))


def _claim_one_root(spans: Sequence[Span]) -> Claim:
    roots = [span for span in spans if span.parent_id is None]
    found = ", ".join(f"{root.service}: {root.name}" for root in roots[:4]) or "none"
    return Claim("one root span, of the client", found, [root.service for root in roots] == ["client"])


def _claim_no_orphan(spans: Sequence[Span]) -> Claim:
    known = {span.span_id for span in spans}
    orphans = [span for span in spans if span.parent_id is not None and span.parent_id not in known]
    names = "; ".join(f"{span.service}: {span.name}" for span in orphans[:4])
    found = f"{len(spans)} spans, {len(orphans)} without their parent{names and f': {names}'}"
    return Claim("the parent of every span", found, bool(spans) and not orphans)


def _claim_link_over_park(spans: Sequence[Span], later: Iterable[Span]) -> Claim:
    """Check that spans after the long park are in another trace, and link to the span that wrote the park."""
    known = {(span.trace_id, span.span_id) for span in spans}
    links = [
        (span, link)
        for span in later
        for link in span.links
        if link.attributes.get("loom.link") == "park" and (link.trace_id, link.span_id) in known
    ]
    found = "; ".join(f"{span.service}: {span.name} of {span.trace_id[:8]}…" for span, _ in links) or "none"
    return Claim("a link over the long park", found, bool(links))


def _claim_refusal(spans: Sequence[Span], refusals: Sequence[RefusalRow]) -> Claim:
    """Check that the span of the late write has both tokens, as in the store's record."""
    tokens = {(row.token.display, row.current_token.display) for row in refusals}
    events = [
        (event.attributes.get("loom.token.expected"), event.attributes.get("loom.token.actual"), span)
        for span in spans
        for event in span.events
        if event.name == "stale"
    ]
    found = "; ".join(f"{span.service}: {expected} refused, {actual} is current" for expected, actual, span in events)
    holds = any((expected, actual) in tokens for expected, actual, _ in events)
    return Claim("the refusal of the late write, with both tokens", found or "none", holds)


def _claim_listed(evidence: Evidence) -> Claim:
    """Check that `loom trace` lists the printed trace, and an exported one that links to it over the park."""
    exported = {span.trace_id for span in evidence.later}
    linked = {each["trace_id"] for each in evidence.listed for link in each["links"] if _is_over_park(link, evidence)}
    printed = {span.trace_id for span in evidence.spans} & {each["trace_id"] for each in evidence.listed}
    found = f"{len(evidence.listed)} traces, {len(linked & exported)} that link to the printed one over a park"
    return Claim("the same traces in `loom trace`", found, bool(printed) and bool(linked & exported))


def _is_over_park(link: Mapping[str, Any], evidence: Evidence) -> bool:
    return link["what"] == "park" and link["to"] in {span.trace_id for span in evidence.spans}
