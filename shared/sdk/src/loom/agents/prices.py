"""The prices of tokens: the user's own, or else those of the package genai-prices, if it is installed."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from functools import partial
from itertools import product
from typing import Any

from loom.agents.providers import Provider
from loom.agents.requests import Tokens, Variant
from loom.misuse import misuse


@dataclass(frozen=True, slots=True, kw_only=True)
class Price:
    """The price of a million tokens: `prices={"my-model": Price(input=0.5, output=2)}`.

    `cache_read` and `cache_write` are for input that the provider reads from or writes to the prompt cache. Both
    default to `input`. Raises ValueError for a price that is negative or isn't a number.
    """

    input: float | Decimal
    output: float | Decimal
    cache_read: float | Decimal | None = None
    cache_write: float | Decimal | None = None
    currency: str = "USD"

    def __post_init__(self) -> None:
        amounts: list[object] = [self.input, self.output, self.cache_read or 0, self.cache_write or 0]
        for amount in amounts:
            if not isinstance(amount, int | float | Decimal) or not math.isfinite(amount) or amount < 0:
                raise misuse(f"a price must be a number of 0 or more, not {amount!r}")


@dataclass(frozen=True, slots=True)
class Tariff:
    """The way in which one model's usage is billed.

    `inputs` and `outputs` have each kind of tokens with a price of its own, together with the kinds that include it.
    """

    calculate: Callable[[Tokens], Decimal]
    currency: str
    inputs: Sequence[Sequence[str]] = ((), ("cache_read_tokens",), ("cache_write_tokens",))
    outputs: Sequence[Sequence[str]] = ((),)

    def charge(self, tokens: Tokens) -> Decimal:
        """Return the cost. If the counts contradict each other, it is the most that their sums can cost."""
        try:
            return self.calculate(tokens)
        except ValueError:
            return self.charge_most(tokens)

    def charge_most(self, tokens: Tokens) -> Decimal:
        """Return the cost of these tokens if all are of the dearest kind."""
        inputs = [dict.fromkeys(("input_tokens", *kinds), tokens["input_tokens"]) for kinds in self.inputs]
        outputs = [dict.fromkeys(("output_tokens", *kinds), tokens["output_tokens"]) for kinds in self.outputs]
        return max(self.calculate(Tokens(read | written)) for read, written in product(inputs, outputs))


def locate_tariff(
    prices: Mapping[str, Price], names: Sequence[str], provider: Provider, variant: Variant
) -> Tariff | None:
    """Return the tariff for the first of a model's names that has one, or None. The user's prices come first."""
    for name in names:
        if price := prices.get(name) or prices.get(f"{provider.name}:{name}"):
            return Tariff(partial(_charge, price), price.currency)
    by_url = [{"provider_api_url": provider.url}] if provider.url else []
    by_name = {"provider_id": None if provider.serves_any_model else provider.name}
    return next(filter(None, (_look_up(name, each, variant) for each in (*by_url, by_name) for name in names)), None)


def _charge(price: Price, tokens: Tokens) -> Decimal:
    counts: tuple[tuple[object, int], ...] = (
        (price.input, max(0, tokens["input_tokens"] - tokens["cache_read_tokens"] - tokens["cache_write_tokens"])),
        (price.cache_read, tokens["cache_read_tokens"]),
        (price.cache_write, tokens["cache_write_tokens"]),
        (price.output, tokens["output_tokens"]),
    )
    return sum(Decimal(str(price.input if each is None else each)) * count for each, count in counts) / Decimal(10**6)


def _look_up(model: str, source: Any, variant: Variant) -> Tariff | None:
    """The library also lists models without their prices, which it would count as zero."""
    try:
        from genai_prices import Usage, calc_price  # optional, and slow to import
        from genai_prices.data_units import unit_data

        price = calc_price(Usage(), model, **source).model.get_prices(datetime.now(UTC), dict(variant))
    except (ImportError, LookupError):
        return None
    if price.input_mtok is None or price.output_mtok is None:
        return None
    priced = {
        kind: unit["dimensions"].items()
        for kind, unit in unit_data.items()
        if kind != "requests" and getattr(price, unit.get("price_key", kind)) is not None  # it adds that fee itself
    }

    def calculate(tokens: Tokens) -> Decimal:
        return price.calc_price(Usage(**{kind: tokens[kind] for kind in priced}))["total_price"]

    def list_kinds(side: str) -> list[list[str]]:
        return [[kind for kind in priced if priced[kind] <= own] for own in priced.values() if priced[side] <= own]

    return Tariff(calculate, "USD", list_kinds("input_tokens"), list_kinds("output_tokens"))
