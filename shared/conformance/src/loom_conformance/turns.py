"""The calls of one turn: events that travel with a park or with children, and what saves an owner a further call."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, KeyReused, LimitReached, Stale, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.hints import ExecutionParked
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.replay_rules import REPLAY
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Execution, Harness, event, mint_grant_secret
from loom_conformance.waits import child, group, message

SUITE = Suite("turns")

_EVENTS = (event("STEP_COMPLETED", {"result": "é"}, types=RawJson('{"a":1}')), event("order.placed", 2))
_KINDS = ["EXECUTION_STARTED", "STEP_COMPLETED", "order.placed"]


def _children_call(parent: Execution, *keys: str) -> c.StartChildren:
    return replace(parent.children_call(*keys, code_version="0"), events=_EVENTS)


async def _check_as_appended(harness: Harness, execution: Execution) -> None:
    """Check that the log has `_EVENTS` as an append writes them, and that the head has counted all of it."""
    other = await harness.start_owned()
    await other.append(*_EVENTS)
    log, head = await execution.log(), await execution.head()
    for got, wanted in zip(log[1:3], (await other.log())[1:], strict=True):
        check_equal(got, replace(wanted, recorded_at=got.recorded_at, batch_id=None, batch_digest=None))
    check_equal([each.seq for each in log], list(range(1, head.last_seq + 1)), "the sequences")
    check_equal(head.log_bytes, sum(len((each.payload + (each.types or "")).encode()) for each in log), "the bytes")


@SUITE.case
async def a_park_writes_its_events_first_and_once(harness: Harness) -> None:
    """I2, I3: a retry gets the same park. With other events it is another call."""
    execution = await harness.start_owned()
    call = execution.park_call(message("mail"), events=_EVENTS)

    parked = await harness.store.ask(call)

    check_equal(await harness.store.ask(call), parked, "the response to a retry")
    await check_refused(KeyReused, harness.store.ask(replace(call, events=_EVENTS[:1])))
    check_equal(await execution.kinds(), [*_KINDS, "EXECUTION_SUSPENDED"])
    check_equal((parked.park_seq, (await execution.head()).park_seq), (4, 4), "the sequence of the park")
    await _check_as_appended(harness, execution)


@SUITE.case
async def a_park_that_is_answered_at_once_keeps_its_events(harness: Harness) -> None:
    """I16: they come before the message that was waiting."""
    execution = await harness.start_owned()
    await execution.send("mail")

    parked = await execution.park(message("mail"), events=_EVENTS)

    check_equal(parked.answered_seq, 6)
    check_equal(await execution.kinds(), [*_KINDS, "EXECUTION_SUSPENDED", "MESSAGE_CONSUMED", "EXECUTION_RESUMED"])


@SUITE.case
async def a_refused_call_writes_none_of_its_events(harness: Harness) -> None:
    """I2, I21: they pass the same fence, and fail with the call."""
    execution, evicted = await harness.start_owned(), await harness.start_owned()
    await evicted.evict()

    async with harness.check_unchanged(execution, evicted):
        await check_refused(IllegalTransition, execution.park(child("never started"), events=_EVENTS))
        await check_refused(Stale, evicted.park(events=_EVENTS))
        await check_refused(Stale, harness.store.ask(_children_call(evicted, "a")))


@SUITE.case
async def only_ordinary_work_travels_with_another_call(harness: Harness) -> None:
    """I7, I17: otherwise a park could forge an answer or an outcome."""
    execution, limits = await harness.start_owned(), await harness.limits()
    kinds = ("EXECUTION_RESUMED", "EXECUTION_COMPLETED", "CHILD_OUTCOME", "CHILD_STARTED", "MESSAGE_CONSUMED")
    wrong = [(event(kind),) for kind in kinds] + [(event("order.placed", position=1),)]

    async with harness.check_unchanged(execution):
        for call in (execution.park_call(), _children_call(execution, "a")):
            for events in wrong:
                await check_refused(IllegalTransition, harness.store.ask(replace(call, events=events)))
            await check_refused(TooLarge, harness.store.ask(replace(call, events=_EVENTS * limits.append_events)))


@SUITE.case
async def events_of_a_park_leave_the_reserve_of_a_full_log(harness: Harness) -> None:
    """I29: the park alone still fits."""
    execution, limits = await harness.start_owned(), await harness.limits()
    left = limits.log_events - limits.log_reserved - 2
    while left:
        left -= (count := min(left, limits.append_events))
        await execution.append(*["order.placed"] * count)

    await check_refused(LimitReached, execution.park(events=_EVENTS))
    await execution.park(events=_EVENTS[:1])


@SUITE.case
async def children_start_after_their_events_and_once(harness: Harness) -> None:
    """I2, I3: the response also has the parent's pending work."""
    parent = await harness.start_owned()
    await parent.send("mail")
    call = _children_call(parent, "a", "b")

    started = await harness.store.ask(call)

    check_equal(await harness.store.ask(call), started, "the response to a retry")
    check_equal([item and item.seq for item in started.items], [4, 5])
    check_equal(started.pending, c.PendingWork(messages=True))
    check_equal(await parent.kinds(), [*_KINDS, "CHILD_STARTED", "CHILD_STARTED"])
    await _check_as_appended(harness, parent)


@SUITE.case
async def children_with_events_start_together_or_not_at_all(harness: Harness) -> None:
    """I2, I3: if only some started, a retry could write the events again."""
    parent = await harness.start_owned()
    await parent.start_child("b")

    async with harness.check_unchanged(parent):
        started = await harness.store.ask(_children_call(parent, "a", "b"))

    check_equal(started.items, (None, None))


async def _start_family(harness: Harness, ended: str) -> Execution:
    """Return a running parent of the children `a`, `b` and `c`, of which those in `ended` have completed."""
    parent = await harness.start_owned()
    for key in "abc":
        started = await parent.start_child(key)
        if key in ended:
            await started.end(value=key)
    return parent


@SUITE.case
async def a_park_takes_the_outcomes_of_ended_children_if_asked(harness: Harness) -> None:
    """I17, I38: it takes those that it waits for, and needs no supervisor."""
    parent = await _start_family(harness, ended="abc")
    call = parent.park_call(child("a"), child("c"), take_outcomes=True)

    parked = await harness.store.ask(call)

    check_equal(await harness.store.ask(call), parked, "the response to a retry")
    *_, first, second, answer = await parent.log()
    check_equal([each.payload.parse()["outcome"] for each in (first, second)], ["a", "c"])
    check_equal((answer.seq, answer.payload.parse()), (parked.answered_seq, {"wait": "a", "keys": ["a"], "by": "park"}))
    check_equal([edge.consumed_at_seq for edge in (await parent.edges()).values()], [first.seq, None, second.seq])
    await check_refused(Stale, parent.append("STEP_COMPLETED"))


@SUITE.case
async def a_park_takes_no_outcomes_unless_asked(harness: Harness) -> None:
    """I38: earlier workers and other engines expect the supervisor to resume it."""
    parent = await _start_family(harness, ended="a")

    check_equal((await parent.park(child("a"))).answered_seq, None)


@SUITE.case
async def a_park_takes_the_outcomes_of_a_group_only_if_they_are_enough(harness: Harness) -> None:
    """I17, I38: otherwise it parks, and is announced."""
    waiting, done = await _start_family(harness, ended="ab"), await _start_family(harness, ended="ab")

    await waiting.park(group(*"abc"), take_outcomes=True)
    await done.park(group(*"abc", policy=2), take_outcomes=True)

    check_equal([(await each.head()).status for each in (waiting, done)], [Status.PARKED, Status.RUNNING])
    check_equal([(await each.kinds()).count("CHILD_OUTCOME") for each in (waiting, done)], [0, 2])
    check((await done.edges())["c"].ignored, "the member that the group doesn't need is ignored")
    hints = [each.hint for each in await harness.published_hints() if isinstance(each.hint, ExecutionParked)]
    check(any(hint.execution == waiting.ref.execution_id for hint in hints), "the park is announced")


@SUITE.case
async def a_poll_returns_pending_work(harness: Harness) -> None:
    """H14: the owner needn't read an empty inbox, and doesn't miss a message that came before its claim."""
    idle, busy = await harness.start(), await _start_family(harness, ended="abc")
    await busy.send("mail")
    await busy.release()
    poll = c.ClaimRunnable(
        namespace=harness.namespace,
        queue=harness.queue,
        workflows=(f"{WORKFLOW}@0",),
        max=2,
        grant_secret=mint_grant_secret(),
        owner="a worker",
        replay=REPLAY,
    )

    claims = await harness.store.ask(poll)

    pending = {item.head.ref: item.pending for item in claims.items}
    check_equal(pending, {idle.ref: c.PendingWork(), busy.ref: c.PendingWork(messages=True, outcomes=True)})
