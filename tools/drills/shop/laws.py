"""The owner's laws. Each gets a story and its ledger, and yields a sentence for each violation.

An order is *listed* if `loom needs` names an owed or blocked undo, a doubt or abandoned work of it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

from tools.drills.shop import stories as s
from tools.drills.shop.ledger import Effect, Ledger

DEADLINE_S = 600  # of a cancel


def books_balance(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """An order is either paid once and shipped once, or it holds neither money nor parcels, or it is listed."""
    for sale, order in ledger.list_sales().items():
        charges = ledger.select(sale, "charge").values()
        paid = len(charges) - sum(len(each.reverses) for each in ledger.select(sale, "refund").values())
        parcels = Counter(ledger.effects[number].request.item for number in ledger.list_standing(sale, "ship"))
        is_fulfilled = parcels == Counter(range(order.parcels))
        unprotected = sum(not each.request.has_undo for each in charges)  # nobody has asked Loom to refund these
        is_balanced = (is_fulfilled or not parcels) and 0 <= paid - is_fulfilled <= unprotected
        if not is_balanced and order.execution_id not in ledger.listed:
            yield f"{sale} isn't listed. Payments held: {paid}. Parcels out: {parcels.total()} of {order.parcels}"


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
        if not (request.is_abandoned or effect.is_lease_lost or id in ledger.listed):
            for name, end in ends.items():
                if end.at < effect.at and not _was_asked_for(effect, end, ledger):
                    yield f"the {request.step} of {request.sale} arrives {effect.at - end.at:.0f} s after {name}"


def _was_asked_for(effect: Effect, end: Effect, ledger: Ledger) -> bool:
    """Return whether the effect belongs to a rerun that the operator began after the order's end."""
    id = ledger.orders[effect.request.order].execution_id
    is_replaced = end.request.order != effect.request.order  # then a fork may also run beside the replacement
    return any(each == id and (is_replaced or end.at <= at) and at <= effect.began_at for each, at in ledger.reruns)


def nothing_listed_without_cause(story: s.Story, ledger: Ledger) -> Iterator[str]:
    """Nothing is listed unless the story has a cause that no program can outlast."""
    if not any(_is_cause(event, story) for event in story.events):
        yield from (f"{id} is listed without a cause: {text}" for id, text in ledger.ever_listed.items())


def _is_cause(event: s.Event, story: s.Story) -> bool:
    has_deadline = bool(story.select(s.Cancel)) or any(o.timeout or o.how == "replace" for o in story.select(s.Order))
    gives_up = any(trait.split()[1] in ("timeout", "limited", "dropped", "raced") for trait in story.traits)
    match event:
        case s.Terminate() | s.Deploy(change="undo" | "bug"):
            return True
        case s.Reject():
            return event.step in ("refund", "recall")
        case s.Down() | s.Lose():
            steps = [step for step, service in s.SERVICES.items() if service == s.SERVICES[event.step]]
            is_patient = all(story.has(f"{step} patient") for step in steps) and not story.has("order hand")
            is_long = isinstance(event, s.Down) and event.seconds > DEADLINE_S / 2
            is_one_loss = event == s.Lose(event.step, when=event.when, nth=event.nth, after=event.after)
            is_outlasted = is_patient or (is_one_loss and not story.has(f"{event.step} once"))
            return not is_outlasted or gives_up or (is_long and has_deadline)
        case s.Slow():
            return gives_up or (has_deadline and event.seconds > DEADLINE_S / 2)
        case s.Crash() | s.Away() | s.Deploy():
            return gives_up or any(trait.endswith(" once") for trait in story.traits)
    return False


LAWS: dict[str, Callable[[s.Story, Ledger], Iterator[str]]] = {
    law.__name__: law for law in (books_balance, nothing_comes_late, nothing_listed_without_cause)
}


def judge(story: s.Story, ledger: Ledger) -> dict[str, str]:
    """Return the first violation of each law that is broken."""
    return {name: violation for name, law in LAWS.items() if (violation := next(law(story, ledger), None))}
