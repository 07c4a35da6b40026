"""Many concurrent calls on one park: one resume, no trace of the others, and nobody is blocked forever."""

from __future__ import annotations

import asyncio
import json
from typing import Any

from loom.client.conditional import resume_under_fence
from loom.errors import LoomError, NotParked, ResumeContended, Stale
from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.parks import Answer
from loom.stores.event_store import EventStore
from loom_conformance.case import Suite
from loom_conformance.checks import attempt, check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import Execution, Harness
from loom_conformance.waits import child, message, operator, timer

SUITE = Suite("rivals")
RIVALS = 8
EMITTED = 40


class _InterceptedStore:
    """A store that runs a function before some of its calls."""

    def __init__(self, store: EventStore, before: dict[str, Any]) -> None:
        self._store = store
        self._before = before

    async def ask(self, call: c.Call[Any]) -> Any:
        before = self._before.get(c.name_of(type(call)))
        if before is not None:
            await before(call)
        return await self._store.ask(call)


def _intercept(store: EventStore, **before: Any) -> EventStore:
    return _InterceptedStore(store, before)


@SUITE.case
async def of_eight_concurrent_resumes_one_succeeds(harness: Harness) -> None:
    """I9: of eight concurrent resumes one succeeds. The others get `not-parked`, and the token rises once."""
    execution = await harness.start_parked()

    answers = await run_concurrently(execution.resume() for _ in range(RIVALS))

    check_equal(sum(isinstance(answer, c.Resumed) for answer in answers), 1)
    check_equal(sum(isinstance(answer, NotParked) for answer in answers), RIVALS - 1)
    check_equal((await execution.kinds()).count("EXECUTION_RESUMED"), 1)
    check_equal((await execution.head()).token.counter, execution.held_credential.token.counter + 1)


@SUITE.case
async def of_eight_resumes_under_fence_one_succeeds(harness: Harness) -> None:
    """I9, I12: of eight resumes under a fence at once one succeeds. Others get `not-parked` or `resume-contended`."""
    execution = await harness.start_parked()
    answer = Answer(wait="timer")

    ends = await run_concurrently(
        resume_under_fence(harness.store, execution.ref, execution.park_seq, answer) for _ in range(RIVALS)
    )

    check(
        all(isinstance(end, c.Resumed | NotParked | ResumeContended) for end in ends),
        "each result is a resume, NotParked or ResumeContended",
    )
    if not any(isinstance(end, c.Resumed) for end in ends):
        await resume_under_fence(harness.store, execution.ref, execution.park_seq, answer)
    check_equal((await execution.kinds()).count("EXECUTION_RESUMED"), 1)
    await execution.claim()


@SUITE.case
async def different_concurrent_calls_end_a_park_once(harness: Harness) -> None:
    """I9, I57: different concurrent calls that all end a park end it once."""
    execution = await harness.start_parked(timer(0), message("mail"))
    token = execution.held_credential.token

    await run_concurrently(
        [
            execution.resume(),
            execution.send("mail"),
            execution.acquire(token=token),
            execution.resume(None),
            execution.cancel(),
            execution.resume("timer"),
            execution.acquire(token=token),
            execution.send("mail"),
        ]
    )

    answered = [event.answers_park for event in await execution.log() if event.kind == "EXECUTION_RESUMED"]
    check_equal(answered, [execution.park_seq])
    check_equal(((await execution.head()).status, (await execution.head()).park_seq), ("running", None))


@SUITE.case
async def a_resume_overtaken_after_every_acquire_is_contended(harness: Harness) -> None:
    """I13: a resume under a fence that is overtaken three times gets `resume-contended`. The park stays open."""
    execution = await harness.start_parked()
    log = await execution.log()
    acquired = 0

    async def overtake(call: c.AcquireIfParked) -> None:
        nonlocal acquired
        acquired += 1
        await execution.acquire()

    store = _intercept(harness.store, acquire_if_parked=overtake)
    refusal = await check_refused(
        ResumeContended, resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))
    )

    check_equal((refusal.extensions.get("attempts"), refusal.retryable, acquired), (3, True, 3))
    check_equal(await execution.log(), log)
    await execution.resume()


@SUITE.case
async def a_resume_overtaken_before_every_answer_is_contended(harness: Harness) -> None:
    """I13: the same applies if a rival acquires between its acquire and its resume."""
    execution = await harness.start_parked()
    log = await execution.log()

    async def overtake(call: c.Resume) -> None:
        await execution.acquire()

    store = _intercept(harness.store, resume=overtake)
    refusal = await check_refused(
        ResumeContended, resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))
    )

    check_equal((refusal.extensions.get("attempts"), await execution.log()), (3, log))
    await execution.resume()


@SUITE.case
async def three_crashed_acquirers_make_a_resume_contended(harness: Harness) -> None:
    """I13: after three rivals that acquired and died, the caller gets `resume-contended`. Its next try succeeds."""
    execution = await harness.start_parked()
    log = await execution.log()
    deaths = iter(range(3))

    async def die_first(call: c.AcquireIfParked) -> None:
        if next(deaths, None) is not None:
            await execution.acquire()

    store = _intercept(harness.store, acquire_if_parked=die_first)
    answer = Answer(wait="timer")
    refusal = await check_refused(ResumeContended, resume_under_fence(store, execution.ref, execution.park_seq, answer))
    check_equal((refusal.extensions.get("attempts"), await execution.log()), (3, log))

    await resume_under_fence(store, execution.ref, execution.park_seq, answer)

    check_equal((await execution.kinds())[-1], "EXECUTION_RESUMED")


@SUITE.case
async def an_acquirer_answers_for_the_operator(harness: Harness) -> None:
    """Workers and timelines read `by`, so it must not depend on whether the operator's tool has acquired the park."""
    wait = operator()
    execution = await harness.start_parked(wait)

    await execution.resume(wait.id, credential=await execution.acquire())

    check_equal(json.loads((await execution.log())[-1].payload)["by"], "operator")


@SUITE.case
async def one_crashed_acquirer_costs_one_attempt(harness: Harness) -> None:
    """I13: after one rival that acquired and died, a resume under a fence succeeds at its second attempt."""
    execution = await harness.start_parked()
    deaths = iter(range(1))

    async def die_first(call: c.AcquireIfParked) -> None:
        if next(deaths, None) is not None:
            await execution.acquire()

    store = _intercept(harness.store, acquire_if_parked=die_first)

    await resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))

    check_equal((await execution.kinds())[-1], "EXECUTION_RESUMED")


@SUITE.case
async def a_resumed_park_is_never_contended(harness: Harness) -> None:
    """I12: if a rival resumes first, the caller gets the final `not-parked`, never `resume-contended`."""
    for try_ in range(3):
        execution = await harness.start_parked()
        tries = iter(range(3))

        async def answer_in_between(
            call: c.AcquireIfParked, tries: Any = tries, execution: Execution = execution, try_: int = try_
        ) -> None:
            if next(tries) == try_:
                await execution.resume()
            else:
                await execution.acquire()

        store = _intercept(harness.store, acquire_if_parked=answer_in_between)
        await check_refused(
            NotParked, resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))
        )


@SUITE.case
async def a_park_that_was_replaced_is_not_parked(harness: Harness) -> None:
    """I31: if the execution was resumed and parked again meanwhile, a resume of the old park gets `not-parked`."""
    execution = await harness.start_parked()
    first = execution.park_seq

    async def live_on(call: c.AcquireIfParked) -> None:
        await execution.resume()
        await execution.claim()
        await execution.park()

    store = _intercept(harness.store, acquire_if_parked=live_on)
    await check_refused(NotParked, resume_under_fence(store, execution.ref, first, Answer(wait="timer")))
    check_equal((await execution.head()).park_seq, execution.park_seq)


@SUITE.case
async def a_late_resume_does_not_fence_out_the_worker(harness: Harness) -> None:
    """I11: a late resume under a fence gets `not-parked` and doesn't fence out the worker that runs the execution."""
    execution = await harness.start_parked()
    first = execution.park_seq

    async def run_the_body(call: c.AcquireIfParked) -> None:
        if (await execution.head()).status == "parked":
            await execution.resume()
            await execution.claim()

    store = _intercept(harness.store, acquire_if_parked=run_the_body)
    await check_refused(NotParked, resume_under_fence(store, execution.ref, first, Answer(wait="timer")))

    await execution.append("A")


@SUITE.case
async def steady_appends_of_the_last_owner_do_not_block_a_resume(harness: Harness) -> None:
    """I14: a last owner that keeps appending ignorable events doesn't delay a resume, and the log has no gap."""
    execution = await harness.start_parked()
    chatting = asyncio.Event()

    async def emit() -> LoomError | None:
        try:
            for number in range(10_000):
                answer = await attempt(execution.append("Emitted"))
                if isinstance(answer, LoomError):
                    return answer
                if number == EMITTED:
                    chatting.set()
                await asyncio.sleep(0)
            return None
        finally:
            chatting.set()

    async def resume_amid() -> c.Resumed:
        await chatting.wait()
        return await execution.resume()

    refusal, resumed = await asyncio.gather(emit(), resume_amid())

    log = await execution.log()
    check_equal([event.seq for event in log], list(range(1, len(log) + 1)))
    check_equal(log[resumed.resumed_seq - 1].kind, "EXECUTION_RESUMED")
    check(isinstance(refusal, Stale), "the last owner is stale after the resume")


@SUITE.case
async def steady_unfenced_appends_do_not_block_a_resume(harness: Harness) -> None:
    """I14: in unfenced mode a writer that keeps appending doesn't block a resume either."""
    execution = await harness.start_unfenced()
    await execution.park()

    answers = await run_concurrently([*(execution.append("Emitted") for _ in range(EMITTED)), execution.resume()])

    check_equal([answer for answer in answers if isinstance(answer, LoomError)], [])
    check_equal((await execution.head()).status, "running")


@SUITE.case
async def steady_appends_do_not_block_a_resume_under_fence(harness: Harness) -> None:
    """I14: events appended before each acquire don't block a resume under a fence."""
    execution = await harness.start_parked()

    async def emit(call: Any) -> None:
        await execution.note("ANNOTATED")

    store = _intercept(harness.store, acquire_if_parked=emit, resume=emit)

    await resume_under_fence(store, execution.ref, execution.park_seq, Answer(wait="timer"))

    check_equal((await execution.kinds()).count("ANNOTATED"), 2)


@SUITE.case
async def eight_concurrent_resumes_copy_an_outcome_once(harness: Harness) -> None:
    """I17: eight concurrent resumes copy a child's outcome once."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"))
    await kid.end()

    await run_concurrently(parent.resume("kid", "kid") for _ in range(RIVALS))

    kinds = await parent.kinds()
    check_equal((kinds.count("CHILD_OUTCOME"), kinds.count("EXECUTION_RESUMED")), (1, 1))


@SUITE.case
async def concurrent_resumers_resume_each_of_many_parks_once(harness: Harness) -> None:
    """I9, I11: with eight concurrent resumers at every park, each park is resumed once and no owner is fenced out."""
    execution = await harness.start_owned()

    for _ in range(6):
        await execution.park()
        await run_concurrently(execution.resume() for _ in range(RIVALS))
        await execution.claim()
        await execution.append("STEP_COMPLETED")

    log = await execution.log()
    parks = [event.seq for event in log if event.kind == "EXECUTION_SUSPENDED"]
    check_equal(
        [event.answers_park for event in log if event.kind == "EXECUTION_RESUMED"], [Sequence(seq) for seq in parks]
    )
