"""The owner's laws. Each gets a story and its ledger, and yields a sentence for each violation.

An effect is *named* if `loom debts` lists its step, or `loom why` calls the step kept. An order is *listed* if
`loom needs` has a doubt, abandoned work or an undo of that order.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from math import inf

from tools.drills.shop import stories as s
from tools.drills.shop.ledger import Attempt, Effect, Ledger, Look, Placed, Promise, is_among
from tools.drills.shop.outside import ANSWER_S, LOST_S, REVERSED, TRAVEL_S

Symptom = tuple[str, str]
"""A law, and its violation without names and numbers. A story is only shortened while its symptom stays."""

THREAD_WAIT_S = 60  # after which a cleanup begins although a cancelled thread still runs
GIVING_UP = ("timeout", "limited", "dropped", "replaced", "raced", "once")
UNAWAITED = (
    "charge shielded",
    "ship shielded",
    "ship early",
    "ship unawaited",
    "ship children",
)  # a cancel spares these
HEEDED_S = 30  # within which a worker hears of a cancel, also through a parent


def books_balance(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """But for named effects, a sale is paid once and shipped once, or holds nothing. Also while a long run sleeps."""
    for number, then in ledger.sleeps:
        yield from (
            f"{text} while the run sleeps" for each, text in _list_unbalanced(then) if each is then.orders[number]
        )
    yield from (f"{text}. Loom shows {ledger.ends[order.execution_id]}" for order, text in _list_unbalanced(ledger))


def _list_unbalanced(ledger: Ledger) -> Iterator[tuple[Placed, str]]:
    """Yield the order and the problem of each sale."""
    named = _find_named(ledger, ledger.looks[-1])
    for sale, order in ledger.list_sales().items():
        if problem := _why_misrefunded(sale, ledger) or _why_unbalanced(sale, order, ledger, named):
            standing = {number for step in ("charge", "ship") for number in ledger.list_standing(sale, step)}
            doubt = ", and a step never got its answer" * bool(standing - named - ledger.answered)
            yield order, f"{sale} {problem}{doubt}"


def _find_named(ledger: Ledger, look: Look) -> set[int]:
    """Return the named effects. A listed cleanup stands for all that the cleanup would have reversed."""
    cut_off = (each.key for each in ledger.effects if ledger.orders[each.request.order].execution_id in look.cut_off)
    return ledger.find_named(look.named.union(cut_off))


def _why_misrefunded(sale: str, ledger: Ledger) -> str | None:
    refunded = [number for each in ledger.select(sale, "refund").values() for number in each.reverses]
    if len(refunded) > len(set(refunded)):
        return "is refunded twice"
    return "had completed, but is refunded" if _has_all_final(sale, set(refunded), ledger) else None


def _has_all_final(sale: str, numbers: set[int], ledger: Ledger) -> bool:
    """Return whether these effects include all payments with which a sale became final. One of two may be a doubt."""
    final = ledger.final.intersection(ledger.select(sale, "charge"))
    return bool(final) and final <= numbers


def _why_unbalanced(sale: str, order: Placed, ledger: Ledger, named: set[int]) -> str | None:
    """Return None if the books balance once the operator has reversed some of the named effects."""
    charges, parcels = (ledger.list_standing(sale, step) for step in ("charge", "ship"))
    # Nobody has asked Loom to refund a charge without an undo.
    paid = [number for number in charges if number not in named and ledger.effects[number].request.has_undo]
    sent = Counter(ledger.effects[number].request.item for number in parcels if number not in named)
    is_fulfilled = len({ledger.effects[number].request.item for number in parcels}) == order.parcels
    problems = {
        "is shipped twice": sent.total() > len(sent),
        "is paid twice" if is_fulfilled else "holds money, but isn't fulfilled": len(paid) > is_fulfilled,
        "has parcels out that aren't paid": bool(sent) and not charges,
        "is only shipped in part": bool(sent) and not is_fulfilled,
    }
    return next((problem for problem, is_there in problems.items() if is_there), None)


def nothing_comes_late(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """No effect of an order arrives after its refund, or after its replacement has begun, unless it was named."""
    named = set().union(*(_find_named(ledger, look) for look in ledger.looks))
    first = {effect.request.order: effect for effect in reversed(ledger.effects)}
    refunds: dict[str, Effect] = {}
    for number, effect in enumerate(ledger.effects):
        request, id = effect.request, ledger.orders[effect.request.order].execution_id
        ends = {
            f"order {order} has replaced it": each
            for order, each in first.items()
            if order > request.order and ledger.orders[order].execution_id == id
        }
        if request.step == "quote" and story.has(s.SECOND_PASS):  # the program sells the refunded item anew
            refunds.pop(request.sale, None)
        if request.step in ("charge", "ship", "mail") and request.sale in refunds:
            ends["its refund"] = refunds[request.sale]
        if request.step == "refund" and _ends_sale(effect, story, ledger):
            refunds[request.sale] = effect
        if not (request.is_abandoned or effect.is_lease_lost or named.intersection((number, request.of))):
            for name, end in ends.items():
                if end.at < effect.at and not _was_asked_for(effect, end, ledger):
                    yield f"the {request.step} of {request.sale} arrives {effect.at - end.at:.0f} s after {name}"


def _ends_sale(refund: Effect, story: s.Story, ledger: Ledger) -> bool:
    """A child that has timed out refunds the first card itself, before the other card pays."""
    is_of_first_card = all(ledger.effects[number].request.item == 0 for number in refund.reverses)
    changes_card = is_of_first_card and story.has("charge replaced") and story.has("charge child")
    return not (changes_card or _has_other_payment(refund, ledger))


def _has_other_payment(refund: Effect, ledger: Ledger) -> bool:
    """Return whether the sale still holds money after this refund."""
    sale = refund.request.sale
    paid = {number for number, each in ledger.select(sale, "charge").items() if each.at <= refund.at}
    return bool(
        paid.difference(*(each.reverses for each in ledger.select(sale, "refund").values() if each.at <= refund.at))
    )


def _was_asked_for(effect: Effect, end: Effect, ledger: Ledger) -> bool:
    """Return whether the effect belongs to a rerun that the operator began after the order's end.

    With a terminate, the operator also asks for a replacement that doesn't wait for the order's children.
    """
    id = ledger.orders[effect.request.order].execution_id
    is_replaced = end.request.order != effect.request.order  # then a fork may also run beside the replacement
    if is_replaced and any(each == id and at <= end.at for each, at in ledger.terminates):
        return True
    since = end.began_at if end.at <= effect.sent_at else end.at  # the rerun may have waited for a refund under way
    refunded = [ledger.effects[number] for number in end.reverses]
    if refunded and end.at <= effect.sent_at and _name_run(effect) not in map(_name_run, refunded):
        since = max(each.at for each in refunded)  # or for a child's undos, before it has rerun that child
    return any(each == id and (is_replaced or since <= at) and at <= effect.sent_at for each, at in ledger.reruns)


def _name_run(effect: Effect) -> str:
    return effect.key.partition("/")[0]


def nothing_listed_without_cause(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """Nothing is listed unless the story has a cause that no program can outlast, and nothing final is called kept."""
    is_expected = story.remedy == "fail" or story.has("charge doubled")
    if not is_expected and not any(_is_cause(event, story) for event in story.events):
        yield from (
            f"{id} is listed without a cause: {text}" for look in ledger.looks for id, text in look.listed.items()
        )
    kept = ledger.find_named(key for look in ledger.looks for key in look.kept)
    for sale in {ledger.effects[number].request.sale: None for number in sorted(kept)}:
        if not _may_keep(story) or _has_all_final(sale, kept, ledger):
            yield f"{sale} is listed as kept without a cause"


def _may_keep(story: s.Story) -> bool:
    """Return whether the program can return beside a payment that it hasn't earned."""
    awaits_more = story.has(*(f"charge {form}" for form in ("raced", "early", "beside", "grouped")))
    times_out = awaits_more and story.has("charge dropped", "charge replaced")  # although the payment completes
    unawaited = (f"{step} unawaited" for step in ("ship", "mail", "notice"))
    return times_out or story.has(*s.HANDLING, "charge doubled", *unawaited)


def _is_cause(event: s.Event, story: s.Story) -> bool:
    gives_up = story.has("order quits") or any(trait.split()[1] in GIVING_UP for trait in story.traits)
    match event:
        case s.Terminate() | s.Deploy(change="undo" | "bug") | s.Crash(down=s.DAYS_S):
            return True
        case s.Reject(step="refund" | "recall"):
            return True
        case s.Reject(step="check"):  # a program that goes on gives up the step beside the check
            return story.has("order lenient", "order collects")
        case s.Reject(step="ship") if story.has("order lenient") and story.items > 1 and not story.has("order split"):
            return True  # and the parcel beside the rejected one
        case s.Reject(step="ship") | s.Refuse():  # `Fatal` says nothing about an earlier attempt
            troubled = {s.SERVICES[each.step] for each in story.select(s.Down, s.Lose)}
            return s.SERVICES[event.step] in troubled or bool(story.select(s.Crash, s.Away, s.Deploy))
        case s.Down() | s.Lose():
            steps = [step for step, service in s.SERVICES.items() if service == s.SERVICES[event.step]]
            is_patient = all(story.has("order patient", f"{step} patient") for step in steps)
            is_outlasted = is_patient and not story.has(
                *(f"{step} {how}" for step in steps for how in ("unretried", "blocks"))
            )
            lost = sum(each.answers for each in story.select(s.Lose) if each.step == event.step)
            seconds = event.seconds if isinstance(event, s.Down) else lost * LOST_S
            seconds += _count_absence_s(story)  # which uses up the time for the repeats, too
            return not is_outlasted or gives_up or story.may_overrun(seconds) or _outlasts_repeats(story, seconds)
        case s.Slow():
            is_stuck = event.seconds > THREAD_WAIT_S and story.has(f"{event.step} thread", f"{event.step} to_thread")
            return gives_up or is_stuck or story.may_overrun(event.seconds * story.items)
        case s.Cancel():
            return story.has("order quits") or story.may_overrun(story.items * (TRAVEL_S + ANSWER_S))
        case s.Order(timeout=timeout, how=how) if timeout or how == "replace":  # both cancel an order
            return story.has("order quits")
        case s.Crash() | s.Away() | s.Deploy():
            return gives_up or any(trait.endswith(" unretried") for trait in story.traits)
    return False


def _count_absence_s(story: s.Story) -> int:
    return sum(each.seconds for each in story.select(s.Away)) + sum(each.down for each in story.select(s.Crash))


def _outlasts_repeats(story: s.Story, seconds: int) -> bool:
    """A rejection gives up the steps beside it, which are then only repeated for ten minutes."""
    forms = (f"{step} {form}" for step in ("charge", "ship") for form in ("beside", "grouped", "early", "doubled"))
    return seconds >= s.DEADLINE_S and bool(story.select(s.Reject)) and (story.items > 1 or story.has(*forms))


def customers_are_heard(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """A cancel or a terminate stops further payments and parcels, and an order that comes after a cancel is begun.

    No order fails with a cancel that nobody has asked for.
    """
    yield from (f"{id} stops with a CancelledError that nobody has asked for" for id in sorted(ledger.stray_cancels))
    for id, at in () if story.select(s.Terminate) else ledger.cancels:
        yield from (f"order {each} comes after a cancel, and is lost" for each in _list_lost(id, at, ledger))
    for id, at in ledger.cancels + ledger.terminates:
        for effect in _list_unheeded(id, at, ledger):
            step = effect.request.step
            is_cancel = (id, at) in ledger.cancels or story.has("order child")  # a terminate cancels the children
            goes_on = is_cancel and story.has(*(each for each in UNAWAITED if each.startswith(step)))
            if not goes_on and not _is_unknown_payment(effect, story, ledger):
                yield f"a {step} of {effect.request.sale} begins {effect.began_at - at:.0f} s after the cancel"


def _is_unknown_payment(effect: Effect, story: s.Story, ledger: Ledger) -> bool:
    """Without an undo, Loom neither records that a step waits, nor holds back a step that no cancel reaches."""
    request = effect.request
    is_unreached = not request.has_undo and story.has("charge doubled", "charge early", "charge raced")
    return request.step == "charge" and (is_unreached or request.order in ledger.unprotected)


def _list_lost(id: str, at: float, ledger: Ledger) -> list[int]:
    is_last = not any(each == id and other > at for each, other in ledger.cancels)
    if not is_last or ledger.looks[-1].listed or any(ledger.orders[each].at >= at for each in ledger.begun):
        return []
    until = _find_rerun(id, at, ledger)
    return [
        n
        for n, order in ledger.orders.items()
        if order.execution_id == id and at < order.at < until and not order.may_lapse
    ]


def _list_unheeded(id: str, at: float, ledger: Ledger) -> Iterator[Effect]:
    """Yield payments and parcels that began after a stop. Older orders are forks. A cancel drops those that wait."""
    placed = [number for number, order in ledger.orders.items() if order.execution_id == id and order.at < at]
    newest = max(
        (each.request.order for each in ledger.attempts if each.at <= at and each.request.order in placed), default=0
    )
    stopped = [number for number in placed if number >= newest] if (id, at) in ledger.cancels else [newest]
    until = _find_rerun(id, at, ledger)
    # No log can close the gap between a commit and its call, so Loom repeats such a step for its undo.
    undone = {number for effect in ledger.effects for number in effect.reverses}
    settled = undone | _find_named(ledger, ledger.looks[-1])
    for number, effect in enumerate(ledger.effects):
        if number in settled and is_among(effect.key, frozenset(ledger.just_begun)):
            continue
        is_late = effect.request.order in stopped and at + HEEDED_S < effect.began_at < until
        if is_late and effect.request.step in REVERSED.values():
            yield effect


def _find_rerun(id: str, after: float, ledger: Ledger) -> float:
    return min((at for each, at in ledger.reruns if each == id and at > after), default=inf)


def previews_are_exact(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """`loom undo` does all that its preview names, and nothing else. A rerun only repeats what its preview names."""
    for promise in ledger.promises:
        look = next(each for each in ledger.looks if each.at > promise.at)
        attempts = [
            each
            for each in ledger.attempts
            if promise.at <= each.at < look.at
            and (each.request.sender, each.request.order) == (promise.sender, promise.order)
        ]
        if promise.undos:
            yield from _list_unpromised(promise, attempts, ledger)
            yield from _list_omitted(promise, look, ledger)
        else:
            yield from _list_unwarned(promise, attempts, ledger)


def _list_unpromised(promise: Promise, attempts: list[Attempt], ledger: Ledger) -> Iterator[str]:
    for attempt in attempts:
        request = attempt.request
        key, named = (
            (attempt.key, promise.again) if request.of is None else (ledger.effects[request.of].key, promise.undos)
        )
        if not is_among(key, named):
            yield f"`loom undo` sends a {request.step} for {request.sale}, which its preview doesn't name"


def _list_omitted(promise: Promise, look: Look, ledger: Ledger) -> Iterator[str]:
    """An undo that can't run must still be named, or hold up its order."""
    undone = {number for each in ledger.effects if each.at < look.at for number in each.reverses}
    is_held = ledger.orders[promise.order].execution_id in look.held
    for number in () if is_held else sorted(ledger.find_named(promise.undos - look.named) - undone):
        if (request := ledger.effects[number].request).step in REVERSED.values() and ledger.effects[
            number
        ].at < look.at:
            yield f"`loom undo` leaves the {request.step} of {request.sale}, which its preview names"


def _list_unwarned(promise: Promise, attempts: list[Attempt], ledger: Ledger) -> Iterator[str]:
    known = (ledger.effects[number] for number in ledger.find_named(promise.known))
    unwarned = (each for each in known if not is_among(each.key, promise.again))
    keys = {
        (each.request.step, each.request.sale, each.request.item): each.key for each in unwarned if each.at < promise.at
    }
    for attempt in attempts:
        request = attempt.request
        if (
            request.step in REVERSED.values()
            and keys.get((request.step, request.sale, request.item), attempt.key) != attempt.key
        ):
            yield f"a rerun repeats the {request.step} of {request.sale} with a new key, which its preview doesn't say"


LAWS: dict[str, Callable[[s.Story, Ledger], Iterator[str]]] = {
    law.__name__: law
    for law in (
        books_balance,
        nothing_comes_late,
        nothing_listed_without_cause,
        customers_are_heard,
        previews_are_exact,
    )
}


def judge(story: s.Story, ledger: Ledger) -> dict[Symptom, str]:
    """Return the first violation for each symptom."""
    violations: dict[Symptom, str] = {}
    for name, law in LAWS.items():
        for violation in law(story, ledger):
            violations.setdefault((name, re.sub(r"order[ -]\d+(, \w+ \d+)?|\d+", "…", violation)), violation)
    return violations
