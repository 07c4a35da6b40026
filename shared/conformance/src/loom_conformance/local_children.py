"""Local children: a worker claims the children that it starts, and their parent takes their outcomes without a park."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.errors import IllegalTransition, Stale
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.hints import ChildDone, NotifyResume
from loom.kernel.model.replay_rules import REPLAY
from loom.wire.codec import decode_answer
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import LEASE_MS, Execution, Harness, event, mint_grant_secret

SUITE = Suite("local-children")


def _claim_call(parent: Execution, replay: int = REPLAY, **of_second: Any) -> c.StartChildren:
    call = parent.children_call("a", "b", code_version="0")
    terms = c.ChildClaim(grant_secret=mint_grant_secret(), owner="host", replay=replay, ttl_ms=LEASE_MS)
    return replace(call, children=(call.children[0], replace(call.children[1], **of_second)), claim=terms)


async def _start_local(parent: Execution) -> list[Execution]:
    claims = (await parent.store.ask(_claim_call(parent))).claims
    check_equal(len(claims), 2, "the claims")
    return [await _take(parent, claimed) for claimed in claims]


async def _take(parent: Execution, claimed: c.Claimed) -> Execution:
    child = await parent.read_execution(claimed.head.ref)
    child.credential = claimed.credential
    return child


async def _check_unclaimed(parent: Execution, call: c.StartChildren) -> None:
    started = await parent.store.ask(call)
    heads = [await (await parent.read_execution(item.child)).head() for item in started.items if item]
    check_equal((started.claims, [head.owner for head in heads]), ((), [None, None]), "the claims and the owners")


def _decode(log: str | None) -> tuple[Event, ...]:
    return decode_answer(c.Log, log.encode()).events if log else ()


@SUITE.case
async def new_children_are_claimed_with_their_logs(harness: Harness) -> None:
    """I24: each is an ordinary claim, which an evict ends."""
    parent = await harness.start_owned()

    claims = (await harness.store.ask(_claim_call(parent, tags=("t",)))).claims

    check_equal([(each.head.parent_key, each.head.owner) for each in claims], [("a", "host"), ("b", "host")])
    for claimed in claims:
        child = await _take(parent, claimed)
        check_equal((claimed.head, _decode(claimed.log)), (await child.head(), await child.log()))
        await child.append("STEP_STARTED")
        await child.evict()
        await check_refused(Stale, child.append("STEP_COMPLETED", credential=claimed.credential))
    check_equal((await child.meta()).tags, ("t",))


@SUITE.case
async def a_retry_returns_the_children_that_it_still_holds(harness: Harness) -> None:
    """I3: otherwise they would wait for their leases after a lost response."""
    parent = await harness.start_owned()
    first = await harness.store.ask(call := _claim_call(parent))
    check_equal(await harness.store.ask(call), first)

    lost = await _take(parent, first.claims[0])
    await lost.release()
    await lost.claim()

    check_equal((await harness.store.ask(call)).claims, first.claims[1:])


@SUITE.case
async def only_plain_children_are_claimed(harness: Harness) -> None:
    """If one child has to wait for its turn, or needs another worker, all start without an owner."""
    others: dict[str, Any] = {"queue": "elsewhere", "delay_ms": LEASE_MS, "replay": 1, "group": "g", "priority": -1}
    for name, value in others.items():
        harness.queue += "x"  # a waiting group would keep the next children back, too
        parent = await harness.start_owned()
        await _check_unclaimed(parent, _claim_call(parent, **{name: value}))


@SUITE.case
async def no_child_is_claimed_beside_one_that_exists(harness: Harness) -> None:
    """The call claims all of its children or none."""
    parent = await harness.start_owned()
    await parent.start_child("a", code_version="0")

    await _check_unclaimed(parent, _claim_call(parent))


@SUITE.case
async def no_child_is_claimed_in_a_paused_queue(harness: Harness) -> None:
    """The parent may go on, but nothing new begins."""
    parent = await harness.start_owned()
    await harness.store.ask(c.PauseQueue(namespace=harness.namespace, queue=harness.queue))

    try:
        await _check_unclaimed(parent, _claim_call(parent))
    finally:
        await harness.store.ask(c.ResumeQueue(namespace=harness.namespace, queue=harness.queue))


@SUITE.case
async def no_child_overtakes_a_priority(harness: Harness) -> None:
    """The next free place belongs to the execution that waits."""
    parent = await harness.start_owned()
    await harness.start(priority=5)

    await _check_unclaimed(parent, _claim_call(parent))


@SUITE.case
async def only_hints_for_the_own_worker_are_left_out(harness: Harness) -> None:
    """No poll is woken for a claimed child. A quiet end is still announced to a parent that has attached the child."""
    parent, other = await harness.start_owned(), await harness.start_owned()
    quiet, loud = await _start_local(parent)
    await other.attach("adopted", quiet)

    await quiet.append("EXECUTION_COMPLETED", quiet=True)
    await loud.append("EXECUTION_COMPLETED")

    ids = (quiet.ref.execution_id, loud.ref.execution_id)
    hints = [each.hint for each in await harness.published_hints()]
    check_equal([each for each in hints if isinstance(each, NotifyResume) and each.execution in ids], [])
    ends = {each.child_key for each in hints if isinstance(each, ChildDone) and each.child in ids}
    check_equal(ends, {"adopted", "b"}, "the keys of the announced ends")


@SUITE.case
async def an_append_of_outcomes_returns_them(harness: Harness) -> None:
    """I3, I41: they are copied in the order of the call, all or none, and only once."""
    parent = await harness.start_owned()
    first, second = await _start_local(parent)
    outcomes = event("CHILD_OUTCOME", child_key="b", wait="w"), event("CHILD_OUTCOME", child_key="a")
    await first.append(event("EXECUTION_COMPLETED", "é"), quiet=True)
    await check_refused(IllegalTransition, parent.append(*outcomes))
    await check_refused(IllegalTransition, parent.append(outcomes[1], outcomes[1]))
    await second.append("EXECUTION_FAILED", quiet=True)

    taken = await harness.store.ask(call := parent.append_call(*outcomes))

    stored = tuple(replace(each, batch_id=None, batch_digest=None) for each in (await parent.log())[-2:])
    check_equal((_decode(taken.log), taken.pending), (stored, c.PendingWork()))
    copies = [each.payload.parse() for each in _decode(taken.log)]
    check_equal([(each["key"], each["outcome"], each["wait"]) for each in copies], [("b", None, "w"), ("a", "é", None)])
    consumed = {key: edge.consumed_at_seq for key, edge in (await parent.edges()).items()}
    check_equal(consumed, {"b": taken.first_seq, "a": taken.last_seq})
    check_equal(await harness.store.ask(call), taken)
    await check_refused(IllegalTransition, parent.append(*outcomes))
