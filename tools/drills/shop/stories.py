"""A story: the shop's program, its workers, and what happens to them. Each default is the simplest choice."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

SERVICES = {
    "quote": "warehouse",
    "check": "warehouse",
    "reserve": "warehouse",
    "close": "warehouse",
    "charge": "bank",
    "refund": "bank",
    "ship": "carrier",
    "recall": "carrier",
    "mail": "mail server",
    "notice": "mail server",
}
"""The service that each step calls. `mail` confirms an order, and `notice` is any other mail."""

TIMEOUT_S = 30  # of a step or a block that has one
PATIENT_S = 3 * 3600
DEADLINE_S = 600  # of a cancel
DAYS_S = 2 * 24 * 3600  # after which the bank has forgotten a key, and `loom needs` still lists a failure

STEP_TRAITS = {
    "thread": "runs in a thread",
    "to_thread": "awaits a thread",
    "nested": "leaves its request to another step that it calls",
    "patient": "is retried for three hours",
    "blocks": "blocks after three attempts",
    "once": "has once=True, because its service ignores keys",
    "unretried": "is never retried",
    "timeout": f"has {TIMEOUT_S} s for each attempt",
    "rate": "may begin once in 20 s",
}
CALL_TRAITS = {
    "task": "is called by a helper function in a task of its own",
    "shielded": "is shielded",
    "early": "is called before the stock check, and only awaited after it",
    "beside": "runs beside the stock check, in ctx.gather",
    "grouped": "runs beside the stock check, in a TaskGroup",
    "limited": f"is inside ctx.timeout({TIMEOUT_S}), which fails the order",
    "dropped": f"is given up after {TIMEOUT_S} s, and the workflow returns",
    "replaced": f"is given up after {TIMEOUT_S} s, and another card pays",
    "doubled": "races another card, which first checks the stock and isn't cancelled",
    "raced": f"races a sleep of {TIMEOUT_S} s, and the order fails if the sleep wins",
    "unawaited": "is never awaited",
    "optional": "may fail without failing the order",
    "child": "runs in a child for each call, with the undo of the step",
    "children": "runs in a child for each item, and the order starts all and awaits one after the other",
    "started": "runs in a child that is started before the stock check, and only awaited after it",
    "batch": "is called for each item by one step, which continues from its checkpoint",
}
ORDER_TRAITS = {
    "hand": "apologizes, recalls and refunds in its own except clause, by the order's number",
    "patient": "retries its steps for three hours",
    "except": "sends a notice in its except clause",
    "finally": "sends a notice in its finally clause",
    "pause": "sleeps for five minutes between payment and shipping",
    "child": "runs in a child",
    "split": "pays and ships each item by itself, in ctx.map",
    "monthly": "is a subscription for three months",
    "saga": "has each sale in a saga block",
    "lenient": "goes on after a sale has failed",
    "quits": "returns after a cancel",
    "collects": "collects the errors of its items",
    "continues": "ends each sale with continue_as_new",
    "unprotected": "has no undo for the charge at first",
    "persists": "sells its failed items again in a second map",
}
AFTER_CANCELS = {
    "offers": f"waits {TIMEOUT_S} s for an answer before shipping, in a timeout around a saga block",
    "surveys": "waits for a review before shipping, after a step has failed in the finally of an inner timeout",
    "polls": "waits for a review before shipping, after a TaskGroup has failed",
    "spreads": "sells each item in a child, which a task of its own awaits, and recalls and refunds in ctx.map",
}
"""Further traits of an order, in which one cancel follows another."""
UNDRAWN = {"hasty": "gives each step five attempts, also in an outage"}
"""Traits of an order for the stories in which a short outage must fail a step."""
SECOND_PASS = "order persists"
SPREAD = "order spreads"
HANDLING = ("order lenient", "order quits", "order collects")
GOING_ON = ("task", "early", "raced", "dropped", "replaced", "doubled", "unawaited", "children")


@dataclass(frozen=True, kw_only=True)
class Event:
    """Something that happens `after` so many seconds, counted from `when`.

    `when` is the `start` of the story, its first `rest`, or a step, which means the beginning of its `nth` attempt.
    """

    when: str = "start"
    nth: int = 1
    after: int = 0


@dataclass(frozen=True)
class Order(Event):
    """A customer orders. With `how`, all orders have the same execution id."""

    items: int = 1
    timeout: int = 0
    how: Literal["", "again", "replace", "debounce"] = ""


@dataclass(frozen=True)
class Cancel(Event):
    """`pick` chooses among the orders so far. A `deadline` of 0 means the default."""

    pick: int = 0
    deadline: int = 0


@dataclass(frozen=True)
class Terminate(Event):
    pick: int = 0


@dataclass(frozen=True)
class Resend(Event):
    """The operator reruns a completed order from its confirmation, which the customer hasn't found."""

    pick: int = 0


@dataclass(frozen=True)
class Down(Event):
    """The service of a step takes no requests."""

    step: str = "ship"
    seconds: int = 1200


@dataclass(frozen=True)
class Slow(Event):
    """The requests of a step take long to be answered, or with `arrival` to get to their service."""

    step: str = "charge"
    seconds: int = 10
    arrival: bool = False


@dataclass(frozen=True)
class Lose(Event):
    """The next answers to a step are lost, although its service acts."""

    step: str = "charge"
    answers: int = 1


@dataclass(frozen=True)
class Reject(Event):
    """A service rejects a step, except for its first `spared` requests, until the operator looks into it."""

    step: str = "ship"
    spared: int = 0


@dataclass(frozen=True)
class Refuse(Event):
    """A service refuses each repeat of a request on which it has acted, and the step turns that into `Fatal`."""

    step: str = "charge"


@dataclass(frozen=True)
class Crash(Event):
    """The workers are killed: at once, or the first that gets to its `write`th write from now, which is lost."""

    write: int = 0
    down: int = 0


@dataclass(frozen=True)
class Away(Event):
    """The store can't be reached, by anybody or only by the first worker."""

    seconds: int = 60
    first_only: bool = False


@dataclass(frozen=True)
class Deploy(Event):
    """New workers replace the old. The `change` adds or removes the undo of the charge, or has a bug before `ship`.

    A `rename` gives the charge and the shipping new names, under `ctx.patched`.
    """

    change: Literal["", "undo", "bug", "rename"] = ""


@dataclass(frozen=True)
class Story:
    """`traits` describe the program: `charge thread` is a key of STEP_TRAITS, and `order pause` one of ORDER_TRAITS.

    `places`: the concurrency of each worker. `limit`: the kind of limit that lets the orders' group have one execution.
    `reruns`: whether the owner wants failed and cancelled orders to be run again. `remedy`: the operator's choice among
    those that `loom why` offers for a blocked execution. `settles`: whether the operator runs `loom undo` for listed
    debts and settles the rest by hand, has `named` each debt for that, settles a `single` debt by hand before that, or
    settles all by hand. `is_late`: the operator only comes after two days.
    """

    events: tuple[Event, ...] = ()
    traits: tuple[str, ...] = ()
    workers: int = 1
    places: int = 10
    limit: Literal["", "running", "open"] = ""
    reruns: bool = False
    remedy: Literal["resume", "cancel", "fail"] = "resume"
    settles: Literal["", "undo", "named", "single", "hand"] = ""
    is_late: bool = False

    def has(self, *traits: str) -> bool:
        """Return whether the program has any of these traits."""
        return any(trait in self.traits for trait in traits)

    def select(self, *kinds: type[Event]) -> list[Event]:
        return [event for event in self.events if isinstance(event, kinds)]

    @property
    def items(self) -> int:
        return max((each.items for each in self.select(Order)), default=1)

    @property
    def takes_days(self) -> bool:
        """Whether the bank may forget a key before the workers or the operator are back."""
        return self.is_late or any(each.down >= DAYS_S for each in self.select(Crash))

    def may_overrun(self, seconds: float) -> bool:
        """Return whether a delay may outlast a cancel deadline. Retries pause, and an item has several steps."""
        deadlines = [each.deadline or DEADLINE_S for each in self.select(Cancel)]
        deadlines += [DEADLINE_S for each in self.select(Order) if each.timeout or each.how == "replace"]
        return any(4 * seconds > deadline for deadline in deadlines)


def is_correct(story: Story) -> bool:
    """Return whether the manual lets the shop expect balanced books. Loom isn't to blame for other stories."""
    by_hand, is_apart = story.has("order hand"), story.has("charge child", "ship child", "ship batch")
    changes_undo = story.has("order unprotected") or any(each.change == "undo" for each in story.select(Deploy))
    is_long = story.has("order monthly") and not story.has("order continues")
    goes_on = [f"{step} {form}" for step in ("charge", "ship") for form in GOING_ON]
    losers = [f"{step} {form}" for step in ("charge", "ship") for form in ("beside", "grouped")]
    rejected = {each.step for each in story.select(Reject)}
    has_bug = any(each.change == "bug" for each in story.select(Deploy))
    mistakes = (
        by_hand and story.has(*goes_on),  # the except clause would overtake work that nothing has cancelled
        by_hand and is_apart and story.has(*losers, "order split"),  # a child that loses goes on
        by_hand and (story.select(Terminate) or story.remedy == "fail"),  # Loom only knows of a refund that is an undo
        by_hand and has_bug and story.has("order finally"),  # only `loom fail` ends a run that has reacted to a bug
        story.has("mail started") and (by_hand or story.select(Resend)),  # such a child outlasts the except clause
        by_hand and rejected & {"refund", "recall"},  # a rejection fails a step, whatever its policy
        by_hand and is_long,  # a rerun would need the ids of the refunded steps
        changes_undo and (by_hand or story.has("charge child")),
        story.has("ship unawaited")
        and ("ship" in rejected or sum(each.startswith("ship ") for each in story.traits) > 1),
        story.has("ship batch") and story.has("ship thread", "ship to_thread", "ship nested", "ship once"),
        any(story.has(f"{step} once") and (by_hand or story.has(f"{step} nested")) for step in SERVICES),
        story.takes_days and (by_hand or changes_undo),  # Loom only watches the age of a key for a step with an undo
        # Without a block, a later month's failure would refund the earlier ones, and its success makes all final.
        story.has("order lenient") and story.has("order monthly") and not story.has("order saga", "order child"),
        story.has("order collects") and not story.has("order split"),
        # The second pass would pay again for an item that the first pass hasn't refunded.
        story.has(SECOND_PASS) and not (story.has("order collects") and story.has("order saga", "order child")),
        story.has("order saga") and story.has("ship unawaited"),  # the payment would be final before the parcel
        story.has("order split") and story.has("order monthly"),
        story.select(Resend) and (by_hand or story.has("order split", "order monthly", "order child", *HANDLING)),
        story.has(SPREAD) and not (by_hand and story.has("order split") and story.has("order child")),
        story.has(SPREAD) and story.reruns,  # the operator would have to name each refunded step of the children
        len({each.how == "" for each in story.select(Order)}) > 1,
    )
    return not any(mistakes)
