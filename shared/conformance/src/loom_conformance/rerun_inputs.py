"""What a rerun does with the inputs of the old run: messages, withdrawn requests and decisions (I16, I65, I66)."""

from __future__ import annotations

from typing import Any

from loom.errors import AlreadyDecided, IllegalTransition
from loom.kernel import calls as c
from loom.kernel.model.approvals import DECISION
from loom_conformance.approvals import KEY, decide_call, requested, timed_out
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import Execution, Harness
from loom_conformance.requests import CONSUMED, ID, replied, start_asked
from loom_conformance.reruns import FAILED, make_rerun, read_preview, started
from loom_conformance.waits import message

SUITE = Suite("rerun-inputs")


async def _start_decided(harness: Harness, key: str = KEY) -> Execution:
    """Return a failed execution. Its request is event 2, and the decision comes after event 3."""
    old = await harness.start_owned()
    await old.append(requested(key))
    await old.park(message(DECISION, key, id="decision"))
    await harness.store.ask(decide_call(old, key=key))
    await old.end(FAILED)
    return old


async def _list_open(execution: Execution) -> list[str]:
    return [approval.key for approval in (await execution.store.ask(c.ListApprovals(**execution.at))).items]


async def _read_outdated(execution: Execution) -> Any:
    """Return the keys that the workflow must ask for anew."""
    return [each for each in await execution.log() if each.kind == "EXECUTION_RERUN"][-1].payload.parse()["outdated"]


async def _withdraw(execution: Execution) -> str:
    return (await execution.store.ask(c.WithdrawMessage(**execution.at, message_id=ID))).status


@SUITE.case
async def a_decision_behind_the_cut_cannot_be_repeated(harness: Harness) -> None:
    """I65: whether the request is kept or not, and also after a further rerun, whose log no longer has the decision."""
    new = await _start_decided(harness)

    for start_at, outdated in (("3", [KEY]), ("3", [KEY]), ("2", [])):
        new = await make_rerun(new, start_at=start_at)

        check_equal((await _list_open(new), await new.inbox(), await _read_outdated(new)), ([], [], outdated))
        await check_refused(AlreadyDecided, harness.store.ask(decide_call(new)))
        await new.fail()


@SUITE.case
async def a_rerun_cannot_ask_under_an_old_key(harness: Harness) -> None:
    """I65: a late decision is refused with the new key."""
    new = await make_rerun(await _start_decided(harness), start_at="2")
    await new.claim()

    await check_refused(IllegalTransition, new.append(requested()))
    await new.append(requested("refund@2"))

    error = await check_refused(AlreadyDecided, harness.store.ask(decide_call(new)))
    check("asks anew as refund@2" in str(error), "the error names the new key")


@SUITE.case
async def an_undecided_approval_stays_the_same_question(harness: Harness) -> None:
    """I65: a kept step may have mailed its key."""
    for closing in ((), (timed_out(),)):
        old = await harness.start_owned()
        await old.append(requested(), started("wait"), *closing, FAILED)

        new = await make_rerun(old, start_at="3")

        check_equal((await _list_open(new), await _read_outdated(new)), ([KEY], []))
        await harness.store.ask(decide_call(new))


@SUITE.case
async def a_fork_has_its_own_approvals(harness: Harness) -> None:
    """I65: it opens no key of a later run, which it would meet again when it continues as new."""
    for key, wanted in ((KEY, ([KEY], [])), ("refund@3", ([], ["refund@3"]))):
        old = await _start_decided(harness, key)

        fork = await make_rerun(old, start_at="3", new_id=harness.mint_id())

        await check_refused(AlreadyDecided, harness.store.ask(decide_call(old, key=key)))
        check_equal((await _list_open(fork), await _read_outdated(fork)), wanted)


@SUITE.case
async def a_request_that_was_withdrawn_after_the_end_is_not_delivered(harness: Harness) -> None:
    """I66: whether the old run had received it or not. A preview lists the messages that are delivered."""
    for receipt, status in (((), "withdrawn"), ((CONSUMED,), "unanswered")):
        old = await start_asked(harness)
        await old.send("note", message_id="other")
        await old.append(started("charge"), *receipt, FAILED)
        check_equal([each.id for each in (await read_preview(old, start_at="2")).unread], ["add", "note"])

        check_equal([await _withdraw(old), await _withdraw(old)], [status] * 2)

        check_equal([each.id for each in (await read_preview(old, start_at="2")).unread], ["note"])
        new = await make_rerun(old, start_at="2")
        await new.send("add", message_id=ID)
        check_equal((await new.inbox(), await _withdraw(new)), (["other"], "withdrawn"))


@SUITE.case
async def a_preview_warns_of_a_withdrawn_request_whose_receipt_is_kept(harness: Harness) -> None:
    """I66: the workflow goes on with it, and can reply."""
    old = await start_asked(harness)
    await old.append(CONSUMED, started("charge"), FAILED)
    await _withdraw(old)

    notes = (await read_preview(old, start_at="3")).notes
    new = await make_rerun(old, start_at="3")

    check(any("start at event 2 to drop it" in note for note in notes), "a note names the place")
    await new.claim()
    await new.append(replied())
