"""Continue-as-new: the next link starts in the same transaction, and everything still needed moves to it (I58)."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

from loom.errors import (
    AlreadyExists,
    ExecutionPinned,
    Gone,
    IllegalTransition,
    Invalid,
    KeyReused,
    LimitReached,
    LoomError,
    NotYet,
    Stale,
    TooLarge,
)
from loom.ids import ExecutionRef, Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom_conformance.case import Suite
from loom_conformance.checks import Broken, attempt, check, check_equal, check_refused, run_concurrently
from loom_conformance.harness import SHORT_LEASE_MS, WORKFLOW, Execution, Harness, event, mint, mint_grant_secret
from loom_conformance.subject import NotReachable
from loom_conformance.waits import child, group, message, timer

SUITE = Suite("chains")
LONG = FILLABLE = 1_000
FAR_MS = 3_600_000


def _encode_ref(ref: ExecutionRef) -> dict[str, str]:
    return {
        "namespace": ref.namespace,
        "execution_id": ref.execution_id,
        "incarnation": str(int(ref.incarnation)),
    }


async def _read_started(execution: Execution) -> dict[str, Any]:
    body: dict[str, Any] = json.loads((await execution.log())[0].payload)
    return body


# --- one link and the next --------------------------------------------------------------------------------------------


@SUITE.case
async def one_link_ends_and_the_next_begins(harness: Harness) -> None:
    """I58: continuing ends one link and starts the next, in one transaction. The id names the newest link."""
    first = await harness.start_owned()
    await first.append("A")
    was = await first.head()

    following = await first.continue_as_new(input=RawJson('{"n":1}'))

    ended, head = await first.ended_link.head(), await following.head()
    check_equal(
        (ended.status, ended.final_status, ended.incarnation), ("continued", "continued", first.ref.incarnation)
    )
    check_equal((ended.owner, ended.lease_until, ended.chain, ended.link), (None, None, was.chain, 1))
    last = (await first.ended_link.log())[-1]
    check_equal((last.kind, json.loads(last.payload)), ("EXECUTION_CONTINUED", {"next": _encode_ref(following.ref)}))
    check_equal((head.status, head.chain, head.link, head.token), ("pending", was.chain, 2, was.token))
    check(head.incarnation != was.incarnation, "the next link has its own incarnation")
    check_equal(following.ref.execution_id, first.ref.execution_id)
    check_equal(await following.kinds(), ["EXECUTION_STARTED"])
    body = await _read_started(following)
    check_equal((body["input"], body["workflow"], body["cancel"]), ({"n": 1}, WORKFLOW, False))
    check_equal((await _read_started(first.ended_link))["input"], None)


@SUITE.case
async def the_next_link_keeps_what_a_continuation_does_not_name(harness: Harness) -> None:
    """Workflow, version, queue, parent and root stay the same unless the call names another."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid", code_version="7")
    await kid.claim()
    was = await kid.head()
    second = await kid.continue_as_new()
    head = await second.head()
    for name in ("workflow", "code_version", "queue", "parent_incarnation", "parent_key", "root", "unfenced"):
        check_equal(getattr(head, name), getattr(was, name), name)
    await second.claim()

    third = await second.continue_as_new(workflow="another", code_version="8")

    head = await third.head()
    check_equal((head.workflow, head.code_version, head.link), ("another", "8", 3))
    body = await _read_started(third)
    check_equal((body["workflow"], body["code_version"], body["queue"]), ("another", "8", harness.queue))


@SUITE.case
async def the_next_link_can_be_claimed(harness: Harness) -> None:
    """I19, I24: the next link can be claimed, and its tokens are greater than those of earlier links."""
    first = await harness.start_owned()
    was = first.held_credential
    await first.continue_as_new()

    claims = await harness.store.ask(
        c.ClaimRunnable(
            namespace=harness.namespace,
            queue=harness.queue,
            workflows=(f"{WORKFLOW}@0",),
            max=5,
            grant_secret=mint_grant_secret(),
            owner="w",
        )
    )

    (claimed,) = claims.items
    check_equal(claimed.credential.token.counter, was.token.counter + 1)
    check(claimed.credential.incarnation != was.incarnation, "the next link has another incarnation")


@SUITE.case
async def the_next_link_keeps_unfenced_mode(harness: Harness) -> None:
    """The next link has no queue either, and stays unfenced unless a claim has ended that mode."""
    single = await harness.start_unfenced()
    following = await single.continue_as_new()
    await following.append("A")
    await following.claim()

    last = await following.continue_as_new()

    head = await last.head()
    check_equal((head.queue, head.unfenced), (None, False))
    await last.claim()
    await last.append("B")


@SUITE.case
async def only_a_running_execution_can_continue(harness: Harness) -> None:
    """I7: a parked or ended execution can't continue as new."""
    parked, ended = await harness.start_parked(), await harness.start_unfenced()
    await ended.end()

    async with harness.check_unchanged(parked, ended):
        await check_refused(IllegalTransition, parked.continue_as_new())
        await check_refused(IllegalTransition, ended.continue_as_new())


@SUITE.case
async def an_ended_link_accepts_only_audit_events(harness: Harness) -> None:
    """I6, I58: an ended link accepts audit events only. It can't be cancelled or ended, and gets no messages."""
    first = await harness.start_owned()
    await first.continue_as_new()
    ended = first.ended_link
    await ended.note()

    async with harness.check_unchanged(ended):
        for call in (ended.send(), ended.cancel(), ended.terminate(), ended.fail()):
            await check_refused(IllegalTransition, call)


@SUITE.case
async def a_continuation_with_a_large_input_is_refused(harness: Harness) -> None:
    """An input larger than an event may be is refused, and the execution doesn't continue."""
    execution, limits = await harness.start_owned(), await harness.limits()

    async with harness.check_unchanged(execution):
        await check_refused(TooLarge, execution.continue_as_new(input=RawJson.of("x" * limits.event_bytes)))


@SUITE.case
async def the_newest_of_a_thousand_links_is_found_in_one_read(harness: Harness) -> None:
    """I58: the newest of 1,000 links is found in one read by the id. The chain keeps the first link's number."""
    first = newest = await harness.start_unfenced()
    for _ in range(LONG):
        newest = await newest.continue_as_new()

    head = await first.head()

    check_equal((head.ref, head.link, head.chain), (newest.ref, LONG + 1, first.chain.chain))
    await first.send(message_id="m")
    check_equal(await newest.inbox(), ["m"])


@SUITE.case
async def ended_links_of_a_re_created_id_have_different_ids(harness: Harness) -> None:
    """I58: ended links of a re-created id have different ids, as these contain the incarnation."""
    first = await harness.start_owned()
    second = await first.continue_as_new()
    await second.end()
    await second.delete()
    again = await second.recreate()
    await again.claim()

    last = await again.continue_as_new()

    check_equal((await first.ended_link.head()).incarnation, first.ref.incarnation)
    check_equal((await again.ended_link.head()).incarnation, again.ref.incarnation)
    check_equal(((await last.head()).link, (await last.head()).chain), (2, again.chain.chain))


@SUITE.case
async def a_deleted_later_link_can_be_re_created(harness: Harness) -> None:
    """I19, I48: a deleted later link can be re-created. It begins a new chain, and its token keeps growing."""
    first = await harness.start_owned()
    second = await first.continue_as_new()
    await second.end()
    await second.delete()

    again = await second.recreate()

    head = await again.head()
    check_equal((head.link, int(head.chain)), (1, int(again.ref.incarnation)))
    check(head.token > first.held_credential.token, "the token keeps growing")


# --- retries ----------------------------------------------------------------------------------------------------------


@SUITE.case
async def a_retried_continuation_has_one_effect(harness: Harness) -> None:
    """I3: a retried continuation returns the first result, even if the next link ended or was deleted since."""
    execution = await harness.start_owned()
    call = execution.continue_call(input=RawJson("1"))
    first = await harness.store.ask(call)
    following = execution.next_link(first)

    async with harness.check_unchanged(following):
        check_equal(await harness.store.ask(call), first)
        await check_refused(KeyReused, harness.store.ask(replace(call, input=RawJson("2"))))
    await following.end()
    check_equal(await harness.store.ask(call), first)
    await following.delete()
    successor = await following.recreate()
    async with harness.check_unchanged(successor):
        check_equal(await harness.store.ask(call), first)


@SUITE.case
async def a_retried_unfenced_continuation_has_one_effect(harness: Harness) -> None:
    """I3: in unfenced mode a continuation must name the incarnation, as `*` would continue the next link on a retry."""
    execution = await harness.start_unfenced()
    call = execution.continue_call()
    first = await harness.store.ask(call)

    async with harness.check_unchanged(execution.next_link(first)):
        check_equal(await harness.store.ask(call), first)
        await check_refused(Invalid, harness.store.ask(replace(call, incarnation="*")))


@SUITE.case
async def calls_on_an_earlier_link_can_be_retried(harness: Harness) -> None:
    """I3: calls on an earlier link can still be retried after the continuation, and change nothing."""
    parent = await harness.start_owned()
    append, started = parent.append_call("A"), parent.child_call("kid")
    park = parent.park_call(timer(0))
    appended, kid = await harness.store.ask(append), await harness.store.ask(started)
    parked = await harness.store.ask(park)
    parent.park_seq = parked.park_seq
    resume = parent.resume_call(batch_id=mint())
    resumed = await harness.store.ask(resume)
    await parent.claim()
    following = await parent.continue_as_new()

    async with harness.check_unchanged(following, parent.ended_link):
        check_equal((await harness.store.ask(append)).first_seq, appended.first_seq)
        check_equal(await harness.store.ask(started), kid)
        check_equal((await harness.store.ask(park)).park_seq, parked.park_seq)
        check_equal(await harness.store.ask(resume), resumed)


@SUITE.case
async def a_start_can_be_retried_after_a_continuation(harness: Harness) -> None:
    """I3, I5: a retried start returns the first link. Another start of the id finds the newest."""
    call = harness.start_call()
    first = await harness.store.ask(call)
    execution = harness.wrap_started(first)
    await execution.claim()
    following = await execution.continue_as_new()

    async with harness.check_unchanged(following, execution.ended_link):
        again = await harness.store.ask(call)
        await check_refused(AlreadyExists, harness.store.ask(replace(call, batch_id=mint())))
        found = await harness.store.ask(replace(call, batch_id=mint(), if_exists="return"))

    check_equal((again.execution, again.chain, again.created), (first.execution, first.chain, True))
    check_equal((found.execution, found.chain, found.created), (following.ref, first.chain, False))


# --- what moves to the next link --------------------------------------------------------------------------------------


@SUITE.case
async def the_next_link_keeps_the_deadline(harness: Harness) -> None:
    """I58: the next link keeps the deadline of the chain."""
    first = await harness.start_owned(timeout_ms=SHORT_LEASE_MS)
    was = await first.head()

    following = await first.continue_as_new()

    check_equal((await following.head()).deadline_at, was.deadline_at)
    await harness.pass_time(SHORT_LEASE_MS + 10)
    check_equal(len(await following.due("deadlines")), 1)


@SUITE.case
async def the_next_link_keeps_a_cancel_request(harness: Harness) -> None:
    """I57: the next link keeps an open cancel request and its deadline. Its STARTED event contains the request."""
    first = await harness.start_owned()
    await first.cancel(reason="enough", deadline_ms=FAR_MS)
    was = await first.head()

    following = await first.continue_as_new()

    head = await following.head()
    check_equal((head.status, head.cancel_seq), ("pending", 1))
    check_equal((head.cancel_requested_at, head.cancel_deadline), (was.cancel_requested_at, was.cancel_deadline))
    check_equal((await _read_started(following))["cancel"], {"by": "request", "reason": "enough"})
    await following.claim()
    check_equal((await following.renew()).pending.cancel_seq, 1)
    parked = await following.park(timer(FAR_MS))
    check(parked.answered_seq is not None, "a park whose owner hasn't seen the request is resumed at once")


@SUITE.case
async def an_inherited_cancel_request_ends_a_later_link(harness: Harness) -> None:
    """I57: an inherited cancel request ends a later link as it would the first, by its owner or by the deadline."""
    for by_deadline in (False, True):
        newest = await harness.start_owned()
        await newest.cancel(reason="enough", deadline_ms=SHORT_LEASE_MS)
        for _ in range(2):
            newest = await newest.continue_as_new()
            await newest.claim()
        if by_deadline:
            await check_refused(NotYet, newest.terminate(cancel_seq=1))
            await harness.pass_time(SHORT_LEASE_MS + 10)
            check_equal(len(await newest.due("cancels")), 1)
            await newest.terminate(cancel_seq=1)
        else:
            await newest.append(event("EXECUTION_CANCELLED"))
        body = json.loads((await newest.log())[-1].payload)
        check_equal((body["by"], (await newest.head()).status), ("deadline" if by_deadline else "request", "cancelled"))
        check(by_deadline or body["reason"] == "enough", "the reason is that of the request")


@SUITE.case
async def a_pending_later_link_gets_a_cancel_request(harness: Harness) -> None:
    """I57: a pending later link gets a cancel request instead of ending at once, as earlier links may need clean-up."""
    first = await harness.start_owned()
    following = await first.continue_as_new()

    answer = await following.cancel()

    check_equal((answer.status, (await following.head()).status), ("pending", "pending"))
    await following.claim()
    check_equal((await following.renew()).pending.cancel_seq, answer.cancel_seq)


@SUITE.case
async def unread_messages_move_to_the_next_link(harness: Harness) -> None:
    """I16, I58: unread messages move to the next link in their order, before newer ones."""
    first = await harness.start_owned()
    for number in range(3):
        await first.send("mail", number, message_id=f"m{number}")
    await first.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m0"))

    following = await first.continue_as_new()

    check_equal((await following.inbox(), await first.ended_link.inbox()), (["m1", "m2"], []))
    await first.send("mail", 3, message_id="m3")
    check_equal(await following.inbox(), ["m1", "m2", "m3"])
    await following.claim()
    await following.park(message("mail"))
    check_equal(json.loads((await following.log())[-2].payload)["message_id"], "m1")


@SUITE.case
async def a_message_sent_during_a_continuation_arrives_once(harness: Harness) -> None:
    """I58: a message sent during a continuation arrives once, at the newest link."""
    for first_sent in (True, False):
        execution = await harness.start_owned()
        if first_sent:
            await execution.send(message_id="m")
        following = await execution.continue_as_new()
        if not first_sent:
            await execution.send(message_id="m")

        await execution.send(message_id="m")

        check_equal(await following.inbox(), ["m"])
        check_equal(await execution.ended_link.inbox(), [])


@SUITE.case
async def ids_of_consumed_messages_are_kept_for_a_day(harness: Harness) -> None:
    """I16: the ids of consumed messages are kept for 24 hours, so that a retried message is recognised."""
    first = await harness.start_owned()
    sent = await first.send("mail", 1, message_id="m")
    await first.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
    second = await first.continue_as_new()
    check_equal(await first.send("mail", 1, message_id="m"), sent)
    await check_refused(KeyReused, first.send("mail", 2, message_id="m"))
    await second.claim()

    third = await second.continue_as_new()

    check_equal(await first.send("mail", 1, message_id="m"), sent)
    check_equal(await third.inbox(), [])
    await harness.pass_days(1)
    await harness.pass_time(1)
    await third.claim()
    fourth = await third.continue_as_new()
    await first.send("mail", 1, message_id="m")
    check_equal(await fourth.inbox(), ["m"])


@SUITE.case
async def old_unread_messages_move_to_the_next_link(harness: Harness) -> None:
    """I58: unread messages move to the next link, however old they are."""
    first = await harness.start_owned()
    await first.send(message_id="m")
    await harness.pass_days(3)
    await first.claim_when_due()

    following = await first.continue_as_new()

    check_equal(await following.inbox(), ["m"])


# --- children ---------------------------------------------------------------------------------------------------------


@SUITE.case
async def edges_of_the_chain_move_to_the_next_link(harness: Harness) -> None:
    """I58: edges of scope `chain` move to the next link unless their outcome was consumed. Others stay."""
    first = await harness.start_owned()
    kids = {key: await first.start_child(key) for key in ("open", "ended", "released", "consumed")}
    kids["run"] = await first.start_child("run", scope="run")
    for key in ("ended", "consumed"):
        await kids[key].end(value=key)
    await first.append(NewEvent(kind="CHILD_OUTCOME", child_key="consumed"), ignore_outcomes=("released",))

    following = await first.continue_as_new()

    moved, stayed = await following.edges(), await first.ended_link.edges()
    check_equal(list(moved), ["open", "ended", "released"])
    check_equal(list(stayed), ["consumed", "run"])
    for edge in moved.values():
        check_equal((edge.parent, edge.child), (following.ref, kids[edge.child_key].ref))
    for edge in stayed.values():
        check_equal(edge.parent, first.ended_link.ref)
    check_equal((moved["ended"].outcome, moved["released"].ignored), ('"ended"', True))


@SUITE.case
async def a_child_that_ends_during_a_continuation_resumes_the_next_link(harness: Harness) -> None:
    """I41: a child that ends before or after the continuation resumes the next link."""
    for child_first in (True, False):
        parent = await harness.start_owned()
        kid = await parent.start_child("kid")
        await kid.claim()
        if child_first:
            await kid.append(event("EXECUTION_COMPLETED", 7))
        following = await parent.continue_as_new()
        if not child_first:
            await kid.append(event("EXECUTION_COMPLETED", 7))

        await following.claim()
        check_equal((await following.renew()).pending.outcomes, True)
        await following.park(child("kid"))
        await following.resume("kid", "kid")

        bodies = [json.loads(each.payload) for each in await following.log() if each.kind == "CHILD_OUTCOME"]
        check_equal([(body["key"], body["outcome"]) for body in bodies], [("kid", 7)])


@SUITE.case
async def the_next_link_keeps_a_child_that_moved(harness: Harness) -> None:
    """I45: the next link keeps a child until it has consumed the outcome. Children of scope `run` aren't kept."""
    parent = await harness.start_owned()
    kid, of_run = await parent.start_child("kid"), await parent.start_child("run", scope="run")
    for each in (kid, of_run):
        await each.end()
    following = await parent.continue_as_new()

    await check_refused(ExecutionPinned, kid.delete())
    await of_run.delete()
    await following.claim()
    await following.append(NewEvent(kind="CHILD_OUTCOME", child_key="kid"))
    await kid.delete()


@SUITE.case
async def a_child_key_still_names_a_child_that_moved(harness: Harness) -> None:
    """I39: in the next link a child key still names the child that moved. Another workflow or target is refused."""
    parent, stranger = await harness.start_owned(), await harness.start_owned()
    kid = await parent.start_child("kid")
    following = await parent.continue_as_new()
    await following.claim()

    async with harness.check_unchanged(following, kid):
        again = await harness.store.ask(following.child_call("kid"))
        attached = await following.attach("kid", kid)
        await check_refused(AlreadyExists, harness.store.ask(following.child_call("kid", workflow="other")))
        await check_refused(AlreadyExists, following.attach("kid", stranger))

    check_equal((again.child, again.created), (kid.ref, False))
    check_equal((attached.child, attached.created), (kid.ref, False))


@SUITE.case
async def the_next_link_can_reuse_a_consumed_child_key(harness: Harness) -> None:
    """I39: a child key whose outcome was consumed can be used again in the next link, for a new child."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.end()
    await parent.append(NewEvent(kind="CHILD_OUTCOME", child_key="kid"))
    following = await parent.continue_as_new()
    await following.claim()

    other = await following.start_child("kid")

    check(other.ref.execution_id != kid.ref.execution_id, "another child")


@SUITE.case
async def a_continuation_can_ignore_outcomes(harness: Harness) -> None:
    """H50: a continuation can ignore the outcomes of children. Naming an unknown key is refused."""
    parent = await harness.start_owned()
    kids = [await parent.start_child(key) for key in ("lost", "wanted")]
    async with harness.check_unchanged(parent, *kids):
        await check_refused(IllegalTransition, parent.continue_as_new(ignore_outcomes=("nobody",)))

    following = await parent.continue_as_new(ignore_outcomes=("lost",))

    check_equal([edge.ignored for edge in (await following.edges()).values()], [True, False])
    await kids[0].end()
    await kids[0].delete()


@SUITE.case
async def the_edge_of_an_ignored_child_does_not_move(harness: Harness) -> None:
    """I58: an ended child with an ignored outcome doesn't move. One to be abandoned moves once, as ignored."""
    first = await harness.start_owned()
    for key, close in (("lost", "cancel"), ("left", "abandon")):
        await (await first.start_child(key, on_parent_close=close)).end()

    second = await first.continue_as_new(ignore_outcomes=("lost",))
    check_equal([(edge.child_key, edge.ignored) for edge in (await second.edges()).values()], [("left", True)])
    await second.claim()
    third = await second.continue_as_new()

    check_equal(await third.edges(), {})


@SUITE.case
async def the_next_link_can_wait_for_an_ignored_child(harness: Harness) -> None:
    """I40: the next link can wait for a child whose outcome was ignored before."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.append("A", ignore_outcomes=("kid",))
    following = await parent.continue_as_new()
    await following.claim()

    await following.park(child("kid"))
    await kid.end()

    await following.resume("kid", "kid")


@SUITE.case
async def a_child_ends_with_its_last_link(harness: Harness) -> None:
    """I40, I41: a child that continues as new hasn't ended. Its parents get the outcome of its last link."""
    parent, other = await harness.start_owned(), await harness.start_owned()
    kid = await parent.start_child("kid")
    await other.attach("adopted", kid)
    for owner, wait in ((parent, child("kid")), (other, group("adopted"))):
        await owner.park(wait)
    await kid.claim()

    last = await kid.continue_as_new()

    for owner, key in ((parent, "kid"), (other, "adopted")):
        edge = (await owner.edges())[key]
        check_equal((edge.status, edge.child, edge.outcome), ("open", last.ref, None))
        check_equal(await owner.due("satisfied"), [])
    await last.end(value="done")
    await parent.resume("kid", "kid")
    await other.resume("group", "adopted")
    check_equal((await parent.edges())["kid"].outcome, '"done"')


@SUITE.case
async def a_child_that_changed_its_workflow_is_found_by_its_key(harness: Harness) -> None:
    """I39: a child that continued as another workflow is still found by its key and its first workflow."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.claim()
    last = await kid.continue_as_new(workflow="another")

    again = await harness.store.ask(parent.child_call("kid"))

    check_equal((again.child, again.created), (last.ref, False))
    await check_refused(AlreadyExists, harness.store.ask(parent.child_call("kid", workflow="never")))


# --- ended links and other calls --------------------------------------------------------------------------------------


@SUITE.case
async def an_ended_link_can_be_deleted(harness: Harness) -> None:
    """An ended link can be deleted. The newest link and its children don't change."""
    first = await harness.start_owned()
    kid = await first.start_child("kid")
    following = await first.continue_as_new()

    async with harness.check_unchanged(following, kid):
        await first.ended_link.delete()

    check_equal((await first.ended_link.head()).status, "deleted")
    check_equal(list(await following.edges()), ["kid"])


@SUITE.case
async def an_ended_link_is_kept_while_a_close_policy_is_open(harness: Harness) -> None:
    """I45, I59: an ended link can't be deleted while a child of its run must still be closed."""
    first = await harness.start_owned()
    kid = await first.start_child("kid", scope="run")
    await first.continue_as_new()

    await check_refused(ExecutionPinned, first.ended_link.delete())
    await kid.terminate(by="parent")
    await first.ended_link.delete()


@SUITE.case
async def a_late_resume_of_an_earlier_link_is_gone(harness: Harness) -> None:
    """H47, I31: a late resume of an earlier link gets `gone`, even if the next one is parked at the same sequence."""
    execution = await harness.start_parked()
    late = execution.resume_call()
    await execution.resume()
    await execution.claim()
    following = await execution.continue_as_new()

    async with harness.check_unchanged(following, execution.ended_link):
        await check_refused(Gone, harness.store.ask(late))
    await following.claim()
    await following.park()
    check_equal((await following.head()).park_seq, 2)
    async with harness.check_unchanged(following):
        await check_refused(Gone, harness.store.ask(replace(late, park_seq=Sequence(2))))


@SUITE.case
async def a_continuation_from_before_a_resume_is_stale(harness: Harness) -> None:
    """I9: a continuation with a credential from before the resume is stale."""
    execution = await harness.start_parked()
    await execution.resume()

    async with harness.check_unchanged(execution):
        await check_refused(Stale, execution.continue_as_new())


@SUITE.case
async def calls_that_name_an_earlier_link_are_gone(harness: Harness) -> None:
    """Law 4: calls that name the incarnation of an earlier link get `gone`."""
    execution = await harness.start_owned()
    token = (await execution.head()).token
    following = await execution.continue_as_new()

    async with harness.check_unchanged(following):
        for call in (
            execution.read_park(),
            execution.claim(token=token),
            execution.evict(token=token),
            execution.terminate(),
            execution.fail(),
            execution.delete(),
            execution.note(),
        ):
            await check_refused(Gone, call)


@SUITE.case
async def a_cancel_during_a_continuation_reaches_the_newest_link(harness: Harness) -> None:
    """I57, I58: a cancel request reaches the newest link, whether it comes before or after the continuation."""
    for asked_first in (True, False):
        execution = await harness.start_owned()
        call = c.Cancel(**execution.at, chain=execution.chain.chain, batch_id=mint())
        if asked_first:
            await harness.store.ask(call)
        following = await execution.continue_as_new()
        answer = await harness.store.ask(call)

        async with harness.check_unchanged(following):
            check_equal(await harness.store.ask(call), answer)
        head = await following.head()
        check_equal((head.status, head.cancel_seq), ("pending", answer.cancel_seq))


@SUITE.case
async def a_chain_can_always_be_found_during_a_continuation(harness: Harness) -> None:
    """I58: calls made during a continuation always find a living chain. A start of its id is refused."""
    for _ in range(4):
        execution, parent = await harness.start_owned(), await harness.start_owned()
        again = harness.start_call(execution_id=execution.ref.execution_id)
        answers = await run_concurrently(
            [
                execution.head(),
                execution.continue_as_new(),
                execution.send(message_id="m"),
                harness.store.ask(again),
                execution.cancel(),
                parent.attach("kid", execution),
                execution.head(),
            ]
        )

        faults = [type(answer) for answer in answers if isinstance(answer, LoomError)]
        check_equal(faults, [AlreadyExists], "refusals")
        newest = await execution.head()
        check_equal((newest.link, newest.cancel_seq is not None, await execution.inbox()), (2, True, ["m"]))
        check_equal((await parent.edges())["kid"].child, newest.ref)


@SUITE.case
async def an_execution_with_a_full_log_can_continue(harness: Harness) -> None:
    """An execution with a full log can still continue as new."""
    execution, limits = await harness.start_owned(), await harness.limits()
    room = limits.log_events - limits.log_reserved
    if room > FILLABLE:
        raise NotReachable("this store's log limit is too large to be reached by appending")
    while (left := room - (await execution.head()).last_seq) > 0:
        await execution.append(*["A"] * min(left, limits.append_events))
    await check_refused(LimitReached, execution.append("A"))

    following = await execution.continue_as_new()
    await following.claim()

    await following.append("A")


@SUITE.case
async def a_start_during_a_continuation_is_refused(harness: Harness) -> None:
    """I58: the id of a living chain is always taken, before and after a continuation."""
    execution = await harness.start_owned()
    address = {"execution_id": execution.ref.execution_id}
    await check_refused(AlreadyExists, harness.start(**address))
    following = await execution.continue_as_new()

    async with harness.check_unchanged(following, execution.ended_link):
        await check_refused(AlreadyExists, harness.start(**address))
        await check_refused(AlreadyExists, harness.start(**address, recreate=True))
        answer = await attempt(harness.start(execution_id=execution.ended_link.ref.execution_id))
        if not isinstance(answer, Invalid):
            raise Broken(f"an execution with a derived id was started: {answer!r}")
