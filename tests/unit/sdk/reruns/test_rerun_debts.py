"""The old run's debts and keys in reruns, forks and undo runs, judged by the ledger (I76)."""
# ruff: noqa: D103 - workflows are named by what they do

import asyncio
import itertools

import pytest

import loom
from loom.errors import IllegalTransition, Invalid
from loom.kernel import calls as c
from loom.kernel.model.debts import fold_debts
from tests.fixtures.sdk.codecs import Compressed
from tests.fixtures.sdk.counter import (
    DAY,
    DOWN,
    ENTRIES,
    HOUR,
    charge,
    mail,
    refund,
    release,
    reserve,
)
from tests.fixtures.sdk.rerun_counter import (
    at_counter,
    attempt,
    deliver,
    pay,
    preview,
    read_log,
    read_table,
    start_successor,
    wire,
)


@loom.step
async def pay_back(receipt: str) -> None:
    ENTRIES.setdefault(loom.this_step().idempotency_key, f"pay back {receipt}")


async def stops_after_its_payment(ctx):
    await pay()
    await ctx.receive("packed")
    await deliver("a")


async def read_book(counter, id="w"):
    return {step: debt["state"] for step, debt in fold_debts(await read_log(counter, id)).items()}


async def rerun_into_outage(counter, id="w", **options):
    done = await counter.client.rerun(id, **options)
    await asyncio.sleep(HOUR)
    return done


# Results from the operator.


@loom.step
async def credit(receipt: str) -> None:
    """Ignore the idempotency key, so that the ledger shows each call."""
    ENTRIES[len(ENTRIES)] = f"credit {receipt}"


def pays_and_fails(undo):
    async def main(ctx):
        await charge.options(undo=undo)("first")
        await deliver("a")

    return main


@pytest.mark.parametrize("result", ["first", "second"])
@pytest.mark.parametrize("answers", [{}, {"undone": "charge", "keep": "charge"}, {"repeat": "charge"}])
@at_counter("a")
async def test_a_result_for_an_undone_payment_needs_one_answer(counter, result, answers):
    await counter.run(pays_and_fails(pay_back))

    with pytest.raises(Invalid, match=r"charge was undone.*add --undone charge,.*add --keep charge"):
        await counter.client.rerun("w", results={"charge": result}, **answers)


@pytest.mark.parametrize("result", ["first", "second"])
@pytest.mark.parametrize("word", ["charge", "0/charge/0", "charge=-", "charge=pay_back"])
@at_counter("a")
async def test_a_new_payment_is_refunded_whatever_its_result(counter, result, word):
    await counter.run(pays_and_fails(pay_back))

    await rerun_into_outage(counter, results={"charge": result}, undone=word)

    assert counter.ledger == ["charge first", "pay back first", f"pay back {result}"]
    assert await read_book(counter) == {"0/charge/0": "undone"}


@pytest.mark.parametrize("result", ["first", "second"])
@pytest.mark.parametrize("word", ["charge", "0/charge/0"])
@at_counter("a")
async def test_a_result_without_a_new_payment_is_not_refunded_again(counter, result, word):
    await counter.run(pays_and_fails(credit))

    await rerun_into_outage(counter, results={"charge": result}, keep=word)

    assert (await counter.client.get("w")).status == "failed"
    assert counter.ledger == ["charge first", "credit first"]
    assert not await counter.client.debts("w")


@pytest.mark.parametrize("answers", list(itertools.product(["keep", "undone"], repeat=3)))
@at_counter("a")
async def test_each_rerun_asks_again_and_only_refunds_the_new_payments(counter, answers):
    await counter.run(pays_and_fails(pay_back))

    for number, answer in enumerate(answers):
        with pytest.raises(Invalid, match="charge was undone"):
            await counter.client.rerun("w", results={"charge": str(number)})
        await rerun_into_outage(counter, results={"charge": str(number)}, **{answer: "charge"})

    refunds = [f"pay back {number}" for number, answer in enumerate(answers) if answer == "undone"]
    assert counter.ledger == ["charge first", "pay back first", *refunds]


@pytest.mark.parametrize("answer", ["keep", "undone"])
@at_counter("a")
async def test_a_run_with_a_result_for_an_undone_payment_can_complete(counter, answer):
    await counter.run(pays_and_fails(pay_back))

    await counter.rerun(results={"charge": "second"}, **{answer: "charge"})

    assert (await counter.client.get("w")).status == "completed"
    assert counter.ledger == ["charge first", "pay back first", "deliver a"]
    assert not await counter.client.debts("w")


@at_counter("a")
async def test_a_fork_needs_no_answer_for_an_undone_payment(counter):
    await counter.run(pays_and_fails(credit))

    await rerun_into_outage(counter, results={"charge": "second"}, new_id="fork")

    assert counter.ledger == ["charge first", "credit first"]


@at_counter("a")
async def test_a_fork_refunds_the_new_payment_that_the_operator_has_made_for_it(counter):
    await counter.run(pays_and_fails(pay_back))

    await rerun_into_outage(counter, results={"charge": "second"}, undone="charge", new_id="fork")

    assert counter.ledger == ["charge first", "pay back first", "pay back second"]


@pytest.mark.parametrize(
    ("options", "later"),
    [
        ({}, []),
        ({"keep": "charge"}, []),
        ({"start_at": "charge", "keep": "charge"}, []),
        ({"start_at": "reserve", "keep": "charge"}, []),
        ({"start_at": "reserve", "repeat": "charge"}, ["charge first", "credit first"]),
        ({"undone": "charge=-"}, ["charge first", "credit first"]),
    ],
)
@at_counter("a")
async def test_later_reruns_never_refund_an_order_that_went_on_without_a_payment(counter, options, later):
    async def main(ctx):
        await reserve()
        await pays_and_fails(credit)(ctx)

    await counter.run(main)
    await rerun_into_outage(counter, results={"charge": "first"}, keep="charge")

    await rerun_into_outage(counter, **options)
    await rerun_into_outage(counter)

    assert (await counter.client.get("w")).status == "failed"
    payments = [each for each in counter.ledger if each != "reserve"]
    assert payments == ["charge first", "credit first", *later, *later]


@at_counter("a")
async def test_a_new_payment_is_refunded_after_a_rerun_has_kept_the_unpaid_result(counter):
    async def main(ctx):
        await reserve()
        await pays_and_fails(pay_back)(ctx)

    await counter.run(main)
    await rerun_into_outage(counter, results={"charge": "first"}, keep="charge")
    await rerun_into_outage(counter, start_at="reserve", keep="charge")

    with pytest.raises(Invalid, match="charge was undone"):
        await counter.client.rerun("w", results={"charge": "second"})
    await rerun_into_outage(counter, results={"charge": "second"}, undone="charge")

    assert counter.ledger[-1] == "pay back second"


@pytest.mark.parametrize("is_reversed", [True, False])
@pytest.mark.parametrize("later_reruns", [0, 1])
@pytest.mark.parametrize(("answer", "refunds"), [("keep", []), ("undone", ["pay back second"])])
@at_counter("a", codec=Compressed())
async def test_a_result_for_a_dismissed_payment_needs_an_answer(counter, answer, refunds, later_reruns, is_reversed):
    async def main(ctx):
        await charge.options(undo=pay_back)("first")
        await ctx.receive("packed")

    await counter.run(main)
    await counter.client.terminate("w")
    await counter.client.dismiss("w", step="charge", reason="refunded", reversed=is_reversed)

    with pytest.raises(Invalid, match="say what your result stands for"):
        await counter.client.rerun("w", results={"charge": "second"})
    await rerun_into_outage(counter, results={"charge": "second"}, **{answer: "charge"})
    for _ in range(later_reruns):
        await counter.client.terminate("w")
        await rerun_into_outage(counter)
    await counter.client.cancel("w")
    await asyncio.sleep(HOUR)

    assert counter.ledger == ["charge first", *refunds]
    assert not await counter.client.debts("w")


@pytest.mark.parametrize(("answer", "refunds"), [("keep", []), ("undone", ["pay back by hand"])])
@at_counter("a")
async def test_a_result_for_a_dismissed_doubt_needs_an_answer(counter, answer, refunds):
    async def main(ctx):
        await wire.options(undo=pay_back)("a")
        await deliver("a")

    await counter.run(main)
    await counter.client.dismiss("w", reason="refunded")

    with pytest.raises(Invalid, match="say what your result stands for"):
        await counter.client.rerun("w", results={"wire": "by hand"})
    await rerun_into_outage(counter, results={"wire": "by hand"}, **{answer: "wire"})

    assert (await counter.client.get("w")).status == "failed"
    assert counter.ledger == ["wire a", *refunds]


@at_counter("a")
async def test_a_result_needs_no_answer_if_the_dismissed_step_has_no_undo(counter):
    async def main(ctx):
        await asyncio.shield(deliver("b", 2 * DAY))
        await mail()

    await counter.run(main)
    await counter.client.cancel("w")
    await asyncio.sleep(HOUR)
    await counter.client.dismiss("w", reason="seen")

    await counter.rerun(results={"deliver": "by hand"})

    assert counter.ledger == ["mail"]


@at_counter("a")
async def test_the_answer_for_a_new_payment_answers_for_no_later_step(counter):
    async def main(ctx):
        await charge.options(undo=pay_back)("first")
        await deliver("b")
        await wire("a")

    await counter.run(main)

    shown = await preview(counter, results={"charge": "second"}, undone="charge")

    assert [each.name for each in shown.unanswered] == ["deliver"]


@at_counter("a")
async def test_an_answer_for_all_payments_does_not_say_what_one_result_stands_for(counter):
    async def main(ctx):
        await charge.options(undo=pay_back)("first")
        await charge("fee")
        await deliver("a")

    await counter.run(main)
    results = {"0/charge/0": "second"}

    with pytest.raises(Invalid, match="add --keep 0/charge/0"):
        await counter.client.rerun("w", results=results, keep="charge")
    with pytest.raises(Invalid, match="no step or child typo has run"):
        await counter.client.rerun("w", results=results, keep=["charge", "0/charge/0", "typo"])
    await rerun_into_outage(counter, results=results, keep=["charge", "0/charge/0"])

    assert counter.ledger == ["charge first", "charge fee", "pay back first"]


@loom.step
async def pay_back_in_doubt(receipt: str) -> None:
    ENTRIES.setdefault(loom.this_step().idempotency_key, f"pay back {receipt}")
    if receipt == "first":
        raise loom.Fatal("the answer was lost")


@pytest.mark.parametrize(("word", "refunds"), [(None, []), ("undone", ["pay back 2"]), ("dismiss", ["pay back 2"])])
@at_counter("a")
async def test_an_undo_without_a_result_keeps_its_key_unless_the_operator_says_that_it_worked(counter, word, refunds):
    await counter.run(pays_and_fails(pay_back_in_doubt))
    await counter.client.terminate("w")
    if word == "dismiss":
        await counter.client.dismiss("w", step="charge", reason="the refund has worked", reversed=True)

    await rerun_into_outage(counter, results={"charge": "2"}, undone="charge" if word else ())

    assert counter.ledger == ["charge first", "pay back first", *refunds]


@at_counter("a")
async def test_a_new_payment_from_the_operator_is_owed_without_the_old_key(counter):
    await counter.run(pays_and_fails(pay_back))
    await counter.client.pause_queue("default")
    await counter.client.rerun("w", results={"charge": "second"}, undone="charge")
    await counter.client.terminate("w")
    (debt,) = await counter.client.debts("w")
    assert debt.key not in ENTRIES

    await counter.client.undo("w")
    await counter.client.resume_queue("default")
    await asyncio.sleep(HOUR)

    assert counter.ledger == ["charge first", "pay back first", "pay back second"]


@at_counter("a")
async def test_a_result_for_a_reversed_payment_stands_in_later_reruns(counter):
    async def main(ctx):
        await charge()
        await deliver("a")

    await counter.run(main)
    await counter.client.dismiss("w", step="charge", reason="refunded", reversed=True)
    await rerun_into_outage(counter, results={"charge": "paid by invoice"}, undone="charge")

    await counter.rerun()

    assert counter.ledger == ["charge", "deliver a"]


# Debts that move.


@at_counter("a")
async def test_a_rerun_runs_the_undo_that_the_old_code_had_lost(counter):
    async def without_undo(ctx):
        await charge()
        await ctx.receive("packed")

    await counter.run(stops_after_its_payment)
    await counter.deploy(without_undo)
    await counter.client.cancel("w")
    await asyncio.sleep(HOUR)
    assert await read_book(counter) == {"0/charge/0": "stranded"}
    await counter.deploy(stops_after_its_payment)

    await counter.client.rerun("w")
    await counter.client.send("w", "packed")
    await asyncio.sleep(HOUR)

    assert counter.ledger == ["charge", "refund"]


@at_counter("a")
async def test_the_old_run_records_which_debts_were_undone_and_which_have_moved(counter):
    async def main(ctx):
        async with ctx.saga():
            await pay("final")
        await pay("kept")
        await pay("refunded")
        await ctx.receive("packed")

    await counter.run(main)
    await counter.client.terminate("w")

    done = await counter.client.rerun("w", undone="0/charge/2=-")

    book = await read_book(counter, done.of.execution_id)
    assert book == {"0/charge/0": "final", "0/charge/1": "moved", "0/charge/2": "dismissed"}


@at_counter()
async def test_a_dismissed_payment_whose_result_has_blocked_the_run_needs_an_answer(counter):
    @loom.step(name="charge")
    async def old_charge() -> str:
        return "receipt"

    @loom.step(name="charge")
    async def new_charge() -> int:
        return 1

    def make(step):
        async def main(ctx):
            await step.options(undo=refund)()
            await ctx.receive("packed")

        return main

    await counter.run(make(old_charge))
    await counter.client.terminate("w")
    await counter.client.dismiss("w", reason="settled")

    (step,) = (await preview(counter)).unanswered
    assert "settled" in step.doubt


@at_counter("a")
async def test_a_doubt_about_an_expired_key_outlasts_a_rerun_from_before_its_step(counter):
    async def main(ctx):
        await pay()
        await wire.options(undo=refund, retry=loom.Retry(2, initial=2 * DAY))("b")
        await deliver("a")

    DOWN.add("b")
    await counter.run(main)
    DOWN.remove("b")
    await asyncio.sleep(3 * DAY)
    (doubt,) = await counter.client.debts("w")

    await counter.rerun()

    assert [(each.error, each.key) for each in await counter.client.debts("w")] == [("key-expired", doubt.key)]


@pytest.mark.parametrize(("answer", "wires"), [("keep", 1), ("repeat", 2)])
@at_counter("a")
async def test_a_preview_says_which_key_a_dismissed_doubt_gets(counter, answer, wires):
    async def main(ctx):
        await wire.options(undo=refund)("a")

    await counter.run(main)
    await counter.client.dismiss("w", reason="settled")
    assert read_table(await preview(counter)) == ["step wire | failed | asks you first"]

    (step,) = (await preview(counter, **{answer: "wire"})).again
    await counter.rerun(**{answer: "wire"})

    assert step.keeps_key == (answer == "keep")
    assert counter.ledger == ["wire a"] * wires


# Forks.


@at_counter()
async def test_a_fork_never_refunds_a_payment_that_it_keeps_from_behind_its_restart_point(counter):
    async def main(ctx):
        await mail()
        await stops_after_its_payment(ctx)

    await counter.run(main)
    await counter.client.terminate("w")
    DOWN.add("a")

    done = await counter.client.rerun("w", new_id="copy", start_at="mail", keep="charge")
    await counter.client.send("copy", "packed")
    await asyncio.sleep(HOUR)

    assert any("the original keeps what it owes" in note for note in done.preview.notes)
    assert (await counter.client.get("copy")).status == "failed"
    assert counter.ledger == ["mail", "charge", "mail"]


@at_counter("a")
async def test_only_the_first_fork_gets_the_keys_of_a_run_that_was_started_early(counter):
    """`run_now` writes the same kind of event as the one that names the first fork."""

    async def main(ctx, item: str):
        await wire(item)

    await counter.deploy(main)
    await counter.client.start(counter.main.options(id="w", delay=DAY), "a")
    await counter.client.run_now("w")
    await asyncio.sleep(HOUR)
    old = await start_successor(counter, "b")

    assert any("the fork takes over" in note for note in (await preview(counter, old, new_id="first")).notes)
    await counter.rerun(old, new_id="first")
    assert counter.ledger == ["wire a", "wire b"]
    await counter.rerun(old, new_id="second")

    assert counter.ledger == ["wire a", "wire b", "wire a"]


# The age of keys.


async def wires(ctx):
    await deliver("gate")
    await wire("a")


@loom.workflow
async def transfer(ctx):
    await wire("a")


async def wires_in_a_child(ctx):
    await ctx.run_child(transfer)


@pytest.mark.parametrize("function", [wires, wires_in_a_child])
@at_counter("a")
async def test_an_old_key_needs_an_answer_unless_the_step_gets_a_new_one(counter, function):
    await counter.run(function, others=[transfer], wait_s=DAY)

    plain = await preview(counter)
    assert [each.name for each in plain.expired] == ["wire"]
    assert [each.name for each in plain.unanswered] == ["wire"]
    with pytest.raises(Invalid, match=r"wasn't rerun\. An attempt at wire .* add --repeat wire$") as refusal:
        await counter.client.rerun("w")
    assert ("rerun that child" in str(refusal.value)) == (function is wires_in_a_child)
    for options in ({"new_keys": True}, {"new_id": "copy"}):
        renewed = await preview(counter, **options)
        assert renewed.expired == renewed.unanswered == ()


@at_counter("a")
async def test_a_key_that_has_surely_had_no_effect_never_expires(counter):
    async def main(ctx):
        await deliver("a")

    await counter.run(main, wait_s=DAY)

    assert (await preview(counter)).expired == ()


@at_counter("a", "b")
async def test_a_child_only_asks_about_the_old_keys_that_it_uses_again(counter):
    @loom.workflow
    async def child(ctx):
        await attempt(wire("a"))
        await deliver("b")

    async def main(ctx):
        await ctx.run_child(child)

    await counter.run(main, others=[child], wait_s=DAY)

    shown = await preview(counter)

    assert shown.expired == shown.unanswered == ()


@pytest.mark.parametrize(("first_rerun_h", "is_asked"), [(12, True), (24, False)])
@at_counter("a")
async def test_a_rerun_does_not_reset_the_age_of_a_key_but_its_answer_holds(counter, first_rerun_h, is_asked):
    await counter.run(wires, wait_s=first_rerun_h * HOUR)
    await counter.client.rerun("w", repeat=() if is_asked else "wire")
    await asyncio.sleep(12 * HOUR)

    shown = await preview(counter)

    assert [each.name for each in shown.expired] == ["wire"]
    assert bool(shown.unanswered) == is_asked
    assert "step wire | failed | runs again, with its old idempotency key, but the key may have expired" in read_table(
        shown
    )


# Undo runs.


async def sell(item):
    await pay(item)
    await deliver(item)


async def keeps_a_payment(ctx):
    await ctx.map(sell, ["a"], on_error="collect")


@at_counter("a")
async def test_an_undo_run_of_a_completed_run_leaves_the_other_payments(counter):
    async def main(ctx):
        await ctx.map(sell, ["a", "b", "c"], on_error="collect")

    DOWN.add("b")
    await counter.run(main)

    done = await counter.client.undo("w", steps=["0.0/charge/0"])
    await asyncio.sleep(HOUR)

    assert done.preview.notes == (
        f"the undos run as {done.execution.execution_id}, and w stays completed",
        "kept payments are only reversed if you name them with --step",
    )
    assert counter.ledger.count("refund a") == 1
    assert "refund b" not in counter.ledger


@at_counter()
async def test_a_name_undoes_all_owed_calls_and_leaves_the_other_steps_listed(counter):
    async def main(ctx):
        await pay("a")
        await pay("b")
        await reserve.options(undo=release)()
        await ctx.approval("ship")

    await counter.run(main)
    await counter.client.terminate("w")

    done = await counter.client.undo("w", steps=["charge"])
    await asyncio.sleep(HOUR)

    assert done.preview.notes == ("the undos of the other steps stay listed",)
    assert done.preview.summary[0] == "The new run only undoes charge (2 times), and ends as cancelled."
    assert counter.ledger[3:] == ["refund b", "refund a"]
    assert [each.name for each in await counter.client.debts("w")] == ["reserve"]


@at_counter()
async def test_an_undo_run_does_not_open_the_old_approval_again(counter):
    async def main(ctx):
        await pay()
        await ctx.approval("ship")

    await counter.run(main)
    await counter.client.terminate("w")
    await counter.client.pause_queue("default")

    await counter.client.undo("w")

    assert [each async for each in counter.client.approvals()] == []


@at_counter("a")
async def test_an_undo_run_after_a_successor_has_only_the_messages_that_the_old_run_had_read(counter):
    async def main(ctx):
        await pay(await ctx.receive("card"))
        await ctx.receive("packed")

    await counter.run(main, send=[(1, "card", "visa"), (2, "note")])
    await counter.client.terminate("w")
    old = await start_successor(counter)
    assert any("this needs --force" in note for note in (await counter.client.undo(old, dry_run=True)).preview.notes)

    done = await counter.client.undo(old, force=True)
    await asyncio.sleep(HOUR)

    assert counter.ledger == ["charge visa", "refund visa"]
    inbox = await counter.env.memory.ask(c.ReadInbox(namespace="default", execution_id=done.execution.execution_id))
    assert inbox.items == ()


async def interrupt_a_payment(counter, **options):
    @loom.step(name="deliver", **options)
    async def slow() -> str:
        await asyncio.sleep(60)
        return "parcel"

    async def main(ctx):
        await slow.options(undo=refund)()

    await counter.run(main, wait_s=30)
    await counter.client.terminate("w")


@at_counter()
async def test_the_preview_of_an_undo_run_warns_that_an_interrupted_step_runs_again(counter):
    await interrupt_a_payment(counter)

    shown = (await counter.client.undo("w", dry_run=True)).preview

    assert shown.summary[0].startswith("A step without a result first runs again")
    assert read_table(shown) == ["step deliver | unfinished | runs again, and is undone by refund"]
    assert shown.notes == ()


@at_counter()
async def test_an_undo_run_only_repeats_a_step_with_an_old_key_if_it_is_named(counter):
    await interrupt_a_payment(counter)
    await asyncio.sleep(DAY)

    with pytest.raises(IllegalTransition, match="only runs again after 23 hours if you name it"):
        await counter.client.undo("w")
    (note,) = (await counter.client.undo("w", steps=["deliver"], dry_run=True)).preview.notes

    assert note == "the service may have forgotten the key of 0/deliver/0, so a doubt stays listed"


@at_counter()
async def test_an_undo_run_never_offers_to_repeat_a_step_with_once(counter):
    await interrupt_a_payment(counter, once=True)

    with pytest.raises(Invalid, match="no debt that an undo could reverse"):
        await counter.client.undo("w", steps=["deliver"])


@at_counter("a")
async def test_the_preview_of_an_undo_run_says_that_a_doubt_stays_listed(counter):
    async def main(ctx):
        await pay()
        await attempt(wire.options(undo=refund)("a"))
        return {}["seat"]

    await counter.run(main)

    shown = (await counter.client.undo("w", dry_run=True)).preview

    assert shown.notes == (
        "the blocked run is terminated, and its own cleanups don't run",
        "the steps that Loom has given up on stay listed, until you dismiss them",
    )


@pytest.mark.parametrize(
    ("child_s", "fails", "rows"),
    [
        (0, False, ["child parcel | completed | is undone by refund"]),
        (DAY, False, ["child parcel | unfinished | is undone by refund if it completes"]),
        (4 * HOUR, True, []),
    ],
)
@at_counter("a")
async def test_the_preview_of_an_undo_run_leaves_out_a_child_that_has_failed(counter, child_s, fails, rows):
    @loom.workflow
    async def parcel(ctx):
        await ctx.sleep(child_s)
        await deliver("a" if fails else "b")

    async def main(ctx):
        child = asyncio.create_task(ctx.run_child(parcel.options(undo=refund)))
        await ctx.sleep(60)
        return {}["seat"], await child

    await counter.run(main, others=[parcel])
    await asyncio.sleep(2 * HOUR)

    shown = (await counter.client.undo("w", dry_run=True)).preview

    assert read_table(shown) == rows
    assert any("nothing to undo" in note for note in shown.notes) == fails


@pytest.mark.parametrize("generations", [1, 2])
@pytest.mark.parametrize(("has_undo", "fails"), [(False, True), (True, False), (True, True)])
@at_counter("a")
async def test_a_kept_payment_needs_force_only_if_an_ancestor_has_refunded_its_child(
    counter, generations, has_undo, fails
):
    @loom.workflow
    async def part(ctx, below: int):
        await (ctx.run_child("part", below - 1) if below else keeps_a_payment(ctx))

    async def main(ctx):
        await ctx.run_child(part.options(undo=release) if has_undo else part, generations - 1)
        if fails:
            raise loom.Fatal("sold out")

    await counter.run(main, others=[part])
    (debt,) = await counter.client.debts(step="charge")
    child = debt.execution.execution_id

    if has_undo and fails:
        with pytest.raises(IllegalTransition, match="the parent w has run release for its child"):
            await counter.client.undo(child, steps=["charge"])
    await counter.client.undo(child, steps=["charge"], force=has_undo and fails)
    await asyncio.sleep(HOUR)

    assert counter.ledger.count("refund a") == 1
