"""Callers: starts and messages record them, and approvals admit or exclude them.

Only a store in this process sees the people of these cases. A server sees its key or nobody, so each case first finds
out what the store records for a plain start.
"""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Any, TypeVar

from loom import acting
from loom.errors import Forbidden, Invalid
from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.model.callers import Identity
from loom.kernel.model.events import NewEvent
from loom_conformance.approvals import decide_call, requested, start_asking
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import Execution, Harness, mint
from loom_conformance.waits import message

A = TypeVar("A")

SUITE = Suite("callers")
ADA, BOB = Identity("ada", readable_name='Ada "\u00e9"'), Identity("bob")
NOBODY = (None, None)


async def call_as(caller: Identity, call: Awaitable[A]) -> A:
    """Await a call in this caller's name."""
    before = acting.caller.set(caller)
    try:
        return await call
    finally:
        acting.caller.reset(before)


async def read_callers(execution: Execution, kind: str = "EXECUTION_STARTED") -> list[tuple[Any, Any]]:
    """Return the caller and its readable name from each event of this kind."""
    forms = (each.payload.parse() for each in await execution.log() if each.kind == kind)
    return [(form.get("caller"), form.get("caller_name")) for form in forms]


async def _probe(harness: Harness, caller: Identity) -> tuple[Any, Any]:
    return (await read_callers(await call_as(caller, harness.start())))[0]


async def _read_newest(execution: Execution) -> Execution:
    return await execution.read_execution((await execution.store.ask(c.ReadHead(**execution.at))).ref)


@SUITE.case
async def a_repeat_by_another_caller_changes_nothing(harness: Harness) -> None:
    """I3: the caller is no part of a start's or a message's digest, and the first caller stays."""
    ada, start = await _probe(harness, ADA), harness.start_call()
    execution = harness.wrap_started(started := await call_as(ADA, harness.store.ask(start)))
    sent = await call_as(ADA, execution.send(message_id="once"))

    check_equal(await call_as(BOB, harness.store.ask(start)), started)
    check_equal(await call_as(BOB, execution.send(message_id="once")), sent)

    (unread,) = (await harness.store.ask(c.ReadInbox(**execution.at))).items
    check_equal([*await read_callers(execution), (unread.caller, unread.caller_name)], [ada, ada])


@SUITE.case
async def a_message_brings_its_caller_into_the_log(harness: Harness) -> None:
    """I16: it does so if an owner consumes it, if a park finds it, and if it finds a park."""
    ada, early, late = await _probe(harness, ADA), await harness.start_owned(), await harness.start_owned()
    for message_id in ("first", "second"):
        await call_as(ADA, early.send("mail", message_id=message_id))

    await call_as(BOB, early.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="first")))
    await call_as(BOB, early.park(message("mail")))
    await late.park(message("mail"))
    await call_as(ADA, late.send("mail"))

    check_equal(await read_callers(early, "MESSAGE_CONSUMED"), [ada, ada])
    check_equal(await read_callers(late, "MESSAGE_CONSUMED"), [ada])


@SUITE.case
async def a_worker_is_never_the_caller(harness: Harness) -> None:
    """I58: the next link keeps the caller. A child and a workflow's message have none."""
    ada, execution = await _probe(harness, ADA), await call_as(ADA, harness.start_owned())
    receiver = await harness.start_parked(message("mail"))

    child = await call_as(BOB, execution.start_child("kid"))
    await call_as(BOB, receiver.send("mail", sender=execution.held_credential))
    following = await call_as(BOB, execution.continue_as_new())

    check_equal(await read_callers(following), [ada])
    check_equal(await read_callers(child) + await read_callers(receiver, "MESSAGE_CONSUMED"), [NOBODY, NOBODY])


@SUITE.case
async def a_run_that_a_message_starts_has_its_caller(harness: Harness) -> None:
    """I71: also if the message has waited for the end of the run before."""
    ada, ended, running = await _probe(harness, ADA), await harness.start_ended(), await harness.start_owned()
    absent = harness.unknown_execution()
    again = c.StartIfAbsent(workflow=harness.start_call().workflow, if_exists="again")

    await call_as(ADA, absent.send(chain=ANY, start=c.StartIfAbsent(workflow=again.workflow)))
    for execution in (ended, running):
        await call_as(ADA, execution.send(chain=ANY, start=again))
    await call_as(BOB, running.end())

    for execution in (absent, ended, running):
        check_equal(await read_callers(await _read_newest(execution)), [ada])


@SUITE.case
async def a_successor_has_its_own_caller(harness: Harness) -> None:
    """I71: with `again` after an end, and as a replacement that waits."""
    ada, ended, running = await _probe(harness, ADA), await harness.start_ended(), await harness.start_owned()

    await call_as(ADA, harness.start(**ended.at, if_exists="again"))
    await call_as(ADA, harness.start(**running.at, if_exists="replace"))
    await call_as(BOB, running.end())

    for execution in (ended, running):
        check_equal(await read_callers(await _read_newest(execution)), [ada])


@SUITE.case
async def the_last_debounced_start_has_the_caller(harness: Harness) -> None:
    """I71: the caller belongs to the input that counts, also in the next link."""
    bob, members = await _probe(harness, BOB), {"if_exists": "again", "debounce_ms": 1, "queue": mint("queue")}
    execution = await call_as(ADA, harness.start(**members))
    await call_as(BOB, harness.start(**execution.at, **members))
    await harness.pass_time(2)
    await execution.claim()

    check_equal(await read_callers(execution, "EXECUTION_DEBOUNCED"), [bob])
    check_equal(await read_callers(await execution.continue_as_new()), [bob])


@SUITE.case
async def an_excluded_caller_never_decides(harness: Harness) -> None:
    """I65: `not_by` wins over `by`, and also bars a caller without a name."""
    ((name, _),) = await read_callers(await harness.start())
    names = [name or "ada"]
    listed, other = await start_asking(harness, by=names, not_by=names), await start_asking(harness, not_by=[mint("x")])
    unlisted = await start_asking(harness, not_by=names)

    async with harness.check_unchanged(listed, unlisted):
        await check_refused(Forbidden, harness.store.ask(decide_call(listed, decided_by=names[0])))
        await check_refused(Forbidden, harness.store.ask(decide_call(unlisted)))
    await harness.store.ask(decide_call(other, decided_by=names[0]))


@SUITE.case
async def only_members_decide_for_a_group(harness: Harness) -> None:
    """I65: a store only believes the groups in a call if it has no access control."""
    ((name, _),) = await read_callers(await harness.start())
    group = mint("group")
    execution = await start_asking(harness, groups=[group])
    as_member = decide_call(execution, decided_by=name or "ada", groups=("other", group))

    await check_refused(Forbidden, harness.store.ask(decide_call(execution, decided_by=name or group)))
    if name is None:
        check_equal((await harness.store.ask(as_member)).groups, (group,))
    else:
        await check_refused(Forbidden, harness.store.ask(as_member))


@SUITE.case
async def groups_and_exclusions_need_names(harness: Harness) -> None:
    """Anything else might let everybody decide."""
    execution = await harness.start_owned()

    await check_refused(Invalid, execution.append(requested(not_by=[None])))
    await check_refused(Invalid, execution.append(requested(groups="finance")))
