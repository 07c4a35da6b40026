"""The owner's laws. Each gets a story and its ledger, and yields a sentence for each violation.

An order is *listed* if `loom needs` names an owed or blocked undo, a doubt or abandoned work of it.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from math import inf

from tools.drills.shop import stories as s
from tools.drills.shop.ledger import Effect, Ledger, Placed
from tools.drills.shop.outside import ANSWER_S, LOST_S, TRAVEL_S

Symptom = tuple[str, str]
"""A law, and its violation without names and numbers. A story is only shortened while its symptom stays."""

THREAD_WAIT_S = 60  # after which a cleanup begins although a cancelled thread still runs
HEEDED_S = 30  # within which a worker hears of a cancel, also through a parent


def books_balance(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """An order is either paid once and shipped once, or it holds neither money nor parcels, or it is listed."""
    for sale, order in ledger.list_sales().items():
        if order.execution_id not in ledger.listed and (problem := _why_unbalanced(sale, order, ledger)):
            standing = {number for step in ("charge", "ship") for number in ledger.list_standing(sale, step)}
            doubt = ", and a step never got its answer" * bool(standing - ledger.answered)
            yield f"{sale} {problem}{doubt}. Loom shows {ledger.ends[order.execution_id]}, and lists nothing"


def _why_unbalanced(sale: str, order: Placed, ledger: Ledger) -> str | None:
    charges = ledger.select(sale, "charge").values()
    refunded = [number for each in ledger.select(sale, "refund").values() for number in each.reverses]
    parcels = Counter(ledger.effects[number].request.item for number in ledger.list_standing(sale, "ship"))
    is_fulfilled = len(parcels) == order.parcels
    excess = len(charges) - len(refunded) - is_fulfilled
    unprotected = sum(not each.request.has_undo for each in charges)  # nobody has asked Loom to refund these
    problems = {
        "is refunded twice": len(refunded) > len(set(refunded)),
        "is shipped twice": parcels.total() > len(parcels),
        "is paid twice" if is_fulfilled else "holds money, but isn't fulfilled": excess > unprotected,
        "has parcels out that aren't paid": excess < 0,
        "is only shipped in part": bool(parcels) and not is_fulfilled,
        "had completed, but is refunded": not ledger.final.isdisjoint(refunded),
    }
    return next((problem for problem, is_there in problems.items() if is_there), None)


def nothing_comes_late(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """No effect of an order arrives after its refund, or after its replacement has begun, unless it is listed."""
    first = {effect.request.order: effect for effect in reversed(ledger.effects)}
    refunds: dict[str, Effect] = {}
    for effect in ledger.effects:
        request, id = effect.request, ledger.orders[effect.request.order].execution_id
        ends = {
            f"order {number} has replaced it": each
            for number, each in first.items()
            if number > request.order and ledger.orders[number].execution_id == id
        }
        if request.step in ("charge", "ship", "mail") and request.sale in refunds:
            ends["its refund"] = refunds[request.sale]
        if request.step == "refund":
            refunds[request.sale] = effect
        if not (request.is_abandoned or effect.is_lease_lost or id in ledger.listed or id in ledger.settled):
            for name, end in ends.items():
                if end.at < effect.at and not _was_asked_for(effect, end, ledger):
                    yield f"the {request.step} of {request.sale} arrives {effect.at - end.at:.0f} s after {name}"


def _was_asked_for(effect: Effect, end: Effect, ledger: Ledger) -> bool:
    """Return whether the effect belongs to a rerun that the operator began after the order's end.

    With a terminate, the operator also asks for a replacement that doesn't wait for the order's children.
    """
    id = ledger.orders[effect.request.order].execution_id
    is_replaced = end.request.order != effect.request.order  # then a fork may also run beside the replacement
    if is_replaced and any(each == id and at <= end.at for each, at in ledger.terminates):
        return True
    return any(each == id and (is_replaced or end.at <= at) and at <= effect.sent_at for each, at in ledger.reruns)


def nothing_listed_without_cause(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """Nothing is listed unless the story has a cause that no program can outlast."""
    if story.remedy != "fail" and not any(_is_cause(event, story) for event in story.events):
        yield from (f"{id} is listed without a cause: {text}" for id, text in ledger.ever_listed.items())


def _is_cause(event: s.Event, story: s.Story) -> bool:
    gives_up = any(trait.split()[1] in ("timeout", "limited", "dropped", "raced", "once") for trait in story.traits)
    match event:
        case s.Terminate() | s.Deploy(change="undo" | "bug"):
            return True
        case s.Reject():
            return event.step in ("refund", "recall")
        case s.Down() | s.Lose():
            steps = [step for step, service in s.SERVICES.items() if service == s.SERVICES[event.step]]
            is_patient = all(story.has("order patient", f"{step} patient") for step in steps)
            is_outlasted = is_patient and not story.has(
                *(f"{step} {how}" for step in steps for how in ("unretried", "blocks"))
            )
            seconds = event.seconds if isinstance(event, s.Down) else event.answers * LOST_S
            return not is_outlasted or gives_up or story.may_overrun(seconds)
        case s.Slow():
            is_stuck = event.seconds > THREAD_WAIT_S and story.has(f"{event.step} thread", f"{event.step} to_thread")
            return gives_up or is_stuck or story.may_overrun(event.seconds * story.items)
        case s.Cancel():
            return story.may_overrun(story.items * (TRAVEL_S + ANSWER_S))
        case s.Crash() | s.Away() | s.Deploy():
            return gives_up or any(trait.endswith(" unretried") for trait in story.traits)
    return False


def customers_are_heard(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """A cancel stops further payments and parcels, and an order that comes after the cancel is begun."""
    unawaited = ("ship shielded", "ship early", "ship unawaited", "ship children")  # go on until after the cleanups
    is_delayed = story.select(s.Crash, s.Away, s.Deploy) or story.has(*unawaited)
    for id, at in () if story.select(s.Terminate) else ledger.cancels:
        until = min((other for each, other in ledger.reruns if each == id and other > at), default=inf)
        later = [
            number for number, order in ledger.orders.items() if order.execution_id == id and at < order.at < until
        ]
        is_last = not any(each == id and other > at for each, other in ledger.cancels)
        if later and is_last and not ledger.listed and all(ledger.orders[each].at < at for each in ledger.begun):
            yield from (
                f"order {each} comes after a cancel, and is lost" for each in later if not ledger.orders[each].may_lapse
            )
        earlier = (each.request.order for each in ledger.effects if each.at <= at)
        newest = max((number for number in earlier if ledger.orders[number].execution_id == id), default=0)
        for effect in () if is_delayed else ledger.effects:
            request, order = effect.request, ledger.orders[effect.request.order]
            is_cancelled = order.execution_id == id and order.at < at and request.order >= newest  # others are forks
            if is_cancelled and request.step in ("charge", "ship") and at + HEEDED_S < effect.began_at < until:
                yield f"a {request.step} of {request.sale} begins {effect.began_at - at:.0f} s after the cancel"


LAWS: dict[str, Callable[[s.Story, Ledger], Iterator[str]]] = {
    law.__name__: law for law in (books_balance, nothing_comes_late, nothing_listed_without_cause, customers_are_heard)
}


def judge(story: s.Story, ledger: Ledger) -> dict[Symptom, str]:
    """Return the first violation for each symptom."""
    violations: dict[Symptom, str] = {}
    for name, law in LAWS.items():
        for violation in law(story, ledger):
            violations.setdefault((name, re.sub(r"order[ -]\d+(, \w+ \d+)?|\d+", "…", violation)), violation)
    return violations
