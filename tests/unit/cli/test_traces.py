from dataclasses import replace

from loom.kernel.model.events import Event, NewEvent
from loom.kernel.model.parks import Message, MessageWait
from loom_cli.commands.trace import TraceLink, list_traces, traces_table
from tests.fixtures.cli.nouns import an_event
from tests.fixtures.cli.shell import Shell
from tests.fixtures.traces import in_span, trace_of_span

A, B, C = "a" * 32, "b" * 32, "c" * 32
PAID = MessageWait(id="paid", message=Message(name="paid", key="7"))


def log(*kinds_and_traces: tuple[str, str | None]) -> list[Event]:
    """Return events in order, each with this trace."""
    return [
        replace(an_event(kind, seq=seq), traceparent=trace and f"00-{trace}-{seq:016x}-01")
        for seq, (kind, trace) in enumerate(kinds_and_traces, 1)
    ]


def summarise_traces(
    *kinds_and_traces: tuple[str, str | None],
) -> list[tuple[str, tuple[int, ...], list[tuple[str, str]]]]:
    """Return trace id, segments and links of each trace."""
    traces = list_traces(log(*kinds_and_traces))
    return [(each.trace_id, each.segments, [(link.what, link.to) for link in each.links]) for each in traces]


def test_a_short_park_stays_in_one_trace() -> None:
    """A segment that begins soon after its cause continues the same trace."""
    assert summarise_traces(
        ("EXECUTION_STARTED", A),
        ("STEP_COMPLETED", A),
        ("EXECUTION_SUSPENDED", A),
        ("CHILD_OUTCOME", A),
        ("EXECUTION_RESUMED", A),
        ("EXECUTION_COMPLETED", A),
    ) == [(A, (1, 2), [])]


def test_a_long_park_starts_a_new_trace_that_links_to_the_first() -> None:
    """It links to the park, and to its cause if that belongs to a third trace."""
    before = [("EXECUTION_STARTED", A), ("EXECUTION_SUSPENDED", A)]

    assert summarise_traces(*before, ("EXECUTION_RESUMED", B), ("STEP_COMPLETED", B)) == [
        (A, (1,), []),
        (B, (2,), [("park", A)]),
    ]
    assert summarise_traces(*before, ("EXECUTION_RESUMED", B), ("STEP_COMPLETED", C)) == [
        (A, (1,), []),
        (B, (2,), [("park", A)]),
        (C, (2,), [("park", A), ("cause", B)]),
    ]


def test_events_written_with_a_resume_belong_to_the_new_segment() -> None:
    """I16: an outcome and a message are written with their RESUMED. A late event of the old owner is not."""
    (first, second) = list_traces(
        log(
            ("EXECUTION_STARTED", A),
            ("EXECUTION_SUSPENDED", A),
            ("STEP_COMPLETED", A),
            ("MESSAGE_CONSUMED", B),
            ("EXECUTION_RESUMED", B),
        )
    )

    assert (first.segments, first.events, first.last_seq) == ((1,), 3, 3)
    assert (second.segments, second.events, second.first_seq) == ((2,), 2, 4)


def test_the_first_segment_after_a_late_claim_links_to_the_start() -> None:
    """The same holds for a delayed start and for the next run of a chain."""
    assert summarise_traces(("EXECUTION_STARTED", A), ("STEP_COMPLETED", B)) == [
        (A, (1,), []),
        (B, (1,), [("cause", A)]),
    ]


def test_events_from_outside_a_segment_have_no_links() -> None:
    """A cancel request and a note belong to the traces of their callers."""
    beside = [("EXECUTION_CANCEL_REQUESTED", B), ("ANNOTATED", C)]

    assert summarise_traces(("EXECUTION_STARTED", A), *beside) == [(A, (1,), []), (B, (1,), []), (C, (1,), [])]


def test_events_without_a_traceparent_belong_to_no_trace() -> None:
    """Tracing was off for these events."""
    untraced = ("EXECUTION_SUSPENDED", None)

    assert summarise_traces(("EXECUTION_STARTED", None), untraced) == []
    assert summarise_traces(untraced, ("EXECUTION_RESUMED", B)) == [(B, (2,), [])]


def test_trace_table_shows_complete_ids() -> None:
    """Users paste them into the search of their tracing system."""
    (_, row) = traces_table(list_traces(log(("EXECUTION_STARTED", A), ("STEP_COMPLETED", B)))).rows

    assert (row[0], row[-1]) == (B, f"cause {A}")


async def test_trace_lists_the_traces_of_an_execution(shell: Shell) -> None:
    """`loom trace ID` prints them, and `--json` has the same."""
    with in_span(0):
        await shell.start("o-1")
    owner = await shell.claim("o-1")
    with in_span(4):
        await shell.append(owner, NewEvent(kind="x"))
        await shell.park(owner, PAID)
    with in_span(6):
        await shell("send", "o-1", "paid", "--key", "7")

    result = await shell("trace", "o-1")
    document = (await shell("trace", "o-1", "--json")).document

    assert result.exit == 0
    assert result.out.count(trace_of_span(0)) == 2
    assert document["execution"]["execution_id"] == "o-1"
    assert [(each["trace_id"], each["segments"], each["events"]) for each in document["traces"]] == [
        (trace_of_span(0), [1], 1),
        (trace_of_span(4), [1], 2),
        (trace_of_span(6), [2], 2),
    ]
    assert document["traces"][1]["links"] == [{"what": "cause", "to": trace_of_span(0)}]
    assert document["traces"][2]["links"] == [{"what": "park", "to": trace_of_span(4)}]


async def test_trace_of_an_untraced_execution_names_the_setting(shell: Shell) -> None:
    """The table is empty, and the command exits with 0."""
    await shell.start("o-1")

    result = await shell("trace", "o-1")

    assert result.exit == 0
    assert "OTEL_EXPORTER_OTLP_ENDPOINT" in result.err


def test_each_trace_link_is_listed_once() -> None:
    """Links belong to a trace, not to its events."""
    (_, later) = list_traces(
        log(("EXECUTION_STARTED", A), ("STEP_STARTED", B), ("STEP_COMPLETED", B), ("EXECUTION_COMPLETED", B))
    )

    assert later.links == (TraceLink(what="cause", to=A),)
