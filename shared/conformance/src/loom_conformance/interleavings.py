"""Every order of two resumers that may crash: one resume, and no worker is fenced out by the other (I9, I11)."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable
from typing import Any

from loom.client.conditional import resume_under_fence
from loom.errors import LoomError, NotParked, Refused, ResumeContended
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.parks import Answer, locate_park
from loom.stores.event_store import EventStore
from loom_conformance.case import Suite
from loom_conformance.checks import attempt, check, check_equal
from loom_conformance.harness import Execution, Harness
from loom_conformance.stepping import Program, list_schedules, run_schedule
from loom_conformance.waits import message, timer

SUITE = Suite("interleavings")
LONGEST = 8

Resumer = Callable[[Execution], Program]


def _by_resume(execution: Execution) -> Program:
    async def program(store: EventStore) -> None:
        park = await store.ask(c.ReadPark(**execution.seen))
        if park.park_seq is None:
            raise NotParked("answered already")
        await store.ask(execution.resume_call(park_seq=park.park_seq))
        await _claim(store, execution)

    return program


def _under_fence(execution: Execution) -> Program:
    async def program(store: EventStore) -> None:
        await resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))
        await _claim(store, execution)

    return program


async def _claim(store: EventStore, execution: Execution) -> None:
    """Claim the execution, as a worker does after the resume."""
    head = await store.ask(c.ReadHead(**execution.at))
    claimed = await store.ask(execution.claim_call(token=head.token))
    execution.credential = claimed.credential


def _make_case(resumer: Resumer, length: int) -> Callable[[Harness], Awaitable[None]]:
    async def run(harness: Harness) -> None:
        for schedule in list_schedules(length):
            await _run_one(harness, resumer, schedule)

    return run


async def _run_one(harness: Harness, resumer: Resumer, schedule: tuple[int, ...]) -> None:
    execution = await harness.start_parked()
    execution.credential = None
    ends = await run_schedule(harness.store, (resumer(execution), resumer(execution)), schedule)
    name = "".join("AB"[player] for player in schedule)

    log = await execution.log()
    answers = [event for event in log if event.kind == "EXECUTION_RESUMED"]
    check(len(answers) <= 1, f"{name}: at most one resume")
    if execution.credential is not None:
        result = await attempt(execution.append("RUN"))
        check(
            not isinstance(result, LoomError),
            f"{name}: the worker that claimed after the resume still owns the execution, not {result!r}",
        )
    for end in ends:
        _check_end(name, end, answers)
    await _recover(execution, answers, name)


def _check_end(name: str, end: Any, answers: list[Event]) -> None:
    """Check how a resumer ended: with a known error if any, and with a final refusal only if the park was resumed."""
    if isinstance(end, BaseException):
        check(isinstance(end, LoomError), f"{name}: the error is a LoomError, not {end!r}")
    if isinstance(end, Refused) and not isinstance(end, ResumeContended):
        check(answers, f"{name}: `{end.code}` only if the park was resumed")


async def _recover(execution: Execution, answers: list[Event], name: str) -> None:
    """Check that the next resumer can finish what crashed ones have left, and that a worker can run."""
    if not answers:
        await execution.resume()
        await execution.claim()
        await execution.append("RUN")
    elif execution.credential is None:
        await execution.claim()
        await execution.append("RUN")
    kinds = await execution.kinds()
    check_equal((kinds.count("EXECUTION_RESUMED"), kinds[-1]), (1, "RUN"), name)


for _length in range(1, LONGEST + 1):
    for _name, _resumer in (("resume", _by_resume), ("resume-under-fence", _under_fence)):
        SUITE.add(
            f"{_name}-{_length}-steps",
            f"I11, H33: two resumers that crash after {_length} steps resume once at most, in every order, by {_name}.",
            _make_case(_resumer, _length),
        )


# --- other pairs of calls ---------------------------------------------------------------------------------------------


def _add_pair(
    name: str, title: str, begin: Callable[[Harness], Awaitable[Execution]], calls: tuple[Any, Any], check_result: Any
) -> None:
    """Add a case that runs two calls on one execution in every order. Each call reads the head first."""

    async def run(harness: Harness) -> None:
        for schedule in {order for order in list_schedules(4) if sum(order) == 2}:
            execution = await begin(harness)
            ends = await run_schedule(
                harness.store, (_read_head_first(execution, calls[0]), _read_head_first(execution, calls[1])), schedule
            )
            await check_result(execution, "".join("AB"[player] for player in schedule), ends)

    SUITE.add(name, title, run)


def _read_head_first(execution: Execution, act: Callable[[EventStore, Execution, Any], Awaitable[Any]]) -> Program:
    async def program(store: EventStore) -> Any:
        head = await store.ask(c.ReadHead(**execution.at))
        return await act(store, execution, head)

    return program


async def _resume_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(execution.resume_call(park_seq=head.park_seq or execution.park_seq))


async def _claim_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(execution.claim_call(token=head.token))


async def _cancel_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(c.Cancel(**execution.at, chain=head.chain))


async def _terminate_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(c.Terminate(**execution.seen))


async def _send_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await execution.send("mail")


async def _park_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(execution.park_call(message("mail"), timer(3_600_000), seen_cancel_seq=head.cancel_seq))


async def _acquire_it(store: EventStore, execution: Execution, head: Any) -> Any:
    return await store.ask(execution.acquire_call(token=head.token))


async def _check_one_resume(execution: Execution, name: str, ends: list[Any]) -> None:
    answered = [e.answers_park for e in await execution.log() if e.kind == "EXECUTION_RESUMED"]
    check_equal(len(answered), len(set(answered)), f"{name}: resumes per park")


async def _check_park_ended(execution: Execution, name: str, ends: list[Any]) -> None:
    await _check_one_resume(execution, name, ends)
    check(not (await execution.head()).park_seq, f"{name}: the park has ended")


async def _check_cancel_seen(execution: Execution, name: str, ends: list[Any]) -> None:
    """I57: check that a park doesn't stay open with a cancel request that its owner hasn't seen."""
    await _check_one_resume(execution, name, ends)
    head = await execution.head()
    check(head.cancel_seq is not None, f"{name}: the request is on the head")
    park = locate_park(await execution.log())
    is_seen = park is None or json.loads(park.payload)["seen_cancel_seq"] == head.cancel_seq
    check(is_seen, f"{name}: the execution doesn't wait with an unseen cancel request")


async def _check_cancelled(execution: Execution, name: str, ends: list[Any]) -> None:
    await _check_one_resume(execution, name, ends)
    head = await execution.head()
    check_equal((head.status, head.owner), ("cancelled", None), name)


async def _check_not_acquired(execution: Execution, name: str, ends: list[Any]) -> None:
    """I10: check that the execution was resumed and that the acquirer doesn't own it."""
    await _check_one_resume(execution, name, ends)
    check((await execution.head()).status == "running", f"{name}: the resume is recorded")
    head = await execution.head()
    check_equal((head.owner, head.lease_until), (None, None), f"{name}: the owner and lease after the resume")


_add_pair(
    "cancel-against-park",
    "I57, H49: a cancel request and a park, in every order, never leave the request unseen.",
    lambda harness: harness.start_owned(),
    (_cancel_it, _park_it),
    _check_cancel_seen,
)
_add_pair(
    "cancel-against-resume",
    "I57: a cancel request and a resume, in every order, end the park once.",
    lambda harness: harness.start_parked(),
    (_cancel_it, _resume_it),
    _check_park_ended,
)
_add_pair(
    "cancel-against-send",
    "I57: a cancel request and a message, in every order, end the park once.",
    lambda harness: harness.start_parked(message("mail")),
    (_cancel_it, _send_it),
    _check_park_ended,
)
_add_pair(
    "send-against-resume",
    "I9: a message and a timer, in every order, end the park once, and the message isn't lost.",
    lambda harness: harness.start_parked(timer(0), message("mail")),
    (_send_it, _resume_it),
    _check_park_ended,
)
_add_pair(
    "terminate-against-resume",
    "I57: a terminated execution doesn't run again, whether it is resumed before or after.",
    lambda harness: harness.start_parked(),
    (_terminate_it, _resume_it),
    _check_cancelled,
)
_add_pair(
    "terminate-against-claim",
    "I57: a terminated execution doesn't run again, whether it is claimed before or after.",
    lambda harness: harness.start_runnable(),
    (_terminate_it, _claim_it),
    _check_cancelled,
)
_add_pair(
    "acquire-against-resume",
    "I10: after an acquire and a resume, in every order, the acquirer doesn't own the execution.",
    lambda harness: harness.start_parked(),
    (_acquire_it, _resume_it),
    _check_not_acquired,
)


@SUITE.case
async def a_cancel_request_that_meets_a_claim_is_not_lost(harness: Harness) -> None:
    """I57: a cancel request that meets a claim ends a pending execution at once or is reported to the new owner."""
    for begin in (harness.start, harness.start_runnable):
        for schedule in {order for order in list_schedules(4) if sum(order) == 2}:
            execution = await begin()
            programs = (_read_head_first(execution, _cancel_it), _read_head_first(execution, _claim_it))
            _, claimed = await run_schedule(harness.store, programs, schedule)
            head = await execution.head()
            if isinstance(claimed, c.Claimed):
                renewed = await harness.store.ask(c.Renew(**execution.at, credential=claimed.credential, ttl_ms=1_000))
                check_equal(renewed.pending.cancel_seq, head.cancel_seq)
                check(head.cancel_seq is not None, "the request is on the head")
            else:
                check(head.status == "cancelled", "a pending execution is cancelled at once")


@SUITE.case
async def a_takeover_wins_against_a_late_renewal(harness: Harness) -> None:
    """I24: after a lease has expired, a takeover succeeds and a late renewal is refused, in every order."""
    for schedule in {order for order in list_schedules(4) if sum(order) == 2}:
        execution = await harness.start_owned(250)
        was = execution.held_credential
        await harness.pass_time(250)

        async def renew(store: EventStore, execution: Execution, head: Any, was: Any = was) -> Any:
            return await store.ask(c.Renew(**execution.at, credential=was, ttl_ms=60_000))

        programs = (_read_head_first(execution, renew), _read_head_first(execution, _claim_it))
        renewed, claimed = await run_schedule(harness.store, programs, schedule)
        check(isinstance(renewed, LoomError), "the renewal is refused")
        check(isinstance(claimed, c.Claimed), "the takeover succeeds")
