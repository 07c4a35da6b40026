"""`loom trace`: lists the traces of an execution, with their segments and links.

A segment begins with EXECUTION_STARTED or EXECUTION_RESUMED and ends with the next park or the end of the execution.
"""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Literal

from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import AUDIT_KINDS, INPUT_KINDS, Event, EventKind
from loom.kernel.text.times import show_instant
from loom.tracing import trace_of
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_execution
from loom_cli.frame.command import Command, Session
from loom_cli.frame.logs import read_slice
from loom_cli.frame.output import TableBlock

_OF_OTHERS = AUDIT_KINDS | {EventKind.EXECUTION_CANCEL_REQUESTED}
"""Events that other processes write into the log while a segment runs."""


async def _show(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        head = await server.store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
        traces = list_traces(await read_slice(server.store, head, 1, head.last_seq))
    session.output.result({"execution": head.ref, "traces": traces}, traces_table(traces))
    if not traces:
        session.output.say(
            f"{head.execution_id} has no traces: set OTEL_EXPORTER_OTLP_ENDPOINT for services and workers"
        )
    return Exit.COMPLETED


@dataclass(frozen=True, slots=True, kw_only=True)
class TraceLink:
    """A link to the trace with the id `to`.

    `what`: `park` if that trace has the park before this segment, `cause` if it has the call that began the segment.
    """

    what: Literal["park", "cause"]
    to: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Trace:
    """One trace. `segments` are numbered from 1. `events`: the number of this log's events that belong to the trace."""

    trace_id: str
    segments: tuple[int, ...]
    since: Instant
    first_seq: Sequence
    last_seq: Sequence
    events: int
    links: tuple[TraceLink, ...]


@dataclass(slots=True)
class _Segment:
    number: int
    cause: str | None = None
    park: str | None = None  # the trace of the park before this segment
    events: list[Event] = field(default_factory=list)


def list_traces(events: Iterable[Event]) -> tuple[Trace, ...]:
    """Return the traces in the order of their first events. Events without a trace context are skipped."""
    segments = list(_segments(events))
    found: dict[str, list[tuple[_Segment, Event]]] = {}
    for segment in segments:
        for event in segment.events:
            if event.traceparent is not None:
                found.setdefault(trace_of(event.traceparent), []).append((segment, event))
    return tuple(_trace(trace_id, kept) for trace_id, kept in found.items())


def _segments(events: Iterable[Event]) -> Iterator[_Segment]:
    segment = _Segment(1)
    park: str | None = None
    copied: list[Event] = []  # written together with the next EXECUTION_RESUMED, but before it
    parked = False
    for event in events:
        if parked and event.kind in INPUT_KINDS:
            copied.append(event)
        elif event.kind == EventKind.EXECUTION_RESUMED:
            yield segment
            segment = _Segment(segment.number + 1, _id_of(event), park, [*copied, event])
            copied, parked = [], False
        else:
            segment.events.append(event)
            if event.kind == EventKind.EXECUTION_STARTED:
                segment.cause = _id_of(event)
            elif event.kind == EventKind.EXECUTION_SUSPENDED:
                park, parked = _id_of(event), True
    segment.events += copied
    yield segment


def _id_of(event: Event) -> str | None:
    return None if event.traceparent is None else trace_of(event.traceparent)


def _trace(trace_id: str, kept: list[tuple[_Segment, Event]]) -> Trace:
    links: dict[TraceLink, None] = {}
    for segment, event in kept:
        if event.kind not in _OF_OTHERS:
            links.update(dict.fromkeys(_links(trace_id, segment)))
    events = [event for _, event in kept]
    return Trace(
        trace_id=trace_id,
        segments=tuple(dict.fromkeys(segment.number for segment, _ in kept)),
        since=events[0].recorded_at,
        first_seq=events[0].seq,
        last_seq=events[-1].seq,
        events=len(events),
        links=tuple(links),
    )


def _links(trace_id: str, segment: _Segment) -> Iterator[TraceLink]:
    if segment.park not in (None, trace_id):
        yield TraceLink(what="park", to=str(segment.park))
    if segment.cause not in (None, trace_id):
        yield TraceLink(what="cause", to=str(segment.cause))


def traces_table(traces: Iterable[Trace]) -> TableBlock:
    """Return a table with a row for each trace."""
    rows = tuple(
        (
            trace.trace_id,
            show_instant(trace.since),
            ", ".join(map(str, trace.segments)),
            f"{trace.events} events, {trace.first_seq} to {trace.last_seq}",
            ", ".join(f"{link.what} {link.to}" for link in trace.links) or "-",
        )
        for trace in traces
    )
    return TableBlock(("trace", "since", "segments", "wrote", "links to"), rows)


DETAILS = """
The list has the segments and events of each trace, and the linked traces. Look up the IDs in your tracing
tool. There are no traces until services and workers run with `OTEL_EXPORTER_OTLP_ENDPOINT`.

A segment lasts from a start or resume to the next park or end. A segment that begins more than a minute after its park
or its cause gets a separate trace.
"""
COMMAND = Command("trace", declare_execution, _show, details=DETAILS)
