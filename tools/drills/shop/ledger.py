"""The record of what the outside services have done, and of what Loom has shown to the operator."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field


@dataclass(frozen=True, kw_only=True)
class Request:
    """A step's request to its service. A *sale* is what is paid at once: an order, or one of its items or months.

    `order`: the order's number. `item`: the parcel to ship, or the card. `of`: the effect to reverse, or a reservation.
    `is_abandoned`: the program doesn't promise to wait for it. `has_undo`: false for a charge by code without one.
    `is_keyless`: the service acts on each attempt. `sender`: the id of the execution. `is_renamed`: the step has
    the name that a deploy has given it.
    """

    step: str
    order: int
    sale: str
    item: int = 0
    of: int | None = None
    is_abandoned: bool = False
    has_undo: bool = True
    is_keyless: bool = False
    is_renamed: bool = False
    sender: str = ""

    @property
    def call(self) -> tuple[str, str, int]:
        """The identity of the payment or parcel, which is the same in all its requests."""
        return self.step, self.sale, self.item


@dataclass(frozen=True, kw_only=True)
class Attempt:
    """A request that a step has sent, whether or not it has arrived."""

    request: Request
    key: str
    at: float


@dataclass(frozen=True, kw_only=True)
class Effect:
    """A request on which its service has acted, `at` this time. The first with its key was sent at `began_at`.

    `reverses`: the numbers of the effects that it has refunded or recalled. An effect's number is its index.
    """

    request: Request
    key: str
    at: float
    began_at: float
    sent_at: float
    reverses: tuple[int, ...] = ()
    is_lease_lost: bool = False


@dataclass(frozen=True, kw_only=True)
class Placed:
    """An order, and the number of parcels in each of its sales. With a timeout, it `may_lapse` before it begins."""

    execution_id: str
    parcels: int = 1
    at: float = 0
    may_lapse: bool = False


@dataclass(frozen=True, kw_only=True)
class Look:
    """The debts and needs that Loom has shown to the operator `at` this time.

    `listed`: the entry of `loom needs` for each order's id with a debt or an undo that is held up. `named`: the keys in
    `loom debts`. `kept`: those of them that Loom calls kept. `cut_off`: the ids whose cleanup is listed. `held`: those
    with undos that Loom still means to run.
    """

    at: float = 0
    listed: dict[str, str] = field(default_factory=dict)
    named: frozenset[str] = frozenset()
    kept: frozenset[str] = frozenset()
    cut_off: frozenset[str] = frozenset()
    held: frozenset[str] = frozenset()


@dataclass(frozen=True, kw_only=True)
class Promise:
    """The preview of a rerun or of `loom undo` that the operator has applied. The new run has the id `sender`.

    The sets have keys of the old run. `known`: all. `undos`: the steps to undo, and empty for a rerun. `again`: the
    steps that run again, for an undo with their keys, and in a rerun with new keys.
    """

    at: float
    sender: str
    order: int
    known: frozenset[str]
    undos: frozenset[str]
    again: frozenset[str]


@dataclass
class Ledger:
    """`orders` are by number. `reruns`, `cancels` and `terminates` have an execution id and a time for each such act.

    `begun`: the orders that have tried a step. `answered`: the effects whose answer a step has got. `final`: those of
    a sale that has left its saga block, or that Loom has shown as completed. `ends`: how the first run of each
    execution id has ended.

    `just_begun`: the keys whose beginning was the last write of a worker that was then killed or cut off.
    `unprotected`: the orders that were under way when a deploy added the undo. A step without an undo records no wait.
    `sleeps`: the order of each long run that has gone to sleep, with the ledger of that time. `settled`: the ids whose
    debts the operator has dismissed. `stray_cancels`: the ids that have failed or blocked with a CancelledError.
    `diary` has all that happened in words, with the times.
    """

    orders: dict[int, Placed] = field(default_factory=dict)
    attempts: list[Attempt] = field(default_factory=list)
    effects: list[Effect] = field(default_factory=list)
    reruns: list[tuple[str, float]] = field(default_factory=list)
    cancels: list[tuple[str, float]] = field(default_factory=list)
    terminates: list[tuple[str, float]] = field(default_factory=list)
    begun: set[int] = field(default_factory=set)
    answered: set[int] = field(default_factory=set)
    final: set[int] = field(default_factory=set)
    ends: dict[str, str] = field(default_factory=dict)
    just_begun: set[str] = field(default_factory=set)
    unprotected: set[int] = field(default_factory=set)
    looks: list[Look] = field(default_factory=list)
    promises: list[Promise] = field(default_factory=list)
    sleeps: list[tuple[int, Ledger]] = field(default_factory=list)
    settled: set[str] = field(default_factory=set)
    stray_cancels: set[str] = field(default_factory=set)
    diary: list[tuple[float, str]] = field(default_factory=list)

    def select(self, sale: str, *steps: str) -> dict[int, Effect]:
        """Return the effects of these steps for a sale, by their numbers."""
        return {
            number: effect
            for number, effect in enumerate(self.effects)
            if effect.request.step in steps and effect.request.sale == sale
        }

    def list_standing(self, sale: str, step: str) -> list[int]:
        """Return the numbers of a sale's payments or parcels that aren't refunded or recalled."""
        gone = {number for effect in self.select(sale, "refund", "recall").values() for number in effect.reverses}
        return [number for number in self.select(sale, step) if number not in gone]

    def find_named(self, keys: Iterable[str]) -> set[int]:
        """Return the numbers of the effects that these keys name. A reservation stands for the parcels of its sale."""
        paths = frozenset(keys)
        named = {number for number, effect in enumerate(self.effects) if is_among(effect.key, paths)}
        reserved = {
            self.effects[number].request.sale for number in named if self.effects[number].request.step == "reserve"
        }
        return named.union(*(self.select(sale, "ship") for sale in reserved))

    def make_final(self, sale: str) -> None:
        """Note that nothing may reverse what the sale has now."""
        self.final.update(*(self.list_standing(sale, step) for step in ("charge", "ship")))

    def list_sales(self) -> dict[str, Placed]:
        """Return the order of each sale that has had an effect."""
        return {effect.request.sale: self.orders[effect.request.order] for effect in self.effects}


def is_among(key: str, keys: frozenset[str]) -> bool:
    """Return whether a step has one of these keys, is called by such a step, or runs in a child with such an id."""
    return key in keys or key.rpartition("@")[0] in keys or ("/" in key and is_among(key.rpartition("/")[0], keys))
