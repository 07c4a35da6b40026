"""Traces: events, hints and the head keep the trace of the call that wrote them.

Other spans may lie between the caller and the store, so cases compare traces, never spans.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from opentelemetry import trace
from opentelemetry.trace import NonRecordingSpan, SpanContext, TraceFlags
from opentelemetry.trace.span import TraceState

from loom.kernel import calls as c
from loom.kernel.model.hints import ChildDone, ExecutionParked, Hint, NotifyResume
from loom.tracing import LENGTH
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.harness import WORKFLOW, Execution, Harness, event, mint, mint_grant_secret
from loom_conformance.subject import NotReachable
from loom_conformance.waits import child, message, timer

SUITE = Suite("tracing")


@contextmanager
def start_trace(harness: Harness, length: str = "") -> Iterator[str]:
    """Run the block in a new trace. Yields its id. Raises `NotReachable` if traces don't reach the store.

    `length` says how long the trace is already, in the form in which a running execution sends it.
    """
    if not harness.subject.traced:
        raise NotReachable("needs a caller whose trace reaches the store")
    context = SpanContext(
        secrets.randbits(128) | 1,
        secrets.randbits(64) | 1,
        is_remote=False,
        trace_flags=TraceFlags(TraceFlags.SAMPLED),
        trace_state=TraceState([(LENGTH, length)] if length else ()),
    )
    with trace.use_span(NonRecordingSpan(context)):
        yield trace.format_trace_id(context.trace_id)


def parse_trace_id(traceparent: str | None) -> str | None:
    """Return the trace id of a W3C `traceparent`: `00-<trace>-<span>-<flags>`."""
    return None if traceparent is None else traceparent.split("-")[1]


async def _read_traces(execution: Execution) -> list[tuple[str, str | None]]:
    """Return the kind and the trace of each event."""
    return [(each.kind, parse_trace_id(each.traceparent)) for each in await execution.log()]


async def _read_head_trace(execution: Execution) -> str | None:
    return parse_trace_id((await execution.head()).traceparent)


async def _read_hint_traces(
    harness: Harness, kind: type[Hint], key: str, label: Callable[[Any], object]
) -> dict[Any, str | None]:
    """Return the traces of all hints with this kind and key. `label` names each of them in the result."""
    return {
        label(envelope.hint): parse_trace_id(envelope.traceparent)
        for envelope in await harness.published_hints()
        if isinstance(envelope.hint, kind) and envelope.hint.key == key
    }


def _key(execution: Execution) -> str:
    return f"{execution.ref.namespace}/{execution.ref.execution_id}"


@SUITE.case
async def every_event_keeps_the_trace_of_its_call(harness: Harness) -> None:
    """Every event keeps the trace of the call that wrote it."""
    with start_trace(harness) as started:
        execution = await harness.start()
    await execution.claim()
    with start_trace(harness) as appended:
        await execution.append("STEP_STARTED", "STEP_COMPLETED")
    with start_trace(harness) as parked:
        await execution.park(timer(0))
    with start_trace(harness) as resumed:
        await execution.resume()
    await execution.claim()
    with start_trace(harness) as ended:
        await execution.append(event("EXECUTION_COMPLETED"))

    check_equal(
        await _read_traces(execution),
        [
            ("EXECUTION_STARTED", started),
            ("STEP_STARTED", appended),
            ("STEP_COMPLETED", appended),
            ("EXECUTION_SUSPENDED", parked),
            ("EXECUTION_RESUMED", resumed),
            ("EXECUTION_COMPLETED", ended),
        ],
    )


@SUITE.case
async def copied_events_have_the_trace_of_the_resume(harness: Harness) -> None:
    """A copied outcome or message gets the trace of the call that resumed the execution."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.end()
    await parent.park(child("kid"))
    with start_trace(harness) as resumed:
        await parent.resume("kid", "kid")
    receiver = await harness.start_parked(message("mail"))
    with start_trace(harness) as sent:
        await receiver.send("mail")

    check_equal((await _read_traces(parent))[-2:], [("CHILD_OUTCOME", resumed), ("EXECUTION_RESUMED", resumed)])
    check_equal((await _read_traces(receiver))[-2:], [("MESSAGE_CONSUMED", sent), ("EXECUTION_RESUMED", sent)])


@SUITE.case
async def events_of_operators_and_batches_keep_their_trace(harness: Harness) -> None:
    """Batches, audit events, cancel requests, evictions and an operator's end keep their trace, too."""
    execution = await harness.start_owned()
    item = c.AppendItem(
        execution_id=execution.ref.execution_id, credential=execution.held_credential, events=(event("STEP_STARTED"),)
    )
    with start_trace(harness) as batched:
        await harness.store.ask(c.AppendBatch(namespace=harness.namespace, batch_id=mint(), items=(item,)))
    with start_trace(harness) as annotated:
        await execution.note()
    with start_trace(harness) as cancelled:
        await execution.cancel()
    with start_trace(harness) as evicted:
        await execution.evict()
    with start_trace(harness) as failed:
        await execution.fail()

    traces = [kept for _, kept in await _read_traces(execution)]
    check_equal(traces[1:], [batched, annotated, cancelled, evicted, failed])


@SUITE.case
async def a_claim_returns_the_trace_of_the_newest_start_or_resume(harness: Harness) -> None:
    """A claim returns the trace of the newest STARTED or RESUMED, which began the part that the owner runs next."""
    with start_trace(harness) as started:
        execution = await harness.start()
    with start_trace(harness):
        first = await execution.claim()
    with start_trace(harness):
        await execution.append("STEP_STARTED")
        await execution.park(timer(0))
    check_equal((parse_trace_id(first.head.traceparent), await _read_head_trace(execution)), (started, started))
    with start_trace(harness) as resumed:
        await execution.resume()

    with start_trace(harness):
        claims = await harness.store.ask(
            c.ClaimRunnable(
                namespace=harness.namespace,
                queue=harness.queue,
                workflows=(f"{WORKFLOW}@0",),
                max=1,
                grant_secret=mint_grant_secret(),
                owner=mint("owner"),
            )
        )

    check_equal([parse_trace_id(claimed.head.traceparent) for claimed in claims.items], [resumed])


@SUITE.case
async def a_message_resumes_in_the_trace_of_its_sender(harness: Harness) -> None:
    """After a message resumed an execution, its head has the trace of the sender."""
    receiver = await harness.start_parked(message("mail"))

    with start_trace(harness) as sent:
        await receiver.send("mail")

    check_equal(await _read_head_trace(receiver), sent)


@SUITE.case
async def the_next_link_begins_in_the_trace_of_the_continuation(harness: Harness) -> None:
    """The next link begins in the trace of the call that continued the last one."""
    with start_trace(harness) as started:
        execution = await harness.start()
    await execution.claim()
    with start_trace(harness) as continued:
        following = await execution.continue_as_new()

    check_equal((await _read_head_trace(execution.ended_link), await _read_head_trace(following)), (started, continued))
    check_equal((await _read_traces(execution.ended_link))[-1], ("EXECUTION_CONTINUED", continued))
    check_equal(await _read_traces(following), [("EXECUTION_STARTED", continued)])


@SUITE.case
async def a_start_records_the_length_of_its_trace(harness: Harness) -> None:
    """An execution started from a long trace records its length, so that the next ones can begin a new trace."""
    parent = await harness.start_owned()
    with start_trace(harness, "7.1700000000000"):
        execution, kid = await harness.start(), await parent.start_child("kid")
    with start_trace(harness):
        first = await harness.start()

    traces = [(await started.log())[0].payload.parse().get("trace") for started in (execution, kid, first)]
    length = {"events": 7, "since": 1_700_000_000_000}
    check_equal(traces, [length, length, None])


@SUITE.case
async def a_hint_keeps_the_trace_of_its_call(harness: Harness) -> None:
    """A hint keeps the trace of the call that caused it."""
    with start_trace(harness) as started:
        execution = await harness.start()
    await execution.claim()
    with start_trace(harness) as released:
        await execution.release()
    await execution.claim_when_due()
    with start_trace(harness) as parked:
        await execution.park(timer(0), message("mail"))
    with start_trace(harness) as sent:
        await execution.send("mail")
    await execution.claim()
    await execution.park(timer(0))
    with start_trace(harness) as resumed:
        await execution.resume()

    runnable = await _read_hint_traces(harness, NotifyResume, _key(execution), lambda hint: hint.reason)
    parks = await _read_hint_traces(harness, ExecutionParked, _key(execution), lambda hint: hint.wait_kinds)
    check_equal(runnable, {"started": started, "released": released, "send": sent, "resume": resumed})
    check_equal((parks["message", "timer"], parks[()]), (parked, sent))


@SUITE.case
async def a_hint_about_a_childs_end_has_the_childs_trace(harness: Harness) -> None:
    """The hint about a child's end has the trace in which the child was last started or resumed."""
    parent = await harness.start_owned()
    with start_trace(harness) as begun:
        first, second = await parent.start_child("first"), await parent.start_child("second")
    await second.claim()
    await second.park(timer(0))
    with start_trace(harness) as resumed:
        await second.resume()
    with start_trace(harness) as elsewhere:
        await first.end()
        await second.end()

    hints = await _read_hint_traces(harness, ChildDone, _key(parent), lambda hint: hint.child_key)
    check_equal(hints, {"first": begun, "second": resumed})
    check(
        (await _read_traces(first))[-1] == ("EXECUTION_COMPLETED", elsewhere),
        "the end itself has the trace of its call",
    )


@SUITE.case
async def a_retry_is_recognised_in_another_trace(harness: Harness) -> None:
    """I3: a retry is recognised in another trace. It writes nothing, and the first trace stays."""
    execution = await harness.start_owned()
    call = execution.append_call("STEP_STARTED")
    with start_trace(harness) as first:
        answer = await harness.store.ask(call)
    with start_trace(harness):
        again = await harness.store.ask(call)
    with start_trace(harness):
        start = harness.start_call()
        started = await harness.store.ask(start)
    with start_trace(harness):
        started_again = await harness.store.ask(start)

    check_equal((again.first_seq, started_again), (answer.first_seq, started))
    check_equal((await _read_traces(execution))[1:], [("STEP_STARTED", first)])
