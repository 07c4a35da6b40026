from __future__ import annotations

import pytest

from loom.ids import Instant, Sequence, Token
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.raw_json import RawJson
from loom.tracing import CONTINUE_MS, EventCount
from loom.worker.event_log.segments import (
    AGE_MAX_MS,
    SPANS_MAX,
    SPANS_PER_EVENT,
    START_EVENTS,
    Origin,
    TraceLog,
    is_over,
)

EMPTY = RawJson("{}")
A, B, C = ("a" * 32, "b" * 32, "c" * 32)
FILLING = -(-SPANS_MAX // SPANS_PER_EVENT)  # number of events that fill a trace


def context(trace: str, span: int = 1) -> str:
    """Return the context of a recorded span."""
    return f"00-{trace}-{span:016x}-01"


def log_of(*events: tuple[EventKind, int, str | None], link: int = 1, payload: RawJson = EMPTY) -> TraceLog:
    """Return a log of events, each given by kind, time and context."""
    log = TraceLog()
    for number, (kind, at, traceparent) in enumerate(events, 1):
        event = Event(
            seq=Sequence(number),
            kind=kind,
            payload=payload,
            fence=Token(1),
            kernel=True,
            recorded_at=Instant(at),
            traceparent=traceparent,
        )
        log.observe(event, link=link)
    return log


def origin(log: TraceLog, now: int) -> Origin:
    """Return the origin of the next segment, with the default threshold."""
    return log.decide_origin(Instant(now), CONTINUE_MS)


STARTED, STEP = EventKind.EXECUTION_STARTED, EventKind.STEP_STARTED
PARKED, RESUMED = EventKind.EXECUTION_SUSPENDED, EventKind.EXECUTION_RESUMED


@pytest.mark.parametrize(("late_ms", "goes_on"), [(0, True), (CONTINUE_MS, True), (CONTINUE_MS + 1, False)])
def test_a_segment_continues_the_trace_of_a_trigger_less_than_a_minute_old(late_ms: int, goes_on: bool) -> None:
    """After that it begins a new trace that links to its cause."""
    decided = origin(log_of((STARTED, 1_000, context(A))), 1_000 + late_ms)

    assert decided.parent == (context(A) if goes_on else None)
    assert decided.links == (() if goes_on else (("cause", context(A)),))


@pytest.mark.parametrize(("parked_ms", "goes_on"), [(CONTINUE_MS, True), (CONTINUE_MS + 1, False)])
def test_a_trace_continues_after_a_park_of_at_most_a_minute(parked_ms: int, goes_on: bool) -> None:
    """After a longer park a new trace links to the park and to its answer."""
    log = log_of((STARTED, 0, context(A, 1)), (PARKED, 10, context(A, 2)), (RESUMED, 10 + parked_ms, context(A, 3)))
    decided = origin(log, 10 + parked_ms)

    assert decided.parent == (context(A, 3) if goes_on else None)
    assert decided.links == (() if goes_on else (("park", context(A, 2)), ("cause", context(A, 3))))


def test_after_a_long_park_a_segment_continues_the_trace_of_its_trigger() -> None:
    """The timer or the sender has begun a new trace. The segment belongs to it, and links to the park."""
    log = log_of((STARTED, 0, context(A)), (PARKED, 10, context(A, 2)), (RESUMED, 86_400_000, context(B)))

    decided = origin(log, 86_400_005)
    assert decided.parent == context(B)
    assert decided.links == (("park", context(A, 2)),)


@pytest.mark.parametrize(("events", "goes_on"), [(FILLING - 1, True), (FILLING, False)])
def test_a_trace_ends_at_a_thousand_spans(events: int, goes_on: bool) -> None:
    """The spans of all writers in the log count."""
    log = log_of((STARTED, 0, context(A)), *[(STEP, 1, context(A))] * (events - 1))

    decided = origin(log, 2)
    assert (decided.parent is not None) is goes_on
    assert (decided.events, decided.since) == ((events, 0) if goes_on else (0, 2))


@pytest.mark.parametrize(
    ("events", "since", "goes_on"),
    [(FILLING - START_EVENTS - 2, 1, True), (FILLING - START_EVENTS - 1, 1, False), (1, 0, False)],
)
def test_a_trace_keeps_its_length_across_starts(events: int, since: int, goes_on: bool) -> None:
    """The spans and the age of all executions that led to this one count."""
    length = RawJson.of({"trace": {"events": events, "since": since}})
    log = log_of((STARTED, AGE_MAX_MS, context(A)), payload=length)

    decided = origin(log, AGE_MAX_MS)
    assert decided.parent == (context(A) if goes_on else None)
    assert decided.links == (() if goes_on else (("cause", context(A)),))


@pytest.mark.parametrize(("age_ms", "goes_on"), [(AGE_MAX_MS - 1, True), (AGE_MAX_MS, False)])
def test_a_trace_ends_after_an_hour(age_ms: int, goes_on: bool) -> None:
    """This holds even if the trigger is new."""
    log = log_of((STARTED, 0, context(A)), (PARKED, age_ms - 20, context(A, 2)), (RESUMED, age_ms, context(A, 3)))

    assert (origin(log, age_ms).parent is not None) is goes_on


@pytest.mark.parametrize(("link", "goes_on"), [(1, True), (2, False)])
def test_continuing_as_new_begins_a_new_trace(link: int, goes_on: bool) -> None:
    """Later parks of the new run continue its trace as usual."""
    decided = origin(log_of((STARTED, 0, context(A)), link=link), 1)
    later = origin(log_of((STARTED, 0, context(A)), (PARKED, 1, context(B)), (RESUMED, 2, context(B)), link=link), 3)

    assert (decided.parent is not None) is goes_on
    assert later.parent == context(B)


def test_events_of_other_traces_do_not_count_towards_the_limits() -> None:
    """If a trace is continued later, its age still counts from its first event."""
    log = log_of(
        (STARTED, 0, context(A)),
        *[(STEP, 1, context(C))] * FILLING,
        (PARKED, 5, context(B)),
        (RESUMED, 10, context(A, 3)),
    )

    assert origin(log, 11) == Origin(parent=context(A, 3), links=(("park", context(B)),), events=2, since=Instant(0))


@pytest.mark.parametrize("log", [TraceLog(), log_of((STARTED, 0, None))])
def test_a_log_without_trace_context_begins_a_new_trace(log: TraceLog) -> None:
    """It was written without tracing, or has not been read."""
    assert origin(log, 1) == Origin(parent=None, since=Instant(1))


def test_links_leave_out_an_untraced_park_or_cause() -> None:
    """The other one is still linked."""
    log = log_of((STARTED, 0, None), (PARKED, 1, context(A)), (RESUMED, 100_000, None))

    assert origin(log, 100_001).links == (("park", context(A)),)


def test_the_limits_of_a_trace_also_apply_within_a_segment() -> None:
    """A workflow that never parks must not make an endless trace."""
    assert not is_over(EventCount(Instant(0), FILLING - 1), Instant(AGE_MAX_MS - 1))
    assert is_over(EventCount(Instant(0), FILLING), Instant(0))
    assert is_over(EventCount(Instant(0)), Instant(AGE_MAX_MS))
