"""Work that hasn't begun or waits for its time: its lists, the end of a delay, and the cancel of many starts."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import Gone, IllegalTransition, Invalid, TooLarge
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.hints import NotifyResume
from loom.kernel.store.rates import PLACE, WAIT_PREFIX
from loom.stores.event_store import iterate_pages
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.flow import check_polled
from loom_conformance.harness import Execution, Harness, event, mint
from loom_conformance.waits import timer

SUITE = Suite("upcoming")
HOUR_MS = 3_600_000
STEP = "0/prüfe/0"


def _run_now_call(execution: Execution) -> c.RunNow:
    return c.RunNow(**execution.seen, batch_id=mint())


async def _cancel_unbegun(harness: Harness, *executions: Execution) -> tuple[str, ...]:
    items = tuple(
        c.SeenRun(execution_id=each.ref.execution_id, incarnation=each.ref.incarnation) for each in executions
    )
    return (await harness.store.ask(c.CancelUnbegun(namespace=harness.namespace, items=items, reason="late"))).cancelled


async def _list(harness: Harness, kind: c.UpcomingKind, **filters: Any) -> list[c.UpcomingItem]:
    """Follow the cursors through pages of one."""
    call = c.ListUpcoming(namespace=harness.namespace, kind=kind, limit=1, **filters)
    return [item async for page in iterate_pages(harness.store.ask, call) for item in page.items]


async def _check_list(harness: Harness, kind: c.UpcomingKind, wanted: list[Execution], **filters: Any) -> None:
    found = [item.head.incarnation for item in await _list(harness, kind, **filters)]
    check_equal(found, [each.ref.incarnation for each in wanted], f"the list {kind} with {filters}")


async def _fail_attempt(execution: Execution, step: str, attempt: int = 1) -> None:
    failure = {"type": "OSError", "message": f"no route\nin attempt {attempt}"}
    payload = {"command": step, "attempt": attempt, "failure": failure, "at": 0, "retry_at": 0}
    await execution.append(event("STEP_RETRIED", payload))


async def _start_retrying(harness: Harness, delay_ms: int, step: str = STEP, **members: Any) -> Execution:
    execution = await harness.start_owned(**members)
    await _fail_attempt(execution, step)
    await execution.park(timer(delay_ms, id=step))
    return execution


async def _rerun_cancelled(harness: Harness, execution: Execution) -> Execution:
    await execution.cancel()
    rerun = await harness.store.ask(c.Rerun(**execution.seen))
    assert rerun.execution is not None
    return await execution.read_execution(rerun.execution)


async def _start_replacement(harness: Harness) -> Execution:
    """Start a run that waits for the cleanup of the run with its id."""
    old = await harness.start_owned()
    started = await harness.store.ask(harness.start_call(execution_id=old.ref.execution_id, if_exists="replace"))
    successor = (await old.head()).successor
    assert successor is not None
    waiting = replace(started.execution, execution_id=f"{old.ref.execution_id}~{int(successor)}")  # type: ignore[arg-type]
    return await old.read_execution(waiting)


@SUITE.case
async def run_now_lets_a_poll_claim_a_delayed_start(harness: Harness) -> None:
    """Also in a group, and for a debounced start. The log records the former time."""
    for members in (
        {"delay_ms": HOUR_MS},
        {"delay_ms": HOUR_MS, "group": "g"},
        {"debounce_ms": HOUR_MS, "if_exists": "again"},
    ):
        execution = await harness.start(**members)
        was_due_at = (await execution.head()).not_before
        await check_polled(harness)

        ended = await harness.store.ask(_run_now_call(execution))

        last = (await execution.log())[-1]
        check_equal(ended.seq, last.seq, "the sequence in the response")
        check_equal(last.payload.parse(), {"run_now": {"was_due_at": was_due_at}}, "the last event")
        check_equal((await execution.head()).not_before, last.recorded_at, "the new time")
        await check_polled(harness, execution)


@SUITE.case
async def run_now_wakes_the_polls(harness: Harness) -> None:
    """A poll would otherwise sleep until its own timeout."""
    execution = await harness.start(delay_ms=HOUR_MS)

    ended = await harness.store.ask(_run_now_call(execution))

    hints = (envelope.hint for envelope in await harness.published_hints())
    woken = [each.sequence for each in hints if isinstance(each, NotifyResume) and each.queue == harness.queue]
    check(ended.seq in woken, "the call writes a hint for the queue")


@SUITE.case
async def a_second_run_now_changes_nothing(harness: Harness) -> None:
    """I3: a retry gets the first response, also after a claim. A further call keeps the position in the queue."""
    execution = await harness.start(delay_ms=HOUR_MS)
    call = _run_now_call(execution)
    first = await harness.store.ask(call)
    await harness.pass_time(2)

    async with harness.check_unchanged(execution):
        check_equal((await harness.store.ask(_run_now_call(execution))).seq, None, "the event of a further call")
    await execution.claim()
    async with harness.check_unchanged(execution):
        check_equal(await harness.store.ask(call), first, "the response to a retry")


@SUITE.case
async def run_now_covers_a_rerun_that_has_kept_its_delay(harness: Harness) -> None:
    """A rerun of a start whose delay an operator has ended doesn't get the delay back."""
    kept = await _rerun_cancelled(harness, await harness.start(delay_ms=HOUR_MS))
    await check_polled(harness)
    await harness.store.ask(_run_now_call(kept))
    await check_polled(harness, kept)

    hurried = await harness.start(delay_ms=HOUR_MS)
    await harness.store.ask(_run_now_call(hurried))
    await check_polled(harness, await _rerun_cancelled(harness, hurried))


@SUITE.case
async def run_now_ends_no_other_wait(harness: Harness) -> None:
    """I71: a replacement must not run beside the run that has its id. Each refusal names its cause."""
    released = await harness.start_owned()
    await released.release(delay_ms=HOUR_MS)
    refused = (
        ("another run", await _start_replacement(harness)),
        ("already begun", released),
        ("already begun", await harness.start_parked(timer(HOUR_MS))),
        ("already ended", await harness.start_ended()),
    )
    for cause, execution in refused:
        async with harness.check_unchanged(execution):
            error = await check_refused(IllegalTransition, harness.store.ask(_run_now_call(execution)))
        check(cause in error.detail, f"the refusal has the words {cause!r}")

    delayed = await harness.start(delay_ms=HOUR_MS)
    await check_refused(Gone, harness.store.ask(replace(_run_now_call(delayed), incarnation=released.ref.incarnation)))


@SUITE.case
async def run_now_lifts_no_quarantine(harness: Harness) -> None:
    """The delays of a quarantine protect the workers."""
    execution = await harness.start_quarantined()
    await execution.claim()
    await execution.release(delay_ms=HOUR_MS)

    async with harness.check_unchanged(execution):
        error = await check_refused(IllegalTransition, harness.store.ask(_run_now_call(execution)))

    check("quarantined" in error.detail, "the refusal names the quarantine")


@SUITE.case
async def delayed_starts_are_listed_by_their_time(harness: Harness) -> None:
    """Without other namespaces, starts that are due, and executions that have begun. The needs count the same ones."""
    harness.namespace = Namespace(mint("other"))
    await harness.start(delay_ms=HOUR_MS)
    harness.namespace = Namespace(mint("delayed"))
    replacement = await _start_replacement(harness)
    late = await harness.start(delay_ms=3 * HOUR_MS, workflow="remind", group="g")
    rerun = await _rerun_cancelled(harness, await harness.start(delay_ms=2 * HOUR_MS))
    soon = await harness.start(delay_ms=HOUR_MS, execution_id="soon")
    await harness.start(delay_ms=0)
    await (await harness.start_owned()).release(delay_ms=HOUR_MS)

    await _check_list(harness, "scheduled", [soon, rerun, late, replacement])
    await _check_list(harness, "scheduled", [late], workflow="remind")
    await _check_list(harness, "scheduled", [soon], id_prefix="so")
    first, *_, last = await _list(harness, "scheduled")
    check_equal(first.due_at, (await soon.head()).not_before, "the time of the first start")
    check_equal(last.due_at, None, "the time of a replacement")
    needs = await harness.store.ask(c.ListNamespaceNeeds(namespace=harness.namespace))
    check("4 starting later" in needs.others, f"{needs.others!r} counts the delayed starts")


@SUITE.case
async def waiting_retries_are_listed_with_their_errors(harness: Harness) -> None:
    """Without sleeps and other namespaces. Timeouts and later events hide no retry, and neither does a step's name."""
    harness.namespace = Namespace(mint("other"))
    await _start_retrying(harness, HOUR_MS)
    harness.namespace = Namespace(mint("retrying"))
    named_sleep = await _start_retrying(harness, 4 * HOUR_MS, "0/sleep/0", workflow="step:mail")
    slow = await harness.start_owned(execution_id="slow")
    await _fail_attempt(slow, STEP)
    await slow.park(timer(5 * HOUR_MS, id=WAIT_PREFIX + PLACE))
    sleeping = await harness.start_owned()
    await _fail_attempt(sleeping, STEP)
    await sleeping.park(timer(HOUR_MS, id="0/sleep/0"))
    busy = await harness.start_owned()
    await _fail_attempt(busy, STEP, 1)
    await _fail_attempt(busy, STEP, 2)
    await _fail_attempt(busy, "0.1/other/0")
    await busy.append(*["STEP_COMPLETED"] * 10)
    await busy.park(timer(HOUR_MS, id="0/timeout/0"), timer(2 * HOUR_MS, id=STEP))

    await _check_list(harness, "retrying", [busy, named_sleep, slow])
    await _check_list(harness, "retrying", [named_sleep], workflow="mail")
    await _check_list(harness, "retrying", [slow], id_prefix="sl")
    first = (await _list(harness, "retrying"))[0]
    check_equal(first.step, STEP, "the step")
    check_equal(first.attempt, 2, "the attempt")
    check_equal(first.error, "OSError: no route in attempt 2", "the error")
    check_equal(first.due_at, (first.head.wake_at or 0) + HOUR_MS, "the time of the retry, after that of the timeout")


@SUITE.case
async def one_call_cancels_many_starts(harness: Harness) -> None:
    """I3, I57: each ends as after a cancel of its own, no poll gets it, and a retry changes nothing."""
    starts = [await harness.start(), await harness.start(group="g"), await harness.start(delay_ms=HOUR_MS)]
    alone, spared = await harness.start(), await harness.start(group="g")
    await alone.cancel(reason="late")

    cancelled = await _cancel_unbegun(harness, *starts)

    check_equal(cancelled, tuple(each.ref.execution_id for each in starts), "the cancelled ids")
    for execution in starts:
        check_equal((await execution.head()).status, Status.CANCELLED, "the status")
        check_equal((await execution.log())[-1].payload, (await alone.log())[-1].payload, "the last event")
    await check_polled(harness, spared)
    async with harness.check_unchanged(*starts):
        check_equal(await _cancel_unbegun(harness, *starts), cancelled, "the response to a retry")


@SUITE.case
async def a_cancel_of_many_leaves_out_what_needs_more(harness: Harness) -> None:
    """I41, I71: others may have to clean up, to tell a parent, or to pass their id on. A later run is spared, too."""
    parent, attached = await harness.start_owned(), await harness.start()
    await parent.attach("attached", attached)
    left = [
        parent,
        attached,
        await parent.start_child("started"),
        await (await harness.start_owned()).continue_as_new(),
        await _rerun_cancelled(harness, await harness.start()),
        await harness.start(if_exists="again"),
        await harness.start_ended(),
    ]
    deleted = await harness.start_deleted()
    recreated = await deleted.recreate()

    async with harness.check_unchanged(*left, recreated):
        cancelled = await _cancel_unbegun(harness, *left, deleted, harness.unknown_execution())

    check_equal(cancelled, (), "the cancelled ids")


@SUITE.case
async def a_cancel_of_many_has_up_to_a_hundred_distinct_ids(harness: Harness) -> None:
    """A refused call cancels nothing."""
    execution = await harness.start()
    unknown = [harness.unknown_execution() for _ in range(c.UNBEGUN_MAX)]

    async with harness.check_unchanged(execution):
        await check_refused(Invalid, _cancel_unbegun(harness, execution, execution))
        await check_refused(TooLarge, _cancel_unbegun(harness, execution, *unknown))
