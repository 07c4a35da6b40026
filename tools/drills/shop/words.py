"""A story and its ledger in the words of the shop's owner."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import timedelta
from itertools import groupby

from tools.drills.shop import stories as s
from tools.drills.shop.ledger import Ledger

LINES_MAX = 40
DEEDS = {
    "charge": "the bank charges",
    "refund": "the bank refunds",
    "ship": "the carrier ships",
    "recall": "the carrier recalls",
    "mail": "a mail confirms",
    "notice": "a notice goes out for",
}
ORDINALS = ("first", "second")
HOW = {"": "", "again": ", with again", "replace": ", with replace", "debounce": ", with a debounce"}
CHANGES = {
    "": "of the same code",
    "undo": "that adds or removes the undo of the charge",
    "bug": "with a bug",
    "rename": "that renames the charge and the shipping",
}


def tell(story: s.Story, ledger: Ledger) -> str:
    """Return a line for each peculiarity of the shop, and then for each thing that happened."""
    deeds = [
        (effect.at, f"{DEEDS[effect.request.step]} {effect.request.sale}")
        for effect in ledger.effects
        if effect.request.step in DEEDS
    ]
    happened = sorted(ledger.diary + deeds, key=lambda each: each[0])
    lines = []
    for text, alike in groupby(happened, key=lambda each: re.sub(r" at /\S+ in \w+( `.*`)?", "", each[1])):
        times = [at for at, _ in alike]
        repeats = f" ({len(times)} times)" * (len(times) > 1)
        lines.append(f"{timedelta(seconds=round(times[0] - happened[0][0]))!s:>10}  {text}{repeats}")
    if len(lines) > LINES_MAX:
        lines[LINES_MAX // 2 : -LINES_MAX // 2] = ["       ..."]
    return "\n".join(f"  {line}" for line in (*_tell_shop(story), *lines))


def _tell_shop(story: s.Story) -> Iterator[str]:
    for subject, trait in map(str.split, story.traits):
        if subject == "order":
            yield f"An order {(s.ORDER_TRAITS | s.AFTER_CANCELS | s.UNDRAWN)[trait]}."
        else:
            yield f"The step {subject} {(s.STEP_TRAITS | s.CALL_TRAITS)[trait]}."
    if (story.workers, story.places) != (s.Story.workers, s.Story.places):
        yield f"Workers: {story.workers}, with a concurrency of {story.places}."
    if story.is_late:
        yield "The operator only comes after two days."
    if story.limit:
        yield f"Only one execution may be {story.limit} at a time."


def tell_event(event: s.Event) -> str:
    """Return an event as a line of the diary."""
    match event:
        case s.Order():
            timeout = f", with a timeout of {event.timeout} s" * bool(event.timeout)
            return f"a customer orders {event.items} item{'s' * (event.items > 1)}{HOW[event.how]}{timeout}"
        case s.Cancel():
            deadline = f", with a deadline of {event.deadline} s" * bool(event.deadline)
            return f"the operator cancels the {ORDINALS[event.pick]} order{deadline}"
        case s.Terminate():
            return f"the operator terminates the {ORDINALS[event.pick]} order"
        case s.Resend():
            return f"the customer of the {ORDINALS[event.pick]} order asks for the confirmation again"
        case s.Down():
            return f"the {s.SERVICES[event.step]} goes down for {event.seconds} s"
        case s.Slow():
            return f"each {event.step} now takes {event.seconds} s to {'arrive' if event.arrival else 'be answered'}"
        case s.Lose():
            return f"the {s.SERVICES[event.step]} will lose {event.answers} of its answers to {event.step}"
        case s.Reject():
            return f"the {s.SERVICES[event.step]} will reject each {event.step}" + f" but {event.spared}" * bool(
                event.spared
            )
        case s.Refuse():
            return f"the {s.SERVICES[event.step]} will refuse to repeat a {event.step}"
        case s.Crash():
            who = f"a worker will die at its write number {event.write}" if event.write else "the workers die"
            return who + f", for {event.down} s" * bool(event.down)
        case s.Away():
            return f"{'the first worker' if event.first_only else 'everybody'} loses the store for {event.seconds} s"
    return f"a deploy {CHANGES[event.change]}"
