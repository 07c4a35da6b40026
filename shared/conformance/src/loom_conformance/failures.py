"""Failures by cause, and the list of what needs action."""

from __future__ import annotations

from typing import Any

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.parks import Operator, OperatorWait
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.store import failing_steps, filling_logs
from loom_conformance.approvals import FOR_DECISION, requested
from loom_conformance.auditing import damage, repair
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.harness import SHORT_LEASE_MS, WORKFLOW, Execution, Harness, event, mint, mint_grant_secret
from loom_conformance.waits import child, message, timer

SUITE = Suite("failures")
FAILED = "EXECUTION_FAILED"
BUG = "KeyError at /app/shop.py:7 in order `prices[sku]`: 'tea'"


def failure(error: str = "Declined", line: int = 12, text: str = "no funds", folder: str = "/app") -> dict[str, Any]:
    """Return a failure as workers describe it."""
    frame = f'  File "{folder}/shop.py", line {line}, in charge\n    pay()\n'
    traceback = f"Traceback (most recent call last):\n{frame}{error}: {text}\n"
    return {"type": error, "message": text, "details": {"card": "secret"}, "traceback": traceback}


def _isolate(harness: Harness) -> None:
    """Give the case a namespace of its own, because the queries cover a whole one."""
    harness.namespace = Namespace(mint("failures"))


async def _fail(harness: Harness, form: Any = None, **members: Any) -> Execution:
    execution = await harness.start_owned(**members)
    await execution.end(FAILED, form or failure())
    await harness.pass_time(2)
    return execution


async def _block(execution: Execution, reason: str = BUG) -> Execution:
    await execution.park(OperatorWait(id="blocked", operator=Operator(reason=reason)))
    return execution


async def _list(harness: Harness, **members: Any) -> tuple[c.FailureGroup, ...]:
    return (await harness.store.ask(c.ListFailures(namespace=harness.namespace, **members))).items


async def _count(harness: Harness) -> list[tuple[str, int]]:
    return [(group.error, group.count) for group in await _list(harness)]


async def _needs(harness: Harness) -> c.Needs:
    return await harness.store.ask(c.ListNamespaceNeeds(namespace=harness.namespace))


@SUITE.case
async def failures_are_grouped_by_error_and_line(harness: Harness) -> None:
    """Messages and folders may differ within a group. The details of an error, which a codec covers, never show."""
    _isolate(harness)
    first, last = await _fail(harness), await _fail(harness, failure(text="expired", folder="/releases/2"))
    await _fail(harness, failure(line=13))
    await _fail(harness, failure("Timeout"))
    await _fail(harness, workflow="other")
    await harness.start_ended()

    groups = await _list(harness)

    check_equal([group.count for group in groups], [1, 1, 1, 2])
    pair = groups[-1]
    check_equal((pair.error, pair.place, pair.source), ("Declined", "shop.py:12 in charge", "pay()"))
    check_equal((pair.message, pair.oldest), ("expired", (first.ref, last.ref)))
    check_equal((pair.first_at, pair.last_at), ((await first.head()).ended_at, (await last.head()).ended_at))
    check_equal(await _list(harness, workflow="other"), groups[:1])
    check("secret" not in encode(groups), "the details of a failure should stay in its log")


@SUITE.case
async def a_failure_of_any_form_has_a_group(harness: Harness) -> None:
    """Operators and other engines write what they like."""
    _isolate(harness)
    for form in ([1], {"type": 7}, {"type": "Odd\x00", "message": {"a": 1}, "traceback": 3}):
        await _fail(harness, form)
    for number in (1, 2):
        await (await harness.start()).fail(failure=RawJson.of(f"order o-{number} is a fraud"))

    check_equal(sorted(await _count(harness)), [("Odd?", 1), ("failed", 2), ("failed", 2)])


@SUITE.case
async def the_executions_of_a_cause_are_listed_in_pages(harness: Harness) -> None:
    """A cursor stays valid when the executions before it leave the group."""
    _isolate(harness)
    failed = [await _fail(harness) for _ in range(3)]
    (group,) = await _list(harness)
    await _fail(harness, failure("Timeout"))
    at: dict[str, Any] = {"namespace": harness.namespace, "cause": group.cause, "limit": 2}

    first = await harness.store.ask(c.ListFailed(**at))
    await failed[1].delete()
    second = await harness.store.ask(c.ListFailed(**at, cursor=first.cursor))

    check_equal([head.ref for head in first.items + second.items], [each.ref for each in reversed(failed)])
    check_equal(second.cursor, None)
    check_equal((await harness.store.ask(c.ListFailed(**at | {"namespace": mint("n")}))).items, ())


@SUITE.case
async def a_failure_leaves_its_group_when_it_is_rerun_or_deleted(harness: Harness) -> None:
    """A note changes nothing, and a later execution with the same id has its own cause."""
    _isolate(harness)
    noted, rerun, deleted = [await _fail(harness) for _ in range(3)]
    check_equal(await _count(harness), [("Declined", 3)])

    await harness.store.ask(c.SetNote(**noted.seen, note="asked the bank"))
    await harness.store.ask(c.Rerun(**rerun.seen, batch_id=mint()))
    await deleted.delete()
    check_equal(await _count(harness), [("Declined", 1)])

    await (await deleted.recreate()).end(FAILED, failure("Timeout"))
    check_equal(await _count(harness), [("Timeout", 1), ("Declined", 1)])


@SUITE.case
async def a_block_lasts_until_the_execution_goes_on(harness: Harness) -> None:
    """The next block may have another cause."""
    _isolate(harness)
    resumed, ended = await _block(await harness.start_owned()), await _block(await harness.start_owned())
    (group,) = await _list(harness)
    check_equal((group.status, group.count, group.place), ("blocked", 2, "shop.py:7 in order"))

    await resumed.resume("blocked")
    await ended.terminate()
    check_equal(await _count(harness), [])

    await resumed.claim()
    await _block(resumed, "charge: TimeoutError: too slow")
    check_equal(await _count(harness), [("TimeoutError", 1)])


@SUITE.case
async def a_repair_corrects_the_groups(harness: Harness) -> None:
    """The groups follow the head, whatever writes it."""
    _isolate(harness)
    execution = await _fail(harness)
    await damage(execution, status=Status.COMPLETED, final_status=Status.COMPLETED)
    check_equal(await _count(harness), [])

    await repair(execution)

    check_equal(await _count(harness), [("Declined", 1)])


@SUITE.case
async def a_parent_fails_with_the_cause_of_its_child(harness: Harness) -> None:
    """The line is the one in the child's step. Only the parent needs action, and an abandoned child."""
    _isolate(harness)
    parent = await harness.start_owned()
    paying, alone = await parent.start_child("pay"), await parent.start_child("alone", on_parent_close="abandon")
    await paying.claim()
    await paying.append(event("STEP_FAILED", {"command": "0/charge/0", "failure": failure()}))
    await paying.end(FAILED, failure("StepFailed", 30, "charge: Declined: no funds"))
    await alone.end(FAILED, failure("Timeout"))
    await parent.append(event("CHILD_OUTCOME", child_key="pay"))
    await harness.pass_time(2)
    await parent.end(FAILED, failure("ChildFailed", 50, "pay: StepFailed: charge: Declined: no funds"))

    needs = await _needs(harness)

    own, abandoned = (need.failure for need in needs.items if need.failure)
    (passed,) = needs.other_failures
    check_equal((own.error, own.place, own.through), ("Declined", "shop.py:12 in charge", ("pay", "charge")))
    check_equal((own.oldest, abandoned.oldest, passed.oldest), ((parent.ref,), (alone.ref,), (paying.ref,)))
    check_equal((passed.error, passed.place, passed.is_child), (own.error, own.place, True))


async def _complete_with_failed_children(harness: Harness, *keys: str) -> tuple[Execution, list[Execution]]:
    parent = await harness.start_owned()
    await (await parent.start_child("paid")).end()
    children = [await parent.start_child(key) for key in keys]
    for each in children:
        await each.end(FAILED, failure())
    await parent.end()
    return parent, children


async def _why(execution: Execution) -> c.Why:
    ref = execution.ref
    return await execution.harness.store.ask(c.ReadWhy(namespace=ref.namespace, execution_id=ref.execution_id))


@SUITE.case
async def a_completed_parent_names_its_failed_children(harness: Harness) -> None:
    """A child no longer counts when it is rerun or deleted."""
    _isolate(harness)
    parent, children = await _complete_with_failed_children(harness, *"abcd")
    id = parent.ref.execution_id

    why = await _why(parent)

    check_equal([(each.code, each.count) for each in why.reasons[:2]], [("completed", None), ("failed-children", 4)])
    check(why.sentence.endswith(f" {id} has 4 failed children: a, b, c and others."), why.sentence)
    for each in children[:3]:
        await harness.store.ask(c.Rerun(**each.seen, batch_id=mint()))
    check((await _why(parent)).sentence.endswith(f" {id} has 1 failed child: d."), "only one child is left")
    await children[3].delete()
    check("failed-children" not in [each.code for each in (await _why(parent)).reasons], "no child is left")


@SUITE.case
async def the_needs_count_recent_failures_of_children(harness: Harness) -> None:
    """They are no need, and another failure on the same line doesn't stand for them."""
    _isolate(harness)
    await _complete_with_failed_children(harness, "a", "b")
    await _fail(harness, workflow="other")

    needs = await _needs(harness)
    await harness.pass_days(4)

    check_equal(([need.count for need in needs.items], [each.count for each in needs.other_failures]), ([1], [2]))
    check_equal(needs.others, f"No other executions are in progress. 2 children have failed ({WORKFLOW}).")
    check_equal((await _needs(harness)).others, "No other executions are in progress.")


@SUITE.case
async def listeners_need_nobody_and_nothing_is_counted_twice(harness: Harness) -> None:
    """Subscriptions sleep until their next payment, and listen for `cancel` meanwhile."""
    _isolate(harness)
    for _ in range(2):
        await harness.start_parked(message("cancel"), timer(3_600_000))
    await harness.start_parked(timer(3_600_000))
    parent, asking = await harness.start_owned(), await harness.start_owned()
    await parent.start_child("unclaimed")
    await parent.park(child("unclaimed"), timer(3_600_000))
    await asking.append(requested())
    await asking.park(FOR_DECISION, timer(3_600_000))
    blocked = await harness.start_owned()
    await blocked.append(requested())
    await _block(blocked)
    await _fail(harness)

    needs = await _needs(harness)

    check_equal([need.code for need in needs.items], ["blocked", "failed", "no-worker", "approval"])
    check_equal([need.count for need in needs.items], [1, 1, 1, 1])
    check_equal(needs.others, "In progress: 1 sleeping, 2 waiting for a message, 1 waiting for children.")


@SUITE.case
async def a_paused_queue_is_one_need(harness: Harness) -> None:
    """Its executions neither lack a worker nor go on by themselves."""
    _isolate(harness)
    await harness.start()
    queue: dict[str, Any] = {"namespace": harness.namespace, "queue": harness.queue}
    await harness.store.ask(c.PauseQueue(**queue))

    needs = await _needs(harness)

    await harness.store.ask(c.ResumeQueue(**queue))
    check_equal([(need.code, need.queue, need.count) for need in needs.items], [("paused", harness.queue, 1)])
    check_equal(needs.others, "No other executions are in progress.")


@SUITE.case
async def old_failures_need_nobody(harness: Harness) -> None:
    """A block does until it ends. A new failure brings its whole group back."""
    _isolate(harness)
    await _fail(harness)
    await _block(await harness.start_owned())
    await harness.pass_days(4)

    needs = await _needs(harness)
    await _fail(harness)

    check_equal(([need.code for need in needs.items], len(needs.other_failures)), (["blocked"], 1))
    check_equal([(need.code, need.count) for need in (await _needs(harness)).items], [("blocked", 1), ("failed", 2)])


@SUITE.case
async def a_timeout_is_a_need_until_it_is_rerun_or_deleted(harness: Harness) -> None:
    """A cancel before the timeout is none, however late its cleanup ends."""
    _isolate(harness)
    rerun, deleted, asked = [await harness.start_owned(timeout_ms=1_000) for _ in range(3)]
    await asked.cancel()
    unbegun = await harness.start(timeout_ms=1_000)
    await harness.pass_time(1_001)
    for each in (rerun, deleted, unbegun):
        await each.cancel(by="deadline")
    for each in (rerun, deleted, asked):
        await each.terminate()

    found = {(need.code, need.oldest) for need in (await _needs(harness)).items}
    check_equal(found, {("timed-out", (rerun.ref, deleted.ref)), ("timed-out", (unbegun.ref,))})

    await harness.store.ask(c.Rerun(**rerun.seen, batch_id=mint()))
    await deleted.delete()
    check_equal(await _count(harness), [("Timed out", 1)])


@SUITE.case
async def an_execution_is_a_need_from_its_fourth_claim_without_progress(harness: Harness) -> None:
    """It stays with its owner, and progress ends the need."""
    _isolate(harness)
    execution = await harness.start_quarantined()
    while (await execution.head()).claims_without_progress < 3:
        await execution.claim_when_due(SHORT_LEASE_MS)
        check("no-progress" not in [need.code for need in (await _needs(harness)).items], "the third claim is no need")
        await harness.pass_time(SHORT_LEASE_MS + 1)

    await execution.claim_when_due()

    check_equal(
        [(need.code, need.oldest) for need in (await _needs(harness)).items], [("no-progress", (execution.ref,))]
    )
    check_equal((await harness.store.ask(c.ListNamespaceNeeds(namespace=Namespace(mint("n"))))).items, ())
    await execution.append("STEP_COMPLETED")
    check_equal((await _needs(harness)).items, ())


@SUITE.case
async def a_cause_names_the_worker_of_its_latest_failures(harness: Harness) -> None:
    """Only if others poll, too, and only as far back as the worker is the same."""
    _isolate(harness)
    queue = mint("queue")
    for owner in ("w1", *["w3"] * 10):
        execution = await harness.start(queue=queue)
        await execution.claim(owner=owner)
        await execution.end(FAILED, failure())
    check_equal([group.workers for group in await _list(harness)], [None])

    for owner in ("w1", "w3"):
        at: dict[str, Any] = {"namespace": harness.namespace, "queue": queue, "owner": owner}
        workflows = ((await execution.head()).workflow_key,)
        await harness.store.ask(
            c.ClaimRunnable(**at, workflows=workflows, max=1, grant_secret=mint_grant_secret(), ttl_ms=60_000)
        )

    check_equal([group.workers for group in await _list(harness)], ["the last 10 ran on w3; 2 workers poll"])


@SUITE.case
async def an_untouched_start_without_a_queue_is_a_need(harness: Harness) -> None:
    """Only if a worker has its workflow. A program that appends events runs the execution itself."""
    _isolate(harness)
    forgotten, driven = [await harness.start_unfenced() for _ in range(2)]
    await driven.append("STEP_STARTED")
    await harness.start_unfenced(workflow="of-no-worker")
    check_equal((await _needs(harness)).items, ())

    at: dict[str, Any] = {"namespace": harness.namespace, "queue": harness.queue, "owner": "w1"}
    workflows = ((await forgotten.head()).workflow_key,)
    await harness.store.ask(c.ClaimRunnable(**at, workflows=workflows, max=1, grant_secret=mint_grant_secret()))

    check_equal([(need.code, need.oldest) for need in (await _needs(harness)).items], [("unfenced", (forgotten.ref,))])


@SUITE.case
async def an_old_note_about_a_filling_log_is_a_need(harness: Harness) -> None:
    """A young or unreadable notice is none, and an operator's end removes the notice."""
    now = await harness.now()
    _isolate(harness)
    old, young, unreadable = [await harness.start_owned() for _ in range(3)]
    await old.put_transcript(filling_logs.REF, filling_logs.write_notice(Instant(now - 600_000)))
    await young.put_transcript(filling_logs.REF, filling_logs.write_notice(now))
    await unreadable.put_transcript(filling_logs.REF, b"\xff")

    check_equal([(need.code, need.oldest) for need in (await _needs(harness)).items], [("log-filling", (old.ref,))])
    await old.terminate()
    check_equal(await old.transcripts(), [])


@SUITE.case
async def steps_that_keep_failing_are_needs_by_their_cause(harness: Harness) -> None:
    """Parked or running, until a block or an end. An unreadable notice hides no other."""
    _isolate(harness)
    errors = ("Down at a.py:1 in f: order 1", "Down at a.py:1 in f: order 2", "Down at a.py:2 in f: order 3")
    executions = parked, running, other = [await harness.start_owned() for _ in errors]
    for each, error in zip(executions, errors, strict=True):
        await each.put_transcript(
            failing_steps.REF, failing_steps.write_notice("0/charge/0", 17, (await each.head()).created_at, error)
        )
    await (await harness.start_owned()).put_transcript(failing_steps.REF, b"\xff")
    await parked.park(timer(delay_ms=600_000))

    needs = await _needs(harness)
    check_equal([need.oldest for need in needs.items], [(parked.ref, running.ref), (other.ref,)])
    check_equal(needs.others, "In progress: 1 running or queued.")
    check_equal((await harness.store.ask(c.ListNamespaceNeeds(namespace=Namespace(mint("n"))))).items, ())

    await parked.terminate()
    await running.end()
    await _block(other)
    check_equal([need.code for need in (await _needs(harness)).items], ["blocked"])
    check_equal((await harness.store.ask(c.ListTranscripts(**parked.seen))).items, ())
