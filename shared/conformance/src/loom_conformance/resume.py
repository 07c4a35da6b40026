"""Parks and how they end: resumes, acquires, lists of due work, cancel, terminate, fail. Also audit events."""

from __future__ import annotations

import json

from loom.client.conditional import resume_under_fence
from loom.errors import (
    Deleted,
    Gone,
    IllegalTransition,
    Invalid,
    NotFound,
    NotParked,
    NotYet,
    ResumeContended,
    Stale,
)
from loom.ids import Instant, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.parks import Answer
from loom_conformance.case import Suite
from loom_conformance.checks import attempt, check, check_equal, check_refused
from loom_conformance.harness import LEASE_MS, SHORT_LEASE_MS, UNHURRIED_MS, Harness, event
from loom_conformance.waits import child, group, message, operator, timer

SUITE = Suite("resume")
FAR_MS = 3_600_000


# --- park -------------------------------------------------------------------------------------------------------------


@SUITE.case
async def a_park_is_recorded_in_the_log_and_on_the_head(harness: Harness) -> None:
    """A park puts its waits, `park_seq` and `wake_at` on the head and removes the owner. Token and lease stay."""
    execution = await harness.start_owned()
    lease = (await execution.head()).lease_until

    parked = await execution.park(timer(5_000), message("mail"), message("post", "k", id="keyed"))

    head = await execution.head()
    suspended = (await execution.log())[-1]
    body = json.loads(suspended.payload)
    check_equal((suspended.seq, suspended.kind), (parked.park_seq, "EXECUTION_SUSPENDED"))
    check_equal((head.status, head.park_seq, head.owner), ("parked", parked.park_seq, None))
    check_equal((head.token, head.lease_until), (execution.held_credential.token, lease))
    check_equal(head.wake_at, suspended.recorded_at + 5_000)
    check_equal([wait["id"] for wait in body["waits"]], ["timer", "mail", "keyed"])
    check_equal(body["seen_cancel_seq"], None)
    check_equal(parked.answered_seq, None)


@SUITE.case
async def a_timers_delay_is_counted_by_the_store(harness: Harness) -> None:
    """I36: a timer's `delay_ms` becomes a `wake_at` on the store's clock, in the event and on the head."""
    execution = await harness.start_parked(timer(7_000))

    park = await execution.read_park()

    recorded_at = (await execution.log())[-1].recorded_at
    check_equal(park.wake_at, recorded_at + 7_000)
    check_equal(json.loads((await execution.log())[-1].payload)["waits"][0]["timer"]["wake_at"], recorded_at + 7_000)


@SUITE.case
async def wake_at_is_the_earliest_timer(harness: Harness) -> None:
    """`wake_at` on the head is the earliest timer of the park, or empty without a timer."""
    execution = await harness.start_parked(timer(9_000, id="late"), timer(3_000, id="early"))
    other = await harness.start_parked(message("mail"))

    check_equal((await execution.head()).wake_at, (await execution.log())[-1].recorded_at + 3_000)
    check_equal((await other.head()).wake_at, None)


@SUITE.case
async def a_park_needs_a_wait(harness: Harness) -> None:
    """I18: a park needs a wait, different wait ids, and for each timer either a delay or a time."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await check_refused(Invalid, execution.park(waits=()))
        await check_refused(Invalid, execution.park(timer(0), timer(1)))
        await check_refused(Invalid, execution.park(timer(None)))


@SUITE.case
async def an_operator_wait_must_be_the_only_one(harness: Harness) -> None:
    """A wait for an operator must be the only one: another could wake the workflow before an operator has looked."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await check_refused(Invalid, execution.park(operator(), timer(0)))


@SUITE.case
async def a_park_on_an_unknown_child_is_refused(harness: Harness) -> None:
    """I40: an execution can only wait for its own children."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await check_refused((IllegalTransition, Invalid), execution.park(child("nobody")))
        await check_refused((IllegalTransition, Invalid), execution.park(group("nobody", "else")))


@SUITE.case
async def the_open_park_can_be_read(harness: Harness) -> None:
    """Reading the open park returns all that a resume must name, and the edges of the children it waits for."""
    execution = await harness.start_owned()
    kid = await execution.start_child("kid")
    other = await execution.start_child("other")
    await other.end()
    await execution.park(child("kid"), timer(FAR_MS))

    park = await execution.read_park()

    check_equal((park.execution, park.chain, park.park_seq), (execution.ref, execution.chain.chain, execution.park_seq))
    check_equal((park.status, park.unknown_tail, park.token), ("parked", False, execution.held_credential.token))
    check_equal([wait.id for wait in park.waits], ["kid", "timer"])
    check_equal([(edge.child_key, edge.child) for edge in park.edges], [("kid", kid.ref)])


@SUITE.case
async def a_running_execution_has_no_open_park(harness: Harness) -> None:
    """A running or ended execution has no open park."""
    for execution in (await harness.start_owned(), await harness.start_runnable(), await harness.start_ended()):
        park = await execution.read_park()
        check_equal((park.park_seq, park.waits, park.unknown_tail), (None, (), False))


# --- one resume per park ----------------------------------------------------------------------------------------------


@SUITE.case
async def a_resume_is_one_transaction(harness: Harness) -> None:
    """A resume appends RESUMED, raises the token and clears owner and lease. The execution is then runnable."""
    execution = await harness.start_parked()

    resumed = await execution.resume()

    head, event_ = await execution.head(), (await execution.log())[-1]
    check_equal(
        (event_.seq, event_.kind, event_.answers_park), (resumed.resumed_seq, "EXECUTION_RESUMED", execution.park_seq)
    )
    check_equal(
        (resumed.token, head.token, head.token.counter),
        (head.token, head.token, execution.held_credential.token.counter + 1),
    )
    check_equal((head.status, head.display_status, head.owner, head.lease_until), ("running", "runnable", None, None))
    check_equal((head.park_seq, head.waits, head.wake_at), (None, (), None))
    check_equal(json.loads(event_.payload), {"wait": "timer", "keys": None, "by": "resume"})
    await check_refused(Stale, execution.append("A"))


@SUITE.case
async def a_second_resume_is_refused(harness: Harness) -> None:
    """I9, I12: a second resume is refused for good, and the refusal names the current state."""
    execution = await harness.start_parked()
    await execution.resume()

    async with harness.check_unchanged(execution):
        refusal = await check_refused(NotParked, execution.resume())
        await check_refused(NotParked, execution.resume(None))
    check(not refusal.retryable and refusal.extensions, "the refusal is final and names the current state")


@SUITE.case
async def a_resume_of_an_earlier_park_is_refused(harness: Harness) -> None:
    """I31: a resume must name the newest park. An earlier one is refused, even if its waits were the same."""
    execution = await harness.start_parked()
    old = execution.park_seq
    await execution.resume()
    await execution.claim()
    await execution.park()

    async with harness.check_unchanged(execution):
        for wrong in (old, Sequence(1), Sequence(execution.park_seq + 1), Sequence(0)):
            await check_refused(NotParked, execution.resume(park_seq=wrong))
    await execution.resume()


@SUITE.case
async def a_resume_without_a_park_is_refused(harness: Harness) -> None:
    """I31: a pending, running or ended execution can't be resumed, whatever park is named."""
    for execution in (await harness.start(), await harness.start_owned(), await harness.start_ended()):
        async with harness.check_unchanged(execution):
            await check_refused(NotParked, execution.resume(park_seq=Sequence(1)))
            await check_refused(NotParked, execution.resume(None, park_seq=Sequence(2)))


@SUITE.case
async def a_resume_of_a_deleted_or_unknown_execution_is_refused(harness: Harness) -> None:
    """H6: resuming a deleted execution gets `deleted`, an unknown one `not-found`, an earlier incarnation `gone`."""
    execution = await harness.start_parked()
    park_seq = execution.park_seq
    await execution.terminate()
    await execution.delete()

    await check_refused(Deleted, execution.resume(park_seq=park_seq))
    await check_refused(NotFound, harness.unknown_execution().resume(park_seq=park_seq))
    successor = await execution.recreate()
    async with harness.check_unchanged(successor):
        await check_refused(Gone, execution.resume(park_seq=park_seq))


@SUITE.case
async def a_resume_may_name_any_incarnation(harness: Harness) -> None:
    """Law 4: `*` resumes whichever incarnation is there, but the park must still match."""
    execution = await harness.start_parked()

    await check_refused(NotParked, execution.resume(incarnation="*", park_seq=Sequence(1)))
    await execution.resume(incarnation="*")


@SUITE.case
async def a_resume_ignores_the_last_owners_lease(harness: Harness) -> None:
    """A parked execution can be resumed and claimed before the lease of its last owner ends."""
    execution = await harness.start_parked(ttl_ms=LEASE_MS)

    await execution.resume()

    await execution.claim()


@SUITE.case
async def the_last_owner_may_append_late_ignorable_events(harness: Harness) -> None:
    """After a park its last owner may append only ignorable events, until its lease or the park ends."""
    execution = await harness.start_parked()

    await execution.append("STEP_COMPLETED", "Emitted")
    async with harness.check_unchanged(execution):
        for kind in ("EXECUTION_COMPLETED", "EXECUTION_FAILED", "EXECUTION_CANCELLED"):
            await check_refused(IllegalTransition, execution.append(kind))
        await check_refused(IllegalTransition, execution.park())
    await execution.resume()

    await check_refused(Stale, execution.append("STEP_COMPLETED"))


@SUITE.case
async def the_last_owner_is_stale_after_its_lease(harness: Harness) -> None:
    """After the lease of the last owner has ended, its writes are stale. The park stays open."""
    execution = await harness.start_parked(ttl_ms=SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS)

    async with harness.check_unchanged(execution):
        await check_refused(Stale, execution.append("STEP_COMPLETED"))
    await execution.resume()


@SUITE.case
async def the_last_owner_cannot_resume_its_own_park(harness: Harness) -> None:
    """A parked execution can't be resumed with its last owner's credential, only with an acquirer's or none."""
    execution = await harness.start_parked()

    async with harness.check_unchanged(execution):
        await check_refused((IllegalTransition, Stale), execution.resume(credential=execution.held_credential))


# --- which waits can be resumed ---------------------------------------------------------------------------------------


@SUITE.case
async def a_timer_is_not_resumed_early(harness: Harness) -> None:
    """I17, I36: resuming a timer before its time gets `not-yet`, which is retryable."""
    execution = await harness.start_parked(timer(UNHURRIED_MS))

    async with harness.check_unchanged(execution):
        refusal = await check_refused(NotYet, execution.resume())
    await harness.pass_time(UNHURRIED_MS)
    await execution.resume()

    check(refusal.retryable, "not-yet is retryable")


@SUITE.case
async def a_timer_in_the_past_is_due_at_once(harness: Harness) -> None:
    """I18: a timer in the past is valid and due at once."""
    now = await harness.now()
    execution = await harness.start_parked(timer(wake_at=Instant(now - FAR_MS)))

    check_equal((await execution.head()).wake_at, now - FAR_MS)
    await execution.resume()


@SUITE.case
async def each_timer_has_its_own_time(harness: Harness) -> None:
    """I17: the timer that a resume names must be due. Another due timer of the park doesn't help."""
    execution = await harness.start_parked(timer(0, id="due"), timer(FAR_MS, id="later"))

    await check_refused(NotYet, execution.resume("later"))
    await execution.resume("due")


@SUITE.case
async def a_message_wait_cannot_be_resumed_by_name(harness: Harness) -> None:
    """I17: a wait for a message can't be resumed by name. Only a message ends it."""
    execution = await harness.start_parked(message("mail"))

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.resume("mail"))


@SUITE.case
async def a_resume_of_an_unknown_wait_is_refused(harness: Harness) -> None:
    """I18: a resume must name a wait of the park, or `null`."""
    execution = await harness.start_parked()

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.resume("something else"))


@SUITE.case
async def a_resume_of_a_timer_names_no_child_keys(harness: Harness) -> None:
    """I17: a resume of a timer must not name child keys."""
    execution = await harness.start_parked()

    async with harness.check_unchanged(execution):
        await check_refused((IllegalTransition, Invalid), execution.resume("timer", "kid"))


@SUITE.case
async def a_resume_with_null_ends_any_park(harness: Harness) -> None:
    """I17, H55: an operator can end any park with `null`, whatever it waits for. A second time is refused."""
    parent = await harness.start_owned()
    await parent.start_child("kid")
    await parent.park(child("kid"))
    parks = [
        await harness.start_parked(timer(FAR_MS)),
        await harness.start_parked(message("mail")),
        parent,
        await harness.start_parked(operator()),
    ]

    for execution in parks:
        await execution.resume(None)
        check_equal(json.loads((await execution.log())[-1].payload), {"wait": None, "keys": None, "by": "operator"})
        await check_refused(NotParked, execution.resume(None))
        await execution.claim()


@SUITE.case
async def a_resume_with_null_consumes_nothing(harness: Harness) -> None:
    """H55, I18: a resume with `null` consumes nothing. The next park can still get the outcome of the same child."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"))
    await kid.end()
    await parent.resume(None)

    check_equal("CHILD_OUTCOME" in await parent.kinds(), False)
    await parent.claim()
    await parent.park(child("kid"))
    await parent.resume("kid", "kid")

    check_equal((await parent.kinds()).count("CHILD_OUTCOME"), 1)


@SUITE.case
async def one_resume_ends_the_whole_park(harness: Harness) -> None:
    """I18: one resume ends the whole park. Its other waits can't be resumed any more."""
    execution = await harness.start_parked(timer(0, id="a"), timer(0, id="b"))

    await execution.resume("a")

    await check_refused(NotParked, execution.resume("b"))


# --- ignorable events don't block a resume ----------------------------------------------------------------------------


@SUITE.case
async def an_audit_event_before_a_resume_does_not_affect_it(harness: Harness) -> None:
    """I14: an audit event appended after the park doesn't affect a resume, as the resume names the park's sequence."""
    execution = await harness.start_parked()
    seen = await execution.read_park()
    await execution.note("EXECUTION_DENIED")

    resumed = await execution.resume(park_seq=seen.park_seq)

    check_equal(resumed.resumed_seq, execution.park_seq + 2)


@SUITE.case
async def an_audit_event_after_an_acquire_does_not_affect_the_resume(harness: Harness) -> None:
    """I14: an audit event appended after an acquire doesn't affect the acquirer's resume."""
    execution = await harness.start_parked()
    credential = await execution.acquire()
    await execution.note("ANNOTATED")

    await execution.resume(credential=credential)


@SUITE.case
async def late_events_of_the_last_owner_do_not_block_a_resume(harness: Harness) -> None:
    """I14: late events of the last owner don't block a resume."""
    execution = await harness.start_parked()
    for _ in range(5):
        await execution.append("Emitted")

    await execution.resume()

    log = await execution.log()
    check_equal([each.seq for each in log], list(range(1, len(log) + 1)))


# --- acquire-if-parked ------------------------------------------------------------------------------------------------


@SUITE.case
async def an_acquire_takes_the_token_of_an_open_park(harness: Harness) -> None:
    """An acquire takes the next token and sets owner and lease. The execution stays parked; its last owner is stale."""
    execution = await harness.start_parked()

    credential = await execution.acquire(owner="engine")

    head = await execution.head()
    check_equal((head.status, head.park_seq, head.owner), ("parked", execution.park_seq, "engine"))
    check_equal((head.token, credential.token.counter), (credential.token, execution.held_credential.token.counter + 1))
    check(head.lease_until is not None, "the acquirer has a lease")
    await check_refused(Stale, execution.append("STEP_COMPLETED"))


@SUITE.case
async def an_acquire_with_an_outdated_token_is_stale(harness: Harness) -> None:
    """An acquire must name the current token. Otherwise it is stale and changes nothing."""
    execution = await harness.start_parked()
    current = (await execution.head()).token

    async with harness.check_unchanged(execution):
        for token in (Token(0), Token(current - 1), Token(current + 1)):
            refusal = await check_refused(Stale, execution.acquire(token=token))
            check_equal(getattr(refusal, "current_token", None), current)


@SUITE.case
async def an_acquire_of_another_park_is_refused(harness: Harness) -> None:
    """H6: an acquire must also name the open park. Running, resumed or otherwise parked executions are refused."""
    answered, running, other = await harness.start_runnable(), await harness.start_owned(), await harness.start_parked()

    async with harness.check_unchanged(answered, running, other):
        await check_refused(Stale, answered.acquire())
        await check_refused(Stale, running.acquire(park_seq=Sequence(1)))
        await check_refused(Stale, other.acquire(park_seq=Sequence(other.park_seq - 1)))
        await check_refused(Stale, other.acquire(park_seq=Sequence(other.park_seq + 1)))


@SUITE.case
async def an_acquire_of_a_deleted_or_unknown_execution_is_refused(harness: Harness) -> None:
    """H6: acquiring a deleted execution gets `deleted`, an unknown one `not-found`, an earlier incarnation `gone`."""
    execution = await harness.start_parked()
    token = execution.held_credential.token
    await execution.terminate()
    await execution.delete()

    await check_refused(Deleted, execution.acquire(token=token))
    await check_refused(NotFound, harness.unknown_execution().acquire(token=token, park_seq=Sequence(2)))
    successor = await execution.recreate()
    async with harness.check_unchanged(successor):
        await check_refused(Gone, execution.acquire(token=token))


@SUITE.case
async def an_acquirer_can_only_resume(harness: Harness) -> None:
    """An acquirer can only resume, which doesn't raise the token again. Any other write is refused."""
    execution = await harness.start_parked()
    credential = await execution.acquire()
    async with harness.check_unchanged(execution):
        for kind in ("STEP_COMPLETED", "Emitted", "EXECUTION_COMPLETED", "EXECUTION_FAILED"):
            await check_refused(IllegalTransition, execution.append(kind, credential=credential))
        await check_refused(IllegalTransition, execution.park(credential=credential))

    resumed = await execution.resume(credential=credential)

    head = await execution.head()
    check_equal((resumed.token, head.token), (credential.token, credential.token))
    check_equal((head.status, head.owner, head.lease_until), ("running", None, None))
    await check_refused(Stale, execution.append("A", credential=credential))


@SUITE.case
async def an_acquirers_resume_is_checked_like_any_other(harness: Harness) -> None:
    """I17: an acquirer's resume is checked like any other: not too early, not for messages, not for unknown waits."""
    execution = await harness.start_parked(timer(FAR_MS), message("mail"))
    credential = await execution.acquire()

    async with harness.check_unchanged(execution):
        await check_refused(NotYet, execution.resume("timer", credential=credential))
        await check_refused(IllegalTransition, execution.resume("mail", credential=credential))
        await check_refused(IllegalTransition, execution.resume("else", credential=credential))


@SUITE.case
async def an_acquirers_lease_blocks_nobody(harness: Harness) -> None:
    """The live lease of an acquirer blocks nobody: others can resume, acquire or send a message."""
    for answer in ("resume", "acquire", "send"):
        execution = await harness.start_parked(timer(0), message("mail"))
        dead = await execution.acquire()
        match answer:
            case "resume":
                await execution.resume()
            case "acquire":
                await execution.resume(credential=await execution.acquire())
            case "send":
                await execution.send("mail")
        await check_refused(Stale, execution.resume(credential=dead))
        check_equal((await execution.kinds()).count("EXECUTION_RESUMED"), 1, f"resumes after {answer}")


@SUITE.case
async def an_acquirer_with_an_expired_lease_cannot_resume(harness: Harness) -> None:
    """I25: an acquirer can't resume after its lease has ended. The park stays open."""
    execution = await harness.start_parked()
    credential = await execution.acquire(ttl_ms=SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS)

    async with harness.check_unchanged(execution):
        await check_refused(Stale, execution.resume(credential=credential))
    await execution.resume()


# --- events of newer servers ------------------------------------------------------------------------------------------


@SUITE.case
async def an_unknown_kernel_event_makes_a_resume_contended(harness: Harness) -> None:
    """I15, H19: after a kernel event unknown to this server, resume, claim, acquire and cancel are contended."""
    hook = harness.hook
    execution = await harness.start_parked(timer(0), message("mail"))

    await hook.append_stamped(execution.ref, "EXECUTION_FROM_THE_FUTURE")

    head = await execution.head()
    check_equal((head.status, head.park_seq, head.unknown_tail), ("parked", None, True))
    check_equal((await execution.read_park()).unknown_tail, True)
    async with harness.check_unchanged(execution):
        for call in (
            execution.resume(),
            execution.resume(None),
            execution.claim(),
            execution.acquire(),
            execution.cancel(),
        ):
            refusal = await check_refused(ResumeContended, call)
            check(refusal.retryable, "contended is never final")


@SUITE.case
async def an_execution_with_an_unknown_kernel_event_can_be_terminated(harness: Harness) -> None:
    """I29, H19: an execution with an unknown kernel event can be terminated or failed."""
    hook = harness.hook
    terminated, failed = await harness.start_parked(), await harness.start_parked()
    for execution in (terminated, failed):
        await hook.append_stamped(execution.ref, "EXECUTION_FROM_THE_FUTURE")

    await terminated.terminate()
    await failed.fail()

    check_equal(((await terminated.head()).status, (await failed.head()).status), ("cancelled", "failed"))


@SUITE.case
async def a_message_after_an_unknown_kernel_event_stays_in_the_inbox(harness: Harness) -> None:
    """I15, I16: after an unknown kernel event, a message stays in the inbox and resumes nothing."""
    hook = harness.hook
    execution = await harness.start_parked(message("mail"))
    await hook.append_stamped(execution.ref, "EXECUTION_FROM_THE_FUTURE")

    sent = await execution.send("mail")

    check_equal((sent.resumed, len(await execution.inbox())), (False, 1))


@SUITE.case
async def an_unknown_application_event_does_not_block_a_resume(harness: Harness) -> None:
    """I15, H18: an application's event never blocks a resume, whatever its name."""
    execution = await harness.start_parked()
    await execution.append("EXECUTION_FROM_THE_FUTURE")

    await execution.resume()


# --- resume_under_fence -----------------------------------------------------------------------------------------------


@SUITE.case
async def resume_under_fence_resumes_an_open_park(harness: Harness) -> None:
    """Resuming under a fence acquires the park, then resumes it. The token rises once."""
    execution = await harness.start_parked()

    await resume_under_fence(harness.store, execution.ref, execution.park_seq, Answer(wait="timer"))

    head = await execution.head()
    check_equal(
        (head.status, head.display_status, head.token.counter),
        ("running", "runnable", execution.held_credential.token.counter + 1),
    )
    await execution.claim()


@SUITE.case
async def resume_under_fence_copies_outcomes(harness: Harness) -> None:
    """I17: resuming under a fence copies the child's outcome from the store."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"))
    await kid.end(value=42)

    await resume_under_fence(harness.store, parent.ref, parent.park_seq, Answer(wait="kid", keys=("kid",)))

    check_equal((await parent.kinds())[-2:], ["CHILD_OUTCOME", "EXECUTION_RESUMED"])


@SUITE.case
async def resume_under_fence_checks_before_it_acquires(harness: Harness) -> None:
    """I13: a resume that must be refused is refused before the park is acquired, so nothing changes."""
    parent = await harness.start_owned()
    await parent.start_child("kid")
    await parent.park(child("kid"), message("mail"))

    async with harness.check_unchanged(parent):
        for answer in (
            Answer(wait="nothing"),
            Answer(wait="mail"),
            Answer(wait="kid", keys=("kid",)),
            Answer(wait="kid"),
        ):
            await check_refused(
                IllegalTransition, resume_under_fence(harness.store, parent.ref, parent.park_seq, answer)
            )


@SUITE.case
async def resume_under_fence_returns_final_refusals(harness: Harness) -> None:
    """I12: a park that ended gets NotParked, a deleted execution `deleted`, another incarnation `gone`."""
    answered, other, ended = await harness.start_runnable(), await harness.start_parked(), await harness.start_ended()
    answer = Answer(wait="timer")

    await check_refused(NotParked, resume_under_fence(harness.store, answered.ref, answered.park_seq, answer))
    await check_refused(NotParked, resume_under_fence(harness.store, other.ref, Sequence(other.park_seq - 1), answer))
    await check_refused(NotParked, resume_under_fence(harness.store, ended.ref, Sequence(2), answer))
    await other.terminate()
    await other.delete()
    await check_refused(Deleted, resume_under_fence(harness.store, other.ref, other.park_seq, answer))
    await other.recreate()
    await check_refused(Gone, resume_under_fence(harness.store, other.ref, other.park_seq, answer))


@SUITE.case
async def resume_under_fence_is_contended_after_an_unknown_kernel_event(harness: Harness) -> None:
    """H19: after an unknown kernel event a resume under a fence is contended, and acquires nothing."""
    hook = harness.hook
    execution = await harness.start_parked()
    await hook.append_stamped(execution.ref, "EXECUTION_FROM_THE_FUTURE")

    async with harness.check_unchanged(execution):
        await check_refused(
            ResumeContended, resume_under_fence(harness.store, execution.ref, execution.park_seq, Answer(wait="timer"))
        )


@SUITE.case
async def resume_under_fence_releases_a_lease_that_it_cannot_use(harness: Harness) -> None:
    """I13: if the timer isn't due, the caller gets `not-yet`, and the acquired lease is released."""
    execution = await harness.start_parked(timer(FAR_MS))
    log = await execution.log()

    await check_refused(
        NotYet, resume_under_fence(harness.store, execution.ref, execution.park_seq, Answer(wait="timer"))
    )

    check_equal(await execution.log(), log)
    check_equal((await execution.head()).owner, None)


@SUITE.case
async def resume_under_fence_can_resume_with_null(harness: Harness) -> None:
    """H55: resuming under a fence without an answer ends the park with `null`."""
    execution = await harness.start_parked(message("mail"))

    await resume_under_fence(harness.store, execution.ref, execution.park_seq, None)

    check_equal(json.loads((await execution.log())[-1].payload)["wait"], None)


# --- lists of due work ------------------------------------------------------------------------------------------------


@SUITE.case
async def overdue_parks_are_listed(harness: Harness) -> None:
    """I32: a park whose timer has passed is listed until it is resumed, with the wait that the resume must name."""
    execution = await harness.start_parked(timer(SHORT_LEASE_MS, id="early"), timer(FAR_MS, id="late"))
    check_equal(await execution.due("overdue"), [])

    await harness.pass_time(SHORT_LEASE_MS + 10)

    (due,) = await execution.due("overdue")
    check_equal((due.chain, due.park_seq, due.wait), (execution.chain.chain, execution.park_seq, "early"))
    check_equal(await execution.due("overdue", grace_ms=FAR_MS), [])
    await execution.resume(due.wait, park_seq=due.park_seq)
    check_equal(await execution.due("overdue"), [])


@SUITE.case
async def satisfied_parks_are_listed(harness: Harness) -> None:
    """I38: a park whose children have ended is listed until it is resumed, with the keys that the resume must name."""
    parent = await harness.start_owned()
    kids = [await parent.start_child(key) for key in ("a", "b")]
    await parent.park(group("a", "b"))
    await kids[0].end()
    check_equal(await parent.due("satisfied"), [])

    await kids[1].end()
    await harness.pass_time(SHORT_LEASE_MS)

    (due,) = await parent.due("satisfied")
    check_equal((due.park_seq, due.wait, sorted(due.keys)), (parent.park_seq, "group", ["a", "b"]))
    check(
        due.late_ms is not None and due.late_ms >= SHORT_LEASE_MS,
        "the entry says for how long the parent has been ready",
    )
    await parent.resume(due.wait, *due.keys)
    check_equal(await parent.due("satisfied"), [])


@SUITE.case
async def a_park_on_an_ended_child_is_listed(harness: Harness) -> None:
    """H41: a park is also listed if its child ended before the park."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.end()

    await parent.park(child("kid"))

    check_equal([due.wait for due in await parent.due("satisfied")], ["kid"])


@SUITE.case
async def overdue_cancel_requests_are_listed(harness: Harness) -> None:
    """I57: an execution that ignores a cancel request is listed after its deadline, even if its lease is renewed."""
    execution = await harness.start_owned()
    request = await execution.cancel(deadline_ms=SHORT_LEASE_MS)
    await check_refused(NotYet, execution.terminate(cancel_seq=request.cancel_seq))
    check_equal(await execution.due("cancels"), [])
    await harness.pass_time(SHORT_LEASE_MS + 1)
    await execution.renew()

    (due,) = await execution.due("cancels")
    check_equal(due.cancel_seq, request.cancel_seq)
    await execution.terminate(cancel_seq=due.cancel_seq)

    check_equal(json.loads((await execution.log())[-1].payload)["by"], "deadline")
    check_equal(await execution.due("cancels"), [])


@SUITE.case
async def a_cancel_deadline_does_not_pass_before_a_worker_can_clean_up(harness: Harness) -> None:
    """I57: the time stands still while no worker has the execution, and begins again with the next owner."""
    execution = await harness.start_owned()
    await execution.release()
    request = await execution.cancel(deadline_ms=SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS + 1)

    check_equal(await execution.due("cancels"), [])
    await execution.claim()
    await check_refused(NotYet, execution.terminate(cancel_seq=request.cancel_seq))
    await harness.pass_time(SHORT_LEASE_MS + 1)

    check_equal([due.cancel_seq for due in await execution.due("cancels")], [request.cancel_seq])
    await execution.terminate(cancel_seq=request.cancel_seq)


@SUITE.case
async def a_cancel_deadline_does_not_end_a_blocked_execution(harness: Harness) -> None:
    """I57: its workflow function could not clean up. An operator decides."""
    execution = await harness.start_blocked()
    request = await execution.cancel(deadline_ms=SHORT_LEASE_MS)
    await execution.claim()
    await execution.park(operator(), seen_cancel_seq=request.cancel_seq)
    await harness.pass_time(SHORT_LEASE_MS + 1)

    check_equal(await execution.due("cancels"), [])
    await check_refused(NotYet, execution.terminate(cancel_seq=request.cancel_seq))
    await execution.terminate()


@SUITE.case
async def a_second_cancel_request_can_only_shorten_the_deadline(harness: Harness) -> None:
    """I57: an operator can end a cleanup that hangs earlier than the first request allowed, but not extend it."""
    execution = await harness.start_owned()
    first = await execution.cancel(deadline_ms=10 * SHORT_LEASE_MS)

    shorter = await execution.cancel(deadline_ms=SHORT_LEASE_MS)
    longer = await execution.cancel(deadline_ms=20 * SHORT_LEASE_MS)
    await harness.pass_time(SHORT_LEASE_MS + 1)

    check_equal([shorter.cancel_seq, longer.cancel_seq], [first.cancel_seq] * 2)
    (due,) = await execution.due("cancels")
    check_equal(due.cancel_seq, first.cancel_seq)


@SUITE.case
async def overdue_timeouts_are_listed_and_become_cancel_requests(harness: Harness) -> None:
    """I57: an execution past its timeout is listed, and a cancel by deadline becomes a cancel request. Not earlier."""
    execution = await harness.start_owned(timeout_ms=SHORT_LEASE_MS)
    await check_refused(NotYet, execution.cancel(by="deadline"))
    check_equal(await execution.due("deadlines"), [])
    await harness.pass_time(SHORT_LEASE_MS + 1)

    (due,) = await execution.due("deadlines")
    await execution.cancel(by="deadline", chain=due.chain)

    check_equal((await execution.kinds())[-1], "EXECUTION_CANCEL_REQUESTED")
    check_equal(await execution.due("deadlines"), [])


@SUITE.case
async def why_leads_from_a_parent_to_its_child(harness: Harness) -> None:
    """`why` leads from a parent to the child that it waits for, and says what that child lacks."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"), timer(FAR_MS))

    about_parent = await harness.store.ask(c.ReadWhy(**parent.at))
    about_child = await harness.store.ask(c.ReadWhy(**kid.at))

    check_equal((about_parent.head.park_seq, about_child.head.status), (parent.park_seq, "pending"))
    check(kid.ref in [reason.execution for reason in about_parent.reasons], "the parent's reasons lead to the child")
    check(about_child.reasons, "the child's reasons say what it lacks")
    check_equal([(cause.depth, cause.head.ref) for cause in about_parent.causes], [(1, kid.ref)])
    check_equal(about_parent.culprit, kid.ref)


@SUITE.case
async def a_story_is_one_consistent_read(harness: Harness) -> None:
    """A story returns reasons, owners, children and the last events in one consistent read."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"))

    story = await harness.store.ask(c.ReadStory(**parent.at, limit=1))

    check_equal([event.seq for event in story.events], [story.why.head.last_seq])
    check_equal(story.why.head.park_seq, parent.park_seq)
    check_equal([edge.child for edge in story.children], [kid.ref])
    check(parent.held_credential.token in [record.token for record in story.records], "the owner is among the records")


# --- cancel, terminate, fail ------------------------------------------------------------------------------------------


@SUITE.case
async def a_pending_execution_is_cancelled_at_once(harness: Harness) -> None:
    """I57: a pending execution is cancelled at once, as there is nothing to undo."""
    execution = await harness.start()

    answer = await execution.cancel(reason="no need")

    last = (await execution.log())[-1]
    check_equal((answer.status, answer.cancel_seq, last.kind), ("cancelled", None, "EXECUTION_CANCELLED"))
    check_equal(json.loads(last.payload)["by"], "request")


@SUITE.case
async def a_cancel_request_resumes_a_parked_execution(harness: Harness) -> None:
    """I57: a cancel request resumes a parked execution with `null`, in one transaction."""
    execution = await harness.start_parked(message("mail"))

    answer = await execution.cancel()

    log = await execution.log()
    check_equal([each.kind for each in log[-2:]], ["EXECUTION_CANCEL_REQUESTED", "EXECUTION_RESUMED"])
    check_equal(json.loads(log[-1].payload), {"wait": None, "keys": None, "by": "cancel"})
    check_equal((log[-1].answers_park, answer.cancel_seq), (execution.park_seq, log[-2].seq))
    check_equal((await execution.head()).display_status, "runnable")
    await check_refused(Stale, execution.append("A"))


@SUITE.case
async def a_running_owner_sees_a_cancel_request(harness: Harness) -> None:
    """I57: a running owner sees a cancel request in the results of its next append and renewal. It keeps its lease."""
    execution = await harness.start_owned()
    check_equal((await execution.append("A")).pending.cancel_seq, None)

    request = await execution.cancel()

    check_equal((await execution.append("A")).pending.cancel_seq, request.cancel_seq)
    check_equal((await execution.renew()).pending.cancel_seq, request.cancel_seq)
    await execution.append(event("EXECUTION_CANCELLED"))
    check_equal((await execution.head()).status, "cancelled")


@SUITE.case
async def a_claim_returns_an_earlier_cancel_request(harness: Harness) -> None:
    """I57: a worker that claims an execution sees an earlier cancel request on the head."""
    execution = await harness.start_runnable()
    request = await execution.cancel()

    claimed = await execution.claim()

    check_equal((request.status, claimed.head.cancel_seq), ("running", request.cancel_seq))
    check_equal(request.cancel_seq, (await execution.head()).last_seq)


@SUITE.case
async def a_park_with_an_unseen_cancel_request_is_resumed_at_once(harness: Harness) -> None:
    """I57, H49: if its owner hasn't seen the cancel request, a park is resumed with `null` in the same transaction."""
    execution = await harness.start_owned()
    await execution.cancel()

    parked = await execution.park(timer(FAR_MS))

    log = await execution.log()
    check_equal((parked.answered_seq, log[-1].kind), (log[-1].seq, "EXECUTION_RESUMED"))
    check_equal(json.loads(log[-1].payload), {"wait": None, "keys": None, "by": "park"})
    check_equal((await execution.head()).display_status, "runnable")


@SUITE.case
async def a_park_with_a_seen_cancel_request_stays_open(harness: Harness) -> None:
    """I57: if its owner has seen the cancel request, a park stays open, so that the clean-up may wait for something."""
    execution = await harness.start_owned()
    request = await execution.cancel()

    parked = await execution.park(timer(FAR_MS), seen_cancel_seq=request.cancel_seq)

    check_equal((parked.answered_seq, (await execution.head()).status), (None, "parked"))
    check_equal(json.loads((await execution.log())[-1].payload)["seen_cancel_seq"], request.cancel_seq)
    async with harness.check_unchanged(execution):
        await execution.cancel()


@SUITE.case
async def a_cancel_of_an_ended_execution_is_refused(harness: Harness) -> None:
    """I57: an execution that has ended refuses a cancel. A deleted one gets `deleted`, another chain `gone`."""
    ended, deleted, living = await harness.start_ended(), await harness.start_deleted(), await harness.start_owned()

    async with harness.check_unchanged(ended, living):
        await check_refused(IllegalTransition, ended.cancel())
        await check_refused(Deleted, deleted.cancel())
        await check_refused(NotFound, harness.unknown_execution().cancel())
        await check_refused(Gone, living.cancel(chain=harness.unknown_execution().chain.chain))
    await living.cancel(chain="*")


@SUITE.case
async def an_owner_can_end_as_cancelled_only_on_request(harness: Harness) -> None:
    """An owner can end its execution as cancelled only after a cancel request."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await check_refused(IllegalTransition, execution.append(event("EXECUTION_CANCELLED")))


@SUITE.case
async def terminate_and_fail_end_any_living_execution(harness: Harness) -> None:
    """I29: terminate and fail end any living execution. They raise the token and clear owner and park."""
    acquired = await harness.start_parked()
    await acquired.acquire()
    for execution in (
        await harness.start(),
        await harness.start_owned(),
        await harness.start_parked(),
        await harness.start_runnable(),
        acquired,
    ):
        before = await execution.head()

        ended = await (execution.terminate() if execution is not acquired else execution.fail())

        head = await execution.head()
        check_equal((ended.token, head.token.counter), (head.token, before.token.counter + 1))
        check_equal(
            (head.owner, head.lease_until, head.park_seq, head.waits, head.wake_at), (None, None, None, (), None)
        )
        if execution.credential:
            await check_refused(Stale, execution.append("A"))


@SUITE.case
async def terminate_and_fail_need_the_current_incarnation(harness: Harness) -> None:
    """Law 4: terminate and fail need the current incarnation or `*`. They refuse ended and deleted executions."""
    living, ended, deleted = await harness.start_owned(), await harness.start_ended(), await harness.start_deleted()

    async with harness.check_unchanged(living, ended):
        for act in ("terminate", "fail"):
            await check_refused(Gone, getattr(living, act)(incarnation=harness.unknown_execution().ref.incarnation))
            await check_refused(IllegalTransition, getattr(ended, act)())
            await check_refused(Deleted, getattr(deleted, act)())
            await check_refused(NotFound, getattr(harness.unknown_execution(), act)())
    await living.terminate(incarnation="*")


@SUITE.case
async def a_cancelled_execution_names_the_cause(harness: Harness) -> None:
    """The event that ends a cancelled execution names the cause: a request, a deadline or a terminate."""
    requested, terminated = await harness.start_owned(), await harness.start_owned()
    await requested.cancel()
    await requested.append(event("EXECUTION_CANCELLED", {"undone": 3}))
    await terminated.terminate(reason="enough")

    check_equal(
        [json.loads((await each.log())[-1].payload) for each in (requested, terminated)],
        [
            {"by": "request", "reason": None, "detail": {"undone": 3}},
            {"by": "terminate", "reason": "enough", "detail": None},
        ],
    )


# --- audit events -----------------------------------------------------------------------------------------------------


@SUITE.case
async def an_audit_event_needs_no_credential(harness: Harness) -> None:
    """I28, H17: an audit event needs no credential in any status, and changes neither token nor owner nor lease."""
    for execution in (
        await harness.start(),
        await harness.start_owned(),
        await harness.start_parked(),
        await harness.start_ended(),
    ):
        before = await execution.head()

        annotated = await execution.note("EXECUTION_DENIED", {"who": "somebody"})

        head = await execution.head()
        check_equal((annotated.seq, head.last_seq), (before.last_seq + 1, annotated.seq))
        check_equal((head.token, head.owner, head.lease_until), (before.token, before.owner, before.lease_until))
        check_equal((head.status, head.park_seq), (before.status, before.park_seq))


@SUITE.case
async def an_audit_event_with_an_outdated_token_is_refused(harness: Harness) -> None:
    """An audit event is refused if the token or `last_seq` that it names has changed."""
    execution = await harness.start_owned()
    head = await execution.head()

    async with harness.check_unchanged(execution):
        for wrong in (
            {"token": Token(head.token - 1)},
            {"token": Token(head.token + 1)},
            {"token": head.token, "last_seq": Sequence(head.last_seq + 1)},
            {"last_seq": Sequence(0)},
        ):
            answer = await attempt(execution.note(**wrong))
            check_equal(getattr(answer, "code", answer), "unchanged-mismatch")
    await execution.note(token=head.token, last_seq=head.last_seq)


@SUITE.case
async def only_audit_events_need_no_credential(harness: Harness) -> None:
    """I28, H17: only audit kinds can be appended without a credential. Any other would bypass the fence."""
    execution, ended = await harness.start_owned(), await harness.start_ended()
    token = (await execution.head()).token

    async with harness.check_unchanged(execution, ended):
        for kind in ("EXECUTION_COMPLETED", "EXECUTION_RESUMED", "STEP_COMPLETED", "Emitted", "EXECUTION_STARTED"):
            await check_refused((IllegalTransition, Invalid), execution.note(kind, token=token))
            await check_refused((IllegalTransition, Invalid), ended.note(kind))


@SUITE.case
async def an_audit_event_names_the_current_incarnation(harness: Harness) -> None:
    """Law 4: an audit event must name the current incarnation, or `*`. Deleted and unknown executions refuse it."""
    execution, deleted = await harness.start_owned(), await harness.start_deleted()

    async with harness.check_unchanged(execution, deleted):
        await check_refused(Gone, execution.note(incarnation=harness.unknown_execution().ref.incarnation))
        await check_refused(Deleted, deleted.note())
        await check_refused(NotFound, harness.unknown_execution().note())
    await execution.note(incarnation="*")
