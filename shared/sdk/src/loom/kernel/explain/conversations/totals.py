"""Sums of tokens and costs. A sum also says what is missing in it, so that it never looks complete by mistake."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from loom.kernel.text.events import shorten

NAME_CHARS = 80
MODELS_NAMED = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals:
    """The usage of a step, of a tool call with all that is inside it, or of a tree of executions."""

    calls: int = 0  # of models, as steps of their own
    input_tokens: int = 0
    output_tokens: int = 0
    cached_tokens: int = 0
    costs: Mapping[str, float] = field(default_factory=dict)  # by currency
    unpriced: frozenset[str] = frozenset()  # models
    unmeasured: int = 0  # attempts at model calls that have ended without a usage
    unread: int = 0  # children
    has_earlier_runs: bool = False

    def __add__(self, other: Totals) -> Totals:
        if self is NOTHING or other is NOTHING:
            return other if self is NOTHING else self
        return Totals(
            calls=self.calls + other.calls,
            input_tokens=self.input_tokens + other.input_tokens,
            output_tokens=self.output_tokens + other.output_tokens,
            cached_tokens=self.cached_tokens + other.cached_tokens,
            costs={name: self.costs.get(name, 0) + other.costs.get(name, 0) for name in (*self.costs, *other.costs)},
            unpriced=self.unpriced | other.unpriced,
            unmeasured=self.unmeasured + other.unmeasured,
            unread=self.unread + other.unread,
            has_earlier_runs=self.has_earlier_runs or other.has_earlier_runs,
        )

    @property
    def is_partial(self) -> bool:
        return bool(self.unmeasured or self.unread or self.has_earlier_runs)

    @property
    def has_tokens(self) -> bool:
        return bool(self.input_tokens or self.output_tokens)


NOTHING = Totals()
UNMEASURED = Totals(unmeasured=1)


def read_usages(form: Any) -> Totals:
    """Return the sum of an event's usages. One that has another form counts as unmeasured."""
    return sum(map(_read_usage, form), NOTHING) if form and isinstance(form, list) else UNMEASURED


def _read_usage(form: Any) -> Totals:
    match form:
        case {"model": str(model), "input_tokens": int(read), "output_tokens": int(written)} if min(read, written) >= 0:
            cost = form.get("cost")
            cached = form.get("cached_tokens")
            costs = {}
            unpriced: frozenset[str] = frozenset()
            is_priced = isinstance(cost, int | float) and 0 <= cost < 2**53
            if is_priced and cost:
                costs[shorten(str(form.get("currency", "USD")), NAME_CHARS)] = cost
            elif not is_priced and read + written > 0:
                # Without the model's name, the sum of the other costs would look like the whole bill.
                unpriced = frozenset([shorten(model, NAME_CHARS)])
            return Totals(
                input_tokens=read,
                output_tokens=written,
                cached_tokens=cached if isinstance(cached, int) else 0,
                costs=costs,
                unpriced=unpriced,
            )
    return UNMEASURED


def format_usage(totals: Totals) -> str:
    """Return `1,200 in · 85 out · $0.0042`. Empty if nothing has been used so far."""
    if not totals.has_tokens and not totals.costs:
        return "usage unknown" if totals.unmeasured else ""
    return f"{format_tokens(totals)} · {format_cost(totals)}"


def format_tokens(totals: Totals) -> str:
    """Return the tokens that the models have read and written."""
    cached = f" ({totals.cached_tokens:,} cached)" if totals.cached_tokens else ""
    return f"{totals.input_tokens:,} in{cached} · {totals.output_tokens:,} out"


def format_cost(totals: Totals) -> str:
    """Return the cost, with `at least` if a part of it is unknown."""
    known = " + ".join(_format_money(amount, currency) for currency, amount in sorted(totals.costs.items()))
    if totals.unpriced or totals.is_partial:
        return f"at least {known}" if known else "cost unknown"
    return known or "no cost"


def _format_money(amount: float, currency: str) -> str:
    """Keep two significant digits, so that no cost is rounded to nothing."""
    digits = 2 if amount >= 1 else max(4, 1 - math.floor(math.log10(amount)))
    return f"${amount:,.{digits}f}" if currency.upper() == "USD" else f"{amount:,.{digits}f} {currency}"


def list_gaps(totals: Totals) -> Iterator[str]:
    """Yield a sentence for each thing that the totals lack."""
    if totals.unpriced:
        more = " and others" if len(totals.unpriced) > MODELS_NAMED else ""
        yield f"The price of {', '.join(sorted(totals.unpriced)[:MODELS_NAMED])}{more} is unknown."
    if count := totals.unmeasured:
        yield f"The usage of {count:,} {'attempt' if count == 1 else 'attempts'} is unknown."
    if count := totals.unread:
        yield f"The totals leave out {count:,} {'child' if count == 1 else 'children'}: deleted, or too many to read."
    if totals.has_earlier_runs:
        yield "The totals leave out earlier runs, except for steps that a rerun has copied."
